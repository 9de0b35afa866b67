//! `mismatched-literals`: an equality of two literals of different types.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::rootform::expression::{Expr, Kind};
use crate::rootform::passes::{ConditionKind, Source, SourcePass};

declare_lint! {
    name: "mismatched-literals",
    group: Suspicious,
    summary: "equality of literals with different types",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    // The types in an assertion are checked when it is parsed.
    let predicates = source.conditions().iter().filter(|c| c.kind == ConditionKind::Where);
    for condition in predicates {
        condition.comparisons(|expr, binary| {
            let types = noun(&binary.left).zip(noun(&binary.right));
            let Some((left, right)) = types.filter(|(left, right)| left != right) else { return };
            if binary.operator.is_ordering() {
                return;
            }
            let message = format!(
                "`{}` compares {left} with {right}, which are never equal",
                source.quote(expr)
            );
            let help = "compare an attribute of `source` with a literal of the same type";
            out.push(Diagnostic::new(NAME, expr.span, message).help(help));
        });
    }
}

fn noun(expr: &Expr) -> Option<&'static str> {
    match expr.kind {
        Kind::String(_) => Some("a string"),
        Kind::Bool(_) => Some("a boolean"),
        Kind::Integer(_) => Some("a number"),
        _ => None,
    }
}
