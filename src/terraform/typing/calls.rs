//! Calls of modules: the called module and its arguments.

use super::checker::{Checker, find};
use super::context::Evaluation;
use super::cycles::Carrier;
use super::inputs::Given;
use super::interface::{Forward, Interface};
use super::references::MODULE;
use crate::messages::exposed_value;
use crate::omission::OmissionKind;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind, has_finite_calls};
use crate::types::{Certainty, Marks, Scope, Type};
use std::sync::Arc;

/// The items of a call that are not values for variables.
const META_ARGUMENTS: [&str; 7] =
    ["source", "version", "providers", "count", "for_each", "lifecycle", "depends_on"];

impl<'m> Checker<'m> {
    pub(super) fn declare_call(&mut self, call: &Declaration) {
        let reason = match self.module.target(call, self.files) {
            Ok(directory) if has_finite_calls(&directory, self.files) => {
                return self
                    .graph
                    .to_mut()
                    .set_called(call.id, Interface::of(&directory, self.files));
            }
            Ok(_) => "the calls below the module do not end",
            Err(reason) => reason,
        };
        self.omissions.add(OmissionKind::ModuleCall, reason, [call.symbol.address.to_string()]);
    }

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
            match called.as_ref().zip(variable) {
                Some((called, variable)) => {
                    let value = self.check_argument(item, called, variable);
                    // In the called module, `path.module` is another directory.
                    arguments.push(Given::new(variable, item, value.without_directory(MODULE)));
                }
                None => drop(self.infer_unless_literal(item)),
            }
        }
        self.context.carrier = Carrier::Whole;
        arguments
    }

    fn check_argument(
        &mut self,
        argument: Node<'m>,
        called: &Arc<Interface>,
        variable: usize,
    ) -> Type {
        let value = self.infer(argument);
        let Some(input) = called.input(variable) else { return Type::UNKNOWN };
        let value = if called.is_secret(variable) {
            self.add_secret(argument);
            value.hidden()
        } else {
            value
        };

        let first_finding = self.findings.len();
        if value.all_marks().has(Marks::EPHEMERAL) && !input.may_be_ephemeral {
            let place = "a variable without `ephemeral = true`";
            self.fail(
                Certainty::of(&value),
                exposed_value::ephemeral(argument.value_span(), place),
            );
        }
        let passed = self.pass(argument, &value, input);
        if self.findings.len() > first_finding {
            return Type::UNKNOWN;
        }
        let source = argument.word().trim_start_matches("${").trim_end_matches('}');
        if self.context.evaluation == Evaluation::Always
            && !self.is_planning()
            && let Some(name) = source.strip_prefix("var.")
            && let Some(own) = self.declaration(SymbolKind::Variable, &[name])
            && let Some(own) = &mut self.inputs.to_mut()[own.id]
        {
            own.is_secret |= input.is_secret;
            own.forwards.push(Forward { module: Arc::clone(called), variable });
        }
        passed
    }
}
