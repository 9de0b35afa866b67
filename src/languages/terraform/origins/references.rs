//! Follows a reference to its definition, also into the callers of a module and into the modules that it calls.

use super::expressions::{MAX_ATTRIBUTES, OriginSearch};
use super::iterators::{LoopVariable, find_for_each, find_loop_variable};
use super::{
    EnteredModule, EnteredValue, ModuleCaller, ResourceAttribute, ValueOrigin, WantedPart,
};
use crate::db::Files;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, ReferencedAddress, SymbolKind, callers,
};
use crate::languages::terraform::typing::ModuleInterface;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::{builtin_call, unwrapped};

impl OriginSearch<'_> {
    /// Follows the reference that starts with the name `root` at a `span`.
    pub(super) fn follow_reference(
        &mut self,
        value: EnteredValue<'_>,
        root: &str,
        span: Span,
        wanted: &WantedPart,
    ) {
        // In `[for key, element in collection : …]`, only `element` comes from the collection.
        match value.may_be_in_loop.then(|| find_loop_variable(root, span, value.tree)).flatten() {
            Some(LoopVariable::Element(collection)) => {
                return self.follow(value, &collection, &wanted.for_elements());
            }
            Some(LoopVariable::Key) => return self.add(ValueOrigin::Other),
            None => {}
        }

        // `each.value`, or the iterator of a `dynamic` block. The keys of a set are its values.
        if let Some(for_each) = find_for_each(root, value.attribute, value.module.sources) {
            if wanted.name_at(0) == "value" || is_converted_to_set(for_each) {
                self.enter(value.module, for_each, &wanted.skip_names(1).for_elements());
            } else {
                self.add(ValueOrigin::Other);
            }
            return;
        }

        if root == "self" {
            self.follow_self(value, wanted);
        } else {
            self.follow_symbol(value.module, root, wanted);
        }
    }

    /// Follows `self` to the resource around the attribute.
    fn follow_self(&mut self, value: EnteredValue<'_>, wanted: &WantedPart) {
        let (module, attribute) = (value.module.sources.module, value.attribute);
        let resource = module.declarations.iter().find(|declaration| {
            declaration.file == attribute.file && declaration.span.covers(attribute.extent())
        });

        self.add(resource.map_or(ValueOrigin::Other, |resource| {
            ValueOrigin::Attribute(ResourceAttribute {
                directory: module.directory.clone(),
                address: resource.symbol.address.to_string(),
                path: wanted.path.clone(),
            })
        }));
    }

    /// Follows a reference to a declaration. Its address is `root` with the first wanted names.
    fn follow_symbol(&mut self, module: EnteredModule<'_>, root: &str, wanted: &WantedPart) {
        let sources = module.sources;
        let address = ReferencedAddress::read(root, |step| Some(wanted.name_at(step)));
        let declaration = address.and_then(|address| sources.module.referenced(address));
        let (Some(address), Some(declaration)) = (address, declaration) else {
            self.add(ValueOrigin::Other);
            return;
        };
        let wanted = wanted.skip_names(address.step_count);

        match declaration.symbol.kind {
            SymbolKind::Local => {
                if let Some(attribute) = sources.nodes(declaration).last() {
                    self.enter(module, attribute, &wanted);
                }
            }
            SymbolKind::Variable => self.follow_variable(module, declaration, wanted),
            SymbolKind::Module => self.follow_output(module, declaration, &wanted),
            _ => self.add(ValueOrigin::Attribute(ResourceAttribute {
                directory: sources.module.directory.clone(),
                address: declaration.symbol.address.to_string(),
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
        // The argument is usually `nullable = false`, which replaces `null` with the default.
        if module.sources.argument(variable, "nullable").is_some() {
            wanted.keeps_null = false;
        }
        let wanted = wanted.cross_module_boundary();

        match module.caller {
            ModuleCaller::Call { parent, call } => {
                self.follow_argument(*parent, call, module, variable, &wanted);
            }
            ModuleCaller::Any => self.follow_all_calls(module, variable, &wanted),
            ModuleCaller::Ignored => self.add(ValueOrigin::Other),
        }
    }

    /// Follows a variable into every call of its module in the repository.
    fn follow_all_calls(
        &mut self,
        module: EnteredModule<'_>,
        variable: &Declaration,
        wanted: &WantedPart,
    ) {
        // The user can set the variable too.
        self.add(ValueOrigin::Other);
        if self.has_answer {
            return;
        }

        let files = self.files;
        let directory = &module.sources.module.directory;
        let caller_directories = callers(directory, files);

        // Without a caller, the only values that are written in the code are the defaults.
        if caller_directories.is_empty() {
            self.enter_argument(module, variable, "default", wanted);
            if wanted.keeps_null && selects_optional(module.sources, variable, wanted, files) {
                self.add(ValueOrigin::Null);
            }
            return;
        }

        let attributes_left = MAX_ATTRIBUTES.saturating_sub(self.entered_count);
        for caller_directory in caller_directories.iter().take(attributes_left) {
            let caller = files.get::<Module>(caller_directory);
            let sources = ModuleSources::new(&caller, files);
            let parent = EnteredModule { sources: &sources, caller: ModuleCaller::Any };

            for call in caller.symbols(SymbolKind::Module) {
                if caller.call_directory(call, files).is_ok_and(|target| target == *directory) {
                    self.follow_argument(parent, call, module, variable, wanted);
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
        if let Some(child_module) = module.sources.module.child_module_of(call, self.files)
            && let Some(output) =
                child_module.find_by_names(SymbolKind::Output, &[wanted.name_at(0)])
        {
            let sources = ModuleSources::new(&child_module, self.files);
            let caller = ModuleCaller::Call { parent: &module, call };
            let child = EnteredModule { sources: &sources, caller };
            self.enter_argument(
                child,
                output,
                "value",
                &wanted.skip_names(1).cross_module_boundary(),
            );
        } else {
            self.add(ValueOrigin::Other);
        }
    }
}

/// Checks for `for_each = toset(…)`.
fn is_converted_to_set(for_each: Node<'_>) -> bool {
    let Some(tree) = for_each.tree() else { return false };
    builtin_call(unwrapped(tree.expression()), "toset").is_some()
}

/// Checks whether the wanted part of a variable is an `optional` attribute without a default, as `id` is in
/// `type = object({ id = optional(string) })`.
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
