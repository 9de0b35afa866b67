//! Writes a report in three stages: its start, each file, and its end. Each stage calls the module of the format.

use super::list::DiagnosticList;
use super::{
    Counts, Format, ReportedFile, Root, Style, UncheckedParts, checkstyle, concise, github, gitlab,
    json, junit, logs, sarif, text,
};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::Omission;
use crate::diagnostic::refusal::{Refusal, VersionRefusal};
use crate::languages::lint_files::custom::CustomLint;
use crate::source::raw_bytes::ByteEscapes;
use std::borrow::Cow;
use std::collections::HashSet;
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Writes the diagnostics of a run in one format, file by file.
#[derive(Clone, Debug)]
pub(crate) struct Reporter {
    format: Format,
    style: Style,
    root: Root,
    noted_lints: NotedLints,
    list: DiagnosticList,
}

/// The lints for which a note was printed, so that it is printed only once per run.
#[derive(Clone, Default, Debug)]
pub(crate) struct NotedLints {
    names: HashSet<&'static str>,
    has_lock_file_note: bool,
}

impl NotedLints {
    /// Adds `lint`, and returns whether it is new.
    pub(super) fn insert(&mut self, lint: &'static str) -> bool {
        self.names.insert(lint)
    }

    /// Records the note about a diagnostic's fix, and returns whether to print it. The note about a missing lock file
    /// would be the same for every provider, so it's only printed once.
    pub(super) fn insert_fix_note(&mut self, diagnostic: &Diagnostic) -> bool {
        let lacks_lock_file =
            diagnostic.refusal() == Some(&Refusal::Version(VersionRefusal::NotLocked));
        !lacks_lock_file || !mem::replace(&mut self.has_lock_file_note, true)
    }
}

impl Reporter {
    /// Creates a reporter.
    pub(crate) fn new(format: Format, style: Style) -> Self {
        Self {
            format,
            style,
            root: Root::default(),
            noted_lints: NotedLints::default(),
            list: DiagnosticList::Empty,
        }
    }

    /// Sets the root for the paths in formats of tools that expect them relative to a repository:
    /// `sarif`, `github`, `gitlab`, `junit` and `checkstyle`.
    #[must_use]
    pub(crate) fn rooted(mut self, root: Root) -> Self {
        self.root = root;
        self
    }

    /// Returns the start of the report.
    pub(crate) fn begin(&self) -> Cow<'static, str> {
        self.begin_with(&[])
    }

    /// Like [`Reporter::begin`], for a run with custom lints.
    pub(crate) fn begin_with(&self, custom: &[Arc<CustomLint>]) -> Cow<'static, str> {
        match self.format {
            Format::Text | Format::Concise | Format::Github => "".into(),
            Format::Json => json::BEGIN.into(),
            Format::Sarif => logs::json(sarif::begin(custom)).into(),
            Format::Gitlab => gitlab::BEGIN.into(),
            Format::Junit => junit::BEGIN.into(),
            Format::Checkstyle => checkstyle::BEGIN.into(),
        }
    }

    /// Returns the part of the report for one file. Must be called in the order in which files are
    /// shown.
    pub(crate) fn file(&mut self, report: &ReportedFile<'_>) -> String {
        if report.diagnostics.is_empty() {
            return String::new();
        }

        let Self { style, root, noted_lints, list, .. } = self;
        let mut out = String::new();
        match self.format {
            Format::Text if report.is_checked => {
                text::render(report, *style, noted_lints, &mut out);
            }
            Format::Text | Format::Concise => concise::render(report, *style, &mut out),
            Format::Json => json::render(report, list, &mut out),
            Format::Sarif => sarif::render(report, root, list, &mut out),
            Format::Github => github::render(report, root, &mut out),
            Format::Gitlab => gitlab::render(report, root, list, &mut out),
            Format::Junit => junit::render(report, root, &mut out),
            Format::Checkstyle => checkstyle::render(report, root, &mut out),
        }
        self.list = DiagnosticList::Started;

        self.make_safe_for_logs(ByteEscapes::of(report.text).display(out))
    }

    /// Returns a reporter that can write `report` in another thread. `self` continues as if it had written `report`.
    pub(crate) fn fork(&mut self, report: &ReportedFile<'_>) -> Self {
        let fork = self.clone();
        for (_, diagnostic) in &report.diagnostics {
            self.noted_lints.insert(diagnostic.lint);
            self.noted_lints.insert_fix_note(diagnostic);
            self.list = DiagnosticList::Started;
        }
        fork
    }

    /// Returns the end of the report, with the total `counts` of all files.
    pub(crate) fn end(&self, counts: &Counts) -> String {
        self.end_with(counts, UncheckedParts::default())
    }

    /// Like [`Reporter::end`], with what was not checked.
    pub(crate) fn end_with(&self, counts: &Counts, not_checked: UncheckedParts<'_>) -> String {
        let root = &self.root;
        let end = match self.format {
            Format::Text | Format::Concise => return String::new(),
            Format::Json => json::end(self.list, counts, not_checked.omissions, None),
            Format::Sarif => sarif::end(self.list, &not_checked.notices(), root),
            Format::Github => github::end(&not_checked.notices(), root),
            Format::Gitlab => gitlab::end(self.list),
            Format::Junit => junit::end(self.list, &not_checked.notices(), root),
            Format::Checkstyle => checkstyle::END.to_owned(),
        };
        self.make_safe_for_logs(end)
    }

    /// Returns the end of a report in JSON that also lists the `changed` files.
    pub(crate) fn end_with_changes(
        &self,
        counts: &Counts,
        omissions: &[(PathBuf, Omission)],
        changed: &[&Path],
    ) -> String {
        logs::json(json::end(self.list, counts, omissions, Some(changed)))
    }

    /// Escapes the parts of `text` that the log of a CI service would run as commands.
    fn make_safe_for_logs(&self, text: String) -> String {
        match self.format {
            Format::Text | Format::Concise => logs::without_commands(text),
            Format::Github => logs::without_inline_commands(text),
            Format::Json | Format::Sarif | Format::Gitlab => logs::json(text),
            // `xml::escaped` has done so already.
            Format::Junit | Format::Checkstyle => text,
        }
    }
}
