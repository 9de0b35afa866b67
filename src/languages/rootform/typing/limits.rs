//! The limits that Rootform sets for the size of expressions and names.

use super::Report;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::expression::{ParsedExpr, Size, size};
use crate::languages::rootform::regroup::with_regrouping;
use crate::languages::rootform::value::MAX_NAME;
use crate::messages::invalid_reference;
use crate::messages::limit_exceeded::{self, ExpressionMeasure, RootformLimit, exceeded};
use crate::semantic::condition::expr::Kind;
use crate::semantic::condition::form::UnsupportedForm;
use crate::span::Name;

/// Maximum number of bytes of the source of an expression.
pub(crate) const MAX_BYTES: usize = 4096;

/// Maximum depth of an expression.
pub(crate) const MAX_DEPTH: usize = 64;

/// Maximum number of nodes of an expression.
pub(crate) const MAX_NODES: usize = 1024;

/// Returns the size of a reference or a path, or reports the limit that it exceeds.
pub(super) fn check_traversal_size(parsed: &ParsedExpr, report: &mut Report) -> Option<Size> {
    match measure(parsed) {
        Ok(size) => Some(size),
        Err(excess) => {
            report.push(excess.diagnostic(parsed, invalid_reference::CODE));
            None
        }
    }
}

/// Returns the size of a condition, or reports the limit that it exceeds with `code`.
pub(super) fn check_condition_size(
    parsed: &ParsedExpr,
    code: &'static str,
    report: &mut Report,
) -> Option<Size> {
    let excess = match measure(parsed) {
        Ok(size) => return Some(size),
        Err(excess) => excess,
    };

    // Parentheses can make a long chain flat enough: `(a || b) || (c || d)`.
    let mut diagnostic = excess.diagnostic(parsed, code);
    if let SizeExcess::Depth(_) = excess {
        diagnostic = with_regrouping(diagnostic, report.text, parsed, |depth| depth <= MAX_DEPTH);
    }

    report.push(diagnostic);
    None
}

/// The measure in which an expression exceeds its limit, with the actual number.
#[derive(Clone, Copy)]
enum SizeExcess {
    Bytes(usize),
    Nodes(usize),
    Depth(usize),
    /// The expression is too deep to be parsed, so it has no tree to measure or to regroup.
    UnknownDepth,
}

impl SizeExcess {
    fn diagnostic(self, parsed: &ParsedExpr, code: &'static str) -> Diagnostic {
        let (measure, max, actual) = match self {
            Self::Bytes(bytes) => (ExpressionMeasure::Bytes, MAX_BYTES, Some(bytes)),
            Self::Nodes(nodes) => (ExpressionMeasure::Nodes, MAX_NODES, Some(nodes)),
            Self::Depth(depth) => (ExpressionMeasure::Depth, MAX_DEPTH, Some(depth)),
            Self::UnknownDepth => (ExpressionMeasure::Depth, MAX_DEPTH, None),
        };
        limit_exceeded::expression(parsed.expr.unwrapped().span, measure, max, actual, code)
    }
}

/// Returns the size of an expression, or the first limit that it exceeds.
fn measure(parsed: &ParsedExpr) -> Result<Size, SizeExcess> {
    let expr = parsed.expr.unwrapped();
    let size = size(expr);
    match expr.kind {
        Kind::Rejected(UnsupportedForm::TooLong) => Err(SizeExcess::Bytes(parsed.bytes)),
        Kind::Rejected(UnsupportedForm::TooDeep) => Err(SizeExcess::UnknownDepth),
        _ if size.nodes > MAX_NODES => Err(SizeExcess::Nodes(size.nodes)),
        _ if size.depth > MAX_DEPTH => Err(SizeExcess::Depth(size.depth)),
        _ => Ok(size),
    }
}

/// Returns the diagnostic for a name in a reference or a path, if the name is too long.
pub(super) fn name_length_error(name: &Name) -> Option<Diagnostic> {
    let length = name.text.len();
    if length <= MAX_NAME {
        return None;
    }

    let limit = RootformLimit { subject: "a name", unit: "bytes", max: MAX_NAME };
    Some(exceeded(name.span, &limit, Some(length), invalid_reference::CODE))
}
