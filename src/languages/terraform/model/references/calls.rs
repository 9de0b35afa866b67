//! References into other modules: the output in `module.network.id`, and the resource in an address such
//! as `module.network.aws_vpc.main`.

use super::expression::ExpressionVisitor;
use super::traversal::{NameRef, TraversalStep};
use super::uses::{CallUse, SymbolMention};
use crate::languages::terraform::model::{
    AddressForm, Place, ReferenceRoot, Symbol, SymbolKind, Usage,
};

impl ExpressionVisitor<'_> {
    /// Records the `steps` that follow `module.NAME`. Returns the first attribute, which names the output,
    /// unless the traversal is an address.
    pub(super) fn add_call(
        &mut self,
        call: NameRef<'_>,
        steps: &[TraversalStep<'_>],
    ) -> Option<Place> {
        let mut names = steps.iter().filter_map(|step| step.attribute());
        if self.usage == Usage::Address {
            self.add_address(call, names);
            return None;
        }

        let selectors = steps.iter().map(|step| step.selector()).collect();
        self.collected.call_uses.push(CallUse::direct(call.place(), selectors, self.usage));
        names.next().map(NameRef::place)
    }

    /// Adds the module calls and the resource in an address such as `module.a.module.b.aws_vpc.main`.
    fn add_address<'s>(&mut self, call: NameRef<'_>, mut names: impl Iterator<Item = NameRef<'s>>) {
        let mut calls = vec![call.text.into()];
        while let Some(first_name) = names.next() {
            let ReferenceRoot { kind, form } = ReferenceRoot::of(first_name.text);
            let type_name = match form {
                AddressForm::Prefixed => None,
                AddressForm::Resource => Some(first_name),
                AddressForm::PrefixedResource => names.next(),
            };
            let Some(name) = names.next() else { return };

            let parts: Vec<&str> = type_name.iter().chain([&name]).map(|part| part.text).collect();
            let symbol = Symbol::new(kind, &parts);
            self.collected.mentions.push(SymbolMention::new(calls.clone(), symbol, name.span));

            // Any names after a resource are its attributes.
            if kind != SymbolKind::Module {
                return;
            }
            calls.push(name.text.into());
        }
    }

    /// Adds the output in `output.NAME` or `run.LABEL.NAME` of a test.
    pub(super) fn add_test_output<'s>(
        &mut self,
        root: &str,
        mut steps: impl Iterator<Item = TraversalStep<'s>>,
    ) {
        if !self.is_in_test {
            return;
        }

        let mut next_name = || match steps.next()? {
            TraversalStep::Attribute(name) | TraversalStep::Key(name) => Some(name),
            TraversalStep::Index | TraversalStep::Splat => None,
        };

        // The source of the module that has the output. For `output.NAME`, `visit_run` fills in the source
        // later, if the enclosing `run` block has a `module` block.
        let source = match root {
            "output" => None,
            "run" => {
                let Some(label) = next_name() else { return };
                Some(self.source_of_run(label.text))
            }
            _ => return,
        };

        if let Some(output) = next_name() {
            let symbol = Symbol::new(SymbolKind::Output, &[output.text]);
            let mention = SymbolMention { source, calls: Vec::new(), symbol, name: output.span };
            self.collected.mentions.push(mention);
        }
    }

    /// Returns the source of the module that the earlier `run` block with a label runs.
    fn source_of_run(&self, label: &str) -> Box<str> {
        match self.collected.runs.iter().find(|run| *run.label == *label) {
            Some(run) => run.source.clone(),
            // Only runs with a `module` block are recorded. All other runs use the module under test.
            None => "./".into(),
        }
    }
}
