//! The results of checking a file on its own, and of checking a unit.

use super::Analyzer;
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::omission::Omissions;
use crate::diagnostic::{Assumptions, Diagnostic, RelatedFile};
use crate::source::file_types::FileType;
use crate::span::Span;
use foldhash::HashMap;
use std::any::Any;
use std::ffi::OsString;
use std::marker::PhantomData;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The result of checking a file without its unit.
pub(crate) struct FileReport {
    /// The type, by the name and the content.
    pub(crate) file_type: FileType,
    /// The text; empty if the file cannot be read.
    pub(crate) text: Arc<str>,
    /// The diagnostics of all levels, before suppressions are applied.
    pub(crate) diagnostics: Vec<Diagnostic>,
    /// Whether the file is a schema, or has one that isn't built in. That schema may be unreadable.
    pub(crate) has_schema: bool,
    /// What the check against its schema has left out.
    pub(crate) omissions: Omissions,
    /// The spans of sensitive values, in order.
    pub(crate) sensitive: Vec<Span>,
    /// The data for the check of its unit. It is taken out before the report is stored; see
    /// [`Engine::summary`](super::Engine::summary).
    pub(crate) summary: Option<UnitFileSummary>,
}

/// The data that an analyzer keeps of a file for the check of its unit. Each analyzer has its own type.
pub(crate) type UnitFileSummary = Arc<dyn Any + Send + Sync>;

impl FileReport {
    /// Creates a report that has no diagnostics yet.
    pub(crate) fn without_checks(file: &ParsedFile) -> Self {
        Self {
            file_type: file.file_type,
            text: Arc::clone(&file.text),
            diagnostics: Vec::new(),
            has_schema: false,
            omissions: Omissions::default(),
            sensitive: Vec::new(),
            summary: None,
        }
    }

    pub(crate) fn add_all(&mut self, diagnostics: impl IntoIterator<Item = Diagnostic>) {
        self.diagnostics.extend(diagnostics);
    }
}

impl Derived for RelatedFile {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let report = files.engine().file_report(path, files);
        let related = Self::new(files.shown(path), &*report.text);
        related.hide(report.sensitive.clone());
        related
    }
}

/// A file for a diagnostic to refer to, in which all values are hidden.
pub(crate) struct WithoutValues(pub(crate) Arc<RelatedFile>);

impl Derived for WithoutValues {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let related = RelatedFile::new(files.shown(path), &*file.text);
        related.hide(file.value_spans());
        Self(Arc::new(related))
    }
}

/// The result of checking a unit.
#[derive(Default)]
pub(crate) struct UnitReport {
    /// The path of the unit, which [`Self::of`] sets.
    pub(crate) unit: PathBuf,
    /// The reports of the files that have a result, by their paths.
    members: HashMap<OsString, MemberReport>,
    /// Files and directories that the check needs and that could not be read.
    pub(crate) unread: Vec<PathBuf>,
    /// Members that a search for HCL files does not find.
    pub(crate) attachments: Vec<PathBuf>,
    /// The files that a run of the unit loads although Git ignores them. See [`Self::add_loaded`].
    pub(crate) ignored_files: Vec<(PathBuf, Loading)>,
    pub(crate) omissions: Omissions,
}

/// The part of a [`UnitReport`] for one file.
#[derive(Clone, Default)]
pub(crate) struct MemberReport {
    pub(crate) diagnostics: Vec<Diagnostic>,
    /// The assumptions of its diagnostics that do not hold.
    pub(crate) refuted: Assumptions,
}

/// The report of the analyzer `A`. A directory can be a unit of several analyzers.
struct ReportOf<A>(Arc<UnitReport>, PhantomData<fn() -> A>);

impl<A: Analyzer + Default + 'static> Derived for ReportOf<A> {
    fn derive(unit: &Path, files: Files<'_>) -> Self {
        let mut report = UnitReport { unit: unit.to_owned(), ..A::default().check(unit, files) };
        report.omissions.shrink_to_fit();
        Self(Arc::new(report), PhantomData)
    }
}

/// Whether a tool loads a file of a unit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Loading {
    Certain,
    /// Only if someone passes it, as with `-var-file=prod.tfvars`.
    OnRequest,
}

impl UnitReport {
    /// Returns the paths of the files that have a matching diagnostic, in no particular order.
    pub(crate) fn files_with(
        &self,
        is_match: impl Fn(&Diagnostic) -> bool,
    ) -> impl Iterator<Item = &Path> {
        let members = self.members.iter();
        members
            .filter(move |(_, member)| member.diagnostics.iter().any(&is_match))
            .map(|(path, _)| Path::new(path))
    }

    /// Checks a unit with the analyzer `A`, unless the last result still holds.
    pub(crate) fn of<A: Analyzer + Default + 'static>(unit: &Path, files: Files<'_>) -> Arc<Self> {
        Arc::clone(&files.get::<ReportOf<A>>(unit).0)
    }

    /// Records files that a run of the unit loads, so that a broken one fails the run even if Git ignores it.
    pub(crate) fn add_loaded<P: AsRef<Path>>(
        &mut self,
        paths: impl IntoIterator<Item = P>,
        files: Files<'_>,
    ) {
        self.add_ignored(paths, Loading::Certain, files);
    }

    /// Records the ignored files among `paths`.
    pub(crate) fn add_ignored<P: AsRef<Path>>(
        &mut self,
        paths: impl IntoIterator<Item = P>,
        loading: Loading,
        files: Files<'_>,
    ) {
        for path in paths {
            if files.is_skipped_as_ignored(path.as_ref()) {
                self.ignored_files.push((path.as_ref().to_owned(), loading));
            }
        }
    }

    pub(crate) fn member(&self, path: &Path) -> Option<&MemberReport> {
        self.members.get(path.as_os_str())
    }

    pub(crate) fn member_mut(&mut self, path: &Path) -> &mut MemberReport {
        self.members.entry(path.into()).or_default()
    }

    /// Stores the report of a file, unless it is empty.
    pub(crate) fn set_member(&mut self, path: &Path, member: MemberReport) {
        let is_empty = member.diagnostics.is_empty() && member.refuted == Assumptions::empty();
        if !is_empty {
            self.members.insert(path.into(), member);
        }
    }

    pub(crate) fn add(&mut self, path: &Path, diagnostic: Diagnostic) {
        self.member_mut(path).diagnostics.push(diagnostic);
    }
}
