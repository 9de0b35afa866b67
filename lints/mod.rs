//! Catalog of lints. Each lint has a folder with its name next to this file, which `lints/README.md` describes.

pub(crate) mod split;
pub mod tflint;

// The macro below could declare these modules, but `cargo fmt` would not find them.
pub mod attribute_group;
pub mod byte_order_mark;
pub mod changed_default;
pub mod competing_resources;
pub mod conflicting_attributes;
pub mod constant_condition;
pub mod constant_conditional;
pub mod contradictory_comparisons;
pub mod contradictory_schema;
pub mod contradictory_target;
pub mod deprecated_attribute;
pub mod deprecated_block;
pub mod disclosure_without_external;
pub mod double_negation;
pub mod dropped_attribute;
pub mod duplicate_attribute;
pub mod duplicate_block;
pub mod duplicate_definition;
pub mod duplicate_labels;
pub mod duplicate_manifest;
pub mod duplicate_object_key;
pub mod duplicate_resource;
pub mod empty_collection_comparison;
pub mod exposed_value;
pub mod failed_validation;
pub mod full_module_clone;
pub mod ineffective_iam_action;
pub mod ineffective_try;
pub mod interpolation_only;
pub mod invalid_address;
pub mod invalid_call;
pub mod invalid_composition;
pub mod invalid_definition;
pub mod invalid_expression;
pub mod invalid_fact;
pub mod invalid_iam_policy;
pub mod invalid_index;
pub mod invalid_label;
pub mod invalid_policy;
pub mod invalid_presentation;
pub mod invalid_provider;
pub mod invalid_reference;
pub mod invalid_repetition;
pub mod invalid_result;
pub mod invalid_rule;
pub mod invalid_schema;
pub mod invalid_source;
pub mod invalid_task_size;
pub mod invalid_template;
pub mod invalid_type;
pub mod invalid_value;
pub mod invalid_version;
pub mod late_repetition;
pub mod legacy_file_name;
pub mod legacy_index;
pub mod legacy_lookup;
pub mod legacy_provider_requirement;
pub mod legacy_syntax;
pub mod limit_exceeded;
pub mod loose_required_version;
pub mod lost_leading_zero;
pub mod malformed_argument;
pub mod mismatched_comparison;
pub mod mismatched_literals;
pub mod misplaced_policy;
pub mod missing_argument;
pub mod missing_attribute;
pub mod missing_companion;
pub mod missing_description;
pub mod missing_file;
pub mod missing_instance;
pub mod missing_manifest;
pub mod missing_null_policy;
pub mod missing_provider;
pub mod missing_required_version;
pub mod misspelled_move;
pub mod mixed_line_endings;
pub mod mixed_logical_operators;
pub mod naming_convention;
pub mod near_limit;
pub mod negated_comparison;
pub mod nested_root;
pub mod nesting_too_deep;
pub mod no_matching_variant;
pub mod non_constant_value;
pub mod nonstandard_layout;
pub mod null_default;
pub mod ordering_non_number;
pub mod out_of_bounds;
pub mod overlapping_rules;
pub mod own_owner_reference;
pub mod pattern_mismatch;
pub mod prefix_without_match;
pub mod quoted_reference;
pub mod redundant_comparison;
pub mod redundant_conditional;
pub mod redundant_default;
pub mod redundant_ignore_changes;
pub mod redundant_parentheses;
pub mod redundant_rule;
pub mod reference_cycle;
pub mod reference_in_string;
pub mod remote_workspace;
pub mod reserved_owner;
pub mod rule_without_architecture;
pub mod same_operands;
pub mod sensitive_path;
pub mod skipped_file;
pub mod slash_comment;
pub mod syntax_error;
pub mod too_few_blocks;
pub mod too_many_blocks;
pub mod top_level_array;
pub mod undecidable_query;
pub mod undeclared_endpoint;
pub mod undeclared_identity;
pub mod undocumented_disclosure;
pub mod unestablished_target;
pub mod unexplained_external;
pub mod unknown_argument;
pub mod unknown_attribute;
pub mod unknown_block;
pub mod unknown_directive;
pub mod unknown_function;
pub mod unknown_match_kind;
pub mod unknown_match_type;
pub mod unknown_path;
pub mod unknown_symbol;
pub mod unlabeled_include;
pub mod unlinked_reference;
pub mod unmatched_identity;
pub mod unpinned_module;
pub mod unpinned_provider;
pub mod unportable_schema;
pub mod unqualified_reference;
pub mod unreachable_emission;
pub mod unreachable_match_kind;
pub mod unresolved_predicate;
pub mod unresolved_schema;
pub mod unstable_argument;
pub mod unsupported_feature;
pub mod untyped_variable;
pub mod unused_allow;
pub mod unused_definition;
pub mod unused_provider;
pub mod value_not_permitted;
pub mod wrong_identifier;
pub mod wrong_path_type;
pub mod wrong_type;

use crate::lint::{Lint, LintDeclaration};

/// Defines the lists of all lints. For a lint with `+ messages`, it also exports the `messages.rs` of the lint as
/// `crate::messages::NAME`.
macro_rules! catalog {
    ($($name:ident $(+ $messages:ident)?)*) => {
        pub(crate) mod messages {
            $($(pub(crate) use super::$name::$messages as $name;)?)*
        }

        /// The number of lints.
        pub(crate) const COUNT: usize = [$(stringify!($name)),*].len();

        /// The declarations of all lints, sorted by group.
        pub(crate) static CATALOG: &[&LintDeclaration] = &[$(&$name::DECLARATION),*];

        /// All lints, sorted by group.
        pub static ALL: &[&Lint] = &[$(&$name::LINT),*];
    };
}

catalog! {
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
    unlabeled_include + messages
    // limits
    near_limit
    // style
    interpolation_only + messages
    redundant_parentheses + messages
    double_negation
    redundant_conditional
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
    loose_required_version
    unportable_schema
}
