//! Formatting the files of a project.

use super::discovery_error::ProblemKind;
use super::file::{File, Purpose};
use super::{Change, Problem, Project, Text};
use crate::diagnostic::Diagnostic;
use crate::fmt::canonical::Rejection;
use crate::fmt::{Formatted, Formatter};
use crate::languages::is_template;
use crate::lint::{LintSet, Linter, Options};
use crate::schema::redact::hide;
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, Replacer};
use crate::span::Span;
use crate::syntax::other_format::OtherFormat;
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
        let replacer = Replacer::default();
        let files: Vec<&File> = self.files.iter().filter(|file| file.is_requested()).collect();
        let outcomes =
            self.map_with(&files, |(formatter, buffer): &mut (Formatter, String), file| {
                let path = &file.entry.path;
                self.progress.fetch_add(1, Ordering::Relaxed);
                if is_template(path) {
                    return Some(FormatOutcome::Skipped(path.clone(), OtherFormat::Template));
                }
                let source =
                    match self.workspace.documents.read_regular(path, std::mem::take(buffer)) {
                        Ok(source) => source,
                        Err(error) => return Some(FormatOutcome::NotRead(error.into())),
                    };
                let outcome = Problem::catch(path, || {
                    let result =
                        formatter.format(&source.text, file.entry.file_type, file.format_options());
                    self.outcome(file, &source, result, (mode, &replacer))
                });
                *buffer = source.text;
                outcome.unwrap_or_else(|problem| Some(FormatOutcome::NotRead(problem)))
            });
        outcomes.into_iter().flatten().collect()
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
                    let (before, after) = (with_places(source.text.clone()), with_places(text));
                    FormatOutcome::Diff(Change { path, fixes: 0, before, after })
                }
            },
            Formatted::Rejected(failure) => FormatOutcome::Rejected(path, failure),
            Formatted::Invalid(mut errors) => {
                if let Some(format) =
                    file.other_format(&source.text, errors.iter(), self.overrides.force_exclude)
                {
                    return Some(FormatOutcome::Skipped(path, format));
                }
                let text = with_places(source.text.clone());
                hide(&mut errors, &text.sensitive);
                FormatOutcome::Invalid { path, text, errors }
            }
        })
    }

    /// Returns the spans of sensitive values in `text`, the text of `file`.
    fn sensitive(&self, file: &File, text: &str) -> Vec<Span> {
        let subject = file.subject(&self.workspace.schemas);
        let (options, none) = (Options::default(), LintSet::NONE);
        Linter::default().lint_file(text, &subject, &options, none).sensitive
    }
}
