//! Two calls of a local module that give one of its resources the same identity.

use super::identity::Identity;
use super::{NAME, may_be_several};
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::identifiers::plain_reference;
use crate::terraform::model::{Declaration, Module, Sources, SymbolKind};
use crate::terraform::pass::{ArgumentKey, EqualPair, Instance, ModuleContext, may_be_random};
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
    let mut reported = HashSet::default();
    for (directory, calls) in local_calls(context).iter().filter(|(_, calls)| may_be_several(calls))
    {
        for resource in &context.files().get::<NamedResources>(directory).0 {
            for pair in context.equal_pairs(calls, |call| resource.keys_in(call, context)) {
                if reported.insert(pair.second.declaration.id) {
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
    path: PathBuf,
    header: Span,
    variables: BTreeSet<String>,
    /// The variables that are a whole name, each with whether its default can be one. With `null` for such
    /// a variable, the cloud chooses the name.
    name_variables: Vec<(String, bool)>,
}

/// The [`NamedResource`]s of the module in a directory. Of those with the same variables, only the first is kept.
struct NamedResources(Vec<NamedResource>);

impl Derived for NamedResources {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        // A provider of the module itself can have other settings in each call.
        let is_configured =
            |block: &Declaration| block.provider().is_some_and(|it| it.has_settings);
        if module.may_hide(&["provider"]) || module.declarations.iter().any(is_configured) {
            return Self(Vec::new());
        }

        let typing = files.get::<Typing>(directory);
        let sources = Sources::new(&module, files);

        let mut found: Vec<NamedResource> = Vec::new();
        for resource in module.symbols(SymbolKind::Resource) {
            if found.len() < MAX_RESOURCES
                && let Some(named) = NamedResource::new(resource, &typing, &sources)
                && found.iter().all(|earlier| earlier.variables != named.variables)
            {
                found.push(named);
            }
        }
        Self(found)
    }
}

impl NamedResource {
    fn new(resource: &Declaration, typing: &Typing, sources: &Sources<'_>) -> Option<Self> {
        let module = sources.module;
        if resource.repetition.is_some() || !module.is_reliable(resource) {
            return None;
        }

        let identity = Identity::of(resource, typing)?;
        let items = sources.items(resource);
        let argument = |name: &str| items.iter().copied().find(|item| item.is(name));
        if argument("lifecycle").is_some_and(|lifecycle| lifecycle.attribute("enabled").is_some()) {
            return None;
        }

        let mut name_variables = Vec::new();
        for name in &identity.names {
            let name = argument(name)?;
            if !typing.value_of(name).is_never_empty() {
                let variable = whole_variable(name, module)?;
                let has_default = typing.default_of(variable).is_some_and(Type::is_never_empty);
                name_variables.push((variable.symbol.name().to_owned(), has_default));
            }
        }

        let mut variables = BTreeSet::new();
        for part in identity.names.iter().chain(&identity.scopes).filter_map(|name| argument(name))
        {
            variables.extend(only_variables(part, resource, typing, sources)?);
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
        call: &Instance<'_>,
        context: &ModuleContext<'_>,
    ) -> Option<Vec<ArgumentKey>> {
        for (variable, has_default) in &self.name_variables {
            let is_set = match context.argument(call.declaration, variable) {
                Some(_) => context.argument_key(call, variable)? != ArgumentKey::Unset,
                None => *has_default,
            };
            if !is_set {
                return None;
            }
        }

        let mut keys = vec![context.argument_key(call, "providers")?];
        for variable in &self.variables {
            // An argument that is `null` or empty is not the same as the default.
            match (
                context.argument_key(call, variable)?,
                context.argument(call.declaration, variable),
            ) {
                (ArgumentKey::Unset, Some(_)) => return None,
                (key, _) => keys.push(key),
            }
        }
        Some(keys)
    }
}

/// Returns the variable that is the whole value of an argument, as in `name = var.name`.
fn whole_variable<'m>(argument: Node<'_>, module: &'m Module) -> Option<&'m Declaration> {
    let tree = argument.document().template_tree(argument.value()?)?;
    let ["var", name] = plain_reference(tree.expression())?[..] else { return None };
    module.named(SymbolKind::Variable, &[name])
}

/// Returns the variables that an argument of `resource` depends on, or `None` if its value can differ between
/// two calls for any other reason.
fn only_variables(
    argument: Node<'_>,
    resource: &Declaration,
    typing: &Typing,
    sources: &Sources<'_>,
) -> Option<Vec<String>> {
    if may_be_random(argument) {
        return None;
    }

    let interface = &typing.interface;
    let mut variables = Vec::new();
    for used in interface.declarations_at(resource, argument.file, argument.value_span()) {
        match used.symbol.kind {
            SymbolKind::Variable => variables.push(used.symbol.name().to_owned()),
            SymbolKind::Local if !sources.nodes(used).any(may_be_random) => {}
            // A data source without arguments, such as `aws_region`, describes the provider.
            SymbolKind::Data if sources.items(used).is_empty() => {}
            _ => return None,
        }
    }
    Some(variables)
}

fn report(pair: &EqualPair<'_>, resource: &NamedResource, context: &ModuleContext<'_>) {
    let (first, second) = (pair.first.declaration, pair.second.declaration);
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
