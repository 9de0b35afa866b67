//! Messages of `duplicate-manifest`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;

/// Reports a second `dialect` or `policy_pack` block in a source root.
pub(crate) fn duplicate(span: Span, block_type: &str, first: Location) -> Diagnostic {
    let code = if block_type == "dialect" { "DIALECT_DUPLICATE" } else { "PACK_DUPLICATE" };
    let message = format!("only one `{block_type}` block is allowed in a source root");
    Diagnostic::new(NAME, span, message)
        .code(code)
        .related_at(first, "first block")
        .help("remove it or move it to another directory")
}
