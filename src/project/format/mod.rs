//! Formatting the files of a project.

mod attribute_order;
mod canonical;
mod text;

use super::formatter::canonical::CanonicalExemption;
use super::formatter::file_formatter::FileFormatter;
use super::not_hcl::why_unread_is_skipped;

use super::discovery::discover::FileEntry;
use super::discovery::error::ProblemKind;
use super::file::{CheckState, FilePurpose, FileSkip, ProjectFile, SkippedFile};
use super::formatter::skip_cause::why_not_formatted;
use super::secrets::Redactor;
use super::{Change, Problem, Project, Text};
use crate::db::ParsedFile;
use crate::diagnostic::omission::SkipCause;
use crate::diagnostic::{Diagnostic, Level};
use crate::fmt::canonical::Rejection;
use crate::fmt::skip::find_foreign_skip;
use crate::fmt::{Formatted, Formatter};
use crate::languages::interface::FormatRun;
use crate::lint::{Directives, collect_directives};
use crate::messages::unknown_directive;
use crate::schema::find::SchemaFailure;
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, Replacer};
use crate::source::text::LineIndex;
use crate::syntax::directives::mentions_any_formatter;
use crate::text::PathText;
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

/// The action for files that are not formatted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum FormatMode {
    /// Write the files.
    Write,
    /// Only report which files would change.
    Check,
    /// Return the changes.
    Diff,
}

/// What happened to a file that was not formatted already.
#[derive(Debug)]
#[non_exhaustive]
pub enum FormatOutcome {
    /// It was written, or would be with [`FormatMode::Write`].
    Changed(PathBuf),
    /// It would change, with [`FormatMode::Diff`].
    Diff(Change),
    /// Formatting could damage it, so it's left alone.
    Skipped(SkippedFile),
    /// It keeps its order, because its schema can't be used. The file can also have another result.
    NotSorted(PathBuf, SchemaFailure),
    /// It lacks the canonical form, because its header says that it's generated. It can also have another result.
    TakenForGenerated(PathBuf),
    /// It has a comment that fails to turn off the formatter. It can also have another result.
    IgnoredDirective {
        /// The path, as it is shown.
        path: PathBuf,
        /// The line of the comment, from 1.
        line: u32,
        /// What is wrong with the comment.
        diagnostic: Box<Diagnostic>,
    },
    /// It should have been formatted, but is unchanged.
    Failed(FormatFailure),
}

/// Why a file was left unchanged, although it should have been formatted.
#[derive(Debug)]
#[non_exhaustive]
pub enum FormatFailure {
    /// It has syntax errors.
    Invalid {
        /// The path, as it is shown.
        path: PathBuf,
        /// The text that the errors refer to.
        text: Text,
        /// The syntax errors.
        errors: Vec<Diagnostic>,
    },
    /// The formatted text failed a check.
    Rejected(PathBuf, Rejection),
    /// It couldn't be replaced.
    NotWritten(ReplaceError),
    /// It couldn't be read.
    NotRead(Problem),
}

impl From<FormatFailure> for FormatOutcome {
    fn from(failure: FormatFailure) -> Self {
        Self::Failed(failure)
    }
}

/// The memory that a thread reuses for all files that it formats.
#[derive(Default)]
struct FormatBuffers {
    formatter: Formatter,
    text: String,
}

impl Project {
    /// Marks the secrets on both sides of each change among the `results`, before they are shown as diffs.
    pub(crate) fn find_secrets_in_diffs(&mut self, results: &mut [FormatOutcome]) {
        self.workspace.set_option(FormatRun);
        self.mark_outdated_files();

        let changes = results.iter_mut().filter_map(|result| match result {
            FormatOutcome::Diff(change) => Some(change),
            _ => None,
        });
        self.find_secrets_in_formatting(&mut changes.collect::<Vec<_>>());
    }

    /// Formats every requested file. Returns the files that were not formatted already and those
    /// with errors, in the order of their paths.
    pub fn format(&self, mode: FormatMode) -> Vec<FormatOutcome> {
        let replacer = Replacer::default();
        let files: Vec<&ProjectFile> = self.files_to_format().collect();

        let results = self.threads.map_with(&files, |buffers, file| {
            self.threads.progress.fetch_add(1, Ordering::Relaxed);

            let format = || {
                let mut notes = Vec::new();
                let result = self.format_file(file, buffers, mode, &replacer, &mut notes);
                notes.extend(self.not_sorted(file, result.as_ref()));
                notes.extend(result);
                notes
            };
            Problem::catch(&file.entry.path, format)
                .unwrap_or_else(|panic| vec![FormatFailure::NotRead(panic).into()])
        });
        results.into_iter().flatten().collect()
    }

    fn files_to_format(&self) -> impl Iterator<Item = &ProjectFile> {
        self.files.requested().filter(|file| !file.is_only_linted(&self.scope))
    }

    /// Returns the files that [`Self::format`] reads.
    pub(crate) fn entries_to_format(&self) -> impl Iterator<Item = &FileEntry> {
        self.files_to_format().map(|file| &file.entry)
    }

    pub(super) fn formatter<'a>(&'a self, file: &'a ProjectFile) -> FileFormatter<'a> {
        FileFormatter {
            path: &file.key,
            file_type: file.entry.file_type,
            style: &file.style,
            files: self.workspace.files(),
        }
    }

    /// Returns the target of the symlink at `path` as it is shown, if that is outside the searched directories.
    pub(crate) fn target_outside_run(&self, path: &Path) -> Option<String> {
        let file = self.file_at(path).filter(|file| file.purpose == FilePurpose::ReadOnly)?;
        let files = self.workspace.files();
        Some(files.shown_with_dots(&files.real_path(&file.key)).with_slashes())
    }

    /// Returns why a file with this `result` keeps its order, unless it wasn't formatted at all.
    fn not_sorted(
        &self,
        file: &ProjectFile,
        result: Option<&FormatOutcome>,
    ) -> Option<FormatOutcome> {
        if matches!(result, Some(FormatOutcome::Skipped(_) | FormatOutcome::Failed(_))) {
            return None;
        }
        let failure = self.formatter(file).schema_failure()?;
        Some(FormatOutcome::NotSorted(file.entry.path.clone(), failure))
    }

    /// Formats a file. Returns `None` if it is formatted already. Further results are added to `notes`.
    fn format_file(
        &self,
        file: &ProjectFile,
        buffers: &mut FormatBuffers,
        mode: FormatMode,
        replacer: &Replacer,
        notes: &mut Vec<FormatOutcome>,
    ) -> Option<FormatOutcome> {
        // A file that has nothing to do with HCL, such as a script, was marked when the project was opened.
        if let CheckState::Skipped(mut skip, _) = file.state
            && matches!(
                skip.cause,
                SkipCause::Unrelated
                    | SkipCause::NotRootform
                    | SkipCause::ShellSettings
                    | SkipCause::Lookalike
            )
        {
            // Unlike the linter, the formatter has no list of unchecked files that would name a lookalike.
            if skip.cause == SkipCause::Lookalike {
                skip.level = Level::Warn;
            }
            return Some(FormatOutcome::Skipped(SkippedFile {
                path: file.entry.path.clone(),
                skip,
            }));
        }

        let (buffer, max_size) = (mem::take(&mut buffers.text), file.entry.config.max_size());
        let source = match self.workspace.documents.read_regular(&file.entry.path, buffer, max_size)
        {
            Ok(source) => source,
            Err(error) => {
                let cause =
                    error.content_fault().and_then(|fault| why_unread_is_skipped(&file.key, fault));
                if let Some(skipped_file) = cause.and_then(|cause| self.try_skip(file, cause)) {
                    return Some(FormatOutcome::Skipped(skipped_file));
                }
                return Some(FormatFailure::NotRead(error.into()).into());
            }
        };

        let (result, exemption) = self.formatter(file).format_and_explain(|context| {
            buffers.formatter.format_in_context(&source.text, &context)
        });
        let skip_cause = self.skip_cause(file, &source.text, &result);
        if let Some(cause) = skip_cause
            && let Some(skipped_file) = self.try_skip(file, cause)
        {
            return Some(FormatOutcome::Skipped(skipped_file));
        }

        if exemption == Some(CanonicalExemption::Generated) {
            notes.push(FormatOutcome::TakenForGenerated(file.entry.path.clone()));
        }
        if !matches!(result, Formatted::Invalid(_)) {
            notes.extend(find_ignored_directive(&file.entry, &source.text));
        }

        let outcome = match result {
            Formatted::Unchanged => None,
            Formatted::Changed(text) => {
                Some(self.apply_formatting(file, &source, text, mode, replacer))
            }
            Formatted::Rejected(reason) => {
                Some(FormatFailure::Rejected(file.entry.path.clone(), reason).into())
            }
            Formatted::Invalid(errors) => {
                Some(self.invalid_outcome(file, &source, errors, skip_cause))
            }
        };
        buffers.text = source.text;
        outcome
    }

    /// Returns a file as skipped for `cause`, or `None` if the file has to be formatted anyway.
    fn try_skip(&self, file: &ProjectFile, cause: SkipCause) -> Option<SkippedFile> {
        let directives = Directives::default();
        let skip = FileSkip::for_cause(file, cause, &directives, &self.scope, &self.workspace)?;
        Some(SkippedFile { path: file.entry.path.clone(), skip })
    }

    /// Returns why `file` should be left alone, given the `result` of formatting its `text`.
    pub(super) fn skip_cause(
        &self,
        file: &ProjectFile,
        text: &str,
        result: &Formatted,
    ) -> Option<SkipCause> {
        let files = self.workspace.files();
        let would_change = matches!(result, Formatted::Changed(_) | Formatted::Rejected(_));

        why_not_formatted(&file.key, file.entry.file_type, text, result, files).or_else(|| {
            (would_change && file.is_kept_for_embedding(self)).then_some(SkipCause::Embedded)
        })
    }

    /// Writes the new `text` of a file, or only describes the change, depending on `mode`.
    fn apply_formatting(
        &self,
        file: &ProjectFile,
        source: &Source,
        text: String,
        mode: FormatMode,
        replacer: &Replacer,
    ) -> FormatOutcome {
        let path = file.entry.path.clone();
        match mode {
            FormatMode::Check => FormatOutcome::Changed(path),
            // The file is a symlink whose target is outside of the searched directories.
            FormatMode::Write if file.purpose == FilePurpose::ReadOnly => {
                let root = self.scope.paths.get(file.entry.argument).cloned().unwrap_or(".".into());
                let target = file.entry.target.clone().unwrap_or_default();
                let kind = ProblemKind::OutsideRoot { root, target, first: None, more: 0 };
                FormatFailure::NotRead(Problem { path, kind }).into()
            }
            FormatMode::Write => match replacer.replace(source, &text) {
                Ok(()) => FormatOutcome::Changed(path),
                Err(error) => FormatFailure::NotWritten(error).into(),
            },
            FormatMode::Diff => {
                let before = Text { text: source.text.clone(), sensitive: Vec::new() };
                let after = Text { text, sensitive: Vec::new() };
                FormatOutcome::Diff(Change { path, fixes: 0, before, after })
            }
        }
    }

    /// Returns the outcome for a file with syntax `errors`, from which its secrets are removed.
    fn invalid_outcome(
        &self,
        file: &ProjectFile,
        source: &Source,
        mut errors: Vec<Diagnostic>,
        overruled: Option<SkipCause>,
    ) -> FormatOutcome {
        let text = Text { text: source.text.clone(), sensitive: self.secrets(file) };
        let files = self.workspace.files();
        let mut redactor = Redactor::new(&file.key, &text.text, &text.sensitive, files);
        for error in &mut errors {
            redactor.redact(error);
        }

        file.explain_syntax_errors(errors.iter_mut(), &text.text, overruled, self);
        FormatFailure::Invalid { path: file.entry.path.clone(), text, errors }.into()
    }
}

/// Returns the first comment in the `text` of a file that is meant for the formatter, but has no effect.
fn find_ignored_directive(file: &FileEntry, text: &str) -> Option<FormatOutcome> {
    // Fast path: most files have no such comment, and don't have to be parsed again.
    if !mentions_any_formatter(text) {
        return None;
    }

    let parsed = ParsedFile::new(text.into(), file.file_type);
    // No lint reports the comments of other formatters, since those may read the file too.
    let foreign_skip = || {
        find_foreign_skip(text, &parsed.native.as_ref()?.tokens)
            .map(unknown_directive::guessed_skip)
    };

    let directives = collect_directives(&parsed, &[]);
    let diagnostic = Box::new(directives.first_format_error().cloned().or_else(foreign_skip)?);
    let line = LineIndex::new(text).position(diagnostic.span.start).line;
    Some(FormatOutcome::IgnoredDirective { path: file.path.clone(), line, diagnostic })
}
