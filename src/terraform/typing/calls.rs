//! Checks `module` blocks: finds the called module, and checks the arguments against its variables.

use super::checker::{Checker, find};
use super::context::Occasions;
use super::cycles::Carrier;
use super::input::{Forward, Input};
use super::inputs::Given;
use super::interface::Interface;
use crate::messages::exposed_value;
use crate::omission::OmissionKind;
use crate::syntax::document::Node;
use crate::terraform::identifiers::plain_reference;
use crate::terraform::model::{Declaration, SymbolKind, has_finite_calls};
use crate::types::{Certainty, Marks, Scope, Type};
use std::sync::Arc;

/// The items of a call that are not values for variables.
const META_ARGUMENTS: [&str; 7] =
    ["source", "version", "providers", "count", "for_each", "lifecycle", "depends_on"];

impl<'m> Checker<'m> {
    /// Records the interface of the module that a call runs, or the reason why it cannot be checked.
    pub(super) fn declare_call(&mut self, call: &Declaration) {
        let reason = match self.module.target(call, self.files) {
            Ok(directory) if has_finite_calls(&directory, self.files) => {
                let called = Interface::of(&directory, self.files);
                self.graph.to_mut().set_called(call.id, called);
                return;
            }
            Ok(_) => "the calls below the module do not end",
            Err(reason) => reason,
        };
        self.omissions.add(OmissionKind::ModuleCall, reason, [call.symbol.address.to_string()]);
    }

    /// Checks a `module` block, and records its arguments for the scenarios.
    pub(super) fn check_call(&mut self, call: &Declaration, items: &[Node<'m>]) {
        self.check_repetition(items);
        self.check_lifecycle(items);
        if let Some(depends_on) = find(items, "depends_on") {
            self.add_dependencies(depends_on);
        }

        let arguments = self.check_arguments(call, items);
        self.given.arguments.insert(call.id, arguments);
    }

    /// Checks the arguments among the items of a call, and returns those for known variables.
    pub(super) fn check_arguments(&mut self, call: &Declaration, items: &[Node<'m>]) -> Vec<Given> {
        let called = self.graph.called(call.id).cloned();
        let mut arguments = Vec::new();

        for &item in items {
            let name = item.name();
            if META_ARGUMENTS.contains(&&*name) || !self.is_in_focus(item) {
                continue;
            }

            let variable =
                called.as_ref().and_then(|called| called.find(SymbolKind::Variable, &name));
            self.context.carrier = Carrier::Argument { variable };
            if let Some(called) = &called
                && let Some(variable) = variable
            {
                let value = self.check_argument(item, called, variable);
                arguments.push(Given::new(variable, item, value));
            } else {
                self.infer_unless_literal(item);
            }
        }

        self.context.carrier = Carrier::Whole;
        arguments
    }

    /// Checks an argument against a variable of the called module. Returns the converted value, which is
    /// unknown if it has a mistake.
    fn check_argument(
        &mut self,
        argument: Node<'m>,
        called: &Arc<Interface>,
        variable: usize,
    ) -> Type {
        let mut value = self.infer(argument);
        let Some(input) = called.input(variable) else { return Type::UNKNOWN };
        if called.is_secret(variable) {
            self.add_secret(argument);
            value = value.hidden();
        }

        let first_finding = self.findings.len();
        if value.all_marks().has(Marks::EPHEMERAL) && !input.may_be_ephemeral {
            let place = "a variable without `ephemeral = true`";
            let diagnostic = exposed_value::ephemeral(argument.value_span(), place);
            self.fail(Certainty::of(&value), diagnostic);
        }
        let passed = self.check_passed_value(argument, &value, input);
        if self.findings.len() > first_finding {
            return Type::UNKNOWN;
        }

        // With `name = var.name`, the values that callers give `var.name` also have to fit `input`.
        if let Some(own) = self.forwarded_input(argument) {
            own.is_secret |= input.is_secret;
            own.forwards.push(Forward { module: Arc::clone(called), variable });
        }
        passed
    }

    /// Returns the variable of this module that an argument always passes on unchanged, as in
    /// `name = var.name`. Returns `None` in a scenario, since the interface is already finished then.
    fn forwarded_input(&mut self, argument: Node<'m>) -> Option<&mut Input> {
        if self.context.occasions != Occasions::Always || self.is_planning() {
            return None;
        }

        // Avoid parsing the many arguments that do not refer to a variable.
        if !argument.has_name_in_code("var") {
            return None;
        }
        let tree = argument.document().template_tree(argument.value()?)?;
        let ["var", name] = plain_reference(tree.expression())?[..] else { return None };

        let variable = self.declaration(SymbolKind::Variable, &[name])?;
        self.inputs.to_mut()[variable.id].as_deref_mut()
    }
}
