//! `same-operands`: both sides of an operator are the same expression.
//!
//! ```hcl
//! is_same  = var.size == var.size
//! is_small = var.size == 1 && var.size == 1
//! ```

use crate::analysis::DocumentPass;
use crate::condition::expr::{Expr, Kind};
use crate::condition::{ConditionText, OPERATORS, Observation, visit_observations};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::Language;
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass};
use crate::syntax::document::Document;

declare_lint! {
    name: "same-operands",
    group: Suspicious,
    summary: "operator with the same expression on both sides",
    languages: [All],
    fix: Either,
    passes: [SourcePass(check_rootform), DocumentPass(check_document)],
}

fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for observation in source.observations() {
        out.extend(check(source.text(), observation));
    }
}

fn check_document(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    visit_observations(document, language, OPERATORS, |observation| {
        out.extend(check(ConditionText::new(document), observation));
    });
}

fn check(text: ConditionText<'_>, observation: &Observation) -> Option<Diagnostic> {
    match observation {
        // `a == a` has no fix, since the intended operand is not known.
        Observation::SameOperands { expr, binary } => {
            let operator = binary.operator.as_str();
            let operand = text.quote(&binary.left);
            let message = format!("both operands of `{operator}` are `{operand}`");
            Some(Diagnostic::new(NAME, expr.span, message).help("compare it with another value"))
        }
        // The second `a` in `a && b && a`.
        Observation::Repeated { first, part: repetition, operator } => {
            let operator = operator.as_str();
            let operand = text.quote(repetition.expr);
            let message = format!("operand `{operand}` of `{operator}` is repeated");

            let diagnostic = Diagnostic::new(NAME, repetition.expr.span, message)
                .related(first.span, "first occurrence");

            // `var.a && var.a` converts a string to a bool, which `var.a` alone does not. And in `!!var.a && var.a`,
            // only the second operand accepts `null`.
            let has_plain_value = is_plain_value(first) || is_plain_value(repetition.expr);
            let safety = if has_plain_value { Safety::Unsafe } else { Safety::Safe };
            Some(text.with_removal(diagnostic, repetition, "remove the repeated operand", safety))
        }
        _ => None,
    }
}

/// Checks whether an operand is a value such as `var.a`, and not the result of an operator.
fn is_plain_value(operand: &Expr) -> bool {
    matches!(operand.bare().kind, Kind::Traversal(_))
}
