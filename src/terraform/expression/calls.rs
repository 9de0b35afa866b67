//! Names of other modules in expressions: the outputs that are selected from module calls, and the
//! rest of addresses.

use super::{References, Step};
use crate::terraform::connections::{CallUse, Mention, Selector};
use crate::terraform::{Place, Role, Symbol, SymbolKind, Usage};
use hcl_edit::expr::{Expression, FuncCall};
use hcl_edit::visit::Visit;

/// Returns the only argument of a call of one of these functions.
pub(super) fn argument<'e>(call: &'e FuncCall, names: &[&str]) -> Option<&'e Expression> {
    let is_wanted = call.name.namespace.is_empty() && names.contains(&call.name.name.as_str());
    call.args.get(0).filter(|_| is_wanted && call.args.len() == 1)
}

/// Returns the argument of a call of `function`, if `expr` is one.
fn inside<'e>(expr: &'e Expression, function: &str) -> Option<&'e Expression> {
    argument(expr.as_func_call()?, &[function])
}

impl References<'_> {
    /// Adds what follows the address of a module call. Returns the first attribute.
    pub(super) fn add_call(&mut self, call: Place, steps: &[Step<'_>]) -> Option<Place> {
        let names = steps.iter().filter_map(|step| match step {
            Step::Attribute(name, span) => Some(Place { name: (*name).into(), span: *span }),
            _ => None,
        });
        if self.usage == Usage::Address {
            self.add_address(call, names);
            return None;
        }
        let selectors = steps.iter().map(|step| step.selector()).collect();
        let found = CallUse {
            call,
            selectors,
            usage: self.usage,
            escapes: true,
            is_direct: true,
            is_dependency: false,
        };
        self.connections.uses.push(found);
        names.into_iter().next()
    }

    /// Adds the module calls and the resource in an address such as `module.a.module.b.t.n`.
    fn add_address(&mut self, call: Place, mut names: impl Iterator<Item = Place>) {
        let mut calls = vec![call.name];
        while let Some(first) = names.next() {
            let (kind, type_name) = match &*first.name {
                "module" => (SymbolKind::Module, None),
                "data" => (SymbolKind::Data, names.next()),
                "resource" => (SymbolKind::Resource, names.next()),
                _ => (SymbolKind::Resource, Some(first)),
            };
            let Some(last) = names.next() else { return };
            let parts: Vec<&str> =
                type_name.iter().chain([&last]).map(|part| &*part.name).collect();
            let symbol = Symbol::new(kind, &parts);
            let mention = Mention { source: None, calls: calls.clone(), symbol, name: last.span };
            self.connections.mentions.push(mention);
            calls.push(last.name);
        }
    }

    /// Adds the output in `output.NAME` or `run.LABEL.NAME` of a test.
    pub(super) fn add_test_output<'s>(
        &mut self,
        root: &str,
        mut steps: impl Iterator<Item = Step<'s>>,
    ) {
        let mut next = || match steps.next()? {
            Step::Attribute(name, span) | Step::Key(name, span) => Some((name, span)),
            Step::Index | Step::Splat => None,
        };
        let source = match root {
            _ if self.index.role != Role::Test => return,
            "output" => None,
            "run" => {
                let Some((label, _)) = next() else { return };
                let run = self.connections.runs.iter().find(|run| *run.0 == *label);
                Some(run.map_or("./".into(), |run| run.1.clone()))
            }
            _ => return,
        };
        if let Some((output, name)) = next() {
            let symbol = Symbol::new(SymbolKind::Output, &[output]);
            self.connections.mentions.push(Mention { source, calls: Vec::new(), symbol, name });
        }
    }

    /// Visits a collection of which only the elements or keys are used. Returns its elements if they
    /// are part of the value of a module call.
    pub(in crate::terraform) fn elements_of(&mut self, collection: &Expression) -> Option<CallUse> {
        let collection = inside(collection, "values").unwrap_or(collection);
        let first = self.connections.uses.len();
        self.visit_expr(collection);
        let root = collection.as_traversal().map_or(collection, |traversal| &traversal.expr);
        let is_call = |name: &str| match self.bound.iter().rfind(|binding| binding.name == name) {
            Some(binding) => binding.element.is_some(),
            None => name == "module",
        };
        root.as_variable().filter(|name| is_call(name))?;
        let found = self.connections.uses.get_mut(first)?;
        if !matches!(found.selectors.last(), Some(Selector::Splat)) {
            found.selectors.push(Selector::Element);
        }
        found.escapes = false;
        Some(CallUse { escapes: true, is_direct: false, ..found.clone() })
    }

    /// Visits the start of a traversal that is not a name, as in `values(module.m)[*].id`.
    pub(super) fn select_from(&mut self, start: &Expression, steps: &[Step<'_>]) {
        let (collection, skipped) = match (inside(start, "one"), inside(start, "values")) {
            (Some(collection), _) => (collection, 0),
            (_, Some(collection)) => (collection, 1),
            _ => return self.visit_expr(start),
        };
        if let Some(mut element) = self.elements_of(collection) {
            element.selectors.extend(steps.iter().skip(skipped).map(|step| step.selector()));
            self.connections.uses.push(element);
        }
    }
}
