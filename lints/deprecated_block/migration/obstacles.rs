//! Finds reasons to withhold the fix of a migration: other code that could behave differently afterwards,
//! such as an expression that reads the old setting.
//!
//! A setting often moves to a new resource, its companion, which names the old one in a [link](super::links).

use super::Setting;
use super::links::Links;
use super::order::Dependents;
use crate::db::{Files, ParsedFile};
use crate::id::FileId;
use crate::languages::FileType;
use crate::providers::migrations::{Companion, Destination, NeededBy};
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::group;
use crate::syntax::selections::{Selection, Selections};
use crate::syntax::token::TokenKind;
use crate::terraform::ignore_changes::may_cover;
use crate::terraform::model::{
    Absence, Declaration, Module, Reference, SymbolKind, Usage, callers, local_calls, reachable,
};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::Locks;
use crate::text::find_word;
use foldhash::HashMap;

/// The arguments in which a reference is not a use of the attributes of the resource.
const ADDRESS_LISTS: [&str; 2] = ["depends_on", "replace_triggered_by"];

/// The search for obstacles in one module, with caches for the results that settings share.
pub(super) struct Obstacles<'a> {
    context: &'a ModuleContext<'a>,
    /// The references to resources by their addresses, each with the index of its file.
    references: HashMap<&'a str, Vec<(FileId, &'a Reference)>>,
    /// For each resource type, the values of the links in all resources of that type.
    links: HashMap<&'static str, Links>,
    /// For each name of an attribute, the result of [`is_selected_nearby`].
    selected: HashMap<&'static str, bool>,
    /// For each address of a provider, the result of [`oldest_major`].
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

    /// Returns whether anything prevents the migration of a setting.
    pub(super) fn prevent(&mut self, setting: &Setting<'_>) -> bool {
        let Setting { migration, resource, block, .. } = *setting;
        let name = migration.setting.name;

        // The fix only edits one block, so no other block may override or redefine the resource.
        !resource.overrides.is_empty()
            || !resource.alternatives.is_empty()
            // A part of the module that cannot be read mentions the resource.
            || self.context.module.absence(resource.symbol.name()) == Absence::Unlikely
            || has_conflicting_item(setting)
            || is_in_ignore_changes(block, name)
            || self.allows_older_provider(setting)
            || self.has_companion(setting)
            || self.may_be_needed_by_link(setting)
            || self.dependents.may_need(setting)
            || self.may_be_read(setting, name)
            || migration.derived.iter().any(|derived| self.may_be_read(setting, derived))
    }

    /// Returns whether the module, or one that calls it, is meant for versions of the provider that lack the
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

    /// Returns whether the address of the new resource is taken, or a resource that conflicts with it may
    /// already belong to the old one.
    fn has_companion(&mut self, setting: &Setting<'_>) -> bool {
        let (Destination::Resource(companion) | Destination::Nowhere(companion)) =
            setting.migration.destination
        else {
            return false;
        };

        let address = setting.companion_address(companion);
        if self.context.module.symbol(&address).is_some() || self.references.contains_key(&*address)
        {
            return true;
        }

        let mut types = [&companion.resource_type].into_iter().chain(setting.migration.not_with);
        types.any(|resource_type| {
            self.may_be_linked(setting, Companion { resource_type, ..companion })
        })
    }

    /// Returns whether a resource that needs the setting may be linked to the old resource. Unlike
    /// [`Dependents`], this also finds links by name, such as `bucket = "logs"`, which contain no reference.
    fn may_be_needed_by_link(&mut self, setting: &Setting<'_>) -> bool {
        let (NeededBy::Some { types, .. }, Destination::Resource(companion)) =
            (setting.migration.needed_by, setting.migration.destination)
        else {
            return false;
        };

        types.iter().any(|resource_type| {
            self.may_be_linked(setting, Companion { resource_type, ..companion })
        })
    }

    /// Returns whether a resource of the type of `companion` may belong to the resource of `setting`.
    fn may_be_linked(&mut self, setting: &Setting<'_>, companion: Companion) -> bool {
        let find = || Links::of(companion, self.context);
        let links = self.links.entry(companion.resource_type).or_insert_with(find);
        links.may_include(setting, companion.link)
    }

    /// Returns whether an expression may read the attribute `name` of the resource.
    fn may_be_read(&mut self, setting: &Setting<'_>, name: &'static str) -> bool {
        // Inside of its own block, the resource is called `self`.
        let is_own = |found: &Selection| {
            let root = found.root_named("self");
            root.is_some_and(|root| setting.block.extent().covers(root.span))
                && found.has_step(0, name)
        };
        if setting.block.has_name_in_code("self")
            && Selections::with_name(setting.block.document(), "self").may_have(is_own)
        {
            return true;
        }

        let context = self.context;
        let Some(references) = self.references.get(&*setting.resource.symbol.address) else {
            return false;
        };
        references.iter().any(|&(file, reference)| {
            if let Some(document) = context.sources().valid_document(file)
                && let Some(attribute) = selected_attribute(document, reference, setting.resource)
            {
                return attribute == name;
            }

            // The whole resource is passed on, so the attribute could be selected elsewhere.
            let is_selected =
                *self.selected.entry(name).or_insert_with(|| is_selected_nearby(name, context));
            is_selected && !is_only_address(file, reference, context)
        })
    }
}

/// Returns whether the resource has an item that the migration excludes, or generates the setting itself with
/// a `dynamic` block.
fn has_conflicting_item(setting: &Setting<'_>) -> bool {
    let Setting { migration, block, .. } = *setting;
    let conflicts =
        |name: &str| name == migration.setting.name || migration.not_beside.contains(&name);

    let mut dynamic_blocks = block.items().iter().flat_map(Node::dynamic_blocks);
    dynamic_blocks.any(|dynamic| conflicts(&dynamic.label.text))
        || migration.not_beside.iter().any(|name| block.items().find(name).is_some())
}

/// Returns the oldest major version of a provider that a module locks or allows. If the module does neither,
/// returns the oldest one among its direct and indirect callers.
fn oldest_major(module: &Module, address: &str, files: Files<'_>) -> Option<u64> {
    // No caller can use a version that the module itself excludes.
    if let Some(major) = own_oldest_major(module, address, files) {
        return Some(major);
    }

    let directories = reachable(&module.directory, |directory| callers(directory, files));
    directories.filter_map(|caller| own_oldest_major(&files.get(&caller), address, files)).min()
}

/// Returns the major version of a provider in the lock file of a module, or else the oldest one that its
/// constraints allow.
fn own_oldest_major(module: &Module, address: &str, files: Files<'_>) -> Option<u64> {
    let locks = files.get::<Locks>(&module.directory);
    match locks.providers.iter().find(|lock| lock.address == address) {
        Some(lock) => Some(lock.version.major),
        None => module.requirements.oldest(address).map(|version| version.major),
    }
}

/// Returns whether the `ignore_changes` of a resource may cover the item `name`.
fn is_in_ignore_changes(resource: Node<'_>, name: &str) -> bool {
    let lifecycles = resource.items().blocks("lifecycle", 0);
    let mut lists = lifecycles.filter_map(|lifecycle| lifecycle.attribute("ignore_changes"));
    lists.any(|list| may_cover(list, name))
}

/// Returns the attribute that a reference selects from a resource: `arn` for `.arn`, `[0].arn` and `.*.arn`.
fn selected_attribute<'t>(
    document: Document<'t>,
    reference: &Reference,
    resource: &Declaration,
) -> Option<&'t str> {
    let Document::Native { text, tokens, .. } = document else { return None };
    let mut rest = &tokens[tokens.partition_point(|token| token.span.start < reference.span.end)..];

    // With `count` or `for_each`, an index or a splat comes before the attribute.
    if resource.repetition.is_some() {
        match rest {
            [open, ..] if open.kind == TokenKind::OpenBracket => rest = &rest[group(rest)?..],
            // An index or a splat in the old syntax: `.0` or `.*`.
            [dot, key, after @ ..]
                if dot.kind == TokenKind::Dot && key.kind != TokenKind::Identifier =>
            {
                rest = after;
            }
            _ => return None,
        }
    }

    match rest {
        [dot, name, ..] if dot.kind == TokenKind::Dot && name.kind == TokenKind::Identifier => {
            Some(name.text(text))
        }
        _ => None,
    }
}

/// Returns whether a reference only names a resource and reads none of its attributes, as in `depends_on`.
fn is_only_address(file: FileId, reference: &Reference, context: &ModuleContext<'_>) -> bool {
    if let Some(document) = context.sources().valid_document(file)
        && let Some((attribute, _)) = document.top_level().attribute_around(reference.span)
        && ADDRESS_LISTS.iter().any(|name| attribute.is(name))
    {
        return true;
    }
    reference.usage == Usage::Address
}

/// Returns whether the module, its callers or the modules that it calls may select an attribute `name` of
/// any value.
fn is_selected_nearby(name: &str, context: &ModuleContext<'_>) -> bool {
    let module = context.module;
    let files = context.files();
    let has_selection = |module: &Module| {
        module.files.iter().any(|file| {
            let text = file.text(files);
            if find_word(&text, name).is_none() {
                return false;
            }

            let file_type = FileType { is_json: file.is_json(), ..FileType::TERRAFORM };
            let parsed = ParsedFile::new(text, file_type);
            let Some(document) = parsed.valid_document() else { return true };
            Selections::with_name(document, name).may_have(|found| found.selects(name))
        })
    };

    let neighbors = [callers(&module.directory, files), local_calls(&module.directory, files)];
    has_selection(module)
        || neighbors.iter().flat_map(|all| all.iter()).any(|other| has_selection(&files.get(other)))
}
