//! Limits of expressions.

use super::Report;
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_reference;
use crate::messages::limit_exceeded::{self, Limit, Measure, exceeded};
use crate::rootform::expression::{Form, Kind, Name, ParsedExpr, Size, size};
use crate::rootform::regroup::regrouping;
use crate::rootform::value::MAX_NAME;

/// Maximum number of bytes of the source of an expression.
pub const MAX_BYTES: usize = 4096;

/// Maximum depth of an expression.
pub const MAX_DEPTH: usize = 64;

/// Maximum number of nodes of an expression.
pub const MAX_NODES: usize = 1024;

/// Returns the size of an expression if it is within the limits, and reports it with `code` if not.
pub fn within(parsed: &ParsedExpr, code: &'static str, report: &mut Report) -> Option<Size> {
    let expr = parsed.expr.unwrapped();
    let size = size(expr);
    let (measure, max, found) = match expr.kind {
        Kind::Rejected(Form::TooLong) => (Measure::Bytes, MAX_BYTES, Some(parsed.bytes)),
        Kind::Rejected(Form::TooDeep) => (Measure::Depth, MAX_DEPTH, None),
        _ if size.nodes > MAX_NODES => (Measure::Nodes, MAX_NODES, Some(size.nodes)),
        _ if size.depth > MAX_DEPTH => (Measure::Depth, MAX_DEPTH, Some(size.depth)),
        _ => return Some(size),
    };

    let diagnostic = limit_exceeded::expression(expr.span, measure, max, found, code);
    let is_deep_condition =
        measure == Measure::Depth && found.is_some() && code != invalid_reference::CODE;
    let fix =
        is_deep_condition.then(|| regrouping(report.text, parsed, |depth| depth <= MAX_DEPTH));
    report.push(diagnostic.fix_if_any(fix.flatten()));
    None
}

/// Returns the diagnostic for a name in a reference or traversal that is too long.
pub(super) fn name(name: &Name) -> Option<Diagnostic> {
    let limit = Limit { what: "a name", unit: "bytes", max: MAX_NAME };
    let length = name.text.len();
    (length > MAX_NAME).then(|| exceeded(name.span, &limit, Some(length), invalid_reference::CODE))
}
