//! Catalogue of lints: one line for each lint, and a folder with its name next to this file.
//!
//! A folder contains the lint's entry and code (`mod.rs`), its page (`page.md`) and its fixtures
//! (`bad*`, `good*` and `fixed*`). A new lint needs only its folder and a line in the list below.
//!
//! The messages of a lint that other modules report are in `messages.rs`. `src/messages.rs`
//! includes them too, so that these modules do not import the lints.
//!
//! `cargo fmt` does not format modules that a macro declares: use `cargo fmt -- lints/*/mod.rs`.

pub(crate) mod renamed;
pub mod tflint;

use crate::lint::Lint;

macro_rules! catalogue {
    ($($name:ident)*) => {
        $(pub mod $name;)*

        /// The number of lints.
        pub(crate) const COUNT: usize = [$(stringify!($name)),*].len();

        /// All lints, sorted by group.
        pub static ALL: &[&Lint] = &[$(&$name::LINT),*];
    };
}

catalogue! {
    // correctness
    syntax_error
    nesting_too_deep
    duplicate_attribute
    unknown_attribute
    unknown_block
    invalid_label
    missing_attribute
    duplicate_block
    invalid_value
    invalid_expression
    invalid_reference
    legacy_syntax
    duplicate_definition
    missing_manifest
    duplicate_manifest
    reserved_owner
    invalid_provider
    missing_provider
    misplaced_policy
    invalid_definition
    invalid_rule
    rule_without_architecture
    unknown_match_kind
    unresolved_predicate
    invalid_fact
    missing_null_policy
    undeclared_identity
    disclosure_without_external
    prefix_without_match
    invalid_composition
    unknown_symbol
    unqualified_reference
    invalid_policy
    invalid_presentation
    unlinked_reference
    contradictory_target
    limit_exceeded
    unknown_argument
    missing_argument
    unknown_function
    invalid_call
    invalid_index
    invalid_type
    invalid_template
    invalid_repetition
    reference_cycle
    exposed_value
    non_constant_value
    invalid_source
    invalid_version
    invalid_address
    unknown_directive
    // schema
    wrong_type
    value_not_permitted
    pattern_mismatch
    out_of_bounds
    failed_validation
    conflicting_attributes
    missing_companion
    attribute_group
    too_few_blocks
    too_many_blocks
    duplicate_labels
    no_matching_variant
    invalid_schema
    unresolved_schema
    // suspicious
    constant_conditional
    constant_condition
    same_operands
    contradictory_comparisons
    redundant_comparison
    mismatched_literals
    ordering_non_number
    unreachable_match_kind
    overlapping_rules
    unestablished_target
    unreachable_emission
    undeclared_endpoint
    undecidable_query
    nested_root
    unmatched_identity
    unknown_match_type
    unknown_path
    wrong_path_type
    sensitive_path
    redundant_rule
    unused_definition
    duplicate_object_key
    unpinned_module
    missing_file
    empty_collection_comparison
    skipped_file
    // deprecated
    deprecated_block
    deprecated_attribute
    legacy_index
    legacy_file_name
    legacy_lookup
    quoted_reference
    // limits
    near_limit
    // style
    interpolation_only
    redundant_parentheses
    double_negation
    mixed_logical_operators
    unexplained_external
    undocumented_disclosure
    byte_order_mark
    mixed_line_endings
    unused_allow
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
}
