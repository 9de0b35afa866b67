//! Checks the policies of a pack against the dialects that they refer to.

use super::dialects::DialectSet;
use super::lock_file::{LockFormat, RootformLock};
use super::resources::RepositoryResources;
use super::roots::{EnclosingRoot, SourceRoot, file_index};
use super::scope::{DialectScope, ProjectDialects};
use super::selections::RepositoryLocks;
use crate::db::{Files, parent};
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions, UnknownDialect};
use crate::diagnostic::{Assumptions, Location, UnitDiagnostic};
use crate::languages::interface::{EnabledPasses, UnitReport};
use crate::languages::rootform::built_in_dialects::BuiltInDialect;
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::check_policies;
use crate::languages::rootform::root::{
    Key, Linked, Locate, ProjectChoices, Root, RootKind, TargetedRule,
};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The dialects that a policy pack is linked with.
pub(super) struct PackDialects {
    available: Arc<DialectSet>,
    /// The available dialects that the pack needs.
    sources: Vec<Arc<SourceRoot>>,
    is_complete: bool,
    lock: Arc<RootformLock>,
    /// The dialects that are selected but not available, each with the reason.
    missing: BTreeMap<String, UnknownDialect>,
    choices: ProjectChoices,
}

impl PackDialects {
    /// Reads the dialects of a `pack` in one of its scopes.
    pub(super) fn of(scope: &DialectScope<'_>, pack: &Root, files: Files<'_>) -> Self {
        let available = scope.for_pack(pack);
        let needed = scope.needed_by(pack, &available);
        let lock = scope.lock();
        let missing = missing_dialects(scope, pack, &available, files);

        let has_all_names = available.roots.values().all(Option::is_some);
        let mut choices = ProjectChoices {
            deselected: lock.deselected_dialects(),
            missing: missing.keys().cloned().collect(),
            may_lack_others: lock.is_partial || !available.missing_directories.is_empty(),
            exact_lock: scope
                .project
                .as_ref()
                .filter(|_| !lock.is_partial && has_all_names)
                .map(|path| files.shown_name(path)),
            excluded: BTreeMap::new(),
        };
        if let Some(path) = &scope.project {
            for (name, &span) in &lock.excluded {
                choices
                    .excluded
                    .insert(name.clone(), Location { file: Some(files.get(path)), span });
            }
        }

        Self {
            sources: needed.iter().map(|directory| files.get(directory)).collect(),
            is_complete: available.is_complete(scope.path, files)
                && !(scope.project.is_some() && lock.is_partial),
            available,
            lock,
            missing,
            choices,
        }
    }

    /// Returns the dialects together with the built-in ones that the project selects.
    pub(super) fn link<'a>(&'a self, locate: Locate<'a>) -> Linked<'a> {
        Linked::new(self.sources.iter().map(|dialect| &*dialect.root), self.is_complete, locate)
            .in_project(self.choices.clone())
    }

    fn source_of(&self, root: &Root) -> Option<&Arc<SourceRoot>> {
        self.sources.iter().find(|dialect| std::ptr::eq(Arc::as_ptr(&dialect.root), root))
    }

    /// Records the dialects that are broken, or that `pack` needs and that are missing.
    fn record_gaps(&self, pack: &Root, linked: &Linked<'_>, omissions: &mut Omissions) {
        for dialect in self.sources.iter().filter(|dialect| dialect.root.incomplete) {
            let name = dialect.root.names.owner.as_deref().map(str::to_owned);
            omissions.add(OmissionKind::Dialect, OmissionReason::BrokenUnit, name);
        }

        for name in pack.used_dialects() {
            let reason = if let Some(reason) = self.missing.get(name) {
                *reason
            } else if self.available.contains(name)
                || linked.is_available(name)
                || linked.rejects_owner(name)
            {
                continue;
            } else if BuiltInDialect::named(name).is_some() {
                UnknownDialect::Excluded
            } else {
                UnknownDialect::NotInRepository
            };
            omissions.add(OmissionKind::Dialect, reason, [name.to_owned()]);
        }

        let why_undecided = if self.lock.format == LockFormat::Unreadable {
            UnknownDialect::UnreadableLock
        } else {
            UnknownDialect::MayAnswerQuery
        };
        for policy in linked.policies_for_missing_dialects(pack) {
            omissions.add(OmissionKind::Condition, why_undecided, [policy]);
        }
    }
}

/// Returns the dialects that a lock selects for a `pack`, but that aren't `available`. Each has the reason.
fn missing_dialects(
    scope: &DialectScope<'_>,
    pack: &Root,
    available: &DialectSet,
    files: Files<'_>,
) -> BTreeMap<String, UnknownDialect> {
    let mut missing = BTreeMap::new();
    if let Some(path) = scope.lock_path() {
        for name in &scope.lock().selected {
            if available.contains(name) {
                continue;
            }

            let project = files.get::<ProjectDialects>(&path);
            let reason = if project.misplaced.contains(name) {
                UnknownDialect::Misplaced
            } else if project.sources.contains_key(name) {
                // Its manifest is broken, or a guess hasn't looked for it.
                UnknownDialect::NotInRepository
            } else {
                UnknownDialect::NotVendored
            };
            missing.insert(name.clone(), reason);
        }
    }
    if scope.project.is_some() {
        return missing;
    }

    // A merge conflict in the pack's lock must not turn its references into errors, nor hide that one is excluded.
    let locks = files.get::<RepositoryLocks>(&files.repository(parent(scope.path)));
    for name in pack.used_dialects() {
        let may_name = |lock: &PathBuf| files.may_contain(lock, &format!("\"{name}\""));
        if !available.contains(name) && locks.unreadable.iter().any(may_name) {
            missing.insert(name.to_owned(), UnknownDialect::UnreadableLock);
        }
    }
    missing
}

/// Checks the policies of the pack in the directory `unit`, and returns the assumptions that the dialects refute.
pub(super) fn link_pack(
    unit: &Path,
    pack: &SourceRoot,
    passes: &EnabledPasses,
    files: Files<'_>,
    diagnostics: &mut Vec<UnitDiagnostic>,
    report: &mut UnitReport,
) -> Assumptions {
    let mut refuted = Assumptions::empty();

    for (position, scope) in DialectScope::all_of(&pack.paths[0], files).iter().enumerate() {
        let dialects = PackDialects::of(scope, &pack.root, files);

        let locate_manifest = |root: &Root| dialects.source_of(root)?.manifest_location(files);
        let load_providers = |root: &Root| {
            let source = dialects.source_of(root);
            DialectProviders::new(source.map_or_else(Vec::new, |source| source.providers(files)))
        };
        let is_in_source = |key: &Key| is_defined_in_source(key, scope, files);
        let resources =
            RepositoryResources::for_pack(unit, &pack.root, scope.project.as_deref(), files);
        let find_resource = |rules: &[TargetedRule<'_>]| resources.as_ref()?.find(rules);

        let mut linked = dialects
            .link(&locate_manifest)
            .with_providers(&load_providers)
            .with_sources(&is_in_source);
        if resources.is_some() {
            linked = linked.with_resources(&find_resource);
        }
        diagnostics.extend(check_policies(&pack.root, &linked, passes));
        refuted |= linked.refuted;

        dialects.record_gaps(&pack.root, &linked, &mut report.omissions);
        // One reason is enough, and a repository can have thousands of broken modules.
        if let Some(reason) = resources.as_ref().and_then(RepositoryResources::first_gap) {
            let policies = linked.policies_needing_resources(&pack.root);
            report.omissions.add(OmissionKind::Condition, reason.clone(), policies);
        }

        // The rest is the same in every project.
        if position == 0 {
            report.unread.extend_from_slice(&dialects.available.missing_directories);
        }
    }
    refuted
}

/// Checks whether a symbol is defined at the path that the lock has for its owner.
fn is_defined_in_source(key: &Key, scope: &DialectScope<'_>, files: Files<'_>) -> bool {
    let Some(lock) = scope.lock_path() else { return false };
    let project = files.get::<ProjectDialects>(&lock);
    let source = key.owner().and_then(|owner| project.sources.get(owner));
    source
        .is_some_and(|it| files.get::<SourceRoot>(it).root.names.defines(key.kind, &key.name.name))
}

/// Returns those of the `changed` Rootform files that may have declared a dialect which the pack in `unit` uses.
pub(super) fn possible_former_manifests<'p>(
    unit: &Path,
    changed: &[&'p Path],
    files: Files<'_>,
) -> Vec<&'p Path> {
    let pack = files.get::<SourceRoot>(unit);
    let (RootKind::Pack, Some(first_file)) = (pack.root.kind, pack.paths.first()) else {
        return Vec::new();
    };

    let mut names = pack.root.used_dialects();
    names.retain(|name| BuiltInDialect::named(name).is_none());
    let scopes = DialectScope::all_of(first_file, files);
    let lacks_dialect = names.iter().any(|name| scopes.iter().any(|scope| !scope.defines(name)));

    let may_have_declared = |path: &Path| match EnclosingRoot::of_file(path, files) {
        // The dialect may have been renamed.
        Some(_) => lacks_dialect && file_index(path, files).has_manifest(),
        // The manifest may have been removed, and another dialect with its name may have taken its place. If that
        // one is built in, it may match resources that a policy cannot decide.
        None => !names.is_empty() || pack.root.may_need_resources(),
    };
    changed.iter().copied().filter(|path| may_have_declared(path)).collect()
}
