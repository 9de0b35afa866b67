//! Messages of `missing-file`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// Reports a path to a file that does not exist. `name` is its last part.
pub(crate) fn missing(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("file `{}` does not exist at this path", spelled(name)))
}

/// Reports the source of a Terragrunt unit whose copy lacks the file at `path`.
pub(crate) fn not_copied(span: Span, path: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("Terragrunt does not copy the file `{path}`, which the module reads"),
    )
}

/// Like [`not_copied`], for a variable file that the unit passes with a relative path.
pub(crate) fn variable_file_not_copied(span: Span, path: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("Terraform runs in a copy, and does not find the variable file `{path}`"),
    )
    .help("begin its path in `extra_arguments` with `${get_terragrunt_dir()}/`")
}

/// Reports a path to a file that exists, but not in the copy in which Terragrunt runs the module.
pub(crate) fn outside_of_copy(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("Terragrunt does not copy the file `{}`", spelled(name)))
        .help("only the part of `source` before `//` is copied, without hidden or excluded files")
}

/// Reports a `generate` block whose `path` leads through a `directory` that does not exist.
pub(crate) fn no_directory_to_generate_in(span: Span, directory: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the module has no directory `{directory}` for this file"))
        .label("Terragrunt does not create it")
}
