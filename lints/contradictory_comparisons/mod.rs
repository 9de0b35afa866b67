//! `contradictory-comparisons`: comparisons in a condition that are never true together.
//!
//! ```hcl
//! where = source.tier == "gold" && source.tier == "silver"
//! ```

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::rootform::condition::{Observation, Term};
use crate::rootform::passes::{Source, SourcePass};

declare_lint! {
    name: "contradictory-comparisons",
    group: Suspicious,
    summary: "comparisons joined with `&&` that are never true together",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        for observation in &condition.observations {
            // A single comparison that is never true is reported by `constant-condition`.
            if let Observation::Never { of: comparisons } = observation
                && let [earlier @ .., last] = &comparisons[..]
                && !earlier.is_empty()
            {
                out.push(contradiction(source, earlier, last));
            }
        }
    }
}

/// Reports the `last` comparison, which contradicts the `earlier` comparisons.
fn contradiction(source: &Source, earlier: &[Term], last: &Term) -> Diagnostic {
    let quoted = source.said(last);
    let message = match earlier {
        [first] => format!("`{}` and `{quoted}` are never true together", source.said(first)),
        _ => format!("`{quoted}` is never true together with the other comparisons"),
    };

    let mut diagnostic = Diagnostic::new(NAME, last.expr.span, message);
    for comparison in earlier {
        diagnostic = diagnostic.related(comparison.expr.span, "other comparison");
    }
    diagnostic.help("use `||` if one of them is enough")
}
