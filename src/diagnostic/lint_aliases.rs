//! Other names that are accepted wherever the name of a lint is: its former names, and the names of the
//! matching rules of `tflint`.
//!
//! The former names have to stay, because stored configurations, suppressions, and baselines have them.

use crate::messages::legacy_syntax;
use crate::suggest::similar_name;

/// The start of the name of every rule of `tflint`.
const TFLINT_PREFIX: &str = "terraform_";

/// The renamed lints, as `(former name, current name)`.
const RENAMED_LINTS: [(&str, &str); 4] = [
    ("kind-first-reference", legacy_syntax::NAME),
    ("legacy-concept-kind", legacy_syntax::NAME),
    ("legacy-requires", legacy_syntax::NAME),
    ("match-as-attribute", legacy_syntax::NAME),
];

/// The rules of `tflint`, with the lints that report the same problems. A rule with two lints occurs twice.
pub(crate) const TFLINT_RULES: &[(&str, &str)] = &[
    ("terraform_comment_syntax", "slash-comment"),
    ("terraform_deprecated_index", "legacy-index"),
    ("terraform_deprecated_interpolation", "interpolation-only"),
    ("terraform_deprecated_lookup", "legacy-lookup"),
    ("terraform_documented_outputs", "missing-description"),
    ("terraform_documented_variables", "missing-description"),
    ("terraform_empty_list_equality", "empty-collection-comparison"),
    ("terraform_json_syntax", "top-level-array"),
    ("terraform_map_duplicate_keys", "duplicate-object-key"),
    ("terraform_module_pinned_source", "unpinned-module"),
    ("terraform_module_shallow_clone", "full-module-clone"),
    ("terraform_module_version", "unpinned-module"),
    ("terraform_naming_convention", "naming-convention"),
    ("terraform_required_providers", "unpinned-provider"),
    ("terraform_required_providers", "legacy-provider-requirement"),
    ("terraform_required_version", "missing-required-version"),
    ("terraform_standard_module_structure", "nonstandard-layout"),
    ("terraform_typed_variables", "untyped-variable"),
    ("terraform_unused_declarations", "unused-definition"),
    ("terraform_unused_required_providers", "unused-provider"),
    ("terraform_workspace_remote", "remote-workspace"),
];

/// Words for the things that our lints call a definition or a symbol.
const NAMED_THINGS: [&str; 8] =
    ["data", "declaration", "local", "name", "output", "resource", "var", "variable"];

/// Returns the candidate that the unknown `name` of a lint probably means.
pub(crate) fn suggest_lint<'c>(name: &str, candidates: &[&'c str]) -> Option<&'c str> {
    // clippy::pedantic
    if let Some((_, unqualified)) = name.rsplit_once("::")
        && let Some(candidate) = candidates.iter().find(|candidate| **candidate == unqualified)
    {
        return Some(candidate);
    }
    similar_name(name, candidates).or_else(|| lint_for_foreign_name(name, candidates))
}

/// Returns the candidate that other linters would call `name`, such as `unused-definition` for `unused-variable`.
fn lint_for_foreign_name<'c>(name: &str, candidates: &[&'c str]) -> Option<&'c str> {
    let (adjective, noun) = name.split_once(['-', '_'])?;
    if !NAMED_THINGS.iter().any(|thing| noun.starts_with(thing)) {
        return None;
    }

    let adjective =
        if matches!(adjective, "undeclared" | "undefined") { "unknown" } else { adjective };
    let own_names = [format!("{adjective}-definition"), format!("{adjective}-symbol")];
    candidates.iter().copied().find(|candidate| own_names.iter().any(|own| own == candidate))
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
pub(crate) fn refers_to(name: &str, lint: &str) -> bool {
    if current_lint_name(name) == lint {
        return true;
    }
    name.starts_with(TFLINT_PREFIX) && lints_of_rule(name).any(|included| included == lint)
}

/// Returns the former names of lints and the names of the rules of `tflint`, each once.
pub(crate) fn accepted_aliases() -> impl Iterator<Item = &'static str> {
    let former_names = RENAMED_LINTS.iter().map(|(former, _)| *former);

    // A rule with two lints has two entries, of which only the first is kept.
    let rule_names = TFLINT_RULES
        .iter()
        .filter(|(rule, lint)| current_lint_name(rule) == *lint)
        .map(|(rule, _)| *rule);
    former_names.chain(rule_names)
}

/// Returns the names of the lints that a rule of `tflint` includes.
fn lints_of_rule(name: &str) -> impl Iterator<Item = &'static str> {
    TFLINT_RULES.iter().filter(move |(rule, _)| *rule == name).map(|(_, lint)| *lint)
}
