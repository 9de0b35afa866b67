//! `constant-conditional`: a condition that has the same result for all inputs.
//!
//! ```hcl
//! size  = true ? "small" : "large"
//! names = [for name in var.names : name if false]
//! valid = var.stage != "dev" || var.stage != "prod"
//! known = can(contains(["dev", "prod"], var.stage))
//! ```
//!
//! | File | Job |
//! | --- | --- |
//! | [`places`] | finds the conditionals, directives and filters that a constant decides |
//! | [`fixes`], [`template_edits`] | replace them with the code that is used |
//! | [`decided_values`] | finds the other values that a literal decides, like `a && false` |
//! | [`useless_tests`] | finds the tests of a value that every value passes |
//! | [`rootform`], [`template_files`] | apply these checks to Rootform sources and to the files of `templatefile` |

pub(crate) mod messages;

mod decided_values;
mod fixes;
mod places;
mod rootform;
mod template_edits;
mod template_files;
mod useless_tests;

use crate::diagnostic::Diagnostic;
use crate::languages::interface::UnitPass;
use crate::languages::rootform::passes::SourcePass;
use crate::languages::terraform::pass::ModulePass;
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::ConstantCause;
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::unwrapped;
use fixes::ConditionFixer;
use foldhash::HashMap;
use places::{ConditionPlace, ConstantCondition, constant_value, visit_constant_conditions};
use std::cell::{LazyCell, OnceCell};
use useless_tests::UselessTest;

declare_lint! {
    name: "constant-conditional",
    group: Suspicious,
    summary: "condition that is always true or always false",
    languages: [All],
    fix: Either,
    no_fix: "the condition was probably meant to test something",
    traits: [RewritesExpressions, ReadsOnlyNames],
    passes: [
        SourcePass(rootform::check),
        FilePass(check),
        UnitPass(useless_tests::check_calls_of_can),
        ModulePass(template_files::check),
    ],
}

/// The tokens of which a value needs one to have a condition. Both `a ? b : c` and `for … : … if` have a colon.
const CONDITION_WORDS: &[&str] =
    &[":", "%{", "%{~", "!", "&&", "||", "==", "!=", "<", "<=", ">", ">="];

/// Maximum number of constant conditions in a template whose conditions are fixed. Each fix is proven by parsing the
/// whole template again, and needs a round of its own.
const MAX_FIXES_IN_TEMPLATE: usize = 100;

fn check(context: &FileContext<'_>) {
    // The pass for Rootform knows which parts of a source are expressions.
    if context.file_type().semantics() == Semantics::Rootform {
        return;
    }

    let document = context.document();
    let is_for_hcl1 = OnceCell::new();
    context.expressions().visit_trees_with(CONDITION_WORDS, |tree| {
        let mut diagnostics = Vec::from_iter(check_condition_attribute(document, tree));
        diagnose_conditions(document, tree, &is_for_hcl1, &mut |_, diagnostic| {
            diagnostics.push(diagnostic);
        });
        diagnostics.extend(decided_values::check(tree, &diagnostics));

        context.report_all(diagnostics);
        context.report_all(useless_tests::find(tree).iter().map(UselessTest::diagnostic));
    });
}

/// Checks the `condition` of a block such as `validation`, `precondition` or `assert`.
fn check_condition_attribute(document: Document<'_>, tree: &ValueTree<'_>) -> Option<Diagnostic> {
    let condition = tree.expression();
    let span = tree.span_of(condition);
    if !document.attribute_at(span)?.is("condition") {
        return None;
    }

    // `condition = false` makes a block fail on purpose.
    if unwrapped(condition).is_bool() {
        return None;
    }

    let value = constant_value(tree, condition)?;
    let label = if value { "the check never fails" } else { "the check always fails" };
    Some(Diagnostic::new(NAME, span, always(value)).label(label))
}

/// Calls `report` with each constant condition in a tree and its diagnostic.
fn diagnose_conditions(
    document: Document<'_>,
    tree: &ValueTree<'_>,
    is_for_hcl1: &OnceCell<bool>,
    report: &mut dyn FnMut(&ConstantCondition<'_>, Diagnostic),
) {
    let counts = LazyCell::new(|| count_conditions_by_template(tree));

    visit_constant_conditions(tree, &mut |condition| {
        let diagnostic =
            Diagnostic::new(NAME, tree.span_in_file(condition.span), always(condition.value));
        let count = condition.template().map_or(0, |template| counts[&tree.span_of(template)]);

        let diagnostic = if count > MAX_FIXES_IN_TEMPLATE {
            diagnostic.help(format!(
                "simplify it by hand: `rf` does not fix a template with more than {MAX_FIXES_IN_TEMPLATE} constant conditions"
            ))
        } else {
            let cause = ConstantCause::of(condition.expression);
            with_fix(
                diagnostic,
                &ConditionFixer { document, tree, condition: &condition, cause, is_for_hcl1 },
            )
        };
        report(&condition, diagnostic);
    });
}

/// Returns the number of constant conditions in each template of a tree, by the span of the template.
fn count_conditions_by_template(tree: &ValueTree<'_>) -> HashMap<Span, usize> {
    let mut counts = HashMap::default();
    visit_constant_conditions(tree, &mut |condition| {
        if let Some(template) = condition.template() {
            *counts.entry(tree.span_of(template)).or_default() += 1;
        }
    });
    counts
}

/// Adds the fix that removes a constant condition.
fn with_fix(diagnostic: Diagnostic, fixer: &ConditionFixer<'_>) -> Diagnostic {
    if let Some(help) = fixer.cause.correction() {
        return diagnostic.help(help);
    }

    match &fixer.condition.place {
        ConditionPlace::Conditional(conditional) => fixer.keep_branch(diagnostic, conditional),
        ConditionPlace::Directive { template, directive } => {
            fixer.keep_text(diagnostic, template, directive)
        }
        ConditionPlace::Filter(for_expr) => fixer.remove_filter(diagnostic, for_expr),
    }
}

fn always(value: bool) -> String {
    format!("this condition is always {value}")
}
