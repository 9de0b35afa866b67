//! Output formats for diagnostics.
//!
//! A [`Reporter`] is given one [`FileReport`] after another and returns the text to print for each.
//! [`Counts`] contains the totals of a run.

pub(crate) mod abridge;
mod checkstyle;
mod concise;
mod escape;
mod fingerprint;
mod format;
mod github;
mod gitlab;
mod json;
mod junit;
mod line_hash;
pub(crate) mod logs;
pub(crate) mod omissions;
pub(crate) mod order;
mod plain;
mod redact;
mod related;
mod root;
mod sarif;
mod snippet;
mod source_window;
mod suggestion;
mod summary;
mod text;
pub(crate) mod unchecked;
pub(crate) mod unformatted;
mod xml;

pub(crate) use escape::wrapped;
pub use format::Format;
pub(crate) use format::OutputFormat;
pub(crate) use omissions::NotChecked;
pub(crate) use plain::render as message_with_secrets;
pub use plain::{LabeledSpan, message, message_at};
pub use redact::masked;
pub use root::Root;
pub use summary::Counts;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::lint_files::custom::CustomLint;
use crate::sort;
use std::sync::{Arc, OnceLock};

use crate::diagnostic::omission::Omission;
use crate::lint::{Declaration, Group, Level};
use crate::source::raw_bytes::Escapes;
use crate::span::{Span, merged};

use std::borrow::Cow;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// Properties of the terminal or other output.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Style {
    /// Whether to use colors.
    pub color: bool,
    /// The width in cells. Source and prose are fitted to it where possible.
    pub width: usize,
}

impl Default for Style {
    /// No colors and 80 cells.
    fn default() -> Self {
        Self { color: false, width: 80 }
    }
}

/// The diagnostics of one file.
#[derive(Clone, Debug)]
pub struct FileReport<'a> {
    /// The path of the file, as it is shown.
    pub path: &'a str,
    /// The text that the spans refer to.
    pub text: &'a str,
    /// The diagnostics with their levels, in order. None has [`Level::Allow`].
    diagnostics: Vec<(Level, FullDiagnostic)>,
    /// The same as the library has them, once somebody has asked.
    public: OnceLock<Vec<(Level, Diagnostic)>>,
    /// The spans of sensitive values, in order.
    hidden: Vec<Span>,
    /// Whether the file was checked. If not, there is no text to show.
    is_checked: bool,
}

/// Lint whose diagnostics come before others at the same position, which explain why no variant
/// matches.
const LEADING: &str = crate::messages::no_matching_variant::NAME;

impl<'a> FileReport<'a> {
    /// Creates a report of `diagnostics`, in any order. Those at [`Level::Allow`] are removed.
    pub fn new(path: &'a str, text: &'a str, diagnostics: Vec<(Level, Diagnostic)>) -> Self {
        Self::of(
            path,
            text,
            diagnostics.into_iter().map(|(level, found)| (level, found.into())).collect(),
        )
    }

    /// Like [`Self::new`], for the diagnostics of the engine.
    pub(crate) fn of(
        path: &'a str,
        text: &'a str,
        mut diagnostics: Vec<(Level, FullDiagnostic)>,
    ) -> Self {
        diagnostics.retain(|(level, _)| *level != Level::Allow);
        // At the same position, `LEADING` comes first, then the longest span. The name makes the order
        // the same in every run.
        sort::by(&mut diagnostics, |(_, a), (_, b)| {
            let key = |f: &Diagnostic| {
                (f.span.start, f.lint != LEADING, std::cmp::Reverse(f.span.end), f.lint)
            };
            key(a).cmp(&key(b)).then_with(|| a.message.cmp(&b.message))
        });
        Self {
            path,
            text,
            diagnostics,
            public: OnceLock::new(),
            hidden: Vec::new(),
            is_checked: true,
        }
    }

    /// Sets the spans of sensitive values, which must be in order.
    #[must_use]
    pub fn hiding(self, hidden: &'a [Span]) -> Self {
        Self { hidden: merged(hidden.to_vec()), ..self }
    }

    /// Returns the diagnostics with their levels, in order.
    pub fn diagnostics(&self) -> &[(Level, Diagnostic)] {
        self.public.get_or_init(|| {
            self.diagnostics
                .iter()
                .map(|(level, found)| (*level, found.clone().into_public()))
                .collect()
        })
    }

    pub(crate) fn full_diagnostics(&self) -> &[(Level, FullDiagnostic)] {
        &self.diagnostics
    }

    /// Counts the diagnostics.
    pub fn counts(&self) -> Counts {
        let mut counts = Counts::default();
        for (level, diagnostic) in &self.diagnostics {
            counts += Counts::of(*level, diagnostic);
        }
        counts
    }
}

/// The lints for which a note was printed, so that it is printed only once per run.
#[derive(Clone, Default, Debug)]
pub struct NotedLints(HashSet<&'static str>);

impl NotedLints {
    /// Adds `lint` and returns whether it was not in the set.
    fn first(&mut self, lint: &'static str) -> bool {
        self.0.insert(lint)
    }
}

/// Returns the name of the group of the diagnostics with a name.
fn group_of(name: &str) -> &'static str {
    match (Declaration::named(name), name) {
        (Some(lint), _) => lint.group.name(),
        (None, unchecked::NAME) => Group::Correctness.name(),
        (None, unformatted::NAME) => Group::Style.name(),
        (None, _) => CustomLint::GROUP,
    }
}

/// Returns the documentation for a name that reports use like that of a lint.
pub(crate) fn page_of(name: &str) -> Option<&'static str> {
    match name {
        unchecked::NAME => Some(unchecked::PAGE),
        unformatted::NAME => Some(unformatted::PAGE),
        _ => None,
    }
}

/// Returns the message with the environments and the code, for a format that does not show related places.
fn headline(diagnostic: &FullDiagnostic) -> String {
    let message = diagnostic.message_with_environments();
    match diagnostic.code {
        Some(code) => format!("{message} ({code})"),
        None => message,
    }
}

/// Returns the help of `diagnostic` or the title of its fix.
fn advice(diagnostic: &Diagnostic) -> Option<&str> {
    diagnostic.help.as_deref().or(diagnostic.fix.as_ref().map(|fix| fix.message.as_str()))
}

/// Writes the diagnostics of a run in one format, file by file.
#[derive(Clone, Debug)]
pub struct Reporter {
    format: OutputFormat,
    style: Style,
    root: Root,
    seen: NotedLints,
    /// Whether any diagnostic was written.
    any: bool,
}

impl Reporter {
    /// Creates a reporter.
    pub fn new(format: Format, style: Style) -> Self {
        Self::of(format.into(), style)
    }

    pub(crate) fn of(format: OutputFormat, style: Style) -> Self {
        Self { format, style, root: Root::default(), seen: NotedLints::default(), any: false }
    }

    /// Sets the root for the paths in formats of tools that expect them relative to a repository:
    /// `sarif`, `github`, `gitlab`, `junit` and `checkstyle`.
    #[must_use]
    pub fn rooted(mut self, root: Root) -> Self {
        self.root = root;
        self
    }

    /// Returns the start of the report.
    pub fn begin(&self) -> Cow<'static, str> {
        self.begin_with(&[])
    }

    /// Like [`Reporter::begin`], for a run with custom lints.
    pub(crate) fn begin_with(&self, custom: &[Arc<CustomLint>]) -> Cow<'static, str> {
        match self.format {
            OutputFormat::Text | OutputFormat::Concise | OutputFormat::Github => "".into(),
            OutputFormat::Json => json::BEGIN.into(),
            OutputFormat::Sarif => logs::json(sarif::begin(custom)).into(),
            OutputFormat::Gitlab => gitlab::BEGIN.into(),
            OutputFormat::Junit => junit::BEGIN.into(),
            OutputFormat::Checkstyle => checkstyle::BEGIN.into(),
        }
    }

    /// Returns the part of the report for one file. Must be called in the order in which files are
    /// shown.
    pub fn file(&mut self, report: &FileReport<'_>) -> String {
        let mut out = String::new();
        if report.diagnostics.is_empty() {
            return out;
        }

        let root = &self.root;
        let first = !self.any;
        match self.format {
            OutputFormat::Text if report.is_checked => {
                text::render(report, self.style, &mut self.seen, &mut out);
            }
            OutputFormat::Text | OutputFormat::Concise => {
                concise::render(report, self.style, &mut out);
            }
            OutputFormat::Json => json::render(report, first, &mut out),
            OutputFormat::Sarif => sarif::render(report, root, first, &mut out),
            OutputFormat::Github => github::render(report, root, &mut out),
            OutputFormat::Gitlab => gitlab::render(report, root, first, &mut out),
            OutputFormat::Junit => junit::render(report, root, &mut out),
            OutputFormat::Checkstyle => checkstyle::render(report, root, &mut out),
        }
        self.any = true;

        let out = Escapes::of(report.text).display(out);
        match self.format {
            OutputFormat::Text | OutputFormat::Concise => logs::without_commands(out),
            OutputFormat::Github => logs::without_inline_commands(out),
            OutputFormat::Json | OutputFormat::Sarif | OutputFormat::Gitlab => logs::json(out),
            OutputFormat::Junit | OutputFormat::Checkstyle => out,
        }
    }

    /// Returns a reporter that can write `report` in another thread, and continues after it.
    pub(crate) fn fork(&mut self, report: &FileReport<'_>) -> Self {
        let fork = self.clone();
        self.any |= !report.diagnostics.is_empty();
        self.seen.0.extend(report.diagnostics.iter().map(|(_, found)| found.lint));
        fork
    }

    /// Returns the end of the report, with the total `counts` of all files.
    pub fn end(&self, counts: &Counts) -> String {
        self.end_with(counts, NotChecked::default())
    }

    /// Returns the end of a report in JSON that also lists the `changed` files.
    pub(crate) fn end_with_changes(
        &self,
        counts: &Counts,
        omissions: &[(PathBuf, Omission)],
        changed: &[&Path],
    ) -> String {
        logs::json(json::end(counts, omissions, Some(changed), self.any))
    }

    /// Like [`Reporter::end`], with what was not checked.
    pub(crate) fn end_with(&self, counts: &Counts, not_checked: NotChecked<'_>) -> String {
        let root = &self.root;
        match self.format {
            OutputFormat::Text | OutputFormat::Concise => String::new(),
            OutputFormat::Json => logs::json(json::end(counts, not_checked.all, None, self.any)),
            OutputFormat::Sarif => logs::json(sarif::end(self.any, &not_checked.notices(), root)),
            OutputFormat::Github => {
                logs::without_inline_commands(github::end(&not_checked.notices(), root))
            }
            OutputFormat::Gitlab => gitlab::end(self.any),
            OutputFormat::Junit => junit::end(self.any, &not_checked.notices(), root),
            OutputFormat::Checkstyle => checkstyle::END.to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::{Edit, Fix, Safety};
    use crate::span::Span;

    #[test]
    fn diagnostics_are_sorted_and_allowed_ones_dropped() {
        let at = |lint, start, end| Diagnostic::new(lint, Span::new(start, end), "x");
        let fix = Fix {
            message: "y".into(),
            safety: Safety::Safe,
            edits: vec![Edit::delete(Span::new(0, 1))],
        };
        let diagnostics = vec![
            (Level::Warn, at("c", 2, 3)),
            (Level::Allow, at("d", 0, 1).fix(fix.clone())),
            (Level::Deny, at("b", 0, 1).fix(fix)),
            (Level::Deny, at("a", 0, 1)),
            (Level::Warn, at("e", 0, 4)),
        ];
        let report = FileReport::new("a.hcl", "abcd", diagnostics);
        let names: Vec<_> = report.diagnostics().iter().map(|(_, f)| f.lint).collect();
        assert_eq!(names, ["e", "a", "b", "c"]);
        let counts = report.counts();
        assert_eq!((counts.errors, counts.warnings, counts.fixable), (2, 2, 1));
    }
}
