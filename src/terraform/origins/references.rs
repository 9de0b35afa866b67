//! Follows a reference to its definition, also into the callers of a module and into the modules that it calls.

use super::expressions::{MAX_DEFINITIONS, OriginSearch};
use super::iterators::{collection_of_iterator, loop_around};
use super::{EnteredModule, EnteredValue, ResourceAttribute, ValueOrigin, WantedPart};
use crate::db::Files;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, Module, ModuleSources, SymbolKind, callers};
use crate::terraform::typing::ModuleInterface;

impl OriginSearch<'_> {
    /// Follows the reference that starts with the name `root` at a `span`.
    pub(super) fn follow_reference(
        &mut self,
        value: EnteredValue<'_>,
        root: &str,
        span: Span,
        wanted: &WantedPart,
    ) {
        // `[for key, root in collection : root]`
        if let Some(for_expr) = loop_around(root, span, value.tree) {
            if for_expr.intro.value_var.as_str() == root {
                self.follow(value, &for_expr.intro.collection_expr, &wanted.in_element());
            } else {
                self.origins.push(ValueOrigin::Other);
            }
            return;
        }

        // `each.value`, or the iterator of a `dynamic` block. The keys of a set are its values.
        if let Some(for_each) = collection_of_iterator(root, value.attribute, value.module.sources)
        {
            if wanted.name(0) == "value" || is_converted_to_set(for_each) {
                self.enter(value.module, for_each, &wanted.skipping(1).in_element());
            } else {
                self.origins.push(ValueOrigin::Other);
            }
            return;
        }

        self.follow_symbol(value.module, root, wanted);
    }

    /// Follows a reference to a declaration. Its address is `root` with the first wanted names.
    fn follow_symbol(&mut self, module: EnteredModule<'_>, root: &str, wanted: &WantedPart) {
        let (address, wanted) = if root == "data" {
            (format!("data.{}.{}", wanted.name(0), wanted.name(1)), wanted.skipping(2))
        } else {
            (format!("{root}.{}", wanted.name(0)), wanted.skipping(1))
        };

        let sources = module.sources;
        let Some(declaration) = sources.module.symbol(&address) else {
            self.origins.push(ValueOrigin::Other);
            return;
        };

        match declaration.symbol.kind {
            SymbolKind::Local => {
                if let Some(attribute) = sources.nodes(declaration).last() {
                    self.enter(module, attribute, &wanted);
                }
            }
            SymbolKind::Variable => self.follow_variable(module, declaration, wanted),
            SymbolKind::Module => self.follow_output(module, declaration, &wanted),
            _ => self.origins.push(ValueOrigin::Attribute(ResourceAttribute {
                directory: sources.module.directory.clone(),
                address,
                path: wanted.path,
            })),
        }
    }

    /// Follows a variable into the call through which the search has entered its module, or else into all calls.
    fn follow_variable(
        &mut self,
        module: EnteredModule<'_>,
        variable: &Declaration,
        mut wanted: WantedPart,
    ) {
        wanted.keeps_null &= module.sources.argument(variable, "nullable").is_none();
        let wanted = wanted.in_other_module();

        if let Some((caller, call)) = module.call {
            self.follow_argument(*caller, call, module, variable, &wanted);
            return;
        }

        // The user can set the variable too.
        self.origins.push(ValueOrigin::Other);

        let files = self.files;
        let directory = &module.sources.module.directory;
        let callers = callers(directory, files);
        if callers.is_empty() {
            self.enter_argument(module, variable, "default", &wanted);
            if wanted.keeps_null && selects_optional(module.sources, variable, &wanted, files) {
                self.origins.push(ValueOrigin::Null);
            }
        }

        for caller in callers.iter().take(MAX_DEFINITIONS.saturating_sub(self.entered)) {
            let caller = files.get::<Module>(caller);
            let sources = ModuleSources::new(&caller, files);
            let outer = EnteredModule { sources: &sources, call: None };

            for call in caller.symbols(SymbolKind::Module) {
                if caller.target(call, files).is_ok_and(|target| target == *directory) {
                    self.follow_argument(outer, call, module, variable, &wanted);
                }
            }
        }
    }

    /// Follows the argument that a `call` in the `caller` gives to a variable of `module`, or else its default.
    fn follow_argument(
        &mut self,
        caller: EnteredModule<'_>,
        call: &Declaration,
        module: EnteredModule<'_>,
        variable: &Declaration,
        wanted: &WantedPart,
    ) {
        match caller.sources.argument(call, variable.symbol.name()) {
            Some(argument) => self.enter(caller, argument, wanted),
            None => self.enter_argument(module, variable, "default", wanted),
        }
    }

    /// Follows `module.NAME.OUTPUT` into the child module. The first wanted name is the name of the output.
    fn follow_output(
        &mut self,
        module: EnteredModule<'_>,
        call: &Declaration,
        wanted: &WantedPart,
    ) {
        if let Some(called) = module.sources.module.called(call, self.files)
            && let Some(output) = called.named(SymbolKind::Output, &[wanted.name(0)])
        {
            let sources = ModuleSources::new(&called, self.files);
            let child = EnteredModule { sources: &sources, call: Some((&module, call)) };
            self.enter_argument(child, output, "value", &wanted.skipping(1).in_other_module());
        } else {
            self.origins.push(ValueOrigin::Other);
        }
    }
}

/// Checks for `for_each = toset(…)`.
fn is_converted_to_set(for_each: Node<'_>) -> bool {
    let Some(tree) = for_each.tree() else { return false };
    unwrapped(tree.expression())
        .as_func_call()
        .is_some_and(|call| !call.name.is_namespaced() && call.name.name.as_str() == "toset")
}

/// Checks whether the wanted part of a variable is an `optional` attribute without a default.
fn selects_optional(
    sources: &ModuleSources<'_>,
    variable: &Declaration,
    wanted: &WantedPart,
    files: Files<'_>,
) -> bool {
    let interface = ModuleInterface::of(&sources.module.directory, files);
    let Some(mut part_type) = interface.variable_type(variable.symbol.name()).cloned() else {
        return false;
    };

    let mut is_optional = false;
    for selected in &wanted.path {
        // The path has no indexes, so each name applies to the elements of a collection.
        while part_type.kind().is_some() {
            part_type = part_type.element();
        }

        let fields = part_type.fields().unwrap_or_default();
        let Some(field) = fields.iter().find(|field| *field.name == selected.name) else {
            return false;
        };
        is_optional = field.default.as_ref().is_some_and(|default| default.is_null());
        part_type = field.value.clone();
    }
    is_optional
}
