//! Resolves the references in the expressions of a module, such as `var.name` and `aws_vpc.main.id`.

use super::block_references::resolve_block;
use super::built_in_names::{resolve_built_in, resolve_self};
use super::context::BlockSection;
use super::cycles::ReferringPart;
use super::evaluator::BlockEvaluator;
use super::facts::ModuleFacts;
use super::test_files::problem_in_test;
use super::walk::{DeclarationUse, WalkEvent};
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_reference::terraform::{self as invalid_reference, IntendedCode};
use crate::messages::reference_cycle;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::types::{Certainty, Type, TypeProblem, ValueReference};

/// Returns the value that a reference starts with, and the number of steps that lead to this value. See
/// [`Scope::resolve`](crate::types::Scope::resolve).
pub(super) fn resolve_reference(
    evaluator: &mut BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> (Type, usize) {
    let root = reference.root;

    // The iterator of the innermost `dynamic` block shadows all other names.
    let iterators = &evaluator.context.iterators;
    if let Some(iterator) = iterators.iter().rfind(|iterator| *iterator.name == *root) {
        return (iterator.element.clone(), 0);
    }

    if evaluator.context.section == BlockSection::Test {
        problems.extend(problem_in_test(evaluator, reference));
        return (Type::UNKNOWN, 0);
    }

    // After the root, the address `var.name` has one step, and `data.type.name` has two steps.
    let (kind, address_steps) = match root {
        "var" => (SymbolKind::Variable, 1),
        "local" => (SymbolKind::Local, 1),
        "module" => (SymbolKind::Module, 1),
        "data" => (SymbolKind::Data, 2),
        "ephemeral" => (SymbolKind::Ephemeral, 2),
        "resource" => (SymbolKind::Resource, 2),
        "caller" | "self" if evaluator.context.is_in_action => return (Type::UNKNOWN, 0),
        "symbols" if reference.name(1).is_some() => return (Type::UNKNOWN, 0),
        // Without a `provider` block of this name, `unknown-symbol` reports the reference.
        "provider" if names_provider_block(evaluator, reference) => {
            let diagnostic = invalid_reference::provider_as_value(reference.span_to(1));
            return (report_invalid(evaluator, diagnostic), 0);
        }
        "self" => return (resolve_self(evaluator, reference, problems), 0),
        "each" | "count" | "path" | "terraform" | "tofu" => {
            return (resolve_built_in(evaluator, reference), 1);
        }
        // Any other root is the type of a resource, as in `aws_vpc.main`.
        _ => (SymbolKind::Resource, 1),
    };

    // The map is nearly always empty, and the address then need not be built.
    let in_question = &evaluator.values.in_question;
    if !in_question.is_empty()
        && let Some(value) = in_question.get(&address_text(reference, address_steps))
    {
        return (value.clone(), address_steps);
    }

    if let Some(value) = resolve_symbol(evaluator, kind, reference, address_steps, problems) {
        return (value, address_steps);
    }

    let reason = || {
        let address = address_text(reference, address_steps);
        format!("`{address}` has no single definition in the module")
    };
    (evaluator.explain(Type::UNKNOWN, &reason), 0)
}

/// Reports an invalid reference, and returns its type.
pub(super) fn report_invalid(evaluator: &mut BlockEvaluator<'_>, diagnostic: Diagnostic) -> Type {
    evaluator.report(diagnostic);
    Type::UNKNOWN
}

/// Checks whether a reference such as `provider.aws` names a `provider` block of the module.
fn names_provider_block(evaluator: &BlockEvaluator<'_>, reference: &ValueReference<'_>) -> bool {
    let Some(name) = reference.name(0) else { return false };
    evaluator.declaration(SymbolKind::Provider, &[name]).is_some()
}

/// Returns the root of a reference with the names in its first `address_steps` steps, such as `data.aws_ami.main`.
fn address_text(reference: &ValueReference<'_>, address_steps: usize) -> String {
    let mut address = reference.root.to_owned();
    for name in (0..address_steps).filter_map(|step| reference.name(step)) {
        address.push('.');
        address.push_str(name);
    }
    address
}

/// Returns the value of the symbol whose address ends after `address_steps` steps of a reference.
fn resolve_symbol(
    evaluator: &mut BlockEvaluator<'_>,
    kind: SymbolKind,
    reference: &ValueReference<'_>,
    address_steps: usize,
    problems: &mut Vec<TypeProblem>,
) -> Option<Type> {
    let declaration = referenced_declaration(evaluator, kind, reference, address_steps)?;
    if evaluator.context.section == BlockSection::BeforeDestroy {
        let address = reference.span_to(address_steps);
        evaluator.report(invalid_reference::in_destroy_provisioner(address));
        return None;
    }

    if evaluator.is_in(declaration) {
        evaluator.reference_counts.to_owner += 1;
    }
    record_dependency(evaluator, declaration, reference, address_steps);

    let value = if matches!(kind, SymbolKind::Variable | SymbolKind::Local) {
        // In a cycle, a local value is not inferred yet.
        evaluator.values.by_declaration[declaration.id].clone().unwrap_or(Type::UNKNOWN)
    } else {
        resolve_block(evaluator, declaration, reference, address_steps, problems)
    };
    Some(evaluator.explain(value, &|| why_unknown(kind, declaration, evaluator.facts)))
}

/// Describes why parts of the value of a declaration are unknown, for the parts that have no reason yet.
fn why_unknown(kind: SymbolKind, declaration: &Declaration, facts: &ModuleFacts<'_>) -> String {
    let name = facts.name_of(declaration);
    match kind {
        SymbolKind::Variable | SymbolKind::Local => format!("{name} refers to itself"),
        SymbolKind::Module if facts.called[declaration.id].is_none() => {
            format!("the module of {name} is not installed; run `terraform get`")
        }
        SymbolKind::Module => {
            format!("the module of {name} is too large, or cannot be read completely")
        }
        _ => format!("the attributes of {name} come from its provider"),
    }
}

/// Records a reference to `target`, whose address ends after `address_steps` steps.
fn record_dependency(
    evaluator: &mut BlockEvaluator<'_>,
    target: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
) {
    let Some(owner) = evaluator.owner else { return };
    let section = evaluator.context.section;

    // The validation of a variable has to refer to the variable.
    let is_self_reference = owner.id == target.id;
    if is_self_reference && owner.variable().is_some() {
        return;
    }

    // A resource that refers to itself is reported here, and needs no edge. Provisioners and lists of addresses
    // are exempt.
    if is_self_reference && target.resource().is_some() {
        if matches!(
            section,
            BlockSection::Arguments | BlockSection::Condition | BlockSection::Postcondition
        ) {
            let span = reference.span_to(address_steps);
            let diagnostic = reference_cycle::cycle(span, &[target.symbol.address.to_string()]);
            evaluator.fail(Certainty::Evaluated, diagnostic);
        }
        return;
    }

    let carrier = if section == BlockSection::Addresses {
        ReferringPart::Addresses
    } else {
        evaluator.context.carrier
    };
    evaluator.walk.note(WalkEvent::Dependency(&DeclarationUse {
        owner: owner.id,
        carrier,
        target,
        file: evaluator.file,
        reference,
        address_steps,
    }));
}

/// Returns the declaration that a reference names. Reports an incomplete address, such as `var` alone.
fn referenced_declaration<'a>(
    evaluator: &mut BlockEvaluator<'a>,
    kind: SymbolKind,
    reference: &ValueReference<'_>,
    address_steps: usize,
) -> Option<&'a Declaration> {
    let root = reference.root;
    // The type of a resource is a step in `data.aws_ami.main`, and the root in `aws_vpc.main`.
    let has_type_step = address_steps == 2;
    let root_is_type = kind == SymbolKind::Resource && !has_type_step;

    match (reference.name(0), reference.name(1)) {
        (Some(type_name), Some(name)) if has_type_step => {
            evaluator.declaration(kind, &[type_name, name])
        }
        (Some(name), _) if root_is_type => evaluator.declaration(kind, &[root, name]),
        (Some(name), _) if !has_type_step => evaluator.declaration(kind, &[name]),
        _ if root_is_type => {
            evaluator.report(bare_name_diagnostic(evaluator, reference));
            None
        }
        _ => {
            let missing = if has_type_step { "TYPE.NAME" } else { "NAME" };
            evaluator.report(invalid_reference::incomplete(reference.span, root, missing));
            None
        }
    }
}

/// Returns the diagnostic for a single name that is not defined. For `region`, it suggests a
/// declaration such as `var.region`, or else a similar name that is in scope.
fn bare_name_diagnostic(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Diagnostic {
    let ValueReference { root, span, .. } = *reference;

    let namesake = [SymbolKind::Variable, SymbolKind::Local, SymbolKind::Module]
        .into_iter()
        .filter_map(|kind| evaluator.declaration(kind, &[root]))
        .find(|declaration| !evaluator.is_in(declaration));
    let suggestion = match namesake {
        Some(declaration) => Some(&*declaration.symbol.address),
        None => similar_name(root, &names_in_scope(evaluator, reference)),
    };

    let intended = match suggestion {
        Some(suggestion) => IntendedCode::Reference(suggestion),
        None if starts_interpolation(evaluator, span) => IntendedCode::LiteralInterpolation,
        None => IntendedCode::String,
    };
    invalid_reference::bare_name(span, root, intended)
}

/// Checks whether the code at `span` directly follows `${`. It reads the text, since a string in JSON has no tokens.
fn starts_interpolation(evaluator: &BlockEvaluator<'_>, span: Span) -> bool {
    let text = evaluator.facts.sources.text(evaluator.file);
    text.get(..span.start as usize).is_some_and(|before| before.trim_end().ends_with("${"))
}

/// Returns the names that are valid without any step: loop variables, iterators and keywords.
fn names_in_scope<'a>(
    evaluator: &'a BlockEvaluator<'_>,
    reference: &ValueReference<'a>,
) -> Vec<&'a str> {
    let loop_variables = reference.loop_variables.iter().map(|(name, _)| *name);
    let iterators = evaluator.context.iterators.iter().map(|iterator| &*iterator.name);
    loop_variables.chain(iterators).chain(["true", "false", "null"]).collect()
}
