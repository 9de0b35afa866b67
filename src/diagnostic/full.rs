//! The engine's own type for a report: the text that users see, and what the engine knows besides.

use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::run_names::RunNames;
use crate::diagnostic::{Assumptions, Diagnostic, FileDiagnostic, Location, RelatedFile, Severity};
use crate::id::{FileId, Id};
use crate::span::Span;
use crate::text::{listed, on_one_line};
use crate::version::Version;
use smol_str::SmolStr;
use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;
use std::{mem, slice};

/// A [`Diagnostic`], to which it dereferences, with what it is about and how it can be fixed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FullDiagnostic {
    /// Its `fix` has the edits in the file of the diagnostic.
    text: Diagnostic,
    subject: Option<Arc<Subject>>,
    /// The environments whose inputs cause it, such as `prod` or `env/prod.tfvars`.
    environments: Vec<String>,
    /// The files with the inputs of the scenarios in which it shows.
    input_files: BTreeSet<PathBuf>,
    /// The runs in which it shows. There are none if it does not depend on the inputs of a run.
    failing_runs: Vec<RunNames>,
    /// The address of the provider on whose version it depends.
    provider: Option<SmolStr>,
    precedence: Precedence,
    remedy: Remedy,
    /// The first release that accepts the result of its fix.
    fix_needs: Option<Arc<ProviderRelease>>,
    format_preview: Option<Arc<FormatPreview>>,
}

/// The first lines that formatting would change, without their secrets.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct FormatPreview {
    /// The number of the first line, from 1.
    pub(crate) first_line: usize,
    pub(crate) removed: Vec<String>,
    pub(crate) added: Vec<String>,
}

/// The part of a top-level block that a diagnostic is about, wherever that is reported. Both `acl = "private"` and
/// `aws_s3_bucket.logs.acl` have the `acl` of that bucket as their subject.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct Subject {
    pub(crate) file: FileId,
    /// The span of the type and the labels of the block.
    pub(crate) header: Span,
    /// The types of nested blocks, and then the name of an item. It is empty for the type of the block itself.
    pub(crate) path: Vec<String>,
}

#[derive(PartialEq, Eq, Debug)]
pub(crate) struct ProviderRelease {
    pub(crate) address: String,
    pub(crate) version: Version,
}

/// The role of a report if its mistake has several places, such as a wrong value and its variable.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) enum Precedence {
    #[default]
    Only,
    /// It is not shown if the report at this place is suppressed, or is in the baseline.
    Supersedes(Location),
    /// It is not shown, but the suppressions and the baseline entries for its place count as used.
    Superseded {
        /// The better reports that are in files of values. If one of these files is not in the run, this report
        /// takes its place.
        by: Vec<(PathBuf, Span)>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Remedy {
    /// The fix of the text, if it has one, is all there is.
    InText,
    /// The fix is that of a migration, with these edits in other files.
    Migration(Vec<Arc<FileEdits>>),
    /// All edits of the fix are in another file.
    Elsewhere(Arc<FileEdits>),
    /// The formatter resolves it.
    Formatting,
    /// There is no fix, and the help says why.
    Refused(Arc<Refusal>),
    /// There is no fix, and only the JSON output says why.
    QuietlyRefused(Arc<Refusal>),
}

/// The part of a fix that is in one file.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct FileEdits {
    pub(crate) file: Arc<RelatedFile>,
    pub(crate) edits: Vec<Edit>,
}

/// A diagnostic in one file of a unit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct UnitDiagnostic {
    pub(crate) file: FileId,
    pub(crate) diagnostic: FullDiagnostic,
}

impl UnitDiagnostic {
    pub(crate) fn new(file: FileId, diagnostic: impl Into<FullDiagnostic>) -> Self {
        Self { file, diagnostic: diagnostic.into() }
    }
}

impl From<UnitDiagnostic> for FileDiagnostic {
    fn from(UnitDiagnostic { file, diagnostic }: UnitDiagnostic) -> Self {
        Self { file: file.index(), diagnostic: diagnostic.into_public() }
    }
}

impl Borrow<Diagnostic> for FullDiagnostic {
    fn borrow(&self) -> &Diagnostic {
        &self.text
    }
}

impl From<Diagnostic> for FullDiagnostic {
    fn from(text: Diagnostic) -> Self {
        Self {
            text,
            subject: None,
            environments: Vec::new(),
            input_files: BTreeSet::new(),
            failing_runs: Vec::new(),
            provider: None,
            precedence: Precedence::Only,
            remedy: Remedy::InText,
            fix_needs: None,
            format_preview: None,
        }
    }
}

impl Deref for FullDiagnostic {
    type Target = Diagnostic;

    fn deref(&self) -> &Diagnostic {
        &self.text
    }
}

impl FullDiagnostic {
    pub(crate) const fn text(&self) -> &Diagnostic {
        &self.text
    }

    pub(crate) const fn text_mut(&mut self) -> &mut Diagnostic {
        &mut self.text
    }

    /// Returns the diagnostic as the library has it. A fix in several files is only described, since the edits in one
    /// of them would break the code.
    pub(crate) fn into_public(mut self) -> Diagnostic {
        if !self.other_edits().is_empty()
            && let Some(fix) = self.text.fix.take()
        {
            self.text.help = Some(format!("{}, with `rf lint --fix --unsafe-fixes`", fix.message));
        }
        self.text
    }

    pub(crate) fn environments(&self) -> &[String] {
        &self.environments
    }

    pub(crate) const fn input_files(&self) -> &BTreeSet<PathBuf> {
        &self.input_files
    }

    /// Adds the environments and the files with whose inputs it shows.
    pub(crate) fn add_inputs(&mut self, environments: &[String], files: &BTreeSet<PathBuf>) {
        for environment in environments {
            if !self.environments.contains(environment) {
                self.environments.push(environment.clone());
            }
        }
        self.input_files.extend(files.iter().cloned());
    }

    /// Returns the names of all runs in which it shows. Returns `None` if it does not depend on the inputs of a
    /// run, or if there are too many runs.
    pub(crate) fn failing_runs(&self) -> Option<BTreeSet<String>> {
        RunNames::list(&self.failing_runs).filter(|names| !names.is_empty())
    }

    pub(crate) fn set_failing_runs(&mut self, runs: RunNames) {
        self.failing_runs = vec![runs];
    }

    /// Adds the runs of a diagnostic about the same mistake.
    pub(crate) fn add_failing_runs(&mut self, repeat: &Self) {
        // If one of them shows whatever the inputs are, so does the mistake.
        if self.failing_runs.is_empty() || repeat.failing_runs.is_empty() {
            self.failing_runs.clear();
        } else if self.failing_runs.last() != repeat.failing_runs.last() {
            self.failing_runs.extend_from_slice(&repeat.failing_runs);
        }
    }

    pub(crate) fn provider(&self) -> Option<&str> {
        self.provider.as_deref()
    }

    pub(crate) fn set_provider(&mut self, address: &str) {
        self.provider = Some(address.into());
    }

    /// Returns the message for a format that has no room for related places.
    pub(crate) fn message_with_environments(&self) -> String {
        if self.environments.is_empty() {
            return self.message.clone();
        }
        format!("{} (fails with {})", self.message, listed(&self.environments, "and"))
    }

    /// Changes the text with one of the methods of [`Diagnostic`].
    #[must_use]
    pub(crate) fn map(self, change: impl FnOnce(Diagnostic) -> Diagnostic) -> Self {
        Self { text: change(self.text), ..self }
    }

    /// See [`Diagnostic::warning`].
    #[must_use]
    pub(crate) fn warning(self) -> Self {
        self.map(Diagnostic::warning)
    }

    /// See [`Diagnostic::at_most`].
    #[must_use]
    pub(crate) fn at_most(self, severity: Severity) -> Self {
        self.map(|text| text.at_most(severity))
    }

    pub(crate) const fn subject(&self) -> Option<&Arc<Subject>> {
        self.subject.as_ref()
    }

    /// Removes the [`Subject`], so that no migration applies.
    pub(crate) fn remove_subject(&mut self) {
        self.subject = None;
    }

    /// Sets the [`Subject`], for the block with a `header` in a file.
    #[must_use]
    pub(crate) fn with_subject(
        self,
        (file, header): (FileId, Span),
        path: &[impl AsRef<str>],
    ) -> Self {
        let path = path.iter().map(|name| name.as_ref().to_owned()).collect();
        Self { subject: Some(Arc::new(Subject { file, header, path })), ..self }
    }

    pub(crate) const fn precedence(&self) -> &Precedence {
        &self.precedence
    }

    pub(crate) fn set_precedence(&mut self, precedence: Precedence) {
        self.precedence = precedence;
    }

    /// Adds the reports that supersede a repeat of it.
    pub(crate) fn add_superseders(&mut self, repeat: &Self) {
        if let (Precedence::Superseded { by }, Precedence::Superseded { by: more }) =
            (&mut self.precedence, &repeat.precedence)
        {
            by.extend_from_slice(more);
        }
    }

    #[must_use]
    pub(crate) fn superseded(self) -> Self {
        Self { precedence: Precedence::Superseded { by: Vec::new() }, ..self }
    }

    pub(crate) const fn is_superseded(&self) -> bool {
        matches!(self.precedence, Precedence::Superseded { .. })
    }

    /// Makes it supersede the report at `place`, and refers to that place.
    #[must_use]
    pub(crate) fn superseding(mut self, place: Location, label: &str) -> Self {
        self.precedence = Precedence::Supersedes(place.clone());
        self.map(|text| text.related_at(place, label))
    }

    /// Sets the fix of a migration. `fix` has the edits in the file of the diagnostic.
    pub(crate) fn set_migration(&mut self, fix: Fix, others: Vec<Arc<FileEdits>>) {
        for other in &others {
            let place = Location { file: Some(Arc::clone(&other.file)), span: other.edits[0].span };
            self.text.add_related(place, "this has to change with it");
        }

        self.text.set_fix(fix);
        self.text.assumptions.remove(Assumptions::TYPO);
        self.remedy = Remedy::Migration(others);
    }

    /// Sets a fix whose edits are in the `other` file, or else in that of the diagnostic.
    pub(crate) fn set_fix_in(&mut self, other: Option<Arc<RelatedFile>>, mut fix: Fix) {
        if let Some(file) = other {
            self.remedy =
                Remedy::Elsewhere(Arc::new(FileEdits { file, edits: mem::take(&mut fix.edits) }));
        }
        self.text.set_fix(fix);
    }

    pub(crate) fn fix_needs(&self) -> Option<&ProviderRelease> {
        self.fix_needs.as_deref()
    }

    pub(crate) fn set_fix_needs(&mut self, address: &str, version: &Version) {
        let release = ProviderRelease { address: address.to_owned(), version: version.clone() };
        self.fix_needs = Some(Arc::new(release));
    }

    pub(crate) fn format_preview(&self) -> Option<&FormatPreview> {
        self.format_preview.as_deref()
    }

    #[must_use]
    pub(crate) fn with_format_preview(self, preview: Option<FormatPreview>) -> Self {
        Self { format_preview: preview.map(Arc::new), ..self }
    }

    pub(crate) const fn has_migration(&self) -> bool {
        self.text.fix.is_some() && matches!(self.remedy, Remedy::Migration(_))
    }

    /// Returns the parts of its fix in other files. They must be applied in all files, or in none.
    pub(crate) fn other_edits(&self) -> &[Arc<FileEdits>] {
        match &self.remedy {
            Remedy::Migration(others) if self.fix.is_some() => others,
            Remedy::Elsewhere(other) if self.fix.is_some() => slice::from_ref(other),
            _ => &[],
        }
    }

    /// Removes the fix, if there is one, and says why.
    pub(crate) fn withhold_fix(&mut self, refusal: impl Into<Refusal>) {
        if self.fix.is_some() {
            self.text.fix_in_words();
            self.refuse_fix(refusal);
        }
    }

    /// Says why there is no fix, after the help.
    pub(crate) fn refuse_fix(&mut self, refusal: impl Into<Refusal>) {
        let refusal = refusal.into();
        let advice = self.text.help.take().map(|help| format!("{help}; ")).unwrap_or_default();
        let reason = on_one_line(refusal.to_string());

        self.text.help = Some(format!("{advice}there is no fix, because {reason}"));
        self.remedy = Remedy::Refused(Arc::new(refusal));
    }

    /// Turns the fix into the help, if there is one, and records the reason without adding it there.
    pub(crate) fn refuse_fix_quietly(&mut self, refusal: Refusal) {
        self.text.fix_in_words();
        self.remedy = Remedy::QuietlyRefused(Arc::new(refusal));
    }

    /// Checks whether the help says why there is no fix.
    pub(crate) const fn explains_missing_fix(&self) -> bool {
        matches!(self.remedy, Remedy::Refused(_))
    }

    pub(crate) fn refusal(&self) -> Option<&Refusal> {
        match &self.remedy {
            Remedy::Refused(refusal) | Remedy::QuietlyRefused(refusal) => Some(refusal),
            _ => None,
        }
    }

    /// Records that formatting the file resolves it.
    #[must_use]
    pub(crate) fn fixed_by_formatting(self) -> Self {
        Self { remedy: Remedy::Formatting, ..self }
    }

    pub(crate) const fn is_fixed_by_formatting(&self) -> bool {
        matches!(self.remedy, Remedy::Formatting)
    }
}
