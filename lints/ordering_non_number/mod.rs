//! `ordering-non-number`: an ordering comparison with a string or boolean.
//!
//! ```hcl
//! where = source.count > "10"
//! where = source.count > 10 # fixed
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::languages::rootform::model::ConditionKind;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::semantic::condition::expr::{Binary, Expr, Kind};

declare_lint! {
    name: "ordering-non-number",
    group: Suspicious,
    summary: "`<`, `<=`, `>`, or `>=` applied to a string or Boolean",
    languages: [Rootform],
    fix: Unsafe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        // The types in an assertion are checked when it is parsed.
        if condition.kind != ConditionKind::Where {
            continue;
        }

        condition.comparisons(|expr, comparison| {
            if !comparison.operator.is_ordering() {
                return;
            }

            // If both operands are wrong, only the right operand is reported.
            let diagnostic = check_operand(&comparison.right, comparison)
                .or_else(|| check_operand(&comparison.left, comparison));
            if let Some(diagnostic) = diagnostic {
                out.push(diagnostic.about(expr.span));
            }
        });
    }
}

/// Returns a diagnostic if an operand of `comparison` is a string or boolean literal.
fn check_operand(operand: &Expr<'_>, comparison: &Binary<'_>) -> Option<Diagnostic> {
    let expected_number = |found: &str| {
        let operator = comparison.operator.as_str();
        let message = format!("expected a number for `{operator}`, found {found}");
        Diagnostic::new(NAME, operand.span, message)
    };

    match &operand.kind {
        Kind::String(text) => {
            let number = text.parse::<u32>().ok();
            let edits = number.map(|number| [Edit::replace(operand.span, number.to_string())]);
            let diagnostic = expected_number("a string").help("write numbers without quotes");
            Some(diagnostic.fix_from_help(edits))
        }
        Kind::Bool(_) => Some(expected_number("a boolean").help("use `==` or `!=`")),
        _ => None,
    }
}
