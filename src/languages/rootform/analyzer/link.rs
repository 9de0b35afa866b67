//! Checks the policies of a pack against the dialects that they refer to.

use super::dialects::DialectSet;
use super::lock_file::RootformLock;
use super::qualify::report_unqualified_references;
use super::roots::{EnclosingRoot, SourceRoot, file_index};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions, UnknownDialect};
use crate::diagnostic::{Assumptions, UnitDiagnostic};
use crate::languages::interface::{EnabledPasses, UnitReport};
use crate::languages::rootform::built_in_dialects::{BuiltInDialect, RELEASE};
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::check_policies;
use crate::languages::rootform::root::{Linked, Root, RootKind};
use std::path::Path;
use std::sync::Arc;

/// Checks the policies of the pack in the directory `unit`, and returns the assumptions that the dialects refute.
pub(super) fn link_pack(
    unit: &Path,
    pack: &SourceRoot,
    passes: &EnabledPasses,
    files: Files<'_>,
    diagnostics: &mut Vec<UnitDiagnostic>,
    report: &mut UnitReport,
) -> Assumptions {
    let path = &pack.paths[0];
    let available = DialectSet::for_pack(path, &pack.root, files);
    let is_complete = available.is_complete(path, files);
    report.unread.extend_from_slice(&available.missing_directories);

    let dialects: Vec<Arc<SourceRoot>> = available
        .needed_by(&pack.root, path, files)
        .map(|directory| files.get(directory))
        .collect();
    for dialect in dialects.iter().filter(|dialect| dialect.root.incomplete) {
        let name = dialect.root.names.owner.as_deref().map(str::to_owned);
        report.omissions.add(OmissionKind::Dialect, OmissionReason::BrokenUnit, name);
    }

    let source_of = |root: &Root| {
        dialects.iter().find(|dialect| std::ptr::eq(Arc::as_ptr(&dialect.root), root))
    };
    let locate_manifest = |root: &Root| source_of(root)?.manifest_location(files);
    let load_providers = |root: &Root| {
        DialectProviders::new(
            source_of(root).map_or_else(Vec::new, |source| source.providers(files)),
        )
    };

    // A lock file that cannot be read probably selects the built-in dialects, and may select any other dialect.
    let lock = RootformLock::nearest(unit, files);
    let why_undecided = if lock.is_some() {
        UnknownDialect::MayAnswerQuery
    } else {
        UnknownDialect::UnreadableLock
    };
    let lacks_selected_dialect = !available.missing_directories.is_empty()
        || lock
            .as_ref()
            .is_none_or(|lock| lock.selects_other_than(&|name| available.contains(name)));
    let linked =
        Linked::new(dialects.iter().map(|dialect| &*dialect.root), is_complete, &locate_manifest)
            .with_providers(&load_providers)
            .in_project(lock.unwrap_or_default().deselected_dialects(), lacks_selected_dialect);
    diagnostics.extend(check_policies(&pack.root, &linked, passes));

    for name in pack.root.used_dialects() {
        if available.contains(name) || linked.is_available(name) {
            continue;
        }
        let reason = if BuiltInDialect::named(name).is_some() {
            UnknownDialect::Deselected
        } else if is_complete {
            // If all dialects are available, an unknown name is an error and not an omission.
            continue;
        } else {
            UnknownDialect::NotInRepository
        };
        report.omissions.add(OmissionKind::Dialect, reason, [name.to_owned()]);
    }
    for policy in linked.policies_for_missing_dialects(&pack.root) {
        report.omissions.add(OmissionKind::Condition, why_undecided, [policy]);
    }
    record_gaps_in_tables(&pack.root, &linked, &mut report.omissions);

    // These diagnostics replace the diagnostics of the single files, which assume that the owner is not known.
    report_unqualified_references(pack, files, diagnostics);
    linked.refuted | Assumptions::UNKNOWN_OWNER
}

/// Returns those of the `changed` Rootform files that may have declared a dialect which the pack in `unit` names.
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
        // The manifest may have been removed, and another dialect with its name may have taken its place.
        None => !names.is_empty(),
    };
    changed.iter().copied().filter(|path| may_have_declared(path)).collect()
}

/// Records the references and the queries that the tables of the built-in dialects cannot answer.
fn record_gaps_in_tables(pack: &Root, linked: &Linked<'_>, omissions: &mut Omissions) {
    let kind = OmissionKind::BuiltInDialect;
    for reference in linked.unchecked_references(pack) {
        omissions.add(kind, UnknownDialect::NotInRelease { release: RELEASE }, [reference]);
    }
    for name in linked.dialects_with_unchecked_links(pack) {
        omissions.add(kind, UnknownDialect::UnknownLinks, [name.to_owned()]);
    }
}
