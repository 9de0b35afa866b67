//! Other names that are accepted wherever the name of a lint is: its former names, and the names of the
//! matching rules of `tflint`.

use super::tflint::rules;
use crate::lint::Declaration;
use crate::messages::legacy_syntax;

/// The start of the name of every rule of `tflint`.
const TFLINT_PREFIX: &str = "terraform_";

/// The renamed lints, as `(former name, current name)`.
const NAMES: [(&str, &str); 4] = [
    ("kind-first-reference", legacy_syntax::NAME),
    ("legacy-concept-kind", legacy_syntax::NAME),
    ("legacy-requires", legacy_syntax::NAME),
    ("match-as-attribute", legacy_syntax::NAME),
];

/// Returns the name of the lint that a former name or a rule of `tflint` stands for, or else `name` itself.
/// A rule with two lints stands for the first one.
pub(crate) fn current(name: &str) -> &str {
    if name.starts_with(TFLINT_PREFIX) {
        return rules().find(|(rule, _)| *rule == name).map_or(name, |(_, lint)| lint.name);
    }
    NAMES.iter().find(|(former, _)| *former == name).map_or(name, |(_, current)| current)
}

/// Checks whether `name` is a current or former name of `lint`, or a rule of `tflint` that includes it.
pub(crate) fn refers_to(name: &str, lint: &Declaration) -> bool {
    current(name) == lint.name
        || (name.starts_with(TFLINT_PREFIX)
            && rules().any(|(rule, target)| *rule == name && target.name == lint.name))
}

/// Returns the former names of lints and the names of the rules of `tflint`, each once.
pub(crate) fn former() -> impl Iterator<Item = &'static str> {
    // A rule with two lints has two entries, of which only the first is kept.
    let distinct = rules().filter(|(rule, lint)| current(rule) == lint.name);
    NAMES.iter().map(|(former, _)| *former).chain(distinct.map(|(rule, _)| *rule))
}
