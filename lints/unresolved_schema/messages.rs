//! Messages of `unresolved-schema`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::quoting::path_for_shell;
use crate::span::Span;

/// Reports a `__schema` that is not a constant string.
pub(crate) fn not_constant(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "expected a constant string for the schema")
        .help("write the path or URL of a schema")
}

/// Reports a URL without a local copy.
pub(crate) fn no_copy(span: Span, url: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no local copy of `{url}`"))
        .help("add the URL to `[schema-map]` in `rf-lint.toml`; `rf` does not download schemas")
        .likely_mistake()
}

/// Reports a schema that cannot be read. `error` says why.
pub(crate) fn unreadable(span: Span, error: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, error).help("paths are relative to the file that contains them")
}

/// Like [`unreadable`], for a schema that the file doesn't name itself.
pub(crate) fn unreadable_in_configuration(span: Span, error: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, error)
        .help("correct the `path` of this file's `[[schema]]` in `rf-lint.toml`; it is relative to that file")
}

/// Reports an expected digest that differs from the `actual` digest of the schema `name`.
pub(crate) fn wrong_digest(span: Span, name: &str, actual: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the SHA-256 digest does not match `{name}`"))
        .help(format!("review the schema, then set the digest to `{actual}`"))
}

/// Reports a file whose schema at `path` has an import that cannot be found or read.
pub(crate) fn not_checked(span: Span, path: &str) -> Diagnostic {
    let message = format!("this file is not checked: an import of its schema `{path}` failed");
    Diagnostic::new(NAME, span, message)
        .help(format!("run `rf schema check {}` to see all of its errors", path_for_shell(path)))
}

/// Reports a file that is only partly checked, because its schema at `path` has an import without a
/// local copy. `help` is the help for that import.
pub(crate) fn partly_checked(span: Span, path: &str, help: Option<&str>) -> Diagnostic {
    let message = format!("only a part of this file is checked: an import of `{path}` is missing");
    let diagnostic = Diagnostic::new(NAME, span, message).likely_mistake();
    match help {
        Some(help) => diagnostic.help(help),
        None => diagnostic,
    }
}
