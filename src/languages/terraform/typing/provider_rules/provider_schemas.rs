//! Checks the arguments of resources against the schemas of their providers.
//!
//! An argument passes three stages, and only the first stage that finds a problem reports it:
//!
//! ```hcl
//! arn     = "a"         # 1. a *misuse*, which is wrong whatever the type is: `arn` is read-only
//! ami     = ["ami-123"] # 2. a wrong type
//! tenancy = "shared"    # 3. a broken *rule* of the provider, such as a list of allowed values
//! ```

use super::value_rules::find_broken_rules;
use crate::diagnostic::Location;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::providers::{BoundMember, PROVIDER_BLOCK};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::functions::FUNCTIONS;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::languages::terraform::typing::inputs::ValueSite;
use crate::messages::{exposed_value, invalid_value, missing_attribute, unknown_attribute};
use crate::providers::{DefinitionKind, Flags, MemberLeaf, SchemaMember};
use crate::semantic::types::{Certainty, CollectionKind, Marks, Type, TypeProblem};
use crate::syntax::document::Node;
use std::mem;

/// Checks an argument against the schema of its provider. Returns `false`, and checks nothing, if no
/// schema defines it.
pub(crate) fn check_against_provider_schema(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
) -> bool {
    let Some(definition) = evaluator.facts.schemas.argument_member(argument) else { return false };
    let member = definition.member;

    let is_sensitive = member.contains(Flags::SECRET);
    let can_be_skipped = accepts_literal(member, argument) && !evaluator.walk.needs_value(argument);
    let value = if can_be_skipped { None } else { evaluator.try_infer(argument) };
    if is_sensitive {
        evaluator.walk.on_event(WalkEvent::Secret);
    }

    if let Some(value) = value {
        let value = if is_sensitive { value.hidden() } else { value };
        check_argument_value(evaluator, argument, &value, definition);
    }
    true
}

/// Reports the problems in the inferred value of an argument, and the use of a deprecated argument.
fn check_argument_value(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    definition: BoundMember<'_>,
) {
    let BoundMember { schema_fit, member } = definition;
    if is_plainly_valid(member, value) {
        return;
    }

    let mut problems = find_adjusted_problems(evaluator, argument, value, definition);
    if problems.is_empty() {
        problems = check_rules(evaluator, argument, value, definition);
    }
    for problem in problems {
        evaluator.report_in_argument(argument, problem);
    }

    if member.is(Flags::DEPRECATED) && !value.is_null() {
        let replacement = member.replacement.as_deref();
        let deprecation = schema_fit.diagnose_deprecated(argument.name_span(), member, replacement);
        evaluator.report_in_argument(argument, TypeProblem::mistake(deprecation));
    }
}

/// Returns a problem for each rule that a value of the right type breaks. Records an omission if the value breaks a
/// rule that the version in use may not have.
fn check_rules(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    BoundMember { schema_fit, member }: BoundMember<'_>,
) -> Vec<TypeProblem> {
    let path = || schema_path(evaluator, argument, schema_fit.kind);
    let mut result = find_broken_rules(argument, value, member, schema_fit, &path);

    // Of several major versions, the newest can have rules that the older versions lack.
    let mut has_unchecked_rule = result.has_unchecked_rule;
    if !has_unchecked_rule
        && result.problems.is_empty()
        && let Some(newest) = &member.newest
    {
        let newest_result = find_broken_rules(argument, value, newest, schema_fit, &path);
        has_unchecked_rule = newest_result.has_unchecked_rule || !newest_result.problems.is_empty();
    }

    if has_unchecked_rule {
        evaluator.omit_argument(argument, schema_fit.uncertain_rule_limit());
    }

    // A plan adds its own notes on where a value comes from.
    if !evaluator.walk.has_inputs() {
        for TypeProblem { diagnostic, .. } in &mut result.problems {
            if let Some(definition) = local_definition(evaluator, argument.text(diagnostic.span)) {
                diagnostic.add_related(definition, "defined here");
            }
        }
    }
    result.problems
}

/// Returns the location of a local value, if the `code` is just its name.
fn local_definition(evaluator: &BlockEvaluator<'_>, code: &str) -> Option<Location> {
    let local = evaluator.declaration(SymbolKind::Local, &[code.strip_prefix("local.")?])?;
    let value = evaluator.facts.sources.nodes(local).last()?;

    let ModuleFacts { module, files, .. } = evaluator.facts;
    let is_elsewhere = value.file != evaluator.current_file();
    let file = is_elsewhere.then(|| files.get(&module.files[value.file].path));
    Some(Location { file, span: value.value_span() })
}

/// Returns the path of an argument in the schema of its provider, such as `["aws_instance", "ami"]`.
fn schema_path(
    evaluator: &BlockEvaluator<'_>,
    argument: Node<'_>,
    kind: DefinitionKind,
) -> Option<Vec<String>> {
    let (block, mut path) = evaluator.path_to(argument)?;
    let type_name = if kind == DefinitionKind::Configuration {
        PROVIDER_BLOCK.into()
    } else {
        block.label()?.text
    };
    path.insert(0, type_name.into_owned());
    Some(path)
}

/// Returns the [`find_value_problems`] of an argument, adjusted to how certain it is that the schema
/// matches the provider version in use.
fn find_adjusted_problems(
    evaluator: &BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    definition: BoundMember<'_>,
) -> Vec<TypeProblem> {
    let BoundMember { schema_fit, member } = definition;

    // The argument may be settable in the version in use. A module that supports several versions can
    // pass it a variable that is `null` by default.
    if member.is(Flags::READ_ONLY) && !value.is_present() && schema_fit.is_uncertain() {
        return Vec::new();
    }

    let mut problems = find_value_problems(evaluator, argument, value, member);
    // Keep one problem for each place, since an object can lack dozens of attributes.
    problems.dedup_by_key(|problem| problem.diagnostic.span);

    let has_wrong_shape = !problems.is_empty()
        && !member.is(Flags::READ_ONLY)
        && differs_in_shape(value, &member.constraint());

    let adjust = |diagnostic| {
        if has_wrong_shape {
            schema_fit.adjust_shape_error(diagnostic)
        } else {
            schema_fit.adjust_error(diagnostic)
        }
    };
    problems
        .into_iter()
        .map(|problem| TypeProblem { diagnostic: adjust(problem.diagnostic), ..problem })
        .collect()
}

/// Returns the problems in the value of an argument: a misuse of the argument, or else the parts of the value that
/// have the wrong type.
fn find_value_problems(
    evaluator: &BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    member: &SchemaMember,
) -> Vec<TypeProblem> {
    if let Some(misuse) = find_misuse(evaluator, value, member) {
        return vec![diagnose_misuse(evaluator, misuse, argument, value, member)];
    }

    // These values fit every type.
    if value.is_null() || value.is_unknown() {
        return Vec::new();
    }

    let marked_value =
        value.clone().marked(Marks::SENSITIVE.when(member.contains(Flags::SENSITIVE)));
    let target = member.constraint_for(value);
    ValueSite::of(argument).convert_with(&marked_value, &target, Some(&FUNCTIONS)).problems
}

/// A use of an argument that is wrong although its value may have the right type.
#[derive(Clone, Copy)]
enum ArgumentMisuse {
    /// A required argument is `null`.
    RequiredIsNull,
    /// A read-only argument is set.
    ReadOnlyIsSet,
    /// An ephemeral value would be stored in the state.
    EphemeralIsStored,
    /// A list contains `null`, as in `security_groups = ["sg-1", null]`.
    NullElement,
}

/// Returns how an argument with the definition `member` is misused, if it is.
fn find_misuse(
    evaluator: &BlockEvaluator<'_>,
    value: &Type,
    member: &SchemaMember,
) -> Option<ArgumentMisuse> {
    let owner_kind = evaluator.owner.map(|owner| owner.symbol.kind);

    if value.is_null() {
        // A provider can get its required arguments elsewhere, such as from the environment.
        let may_be_provider = matches!(owner_kind, None | Some(SymbolKind::Provider));
        let needs_value = member.is(Flags::REQUIRED) && !may_be_provider;
        return needs_value.then_some(ArgumentMisuse::RequiredIsNull);
    }

    if member.is(Flags::READ_ONLY) {
        return Some(ArgumentMisuse::ReadOnlyIsSet);
    }

    let is_stored = matches!(owner_kind, Some(SymbolKind::Resource | SymbolKind::Data))
        && !member.contains(Flags::WRITE_ONLY);
    if value.all_marks().intersects(Marks::EPHEMERAL) && is_stored {
        return Some(ArgumentMisuse::EphemeralIsStored);
    }

    let has_null_element =
        value.is_sequence() && !member.layers.is_empty() && value.parts().any(Type::is_null);
    if has_null_element && rejects_null_elements(evaluator) {
        return Some(ArgumentMisuse::NullElement);
    }
    None
}

/// Returns the problem for the misuse of an argument.
fn diagnose_misuse(
    evaluator: &BlockEvaluator<'_>,
    misuse: ArgumentMisuse,
    argument: Node<'_>,
    value: &Type,
    member: &SchemaMember,
) -> TypeProblem {
    // Providers only look into nested blocks once all their values are known.
    let max_certainty =
        if evaluator.context.depth == 0 { Certainty::Always } else { Certainty::Evaluated };
    let certainty = Certainty::of(value).min(max_certainty);
    let span = argument.value_span();

    match misuse {
        ArgumentMisuse::RequiredIsNull => {
            TypeProblem::failure(certainty, missing_attribute::null(span, &member.name))
        }
        ArgumentMisuse::ReadOnlyIsSet => {
            // Setting a read-only argument to `null` is valid. An unknown value may be `null` if a caller
            // provides it, or if it depends on a test such as `can(…)`.
            let is_guarded = value.marks().intersects(Marks::GUARD);
            let may_be_null = !value.is_present() && (is_guarded || evaluator.facts.has_callers());

            let certainty = if may_be_null { Certainty::Possible } else { certainty };
            let diagnostic = unknown_attribute::read_only(argument.name_span(), &member.name);
            TypeProblem::failure(certainty, diagnostic)
        }
        ArgumentMisuse::EphemeralIsStored => {
            let diagnostic = exposed_value::ephemeral(span, "an argument that is not write-only");
            TypeProblem::failure(certainty, diagnostic)
        }
        ArgumentMisuse::NullElement => {
            let diagnostic = invalid_value::expected(span, &member.name, "a list without `null`")
                .help("remove such elements with `compact`");
            TypeProblem::failure(certainty, diagnostic.likely_mistake())
        }
    }
}

/// Checks whether the current resource is built with the older provider SDK, which rejects `null` in any list.
/// Such a resource can be recognized by its `id`, which the older SDK exports as optional.
fn rejects_null_elements(evaluator: &BlockEvaluator<'_>) -> bool {
    let Some(owner) = evaluator.owner else { return false };
    let Some(resource) = evaluator.facts.schemas.resource_member(owner) else { return false };
    let Some(id) = resource.member.get("id") else { return false };

    id.is(Flags::COMPUTED) && (id.is(Flags::ADDED_BY_SDK) || !id.is(Flags::READ_ONLY))
}

/// Checks whether an argument needs more checks than the check of its type.
fn needs_more_checks(member: &SchemaMember) -> bool {
    member.is(Flags::READ_ONLY | Flags::DEPRECATED | Flags::VALUE_RULES) || member.newest.is_some()
}

/// Checks whether the value of an argument is certainly valid if it only consists of literals.
fn accepts_literal(member: &SchemaMember, argument: Node<'_>) -> bool {
    let holds_strings =
        matches!(&member.leaf, MemberLeaf::Value(leaf_type) if *leaf_type == Type::STRING);
    if !holds_strings || needs_more_checks(member) {
        return false;
    }

    // This only skips work. A value that is not a plain literal is inferred and checked in any case.
    let is_list = || argument.text(argument.value_span()).starts_with('[');
    match *member.layers {
        [] => !is_list(),
        [CollectionKind::List | CollectionKind::Set] => is_list(),
        _ => false,
    }
}

/// Checks whether a value or one of its elements has a different shape than `target`. The shapes are
/// primitive values, lists and maps: `"a"` differs from `list(string)`, but not from `number`.
fn differs_in_shape(value: &Type, target: &Type) -> bool {
    if value.is_unknown() || value.is_null() || target.is_unknown() {
        return false;
    }
    if value.is_primitive() != target.is_primitive() || value.is_keyed() != target.is_keyed() {
        return true;
    }

    let is_collection = target.kind().is_some();
    is_collection && value.parts().any(|part| differs_in_shape(part, &target.element()))
}

/// Checks quickly for the most common case: a primitive value of exactly the right type.
fn is_plainly_valid(member: &SchemaMember, value: &Type) -> bool {
    let MemberLeaf::Value(expected) = &member.leaf else { return false };

    member.layers.is_empty()
        && mem::discriminant(expected.shape()) == mem::discriminant(value.shape())
        && !value.is_null()
        && !value.all_marks().intersects(Marks::EPHEMERAL)
        && !needs_more_checks(member)
}
