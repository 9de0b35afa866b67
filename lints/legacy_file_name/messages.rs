//! Messages of `legacy-file-name`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a block of Rootform in a plain HCL file.
pub(crate) fn unread(span: Span, block_type: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("Rootform never reads this {block_type}"))
        .help("change the file extension to `.rf.hcl`")
}
