//! Resolves references to resources and module calls, such as `aws_instance.web[0].id`, and checks the
//! attributes that they select.
//!
//! `address_steps` is the number of steps after the root that belong to the address: 1 in `aws_instance.web[0].id`,
//! and 2 in `data.aws_ami.main.id`.
//!
//! A block only has a *planned value* in a scenario, which evaluates the module with one set of inputs such as
//! `prod.tfvars`. With `count = 2`, the planned value is a tuple with two elements.

use super::instance_keys::{check_index_range, check_instance_key};
use super::instance_types::{mark_as_created, open_object};
use super::resolution::report_invalid;
use crate::diagnostic::omission::OmissionKind;
use crate::languages::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::languages::terraform::providers::{BoundMember, PathEnd, PathStart};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::semantic::types::{Certainty, CollectionKind, Marks, Type, TypeProblem, ValueReference};

/// Returns the value of a resource or a module call whose address ends after `address_steps` steps of
/// a reference.
pub(super) fn resolve_block(
    evaluator: &mut BlockEvaluator<'_>,
    declaration: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
    problems: &mut Vec<TypeProblem>,
) -> Type {
    let is_call = declaration.call().is_some();
    let instance = if is_call {
        call_instance(declaration, evaluator.facts)
    } else {
        let instance =
            resolve_resource_instance(evaluator, declaration, reference, address_steps, problems);
        mark_as_created(instance, declaration, reference)
    };

    // The instances of a resource or a call are only known in a scenario, which plans one set of inputs.
    if let Some(planned_value) = &evaluator.values.by_declaration[declaration.id]
        && let Some(diagnostic) =
            check_index_range(declaration, planned_value, reference, address_steps)
    {
        problems.push(TypeProblem::failure(Certainty::Always, diagnostic));
        return Type::UNKNOWN;
    }

    if let Some(problem) =
        check_instance_key(declaration, reference, address_steps, &instance, evaluator)
    {
        // Terraform checks references to resources before it evaluates anything, so even `try` does
        // not hide the mistake.
        if problem.certainty == Certainty::Always && !is_call {
            return report_invalid(evaluator, problem.diagnostic);
        }
        problems.push(problem);
        return Type::UNKNOWN;
    }

    value_of_all_instances(evaluator, declaration, reference, address_steps, instance)
}

/// Returns the value of a whole resource or call, given the type of one `instance`.
fn value_of_all_instances(
    evaluator: &BlockEvaluator<'_>,
    declaration: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
    instance: Type,
) -> Type {
    let Some(planned_value) = &evaluator.values.by_declaration[declaration.id] else {
        return match declaration.repetition {
            Some(repetition) => unknown_instances(repetition, instance),
            None => instance,
        };
    };

    // A scenario records the whole value of a call.
    if declaration.call().is_some() {
        return planned_value.clone();
    }

    // The instances of the resource are not known, so there are no keys to give a type to.
    if !planned_value.is_present() {
        return planned_value.clone();
    }

    // For `rf eval`, a scenario also records the arguments in the block of a resource.
    if evaluator.values.is_for_question()
        && has_selected_attribute(evaluator, declaration, planned_value, reference, address_steps)
    {
        return planned_value.clone().marked(instance.marks() & Marks::SECRET);
    }

    // Otherwise only the instance keys of the resource are used.
    if declaration.repetition.is_some() {
        with_instances(planned_value, &instance)
    } else {
        instance
    }
}

/// Checks whether the planned value of a resource has the attribute that a reference selects. Without a schema,
/// the value only has the arguments that the block sets.
fn has_selected_attribute(
    evaluator: &BlockEvaluator<'_>,
    resource: &Declaration,
    planned_value: &Type,
    reference: &ValueReference<'_>,
    address_steps: usize,
) -> bool {
    let selected_name =
        (address_steps..reference.steps.len()).find_map(|step| reference.name(step));
    let Some(name) = selected_name else {
        return evaluator.facts.schemas.resource_member(resource).is_some();
    };

    let instance = if resource.repetition.is_some() {
        planned_value.parts().next()
    } else {
        Some(planned_value)
    };
    instance.is_some_and(|instance| instance.field(name).is_some())
}

/// Returns the type of one instance of a resource, and checks the steps of a reference to it after
/// the first `address_steps`. For `self`, which is a single instance, `address_steps` is 0.
pub(super) fn resolve_resource_instance(
    evaluator: &mut BlockEvaluator<'_>,
    resource: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
    problems: &mut Vec<TypeProblem>,
) -> Type {
    let marks = Marks::EPHEMERAL.when(resource.symbol.kind == SymbolKind::Ephemeral);
    let Some(BoundMember { schema_fit, member }) =
        evaluator.facts.schemas.resource_member(resource)
    else {
        return open_object().marked(marks);
    };

    let is_self = address_steps == 0;
    let collection = if is_self { None } else { resource.repetition.map(collection_of) };
    let steps = &reference.steps[address_steps..];
    let address = reference.span_to(address_steps);
    let deprecation = evaluator.facts.schemas.type_deprecation(resource, address);
    let start = PathStart { span: Some(address), deprecation };
    let outcome = schema_fit.follow_path(resource, member, collection, start, steps);

    if outcome.has_deprecated_members {
        evaluator.walk.on_event(WalkEvent::PassedResource(resource.id));
    }
    for (path, reason) in outcome.unchecked {
        evaluator.omissions().add(OmissionKind::Arguments, reason, [path]);
    }
    if let Some(diagnostic) = outcome.deprecation {
        evaluator.report_mistake(diagnostic);
    }

    let instance = type_or_report(evaluator, outcome.end, problems)
        .or_else(|| evaluator.walk.guess_instance(member));
    let Some(instance) = instance else { return open_object().marked(marks) };

    // The type comes from the schema of a version that may not be the version in use.
    if schema_fit.is_uncertain() {
        evaluator.values.has_guess.set(true);
    }
    instance.marked(marks)
}

/// Returns the type of the instance if a path is valid and has a reliable type. Reports an invalid path.
fn type_or_report(
    evaluator: &mut BlockEvaluator<'_>,
    end: PathEnd,
    problems: &mut Vec<TypeProblem>,
) -> Option<Type> {
    match end {
        PathEnd::Typed(instance) => return Some(instance),
        // A mistake bypasses the `problems` of the expression, so that `try` cannot catch it.
        PathEnd::Mistake(diagnostic) => evaluator.report_mistake(*diagnostic),
        PathEnd::Failure(diagnostic) => {
            problems.push(TypeProblem::failure(Certainty::Possible, *diagnostic));
        }
        PathEnd::Untyped => {}
    }
    None
}

/// Returns the type of one instance of a call.
pub(crate) fn call_instance(call: &Declaration, facts: &ModuleFacts<'_>) -> Type {
    match &facts.called_interfaces[call.id] {
        Some(interface) => interface.instance(),
        None => open_object(),
    }
}

/// Returns the kind of collection that holds the instances of a repeated resource.
pub(super) const fn collection_of(repetition: Repetition) -> CollectionKind {
    match repetition {
        Repetition::Count => CollectionKind::List,
        Repetition::ForEach => CollectionKind::Map,
    }
}

/// Returns the value of a repeated block whose keys are not known.
pub(crate) fn unknown_instances(repetition: Repetition, instance: Type) -> Type {
    match repetition {
        Repetition::Count => Type::collection(CollectionKind::Sequence, instance),
        Repetition::ForEach => Type::collection(CollectionKind::Mapping, instance),
    }
}

/// Returns a copy of `keys`, which is a tuple or an object, in which each element is replaced by `instance`.
fn with_instances(keys: &Type, instance: &Type) -> Type {
    let instances = match keys.fields() {
        Some(fields) => Type::object(fields.iter().map(|field| field.with_value(instance.clone()))),
        None => Type::tuple(keys.parts().map(|_| instance.clone())),
    };
    instances.marked(keys.marks())
}
