//! Rootform: checks each source root, and the policies of a pack against the dialects.

mod built_in_peers;
mod check;
mod dialects;
mod editor;
mod findings;
mod foreign_files;
mod link;
mod lock_file;
mod locks;
mod policies;
mod resources;
mod roots;
mod scope;
mod selections;
mod symbols;
mod unread_files;
mod vendored;

pub(crate) use foreign_files::{is_foreign_legacy_file, may_be_json_source};
pub(crate) use lock_file::{Selection, path_fault};
pub(crate) use locks::{LocalSource, LockContext, LockPass, RootformLocks};
pub(crate) use selections::{unselected_pack, vendor_directory};
pub(crate) use unread_files::{advise_file_name, check_file_name};

use crate::db::{Files, parent};
use crate::diagnostic::Diagnostic;
use crate::languages::interface::editor::LanguageEditor;
use crate::languages::interface::{
    Analyzer, EdgeReason, FileReport, SingleFile, UnitEdge, UnitFileSummary, UnitReport,
};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::rootform::passes::check_source;
use crate::languages::rootform::root::{FileIndex, Root, RootKind};
use crate::messages::undeclared_identity;
use crate::providers::UsedProvider;
use crate::schema::{BodyId, Schema};
use crate::source::file_types::{FileType, ROOTFORM_LOCK, Semantics};
use crate::source::path::{file_name, is_hidden};
use lock_file::RootformLock;
use resources::may_declare_resources;
use roots::{EnclosingRoot, RootManifest, SourceRoot, is_rootform_path, root_without_manifest};
use scope::DialectScope;
use selections::SelectingLocks;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The file next to the manifest of a dialect that describes how it is drawn.
const PRESENTATION: &str = "presentation.json";

/// The analyzer for Rootform, whose units are the directories of source roots.
#[derive(Default)]
pub(crate) struct Rootform;

impl Analyzer for Rootform {
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool {
        if file_type.semantics() == Semantics::Rootform {
            return true;
        }
        if !file_type.is_json || !self.is_attachment(path) {
            return false;
        }

        // A `presentation.json` only counts directly in the directory of a manifest.
        let directory = parent(path);
        files.get::<EnclosingRoot>(directory).directory.as_deref() == Some(directory)
    }

    fn suspended_lint(&self, unit: &Path, files: Files<'_>) -> Option<&'static str> {
        // While a rule has an invalid `as`, the rules of each concept are unknown.
        let has_unread_concept = files.get::<SourceRoot>(unit).root.names.unread_concept;
        has_unread_concept.then_some(undeclared_identity::NAME)
    }

    fn check_file(&self, file: &SingleFile<'_>, report: &mut FileReport) {
        report.summary = Some(Arc::new(check_source(file, report)));
    }

    fn diagnose_findings(
        &self,
        path: &Path,
        summary: &UnitFileSummary,
        files: Files<'_>,
    ) -> Vec<Diagnostic> {
        let index = summary.downcast_ref::<FileIndex>();
        index.map_or_default(|index| findings::diagnose_all(&index.findings, path, files))
    }

    fn prerequisites(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        if files.get::<RootManifest>(unit).kind != RootKind::Pack {
            return Vec::new();
        }
        let pack = files.get::<SourceRoot>(unit);
        let Some(path) = pack.paths.first() else { return Vec::new() };

        let scopes = DialectScope::all_of(path, files);
        let needed =
            |scope: &DialectScope<'_>| scope.needed_by(&pack.root, &scope.for_pack(&pack.root));
        Vec::from_iter(scopes.iter().flat_map(needed).collect::<BTreeSet<_>>())
    }

    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf> {
        if is_hidden(path) {
            return None;
        }
        EnclosingRoot::of_file(path, files).or_else(|| root_without_manifest(path, files))
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let source = files.get::<SourceRoot>(unit);
        source.paths.iter().cloned().chain(presentation_path(unit, &source, files)).collect()
    }

    fn is_attachment(&self, path: &Path) -> bool {
        file_name(path).is_some_and(|name| name == PRESENTATION)
    }

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<UnitEdge> {
        let source = files.get::<SourceRoot>(unit);
        let Some(path) = source.paths.first() else { return Vec::new() };

        let mut edges = Vec::new();
        for scope in DialectScope::all_of(path, files) {
            edges.extend(match source.root.kind {
                RootKind::Pack => {
                    UnitEdge::all(EdgeReason::Uses, scope.for_pack(&source.root).roots.keys())
                }
                RootKind::Dialect => UnitEdge::all(EdgeReason::Overlaps, scope.peers(unit)),
            });
            let locks = match scope.project {
                Some(lock) => vec![lock],
                None => RootformLock::possible_paths(unit, files).collect(),
            };
            edges.extend(UnitEdge::all(lock_reason(source.root.kind), locks));
        }
        edges
    }

    fn possible_former_dependencies<'p>(&self, changed: &[&'p Path]) -> Vec<&'p Path> {
        let is_relevant =
            |path: &&Path| is_rootform_path(path) || is_lock(path) || may_declare_resources(path);
        changed.iter().copied().filter(is_relevant).collect()
    }

    fn former_edges(&self, unit: &Path, candidates: &[&Path], files: Files<'_>) -> Vec<UnitEdge> {
        let source = files.get::<SourceRoot>(unit);
        let (sources, others): (Vec<&Path>, Vec<&Path>) =
            candidates.iter().partition(|path| is_rootform_path(path));
        let mut paths = link::possible_former_manifests(unit, &sources, files);

        // Any lock may have just dropped this root, whose dialects are now a guess.
        if source.has_manifest && files.get::<SelectingLocks>(unit).0.is_empty() {
            paths.extend(others.iter().filter(|path| is_lock(path)));
        }

        // Sources without a manifest may have just lost it. An excluded manifest counts, but is not a member.
        if !source.has_manifest {
            let is_outside_roots = |path: &&Path| EnclosingRoot::of_file(path, files).is_none();
            paths.extend(sources.into_iter().filter(is_outside_roots));
        }

        // Any of these files may have added or removed a resource that a policy cannot decide.
        if source.root.may_need_resources() {
            paths.extend(others);
        }
        UnitEdge::all(EdgeReason::Uses, paths)
    }

    fn grammar(&self, _: &Path, _: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        Some((&STRUCTURE.schema, STRUCTURE.file))
    }

    fn providers(&self, unit: &Path, files: Files<'_>) -> Vec<UsedProvider> {
        files.get::<SourceRoot>(unit).providers(files)
    }

    fn editor(&self) -> &'static dyn LanguageEditor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        check::check_unit(unit, files)
    }
}

/// Returns the dialects that contain requested files, with the directories of their manifests as
/// they are shown.
pub(crate) fn dialects(files: Files<'_>) -> Vec<(PathBuf, Arc<Root>)> {
    let requested = files.requested();
    let directories: BTreeSet<PathBuf> = requested
        .0
        .iter()
        .filter(|path| is_rootform_path(path))
        .filter_map(|path| EnclosingRoot::of_file(path, files))
        .collect();

    let mut dialects = Vec::new();
    for directory in &directories {
        let SourceRoot { root, paths, .. } = &*files.get(directory);
        if root.kind == RootKind::Dialect
            && let Some(manifest) = root.files.iter().position(|file| file.has_manifest())
        {
            let shown_directory = parent(files.shown(&paths[manifest])).to_owned();
            dialects.push((shown_directory, Arc::clone(root)));
        }
    }
    dialects
}

/// Returns why a source root depends on a lock. For a dialect, the lock only decides what it's compared with.
const fn lock_reason(kind: RootKind) -> EdgeReason {
    match kind {
        RootKind::Dialect => EdgeReason::Overlaps,
        RootKind::Pack => EdgeReason::Reads,
    }
}

fn is_lock(path: &Path) -> bool {
    path.ends_with(ROOTFORM_LOCK)
}

/// Returns the path of the `presentation.json` of a dialect, unless it is a symlink that leaves the dialect.
fn presentation_path(unit: &Path, source: &SourceRoot, files: Files<'_>) -> Option<PathBuf> {
    if !source.has_manifest || source.root.kind != RootKind::Dialect {
        return None;
    }

    let target = files.file(unit, PRESENTATION)?;
    if !target.starts_with(unit) {
        return None;
    }
    Some(unit.join(PRESENTATION))
}
