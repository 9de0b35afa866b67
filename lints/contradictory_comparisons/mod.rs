//! `contradictory-comparisons`: comparisons in a condition that are never true together.
//!
//! ```hcl
//! count = var.tier == "gold" && var.tier == "silver" ? 1 : 0
//! ```

mod policies;

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::passes::{RootPass, Source, SourcePass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::{
    ConditionText, LOGICAL_OPERATORS, Observation, visit_observations,
};

declare_lint! {
    name: "contradictory-comparisons",
    group: Suspicious,
    summary: "mutually exclusive comparisons joined with `&&`",
    languages: [All],
    traits: [SelfContained, ReadsOnlyNames],
    passes: [SourcePass(check_rootform), RootPass(policies::check), FilePass(check_expressions)],
}

fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for observation in source.observations() {
        out.extend(check(source.text(), observation));
    }
}

fn check_expressions(context: &FileContext<'_>) {
    visit_observations(
        context.expressions(),
        context.file_type(),
        LOGICAL_OPERATORS,
        |observation| {
            let text = ConditionText::new(context.document());
            context.report_all(check(text, observation));
        },
    );
}

/// Reports the last of several comparisons that contradict each other.
fn check(text: ConditionText<'_>, observation: &Observation) -> Option<Diagnostic> {
    let Observation::Never { of: comparisons } = observation else { return None };
    let (last, earlier) = comparisons.split_last()?;

    let message = match earlier {
        // A single comparison that is never true is reported by `constant-condition`.
        [] => return None,
        [first] => {
            let [first, last] = text.quote_pair(first, last);
            format!("`{first}` and `{last}` are never true together")
        }
        _ => {
            format!("`{}` is never true together with the other comparisons", text.quote_term(last))
        }
    };

    let mut diagnostic = Diagnostic::new(NAME, last.expr.span, message);
    for comparison in earlier {
        diagnostic = diagnostic.related(comparison.expr.span, "other comparison");
    }
    Some(diagnostic.help("use `||` if one of them is enough"))
}
