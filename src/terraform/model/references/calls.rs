//! References into other modules: the output in `module.network.id`, and the resource in an address such
//! as `module.network.aws_vpc.main`.

use super::expression::{ExpressionVisitor, Step, Word};
use super::uses::{CallUse, Mention, Selector};
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Place, Symbol, SymbolKind, Usage};
use hcl_edit::expr::{Expression, FuncCall};
use hcl_edit::visit::Visit;

/// Returns the argument of `call`, if it calls one of the built-in `functions` with exactly one argument.
pub(super) fn only_argument<'e>(call: &'e FuncCall, functions: &[&str]) -> Option<&'e Expression> {
    let is_wanted = call.name.namespace.is_empty() && functions.contains(&call.name.name.as_str());
    if is_wanted && call.args.len() == 1 { call.args.get(0) } else { None }
}

/// Returns the only argument of `expression`, if it is a call of `function`.
fn argument_of<'e>(function: &str, expression: &'e Expression) -> Option<&'e Expression> {
    only_argument(expression.as_func_call()?, &[function])
}

impl ExpressionVisitor<'_> {
    /// Records the `steps` that follow `module.NAME`. Returns the first attribute, which names the output,
    /// unless the traversal is an address.
    pub(super) fn add_call(&mut self, call: Word<'_>, steps: &[Step<'_>]) -> Option<Place> {
        let mut names = steps.iter().filter_map(|step| step.attribute());
        if self.usage == Usage::Address {
            self.add_address(call, names);
            return None;
        }

        let selectors = steps.iter().map(|step| step.selector()).collect();
        self.found.call_uses.push(CallUse::direct(call.place(), selectors, self.usage));
        names.next().map(Word::place)
    }

    /// Adds the module calls and the resource in an address such as `module.a.module.b.aws_vpc.main`.
    fn add_address<'s>(&mut self, call: Word<'_>, mut names: impl Iterator<Item = Word<'s>>) {
        let mut calls = vec![call.text.into()];
        while let Some(first) = names.next() {
            let (kind, type_name) = match first.text {
                "module" => (SymbolKind::Module, None),
                "data" => (SymbolKind::Data, names.next()),
                "resource" => (SymbolKind::Resource, names.next()),
                _ => (SymbolKind::Resource, Some(first)),
            };
            let Some(last) = names.next() else { return };

            let parts: Vec<&str> = type_name.iter().chain([&last]).map(|part| part.text).collect();
            let symbol = Symbol::new(kind, &parts);
            self.found.mentions.push(Mention {
                source: None,
                calls: calls.clone(),
                symbol,
                name: last.span,
            });
            calls.push(last.text.into());
        }
    }

    /// Adds the output in `output.NAME` or `run.LABEL.NAME` of a test.
    pub(super) fn add_test_output<'s>(
        &mut self,
        root: &str,
        mut steps: impl Iterator<Item = Step<'s>>,
    ) {
        if !self.is_in_test {
            return;
        }

        let mut next_name = || match steps.next()? {
            Step::Attribute(name) | Step::Key(name) => Some(name),
            Step::Index | Step::Splat => None,
        };

        // The source of the module that has the output. `None` is the module of the enclosing `run` block.
        let source = match root {
            "output" => None,
            "run" => {
                let Some(label) = next_name() else { return };
                let run = self.found.runs.iter().find(|run| *run.label == *label.text);
                // Only runs with a `module` block are recorded. The others run the module under test.
                Some(run.map_or("./".into(), |run| run.source.clone()))
            }
            _ => return,
        };

        if let Some(output) = next_name() {
            let symbol = Symbol::new(SymbolKind::Output, &[output.text]);
            self.found.mentions.push(Mention {
                source,
                calls: Vec::new(),
                symbol,
                name: output.span,
            });
        }
    }

    /// Visits a collection of which only the elements or keys are used.
    ///
    /// If it is a module call or a part of its value, returns a [`CallUse`] that selects one element, and is
    /// not recorded yet. In `[for m in module.app : m.id]`, that is `m`, to which the caller appends `.id`.
    pub(super) fn visit_collection(&mut self, collection: &Expression) -> Option<CallUse> {
        let collection = unwrapped(argument_of("values", collection).unwrap_or(collection));
        let first = self.found.call_uses.len();
        self.visit_expr(collection);
        if !self.starts_with_call(collection) {
            return None;
        }

        // Uses in the indexes of a traversal are recorded after that of the traversal itself.
        let used = self.found.call_uses.get_mut(first)?;
        // A trailing splat, as in `module.app[*]`, already selects the elements.
        if !matches!(used.selectors.last(), Some(Selector::Splat)) {
            used.selectors.push(Selector::Element);
        }

        // The collection itself is not passed on, but its elements may be.
        used.escapes = false;
        Some(CallUse { escapes: true, is_direct: false, ..used.clone() })
    }

    /// Checks whether an expression starts with `module`, or with a name that is bound to an element of a
    /// module call.
    fn starts_with_call(&self, expression: &Expression) -> bool {
        let root = expression.as_traversal().map_or(expression, |traversal| &traversal.expr);
        let Some(name) = root.as_variable() else { return false };
        match self.binding(name) {
            Some(binding) => binding.element.is_some(),
            None => name.as_str() == "module",
        }
    }

    /// Visits the start of a traversal that is not a name, as in `values(module.m)[*].id`.
    pub(super) fn visit_traversal_start(&mut self, start: &Expression, steps: &[Step<'_>]) {
        let (collection, steps) = if let Some(collection) = argument_of("one", start) {
            (collection, steps)
        } else if let Some(collection) = argument_of("values", start) {
            // The first step selects the element.
            (collection, steps.get(1..).unwrap_or_default())
        } else {
            return self.visit_expr(start);
        };

        if let Some(mut element) = self.visit_collection(collection) {
            element.selectors.extend(steps.iter().map(|step| step.selector()));
            self.found.call_uses.push(element);
        }
    }
}
