//! Operands of chains of `&&` or `||`, including those in parentheses and negations.

use crate::rootform::expression::{Binary, Expr, Kind, Operator};
use crate::span::Span;

/// Operand that can be removed from its expression.
#[derive(Clone, Copy, Debug)]
pub struct Part<'e, 't> {
    /// Operand with its parentheses.
    pub expr: &'e Expr<'t>,
    /// Span to remove: the operand and the operator next to it.
    pub removal: Span,
}

/// Operand of a chain of `&&` or `||`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Member<'e, 't> {
    pub(super) part: Part<'e, 't>,
    /// Operand without surrounding parentheses and negations.
    pub(super) core: &'e Expr<'t>,
    /// Whether the chain contains the negation of `core`.
    pub(super) negated: bool,
}

/// Returns the operands of the chain of `&&` or `||` that starts at `binary`, such as `a`, `b`,
/// `!c` and `!d` for `a && (b && !(c || d))`.
pub(super) fn members<'e, 't>(binary: &'e Binary<'t>) -> Vec<Member<'e, 't>> {
    let mut members = Vec::new();
    sides(binary, false, binary.operator, &mut members);
    members
}

/// Returns the operands of the chain that starts at `binary`, including those in parentheses but
/// not those in negations.
pub(super) fn sides_of<'e, 't>(binary: &'e Binary<'t>) -> Vec<&'e Expr<'t>> {
    let mut left = vec![&binary.right, &binary.left];
    let mut sides = Vec::new();
    while let Some(expr) = left.pop() {
        match &expr.bare().kind {
            Kind::Binary(inner) if inner.operator == binary.operator => {
                left.extend([&inner.right, &inner.left]);
            }
            _ => sides.push(expr),
        }
    }
    sides
}

fn sides<'e, 't>(
    binary: &'e Binary<'t>,
    negated: bool,
    operator: Operator,
    members: &mut Vec<Member<'e, 't>>,
) {
    let left = &binary.left;
    let right = &binary.right;
    let before = Span { start: left.span.start, end: right.span.start };
    let after = Span { start: left.span.end, end: right.span.end };

    for (expr, removal) in [(left, before), (right, after)] {
        let (core, inside) = stripped(expr);
        let negated = negated != inside;
        match &core.kind {
            // `!(a || b)` is `!a && !b`, so the other operator continues the chain if negated.
            Kind::Binary(inner)
                if inner.operator.is_logical() && (inner.operator == operator) != negated =>
            {
                sides(inner, negated, operator, members);
            }
            _ => members.push(Member { part: Part { expr, removal }, core, negated }),
        }
    }
}

/// Returns `expr` without surrounding parentheses and negations, and whether the number of
/// negations is odd.
fn stripped<'e, 't>(expr: &'e Expr<'t>) -> (&'e Expr<'t>, bool) {
    let mut expr = expr.bare();
    let mut negated = false;
    while let Kind::Not(inner) = &expr.kind {
        negated = !negated;
        expr = inner.bare();
    }
    (expr, negated)
}

impl Member<'_, '_> {
    /// Checks whether the operand is itself a `&&` or `||` expression.
    pub(super) fn is_compound(&self) -> bool {
        matches!(&self.core.kind, Kind::Binary(binary) if binary.operator.is_logical())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rootform::expression::parse_native;
    use crate::syntax::lexer::lex;

    #[test]
    fn finds_operands_inside_parentheses_and_negations() {
        for (text, expected) in [
            ("a && (b && !(c || d))", "a b !c !d"),
            ("a || b && c", "a b && c"),
            ("!(!a) && !(b && c) && !!(d)", "a !b && c d"),
            ("a || !(b && (c || d))", "a !b !c || d"),
        ] {
            let parsed = parse_native(text, &lex(text));
            let Kind::Binary(binary) = &parsed.expr.kind else { unreachable!() };
            let shown: Vec<String> = members(binary)
                .iter()
                .map(|m| {
                    let sign = if m.negated { "!" } else { "" };
                    format!("{sign}{}", &text[m.core.span.range()])
                })
                .collect();
            assert_eq!(shown.join(" "), expected, "{text}");
        }
    }

    #[test]
    fn removes_an_operand_with_its_operator() {
        let text = "a && (b && !(c || d))";
        let parsed = parse_native(text, &lex(text));
        let Kind::Binary(binary) = &parsed.expr.kind else { unreachable!() };
        let without: Vec<String> = members(binary)
            .iter()
            .map(|m| {
                let mut text = text.to_owned();
                text.replace_range(m.part.removal.range(), "");
                text
            })
            .collect();
        assert_eq!(
            without,
            ["(b && !(c || d))", "a && (!(c || d))", "a && (b && !(d))", "a && (b && !(c))"]
        );
    }
}
