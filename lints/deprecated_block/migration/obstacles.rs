//! What else in a module can make the result of a migration differ.

use super::Setting;
use super::order::Dependents;
use crate::db::Files;
use crate::providers::migrations::{Companion, Destination, NeededBy};
use crate::syntax::comments::without_comments;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{
    Absence, Module, Reference, SymbolKind, Usage, callers, local_calls, reachable,
};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::Locks;
use crate::text::find_word;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::{Expression, TraversalOperator};

/// The arguments in which a reference is not a use of the attributes of the resource.
const ADDRESS_LISTS: [&str; 2] = ["depends_on", "replace_triggered_by"];

/// The search for obstacles in one module. It remembers what several settings need.
pub(super) struct Obstacles<'a> {
    context: &'a ModuleContext<'a>,
    /// The references to resources by their addresses, each after the index of its file.
    references: HashMap<&'a str, Vec<(usize, &'a Reference)>>,
    /// By the type of the companions.
    links: HashMap<&'static str, Links>,
    /// Whether anything in or next to the module selects an attribute with this name.
    selected: HashMap<&'static str, bool>,
    /// By the address of the provider.
    oldest_majors: HashMap<String, Option<u64>>,
    dependents: Dependents<'a>,
}

impl<'a> Obstacles<'a> {
    pub(super) fn new(context: &'a ModuleContext<'a>) -> Self {
        let mut references: HashMap<_, Vec<_>> = HashMap::default();
        for (file, reference) in context.references().all() {
            if reference.symbol.kind == SymbolKind::Resource {
                references.entry(&*reference.symbol.address).or_default().push((file, reference));
            }
        }
        Self {
            context,
            references,
            links: HashMap::default(),
            selected: HashMap::default(),
            oldest_majors: HashMap::default(),
            dependents: Dependents::new(context),
        }
    }

    pub(super) fn prevent(&mut self, setting: &Setting<'_>) -> bool {
        let Setting { migration, resource, block, .. } = *setting;
        let name = migration.setting.name;
        let mut dynamic_blocks = block.items().iter().flat_map(Node::dynamic_blocks);
        let is_beside = |other: &str| other == name || migration.not_beside.contains(&other);
        !resource.overrides.is_empty()
            || !resource.alternatives.is_empty()
            // A part of the module that cannot be read mentions the resource.
            || self.context.module.absence(resource.symbol.name()) == Absence::Unlikely
            || dynamic_blocks.any(|dynamic| is_beside(&dynamic.label.text))
            || migration.not_beside.iter().any(|other| block.items().find(other).is_some())
            || is_ignored(block, name)
            || self.allows_older_provider(setting)
            || self.has_companion(setting)
            || self.is_named_by_user(setting)
            || self.dependents.may_need(setting)
            || [name].iter().chain(migration.derived).any(|name| self.may_be_read(setting, name))
    }

    /// Checks whether the module, or one that calls it, is meant for versions of the provider that lack the
    /// replacement.
    fn allows_older_provider(&mut self, setting: &Setting<'_>) -> bool {
        let module = self.context.module;
        let files = self.context.files();
        let address =
            module.requirements.address(setting.resource.provider_name().unwrap_or_default());

        let find = || oldest_major(module, &address, files);
        let oldest = *self.oldest_majors.entry(address.clone()).or_insert_with(find);
        oldest.is_some_and(|oldest| oldest < setting.migration.since)
    }

    /// Checks whether the name of the new resource is taken, or another one may have its job.
    fn has_companion(&mut self, setting: &Setting<'_>) -> bool {
        let (Destination::Resource(companion) | Destination::Nowhere(companion)) =
            setting.migration.destination
        else {
            return false;
        };
        let context = self.context;
        let address = format!("{}.{}", companion.resource_type, setting.resource.symbol.name());
        let mut types = [&companion.resource_type].into_iter().chain(setting.migration.not_with);
        context.module.symbol(&address).is_some()
            || self.references.contains_key(&*address)
            || types.any(|resource_type| {
                self.may_be_linked(setting, Companion { resource_type, ..companion })
            })
    }

    /// Checks whether a resource that needs the setting may be for this resource without referring to it.
    fn is_named_by_user(&mut self, setting: &Setting<'_>) -> bool {
        let (NeededBy::Some { types, .. }, Destination::Resource(companion)) =
            (setting.migration.needed_by, setting.migration.destination)
        else {
            return false;
        };
        types.iter().any(|resource_type| {
            self.may_be_linked(setting, Companion { resource_type, ..companion })
        })
    }

    /// Checks whether a resource of the type of `companion` may belong to the resource of `setting`.
    fn may_be_linked(&mut self, setting: &Setting<'_>, companion: Companion) -> bool {
        let find = || Links::of(companion, self.context);
        let links = self.links.entry(companion.resource_type).or_insert_with(find);
        links.may_include(setting, companion.link)
    }

    /// Checks whether an expression may read the attribute `name` of the resource.
    fn may_be_read(&mut self, setting: &Setting<'_>, name: &'static str) -> bool {
        let context = self.context;
        let own_code = without_comments(setting.block.text(setting.block.extent()));
        let mut references =
            self.references.get(&*setting.resource.symbol.address).into_iter().flatten();
        find_word(&own_code, &format!("self.{name}")).is_some()
            || references.any(|&(file, reference)| {
                match selected_attribute(
                    &context.sources().text(file)[reference.span.end as usize..],
                ) {
                    Some(attribute) => attribute == name,
                    // The whole resource is passed on.
                    None => {
                        *self
                            .selected
                            .entry(name)
                            .or_insert_with(|| is_selected_nearby(name, context))
                            && !is_address(file, reference, context)
                    }
                }
            })
    }
}

/// Returns the oldest major version of a provider that a module or any of its callers asks for.
fn oldest_major(module: &Module, address: &str, files: Files<'_>) -> Option<u64> {
    let asked_by = |user: &Module| {
        let locks = files.get::<Locks>(&user.directory);
        match locks.providers.iter().find(|lock| lock.address == address) {
            Some(lock) => Some(lock.version.major),
            None => user.requirements.oldest(address).map(|version| version.major),
        }
    };

    // No caller can use a version that the module itself excludes.
    asked_by(module).or_else(|| {
        let users = reachable(&module.directory, |directory| callers(directory, files));
        users.iter().filter_map(|user| asked_by(&files.get(user))).min()
    })
}

fn is_ignored(resource: Node<'_>, name: &str) -> bool {
    let lifecycles = resource.items().blocks("lifecycle", 0);
    lifecycles.filter_map(|lifecycle| lifecycle.attribute("ignore_changes")).any(|ignored| {
        let written = &without_comments(ignored.text(ignored.value_span()));
        written.contains('*') || [name, "all"].iter().any(|word| find_word(written, word).is_some())
    })
}

/// Returns the attribute that the text after the address of a resource selects, after a simple key.
fn selected_attribute(after: &str) -> Option<&str> {
    let after_key = match after.strip_prefix('[') {
        Some(key) => key.split_once(']').filter(|(key, _)| !key.contains('['))?.1,
        None => after,
    };
    let is_in_name = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let rest = after_key.strip_prefix('.')?;
    let name = &rest[..rest.find(|c| !is_in_name(c)).unwrap_or(rest.len())];
    if name.starts_with(char::is_alphabetic) {
        return Some(name);
    }
    // An index or a splat in the old syntax.
    selected_attribute(rest.get(name.len().max(1)..)?)
}

fn is_address(file: usize, reference: &Reference, context: &ModuleContext<'_>) -> bool {
    let document = context.sources().valid_document(file);
    let around =
        document.and_then(|document| document.top_level().attribute_around(reference.span));
    reference.usage == Usage::Address
        || around.is_some_and(|(attribute, _)| ADDRESS_LISTS.iter().any(|name| attribute.is(name)))
}

/// Checks whether the module, its callers or the modules that it calls contain `.name` or `["name"]`.
fn is_selected_nearby(name: &str, context: &ModuleContext<'_>) -> bool {
    let module = context.module;
    let files = context.files();
    let selects = |text: &str| {
        let is_in_name = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
        text.split(&format!(".{name}")).skip(1).any(|after| !after.starts_with(is_in_name))
            || [format!("[\"{name}\"]"), format!(", \"{name}\"")]
                .iter()
                .any(|key| text.contains(key))
    };
    let has_selection = |module: &Module| {
        module.files.iter().any(|file| {
            let text = file.text(files);
            selects(&text) && selects(&without_comments(&text))
        })
    };
    let neighbors = [callers(&module.directory, files), local_calls(&module.directory, files)];
    has_selection(module)
        || neighbors.iter().flat_map(|all| all.iter()).any(|other| has_selection(&files.get(other)))
}

/// The resources that the companions of one type in a module belong to.
#[derive(Default)]
struct Links {
    addresses: HashSet<String>,
    /// The names that are written as literals.
    names: HashSet<String>,
    has_unknown: bool,
}

impl Links {
    fn of(companion: Companion, context: &ModuleContext<'_>) -> Self {
        let mut links = Self::default();
        let resources = context.module.symbols(SymbolKind::Resource);
        for resource in resources
            .filter(|resource| resource.symbol.type_name() == Some(companion.resource_type))
        {
            let items = context.sources().items(resource);
            let link = items.into_iter().find(|item| item.is(companion.link) && !item.is_json());
            let tree = link.and_then(Node::tree);
            let value = tree.as_ref().map(|tree| unwrapped(tree.expression()));
            if let Some(name) = value.and_then(Expression::as_str) {
                links.names.insert(name.to_owned());
            } else if let Some(address) = value.and_then(|value| address_in(value, context.module))
            {
                links.addresses.insert(address);
            } else {
                links.has_unknown = true;
            }
        }
        links
    }

    /// Checks whether one may belong to the resource of `setting`, whose name is in the argument `link`.
    fn may_include(&self, setting: &Setting<'_>, link: &str) -> bool {
        let has_name = match setting.block.attribute(link).and_then(Node::literal) {
            Some(name) => self.names.contains(&*name.text),
            None => !self.names.is_empty(),
        };
        self.has_unknown || has_name || self.addresses.contains(&*setting.resource.symbol.address)
    }
}

/// Returns the address of the resource or the module call of which `value` is an attribute.
pub(super) fn address_in(value: &Expression, module: &Module) -> Option<String> {
    let traversal = value.as_traversal()?;
    let TraversalOperator::GetAttr(name) = traversal.operators.first()?.value() else {
        return None;
    };
    let address = format!("{}.{}", traversal.expr.as_variable()?.as_str(), name.as_str());
    let kind = module.symbol(&address)?.symbol.kind;
    matches!(kind, SymbolKind::Resource | SymbolKind::Module).then_some(address)
}
