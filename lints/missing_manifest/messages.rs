//! Messages of `missing-manifest`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a directory without a `dialect` or `policy_pack` block, at the start of its first file.
pub(crate) fn missing(block_type: &str) -> Diagnostic {
    let message = format!("missing `{block_type}` block in this directory");
    Diagnostic::new(NAME, Span::at(0), message)
        .code(code(block_type))
        .help(format!("add `{block_type} \"name\" {{ version = \"0.1.0\" }}` to one of the files; if this is only an excerpt, add it to `exclude`"))
}

/// Reports a `dialect` or `policy_pack` block in a file with the old extension `.rf`.
pub(crate) fn unread(span: Span, block_type: &str) -> Diagnostic {
    let message = format!("this `{block_type}` block is in a file that Rootform ignores");
    Diagnostic::new(NAME, span, message)
        .code(code(block_type))
        .help("run `rf migrate`, or change the extension to `.rf.hcl`")
}

/// Returns Rootform's diagnostic code for a missing `dialect` or `policy_pack` block.
fn code(block_type: &str) -> &'static str {
    if block_type == "dialect" { "DIALECT_MISSING" } else { "PACK_MISSING" }
}
