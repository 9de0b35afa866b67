//! Former names of lints, which are accepted wherever the current name is.

use crate::messages::legacy_syntax;

/// The former names with the current ones.
const NAMES: [(&str, &str); 4] = [
    ("kind-first-reference", legacy_syntax::NAME),
    ("legacy-concept-kind", legacy_syntax::NAME),
    ("legacy-requires", legacy_syntax::NAME),
    ("match-as-attribute", legacy_syntax::NAME),
];

/// Returns the current name for a former one, and any other name as it is.
pub(crate) fn current(name: &str) -> &str {
    NAMES.iter().find(|(former, _)| *former == name).map_or(name, |(_, current)| current)
}

/// Returns the former names.
pub(crate) fn former() -> impl Iterator<Item = &'static str> {
    NAMES.iter().map(|(former, _)| *former)
}
