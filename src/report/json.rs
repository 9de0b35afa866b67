//! The JSON format: one object, with one diagnostic per line.

use super::related::RelatedLines;
use super::{Counts, FileReport};
use crate::diagnostic::Related;
use crate::diagnostic::edit::{Edit, Safety};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::Omission;
use crate::lint::Level;
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::text::on_one_line;
use serde::Serialize;
use std::borrow::Cow;
use std::path::{Path, PathBuf};

/// The start of the report.
pub(super) const BEGIN: &str = "{\"version\": 1, \"diagnostics\": [";

/// Returns the end of the report. `any` is whether there were diagnostics.
pub(super) fn end(
    counts: &Counts,
    omissions: &[(PathBuf, Omission)],
    changed: Option<&[&Path]>,
    any: bool,
) -> String {
    let Counts { errors, warnings, fixable, unsafely_fixable } = counts;
    let before = if any { "\n" } else { "" };
    let not_checked = super::omissions::json(omissions);
    let changed = changed.map_or_else(String::new, |paths| {
        let paths: serde_json::Value = paths.iter().map(|path| path.to_string_lossy()).collect();
        format!("\"changed\": {paths}, ")
    });
    format!(
        "{before}], {changed}\"not_checked\": {not_checked}, \
         \"summary\": {{\"errors\": {errors}, \"warnings\": {warnings}, \
         \"fixable\": {fixable}, \"unsafely_fixable\": {unsafely_fixable}}}}}\n"
    )
}

/// Appends the diagnostics of `report`. `first` is whether none were written before.
pub(super) fn render(report: &FileReport<'_>, first: bool, out: &mut String) {
    let index = LineIndex::new(report.text);
    let lines = RelatedLines::new(report);
    for (at, (level, diagnostic)) in report.full_diagnostics().iter().enumerate() {
        out.push_str(if first && at == 0 { "\n" } else { ",\n" });
        let diagnostic = json_diagnostic(report.path, &index, &lines, *level, diagnostic);
        // This cannot fail for strings and numbers.
        out.push_str(&serde_json::to_string(&diagnostic).unwrap_or_default());
    }
}

#[derive(Serialize)]
struct JsonDiagnostic<'a> {
    lint: &'a str,
    group: &'static str,
    level: &'static str,
    code: Option<&'a str>,
    message: &'a str,
    path: &'a str,
    span: Place,
    related: Vec<JsonRelated<'a>>,
    environments: &'a [String],
    help: Option<&'a str>,
    fix: Option<JsonFix<'a>>,
    /// The reason why a fix is withheld.
    no_fix: Option<String>,
}

#[derive(Serialize)]
struct Place {
    start: Point,
    end: Point,
}

#[derive(Serialize)]
struct Point {
    line: u32,
    column: u32,
    offset: u32,
}

#[derive(Serialize)]
struct JsonRelated<'a> {
    message: &'a str,
    path: Cow<'a, str>,
    span: Place,
}

#[derive(Serialize)]
struct JsonFix<'a> {
    message: &'a str,
    safety: &'static str,
    edits: Vec<Change<'a>>,
}

#[derive(Serialize)]
struct Change<'a> {
    path: Cow<'a, str>,
    start: u32,
    end: u32,
    text: &'a str,
}

fn json_diagnostic<'a>(
    path: &'a str,
    index: &LineIndex,
    lines: &RelatedLines<'_>,
    level: Level,
    diagnostic: &'a FullDiagnostic,
) -> JsonDiagnostic<'a> {
    JsonDiagnostic {
        lint: diagnostic.lint,
        group: super::group_of(diagnostic.lint),
        level: level.word(),
        code: diagnostic.code,
        message: &diagnostic.message,
        path,
        span: place(index, diagnostic.span),
        related: diagnostic
            .related
            .iter()
            .map(|related| json_related(path, index, lines, related))
            .collect(),
        help: diagnostic.help.as_deref(),
        fix: json_fix(path, index, lines, diagnostic),
        environments: diagnostic.environments(),
        no_fix: diagnostic.refusal().map(|refusal| on_one_line(refusal.to_string())),
    }
}

fn place(index: &LineIndex, span: Span) -> Place {
    let point = |offset| {
        let at = index.position(offset);
        Point { line: at.line, column: at.column, offset: index.file_offset(offset) }
    };
    Place { start: point(span.start), end: point(span.end) }
}

fn json_related<'a>(
    path: &'a str,
    index: &LineIndex,
    lines: &RelatedLines<'_>,
    related: &'a Related,
) -> JsonRelated<'a> {
    let (path, span) = match &related.file {
        Some(file) => (file.path.to_string_lossy(), place(lines.of(file), related.span)),
        None => (Cow::Borrowed(path), place(index, related.span)),
    };
    JsonRelated { message: &related.message, path, span }
}

fn json_fix<'a>(
    path: &'a str,
    index: &LineIndex,
    lines: &RelatedLines<'_>,
    diagnostic: &'a FullDiagnostic,
) -> Option<JsonFix<'a>> {
    let fix = diagnostic.fix.as_ref()?;
    let safety = match fix.safety {
        Safety::Safe => "safe",
        Safety::Unsafe => "unsafe",
    };

    let mut edits: Vec<_> = fix.edits.iter().map(|edit| change(path.into(), index, edit)).collect();
    for other in diagnostic.other_edits() {
        let (path, index) = (other.file.path.to_string_lossy(), lines.of(&other.file));
        edits.extend(other.edits.iter().map(|edit| change(path.clone(), index, edit)));
    }
    Some(JsonFix { message: &fix.message, safety, edits })
}

fn change<'a>(path: Cow<'a, str>, index: &LineIndex, edit: &'a Edit) -> Change<'a> {
    let [start, end] = [edit.span.start, edit.span.end].map(|offset| index.file_offset(offset));
    Change { path, start, end, text: &edit.text }
}
