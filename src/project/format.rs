//! Formatting the files of a project.

use super::discovery_error::ProblemKind;
use super::file::{File, Purpose, State};
use super::not_hcl::{Candidate, Cause};
use super::skipped::{Skip, SkippedFile};
use super::{Change, Problem, Project, Text};
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::fmt::canonical::Rejection;
use crate::fmt::{Formatted, Formatter};
use crate::languages::Form;
use crate::lint::{Directives, LintSet, Options, check_file};
use crate::schema::redact::hide;
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, Replacer};
use crate::span::Span;
use crate::syntax::other_format::OtherFormat;
use std::mem;
use std::path::PathBuf;
use std::sync::atomic::Ordering;

/// What to do with the formatted texts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FormatMode {
    /// Write the files.
    Write,
    /// Only report which files would change.
    Check,
    /// Return the changes.
    Diff,
}

/// Result of formatting a file that was not formatted already.
#[derive(Debug)]
pub enum FormatOutcome {
    /// It was written, or would be with [`FormatMode::Write`].
    Changed(PathBuf),
    /// It would change, with [`FormatMode::Diff`].
    Diff(Change),
    /// It has syntax errors and was left unchanged.
    Invalid {
        /// The path, as it is shown.
        path: PathBuf,
        /// The text with the places of its sensitive values.
        text: Text,
        /// The syntax errors.
        errors: Vec<Diagnostic>,
    },
    /// It was skipped because it is not HCL, although it is named like it.
    Skipped(PathBuf, OtherFormat),
    /// The formatted text failed a check, and the file was left unchanged.
    Rejected(PathBuf, Rejection),
    /// It could not be written.
    NotWritten(ReplaceError),
    /// It could not be read.
    NotRead(Problem),
}

impl Project {
    /// Formats every requested file. Returns the files that were not formatted already and those
    /// with errors, in the order of their paths.
    pub fn format(&self, mode: FormatMode) -> Vec<FormatOutcome> {
        let skipped =
            |file: SkippedFile| FormatOutcome::Skipped(file.path, file.skip.cause.format());
        self.format_files(mode).into_iter().map(|outcome| outcome.unwrap_or_else(skipped)).collect()
    }

    /// Like [`Project::format`], with the causes of skipped files.
    pub(crate) fn format_files(&self, mode: FormatMode) -> Vec<Result<FormatOutcome, SkippedFile>> {
        let replacer = Replacer::default();
        let files: Vec<&File> = self.files.iter().filter(|file| file.is_requested()).collect();
        let outcomes = self.map_with(&files, |buffers, file| {
            self.progress.fetch_add(1, Ordering::Relaxed);
            let path = &file.entry.path;
            Problem::catch(path, || self.format_file(file, buffers, (mode, &replacer)))
                .unwrap_or_else(|problem| Ok(Some(FormatOutcome::NotRead(problem))))
                .map_err(|skip| SkippedFile { path: path.clone(), skip })
                .transpose()
        });
        outcomes.into_iter().flatten().collect()
    }

    fn format_file(
        &self,
        file: &File,
        (formatter, buffer): &mut (Formatter, String),
        writing: (FormatMode, &Replacer),
    ) -> Result<Option<FormatOutcome>, Skip> {
        if let State::Skipped(skip @ Skip { cause: Cause::Unrelated, .. }) = file.state {
            return Err(skip);
        }
        let skip_for = |cause: Option<Cause>| {
            cause
                .and_then(|cause| self.skip(file, cause, &Directives::default()))
                .map_or(Ok(()), Err)
        };
        let source =
            match self.workspace.documents.read_regular(&file.entry.path, mem::take(buffer)) {
                Ok(source) => source,
                Err(error) => {
                    skip_for(error.is_git_crypt().then_some(Cause::GIT_CRYPT))?;
                    return Ok(Some(FormatOutcome::NotRead(error.into())));
                }
            };
        let result = formatter.format_in_style(&source.text, file.entry.file_type, file.style());
        skip_for(self.skip_cause(file, &source.text, &result))?;
        let outcome = self.outcome(file, &source, result, writing);
        *buffer = source.text;
        Ok(outcome)
    }

    /// Returns why a file with `text` should be left alone, given the `result` of formatting it.
    pub(super) fn skip_cause(&self, file: &File, text: &str, result: &Formatted) -> Option<Cause> {
        let errors: Vec<&Diagnostic> = match result {
            Formatted::Invalid(errors) => errors.iter().collect(),
            _ => Vec::new(),
        };
        // The canonical form of Terraform removes the quotes around interpolations and types.
        let quotes = |text: &str| memchr::memchr_iter(b'"', text.as_bytes()).count();
        let unwraps = file.entry.file_type.language.form == Form::Terraform
            && matches!(result, Formatted::Changed(new) if quotes(new) != quotes(text));
        let candidate = Candidate {
            path: &file.key,
            file_type: file.entry.file_type,
            text,
            errors: &errors,
            has_suspect_interpolations: unwraps,
        };
        candidate.cause(self.workspace.files())
    }

    fn outcome(
        &self,
        file: &File,
        source: &Source,
        formatted: Formatted,
        (mode, replacer): (FormatMode, &Replacer),
    ) -> Option<FormatOutcome> {
        let path = file.entry.path.clone();
        let with_places = |text: String| Text { sensitive: self.sensitive(file, &text), text };
        Some(match formatted {
            Formatted::Unchanged => return None,
            Formatted::Changed(text) => match mode {
                FormatMode::Check => FormatOutcome::Changed(path),
                FormatMode::Write if file.purpose == Purpose::ReadOnly => {
                    let root = self.paths.get(file.entry.argument).cloned().unwrap_or(".".into());
                    let target = file.entry.target.clone().unwrap_or_default();
                    FormatOutcome::NotRead(Problem {
                        path,
                        kind: ProblemKind::OutsideRoot { root, target, first: None, more: 0 },
                    })
                }
                FormatMode::Write => match replacer.replace(source, &text) {
                    Ok(()) => FormatOutcome::Changed(path),
                    Err(error) => FormatOutcome::NotWritten(error),
                },
                FormatMode::Diff => {
                    let before = with_places(source.text.clone());
                    let after = with_places(text);
                    FormatOutcome::Diff(Change { path, fixes: 0, before, after })
                }
            },
            Formatted::Rejected(failure) => FormatOutcome::Rejected(path, failure),
            Formatted::Invalid(mut errors) => {
                let text = with_places(source.text.clone());
                hide(&mut errors, &text.sensitive);
                FormatOutcome::Invalid { path, text, errors }
            }
        })
    }

    /// Returns the spans of sensitive values in `text`, the text of `file`.
    fn sensitive(&self, file: &File, text: &str) -> Vec<Span> {
        let subject = file.subject(&self.workspace.schemas);
        let parsed = ParsedFile::new(text.into(), subject.file_type);
        let (report, _) =
            check_file(&parsed, Some(&subject), None, &LintSet::NONE.passes(Options::default()));
        report.sensitive
    }
}
