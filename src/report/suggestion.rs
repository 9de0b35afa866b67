//! Fixes as patches below a message, with the lines before and after.
//!
//! A fix is only described in words if it has many edits, moves or only removes several lines, only
//! changes invisible characters, or its lines are too long to be shown completely.

use super::escape;
use super::snippet::{ShownFile, lines_of};
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::sort;
use annotate_snippets::{Patch, Snippet};
use std::ops::Range;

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
    let mut edits: Vec<(Range<usize>, String)> = fix
        .edits
        .iter()
        .take(MAX_EDITS + 1)
        .map(|edit| trimmed(edit, text))
        .collect::<Option<_>>()?;
    sort::by_key(&mut edits, |(range, _)| (range.start, range.end));
    if !suits_patch(&edits, text) {
        return None;
    }

    let excerpt = lines_of(file, &edits, width);
    let whole = edits.iter().zip(&excerpt.ranges).all(|((range, _), shown)| {
        excerpt.source.get(shown.clone()) == Some(&shown_lines(&text[range.clone()]))
    });
    if !whole {
        return None;
    }

    let patches = excerpt.ranges.iter().zip(&edits);
    Some(
        Snippet::source(excerpt.source.clone())
            .line_start(file.index.position(excerpt.start as u32).line as usize)
            .patches(patches.map(|(range, (_, new))| Patch::new(range.clone(), shown_lines(new)))),
    )
}

/// Checks whether a patch shows the sorted `edits` of `text` correctly, and is short and informative.
fn suits_patch(edits: &[(Range<usize>, String)], text: &str) -> bool {
    let [(first, _), ..] = edits else { return false };
    if edits.len() > MAX_EDITS || edits.windows(2).any(|pair| pair[0].0.end > pair[1].0.start) {
        return false;
    }

    let old = &text[first.start..edits[edits.len() - 1].0.end];
    let written: usize = edits.iter().map(|(_, new)| new.len()).sum();
    let lines = |text: &str| text.matches('\n').count();
    let is_short = written <= MAX_BYTES
        && lines(old) <= MAX_LINES
        && edits.iter().map(|(_, new)| lines(new)).sum::<usize>() <= MAX_LINES;

    let is_visible = |text: &str| text.chars().any(|c| !c.is_whitespace() && c != '\u{feff}');
    let has_visible_change =
        edits.iter().any(|(range, new)| is_visible(&text[range.clone()]) || is_visible(new));

    let adds_lines = edits.iter().any(|(range, new)| range.is_empty() && new.contains('\n'));
    // The renderer would not show the removed lines.
    let moves_lines = adds_lines && edits.iter().any(|(_, new)| new.is_empty());
    // The removed lines would add values to a log, and no information.
    let is_whole_lines = first.start == 0 || text[..first.start].ends_with('\n');
    let removes_lines = written == 0 && is_whole_lines && lines(old.trim()) > 0;

    is_short && has_visible_change && !moves_lines && !removes_lines
}

/// Returns the range that `edit` replaces and the new text, without a common line break at the end
/// or, if whole lines are removed, without the last one. Returns `None` if the range is not in the
/// text.
fn trimmed(edit: &Edit, text: &str) -> Option<(Range<usize>, String)> {
    let range = edit.span.range();
    let old = text.get(range.clone())?;
    let without_break = |text: &str| {
        let text = text.strip_suffix('\n')?;
        Some(text.strip_suffix('\r').unwrap_or(text).len())
    };
    let whole_lines =
        edit.text.is_empty() && (range.start == 0 || text[..range.start].ends_with('\n'));
    let both = without_break(old).zip(without_break(&edit.text));
    Some(match (both, without_break(old)) {
        (Some((old, new)), _) => (range.start..range.start + old, edit.text[..new].to_owned()),
        (None, Some(old)) if whole_lines => (range.start..range.start + old, String::new()),
        _ => (range, edit.text.clone()),
    })
}

/// Returns `text` with characters replaced as in [`escape::shown`], line by line.
fn shown_lines(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (at, line) in text.split('\n').enumerate() {
        if at > 0 {
            out.push('\n');
        }
        escape::push(line.strip_suffix('\r').unwrap_or(line), &mut out);
    }
    out
}
