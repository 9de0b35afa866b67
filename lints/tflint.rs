//! The rules of `tflint` for Terraform that report the same problems as a lint.

use super::{
    duplicate_object_key, empty_collection_comparison, interpolation_only, legacy_index,
    legacy_lookup, missing_description, missing_required_version, naming_convention, slash_comment,
    unpinned_module, unpinned_provider, untyped_variable, unused_definition,
};
use crate::lint::Lint;

/// The names of the rules with the lints.
pub static RULES: [(&str, &Lint); 15] = [
    ("terraform_comment_syntax", &slash_comment::LINT),
    ("terraform_deprecated_index", &legacy_index::LINT),
    ("terraform_deprecated_interpolation", &interpolation_only::LINT),
    ("terraform_deprecated_lookup", &legacy_lookup::LINT),
    ("terraform_documented_outputs", &missing_description::LINT),
    ("terraform_documented_variables", &missing_description::LINT),
    ("terraform_empty_list_equality", &empty_collection_comparison::LINT),
    ("terraform_map_duplicate_keys", &duplicate_object_key::LINT),
    ("terraform_module_pinned_source", &unpinned_module::LINT),
    ("terraform_module_version", &unpinned_module::LINT),
    ("terraform_naming_convention", &naming_convention::LINT),
    ("terraform_required_providers", &unpinned_provider::LINT),
    ("terraform_required_version", &missing_required_version::LINT),
    ("terraform_typed_variables", &untyped_variable::LINT),
    ("terraform_unused_declarations", &unused_definition::LINT),
];

/// Further rules. The length of [`RULES`] is part of its public type.
static MORE: [(&str, &Lint); 6] = [
    ("terraform_json_syntax", &super::top_level_array::LINT),
    ("terraform_module_shallow_clone", &super::full_module_clone::LINT),
    ("terraform_required_providers", &super::legacy_provider_requirement::LINT),
    ("terraform_standard_module_structure", &super::nonstandard_layout::LINT),
    ("terraform_unused_required_providers", &super::unused_provider::LINT),
    ("terraform_workspace_remote", &super::remote_workspace::LINT),
];

/// Returns all rules with their lints. A rule with two lints occurs twice.
pub(crate) fn rules() -> impl Iterator<Item = &'static (&'static str, &'static Lint)> {
    RULES.iter().chain(&MORE)
}
