//! Catalogue of lints: one line for each lint, and a folder with its name next to this file.
//!
//! A folder contains the lint's declaration and passes (`mod.rs`), its page (`page.md`) and its fixtures
//! (`bad*`, `good*` and `fixed*`). A new lint needs only its folder and a line in the list below.
//!
//! Parsers, validators and inference report some lints themselves, with the functions in the
//! `messages.rs` of the lint. They import it from `crate::messages`, and know nothing else of the lint.
//!
//! `cargo fmt` does not format modules that a macro declares: use `cargo fmt -- lints/*/mod.rs`.

pub(crate) mod renamed;
pub mod tflint;

use crate::lint::{Declaration, Lint};

macro_rules! catalogue {
    ($($name:ident $(+ $messages:ident)?)*) => {
        $(pub mod $name;)*

        pub(crate) mod messages {
            $($(pub(crate) use super::$name::$messages as $name;)?)*
        }

        /// The number of lints.
        pub(crate) const COUNT: usize = [$(stringify!($name)),*].len();

        /// The declarations of all lints, sorted by group.
        pub(crate) static CATALOGUE: &[&Declaration] = &[$(&$name::DECLARATION),*];

        /// All lints, sorted by group.
        pub static ALL: &[&Lint] = &[$(&$name::LINT),*];
    };
}

catalogue! {
    // correctness
    syntax_error + messages
    nesting_too_deep + messages
    duplicate_attribute + messages
    unknown_attribute + messages
    unknown_block + messages
    invalid_label + messages
    missing_attribute + messages
    duplicate_block + messages
    invalid_value + messages
    invalid_expression + messages
    invalid_reference + messages
    legacy_syntax + messages
    duplicate_definition + messages
    missing_manifest + messages
    duplicate_manifest + messages
    reserved_owner + messages
    invalid_provider + messages
    missing_provider + messages
    misplaced_policy + messages
    invalid_definition + messages
    invalid_rule + messages
    rule_without_architecture + messages
    unknown_match_kind + messages
    unresolved_predicate + messages
    invalid_fact + messages
    missing_null_policy + messages
    undeclared_identity + messages
    disclosure_without_external + messages
    prefix_without_match + messages
    invalid_composition + messages
    unknown_symbol + messages
    unqualified_reference + messages
    invalid_policy + messages
    invalid_presentation
    unlinked_reference + messages
    contradictory_target + messages
    limit_exceeded + messages
    unknown_argument + messages
    missing_argument + messages
    unknown_function + messages
    invalid_call + messages
    invalid_index + messages
    invalid_type + messages
    invalid_template + messages
    invalid_repetition + messages
    missing_instance + messages
    reference_cycle + messages
    exposed_value + messages
    non_constant_value + messages
    invalid_source + messages
    invalid_version + messages
    invalid_address + messages
    unknown_directive + messages
    // schema
    wrong_type + messages
    value_not_permitted + messages
    pattern_mismatch + messages
    out_of_bounds + messages
    failed_validation + messages
    conflicting_attributes + messages
    missing_companion + messages
    attribute_group + messages
    too_few_blocks + messages
    too_many_blocks + messages
    duplicate_labels + messages
    no_matching_variant + messages
    invalid_schema + messages
    unresolved_schema + messages
    // suspicious
    contradictory_schema + messages
    constant_conditional + messages
    constant_condition
    same_operands
    contradictory_comparisons
    redundant_comparison
    mismatched_literals
    ordering_non_number
    unreachable_match_kind
    invalid_result
    overlapping_rules
    unestablished_target
    unreachable_emission
    undeclared_endpoint
    undecidable_query + messages
    nested_root + messages
    unmatched_identity + messages
    unknown_match_type + messages
    unknown_path + messages
    wrong_path_type + messages
    sensitive_path + messages
    redundant_rule
    unused_definition + messages
    duplicate_object_key + messages
    unpinned_module
    missing_file + messages
    empty_collection_comparison
    mismatched_comparison
    reference_in_string
    ineffective_try
    late_repetition + messages
    dropped_attribute + messages
    unstable_argument
    null_default
    unsupported_feature
    redundant_ignore_changes
    invalid_task_size
    invalid_iam_policy
    ineffective_iam_action
    wrong_identifier
    duplicate_resource
    competing_resources
    malformed_argument
    misspelled_move
    lost_leading_zero
    skipped_file + messages
    // deprecated
    deprecated_block + messages
    deprecated_attribute + messages
    changed_default
    legacy_index
    legacy_file_name + messages
    legacy_lookup
    quoted_reference + messages
    // limits
    near_limit
    // style
    interpolation_only + messages
    redundant_parentheses + messages
    double_negation
    mixed_logical_operators
    unexplained_external
    undocumented_disclosure
    byte_order_mark
    mixed_line_endings
    unused_allow + messages
    untyped_variable
    unpinned_provider
    legacy_provider_requirement
    missing_required_version
    top_level_array
    remote_workspace
    // pedantic
    redundant_default
    negated_comparison
    own_owner_reference
    missing_description
    naming_convention
    slash_comment
    nonstandard_layout
    unused_provider
    full_module_clone
    unportable_schema
}
