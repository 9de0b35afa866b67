//! Tells a needless test for `null` from a contradiction.
//!
//! ```hcl
//! a = var.quota != null && (var.quota == null || var.quota < 9) # needless, but the condition can be true
//! b = var.quota != null && var.quota == null                    # a contradiction
//! ```

use super::expr::{Binary, Expr, Kind, Operator};
use super::{Observation, Term, is_null_test, review};
use crate::span::Span;

/// Like [`review()`] for a [translated](super::lower()) condition, without the needless tests for `null`.
pub(crate) fn review_except_null_guards<'e, 't>(
    condition: &'e Expr<'t>,
) -> Vec<Observation<'e, 't>> {
    let mut observations = review(condition);
    let impossible_terms: Vec<Span> =
        observations.iter().filter_map(contradiction).map(|(_, last)| last.expr.span).collect();

    observations.retain(|observation| {
        let Some((first, last)) = contradiction(observation) else { return true };
        if !is_null_test(last.expr) {
            return true;
        }

        let chain = smallest_chain(condition, first.expr.span.to(last.expr.span));
        chain.is_none_or(|chain| {
            is_decided(chain, chain.operator == Operator::And, &impossible_terms)
        })
    });
    observations
}

/// Returns the first term of a contradiction, and the last term, which the other terms make impossible.
fn contradiction<'e, 't>(
    observation: &Observation<'e, 't>,
) -> Option<(Term<'e, 't>, Term<'e, 't>)> {
    let Observation::Never { of: terms } = observation else { return None };
    Some((*terms.first()?, *terms.last()?))
}

/// Returns the innermost `&&` or `||` around a span.
fn smallest_chain<'e, 't>(expr: &'e Expr<'t>, span: Span) -> Option<&'e Binary<'t>> {
    match &expr.bare().kind {
        Kind::Not(inner) => smallest_chain(inner, span),
        Kind::Binary(chain) if chain.operator.is_logical() && expr.span.covers(span) => {
            smallest_chain(&chain.left, span)
                .or_else(|| smallest_chain(&chain.right, span))
                .or(Some(chain))
        }
        _ => None,
    }
}

/// Checks whether a chain can only have the `result` with one of the `impossible_terms`.
fn is_decided(chain: &Binary, result: bool, impossible_terms: &[Span]) -> bool {
    let [left, right] =
        [&chain.left, &chain.right].map(|operand| is_ruled_out(operand, result, impossible_terms));

    // `a && b` needs both operands to be true, and `a || b` needs both to be false.
    let needs_both = (chain.operator == Operator::And) == result;
    if needs_both { left || right } else { left && right }
}

/// Like [`is_decided`], for any operand.
fn is_ruled_out(operand: &Expr, result: bool, impossible_terms: &[Span]) -> bool {
    let operand = operand.bare();
    match &operand.kind {
        _ if impossible_terms.contains(&operand.span) => true,
        Kind::Not(inner) => is_ruled_out(inner, !result, impossible_terms),
        Kind::Binary(chain) if chain.operator.is_logical() => {
            is_decided(chain, result, impossible_terms)
        }
        _ => false,
    }
}
