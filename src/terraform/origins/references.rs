//! Follows a reference to its definition, also into the callers of a module and into the modules that it calls.

use super::expressions::{MAX_DEFINITIONS, Search};
use super::iterators::{collection_of_iterator, loop_around};
use super::{Instance, Origin, ResourceAttribute, Value, Wanted};
use crate::db::Files;
use crate::span::Span;
use crate::terraform::model::{Declaration, Module, Sources, SymbolKind, callers};
use crate::terraform::typing::Interface;

impl Search<'_> {
    /// Follows the reference that starts with the name `root` at a `span`.
    pub(super) fn follow_reference(
        &mut self,
        value: Value<'_>,
        root: &str,
        span: Span,
        wanted: &Wanted,
    ) {
        let Instance { sources, .. } = value.module;
        let module = sources.module;

        if let Some(each) = loop_around(root, span, value.tree) {
            if each.intro.value_var.as_str() != root {
                return self.found.push(Origin::Other);
            }
            return self.follow(value, &each.intro.collection_expr, &wanted.in_element());
        }

        if let Some(for_each) = collection_of_iterator(root, value.attribute, sources) {
            // The keys of a set are its values.
            if wanted.name(0) != "value"
                && !for_each.text(for_each.value_span()).starts_with("toset(")
            {
                return self.found.push(Origin::Other);
            }
            return self.enter(value.module, for_each, &wanted.skipping(1).in_element());
        }

        let step_count = if root == "data" { 2 } else { 1 };
        let address =
            (0..step_count).fold(root.to_owned(), |address, at| address + "." + wanted.name(at));
        let rest = wanted.skipping(step_count);
        let Some(declaration) = module.symbol(&address) else {
            return self.found.push(Origin::Other);
        };

        match declaration.symbol.kind {
            SymbolKind::Local => {
                if let Some(local) = sources.nodes(declaration).last() {
                    self.enter(value.module, local, &rest);
                }
            }
            SymbolKind::Variable => self.follow_variable(value.module, declaration, rest),
            SymbolKind::Module => self.follow_output(value.module, declaration, &rest),
            _ => {
                let directory = module.directory.clone();
                let attribute = ResourceAttribute { directory, address, path: rest.path };
                self.found.push(Origin::Attribute(attribute));
            }
        }
    }

    fn follow_variable(
        &mut self,
        module: Instance<'_>,
        variable: &Declaration,
        mut wanted: Wanted,
    ) {
        let name = variable.symbol.name();
        wanted.keeps_null &= module.sources.argument(variable, "nullable").is_none();
        let wanted = wanted.in_other_module();

        let follow_call = |search: &mut Self, caller: Instance<'_>, call: &Declaration| match caller
            .sources
            .argument(call, name)
        {
            Some(argument) => search.enter(caller, argument, &wanted),
            None => search.enter_argument(module, variable, "default", &wanted),
        };
        if let Some((caller, call)) = module.call {
            return follow_call(self, *caller, call);
        }

        // The user can set it too.
        self.found.push(Origin::Other);
        let directory = &module.sources.module.directory;
        let files = self.files;
        let callers = callers(directory, files);
        if callers.is_empty() {
            self.enter_argument(module, variable, "default", &wanted);
            if wanted.keeps_null && selects_optional(module.sources, name, &wanted, files) {
                self.found.push(Origin::Null);
            }
        }

        for caller in callers.iter().take(MAX_DEFINITIONS.saturating_sub(self.entered)) {
            let caller = files.get::<Module>(caller);
            let sources = Sources::new(&caller, files);
            for call in caller.symbols(SymbolKind::Module) {
                if caller.target(call, files).is_ok_and(|target| target == *directory) {
                    follow_call(self, Instance { sources: &sources, call: None }, call);
                }
            }
        }
    }

    fn follow_output(&mut self, module: Instance<'_>, call: &Declaration, wanted: &Wanted) {
        let called = module.sources.module.called(call, self.files);
        let output =
            called.as_ref().and_then(|called| called.named(SymbolKind::Output, &[wanted.name(0)]));
        let Some((called, output)) = called.as_ref().zip(output) else {
            return self.found.push(Origin::Other);
        };

        let sources = Sources::new(called, self.files);
        let instance = Instance { sources: &sources, call: Some((&module, call)) };
        self.enter_argument(instance, output, "value", &wanted.skipping(1).in_other_module());
    }
}

/// Checks whether the wanted part of a variable is an `optional` attribute without a default.
fn selects_optional(
    sources: &Sources<'_>,
    variable: &str,
    wanted: &Wanted,
    files: Files<'_>,
) -> bool {
    let interface = Interface::of(&sources.module.directory, files);
    let Some(mut of) = interface.variable_type(variable).cloned() else { return false };

    let mut is_optional = false;
    for selected in &wanted.path {
        while of.kind().is_some() {
            of = of.element();
        }
        let fields = of.fields().unwrap_or_default();
        let Some(field) = fields.iter().find(|field| *field.name == selected.name) else {
            return false;
        };
        is_optional = field.default.as_ref().is_some_and(|default| default.is_null());
        of = field.of.clone();
    }
    is_optional
}
