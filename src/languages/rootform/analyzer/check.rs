//! Checks the files of a source root together.
//!
//! A source root is a directory with a *manifest*: a `dialect` or `policy_pack` block. It is the *unit* of this
//! analyzer.
//!
//! Each file has been checked alone before, which needs *assumptions* about its root: the diagnostics for a `rule`
//! block assume that the file is in a dialect, for example. This check records which assumptions are *refuted*, so that
//! the diagnostics that depend on them are dropped.

use super::built_in_peers::check_built_in_peers;
use super::dialects::DialectSet;
use super::link::link_pack;
use super::policies::PolicyReferences;
use super::presentation_path;
use super::roots::{EnclosingRoot, SourceRoot};
use super::scope::DialectScope;
use super::selections::SelectingLocks;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions};
use crate::diagnostic::{Assumptions, Location, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::interface::{EnabledPasses, UnitReport};
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::evidence::{self, DialectProviders};
use crate::languages::rootform::passes::{
    Peer, RootContext, SelectedDialects, check_presentation, check_root,
};
use crate::languages::rootform::root::{Root, RootKind};
use crate::messages::missing_manifest;
use crate::source::file_types::FileType;
use crate::source::path::is_hidden;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Checks the source root in the directory `unit`, and its `presentation.json`.
pub(super) fn check_unit(unit: &Path, files: Files<'_>) -> UnitReport {
    let source = files.get::<SourceRoot>(unit);
    let mut report = UnitReport::default();

    if source.has_manifest {
        report.add_loaded(&source.paths, files);
    }

    let diagnostics = if source.has_manifest && !source.paths.is_empty() {
        check_with_manifest(unit, &source, files, &mut report)
    } else {
        check_without_manifest(&source, files)
    };
    for UnitDiagnostic { file, diagnostic } in diagnostics {
        report.add(&source.paths[file], diagnostic);
    }

    if let Some(path) = presentation_path(unit, &source, files) {
        report_presentation(path, &source, files, &mut report);
    }
    report
}

/// Adds the `presentation.json` at `path` to `report`, with its diagnostics.
fn report_presentation(
    path: PathBuf,
    source: &SourceRoot,
    files: Files<'_>,
    report: &mut UnitReport,
) {
    let text = files.text(&path).unwrap_or_default();
    let passes = files.engine().passes(&mut std::iter::once(path.as_path()), files);
    let mut diagnostics = check_presentation(&text, &source.root, &passes);

    if let Some(document) = files.get::<ParsedFile>(&path).valid_document() {
        let providers = DialectProviders::new(source.providers(files));
        let omissions = &mut report.omissions;
        diagnostics.extend(evidence::check_presented_types(document, &providers, omissions));
    }

    for diagnostic in diagnostics {
        report.add(&path, diagnostic);
    }
    report.attachments.push(path);
}

/// Returns only the diagnostic for the missing manifest.
fn check_without_manifest(source: &SourceRoot, files: Files<'_>) -> Vec<UnitDiagnostic> {
    let is_manifest_expected = true;
    let mut diagnostics =
        source.root.check(is_manifest_expected, &|file| files.get(&source.paths[file]));
    diagnostics
        .retain(|UnitDiagnostic { diagnostic, .. }| diagnostic.lint == missing_manifest::NAME);
    diagnostics
}

/// Returns the diagnostics of a source root, and records in `report` what could not be checked.
fn check_with_manifest(
    unit: &Path,
    source: &SourceRoot,
    files: Files<'_>,
    report: &mut UnitReport,
) -> Vec<UnitDiagnostic> {
    report.unread.clone_from(&source.unread);
    if source.root.incomplete {
        report.omissions.add(OmissionKind::Names, OmissionReason::BrokenUnit, None);
    }

    let providers = DialectProviders::new(source.providers(files));
    let passes = enabled_passes(source, files);
    let mut all = run_passes(unit, source, &providers, &passes, files, &mut report.omissions);
    let mut diagnostics = Vec::from_iter(check_manifest_extension(source));

    let refuted_by_dialects = match source.root.kind {
        RootKind::Dialect => {
            let texts = |file: FileId| files.get(&source.paths[file]);
            let omissions = &mut report.omissions;
            evidence::check(&source.root, &providers, &texts, &mut diagnostics, omissions);
            Assumptions::empty()
        }
        RootKind::Pack => link_pack(unit, source, &passes, files, &mut diagnostics, report),
    };
    all.extend(diagnostics);
    if files.get::<SelectingLocks>(unit).0.len() > 1 {
        remove_repetitions(&mut all);
    }

    record_refuted_assumptions(source, refuted_by_dialects, &all, files, report);
    all
}

/// Keeps one of the diagnostics that several projects have in common.
fn remove_repetitions(diagnostics: &mut Vec<UnitDiagnostic>) {
    diagnostics.sort_by_key(|it| Reverse(it.diagnostic.severity));

    let mut seen = BTreeSet::new();
    diagnostics.retain(|UnitDiagnostic { file, diagnostic }| {
        seen.insert((*file, diagnostic.span, diagnostic.lint, diagnostic.message.clone()))
    });
}

/// Returns the passes for a whole root, with the configuration of its manifest first.
fn enabled_passes(source: &SourceRoot, files: Files<'_>) -> Arc<EnabledPasses> {
    let SourceRoot { root, paths, .. } = source;
    let manifest_path = match root.manifest() {
        Some((file, _)) => &paths[file],
        // The manifest could not be read.
        None => &paths[0],
    };

    let readable_paths = paths.iter().filter(|path| !source.unread.contains(path));
    let mut configured_paths =
        std::iter::once(manifest_path).chain(readable_paths).map(PathBuf::as_path);
    files.engine().passes(&mut configured_paths, files)
}

/// Runs the lints that see a whole root.
fn run_passes(
    unit: &Path,
    source: &SourceRoot,
    providers: &DialectProviders,
    passes: &EnabledPasses,
    files: Files<'_>,
    omissions: &mut Omissions,
) -> Vec<UnitDiagnostic> {
    let SourceRoot { root, paths, .. } = source;
    let context = RootContext {
        texts: &|file| files.get(&paths[file]),
        parsed: &|file| files.get(&paths[file]),
        options: &passes.options,
        providers,
        visit_peers: &|visit| visit_peers(unit, files, visit),
        is_in_policy: &|kind, name| {
            let owner = root.names.owner.as_deref().unwrap_or_default();
            let references = files.get::<PolicyReferences>(&files.repository(unit));
            references.may_include(owner, kind, name, files)
        },
        available_dialects: &|| read_dialects(&DialectSet::possible(&paths[0], files), files),
        selected_dialects: &|| selected_dialects(&paths[0], files),
        enclosing_manifest: &|| enclosing_manifest(unit, files),
    };

    let mut diagnostics = check_root(root, &context, passes);
    let from_peers = check_built_in_peers(source, passes, files, omissions);
    diagnostics.extend(from_peers);
    diagnostics
}

/// Reports a manifest in a file with the legacy extension `.rf`, which Rootform does not read.
fn check_manifest_extension(source: &SourceRoot) -> Option<UnitDiagnostic> {
    let (file, header) = source.root.manifest()?;
    if FileType::of(&source.paths[file]) != FileType::LEGACY_ROOTFORM {
        return None;
    }

    let diagnostic = missing_manifest::unread(header, source.root.kind.block_type());
    Some(UnitDiagnostic { file, diagnostic })
}

/// Visits the other dialects that share a provider with the source root in `unit`.
fn visit_peers(unit: &Path, files: Files<'_>, visit: &mut dyn FnMut(&Peer<'_>)) {
    let source = files.get::<SourceRoot>(unit);
    if source.root.kind != RootKind::Dialect {
        return;
    }

    for directory in DialectSet::peers(unit, &source.paths[0], files) {
        let peer = files.get::<SourceRoot>(&directory);

        // A copy of the dialect is never used together with it.
        if peer.root.names.owner != source.root.names.owner {
            visit(&Peer { root: &peer.root, texts: &|file| files.get(&peer.paths[file]) });
        }
    }
}

/// Returns the manifest of an outer root that Rootform reads the one in `unit` as a part of.
fn enclosing_manifest(unit: &Path, files: Files<'_>) -> Option<Location> {
    let parent = unit.parent()?;
    if files.is_git_root(unit) {
        return None;
    }
    let outer_directory = files.get::<EnclosingRoot>(parent).directory.clone()?;

    // Rootform does not read the hidden directories of a root.
    let relative_path = unit.strip_prefix(&outer_directory).ok()?;
    if relative_path.iter().any(is_hidden) {
        return None;
    }

    files.get::<SourceRoot>(&outer_directory).manifest_location(files)
}

/// Reads the dialects that the file at `path` is used with, unless some may be missing.
fn selected_dialects(path: &Path, files: Files<'_>) -> Option<SelectedDialects> {
    let mut selected = SelectedDialects::default();
    for scope in DialectScope::all_of(path, files) {
        selected.found.extend(read_dialects(&*scope.all_if_complete()?, files));
        selected.built_in.extend(BUILT_IN_DIALECTS.iter().filter(|it| scope.selects(it)));
    }
    Some(selected)
}

fn read_dialects(dialects: &DialectSet, files: Files<'_>) -> Vec<Arc<Root>> {
    dialects
        .roots
        .keys()
        .map(|directory| Arc::clone(&files.get::<SourceRoot>(directory).root))
        .collect()
}

/// Records which assumptions do not hold, for each file that has any diagnostic.
fn record_refuted_assumptions(
    source: &SourceRoot,
    refuted_by_dialects: Assumptions,
    root_diagnostics: &[UnitDiagnostic],
    files: Files<'_>,
    report: &mut UnitReport,
) {
    let reported_files: BTreeSet<FileId> =
        root_diagnostics.iter().map(|diagnostic| diagnostic.file).collect();
    let has_own_diagnostics = |path: &PathBuf| {
        !source.unread.contains(path)
            && !files.engine().file_report(path, files).diagnostics.is_empty()
    };

    for (file, (path, refuted)) in FileId::enumerate(source.paths.iter().zip(source.root.refuted()))
    {
        let has_findings = !source.root.files[file].findings.is_empty();
        if reported_files.contains(&file) || has_findings || has_own_diagnostics(path) {
            report.member_mut(path).refuted = refuted | refuted_by_dialects;
        }
    }
}
