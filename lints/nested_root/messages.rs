//! Messages of `nested-root`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;

/// Reports a `dialect` or `policy_pack` block in a directory below the source root whose manifest is at `outer`.
pub(crate) fn nested(span: Span, outer: Location) -> Diagnostic {
    Diagnostic::new(NAME, span, "this source root is inside another one")
        .related_at(outer, "Rootform reads both as one root, and rejects it")
        .help("move the two into separate directories")
}
