//! Common part of all syntax errors. Their messages are in `crate::syntax`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Creates a syntax error.
pub(crate) fn error(span: Span, message: impl Into<String>) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code("HCL_PARSE")
}

/// Creates a syntax error whose texts are always the same, so that they can be shown at a secret.
pub(crate) fn plain_error(span: Span, message: &'static str) -> Diagnostic {
    error(span, message).quoting_no_secret()
}

/// Reports a JSON value that is neither an object nor an array of objects, and therefore not a
/// body.
pub(crate) fn not_a_body(span: Span, found: &str) -> Diagnostic {
    error(span, format!("expected an object at the top level, found {found}"))
        .help("write `{ … }` with the attributes and blocks of the file")
}

/// Reports a byte-order mark in JSON. `reader` is the program that rejects it.
pub(crate) fn byte_order_mark(span: Span, reader: &str) -> Diagnostic {
    let message = format!("{reader} cannot read JSON with a byte-order mark");
    Diagnostic::new(NAME, span, message)
}

/// Reports the first marker of a merge conflict.
pub(crate) fn merge_conflict(marker: Span) -> Diagnostic {
    plain_error(marker, "unresolved merge conflict")
        .help("keep one version and remove the conflict markers")
}

/// Extends the `help` of the first error in a file whose errors are all slips that HCL 1 accepts.
pub(crate) fn with_hcl1_note(help: Option<&str>) -> String {
    let note = "the file is valid HCL 1, so add it to `exclude` in `rf-lint.toml` if its program reads HCL 1";
    match help {
        Some(help) => format!("{help}; {note}"),
        None => note.to_owned(),
    }
}

/// The help for a file that has a signature of HCL 1, and is only checked because it was passed by name.
pub(crate) const HCL1_HELP: &str =
    "the file is valid HCL 1, so leave it as it is if its program reads HCL 1";

/// The help for a variable file that is only checked because a module loads it.
pub(crate) fn ignored_file_help(program: Option<&str>) -> String {
    let loader = program.unwrap_or("your code");
    format!(
        "Git ignores this file, but {loader} loads it; pass it on the command line to see the line"
    )
}

/// The help for an ignored variable file that is only loaded on request.
pub(crate) const IGNORED_ENVIRONMENT_HELP: &str = "Git ignores this file, but `-var-file` can load it; pass it on the command line to see the line";

/// Returns the help for a file that only contains the path of a `target`.
pub(crate) fn link_stub_help(target: &str) -> String {
    format!(
        "this looks like a symlink to `{target}` that Git checked out as a plain file; \
         run `git config core.symlinks true` and check it out again"
    )
}
