//! Checks the policies of a pack against the dialects that they refer to.

use super::dialects::DialectSet;
use super::lock_file::RootformLock;
use super::qualify::report_unqualified_references;
use super::resources::RepositoryResources;
use super::roots::{EnclosingRoot, SourceRoot, file_index};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions, UnknownDialect};
use crate::diagnostic::{Assumptions, UnitDiagnostic};
use crate::languages::interface::{EnabledPasses, UnitReport};
use crate::languages::rootform::built_in_dialects::{BuiltInDialect, RELEASE};
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::check_policies;
use crate::languages::rootform::root::{Linked, Locate, Root, RootKind, TargetedRule};
use std::path::Path;
use std::sync::Arc;

/// The dialects that a policy pack is linked with.
pub(super) struct PackDialects {
    available: Arc<DialectSet>,
    /// The available dialects that the pack needs.
    sources: Vec<Arc<SourceRoot>>,
    is_complete: bool,
    /// `None` if the lock file cannot be read.
    lock: Option<RootformLock>,
}

impl PackDialects {
    /// Reads the dialects of the `pack` in the directory `unit`.
    pub(super) fn of(unit: &Path, pack: &SourceRoot, files: Files<'_>) -> Self {
        let path = &pack.paths[0];
        let available = DialectSet::for_pack(path, &pack.root, files);
        let needed = available.needed_by(&pack.root, path, files);
        Self {
            sources: needed.map(|directory| files.get(directory)).collect(),
            is_complete: available.is_complete(path, files),
            lock: RootformLock::nearest(unit, files),
            available,
        }
    }

    /// Returns the dialects together with the built-in ones that the project selects.
    pub(super) fn link<'a>(&'a self, locate: Locate<'a>) -> Linked<'a> {
        let Self { available, sources, is_complete, lock } = self;

        // A lock file that cannot be read probably selects the built-in dialects, and may select any other dialect.
        let lacks_selected_dialect = !available.missing_directories.is_empty()
            || lock
                .as_ref()
                .is_none_or(|lock| lock.selects_other_than(&|name| available.contains(name)));
        let deselected = lock.clone().unwrap_or_default().deselected_dialects();

        Linked::new(sources.iter().map(|dialect| &*dialect.root), *is_complete, locate)
            .in_project(deselected, lacks_selected_dialect)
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
            if self.available.contains(name) || linked.is_available(name) {
                continue;
            }
            let reason = if BuiltInDialect::named(name).is_some() {
                UnknownDialect::Deselected
            } else if self.is_complete {
                // If all dialects are available, an unknown name is an error and not an omission.
                continue;
            } else {
                UnknownDialect::NotInRepository
            };
            omissions.add(OmissionKind::Dialect, reason, [name.to_owned()]);
        }

        let why_undecided = if self.lock.is_some() {
            UnknownDialect::MayAnswerQuery
        } else {
            UnknownDialect::UnreadableLock
        };
        for policy in linked.policies_for_missing_dialects(pack) {
            omissions.add(OmissionKind::Condition, why_undecided, [policy]);
        }
    }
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
    let dialects = PackDialects::of(unit, pack, files);
    report.unread.extend_from_slice(&dialects.available.missing_directories);

    let locate_manifest = |root: &Root| dialects.source_of(root)?.manifest_location(files);
    let load_providers = |root: &Root| {
        let source = dialects.source_of(root);
        DialectProviders::new(source.map_or_else(Vec::new, |source| source.providers(files)))
    };
    let resources = RepositoryResources::for_pack(unit, &pack.root, files);
    let find_resource = |rules: &[TargetedRule<'_>]| resources.as_ref()?.find(rules);

    let mut linked = dialects.link(&locate_manifest).with_providers(&load_providers);
    if resources.is_some() {
        linked = linked.with_resources(&find_resource);
    }
    diagnostics.extend(check_policies(&pack.root, &linked, passes));

    dialects.record_gaps(&pack.root, &linked, &mut report.omissions);
    record_gaps_in_tables(&pack.root, &linked, &mut report.omissions);
    // One reason is enough, and a repository can have thousands of broken modules.
    if let Some(reason) = resources.as_ref().and_then(RepositoryResources::first_gap) {
        let policies = linked.policies_needing_resources(&pack.root);
        report.omissions.add(OmissionKind::Condition, reason.clone(), policies);
    }

    // These diagnostics replace the diagnostics of the single files, which assume that the owner is not known.
    report_unqualified_references(pack, &linked, files, diagnostics);
    linked.refuted | Assumptions::UNKNOWN_OWNER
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
    let lacks_dialect = names.iter().any(|name| !DialectSet::defines(first_file, name, files));

    let may_have_declared = |path: &Path| match EnclosingRoot::of_file(path, files) {
        // The dialect may have been renamed.
        Some(_) => lacks_dialect && file_index(path, files).has_manifest(),
        // The manifest may have been removed, and another dialect with its name may have taken its place. If that
        // one is built in, it may match resources that a policy cannot decide.
        None => !names.is_empty() || pack.root.may_need_resources(),
    };
    changed.iter().copied().filter(|path| may_have_declared(path)).collect()
}

/// Records the references that the tables of the built-in dialects lack.
fn record_gaps_in_tables(pack: &Root, linked: &Linked<'_>, omissions: &mut Omissions) {
    let kind = OmissionKind::BuiltInDialect;
    for reference in linked.unchecked_references(pack) {
        omissions.add(kind, UnknownDialect::NotInRelease { release: RELEASE }, [reference]);
    }
}
