//! Catalog of lints. Each lint has a folder with its name next to this file, which `lints/README.md` describes.

pub(crate) mod split;

// The macro below could declare these modules, but `cargo fmt` would not find them.
pub(crate) mod accidental_definition;
pub(crate) mod attribute_group;
pub(crate) mod bool_comparison;
pub(crate) mod byte_order_mark;
pub(crate) mod changed_default;
pub(crate) mod competing_resources;
pub(crate) mod conflicting_attributes;
pub(crate) mod constant_condition;
pub(crate) mod constant_conditional;
pub(crate) mod contradictory_comparisons;
pub(crate) mod contradictory_schema;
pub(crate) mod contradictory_target;
pub(crate) mod deprecated_attribute;
pub(crate) mod deprecated_block;
pub(crate) mod disclosure_without_external;
pub(crate) mod double_negation;
pub(crate) mod dropped_attribute;
pub(crate) mod duplicate_attribute;
pub(crate) mod duplicate_block;
pub(crate) mod duplicate_definition;
pub(crate) mod duplicate_labels;
pub(crate) mod duplicate_manifest;
pub(crate) mod duplicate_object_key;
pub(crate) mod duplicate_resource;
pub(crate) mod empty_collection_comparison;
pub(crate) mod exposed_value;
pub(crate) mod failed_validation;
pub(crate) mod full_module_clone;
pub(crate) mod ineffective_iam_action;
pub(crate) mod ineffective_try;
pub(crate) mod interpolation_only;
pub(crate) mod invalid_address;
pub(crate) mod invalid_call;
pub(crate) mod invalid_composition;
pub(crate) mod invalid_definition;
pub(crate) mod invalid_expression;
pub(crate) mod invalid_fact;
pub(crate) mod invalid_iam_policy;
pub(crate) mod invalid_index;
pub(crate) mod invalid_label;
pub(crate) mod invalid_lock;
pub(crate) mod invalid_policy;
pub(crate) mod invalid_presentation;
pub(crate) mod invalid_provider;
pub(crate) mod invalid_reference;
pub(crate) mod invalid_repetition;
pub(crate) mod invalid_result;
pub(crate) mod invalid_rule;
pub(crate) mod invalid_schema;
pub(crate) mod invalid_source;
pub(crate) mod invalid_task_size;
pub(crate) mod invalid_template;
pub(crate) mod invalid_type;
pub(crate) mod invalid_value;
pub(crate) mod invalid_version;
pub(crate) mod late_repetition;
pub(crate) mod legacy_file_name;
pub(crate) mod legacy_index;
pub(crate) mod legacy_lookup;
pub(crate) mod legacy_provider_requirement;
pub(crate) mod legacy_syntax;
pub(crate) mod limit_exceeded;
pub(crate) mod loose_required_version;
pub(crate) mod lost_leading_zero;
pub(crate) mod malformed_argument;
pub(crate) mod mismatched_comparison;
pub(crate) mod mismatched_literals;
pub(crate) mod misplaced_policy;
pub(crate) mod missing_argument;
pub(crate) mod missing_attribute;
pub(crate) mod missing_companion;
pub(crate) mod missing_description;
pub(crate) mod missing_file;
pub(crate) mod missing_instance;
pub(crate) mod missing_manifest;
pub(crate) mod missing_null_policy;
pub(crate) mod missing_provider;
pub(crate) mod missing_required_version;
pub(crate) mod misspelled_move;
pub(crate) mod mixed_line_endings;
pub(crate) mod mixed_logical_operators;
pub(crate) mod naming_convention;
pub(crate) mod near_limit;
pub(crate) mod negated_comparison;
pub(crate) mod nested_root;
pub(crate) mod nesting_too_deep;
pub(crate) mod no_matching_variant;
pub(crate) mod non_constant_value;
pub(crate) mod nonstandard_layout;
pub(crate) mod null_default;
pub(crate) mod ordering_non_number;
pub(crate) mod out_of_bounds;
pub(crate) mod overlapping_rules;
pub(crate) mod own_owner_reference;
pub(crate) mod pattern_mismatch;
pub(crate) mod prefix_without_match;
pub(crate) mod quoted_literal;
pub(crate) mod quoted_reference;
pub(crate) mod redundant_call;
pub(crate) mod redundant_comparison;
pub(crate) mod redundant_conditional;
pub(crate) mod redundant_default;
pub(crate) mod redundant_ignore_changes;
pub(crate) mod redundant_parentheses;
pub(crate) mod redundant_policy;
pub(crate) mod redundant_rule;
pub(crate) mod reference_cycle;
pub(crate) mod reference_in_string;
pub(crate) mod remote_workspace;
pub(crate) mod reserved_owner;
pub(crate) mod rule_without_architecture;
pub(crate) mod same_operands;
pub(crate) mod sensitive_path;
pub(crate) mod skipped_file;
pub(crate) mod slash_comment;
pub(crate) mod syntax_error;
pub(crate) mod too_few_blocks;
pub(crate) mod too_many_blocks;
pub(crate) mod top_level_array;
pub(crate) mod undecidable_query;
pub(crate) mod undeclared_endpoint;
pub(crate) mod undeclared_identity;
pub(crate) mod undocumented_disclosure;
pub(crate) mod unestablished_target;
pub(crate) mod unexplained_external;
pub(crate) mod unknown_argument;
pub(crate) mod unknown_attribute;
pub(crate) mod unknown_block;
pub(crate) mod unknown_directive;
pub(crate) mod unknown_function;
pub(crate) mod unknown_match_kind;
pub(crate) mod unknown_match_type;
pub(crate) mod unknown_path;
pub(crate) mod unknown_symbol;
pub(crate) mod unlabeled_include;
pub(crate) mod unlinked_reference;
pub(crate) mod unmatched_identity;
pub(crate) mod unpinned_module;
pub(crate) mod unpinned_provider;
pub(crate) mod unportable_schema;
pub(crate) mod unqualified_reference;
pub(crate) mod unreachable_emission;
pub(crate) mod unreachable_match_kind;
pub(crate) mod unresolved_predicate;
pub(crate) mod unresolved_schema;
pub(crate) mod unstable_argument;
pub(crate) mod unsupported_feature;
pub(crate) mod untyped_variable;
pub(crate) mod unused_allow;
pub(crate) mod unused_definition;
pub(crate) mod unused_provider;
pub(crate) mod value_not_permitted;
pub(crate) mod wrong_identifier;
pub(crate) mod wrong_path_type;
pub(crate) mod wrong_type;

use crate::lint::LintDeclaration;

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
    duplicate_manifest
    reserved_owner + messages
    invalid_provider + messages
    missing_provider
    misplaced_policy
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
    invalid_lock
    unlinked_reference + messages
    contradictory_target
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
    constant_condition + messages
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
    undecidable_query
    nested_root
    unmatched_identity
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
    reference_in_string + messages
    ineffective_try
    late_repetition + messages
    dropped_attribute + messages
    unstable_argument
    null_default
    unsupported_feature + messages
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
    accidental_definition
    redundant_policy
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
    near_limit + messages
    // style
    interpolation_only + messages
    redundant_parentheses + messages
    quoted_literal + messages
    double_negation
    redundant_conditional
    bool_comparison
    redundant_call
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
    unportable_schema + messages
}
