//! Resolves the references in the expressions of a module, such as `var.name` and `aws_vpc.main.id`.
//!
//! A reference is a *root* name followed by *steps*. In `data.aws_ami.main.id`, the root is `data`. The first two
//! steps complete the *address* of the data source, and the last step selects a part of its value.

use super::bare_names::diagnose_bare_name;
use super::block_references::resolve_block;
use super::built_in_names::{resolve_built_in, resolve_self};
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{
    AddressForm, Declaration, ReferenceRoot, ReferencedAddress, SymbolKind,
};
use crate::languages::terraform::tool::program_for;
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::walk::{DeclarationUse, WalkEvent};
use crate::languages::terraform::typing::blocks::test_files::check_test_reference;
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::reference_cycle;
use crate::semantic::types::{Certainty, ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::span::Span;

/// Returns the value that a reference starts with, and the number of steps that lead to this value. See
/// [`InferenceScope::resolve`](crate::semantic::types::InferenceScope::resolve).
pub(crate) fn resolve_reference(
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

    match root {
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
        _ => {}
    }

    let Some(address) = ReferencedAddress::read(root, |step| reference.name(step)) else {
        evaluator.report_mistake(diagnose_incomplete_address(evaluator, reference));
        return ResolvedSymbol::UNKNOWN;
    };
    let address_steps = address.step_count;

    // The map is nearly always empty, so avoid building the address.
    let replacements = &evaluator.values.replaced_values;
    if !replacements.is_empty()
        && let Some(value) = replacements.get(&address_text(reference, address_steps))
    {
        return ResolvedSymbol::new(value.clone(), address_steps);
    }

    if let Some(value) = resolve_symbol(evaluator, address, reference, problems) {
        return ResolvedSymbol::new(value, address_steps);
    }

    if is_reserved_root(evaluator, root, address) {
        let diagnostic = invalid_reference::reserved_root(reference.span_to(1), root);
        return ResolvedSymbol::root(report_invalid(evaluator, diagnostic));
    }

    let reason = || {
        if root == "output" {
            return "outputs cannot be referenced; evaluate the expression in the output's `value` instead".to_owned();
        }
        let address = address_text(reference, address_steps);
        format!("`{address}` is undefined or defined more than once")
    };
    ResolvedSymbol::root(evaluator.explain(Type::UNKNOWN, &reason))
}

/// Reports an invalid reference, and returns its type.
pub(super) fn report_invalid(evaluator: &mut BlockEvaluator<'_>, diagnostic: Diagnostic) -> Type {
    evaluator.report_mistake(diagnostic);
    Type::UNKNOWN
}

/// Checks whether the `root` of an undefined `address` only has a meaning in tests, queries, triggers or the
/// `terraform` block. `unknown-symbol` skips these names, since it also sees those places.
fn is_reserved_root(
    evaluator: &BlockEvaluator<'_>,
    root: &str,
    address: ReferencedAddress<'_>,
) -> bool {
    const RESERVED_ROOTS: [&str; 9] = [
        "action",
        "check",
        "key_provider",
        "list",
        "method",
        "output",
        "run",
        "state_store",
        "template",
    ];

    // A provider can have a resource type with such a name, and `rf eval` can be asked for an output.
    let module = evaluator.facts.module;
    RESERVED_ROOTS.contains(&root)
        && module.referenced(address).is_none()
        && !module.may_hide(&[address.name])
        && !evaluator.values.is_for_question()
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

/// Returns the value of the symbol that a reference starts with, and records the dependency on the symbol.
fn resolve_symbol(
    evaluator: &mut BlockEvaluator<'_>,
    address: ReferencedAddress<'_>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<Type> {
    let declaration = evaluator.referenced(address)?;
    let ReferencedAddress { kind, step_count: address_steps, .. } = address;

    // A provisioner with `when = destroy` cannot refer to any declaration.
    if evaluator.context.section == BlockSection::BeforeDestroy {
        let address = reference.span_to(address_steps);
        evaluator.report_mistake(invalid_reference::in_destroy_provisioner(address));
        return None;
    }

    let is_self_reference = evaluator.is_owner(declaration);
    if is_self_reference {
        evaluator.reference_counts.to_owner += 1;
    }

    // The validation of a variable has to refer to the variable, so that is not a dependency.
    let is_in_own_validation = is_self_reference && declaration.variable().is_some();
    if is_self_reference && declaration.resource().is_some() {
        // The cycle is reported here, so the graph needs no edge for the reference.
        report_self_reference(evaluator, declaration, reference.span_to(address_steps));
    } else if !is_in_own_validation {
        record_dependency(evaluator, declaration, reference, address_steps);
    }

    let value = if kind.is_named_value() {
        // In a cycle, a local value is not inferred yet.
        evaluator.values.by_declaration[declaration.id].clone().unwrap_or(Type::UNKNOWN)
    } else {
        resolve_block(evaluator, declaration, reference, address_steps, problems)
    };

    let is_inferred =
        kind.is_named_value() && evaluator.values.by_declaration[declaration.id].is_some();
    let reason = || {
        if is_inferred {
            return format!("`rf` cannot evaluate {}", evaluator.facts.name_of(declaration));
        }

        let names: Vec<&str> = (address_steps..reference.steps.len())
            .filter_map(|step| reference.name(step))
            .collect();
        describe_unknown_value(kind, declaration, &names.join("."), evaluator.facts)
    };
    Some(match &evaluator.values.causes {
        Some(causes) if declaration.resource().is_some() => {
            causes.explain_by_provider(value, &reason)
        }
        _ => evaluator.explain(value, &reason),
    })
}

/// Describes why the value of a declaration is unknown. The text is only used for the parts of the value that
/// have no reason yet. `attribute` is empty if the reference selects none.
fn describe_unknown_value(
    kind: SymbolKind,
    declaration: &Declaration,
    attribute: &str,
    facts: &ModuleFacts<'_>,
) -> String {
    let name = facts.name_of(declaration);
    match kind {
        SymbolKind::Variable | SymbolKind::Local => format!("{name} refers to itself"),
        SymbolKind::Module if facts.called_interfaces[declaration.id].is_none() => {
            format!(
                "{name} is not installed; run `{} get`",
                program_for(&facts.module.directory, facts.files).command()
            )
        }
        SymbolKind::Module => {
            format!("{name} is too large or could only be partially read")
        }
        _ => {
            // A data source is usually read during the plan, and a resource only has its values afterwards.
            let step = if kind == SymbolKind::Resource { "apply" } else { "it is read" };
            if attribute.is_empty() {
                format!(
                    "the provider sets some attributes of {name}, so they are only known after {step}"
                )
            } else {
                format!(
                    "the provider sets `{attribute}` of {name}, so it is only known after {step}"
                )
            }
        }
    }
}

/// Reports the reference of a resource to itself as a cycle, except in provisioners and in lists such as `depends_on`.
fn report_self_reference(evaluator: &mut BlockEvaluator<'_>, resource: &Declaration, span: Span) {
    let is_cycle = matches!(
        evaluator.context.section,
        BlockSection::Arguments | BlockSection::Condition | BlockSection::Postcondition
    );
    if is_cycle {
        let help = match evaluator.context.section {
            BlockSection::Postcondition => "write `self` instead",
            _ => reference_cycle::SHARE_THROUGH_LOCAL,
        };
        let diagnostic =
            reference_cycle::cycle(span, &[resource.symbol.address.to_string()]).help(help);
        evaluator.report_failure(Certainty::Evaluated, diagnostic);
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

    let referring_part = if evaluator.context.section == BlockSection::Addresses {
        ReferringPart::Addresses
    } else {
        evaluator.context.referring_part
    };
    let file = evaluator.current_file();
    evaluator.walk.on_event(WalkEvent::Dependency(&DeclarationUse {
        owner: owner.id,
        referring_part,
        target,
        file,
        reference,
        address_steps,
    }));
}

/// Returns the diagnostic for a reference that ends before its address does, such as `var` alone.
fn diagnose_incomplete_address(
    evaluator: &BlockEvaluator<'_>,

    reference: &ValueReference<'_>,
) -> Diagnostic {
    let missing_steps = match ReferenceRoot::of(reference.root).form {
        AddressForm::Prefixed => "NAME",
        AddressForm::PrefixedResource => "TYPE.NAME",
        AddressForm::Resource => return diagnose_bare_name(evaluator, reference),
    };
    invalid_reference::incomplete(reference.span, reference.root, missing_steps)
}
