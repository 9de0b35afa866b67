//! Messages of `missing-file`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// Reports a path to a file that does not exist. `name` is its last part.
pub(crate) fn missing(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("file `{}` does not exist at this path", spelled(name)))
        .with_subjects(name.rsplit('/').next())
}

/// Like [`missing`], for a path in an included file that would find its file from the unit.
pub(crate) fn beside_unit(span: Span, path: &str) -> Diagnostic {
    let help = "the path is relative to this file; for a file in the unit, prefix it with `${get_terragrunt_dir()}/`";
    missing(span, path).help(help)
}

/// Reports the source of a Terragrunt unit whose copy lacks the file at `path`.
pub(crate) fn not_copied(span: Span, path: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("Terragrunt does not copy the file `{path}`, which the module reads"),
    )
    .with_subjects([path])
}

/// Like [`not_copied`], for a variable file that the unit passes with a relative path.
pub(crate) fn variable_file_not_copied(span: Span, path: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("Terraform runs in a copy, and does not find the variable file `{path}`"),
    )
    .with_subjects([path])
    .help("begin its path in `extra_arguments` with `${get_terragrunt_dir()}/`")
}

/// Reports a path to a file that exists, but not in the copy in which Terragrunt runs the module.
/// A copy of the `wider_root` would have it.
pub(crate) fn outside_of_copy(span: Span, name: &str, wider_root: Option<&str>) -> Diagnostic {
    let help = match wider_root {
        Some("") => {
            "in the `source` of the unit, put `//` after the root of the repository".to_owned()
        }
        Some(root) => format!("in the `source` of the unit, put `//` after `{root}`"),
        None => "a hidden file needs `include_in_copy`, and `exclude_from_copy` must not match it"
            .to_owned(),
    };
    Diagnostic::new(NAME, span, format!("Terragrunt does not copy the file `{}`", spelled(name)))
        .with_subjects(name.rsplit('/').next())
        .help(help)
}

/// Reports a `generate` block whose `path` leads through a `directory` that does not exist.
pub(crate) fn no_directory_to_generate_in(span: Span, directory: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the module has no directory `{directory}` for this file"))
        .with_subjects(directory.rsplit('/').next())
        .label("Terragrunt does not create it")
}
