//! Resolves the references in the expressions of a module, such as `var.name` and `aws_vpc.main.id`.

use super::bare_names::diagnose_bare_name;
use super::block_references::resolve_block;
use super::built_in_names::{resolve_built_in, resolve_self};
use super::context::BlockSection;
use super::cycles::ReferringPart;
use super::evaluator::BlockEvaluator;
use super::facts::ModuleFacts;
use super::test_files::check_test_reference;
use super::walk::{DeclarationUse, WalkEvent};
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::reference_cycle;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::types::{Certainty, ResolvedSymbol, Type, TypeProblem, ValueReference};

/// Returns the value that a reference starts with, and the number of steps that lead to this value. See
/// [`InferenceScope::resolve`](crate::types::InferenceScope::resolve).
pub(super) fn resolve_reference(
    evaluator: &mut BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> ResolvedSymbol {
    let root = reference.root;

    // The iterator of the innermost `dynamic` block shadows all other names.
    let iterators = &evaluator.context.iterators;
    if let Some(iterator) = iterators.iter().rfind(|iterator| *iterator.name == *root) {
        return ResolvedSymbol::root(iterator.element.clone());
    }

    if evaluator.context.section == BlockSection::Test {
        problems.extend(check_test_reference(evaluator, reference));
        return ResolvedSymbol::UNKNOWN;
    }

    // After the root, the address `var.name` has one step, and `data.type.name` has two steps.
    let (kind, address_steps) = match root {
        "var" => (SymbolKind::Variable, 1),
        "local" => (SymbolKind::Local, 1),
        "module" => (SymbolKind::Module, 1),
        "data" => (SymbolKind::Data, 2),
        "ephemeral" => (SymbolKind::Ephemeral, 2),
        "resource" => (SymbolKind::Resource, 2),
        "caller" | "self" if evaluator.context.is_in_action => return ResolvedSymbol::UNKNOWN,
        // The values from a `symbols` block of OpenTofu, such as `symbols.library.name`, are not known.
        "symbols" if reference.name(1).is_some() => return ResolvedSymbol::UNKNOWN,
        // Without a `provider` block of this name, `unknown-symbol` reports the reference.
        "provider" if names_provider_block(evaluator, reference) => {
            let diagnostic = invalid_reference::provider_as_value(reference.span_to(1));
            return ResolvedSymbol::root(report_invalid(evaluator, diagnostic));
        }
        "self" => return ResolvedSymbol::root(resolve_self(evaluator, reference, problems)),
        "each" | "count" | "path" | "terraform" | "tofu" => {
            return ResolvedSymbol::new(resolve_built_in(evaluator, reference), 1);
        }
        // Any other root is the type of a resource, as in `aws_vpc.main`.
        _ => (SymbolKind::Resource, 1),
    };

    // The map is nearly always empty, so avoid building the address.
    let replacements = &evaluator.values.replaced_values;
    if !replacements.is_empty()
        && let Some(value) = replacements.get(&address_text(reference, address_steps))
    {
        return ResolvedSymbol::new(value.clone(), address_steps);
    }

    if let Some(value) = resolve_symbol(evaluator, kind, reference, address_steps, problems) {
        return ResolvedSymbol::new(value, address_steps);
    }

    let reason = || {
        let address = address_text(reference, address_steps);
        format!("`{address}` has no single definition in the module")
    };
    ResolvedSymbol::root(evaluator.explain(Type::UNKNOWN, &reason))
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

    // A provisioner with `when = destroy` cannot refer to any declaration.
    if evaluator.context.section == BlockSection::BeforeDestroy {
        let address = reference.span_to(address_steps);
        evaluator.report(invalid_reference::in_destroy_provisioner(address));
        return None;
    }

    if evaluator.is_owner(declaration) {
        evaluator.reference_counts.to_owner += 1;
    }
    record_dependency(evaluator, declaration, reference, address_steps);

    let value = if matches!(kind, SymbolKind::Variable | SymbolKind::Local) {
        // In a cycle, a local value is not inferred yet.
        evaluator.values.by_declaration[declaration.id].clone().unwrap_or(Type::UNKNOWN)
    } else {
        resolve_block(evaluator, declaration, reference, address_steps, problems)
    };
    Some(evaluator.explain(value, &|| describe_unknown_value(kind, declaration, evaluator.facts)))
}

/// Describes why the value of a declaration is unknown. The text is only used for the parts of the value that
/// have no reason yet.
fn describe_unknown_value(
    kind: SymbolKind,
    declaration: &Declaration,
    facts: &ModuleFacts<'_>,
) -> String {
    let name = facts.name_of(declaration);
    match kind {
        SymbolKind::Variable | SymbolKind::Local => format!("{name} refers to itself"),
        SymbolKind::Module if facts.called_interfaces[declaration.id].is_none() => {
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

    // A resource that refers to itself is reported here, so the graph needs no edge for the reference.
    if is_self_reference && target.resource().is_some() {
        // Provisioners and lists such as `depends_on` are not reported.
        let is_cycle = matches!(
            section,
            BlockSection::Arguments | BlockSection::Condition | BlockSection::Postcondition
        );
        if is_cycle {
            let span = reference.span_to(address_steps);
            let diagnostic = reference_cycle::cycle(span, &[target.symbol.address.to_string()]);
            evaluator.fail(Certainty::Evaluated, diagnostic);
        }
        return;
    }

    let referring_part = if section == BlockSection::Addresses {
        ReferringPart::Addresses
    } else {
        evaluator.context.referring_part
    };
    evaluator.walk.on_event(WalkEvent::Dependency(&DeclarationUse {
        owner: owner.id,
        referring_part,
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
            evaluator.report(diagnose_bare_name(evaluator, reference));
            None
        }
        _ => {
            let missing_steps = if has_type_step { "TYPE.NAME" } else { "NAME" };
            evaluator.report(invalid_reference::incomplete(reference.span, root, missing_steps));
            None
        }
    }
}
