//! Implications between conditions of different rules.

use super::junction::sides_of;
use super::{same, verdict};
use crate::rootform::expression::{Expr, Kind, Operator};

/// Checks whether `b` is true whenever `a` is true. Returns `false` if that is not certain.
pub fn implies(a: &Expr, b: &Expr) -> bool {
    let a = a.bare();
    let b = b.bare();
    if is_special_case(a, b) {
        return true;
    }

    if let Some(parts) = operands(b, Operator::And) {
        return parts.into_iter().all(|part| implies(a, part));
    }
    if let Some(cases) = operands(a, Operator::Or) {
        return cases.into_iter().all(|case| implies(case, b));
    }

    let parts = operands(a, Operator::And).unwrap_or_default();
    if parts.iter().any(|part| is_special_case(part, b)) {
        return true;
    }
    match operands(b, Operator::Or) {
        Some(cases) => cases.into_iter().any(|case| implies(a, case)),
        None => parts.into_iter().any(|part| implies(part, b)),
    }
}

fn operands<'e, 't>(expr: &'e Expr<'t>, operator: Operator) -> Option<Vec<&'e Expr<'t>>> {
    match &expr.kind {
        Kind::Binary(binary) if binary.operator == operator => Some(sides_of(binary)),
        _ => None,
    }
}

/// Checks whether the conditions are the same, or have the same subject and `b` is true for all
/// values for which `a` is true.
fn is_special_case(a: &Expr, b: &Expr) -> bool {
    same(a, b)
        || verdict(a).zip(verdict(b)).is_some_and(|((subject, a), (other, b))| {
            subject.is(&other) && a.holds.is_within(&b.holds)
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rootform::expression::parse_native;
    use crate::syntax::lexer::lex;

    fn check(a: &str, b: &str) -> bool {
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
            assert!(check(a, b), "{a} => {b}");
            assert!(!check(b, a), "{b} => {a}");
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
            assert!(!check(a, b), "{a} => {b}");
        }
    }
}
