//! The resources of a module whose identity the caller decides through variables.
//!
//! ```hcl
//! resource "aws_cloudwatch_log_group" "main" {
//!   name = "/apps/${var.name}" # two calls with the same `name` manage the same log group
//! }
//! ```
//!
//! The *identity* of a resource consists of the arguments that tell its object from other objects of its type. The
//! *key* of an argument is a form of its value that can be compared between two calls.

use super::identity::ResourceIdentity;
use crate::db::{Derived, Files};
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{Declaration, Module, ModuleSources, SymbolKind};
use crate::languages::terraform::pass::{
    ArgumentKey, ModuleContext, ScenarioInstance, may_be_random,
};
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::Node;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Maximum number of [`NamedResources`] of a module. The calls are compared once for each.
const MAX_RESOURCES: usize = 16;

/// A resource without `count` or `for_each`, whose identity only depends on the variables of its module.
pub(super) struct NamedResource {
    pub(super) address: String,
    /// The file that defines the resource.
    pub(super) path: PathBuf,
    pub(super) header: Span,
    /// The names of all variables that the identity depends on.
    pub(super) variables: BTreeSet<String>,
    /// The variables that need a value, since the cloud would choose a name otherwise.
    name_variables: Vec<NameVariable>,
}

/// A variable that is the whole name of an object, as in `name = var.name`. If it is `null`, the cloud chooses
/// the name.
struct NameVariable {
    name: String,
    /// Whether its default is neither `null` nor empty.
    has_default_name: bool,
}

impl NameVariable {
    /// Returns the variable that is the whole value of an argument, if there is one.
    fn of(argument: Node<'_>, module: &Module, typing: &Typing) -> Option<Self> {
        let tree = argument.document().template_tree(argument.value()?)?;
        let ["var", name] = plain_reference(tree.expression())?[..] else { return None };
        let variable = module.find_by_names(SymbolKind::Variable, &[name])?;

        Some(Self {
            name: variable.symbol.name().to_owned(),
            has_default_name: typing.default_of(variable).is_some_and(Type::is_never_empty),
        })
    }

    /// Checks whether the variable certainly has a name in a `call`, from an argument or from its default.
    fn has_name_in(&self, call: &ScenarioInstance<'_>, context: &ModuleContext<'_>) -> bool {
        if context.argument(call.declaration, &self.name).is_none() {
            return self.has_default_name;
        }
        context.argument_key(call, &self.name).is_some_and(|key| key != ArgumentKey::Unset)
    }
}

/// The [`NamedResource`]s of the module in a directory. If several resources depend on the same variables, only
/// the first is kept.
pub(super) struct NamedResources {
    pub(super) resources: Vec<NamedResource>,
}

impl Derived for NamedResources {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        // A provider of the module itself can have other settings in each call.
        if may_configure_provider(&module) {
            return Self { resources: Vec::new() };
        }

        let typing = files.get::<Typing>(directory);
        let sources = ModuleSources::new(&module, files);

        let mut resources: Vec<NamedResource> = Vec::new();
        for declaration in module.symbols(SymbolKind::Resource) {
            if resources.len() == MAX_RESOURCES {
                break;
            }
            if let Some(resource) = NamedResource::new(declaration, &typing, &sources)
                && resources.iter().all(|earlier| earlier.variables != resource.variables)
            {
                resources.push(resource);
            }
        }
        Self { resources }
    }
}

impl NamedResource {
    /// Returns `None` unless two calls with the same arguments certainly manage the same object with this resource.
    fn new(resource: &Declaration, typing: &Typing, sources: &ModuleSources<'_>) -> Option<Self> {
        let module = sources.module;
        if resource.repetition.is_some() || !module.is_reliable(resource) {
            return None;
        }

        let identity = ResourceIdentity::of(resource, typing)?;
        let items = sources.items(resource);
        let find_item = |name: &str| items.iter().copied().find(|item| item.is(name));

        // With OpenTofu's `enabled`, the resource may not exist in both calls.
        if find_item("lifecycle").is_some_and(|block| block.attribute("enabled").is_some()) {
            return None;
        }

        let mut name_variables = Vec::new();
        for name in &identity.names {
            let argument = find_item(name)?;
            if !typing.value_of(argument).is_never_empty() {
                name_variables.push(NameVariable::of(argument, module, typing)?);
            }
        }

        let mut variables = BTreeSet::new();
        for name in identity.names.iter().chain(&identity.scopes) {
            if let Some(argument) = find_item(name) {
                variables.extend(deciding_variables(argument, resource, typing, sources)?);
            }
        }

        Some(Self {
            address: resource.symbol.address.to_string(),
            path: module.files[resource.file].path.clone(),
            header: resource.header,
            variables,
            name_variables,
        })
    }

    /// Returns the arguments of a call that decide the identity, unless the cloud chooses the name.
    pub(super) fn keys_in(
        &self,
        call: &ScenarioInstance<'_>,
        context: &ModuleContext<'_>,
    ) -> Option<Vec<ArgumentKey>> {
        if !self.name_variables.iter().all(|variable| variable.has_name_in(call, context)) {
            return None;
        }

        // Calls with different `providers` can be for different accounts or regions.
        let mut keys = vec![context.argument_key(call, "providers")?];
        for variable in &self.variables {
            let key = context.argument_key(call, variable)?;
            // `name = null` and `name = ""` compare like a missing argument. But only a missing argument gets the
            // default of the variable, so the values may differ.
            if key == ArgumentKey::Unset && context.argument(call.declaration, variable).is_some() {
                return None;
            }
            keys.push(key);
        }
        Some(keys)
    }
}

/// Checks whether a module may have a `provider` block with settings.
fn may_configure_provider(module: &Module) -> bool {
    let mut providers = module.declarations.iter().filter_map(|block| block.provider());
    module.may_hide(&["provider"]) || providers.any(|provider| provider.has_settings)
}

/// Returns the variables that an argument of `resource` depends on, or `None` if its value can differ between
/// two calls for any other reason.
fn deciding_variables(
    argument: Node<'_>,
    resource: &Declaration,
    typing: &Typing,
    sources: &ModuleSources<'_>,
) -> Option<Vec<String>> {
    if may_be_random(argument) {
        return None;
    }

    let interface = &typing.interface;
    let mut variables = Vec::new();
    for dependency in interface.declarations_at(resource, argument.file, argument.value_span()) {
        match dependency.symbol.kind {
            SymbolKind::Variable => variables.push(dependency.symbol.name().to_owned()),
            SymbolKind::Local if !sources.nodes(dependency).any(may_be_random) => {}
            // A data source without arguments, such as `aws_region`, describes the provider.
            SymbolKind::Data if sources.items(dependency).is_empty() => {}
            _ => return None,
        }
    }
    Some(variables)
}
