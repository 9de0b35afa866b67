//! Implications between conditions of different rules.

use super::expr::{Expr, Kind, Operator};
use super::junction::direct_operands;
use super::{same, verdict};

/// Checks whether `b` is true whenever `a` is true. Returns `false` if that is not certain.
pub(crate) fn implies(a: &Expr, b: &Expr) -> bool {
    let a = a.bare();
    let b = b.bare();
    if is_special_case(a, b) {
        return true;
    }

    // `a` implies `x && y` if it implies both operands.
    if let Some(requirements) = operands(b, Operator::And) {
        return requirements.into_iter().all(|requirement| implies(a, requirement));
    }

    // `x || y` implies `b` if both operands do.
    if let Some(alternatives) = operands(a, Operator::Or) {
        return alternatives.into_iter().all(|alternative| implies(alternative, b));
    }

    // `x && y` implies `b` if one operand does, and `a` implies `x || y` if it implies one operand.
    let premises = operands(a, Operator::And).unwrap_or_default();
    if premises.iter().any(|premise| is_special_case(premise, b)) {
        return true;
    }
    match operands(b, Operator::Or) {
        Some(alternatives) => alternatives.into_iter().any(|alternative| implies(a, alternative)),
        None => premises.into_iter().any(|premise| implies(premise, b)),
    }
}

/// Returns the operands of `expr`, if it is a chain of `operator`.
fn operands<'e, 't>(expr: &'e Expr<'t>, operator: Operator) -> Option<Vec<&'e Expr<'t>>> {
    match &expr.kind {
        Kind::Binary(binary) if binary.operator == operator => Some(direct_operands(binary)),
        _ => None,
    }
}

/// Checks whether the conditions are the same, or have the same subject and `b` is true for all
/// values for which `a` is true. For example, `source.a == 5` is a special case of `source.a > 3`.
fn is_special_case(a: &Expr, b: &Expr) -> bool {
    if same(a, b) {
        return true;
    }

    let Some((a_subject, a_verdict)) = verdict(a) else { return false };
    let Some((b_subject, b_verdict)) = verdict(b) else { return false };
    a_subject.is(&b_subject) && a_verdict.holds.is_within(&b_verdict.holds)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::rootform::expression::parse_native;
    use crate::syntax::lexer::lex;

    fn text_implies(a: &str, b: &str) -> bool {
        let [a, b] = [a, b].map(|text| parse_native(text, &lex(text)));
        implies(&a.expr, &b.expr)
    }

    #[test]
    fn a_condition_implies_its_parts_and_weaker_comparisons() {
        for (a, b) in [
            ("source.a == true && source.b == \"x\"", "source.a == true"),
            (
                "source.b == \"x\" && (source.a == 1 && source.c == 2)",
                "source.c == 2 && source.a == 1",
            ),
            ("source.a == 5", "source.a > 3"),
            ("source.a == \"x\"", "source.a != \"y\""),
            ("source.a == 1", "source.a == 1 || source.b == 2"),
            ("(source.a == 1 || source.b == 2) && source.c == 3", "source.a == 1 || source.b == 2"),
            ("source.a == 1 && source.b == 2", "source.c == 3 || source.b == 2 && source.a == 1"),
            ("source.a == 1 || source.a == 2", "source.a < 3"),
        ] {
            assert!(text_implies(a, b), "{a} => {b}");
            assert!(!text_implies(b, a), "{b} => {a}");
        }
    }

    #[test]
    fn conditions_that_can_differ_do_not_imply_each_other() {
        for (a, b) in [
            ("source.a == 1", "source.b == 1"),
            ("source.a == 1", "source.a == 2"),
            ("source.a == 1 || source.b == 2", "source.a == 1"),
            ("source.a > 3", "source.a == 5"),
            ("source.a == \"x\"", "source.a == \"x\" && source.b == 1"),
        ] {
            assert!(!text_implies(a, b), "{a} => {b}");
        }
    }
}
