//! Two calls of a local module that give one of its resources the same identity.
//!
//! ```hcl
//! module "web" {
//!   source = "./service" # has a log group with `name = "/apps/${var.name}"`
//!   name   = "shop"
//! }
//!
//! module "worker" {
//!   source = "./service"
//!   name   = "shop"
//! }
//! ```

use super::identity::ResourceIdentity;
use super::{NAME, may_have_several_instances};
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::identifiers::plain_reference;
use crate::terraform::model::{Declaration, Module, ModuleSources, SymbolKind};
use crate::terraform::pass::{
    ArgumentKey, EqualPair, ModuleContext, ScenarioInstance, may_be_random,
};
use crate::terraform::typing::Typing;
use crate::text::listed;
use crate::types::Type;
use foldhash::HashSet;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Maximum number of [`NamedResources`] of a module. The calls are compared once for each.
const MAX_RESOURCES: usize = 16;

pub(super) fn check(context: &ModuleContext<'_>) {
    // A call is reported once, even if it duplicates several resources.
    let mut reported_calls = HashSet::default();

    for (directory, calls) in &local_calls(context) {
        if !may_have_several_instances(calls) {
            continue;
        }

        let NamedResources(resources) = &*context.files().get(directory);
        for resource in resources {
            for pair in context.equal_pairs(calls, |call| resource.keys_in(call, context)) {
                if reported_calls.insert(pair.second.declaration.id) {
                    report(&pair, resource, context);
                }
            }
        }
    }
}

/// Returns the calls of local modules by their directories.
fn local_calls<'a>(context: &ModuleContext<'a>) -> IndexMap<&'a Path, Vec<&'a Declaration>> {
    let module = context.module;
    let mut by_directory: IndexMap<&Path, Vec<&Declaration>> = IndexMap::new();
    for call in module.symbols(SymbolKind::Module).filter(|call| module.is_reliable(call)) {
        if call.source().is_some_and(|source| source.local_path().is_some())
            && let Some(called) = context.interface().called(call)
        {
            by_directory.entry(called.directory()).or_default().push(call);
        }
    }
    by_directory
}

/// A resource without `count` or `for_each`, whose identity only depends on the variables of its module.
struct NamedResource {
    address: String,
    /// The file that defines the resource.
    path: PathBuf,
    header: Span,
    /// The names of all variables that the identity depends on.
    variables: BTreeSet<String>,
    name_variables: Vec<NameVariable>,
}

/// A variable that is the whole name of an object, as in `name = var.name`. If it is `null`, the cloud chooses
/// the name.
struct NameVariable {
    name: String,
    /// Whether its default is neither `null` nor empty.
    has_default_name: bool,
}

/// The [`NamedResource`]s of the module in a directory. If several resources depend on the same variables, only
/// the first is kept.
struct NamedResources(Vec<NamedResource>);

impl Derived for NamedResources {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        // A provider of the module itself can have other settings in each call.
        if may_configure_provider(&module) {
            return Self(Vec::new());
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
        Self(resources)
    }
}

impl NamedResource {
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
            if typing.value_of(argument).is_never_empty() {
                continue;
            }

            let variable = whole_variable(argument, module)?;
            name_variables.push(NameVariable {
                name: variable.symbol.name().to_owned(),
                has_default_name: typing.default_of(variable).is_some_and(Type::is_never_empty),
            });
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
    fn keys_in(
        &self,
        call: &ScenarioInstance<'_>,
        context: &ModuleContext<'_>,
    ) -> Option<Vec<ArgumentKey>> {
        let is_written = |variable: &str| context.argument(call.declaration, variable).is_some();

        for variable in &self.name_variables {
            let has_name = if is_written(&variable.name) {
                context.argument_key(call, &variable.name)? != ArgumentKey::Unset
            } else {
                variable.has_default_name
            };
            if !has_name {
                return None;
            }
        }

        let mut keys = vec![context.argument_key(call, "providers")?];
        for variable in &self.variables {
            let key = context.argument_key(call, variable)?;
            // An argument that is `null` or empty has the key of a missing argument, but not its default.
            if key == ArgumentKey::Unset && is_written(variable) {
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

/// Returns the variable that is the whole value of an argument, as in `name = var.name`.
fn whole_variable<'m>(argument: Node<'_>, module: &'m Module) -> Option<&'m Declaration> {
    let tree = argument.document().template_tree(argument.value()?)?;
    let ["var", name] = plain_reference(tree.expression())?[..] else { return None };
    module.named(SymbolKind::Variable, &[name])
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

fn report(pair: &EqualPair<'_>, resource: &NamedResource, context: &ModuleContext<'_>) {
    let first = pair.first.declaration;
    let second = pair.second.declaration;
    let address = &resource.address;

    let diagnostic = if first.id == second.id {
        let message = format!("several instances of this call manage the same `{address}`");
        Diagnostic::new(NAME, second.header, message)
    } else {
        let message =
            format!("this call manages the same `{address}` as `{}`", first.symbol.address);
        Diagnostic::new(NAME, second.header, message)
            .related_at(context.location(first.file, first.header, second.file), "the other call")
    };

    let variables = Vec::from_iter(&resource.variables);
    let help = if variables.is_empty() {
        "make the name of the resource depend on a variable".to_owned()
    } else {
        format!("pass different values for {}", listed(&variables, "or"))
    };
    let diagnostic = diagnostic
        .related_in(context.files().get(&resource.path), resource.header, "the resource")
        .help(help);
    context.report_in(pair.second.id, second.file, diagnostic);
}
