//! Checks each `rootform.lock`.

use super::lock_file::{LockFormat, RootformLock, Selection};
use super::roots::{declared_version, is_rootform_path};
use super::selections::{SelectedSource, vendor_directory};
use crate::db::{EntryKind, Files, Listing, ParsedFile, parent};
use crate::diagnostic::omission::{OmissionKind, OmissionReason};
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::interface::symbols::{Occurrence, Symbol, SymbolResolver};
use crate::languages::interface::{Analyzer, EdgeReason, Pass, UnitEdge, UnitReport};
use crate::languages::rootform::root::RootKind;
use crate::source::absolute;
use crate::source::file_types::FileType;
use crate::source::path::is_hidden;
use crate::span::Span;
use regex::Regex;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

/// A string with a user and a password before a host.
static CREDENTIALS: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#""[^"\s]*:[^"\s]*@[^"\s]*"?"#).expect("the pattern is valid"));

/// Checks a lock, unless it has an unknown `format_version`.
pub(crate) struct LockPass(pub(crate) fn(&LockContext<'_>, &mut Vec<Diagnostic>));

impl Pass for LockPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// A lock, as it is passed to lints.
pub(crate) struct LockContext<'a> {
    pub(crate) text: &'a str,
    pub(crate) lock: &'a RootformLock,
    pub(super) path: &'a Path,
    pub(super) files: Files<'a>,
}

/// What Rootform finds at the path of a selection, or at that of its vendored copy.
pub(crate) enum LocalSource {
    /// No source root of that kind and name.
    Missing,
    Found {
        /// The version in its manifest, with the location.
        version: Option<(String, Location)>,
    },
}

impl LockContext<'_> {
    /// Returns what is at the path of a `selection`, unless it's vendored or outside the repository.
    pub(crate) fn local_source(&self, selection: &Selection) -> Option<LocalSource> {
        let Self { path, files, .. } = *self;
        if selection.vendored_copy(path, files).is_some() {
            return None;
        }

        match selection.source(path, files) {
            SelectedSource::Elsewhere => None,
            SelectedSource::Root(root) if selection.may_be_in(&root, files) => {
                Some(LocalSource::Found { version: declared_version(&root, files) })
            }
            SelectedSource::Root(_) | SelectedSource::Missing => Some(LocalSource::Missing),
        }
    }

    /// Returns the names of the vendored dialects or policy packs, unless the project has no directory for them.
    pub(crate) fn vendored_names(&self, kind: RootKind) -> Option<Vec<String>> {
        let directory = self.files.directory(parent(self.path), vendor_directory(kind))?;
        let listing = self.files.get::<Listing>(&directory);

        let copies = listing
            .entries
            .iter()
            .filter(|entry| entry.kind == EntryKind::Directory && !is_hidden(&entry.path));
        let names =
            copies.filter_map(|entry| Some(entry.path.file_name()?.to_string_lossy().into()));
        (!listing.is_unreadable).then(|| names.collect())
    }

    pub(crate) fn vendored_copy(&self, selection: &Selection) -> LocalSource {
        match selection.vendored_copy(self.path, self.files) {
            Some(root) => LocalSource::Found { version: declared_version(&root, self.files) },
            None => LocalSource::Missing,
        }
    }
}

/// The analyzer for Rootform's locks, each of which is a unit.
#[derive(Default)]
pub(crate) struct RootformLocks;

impl Analyzer for RootformLocks {
    fn handles(&self, _: &Path, file_type: FileType, _: Files<'_>) -> bool {
        file_type == FileType::ROOTFORM_LOCK
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(path.to_owned())
    }

    fn members(&self, unit: &Path, _: Files<'_>) -> Vec<PathBuf> {
        vec![unit.to_owned()]
    }

    fn is_attachment(&self, _: &Path) -> bool {
        true
    }

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<UnitEdge> {
        let lock = files.get::<RootformLock>(unit);
        let roots = lock.selections.iter().filter_map(|it| match it.source(unit, files) {
            SelectedSource::Root(root) => Some(root),
            SelectedSource::Elsewhere | SelectedSource::Missing => None,
        });
        let copies = lock.selections.iter().filter_map(|it| it.vendored_copy(unit, files));
        UnitEdge::all(EdgeReason::Overlaps, roots.chain(copies))
    }

    fn possible_former_dependencies<'p>(&self, changed: &[&'p Path]) -> Vec<&'p Path> {
        changed.iter().copied().filter(|path| is_rootform_path(path)).collect()
    }

    fn former_edges(&self, unit: &Path, candidates: &[&Path], files: Files<'_>) -> Vec<UnitEdge> {
        let directories = selected_directories(unit, files);

        // Such a file may have had the manifest of a selection.
        let is_selected = |path: &&Path| directories.iter().any(|it| path.starts_with(it));
        UnitEdge::all(EdgeReason::Overlaps, candidates.iter().copied().filter(is_selected))
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        let Some(text) = files.text(path) else { return Vec::new() };

        // "repository": "user:password@registry.example/team", even in invalid JSON.
        let credentials = CREDENTIALS.find_iter(&text);
        credentials.map(|found| Span::new(found.start(), found.end())).collect()
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, path: &Path, files: Files<'_>) -> UnitReport {
        let mut report = UnitReport::default();
        let Some(text) = files.text(path) else { return report };

        let lock = files.get::<RootformLock>(path);
        if lock.format == LockFormat::Unknown {
            report.omissions.add(OmissionKind::File, OmissionReason::UnknownLockFormat, None);
            return report;
        }

        let context = LockContext { text: &text, lock: &lock, path, files };
        let passes = files.engine().passes(&mut std::iter::once(path), files);
        let mut diagnostics = Vec::new();
        for (_, LockPass(check)) in passes.of_type() {
            check(&context, &mut diagnostics);
        }
        for diagnostic in diagnostics {
            report.add(path, diagnostic);
        }
        context.record_gaps_in_vendored_copies(&mut report.omissions);
        report
    }
}

/// Returns the directories in which the selections of a `lock` and other vendored copies can be. They need not exist.
fn selected_directories(lock: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let contents = files.get::<RootformLock>(lock);
    let paths = contents.selections.iter().flat_map(Selection::paths);
    let vendored = [RootKind::Dialect, RootKind::Pack].map(|kind| vendor_directory(kind).into());
    paths.chain(vendored).map(|path| absolute(parent(lock), &path)).collect()
}

impl SymbolResolver for RootformLocks {
    fn occurrences(&self, _: &Path, _: &Arc<ParsedFile>, _: Files<'_>) -> Vec<Occurrence> {
        Vec::new()
    }

    fn home(&self, _: &Path, _: &Symbol, _: Files<'_>) -> Option<PathBuf> {
        None
    }
}
