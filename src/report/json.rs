//! The JSON format: one object, with one diagnostic per line.
//!
//! ```text
//! {"version": 1, "diagnostics": [
//! {"lint":…,"group":…,"level":…},
//! {"lint":…,"group":…,"level":…}
//! ], "not_checked": [], "summary": {"errors": 0, "warnings": 2, "fixable": 2, "unsafely_fixable": 0}}
//! ```

use super::list::{DiagnosticList, to_json};
use super::related::RelatedLines;
use super::{Counts, ReportedFile, group_of, safety_name};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::omission::Omission;
use crate::diagnostic::{Diagnostic, Level, Related};
use crate::source::text::{LineIndex, Position};
use crate::span::Span;
use crate::text::{PathText, on_one_line};
use serde::Serialize;
use std::borrow::Cow;
use std::path::{Path, PathBuf};

/// The start of the report.
pub(super) const BEGIN: &str = "{\"version\": 1, \"diagnostics\": [";

/// Appends the diagnostics of `report`.
pub(super) fn render(report: &ReportedFile<'_>, list: &mut DiagnosticList, out: &mut String) {
    let file = JsonFile {
        path: report.path,
        index: LineIndex::new(report.text),
        related_lines: RelatedLines::new(report),
    };
    for (level, diagnostic) in report.diagnostics() {
        list.push_json(&file.diagnostic(*level, diagnostic), out);
    }
}

/// Returns the end of the report. It only has the key `changed` if `changed_files` is given.
pub(super) fn end(
    list: DiagnosticList,
    counts: &Counts,
    omissions: &[(PathBuf, Omission)],
    changed_files: Option<&[&Path]>,
) -> String {
    let list_end = list.json_end();
    let not_checked = omissions_array(omissions);
    let changed = match changed_files {
        Some(paths) => {
            let paths: Vec<_> = paths.iter().map(|path| path.to_slash_lossy()).collect();
            format!("\"changed\": {}, ", to_json(&paths))
        }
        None => String::new(),
    };

    let Counts { errors, warnings, fixable, unsafely_fixable } = counts;
    format!(
        "{list_end}, {changed}\"not_checked\": {not_checked}, \
         \"summary\": {{\"errors\": {errors}, \"warnings\": {warnings}, \
         \"fixable\": {fixable}, \"unsafely_fixable\": {unsafely_fixable}}}}}\n"
    )
}

/// Returns the omissions as an array, with one omission in each line.
fn omissions_array(omissions: &[(PathBuf, Omission)]) -> String {
    if omissions.is_empty() {
        return "[]".to_owned();
    }

    let mut lines = Vec::with_capacity(omissions.len());
    for (path, omission @ Omission { kind, names, .. }) in omissions {
        lines.push(to_json(&JsonOmission {
            kind: kind.name(),
            path: path.to_slash_lossy(),
            reason: omission.explanation(),
            names,
        }));
    }
    format!("[\n{}\n]", lines.join(",\n"))
}

/// The file whose diagnostics are converted.
struct JsonFile<'a> {
    path: &'a str,
    index: LineIndex<'a>,
    related_lines: RelatedLines<'a>,
}

impl<'a> JsonFile<'a> {
    fn diagnostic(&self, level: Level, diagnostic: &'a Diagnostic) -> JsonDiagnostic<'a> {
        JsonDiagnostic {
            lint: diagnostic.lint,
            group: group_of(diagnostic.lint),
            level: level.word(),
            code: diagnostic.code,
            message: &diagnostic.message,
            path: self.path,
            span: JsonSpan::new(diagnostic.span, &self.index),
            related: diagnostic.related.iter().map(|related| self.related(related)).collect(),
            environments: diagnostic.environments().iter().map(|found| &*found.name).collect(),
            help: diagnostic.help.as_deref().or_else(|| Some(&diagnostic.fix.as_ref()?.message)),
            note: diagnostic.note(),
            fix: self.fix(diagnostic),
            no_fix: diagnostic.why_no_fix().map(on_one_line),
        }
    }

    fn related(&self, related: &'a Related) -> JsonRelated<'a> {
        let (path, index) = match &related.file {
            Some(file) => (file.path.to_slash_lossy(), self.related_lines.index_of(file)),
            None => (Cow::Borrowed(self.path), &self.index),
        };
        JsonRelated { message: &related.message, path, span: JsonSpan::new(related.span, index) }
    }

    /// Returns the fix of `diagnostic`, with its edits in this file and then in other files.
    fn fix(&self, diagnostic: &'a Diagnostic) -> Option<JsonFix<'a>> {
        let fix = diagnostic.fix.as_ref()?;

        let mut edits: Vec<_> = fix
            .edits
            .iter()
            .map(|edit| JsonEdit::new(edit, self.path.into(), &self.index))
            .collect();
        for file_edits in &fix.other_files {
            let path = file_edits.file.path.to_slash_lossy();
            let index = self.related_lines.index_of(&file_edits.file);
            edits.extend(
                file_edits.edits.iter().map(|edit| JsonEdit::new(edit, path.clone(), index)),
            );
        }
        Some(JsonFix { message: &fix.message, safety: safety_name(fix.safety), edits })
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
    span: JsonSpan,
    related: Vec<JsonRelated<'a>>,
    environments: Vec<&'a str>,
    help: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<String>,
    fix: Option<JsonFix<'a>>,
    /// The reason why a fix is withheld.
    no_fix: Option<String>,
}

#[derive(Serialize)]
struct JsonSpan {
    start: JsonPosition,
    end: JsonPosition,
}

impl JsonSpan {
    fn new(span: Span, index: &LineIndex) -> Self {
        let position = |offset| {
            let Position { line, column } = index.position(offset);
            JsonPosition { line, column, offset: index.file_offset(offset) }
        };
        Self { start: position(span.start), end: position(span.end) }
    }
}

#[derive(Serialize)]
struct JsonPosition {
    line: u32,
    column: u32,
    /// The offset in the bytes of the file.
    offset: u32,
}

#[derive(Serialize)]
struct JsonRelated<'a> {
    message: &'a str,
    path: Cow<'a, str>,
    span: JsonSpan,
}

#[derive(Serialize)]
struct JsonFix<'a> {
    message: &'a str,
    safety: &'static str,
    edits: Vec<JsonEdit<'a>>,
}

/// The replacement of the bytes from `start` to `end` of a file.
#[derive(Serialize)]
struct JsonEdit<'a> {
    path: Cow<'a, str>,
    start: u32,
    end: u32,
    text: &'a str,
}

impl<'a> JsonEdit<'a> {
    fn new(edit: &'a Edit, path: Cow<'a, str>, index: &LineIndex) -> Self {
        Self {
            path,
            start: index.file_offset(edit.span.start),
            end: index.file_offset(edit.span.end),
            text: &edit.text,
        }
    }
}

#[derive(Serialize)]
struct JsonOmission<'a> {
    kind: &'static str,
    path: Cow<'a, str>,
    reason: String,
    names: &'a [String],
}
