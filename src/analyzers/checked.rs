//! The results of checking a file: on its own, and with its unit.

use super::Registered;
use super::skipped::{Candidate, Cause};
use crate::db::{Derived, Files, ParsedFile, Text};
use crate::diagnostic::{Assumptions, Diagnostic, RelatedFile};
use crate::languages::Semantics;
use crate::lint::settings::Settings;
use crate::lint::{LintedFile, is_error, lint_parsed};
use crate::messages::syntax_error;
use crate::omission::Omissions;
use crate::schema::find::Subject;
use crate::span::Span;
use foldhash::HashMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A file with the diagnostics that it has on its own.
pub(crate) struct Linted {
    /// The file. It only has its syntax if [`super::Analyzer::needs_syntax`].
    pub(crate) parsed: Arc<ParsedFile>,
    pub(crate) settings: Arc<Settings>,
    pub(crate) found: LintedFile,
    analyzer: Option<&'static Registered>,
}

impl Derived for Linted {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file_type = super::file_type(path, files);
        let (config, analyzer) = (&files.config(path), super::of_type(path, file_type, files));
        let settings = Settings::of(path, config, files);
        let lint = |parsed: &ParsedFile| {
            if analyzer.is_some_and(|analyzer| analyzer.is_attachment(path)) {
                return LintedFile::default();
            }
            let subject = Subject {
                schemas: files.schemas(),
                path: files.shown(path),
                file_type: parsed.file_type,
                config,
            };
            lint_parsed(parsed, Some(&subject), &settings.options, settings.reported)
        };
        if analyzer.is_some_and(|analyzer| !analyzer.needs_syntax())
            && let Some(text) = files.text(path)
        {
            let (parsed, found) = ParsedFile::read_once(text, file_type, lint);
            return Self { parsed: Arc::new(parsed), settings, found, analyzer };
        }
        let parsed = files.get::<ParsedFile>(path);
        let found = lint(&parsed);
        Self { parsed, settings, found, analyzer }
    }
}

impl Linted {
    /// Does the work for the unit of the file at `path` that other units may wait for.
    pub(crate) fn prepare_unit(path: &Path, files: Files<'_>) {
        if let Some(analyzer) = files.get::<Self>(path).analyzer
            && let Some(unit) = analyzer.unit_of(path, files)
        {
            analyzer.build(&unit, files);
        }
    }

    /// Does all work for the file at `path` that does not need its unit.
    pub(crate) fn prepare(path: &Path, files: Files<'_>) {
        if let Some(analyzer) = files.get::<Self>(path).analyzer {
            analyzer.index(path, files);
        }
    }
}

impl Derived for RelatedFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let linted = files.get::<Linted>(path);
        let related = Self::new(files.shown(path), &*linted.parsed.text);
        related.hide(linted.found.sensitive.clone());
        related
    }
}

/// The result of checking a unit.
#[derive(Default)]
pub(crate) struct UnitReport {
    files: HashMap<OsString, (Vec<Diagnostic>, Assumptions)>,
    /// Files and directories that the check needs and that could not be read.
    pub(crate) unread: Vec<PathBuf>,
    /// Sensitive values that only the check of the unit finds.
    pub(super) sensitive: HashMap<OsString, Vec<Span>>,
    /// Members that a search for HCL files does not find.
    pub(crate) attachments: Vec<PathBuf>,
    pub(crate) omissions: Omissions,
}

impl UnitReport {
    pub(super) fn reserve(&mut self, files: usize) {
        self.files.reserve(files);
    }

    pub(super) fn add(&mut self, path: &Path, diagnostic: Diagnostic) {
        self.files.entry(path.into()).or_default().0.push(diagnostic);
    }

    /// Records that assumptions of the diagnostics of a file do not hold.
    pub(super) fn refute(&mut self, path: &Path, assumptions: Assumptions) {
        self.files.entry(path.into()).or_default().1 = assumptions;
    }
}

/// A file with all of its diagnostics.
pub(crate) struct CheckedFile {
    pub(crate) linted: Arc<Linted>,
    pub(crate) unit: Option<(PathBuf, Arc<UnitReport>)>,
    /// The diagnostics of the check of its unit.
    pub(crate) from_unit: Vec<Diagnostic>,
    /// Assumptions of diagnostics that its unit refutes.
    pub(crate) refuted: Assumptions,
    /// Whether it has suppressions that other units with this file may need.
    pub(crate) is_shared: bool,
    /// The spans of sensitive values, in order.
    pub(crate) sensitive: Vec<Span>,
    /// Why it should be skipped, and its diagnostics dropped.
    pub(crate) skip_cause: Option<Cause>,
}

impl CheckedFile {
    /// Checks whether its language has units, and that of this file is not known.
    pub(crate) fn lacks_unit(&self) -> bool {
        self.linted.analyzer.is_some() && self.unit.is_none()
    }
}

impl Derived for CheckedFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let linted = files.get::<Linted>(path);
        let unit = linted.analyzer.and_then(|analyzer| {
            let unit = analyzer.unit_of(path, files)?;
            let report = (analyzer.report)(&unit, files);
            Some((unit, report))
        });
        let found = unit.as_ref().and_then(|(_, report)| report.files.get(path.as_os_str()));
        let (mut from_unit, refuted) = found.cloned().unwrap_or_default();
        if linted.parsed.has_conflict() {
            from_unit.retain(|found| found.lint == syntax_error::NAME);
        }
        let is_shared =
            unit.is_some() && !linted.found.directives.is_empty() && files.aliases(path).len() > 1;
        let mut sensitive = linted.found.sensitive.clone();
        sensitive.extend(
            unit.iter().filter_map(|(_, report)| report.sensitive.get(path.as_os_str())).flatten(),
        );
        sensitive.sort_unstable();
        let skip_cause = skip_cause(path, &linted, &from_unit, files);
        Self { linted, unit, from_unit, refuted, is_shared, sensitive, skip_cause }
    }
}

fn skip_cause(
    path: &Path,
    linted: &Linted,
    from_unit: &[Diagnostic],
    files: Files<'_>,
) -> Option<Cause> {
    let ParsedFile { file_type, text, .. } = &*linted.parsed;
    if text.is_empty() && files.get::<Text>(path).is_git_crypt {
        return Some(Cause::GIT_CRYPT);
    }
    let all = || linted.found.diagnostics.iter().chain(from_unit);
    let errors: Vec<&Diagnostic> = all().filter(|found| is_error(found)).collect();
    let has_suspect_interpolations = match file_type.semantics() {
        Semantics::Unknown => all().next().is_some(),
        // The names of a template are errors here, but fixes also have to fit the version.
        Semantics::Terraform => all().any(|found| found.fix.is_some()),
        _ => false,
    };
    Candidate { path, file_type: *file_type, text, errors: &errors, has_suspect_interpolations }
        .cause(files)
}
