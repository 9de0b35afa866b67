//! Syntax of conditions: traversal of subexpressions, and edits of parentheses.
//!
//! In JSON, a parenthesis can be written as an escape sequence.

use super::expr::{Binary, Expr, Kind};
use crate::diagnostic::edit::Edit;
use crate::span::Span;

/// Parent of an expression.
#[derive(Clone, Copy)]
pub(crate) enum Parent<'e, 't> {
    /// The expression has no parent.
    None,
    /// Parentheses with this span.
    Parentheses(Span),
    /// Negation.
    Not,
    /// Binary operator.
    Operator(&'e Binary<'t>),
    /// Function call.
    Call,
}

/// Calls `visit` for `expr` and all its subexpressions, parents first.
pub(crate) fn walk<'e, 't>(
    expr: &'e Expr<'t>,
    parent: Parent<'e, 't>,
    visit: &mut impl FnMut(&'e Expr<'t>, Parent<'e, 't>),
) {
    visit(expr, parent);
    match &expr.kind {
        Kind::Paren(inner) => walk(inner, Parent::Parentheses(expr.span), visit),
        Kind::Wrapper(inner) => walk(inner, parent, visit),
        Kind::Not(inner) => walk(inner, Parent::Not, visit),
        Kind::Binary(binary) => {
            walk(&binary.left, Parent::Operator(binary), visit);
            walk(&binary.right, Parent::Operator(binary), visit);
        }
        Kind::Call(call) => {
            for argument in &call.arguments {
                walk(argument, Parent::Call, visit);
            }
        }
        Kind::String(_)
        | Kind::Bool(_)
        | Kind::Integer(_)
        | Kind::Traversal(_)
        | Kind::Rejected(_) => {}
    }
}

/// Length in bytes of an escaped character in JSON, such as `\u0028`.
const ESCAPE_LENGTH: usize = 6;

/// Returns the span of the first character of the expression at `span` and the whitespace after it.
pub(crate) fn first_sign(text: &str, span: Span) -> Span {
    let start = span.start as usize;
    let is_escaped = text.get(start..).unwrap_or_default().starts_with('\\');
    let sign_end = start + if is_escaped { ESCAPE_LENGTH } else { 1 };

    let after_sign = text.get(sign_end..).unwrap_or_default();
    let spaces = after_sign.len() - after_sign.trim_start_matches([' ', '\t']).len();
    Span::new(start, sign_end + spaces)
}

/// Returns the span of the last character of the expression at `span` and the whitespace before it,
/// except for the indentation of a line.
pub(crate) fn last_sign(text: &str, span: Span) -> Span {
    let end = span.end as usize;
    let is_escaped = !text.get(..end).unwrap_or_default().ends_with(')');
    let sign_start = end.saturating_sub(if is_escaped { ESCAPE_LENGTH } else { 1 });

    let before_spaces = text.get(..sign_start).unwrap_or_default().trim_end_matches([' ', '\t']);
    let is_first_in_line = before_spaces.ends_with('\n');
    let start = if is_first_in_line { sign_start } else { before_spaces.len() };
    Span::new(start, end)
}

/// Returns the edits that remove the parentheses at `span` and the whitespace inside them.
pub(crate) fn without_parentheses(text: &str, span: Span) -> [Edit; 2] {
    [Edit::delete(first_sign(text, span)), Edit::delete(last_sign(text, span))]
}

/// Returns the spans of the parentheses around `expr`, outermost first, and the expression inside
/// them.
pub(crate) fn parentheses<'e, 't>(expr: &'e Expr<'t>) -> (Vec<Span>, &'e Expr<'t>) {
    let mut spans = Vec::new();
    let mut inner = expr;
    while let Kind::Paren(next) = &inner.kind {
        spans.push(inner.span);
        inner = next;
    }
    (spans, inner)
}

/// Checks whether `span` contains line breaks. In native syntax, parentheses may be needed to
/// continue an expression on the next line. In JSON they are not, because expressions are inside
/// `${…}`.
pub(crate) fn spans_lines(text: &str, span: Span) -> bool {
    text.get(span.range()).is_some_and(|text| text.contains('\n'))
}
