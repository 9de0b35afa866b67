//! Calls of modules: the called module and its arguments.

use super::checker::Checker;
use super::context::Evaluation;
use super::cycles::Carrier;
use super::interface::{Forward, Interface};
use crate::messages::exposed_value;
use crate::omission::OmissionKind;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind, has_finite_calls};
use crate::types::{Certainty, Marks};
use std::sync::Arc;

impl<'m> Checker<'m> {
    pub(super) fn declare_call(&mut self, call: &Declaration) {
        let reason = match self.module.target(call, self.files) {
            Ok(directory) if has_finite_calls(&directory, self.files) => {
                return self.graph.set_called(call.id, Interface::of(&directory, self.files));
            }
            Ok(_) => "the calls below the module do not end",
            Err(reason) => reason,
        };
        self.omissions.add(OmissionKind::ModuleCall, reason, [call.symbol.address.to_string()]);
    }

    pub(super) fn check_call(&mut self, call: &Declaration, items: &[Node<'m>]) {
        let called = self.graph.called(call.id).cloned();
        self.check_repetition(items);
        self.check_lifecycle(items);
        for &item in items {
            match &*item.name() {
                "source" | "version" | "providers" | "count" | "for_each" | "lifecycle" => {}
                "depends_on" => self.add_dependencies(item),
                name => {
                    let variable =
                        called.as_ref().and_then(|called| called.find(SymbolKind::Variable, name));
                    self.context.carrier = Carrier::Argument { variable };
                    match called.as_ref().zip(variable) {
                        Some((called, variable)) => self.check_argument(item, called, variable),
                        None => drop(self.infer_unless_literal(item)),
                    }
                    self.context.carrier = Carrier::Whole;
                }
            }
        }
    }

    fn check_argument(&mut self, argument: Node<'m>, called: &Arc<Interface>, variable: usize) {
        let value = self.infer(argument);
        let Some(input) = called.input(variable) else { return };
        let first_finding = self.findings.len();
        if value.all_marks().has(Marks::EPHEMERAL) && !input.may_be_ephemeral {
            let place = "a variable without `ephemeral = true`";
            self.fail(
                Certainty::of(&value),
                exposed_value::ephemeral(argument.value_span(), place),
            );
        }
        self.pass(argument, &value, input);
        let source = argument.word().trim_start_matches("${").trim_end_matches('}');
        if self.context.evaluation == Evaluation::Always
            && self.findings.len() == first_finding
            && let Some(name) = source.strip_prefix("var.")
            && let Some(own) = self.declaration(SymbolKind::Variable, &[name])
            && let Some(own) = &mut self.inputs[own.id]
        {
            own.forwards.push(Forward { module: Arc::clone(called), variable });
        }
    }
}
