//! Messages of `invalid-source`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::text::spelled;

/// Reports a source of a module that has no known form. `content` is the span without its quotes.
pub(crate) fn module(span: Span, content: Span) -> Diagnostic {
    let message = "invalid module source: expected a path, a URL or `NAMESPACE/NAME/PROVIDER`";
    Diagnostic::new(NAME, span, message)
        .help("start a local path with `./` or `../`")
        .fix_from_help(Some([Edit::insert(content.start as usize, "./")]))
}

/// Reports a malformed source of a provider.
pub(crate) fn provider(span: Span, reason: &str) -> Diagnostic {
    let message = format!("invalid provider source: {reason}");
    Diagnostic::new(NAME, span, message)
}

/// Reports a source that names a file.
pub(crate) fn not_a_directory(span: Span, source: &str) -> Diagnostic {
    let message = format!("expected a module directory, found the file `{source}`");
    Diagnostic::new(NAME, span, message)
}

/// Reports a source that names the directory of the call.
pub(crate) fn recursive(span: Span) -> Diagnostic {
    let message = "the module calls itself";
    Diagnostic::new(NAME, span, message)
}

/// Reports a missing directory. `suggestion` is similar to the first missing part of its path.
pub(crate) fn missing(span: Span, source: &str, suggestion: Option<&str>) -> Diagnostic {
    let message = format!("the module directory `{source}` does not exist");
    Diagnostic { help: suggestion.map(did_you_mean), ..Diagnostic::new(NAME, span, message) }
}

/// Reports a path to a missing Terragrunt configuration or module. `name` is its last part.
pub(crate) fn not_found(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{}` does not exist at this path", spelled(name)))
}

/// The help for a search for `terragrunt.hcl` below a `root.hcl`.
pub(crate) const PASS_ROOT_NAME: &str = "write `find_in_parent_folders(\"root.hcl\")`";

/// Reports a search in the parent directories that finds nothing.
pub(crate) fn not_above(span: Span, name: &str) -> Diagnostic {
    let message = format!("no parent directory in the repository contains `{}`", spelled(name));
    Diagnostic::new(NAME, span, message)
}

/// Reports the source of a Terragrunt unit whose copy lacks the called module at `path`.
pub(crate) fn not_copied(span: Span, path: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("Terragrunt does not copy the called module `{path}`"))
        .with_subjects([path])
}
