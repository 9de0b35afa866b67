//! `mismatched-literals`: an equality of two literals of different types.
//!
//! ```hcl
//! where = "3" == 3
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::model::ConditionKind;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::semantic::condition::expr::{Binary, Expr, Kind};

declare_lint! {
    name: "mismatched-literals",
    group: Suspicious,
    summary: "equality test between literals of different types",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        // The types in an `assert` are checked when it is parsed.
        if condition.kind == ConditionKind::Where {
            condition
                .comparisons(|expr, binary| out.extend(check_comparison(source, expr, binary)));
        }
    }
}

/// Checks a comparison `expr`, which has the operator and the operands in `binary`.
fn check_comparison(source: &Source, expr: &Expr, binary: &Binary) -> Option<Diagnostic> {
    // `ordering-non-number` checks `<` and the like.
    if binary.operator.is_ordering() {
        return None;
    }

    let left = type_of_literal(&binary.left)?;
    let right = type_of_literal(&binary.right)?;
    if left == right {
        return None;
    }

    let message =
        format!("`{}` compares {left} with {right}, which are never equal", source.quote(expr));
    let help = "compare an attribute of `source` with a literal of the same type";
    Some(Diagnostic::new(NAME, expr.span, message).help(help))
}

/// Returns the noun for the type of a literal, or `None` for any other expression.
fn type_of_literal(expr: &Expr) -> Option<&'static str> {
    match expr.kind {
        Kind::String(_) => Some("a string"),
        Kind::Bool(_) => Some("a boolean"),
        Kind::Integer(_) => Some("a number"),
        _ => None,
    }
}
