//! The diagnostics of the last check as they are reported: without secrets, without the diagnostics in a baseline,
//! and without repetitions for files that have several paths.

pub(super) mod baseline;
pub(super) mod coverage;
mod fix_limits;
mod format_preview;
mod mentions;
mod misleading_excludes;
mod missing_schemas;
mod of_file;
mod omissions;
mod skipped;
mod string_texts;
pub(super) mod superseded;
mod unformatted;
mod unmatched_patterns;
mod unused_settings;

use super::discovery::hidden::HiddenPath;
use super::file::{FileDiagnostics, ProjectFile};
use super::secrets::Redactor;
use super::{Project, affected};
use crate::db::parent;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason};
use crate::diagnostic::program::TerraformTool;
use crate::diagnostic::{Diagnostic, Level};
use crate::languages::terraform::tool::program_for;
use crate::lint::{is_likely_mistake, is_syntax_error};
use crate::source::file_types::Semantics;
use crate::source::path::by_path;
use crate::span::Span;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The fixes that diagnostics keep.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FixTexts {
    /// Only the fixes that a report can show.
    WithoutSecrets,
    /// All fixes, for an editor that applies them.
    Exact,
}

/// What makes two diagnostics the same, whichever path of their file they were found under.
#[derive(PartialEq, Eq, Hash)]
struct DiagnosticIdentity {
    real_path: PathBuf,
    span: Span,
    message: String,
}

impl Project {
    /// Returns the diagnostics of the last check, in the order of the paths. A file's list is empty if all of its
    /// diagnostics are suppressed, and other clean files are omitted.
    pub fn diagnostics(&self) -> impl Iterator<Item = FileDiagnostics<'_>> {
        self.reported().map(|mut file| {
            // The caller could only apply the edits in this file, which would break the code.
            for (_, diagnostic) in &mut file.diagnostics {
                diagnostic.describe_fix_in_other_files();
            }
            file
        })
    }

    /// Like [`Self::diagnostics`], but keeps the fixes that span several files, which a report can show.
    pub(crate) fn reported(&self) -> impl Iterator<Item = FileDiagnostics<'_>> {
        let files: Vec<&ProjectFile> =
            self.files.iter().filter(|file| file.may_have_diagnostics()).collect();
        let results_by_file = self.map_in_parallel(&files, |file| {
            self.reported_diagnostics(file, FixTexts::WithoutSecrets)
        });

        let mut seen = HashSet::default();
        let mut reported = Vec::new();
        for (file, results) in files.into_iter().zip(results_by_file) {
            let Some(mut results) = results else { continue };

            if file.entry.is_shared || !file.is_requested() {
                self.remove_repetitions(file, &mut results, &mut seen);
            }
            if file.is_requested() || !results.diagnostics.is_empty() {
                reported.push(results);
            }
        }

        reported.sort_by(|a, b| by_path(a.path, b.path));
        reported.into_iter()
    }

    /// Removes the diagnostics that were `seen` under another path of a file, and adds the rest to `seen`.
    ///
    /// Through symlinks, a file can be checked under several paths. A path that was not requested does not repeat a
    /// diagnostic, unless it is an error from the unit that this path belongs to.
    fn remove_repetitions(
        &self,
        file: &ProjectFile,
        results: &mut FileDiagnostics<'_>,
        seen: &mut HashSet<DiagnosticIdentity>,
    ) {
        let real_path = self.workspace.files().real_path(&file.key);
        let unit_errors: HashSet<Span> = file.unit_errors().map(|error| error.span).collect();

        results.diagnostics.retain(|(_, diagnostic)| {
            let is_first = seen.insert(DiagnosticIdentity {
                real_path: real_path.clone(),
                span: diagnostic.span,
                message: diagnostic.message.clone(),
            });
            is_first || file.is_requested() || unit_errors.contains(&diagnostic.span)
        });
    }

    /// Counts the warnings in a file that are likely mistakes, unless the user has chosen a level for those.
    pub(crate) fn count_unaddressed_mistakes(&self, results: &FileDiagnostics<'_>) -> usize {
        let checked =
            self.position(results.path).and_then(|position| self.files[position].checked());
        if !checked
            .is_some_and(|checked| checked.file_check.settings.levels.lacks_level_for_mistakes())
        {
            return 0;
        }

        let warnings = results.diagnostics.iter().filter(|(level, _)| *level == Level::Warn);
        warnings.filter(|(_, diagnostic)| is_likely_mistake(diagnostic)).count()
    }

    /// Returns the checks that could not run, with the paths of their files or units as they are shown, in order.
    pub(crate) fn omissions(&self) -> Vec<(PathBuf, Omission)> {
        omissions::collect_omissions(self)
    }

    /// Returns the program to suggest for a file. Searches the repository.
    fn program_of(&self, file: &ProjectFile) -> TerraformTool {
        program_for(parent(&file.key), self.workspace.files())
    }

    /// Returns the program to suggest for the whole run, which is `tofu` if all of its modules are for OpenTofu.
    pub(crate) fn program(&self) -> TerraformTool {
        let requested = self.files.requested();
        let mut programs = requested
            .filter(|file| file.entry.file_type.semantics() == Semantics::Terraform)
            .map(|file| self.program_of(file))
            .peekable();
        let is_all_opentofu =
            programs.peek().is_some() && programs.all(|it| it == TerraformTool::OpenTofu);
        if is_all_opentofu { TerraformTool::OpenTofu } else { TerraformTool::Terraform }
    }

    /// Returns the hidden files and directories with HCL that the search has skipped.
    pub(crate) fn hidden_paths(&self) -> impl Iterator<Item = (&Path, Omission)> {
        self.files.hidden_paths.iter().map(|HiddenPath { path, pattern, is_file }| {
            let pattern = pattern.clone();
            let omission = if *is_file {
                Omission::new(
                    OmissionKind::HiddenFile,
                    OmissionReason::UnlistedHiddenFile { pattern },
                )
            } else {
                Omission::new(
                    OmissionKind::HiddenDirectory,
                    OmissionReason::HiddenDirectory { pattern },
                )
            };
            (path.as_path(), omission)
        })
    }

    /// Returns the diagnostics of a file that are not in a baseline, and the one that says that it's not formatted.
    pub(super) fn reported_diagnostics<'f>(
        &self,
        file: &'f ProjectFile,
        fixes: FixTexts,
    ) -> Option<FileDiagnostics<'f>> {
        let mut results = self.new_diagnostics(file, fixes)?;
        if let Some(unformatted) = self.unformatted_diagnostic(file, &results) {
            results.diagnostics.push((Level::Deny, unformatted));
        }
        Some(results)
    }

    /// Returns the diagnostics of a file that are not in a baseline.
    fn new_diagnostics<'f>(
        &self,
        file: &'f ProjectFile,
        fixes: FixTexts,
    ) -> Option<FileDiagnostics<'f>> {
        let mut results = self.redacted_diagnostics(file, fixes)?;
        self.baselines.hide(file, &mut results, self.workspace.files());

        // `-A mistakes` and `-A warnings` turn off only some diagnostics of a lint. The baseline keeps their entries.
        results.diagnostics.retain(|(level, _)| *level != Level::Allow);

        // An entry for another place of a mistake hides it too.
        let has_entries = |path: &Path| !self.baselines.entries_for(path).is_empty();
        results.diagnostics.retain(|(_, diagnostic)| {
            let other_places = superseded::other_places(diagnostic, file, self, &has_entries);
            !other_places.into_iter().any(|place| self.baselines.has_entry_for(place))
        });
        Some(results)
    }

    /// Returns all diagnostics of a file, without its secrets.
    pub(super) fn redacted_diagnostics<'f>(
        &self,
        file: &'f ProjectFile,
        fixes: FixTexts,
    ) -> Option<FileDiagnostics<'f>> {
        let mut results = file.diagnostics(self)?;
        if self.hides_unrelated_warnings(file) {
            results
                .diagnostics
                .retain(|(level, diagnostic)| self.concerns_change(*level, diagnostic, file));
        }

        let mut redactor =
            Redactor::new(&file.key, results.text, results.sensitive, self.workspace.files());
        redactor.keeps_fixes = fixes == FixTexts::Exact;
        for (_, diagnostic) in &mut results.diagnostics {
            redactor.redact(diagnostic);
        }

        // This comes after the redaction, which can drop a help. It quotes no value.
        let diagnostics = results.diagnostics.iter_mut().map(|(_, diagnostic)| diagnostic);
        let errors = diagnostics.filter(|found| is_syntax_error(found));
        let overruled = file.checked().and_then(|checked| checked.skip_cause);
        file.explain_syntax_errors(errors, results.text, overruled, self);
        Some(results)
    }

    /// Checks whether a file only reports the warnings that a change may cause. A baseline lists the old warnings, so
    /// with a baseline there is no need to guess which warnings are new.
    fn hides_unrelated_warnings(&self, file: &ProjectFile) -> bool {
        file.is_indirectly_affected() && !self.baselines.apply_to(&file.key)
    }

    /// Checks whether a diagnostic in an affected file is reported.
    fn concerns_change(&self, level: Level, diagnostic: &Diagnostic, file: &ProjectFile) -> bool {
        level == Level::Deny || affected::is_due_to_change(diagnostic, file, self)
    }

    /// Counts the affected files with warnings that are not reported, since the change does not seem to cause them.
    pub(crate) fn files_with_unrelated_warnings(&self) -> usize {
        let affected: Vec<&ProjectFile> =
            self.files.iter().filter(|file| self.hides_unrelated_warnings(file)).collect();
        self.map_in_parallel(&affected, |file| self.has_unrelated_warnings(file))
            .into_iter()
            .filter(|has_unrelated| *has_unrelated)
            .count()
    }

    fn has_unrelated_warnings(&self, file: &ProjectFile) -> bool {
        let Some(results) = file.diagnostics(self) else { return false };
        results
            .diagnostics
            .iter()
            .any(|(level, diagnostic)| !self.concerns_change(*level, diagnostic, file))
    }
}
