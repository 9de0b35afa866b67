//! Parentheses in an expression that has a tree: a condition, a reference or a path.

use super::{OuterPair, check_nested_pairs};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::expression::ParsedExpr;
use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::signs::{Parent, parentheses, spans_lines, walk};
use crate::span::Span;

/// Reports the redundant parentheses at any depth of an expression. `text` is the text of its file.
pub(super) fn check(parsed: &ParsedExpr<'_>, text: &str, out: &mut Vec<Diagnostic>) {
    walk(&parsed.expr, Parent::None, &mut |expr, parent| {
        if let Kind::Paren(_) = expr.kind {
            out.extend(check_parenthesized(expr, parent, parsed, text));
        }
    });
}

/// Checks the pair of parentheses `expr`, which is a part of `whole`, together with the pairs directly inside it.
fn check_parenthesized(
    expr: &Expr<'_>,
    parent: Parent<'_, '_>,
    whole: &ParsedExpr<'_>,
    text: &str,
) -> Option<Diagnostic> {
    // Pairs with a comment between them are checked separately, since the formatter cannot merge them.
    let parent = match parent {
        Parent::Parentheses(outer) if has_comment_between(outer, expr.span, text) => Parent::None,
        Parent::Parentheses(_) | Parent::Call => return None,
        parent => parent,
    };

    let (mut pairs, content) = parentheses(expr);
    let last_before_comment =
        pairs.array_windows().position(|&[outer, inner]| has_comment_between(outer, inner, text));
    let is_needed_in_parent = match last_before_comment {
        Some(last) => {
            pairs.truncate(last + 1);
            !matches!(parent, Parent::None)
        }
        None => !is_redundant_around(content, expr, parent),
    };

    // In native syntax, an expression needs parentheses to continue on the next line.
    let continues_line = !whole.json && spans_lines(text, expr.span);

    let outer_pair = if is_needed_in_parent || continues_line {
        OuterPair::Needed
    } else {
        OuterPair::Redundant
    };
    check_nested_pairs(&pairs, outer_pair, text)
}

/// Checks whether there is a comment between two pairs of parentheses, as in `(/* why */ (a))`.
///
/// An expression in a JSON string has no tokens to ask. But there is no operand in these gaps, so only a comment can
/// contain `#` or `/`.
fn has_comment_between(outer: Span, inner: Span, text: &str) -> bool {
    let before = Span { start: outer.start, end: inner.start };
    let after = Span { start: inner.end, end: outer.end };
    [before, after].iter().any(|gap| text[gap.range()].contains(['#', '/']))
}

/// Checks whether `content` has the same meaning and is as readable without the parentheses of `parenthesized`.
fn is_redundant_around(
    content: &Expr<'_>,
    parenthesized: &Expr<'_>,
    parent: Parent<'_, '_>,
) -> bool {
    match (parent, &content.kind) {
        // where = (a == b)
        (Parent::None, _) => true,

        // (!a) && b
        (Parent::Operator(outer), Kind::Not(_)) => outer.operator.is_logical(),

        // (a && b) && c
        //
        // On the right side, removing the parentheses would change the tree. If both sides have parentheses, neither
        // pair is reported.
        (Parent::Operator(outer), Kind::Binary(inner)) => {
            let is_left_operand = std::ptr::eq(&raw const outer.left, parenthesized);
            outer.operator.is_logical()
                && outer.operator == inner.operator
                && is_left_operand
                && !matches!(outer.right.kind, Kind::Paren(_))
        }

        // (true) && b, !(exists(a))
        (Parent::Operator(_) | Parent::Not, kind) => matches!(
            kind,
            Kind::String(_) | Kind::Bool(_) | Kind::Integer(_) | Kind::Traversal(_) | Kind::Call(_)
        ),

        (Parent::Parentheses(_) | Parent::Call, _) => false,
    }
}
