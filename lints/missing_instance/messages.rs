//! Messages of `missing-instance`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports an index that the resource or the call at `address` does not have with its `count`.
pub(crate) fn beyond_count(span: Span, address: &str, index: u64, count: usize) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{address}` has no instance {index}"))
        .label(format!("its `count` is {count}"))
}
