//! Checks the policies of a pack against the dialects that they refer to.

use super::dialects::DialectSet;
use super::qualify::report_unqualified_references;
use super::roots::SourceRoot;
use crate::analysis::UnitReport;
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, UnknownDialect};
use crate::diagnostic::{Assumptions, FileDiagnostic};
use crate::rootform::official_dialects::is_official;
use crate::rootform::root::{Linked, Root};
use std::sync::Arc;

/// Checks the policies of a pack, and returns the assumptions that the dialects refute.
pub(super) fn link_pack(
    pack: &SourceRoot,
    files: Files<'_>,
    diagnostics: &mut Vec<FileDiagnostic>,
    report: &mut UnitReport,
) -> Assumptions {
    let path = &pack.paths[0];
    let available = DialectSet::for_pack(path, &pack.root, files);
    let is_complete = available.is_complete(path, files);
    report.unread.extend_from_slice(&available.missing_directories);

    // If all dialects are available, an unknown name is an error and not an omission.
    for name in pack.root.used_dialects() {
        if available.contains(name) {
            continue;
        }
        if is_official(name) {
            report.omissions.add(OmissionKind::Dialect, UnknownDialect::BuiltIn, [name.to_owned()]);
        } else if !is_complete {
            report.omissions.add(
                OmissionKind::Dialect,
                UnknownDialect::NotInRepository,
                [name.to_owned()],
            );
        }
    }

    let dialects: Vec<Arc<SourceRoot>> = available
        .needed_by(&pack.root, path, files)
        .map(|directory| files.get(directory))
        .collect();
    for dialect in dialects.iter().filter(|dialect| dialect.root.incomplete) {
        let name = dialect.root.names.owner.as_deref().map(str::to_owned);
        report.omissions.add(OmissionKind::Dialect, OmissionReason::BrokenUnit, name);
    }

    let locate_manifest = |root: &Root| {
        let dialect =
            dialects.iter().find(|dialect| std::ptr::eq(Arc::as_ptr(&dialect.root), root))?;
        dialect.manifest_location(files)
    };
    let linked =
        Linked::new(dialects.iter().map(|dialect| &*dialect.root), is_complete, &locate_manifest);
    diagnostics.extend(linked.check(&pack.root));

    // These diagnostics replace the diagnostics of the single files, which assume that the owner is not known.
    report_unqualified_references(pack, files, diagnostics);
    linked.refuted.and(Assumptions::UNKNOWN_OWNER)
}
