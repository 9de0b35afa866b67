//! Checks `module` blocks: finds the called module, and checks the arguments against its variables.

use super::bodies::add_dependencies;
use super::repetition::check_repetition;
use super::resources::check_lifecycle;
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions};
use crate::id::DeclarationId;
use crate::languages::terraform::model::{
    Declaration, Module, SymbolKind, why_call_is_not_followed,
};
use crate::languages::terraform::purpose::is_example;
use crate::languages::terraform::typing::analysis::context::Occasions;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::interface::ModuleInterface;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::languages::terraform::typing::inputs::requirements::ForwardTarget;
use crate::languages::terraform::typing::inputs::{GivenValue, ValueSite};
use crate::messages::exposed_value;
use crate::semantic::types::{Certainty, Marks, Type};
use crate::syntax::document::Node;
use std::sync::Arc;

/// The items of a call that are not values for variables.
pub(crate) const META_ARGUMENTS: [&str; 7] =
    ["source", "version", "providers", "count", "for_each", "lifecycle", "depends_on"];

/// The modules that the `module` blocks of a module call.
pub(crate) struct CalledModules {
    /// For each declaration, the interface of the module that it calls, if the module is known.
    pub(crate) interfaces: Vec<Option<Arc<ModuleInterface>>>,
    /// The calls that cannot be checked, with the reasons.
    pub(crate) omissions: Omissions,
}

/// Finds the module that each `module` block calls.
pub(crate) fn find_called_modules(module: &Module, files: Files<'_>) -> CalledModules {
    let mut interfaces = vec![None; module.declarations.len()];
    let mut omissions = Omissions::default();

    for call in &module.declarations {
        if call.symbol.kind != SymbolKind::Module {
            continue;
        }

        // A block in an override file is incomplete without the block that it overrides.
        if module.lacks_base(call) {
            continue;
        }

        let reason = match module.call_directory(call, files) {
            Ok(directory) => {
                let Some(reason) = why_call_is_not_followed(&directory, files) else {
                    interfaces[call.id] = Some(ModuleInterface::of(&directory, files));
                    continue;
                };
                OmissionReason::Call(reason)
            }
            Err(reason) => OmissionReason::Target(reason),
        };
        omissions.add(OmissionKind::ModuleCall, reason, [call.symbol.address.to_string()]);
    }

    CalledModules { interfaces, omissions }
}

/// Checks a `module` block, and returns its arguments.
pub(crate) fn check_call(
    evaluator: &mut BlockEvaluator<'_>,
    call: &Declaration,
) -> Vec<GivenValue> {
    let items = &evaluator.facts.sources.items(call);
    check_repetition(evaluator, items);
    check_lifecycle(evaluator, items);
    if let Some(depends_on) = item_named(items, "depends_on") {
        add_dependencies(evaluator, depends_on);
    }

    check_arguments(evaluator, call, items)
}

/// Checks the arguments among the items of a call, and returns the arguments for known variables.
pub(crate) fn check_arguments(
    evaluator: &mut BlockEvaluator<'_>,
    call: &Declaration,
    items: &[Node<'_>],
) -> Vec<GivenValue> {
    let called_module = evaluator.facts.called_interfaces[call.id].as_ref();
    let mut arguments = Vec::new();

    for &item in items {
        let name = item.name();
        if META_ARGUMENTS.contains(&&*name) || !evaluator.needs_item(item) {
            continue;
        }

        let variable = called_module
            .and_then(|interface| interface.find_declaration(SymbolKind::Variable, &name));
        evaluator.context.referring_part = ReferringPart::Argument { variable };

        if let Some(interface) = called_module
            && let Some(variable) = variable
        {
            let value = check_argument(evaluator, item, interface, variable);
            arguments.push(GivenValue::new(variable, item, value));
            continue;
        }

        // No variable receives the value. Inferring it reports its problems, and records its references.
        if evaluator.walk.needs_value(item) {
            evaluator.infer(item);
        }

        // A variable stays secret if its file has a syntax error, or if its name is misspelled.
        if called_module.is_some_and(|interface| interface.may_mean_secret_variable(&name)) {
            evaluator.walk.on_event(WalkEvent::Secret);
        }
    }

    evaluator.context.referring_part = ReferringPart::Whole;
    arguments
}

/// Checks an argument against a variable of the called module. Returns the converted value, which is
/// unknown if it has a mistake.
fn check_argument(
    evaluator: &mut BlockEvaluator<'_>,
    argument: Node<'_>,
    interface: &Arc<ModuleInterface>,
    variable: DeclarationId,
) -> Type {
    let value = evaluator.infer(argument);
    let Some(input) = interface.input(variable) else { return Type::UNKNOWN };

    let value = interface.hide_if_secret(variable, without_example_blank(value, evaluator.facts));
    if interface.is_secret(variable) {
        evaluator.walk.on_event(WalkEvent::Secret);
    }

    let is_exposed = value.all_marks().intersects(Marks::EPHEMERAL) && !input.may_be_ephemeral;
    if is_exposed {
        let place = "a variable without `ephemeral = true`";
        let diagnostic = exposed_value::ephemeral(argument.value_span(), place);
        evaluator.report_failure(Certainty::of(&value), diagnostic);
    }

    let site = ValueSite::of(argument);
    let mut result = input.check(&site, &value, &evaluator.values.budget);

    // The called module may pass the value on to further modules. A plan evaluates these modules anyway, so only
    // the validation has to check their variables here.
    if !evaluator.walk.has_inputs() {
        result.follow_forwards(input, &site, &evaluator.values.budget);
    }

    // With `name = var.name`, the values that callers give `var.name` also have to fit `input`.
    let is_valid = result.problems.is_empty() && !is_exposed;
    if is_valid && evaluator.context.occasions == Occasions::Always {
        let forward = ForwardTarget { module: Arc::clone(interface), variable };
        evaluator.walk.on_event(WalkEvent::ForwardedArgument(argument, forward));
    }

    for problem in result.problems {
        evaluator.report_in_argument(argument, problem);
    }
    if is_valid { result.value.unwrap_or(Type::UNKNOWN) } else { Type::UNKNOWN }
}

/// Replaces `""` with an unknown string in an example, where `name = ""` is a blank for the reader to fill in.
fn without_example_blank(value: Type, facts: &ModuleFacts<'_>) -> Type {
    let is_blank = value.as_str() == Some("") && is_example(&facts.module.directory, facts.files);
    if is_blank { Type::STRING } else { value }
}
