//! Checks the arguments of resources against the schemas of their providers.

use super::evaluator::BlockEvaluator;
use super::inputs::WrittenValue;
use super::value_rules::broken_rules;
use super::walk::WalkEvent;
use crate::diagnostic::Diagnostic;
use crate::messages::{exposed_value, invalid_value, missing_attribute, unknown_attribute};
use crate::providers::{DefinitionKind, MemberLeaf, SchemaMember, flag};
use crate::syntax::document::Node;
use crate::terraform::model::SymbolKind;
use crate::terraform::providers::{BoundMember, SchemaFit};
use crate::types::{Certainty, CollectionKind, Marks, Type, TypeProblem};
use std::mem;

/// Checks an argument against the schema of its provider. Returns `false`, and checks nothing, if no
/// schema defines it.
pub(super) fn check_against_provider_schema(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
) -> bool {
    let Some(bound) = evaluator.facts.matches.of_argument(argument) else { return false };
    let member = bound.member;

    let is_sensitive = member.contains(flag::SECRET);
    let value = if accepts_literal(member, argument) {
        evaluator.infer_unless_literal(argument)
    } else {
        evaluator.try_infer(argument)
    };
    if is_sensitive {
        evaluator.walk.note(WalkEvent::Secret);
    }

    if let Some(value) = value {
        let value = if is_sensitive { value.hidden() } else { value };
        check_argument_value(evaluator, argument, &value, bound);
    }
    true
}

/// Reports the problems in the inferred value of an argument, and the use of a deprecated argument.
fn check_argument_value(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    bound: BoundMember<'_>,
) {
    let BoundMember { schema_fit, member } = bound;
    if is_plainly_valid(member, value) {
        return;
    }

    let mut problems = adjusted_value_problems(evaluator, argument, value, bound);
    if problems.is_empty() {
        problems = rule_problems(evaluator, argument, value, bound);
    }
    for problem in problems {
        evaluator.report_in_argument(argument, problem);
    }

    if member.is(flag::DEPRECATED) && !value.is_null() {
        let replacement = member.replacement.as_deref();
        let deprecation =
            schema_fit.diagnose_deprecated(argument.name_span(), &member.name, replacement);
        evaluator.report_in_argument(argument, TypeProblem::mistake(deprecation));
    }
}

/// Returns the rules of the provider that a value of the right type breaks. Records an omission if the value breaks a
/// rule that the version in use may not have.
fn rule_problems(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    BoundMember { schema_fit, member }: BoundMember<'_>,
) -> Vec<TypeProblem> {
    let path = || schema_path(evaluator, argument, schema_fit.kind);
    let broken = broken_rules(argument, value, member, schema_fit, &path);

    // Of several major versions, the newest can have rules that the older versions lack.
    let mut has_doubt = broken.has_doubt;
    if !has_doubt
        && broken.problems.is_empty()
        && let Some(newest) = &member.newest
    {
        let in_newest = broken_rules(argument, value, newest, schema_fit, &path);
        has_doubt = in_newest.has_doubt || !in_newest.problems.is_empty();
    }

    if has_doubt {
        evaluator.omit_argument(argument, schema_fit.unchecked_value_reason());
    }
    broken.problems
}

/// Returns the name of the definition that has an argument, and the names that lead from there to the argument.
fn schema_path(
    evaluator: &BlockEvaluator<'_>,
    argument: Node<'_>,
    kind: DefinitionKind,
) -> Option<Vec<String>> {
    let (block, mut path) = evaluator.path_to(argument)?;
    let definition =
        if kind == DefinitionKind::Configuration { "".into() } else { block.label()?.text };
    path.insert(0, definition.into_owned());
    Some(path)
}

/// Returns the [`value_problems`] of an argument, adjusted to how certain it is that the schema
/// matches the provider version in use.
fn adjusted_value_problems(
    evaluator: &BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    bound: BoundMember<'_>,
) -> Vec<TypeProblem> {
    let BoundMember { schema_fit, member } = bound;

    // The argument may be settable in the version in use. A module that supports several versions can
    // pass it a variable that is `null` by default.
    if member.is(flag::READ_ONLY) && !value.is_present() && schema_fit.is_uncertain() {
        return Vec::new();
    }

    let mut problems = value_problems(evaluator, argument, value, member);
    // Keep one problem for each place, since an object can lack dozens of attributes.
    problems.dedup_by_key(|problem| problem.diagnostic.span);

    let has_wrong_shape = !problems.is_empty()
        && !member.is(flag::READ_ONLY)
        && differs_in_shape(value, &member.constraint());
    let adjust =
        if has_wrong_shape { SchemaFit::adjust_shape_error } else { SchemaFit::adjust_error };
    problems
        .into_iter()
        .map(|problem| TypeProblem {
            diagnostic: adjust(schema_fit, problem.diagnostic),
            ..problem
        })
        .collect()
}

/// Returns the problems in the value of an argument: a required argument is `null`, a read-only argument
/// is set, an ephemeral value would be stored, or the type is wrong.
fn value_problems(
    evaluator: &BlockEvaluator<'_>,
    argument: Node<'_>,
    value: &Type,
    member: &SchemaMember,
) -> Vec<TypeProblem> {
    // Providers only look into nested blocks once all their values are known.
    let limit = if evaluator.context.depth == 0 { Certainty::Always } else { Certainty::Evaluated };
    let certainty = Certainty::of(value).min(limit);
    let failure =
        |certainty, diagnostic: Diagnostic| vec![TypeProblem::failure(certainty, diagnostic)];
    let owner_kind = evaluator.owner.map(|owner| owner.symbol.kind);

    if value.is_null() {
        if !member.is(flag::REQUIRED) || matches!(owner_kind, None | Some(SymbolKind::Provider)) {
            return Vec::new();
        }
        let diagnostic = missing_attribute::null(argument.value_span(), &member.name);
        return failure(certainty, diagnostic);
    }

    if member.is(flag::READ_ONLY) {
        // Setting a read-only argument to `null` is valid. An unknown value may be `null` if a caller
        // provides it, or if it depends on a test such as `can(…)`.
        let is_guarded = value.marks().has(Marks::GUARD);
        let may_be_null = !value.is_present() && (is_guarded || evaluator.facts.has_callers());

        let certainty = if may_be_null { Certainty::Possible } else { certainty };
        let diagnostic = unknown_attribute::read_only(argument.name_span(), &member.name);
        return failure(certainty, diagnostic);
    }

    let is_stored = matches!(owner_kind, Some(SymbolKind::Resource | SymbolKind::Data))
        && !member.contains(flag::WRITE_ONLY);
    if value.all_marks().has(Marks::EPHEMERAL) && is_stored {
        let place = "an argument that is not write-only";
        return failure(certainty, exposed_value::ephemeral(argument.value_span(), place));
    }

    if value.is_unknown() {
        return Vec::new();
    }
    if value.is_sequence()
        && !member.layers.is_empty()
        && value.parts().any(Type::is_null)
        && rejects_null_elements(evaluator)
    {
        let diagnostic =
            invalid_value::expected(argument.value_span(), &member.name, "a list without `null`")
                .help("remove such elements with `compact`");
        return failure(certainty, diagnostic.warning());
    }

    let marked_value =
        value.clone().marked(Marks::SENSITIVE.when(member.contains(flag::SENSITIVE)));
    WrittenValue::of(argument).convert(&marked_value, &member.constraint_for(value)).problems
}

/// Checks for a resource of the older SDK, which rejects `null` in any list. That SDK exports `id` as optional.
fn rejects_null_elements(evaluator: &BlockEvaluator<'_>) -> bool {
    let Some(owner) = evaluator.owner else { return false };
    let Some(resource) = evaluator.facts.matches.of_resource(owner) else { return false };
    let Some(id) = resource.member.get("id") else { return false };

    id.is(flag::COMPUTED) && (id.is(flag::ADDED_BY_SDK) || !id.is(flag::READ_ONLY))
}

/// Checks whether an argument needs more checks than the check of its type.
fn needs_more_checks(member: &SchemaMember) -> bool {
    member.is(flag::READ_ONLY | flag::DEPRECATED | flag::VALUE_RULES) || member.newest.is_some()
}

/// Checks whether the value of an argument is certainly valid if it only consists of literals.
fn accepts_literal(member: &SchemaMember, argument: Node<'_>) -> bool {
    let holds_strings = matches!(&member.leaf, MemberLeaf::Value(of) if *of == Type::STRING);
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
        && !value.all_marks().has(Marks::EPHEMERAL)
        && !needs_more_checks(member)
}
