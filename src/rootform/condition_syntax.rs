//! Syntax of conditions: traversal of subexpressions, and edits of parentheses.
//!
//! In JSON, a parenthesis can be written as an escape sequence.

use super::expression::{Binary, Expr, Kind};
use crate::diagnostic::edit::Edit;
use crate::span::Span;

/// Parent of an expression.
#[derive(Clone, Copy)]
pub enum Parent<'e, 't> {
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
pub fn walk<'e, 't>(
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
            call.arguments.iter().for_each(|argument| walk(argument, Parent::Call, visit));
        }
        Kind::String(_)
        | Kind::Bool(_)
        | Kind::Integer(_)
        | Kind::Traversal(_)
        | Kind::Rejected(_) => {}
    }
}

/// Length in bytes of an escaped character in JSON, such as `\u0028`.
const ESCAPED: usize = 6;

/// Returns the span of the first character of the expression at `span` and the whitespace after it.
pub fn first_sign(text: &str, span: Span) -> Span {
    let start = span.start as usize;
    let rest = text.get(start..).unwrap_or_default();
    let sign = if rest.starts_with('\\') { ESCAPED } else { 1 };
    let after = rest.get(sign..).unwrap_or_default();
    let blanks = after.len() - after.trim_start_matches([' ', '\t']).len();
    Span::new(start, start + sign + blanks)
}

/// Returns the span of the last character of the expression at `span` and the whitespace before it,
/// except for the indentation of a line.
pub fn last_sign(text: &str, span: Span) -> Span {
    let end = span.end as usize;
    let before = text.get(..end).unwrap_or_default();
    let sign = if before.ends_with(')') { 1 } else { ESCAPED };
    let sign = end.saturating_sub(sign);
    let inner = before.get(..sign).unwrap_or_default().trim_end_matches([' ', '\t']);
    let start = if inner.ends_with('\n') { sign } else { inner.len() };
    Span::new(start, end)
}

/// Returns the edits that remove the parentheses at `span` and the whitespace inside them.
pub fn without_parentheses(text: &str, span: Span) -> [Edit; 2] {
    [Edit::delete(first_sign(text, span)), Edit::delete(last_sign(text, span))]
}

/// Returns the spans of the parentheses around `expr`, outermost first, and the expression inside
/// them.
pub fn parentheses<'e, 't>(expr: &'e Expr<'t>) -> (Vec<Span>, &'e Expr<'t>) {
    let mut run = Vec::new();
    let mut inner = expr;
    while let Kind::Paren(next) = &inner.kind {
        run.push(inner.span);
        inner = next;
    }
    (run, inner)
}

/// Checks whether `span` contains line breaks. In native syntax, parentheses may be needed to
/// continue an expression on the next line. In JSON they are not, because expressions are inside
/// `${…}`.
pub fn spans_lines(text: &str, span: Span) -> bool {
    text.get(span.range()).is_some_and(|text| text.contains('\n'))
}
