//! Resolves references to resources and module calls, such as `aws_instance.web[0].id`, and checks their
//! instance keys and attributes.

use super::evaluator::BlockEvaluator;
use super::facts::ModuleFacts;
use super::references::report_invalid;
use super::resources::{as_created, open_object};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::OmissionKind;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::missing_instance;
use crate::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::terraform::providers::BoundMember;
use crate::types::{
    Certainty, CollectionKind, Marks, StepAccess, Type, TypeProblem, ValueReference,
};
use hcl_edit::expr::Expression;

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
        as_created(instance, declaration, reference)
    };

    // The instances of a resource or a call are only known in a scenario.
    if let Some(planned) = &evaluator.values.by_declaration[declaration.id]
        && let Some(diagnostic) = index_beyond_count(declaration, planned, reference, address_steps)
    {
        problems.push(TypeProblem::failure(Certainty::Always, diagnostic));
        return Type::UNKNOWN;
    }

    if let Some(problem) = instance_key_problem(declaration, reference, address_steps, &instance) {
        // Terraform checks references to resources before it evaluates anything, so even `try` does
        // not hide the mistake.
        if problem.certainty == Certainty::Always && !is_call {
            return report_invalid(evaluator, problem.diagnostic.into_public());
        }
        problems.push(problem);
        return Type::UNKNOWN;
    }

    value_of_block(evaluator, declaration, reference, address_steps, instance)
}

/// Returns the value of a whole resource or call, given the type of one `instance`.
fn value_of_block(
    evaluator: &BlockEvaluator<'_>,
    declaration: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
    instance: Type,
) -> Type {
    let Some(planned) = &evaluator.values.by_declaration[declaration.id] else {
        return match declaration.repetition {
            Some(repetition) => any_instances(repetition, instance),
            None => instance,
        };
    };

    // A scenario records the whole value of a call.
    if declaration.call().is_some() || !planned.is_present() {
        return planned.clone();
    }

    // For the question of a user, it also records the written arguments of a resource.
    if evaluator.values.is_answering()
        && has_selected_attribute(evaluator, declaration, planned, reference, address_steps)
    {
        return planned.clone().marked(instance.marks() & Marks::SECRET);
    }

    // Otherwise only the instance keys of the resource are used.
    if declaration.repetition.is_some() { with_instances(planned, &instance) } else { instance }
}

/// Checks whether the `planned` value of a resource has what a reference may select. Without a schema, the value only
/// has the written arguments.
fn has_selected_attribute(
    evaluator: &BlockEvaluator<'_>,
    resource: &Declaration,
    planned: &Type,
    reference: &ValueReference<'_>,
    address_steps: usize,
) -> bool {
    let selected = (address_steps..reference.steps.len()).find_map(|step| reference.name(step));
    let Some(name) = selected else {
        return evaluator.facts.matches.of_resource(resource).is_some();
    };

    let instance =
        if resource.repetition.is_some() { planned.parts().next() } else { Some(planned) };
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
    let Some(BoundMember { schema_fit, member }) = evaluator.facts.matches.of_resource(resource)
    else {
        return open_object().marked(marks);
    };

    let is_self = address_steps == 0;
    let instances = if is_self { None } else { resource.repetition.map(collection_of) };
    let steps = &reference.steps[address_steps..];
    let address = reference.span_to(address_steps);
    let mut outcome = schema_fit.follow(resource, member, instances, Some(address), steps);

    // An output with the whole resource also exports its deprecated attributes.
    let is_exported_whole =
        instances.is_none() && steps.is_empty() && evaluator.context.output_value == Some(address);
    if is_exported_whole && outcome.deprecation.is_none() {
        outcome.deprecation = schema_fit.diagnose_output(address, member);
    }

    let instance = outcome.instance.or_else(|| evaluator.walk.guess_instance(member));
    if schema_fit.is_uncertain() && instance.is_some() {
        evaluator.values.has_guess.set(true);
    }

    if let Some(path) = outcome.unchecked {
        evaluator.omissions().add(OmissionKind::Arguments, schema_fit.unchecked_reason(), [path]);
    }
    if let Some(path) = outcome.unchecked_deprecation {
        let reason = schema_fit.unchecked_deprecation_reason();
        evaluator.omissions().add(OmissionKind::Arguments, reason, [path]);
    }
    if let Some(diagnostic) = outcome.deprecation {
        evaluator.report(diagnostic);
    }

    // After a splat or a computed index, Terraform only finds the mistake if it evaluates the path.
    match outcome.mistake {
        Some(diagnostic) if outcome.is_computed => {
            problems.push(TypeProblem::failure(Certainty::Possible, diagnostic));
        }
        Some(diagnostic) => evaluator.report(diagnostic),
        None => {}
    }

    instance.unwrap_or_else(open_object).marked(marks)
}

/// Returns the type of one instance of a call.
pub(crate) fn call_instance(call: &Declaration, facts: &ModuleFacts<'_>) -> Type {
    match &facts.called[call.id] {
        Some(called) => called.instance(),
        None => open_object(),
    }
}

/// Returns the collection that holds the instances of a repeated resource.
pub(super) const fn collection_of(repetition: Repetition) -> CollectionKind {
    match repetition {
        Repetition::Count => CollectionKind::List,
        Repetition::ForEach => CollectionKind::Map,
    }
}

/// Returns the value of a repeated block whose keys are not known.
pub(crate) fn any_instances(repetition: Repetition, instance: Type) -> Type {
    match repetition {
        Repetition::Count => Type::collection(CollectionKind::Sequence, instance),
        Repetition::ForEach => Type::collection(CollectionKind::Mapping, instance),
    }
}

/// Returns the tuple or the object `keys` with `instance` for each of its elements.
fn with_instances(keys: &Type, instance: &Type) -> Type {
    let instances = match keys.fields() {
        Some(fields) => Type::object(fields.iter().map(|field| field.with_value(instance.clone()))),
        None => Type::tuple(keys.parts().map(|_| instance.clone())),
    };
    instances.marked(keys.marks())
}

/// Returns the diagnostic for an index that no instance has, such as `aws_instance.web[2]` with
/// `count = 2`.
fn index_beyond_count(
    declaration: &Declaration,
    instances: &Type,
    reference: &ValueReference<'_>,
    address_steps: usize,
) -> Option<Diagnostic> {
    let index = match reference.steps.get(address_steps)?.access {
        StepAccess::Index(Expression::Number(index)) => index.as_u64()?,
        StepAccess::LegacyIndex(index) => index,
        _ => return None,
    };
    let count = instances.items()?.len();
    if index < count as u64 {
        return None;
    }

    let span = reference.span_to(address_steps + 1);
    Some(missing_instance::beyond_count(span, &declaration.symbol.address, index, count))
}

/// Returns the problem of a reference that lacks an instance key although its declaration is repeated,
/// or that has a key although its declaration is not repeated.
fn instance_key_problem(
    declaration: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
    instance: &Type,
) -> Option<TypeProblem> {
    let address = &declaration.symbol.address;
    let steps_after_address = &reference.steps[address_steps..];
    let access = steps_after_address.first()?.access;
    let span = || reference.span_to(address_steps + 1);

    // `aws_vpc.main[0]` without `count` or `for_each`
    let Some(repetition) = declaration.repetition else {
        let certainty = certainty_of_instance_key(access, declaration)?;
        return Some(TypeProblem::failure(
            certainty,
            invalid_reference::unexpected_key(span(), address),
        ));
    };

    let missing_key = || invalid_reference::missing_key(span(), address, repetition.argument());
    let is_call = declaration.call().is_some();
    let selects_attribute =
        steps_after_address.len() == 2 && reference.name(address_steps + 1).is_some();

    match access {
        // `aws_instance.web.id`
        StepAccess::Attribute(_) if !is_call || repetition == Repetition::Count => {
            Some(TypeProblem::failure(Certainty::Always, missing_key()))
        }
        // On a call with `for_each`, the `id` in `module.db.id` can also be the key of an instance. It is
        // only suspicious if the module has an output with this name.
        StepAccess::Attribute(name)
            if steps_after_address.len() == 1 && instance.field(name).is_some() =>
        {
            Some(TypeProblem::failure(Certainty::Possible, missing_key()))
        }
        // A splat such as `aws_instance.web[*].id` does not iterate over a map.
        StepAccess::Splat | StepAccess::LegacySplat
            if repetition == Repetition::ForEach && selects_attribute =>
        {
            let diagnostic =
                invalid_reference::splat_of_map(span(), reference.span_to(address_steps));
            Some(TypeProblem::failure(Certainty::Possible, diagnostic))
        }
        _ => None,
    }
}

/// Returns how certain it is that the step after an address is an instance key, such as `[0]` or
/// `[count.index]`. Returns `None` if the step may select an attribute or an output.
fn certainty_of_instance_key(
    access: StepAccess<'_>,
    declaration: &Declaration,
) -> Option<Certainty> {
    let is_call = declaration.call().is_some();

    // On a call, a string or `each.key` can be the name of an output: `module.db["id"]`.
    match access {
        StepAccess::LegacyIndex(_) | StepAccess::Index(Expression::Number(_)) => {
            Some(Certainty::Always)
        }
        StepAccess::Index(Expression::String(_)) if !is_call => Some(Certainty::Always),
        StepAccess::Index(Expression::Traversal(key)) => match key.expr.as_variable()?.as_str() {
            "count" => Some(Certainty::Possible),
            "each" if !is_call => Some(Certainty::Possible),
            _ => None,
        },
        _ => None,
    }
}
