//! Operands of chains of `&&` or `||`, also inside of parentheses and negations.

use super::expr::{Binary, Expr, Kind, Operator};
use crate::span::Span;

/// Operand that can be removed from its expression.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Part<'e, 't> {
    /// Operand with its parentheses.
    pub(crate) expr: &'e Expr<'t>,
    /// Span to remove: the operand and the operator next to it.
    pub(crate) removal: Span,
}

/// Operand of a chain of `&&` or `||`.
#[derive(Clone, Copy, Debug)]
pub(super) struct ChainOperand<'e, 't> {
    pub(super) part: Part<'e, 't>,
    /// Operand without surrounding parentheses and negations.
    pub(super) core: &'e Expr<'t>,
    /// Whether the chain contains `core` or its negation.
    pub(super) polarity: Polarity,
}

/// Whether a condition `a` stands for itself or for `!a`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Polarity {
    Positive,
    Negative,
}

impl Polarity {
    /// Returns the polarity after one more `!`.
    pub(super) fn flipped(self) -> Self {
        match self {
            Self::Positive => Self::Negative,
            Self::Negative => Self::Positive,
        }
    }

    /// Returns the polarity with which an operation with `operator` continues a chain of `chain_operator`.
    ///
    /// `!(a || b)` is `!a && !b`, so the other operator continues a chain if it is negated.
    fn in_chain(operator: Operator, chain_operator: Operator) -> Self {
        if operator == chain_operator { Self::Positive } else { Self::Negative }
    }
}

impl ChainOperand<'_, '_> {
    /// Checks whether the operand is itself a `&&` or `||` expression.
    pub(super) fn is_chain(&self) -> bool {
        matches!(&self.core.kind, Kind::Binary(binary) if binary.operator.is_logical())
    }
}

/// Returns the operands of the chain of `&&` or `||` that starts at `binary`, such as `a`, `b`,
/// `!c` and `!d` for `a && (b && !(c || d))`.
pub(super) fn chain_operands<'e, 't>(binary: &'e Binary<'t>) -> Vec<ChainOperand<'e, 't>> {
    let mut operands = Vec::new();
    collect_operands(binary, binary.operator, &mut operands);
    operands
}

/// Like [`chain_operands`], but does not look into negations: the operands of
/// `a && (b && !(c || d))` are `a`, `b` and `!(c || d)`.
pub(super) fn direct_operands<'e, 't>(binary: &'e Binary<'t>) -> Vec<&'e Expr<'t>> {
    let mut stack = vec![&binary.right, &binary.left];
    let mut operands = Vec::new();
    while let Some(expr) = stack.pop() {
        match &expr.bare().kind {
            Kind::Binary(inner) if inner.operator == binary.operator => {
                stack.extend([&inner.right, &inner.left]);
            }
            _ => operands.push(expr),
        }
    }
    operands
}

/// Adds the operands of `binary`, which is a part of a chain of `chain_operator`.
fn collect_operands<'e, 't>(
    binary: &'e Binary<'t>,
    chain_operator: Operator,
    operands: &mut Vec<ChainOperand<'e, 't>>,
) {
    let Binary { left, right, .. } = binary;
    let parts = [
        Part { expr: left, removal: Span { start: left.span.start, end: right.span.start } },
        Part { expr: right, removal: Span { start: left.span.end, end: right.span.end } },
    ];

    for part in parts {
        let mut core = part.expr.bare();
        let mut polarity = Polarity::in_chain(binary.operator, chain_operator);
        while let Kind::Not(inner) = &core.kind {
            core = inner.bare();
            polarity = polarity.flipped();
        }

        if let Kind::Binary(inner) = &core.kind
            && inner.operator.is_logical()
            && polarity == Polarity::in_chain(inner.operator, chain_operator)
        {
            collect_operands(inner, chain_operator, operands);
        } else {
            operands.push(ChainOperand { part, core, polarity });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::rootform::expression::parse_native;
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
            let shown: Vec<String> = chain_operands(binary)
                .iter()
                .map(|operand| {
                    let sign = if operand.polarity == Polarity::Negative { "!" } else { "" };
                    format!("{sign}{}", &text[operand.core.span.range()])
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
        let without: Vec<String> = chain_operands(binary)
            .iter()
            .map(|operand| {
                let mut text = text.to_owned();
                text.replace_range(operand.part.removal.range(), "");
                text
            })
            .collect();
        assert_eq!(
            without,
            ["(b && !(c || d))", "a && (!(c || d))", "a && (b && !(d))", "a && (b && !(c))"]
        );
    }
}
