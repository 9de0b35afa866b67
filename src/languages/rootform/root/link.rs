//! Checks of the references from policy packs to dialects.
//!
//! ```hcl
//! target { rules = [cloud.rule.bucket] }
//! ```
//!
//! This reference is stored as a [`Key`], whose *owner* is the dialect `cloud`. A pack is *linked* with the available
//! dialects: those that `rf` has found for it, and the *built-in* dialects of Rootform, such as `aws`. A dialect that
//! was found replaces the built-in dialect with its name.

use super::policy_index::PolicyIndex;
use super::{Key, Root, RootKind, RuleMatch, SpannedName, TargetedRule};
use crate::diagnostic::{Assumptions, Diagnostic, Location, UnitDiagnostic};
use crate::languages::rootform::built_in_dialects::{BuiltInDialect, as_of_release};
use crate::languages::rootform::builtins;
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::typing::SymbolKind;
use crate::messages::{legacy_syntax, unlinked_reference};
use crate::suggest::{are_siblings, similar_name};
use crate::text::listed;
use foldhash::{HashMap, HashMapExt};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of dialects that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

/// Function that returns the location of the manifest of a dialect. Called at most once per dialect.
pub(crate) type Locate<'a> = &'a dyn Fn(&Root) -> Option<Location>;

/// Function that returns the providers of a dialect. Called at most once per dialect.
type LoadProviders<'a> = &'a dyn Fn(&Root) -> DialectProviders;

/// Function that returns a resource in the repository that one of some built-in rules matches.
pub(super) type FindResource<'a> = &'a dyn Fn(&[TargetedRule<'_>]) -> Option<RuleMatch>;

/// Function that checks whether the source of a vendored dialect defines a symbol.
type IsInSource<'a> = &'a dyn Fn(&Key) -> bool;

/// What a `rootform.lock` says about the dialects of a pack.
#[derive(Clone, Default)]
pub(crate) struct ProjectChoices {
    /// The names that don't stand for a built-in dialect.
    pub(crate) deselected: BTreeSet<String>,
    /// The names of the dialects that are selected, but not available.
    pub(crate) missing: BTreeSet<String>,
    /// Whether further dialects may be missing, whose names aren't known.
    pub(crate) may_lack_others: bool,
    /// The shown path of the lock, if it selects the pack, which can therefore use no other dialects.
    pub(crate) exact_lock: Option<String>,
    /// The places in such a lock that exclude dialects, by their names.
    pub(crate) excluded: BTreeMap<String, Location>,
}

/// Available dialects by owner.
pub(crate) struct Linked<'a> {
    /// Several dialects can have the same owner, such as a copy. Only what is wrong for all of them
    /// is reported.
    pub(super) dialects: HashMap<&'a str, Vec<LinkedDialect<'a>>>,
    /// Whether all dialects are available, so that an unknown owner is an error.
    pub(super) complete: bool,
    pub(super) project: ProjectChoices,
    /// Whether the project selects a dialect that is not available.
    pub(crate) lacks_selected_dialect: bool,
    /// Assumptions made when checking packs that do not hold.
    pub(crate) refuted: Assumptions,
    locate: Locate<'a>,
    load_providers: LoadProviders<'a>,
    is_in_source: IsInSource<'a>,
    /// `None` if the repository has no resources to find.
    pub(super) find_resource: Option<FindResource<'a>>,
}

pub(super) struct LinkedDialect<'a> {
    pub(super) root: &'a Root,
    /// Cached location of its manifest.
    manifest: OnceCell<Option<Location>>,
    providers: OnceCell<DialectProviders>,
}

impl<'a> Linked<'a> {
    /// Creates an index of the dialects.
    ///
    /// If the owner of a dialect is unknown, it may be any, so the index is not `complete`.
    pub(crate) fn new(
        roots: impl IntoIterator<Item = &'a Root>,
        complete: bool,
        locate: Locate<'a>,
    ) -> Self {
        let mut linked = Self {
            dialects: HashMap::new(),
            complete,
            project: ProjectChoices::default(),
            lacks_selected_dialect: false,
            refuted: Assumptions::UNLINKED,
            locate,
            load_providers: &|_| DialectProviders::default(),
            is_in_source: &|_| false,
            find_resource: None,
        };

        for root in roots {
            if root.names.has_reserved_owner {
                linked.refuted |= Assumptions::BUILT_IN;
            }

            if let Some(owner) = root.names.owner.as_deref() {
                let dialect =
                    LinkedDialect { root, manifest: OnceCell::new(), providers: OnceCell::new() };
                linked.dialects.entry(owner).or_default().push(dialect);
            } else {
                linked.complete = false;
            }
        }

        linked
    }

    /// Applies the choices of a `project`.
    pub(crate) fn in_project(self, project: ProjectChoices) -> Self {
        let lacks_selected_dialect = project.may_lack_others || !project.missing.is_empty();
        Self { project, lacks_selected_dialect, ..self }
    }

    /// Enables the help for a vendored copy that is older than its source.
    pub(crate) fn with_sources(self, is_in_source: IsInSource<'a>) -> Self {
        Self { is_in_source, ..self }
    }

    /// Enables the checks that need the provider schemas of the dialects.
    pub(crate) fn with_providers(self, load_providers: LoadProviders<'a>) -> Self {
        Self { load_providers, ..self }
    }

    /// Enables the checks that need the resources of the repository.
    pub(crate) fn with_resources(self, find_resource: FindResource<'a>) -> Self {
        Self { find_resource: Some(find_resource), ..self }
    }

    /// Reports references in `pack` to symbols that the dialects do not define. `check_resolved` checks each policy that
    /// has none, since what a policy selects is only known if all of its names are.
    pub(crate) fn check(
        &self,
        pack: &Root,
        check_resolved: impl Fn(&PolicyIndex, &mut Vec<Diagnostic>),
    ) -> Vec<UnitDiagnostic> {
        if pack.kind != RootKind::Pack {
            return Vec::new();
        }

        let mut diagnostics = Vec::new();
        for (file, policy) in pack.all_policies() {
            let mut found: Vec<_> =
                policy.references().filter_map(|key| self.check_reference(key)).collect();
            found.extend(self.check_listed_dialects(policy));
            if found.is_empty() {
                check_resolved(policy, &mut found);
                found.extend(self.check_counts(policy));
            }

            let in_file = |diagnostic| UnitDiagnostic::new(file, diagnostic);
            diagnostics.extend(found.into_iter().map(in_file));
        }
        diagnostics
    }

    /// Checks whether a dialect with the name `owner` was found or is built in.
    pub(crate) fn is_available(&self, owner: &str) -> bool {
        self.dialects.contains_key(owner) || self.is_built_in(owner)
    }

    /// Checks whether it's a mistake to name the dialect `owner`, which isn't available.
    pub(crate) fn rejects_owner(&self, owner: &str) -> bool {
        if self.project.missing.contains(owner) {
            return false;
        }
        if self.project.excluded.contains_key(owner) {
            return true;
        }

        // The nearest lock has deselected it, but the pack may be meant for another project.
        if BuiltInDialect::named(owner).is_some() {
            return false;
        }
        self.complete || self.project.exact_lock.is_some()
    }

    /// Returns all dialects with the name `owner`.
    pub(crate) fn copies(&self, owner: &str) -> impl Iterator<Item = &Root> {
        let found = self.dialects.get(owner).into_iter().flatten().map(|dialect| dialect.root);
        found.chain(self.built_in(owner).map(BuiltInDialect::root))
    }

    /// Returns the providers of a dialect, unless it is built in.
    pub(super) fn providers_of(&self, root: &Root) -> Option<&DialectProviders> {
        let copies = self.dialects.get(root.names.owner.as_deref()?)?;
        let dialect = copies.iter().find(|dialect| std::ptr::eq(dialect.root, root))?;
        Some(dialect.providers.get_or_init(|| (self.load_providers)(root)))
    }

    /// Returns the built-in dialect that the name `owner` stands for, unless it is replaced or excluded.
    fn built_in(&self, owner: &str) -> Option<&'static BuiltInDialect> {
        if self.dialects.contains_key(owner) || self.project.deselected.contains(owner) {
            return None;
        }
        BuiltInDialect::named(owner)
    }

    pub(crate) fn is_built_in(&self, owner: &str) -> bool {
        self.built_in(owner).is_some()
    }

    /// Checks whether `key` refers to a built-in dialect whose table does not have that symbol.
    pub(super) fn is_missing_from_table(&self, key: &Key) -> bool {
        let dialect = key.owner().and_then(|owner| self.built_in(owner));
        dialect.is_some_and(|dialect| !dialect.root().names.may_define(key.kind, &key.name.name))
    }

    /// Returns the sorted names of the found dialects of which any copy satisfies `predicate`.
    pub(super) fn owners_where(&self, predicate: impl Fn(&Root) -> bool) -> Vec<&str> {
        let mut owners: Vec<&str> = self.dialects.keys().copied().collect();
        owners.retain(|owner| self.copies(owner).any(&predicate));
        owners.sort_unstable();
        owners
    }

    /// Reports a reference to an unknown dialect or symbol.
    fn check_reference(&self, key: &Key) -> Option<Diagnostic> {
        let owner = key.owner.as_ref()?;
        if &*owner.name == builtins::OWNER {
            return None;
        }

        let may_define = |root: &Root| root.names.may_define(key.kind, &key.name.name);

        // A symbol that is no longer built in, in the former syntax.
        if key.is_kind_first() && &*owner.name == legacy_syntax::FORMER_OWNER {
            let new_owners = self.owners_where(may_define);
            return Some(legacy_syntax::moved(
                key.span,
                key.kind.word(),
                &key.name.name,
                &new_owners,
            ));
        }

        if let Some(dialect) = self.built_in(&owner.name) {
            return check_built_in_symbol(key, dialect).map(as_of_release);
        }

        let Some(dialects) = self.dialects.get(&*owner.name) else {
            return self.check_unknown_owner(key, owner);
        };
        if dialects.iter().any(|dialect| dialect.root.incomplete || may_define(dialect.root)) {
            return None;
        }

        Some(self.undefined_in_all_copies(key, &owner.name, dialects))
    }

    /// Returns the diagnostic for a symbol that none of the `dialects` with the name `owner` defines.
    fn undefined_in_all_copies(
        &self,
        key: &Key,
        owner: &str,
        dialects: &[LinkedDialect<'_>],
    ) -> Diagnostic {
        let diagnostic = if (self.is_in_source)(key) {
            unlinked_reference::only_in_source(unknown_symbol(key, owner, &[]), owner)
        } else {
            let defined_names: Vec<&str> = dialects
                .iter()
                .flat_map(|dialect| dialect.root.names.candidates(key.kind))
                .collect();
            unknown_symbol(key, owner, &defined_names).fix_if_any(key.to_built_in())
        };

        let manifests = dialects.iter().filter_map(|dialect| self.manifest_location(dialect));
        manifests.take(MAX_SHOWN).fold(diagnostic, unlinked_reference::with_dialect)
    }

    /// Checks a reference whose `owner` is not among the available dialects.
    fn check_unknown_owner(&self, key: &Key, owner: &SpannedName) -> Option<Diagnostic> {
        if key.is_formerly_built_in() {
            Some(legacy_syntax::former_owner(owner.span, "POLICY_OWNER_UNKNOWN"))
        } else if self.rejects_owner(&owner.name) {
            Some(self.unknown_dialect(owner, Some(key)))
        } else if self.is_known_name(&owner.name) {
            // The run lists it as a missing dialect.
            None
        } else {
            self.misspelled_owner(key)
        }
    }

    fn manifest_location(&self, dialect: &LinkedDialect<'_>) -> Option<Location> {
        dialect.manifest.get_or_init(|| (self.locate)(dialect.root)).clone()
    }
}

/// Checks a reference to a dialect that is built into Rootform.
fn check_built_in_symbol(key: &Key, dialect: &BuiltInDialect) -> Option<Diagnostic> {
    let name = &*key.name.name;
    let names = &dialect.root().names;
    if names.may_define(key.kind, name) {
        return None;
    }
    if let Some(fix) = key.to_built_in() {
        return Some(unknown_symbol(key, dialect.name, &[]).fix(fix));
    }

    if key.kind == SymbolKind::Rule {
        let diagnostic = || unknown_symbol(key, dialect.name, &[]);
        match &dialect.rules_guessed_as(name)[..] {
            [] => {}
            [rule] => {
                return Some(unlinked_reference::with_rule(
                    diagnostic(),
                    key.name.span,
                    rule.name,
                    rule.type_name,
                ));
            }
            rules => {
                let names: Vec<&str> = rules.iter().map(|rule| rule.name).collect();
                return Some(diagnostic().help(format!("use {}", listed(&names, "or"))));
            }
        }
    }

    if let Some(similar) = similar_name(name, &names.candidates(key.kind))
        && !are_siblings(name, similar)
    {
        return Some(unknown_symbol(key, dialect.name, &[similar]));
    }

    let diagnostic = unknown_symbol(key, dialect.name, &[]);
    Some(unlinked_reference::not_in_release(diagnostic, key.kind.word(), dialect.name))
}

/// Reports that the dialect `owner` does not define a symbol, which may be one of the `candidates`.
fn unknown_symbol(key: &Key, owner: &str, candidates: &[&str]) -> Diagnostic {
    let symbol = (key.kind.word(), &key.name.as_name());
    unlinked_reference::unknown(key.span, symbol, owner, candidates, key.kind.unlinked_code())
}

impl Root {
    /// Returns the names of the dialects that the policies refer to.
    pub(crate) fn used_dialects(&self) -> BTreeSet<&str> {
        self.policies().flat_map(PolicyIndex::named_dialects).collect()
    }

    /// Checks whether a policy applies to dialects that the pack does not name.
    pub(crate) fn targets_any_dialect(&self) -> bool {
        self.policies().any(PolicyIndex::targets_any_dialect)
    }

    pub(super) fn policies(&self) -> impl Iterator<Item = &PolicyIndex> {
        self.files.iter().flat_map(|index| &index.policies)
    }
}
