//! Other names that are accepted wherever the name of a lint is: its former names, and the names of the
//! matching rules of `tflint`.

use super::tflint::rules;
use crate::lint::LintDeclaration;
use crate::messages::{invalid_label, legacy_syntax, unlabeled_include};
use std::iter;

/// The start of the name of every rule of `tflint`.
const TFLINT_PREFIX: &str = "terraform_";

/// The renamed lints, as `(former name, current name)`.
const RENAMED_LINTS: [(&str, &str); 4] = [
    ("kind-first-reference", legacy_syntax::NAME),
    ("legacy-concept-kind", legacy_syntax::NAME),
    ("legacy-requires", legacy_syntax::NAME),
    ("match-as-attribute", legacy_syntax::NAME),
];

/// A lint that has taken over one diagnostic of another lint. Whatever allows the other lint still hides it.
pub(crate) struct SplitLint {
    pub(crate) name: &'static str,
    /// The name of the lint that reported the diagnostic before.
    pub(crate) origin: &'static str,
    /// The message, by whose hash the entries in baselines are recognized.
    pub(crate) message: &'static str,
}

pub(crate) const SPLIT_LINTS: [SplitLint; 1] = [SplitLint {
    name: unlabeled_include::NAME,
    origin: invalid_label::NAME,
    message: unlabeled_include::MESSAGE,
}];

/// Returns a lint, and the lint that it was [split](SplitLint) from.
pub(crate) fn with_origin(lint: &LintDeclaration) -> impl Iterator<Item = &LintDeclaration> {
    let split = SPLIT_LINTS.iter().find(|split| split.name == lint.name);
    iter::once(lint).chain(split.and_then(|split| LintDeclaration::named(split.origin)))
}

/// Returns the name of the lint that a former name or a rule of `tflint` stands for, or else `name` itself.
/// A rule with two lints stands for the first lint.
pub(crate) fn current_lint_name(name: &str) -> &str {
    let current_name = if name.starts_with(TFLINT_PREFIX) {
        lints_of_rule(name).next()
    } else {
        RENAMED_LINTS.iter().find(|(former, _)| *former == name).map(|(_, current)| *current)
    };
    current_name.unwrap_or(name)
}

/// Checks whether `name` is a current or former name of `lint`, or a rule of `tflint` that includes it.
pub(crate) fn refers_to(name: &str, lint: &LintDeclaration) -> bool {
    if current_lint_name(name) == lint.name {
        return true;
    }
    name.starts_with(TFLINT_PREFIX) && lints_of_rule(name).any(|included| included == lint.name)
}

/// Returns the former names of lints and the names of the rules of `tflint`, each once.
pub(crate) fn accepted_aliases() -> impl Iterator<Item = &'static str> {
    let former_names = RENAMED_LINTS.iter().map(|(former, _)| *former);

    // A rule with two lints has two entries, of which only the first is kept.
    let rule_names =
        rules().filter(|(rule, lint)| current_lint_name(rule) == lint.name).map(|(rule, _)| *rule);
    former_names.chain(rule_names)
}

/// Returns the names of the lints that a rule of `tflint` includes.
fn lints_of_rule(name: &str) -> impl Iterator<Item = &'static str> {
    rules().filter(move |(rule, _)| *rule == name).map(|(_, lint)| lint.name)
}
