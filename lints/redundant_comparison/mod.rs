//! `redundant-comparison`: a comparison that is implied by another one, or implies it.
//!
//! ```hcl
//! where = source.count > 0 && source.count >= 2 # `source.count > 0` is redundant
//! where = source.count > 0 || source.count >= 2 # `source.count >= 2` is redundant
//! ```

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
                out.push(redundant_comparison(source, part, by, *operator));
            }
        }
    }
}

/// Creates the diagnostic for an operand of `operator` that has no effect next to the `other` operand.
fn redundant_comparison(
    source: &Source,
    redundant: &Part,
    other: &Term,
    operator: Operator,
) -> Diagnostic {
    let redundant_text = source.quote(redundant.expr);
    let other_text = source.said(other);
    let message = if operator == Operator::Or {
        format!("`{redundant_text}` is redundant, because it implies `{other_text}`")
    } else {
        format!("`{redundant_text}` is redundant, because `{other_text}` implies it")
    };

    let diagnostic = Diagnostic::new(NAME, redundant.expr.span, message)
        .related(other.expr.span, "other comparison");
    source.without(diagnostic, redundant, "remove it".to_owned(), Safety::Safe)
}
