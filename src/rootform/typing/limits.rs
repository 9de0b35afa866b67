//! Limits of expressions.

use super::Report;
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_reference;
use crate::messages::limit_exceeded::{self, ExpressionMeasure, RootformLimit, exceeded};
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
    let (measure, max, actual) = match expr.kind {
        Kind::Rejected(Form::TooLong) => (ExpressionMeasure::Bytes, MAX_BYTES, Some(parsed.bytes)),
        Kind::Rejected(Form::TooDeep) => (ExpressionMeasure::Depth, MAX_DEPTH, None),
        _ if size.nodes > MAX_NODES => (ExpressionMeasure::Nodes, MAX_NODES, Some(size.nodes)),
        _ if size.depth > MAX_DEPTH => (ExpressionMeasure::Depth, MAX_DEPTH, Some(size.depth)),
        _ => return Some(size),
    };

    let mut diagnostic = limit_exceeded::expression(expr.span, measure, max, actual, code);

    // Parentheses can make a long chain of conditions flat enough, but not a reference.
    let is_condition = code != invalid_reference::CODE;
    if is_condition && measure == ExpressionMeasure::Depth && actual.is_some() {
        let fix = regrouping(report.text, parsed, |depth| depth <= MAX_DEPTH);
        diagnostic = diagnostic.fix_if_any(fix);
    }

    report.push(diagnostic);
    None
}

/// Reports a name in a reference or a path that is too long.
pub(super) fn check_name_length(name: &Name) -> Option<Diagnostic> {
    let length = name.text.len();
    if length <= MAX_NAME {
        return None;
    }

    let limit = RootformLimit { subject: "a name", unit: "bytes", max: MAX_NAME };
    Some(exceeded(name.span, &limit, Some(length), invalid_reference::CODE))
}
