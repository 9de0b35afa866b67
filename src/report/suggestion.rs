//! Fixes as patches below a message, with the lines before and after.
//!
//! A fix is only described in words if it has many edits, moves or only removes several lines, only
//! changes invisible characters, or its lines are too long to be shown completely.

use super::escape;
use super::excerpt::{ExcerptMark, SourceExcerpt};
use super::snippet::ShownFile;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::source::text::BOM;
use crate::text::strip_line_break;
use annotate_snippets::{Patch, Snippet};
use std::ops::Range;
use unicode_width::UnicodeWidthStr;

/// Maximum number of edits.
const MAX_EDITS: usize = 6;
/// Maximum number of lines, both of the replaced part and of the new text.
const MAX_LINES: usize = 12;
/// Maximum length of the new text in bytes.
const MAX_BYTES: usize = 800;

/// Returns the title of the fix, with a note if it is unsafe.
pub(super) fn title(fix: &Fix) -> String {
    match fix.safety {
        Safety::Safe => fix.message.clone(),
        Safety::Unsafe => format!("{} (unsafe fix)", fix.message),
    }
}

/// Returns the patch for `fix`, with lines of at most `width` cells, if it can be shown.
pub(super) fn patch(
    fix: &Fix,
    file: ShownFile<'_>,
    width: usize,
) -> Option<Snippet<'static, Patch<'static>>> {
    let text = file.index.text();

    // One edit more than the limit is enough to show that there are too many.
    let mut edits = Vec::new();
    for edit in fix.edits.iter().take(MAX_EDITS + 1) {
        edits.push(PatchEdit::new(edit, text)?);
    }
    edits.sort_by_key(|edit| (edit.range.start, edit.range.end));
    if !suits_patch(&edits, text) {
        return None;
    }

    let marks: Vec<ExcerptMark> = edits.iter().map(PatchEdit::mark).collect();
    let excerpt = SourceExcerpt::new(file.index, file.hidden, &marks, width);

    let mut patches = Vec::with_capacity(edits.len());
    for (edit, range) in edits.iter().zip(&excerpt.ranges) {
        // The excerpt may have truncated the replaced text, or hidden a secret in it.
        if excerpt.source.get(range.clone())? != escape_lines(edit.old) {
            return None;
        }
        patches.push(Patch::new(range.clone(), escape_lines(edit.new)));
    }

    let first_line = excerpt.first_line(file.index);
    Some(Snippet::source(excerpt.source).line_start(first_line).patches(patches))
}

/// An edit as a patch shows it.
struct PatchEdit<'a> {
    range: Range<usize>,
    /// The text in `range`.
    old: &'a str,
    new: &'a str,
}

impl<'a> PatchEdit<'a> {
    /// Leaves out the last line break if both texts end with one, or if `edit` removes whole lines. Returns `None` if
    /// its span is not in `text`.
    fn new(edit: &'a Edit, text: &'a str) -> Option<Self> {
        let start = edit.span.start as usize;
        let mut old = text.get(edit.span.range())?;
        let mut new = edit.text.as_str();

        if old.ends_with('\n') {
            let removes_whole_lines = new.is_empty() && starts_line(text, start);
            if new.ends_with('\n') || removes_whole_lines {
                old = strip_line_break(old);
                new = strip_line_break(new);
            }
        }
        Some(Self { range: start..start + old.len(), old, new })
    }

    /// Returns the mark that leaves room for the new text in the first line of the edit.
    fn mark(&self) -> ExcerptMark {
        let first_line_width = |text: &str| text.lines().next().unwrap_or_default().width();
        let growth = first_line_width(self.new).saturating_sub(first_line_width(self.old));
        ExcerptMark { range: self.range.clone(), label_width: 0, growth }
    }
}

/// Checks whether a patch shows the sorted `edits` of `text` correctly, and is short and informative.
fn suits_patch(edits: &[PatchEdit<'_>], text: &str) -> bool {
    if edits.is_empty() || edits.len() > MAX_EDITS {
        return false;
    }
    if edits.array_windows().any(|[edit, next]| edit.range.end > next.range.start) {
        return false;
    }

    let start = edits[0].range.start;
    let old = &text[start..edits[edits.len() - 1].range.end];
    let new_bytes: usize = edits.iter().map(|edit| edit.new.len()).sum();
    let new_lines: usize = edits.iter().map(|edit| count_line_breaks(edit.new)).sum();
    if new_bytes > MAX_BYTES || new_lines > MAX_LINES || count_line_breaks(old) > MAX_LINES {
        return false;
    }

    if !edits.iter().any(|edit| is_visible(edit.old) || is_visible(edit.new)) {
        return false;
    }

    // If a fix moves lines, the renderer would not show the removed lines.
    let inserts_lines = edits.iter().any(|edit| edit.old.is_empty() && edit.new.contains('\n'));
    if inserts_lines && edits.iter().any(|edit| edit.new.is_empty()) {
        return false;
    }

    // Lines that are only removed would add values to a log, and no information.
    let only_removes_lines =
        new_bytes == 0 && starts_line(text, start) && old.trim().contains('\n');
    !only_removes_lines
}

fn starts_line(text: &str, offset: usize) -> bool {
    offset == 0 || text[..offset].ends_with('\n')
}

fn count_line_breaks(text: &str) -> usize {
    text.matches('\n').count()
}

fn is_visible(text: &str) -> bool {
    text.chars().any(|c| !c.is_whitespace() && c != BOM)
}

/// Returns `text` with characters replaced as in [`escape::push`], line by line.
fn escape_lines(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (number, line) in text.split('\n').enumerate() {
        if number > 0 {
            out.push('\n');
        }
        escape::push(line.trim_suffix('\r'), &mut out);
    }
    out
}
