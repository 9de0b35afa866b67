//! The rules of `tflint` for Terraform that report the same problems as a lint.

pub use crate::compat::lint::RULES;

use crate::lint::LintDeclaration;

/// The names of the rules with the lints. A rule with two lints occurs twice.
static LINTS_OF_RULES: &[(&str, &LintDeclaration)] = &[
    ("terraform_comment_syntax", &super::slash_comment::DECLARATION),
    ("terraform_deprecated_index", &super::legacy_index::DECLARATION),
    ("terraform_deprecated_interpolation", &super::interpolation_only::DECLARATION),
    ("terraform_deprecated_lookup", &super::legacy_lookup::DECLARATION),
    ("terraform_documented_outputs", &super::missing_description::DECLARATION),
    ("terraform_documented_variables", &super::missing_description::DECLARATION),
    ("terraform_empty_list_equality", &super::empty_collection_comparison::DECLARATION),
    ("terraform_json_syntax", &super::top_level_array::DECLARATION),
    ("terraform_map_duplicate_keys", &super::duplicate_object_key::DECLARATION),
    ("terraform_module_pinned_source", &super::unpinned_module::DECLARATION),
    ("terraform_module_shallow_clone", &super::full_module_clone::DECLARATION),
    ("terraform_module_version", &super::unpinned_module::DECLARATION),
    ("terraform_naming_convention", &super::naming_convention::DECLARATION),
    ("terraform_required_providers", &super::unpinned_provider::DECLARATION),
    ("terraform_required_providers", &super::legacy_provider_requirement::DECLARATION),
    ("terraform_required_version", &super::missing_required_version::DECLARATION),
    ("terraform_standard_module_structure", &super::nonstandard_layout::DECLARATION),
    ("terraform_typed_variables", &super::untyped_variable::DECLARATION),
    ("terraform_unused_declarations", &super::unused_definition::DECLARATION),
    ("terraform_unused_required_providers", &super::unused_provider::DECLARATION),
    ("terraform_workspace_remote", &super::remote_workspace::DECLARATION),
];

/// Returns all rules with their lints.
pub(crate) fn rules() -> impl Iterator<Item = &'static (&'static str, &'static LintDeclaration)> {
    LINTS_OF_RULES.iter()
}
