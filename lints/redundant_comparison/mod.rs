//! `redundant-comparison`: a comparison that is implied by another one, or implies it.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::lint::declare_lint;
use crate::rootform::condition::{Observation, Part, Term};
use crate::rootform::expression::Operator;
use crate::rootform::passes::{Source, SourcePass};

declare_lint! {
    name: "redundant-comparison",
    group: Suspicious,
    summary: "comparison that is implied by another one",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        for observation in &condition.observations {
            if let Observation::Implied { part, by, operator } = observation {
                out.push(implied(source, part, by, *operator));
            }
        }
    }
}

fn implied(source: &Source, part: &Part, by: &Term, operator: Operator) -> Diagnostic {
    let quoted = source.quote(part.expr);
    let other = source.said(by);
    let message = if operator == Operator::Or {
        format!("`{quoted}` is redundant, because it implies `{other}`")
    } else {
        format!("`{quoted}` is redundant, because `{other}` implies it")
    };
    let diagnostic =
        Diagnostic::new(NAME, part.expr.span, message).related(by.expr.span, "other comparison");
    source.without(diagnostic, part, "remove it".to_owned(), Safety::Safe)
}
