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
//! | [`useless_tests`] | finds the tests of a value that every value passes |
//! | [`rootform`], [`template_files`] | apply these checks to Rootform sources and to the files of `templatefile` |

pub(crate) mod messages;

mod fixes;
mod places;
mod rootform;
mod template_edits;
mod template_files;
mod useless_tests;

use crate::diagnostic::Diagnostic;
use crate::languages::interface::{DocumentPass, UnitPass};
use crate::languages::rootform::passes::SourcePass;
use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::semantic::condition::ConstantCause;
use crate::source::file_types::{Language, Semantics};
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::unwrapped;
use places::{ConditionPlace, ConstantCondition, constant_value, visit_constant_conditions};
use useless_tests::UselessTest;

declare_lint! {
    name: "constant-conditional",
    group: Suspicious,
    summary: "condition that is always true or always false",
    languages: [All],
    fix: Either,
    no_fix: "the condition was probably meant to test something",
    rewrites_expressions: true,
    reads_only_names: true,
    passes: [
        SourcePass(rootform::check),
        DocumentPass(check),
        UnitPass(useless_tests::check_calls_of_can),
        ModulePass(template_files::check),
    ],
}

/// The tokens of which a value needs one to have a condition. Both `a ? b : c` and `for … : … if` have a colon.
const CONDITION_WORDS: &[&str] =
    &[":", "%{", "%{~", "!", "&&", "||", "==", "!=", "<", "<=", ">", ">="];

fn check(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // The pass for Rootform knows which parts of a source are expressions.
    if language.semantics == Semantics::Rootform {
        return;
    }

    document.visit_trees_with(CONDITION_WORDS, |tree| {
        out.extend(check_condition_attribute(document, tree));
        visit_constant_conditions(tree, &mut |condition| {
            out.push(diagnostic(document, tree, &condition));
        });
        out.extend(useless_tests::find(tree).iter().map(UselessTest::diagnostic));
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

/// Returns the diagnostic for a constant condition, with the fix that removes the condition.
fn diagnostic(
    document: Document<'_>,
    tree: &ValueTree<'_>,
    condition: &ConstantCondition<'_>,
) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, tree.span_in_file(condition.span), always(condition.value));
    let cause = ConstantCause::of(condition.expression);
    if let Some(help) = cause.correction() {
        return diagnostic.help(help);
    }

    let fixer = fixes::ConditionFixer { document, tree, condition, cause };
    match &condition.place {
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
