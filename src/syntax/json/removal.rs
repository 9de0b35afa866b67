//! Removes a property from its object, or an element from its array.

use crate::diagnostic::edit::Edit;
use crate::span::Span;

/// Returns the edit that removes the property or the element at `span` of a valid text, with one comma.
///
/// The first line break around it is kept: it may be the one that determines the line ending of the text.
pub(crate) fn removal(text: &str, span: Span) -> Edit {
    let (start, end) = (span.start as usize, span.end as usize);
    let (before, after) = (text[..start].trim_end(), text[end..].trim_start());

    // In `"a": 1, "b": 2`, the second takes the place of the first.
    if let Some(rest) = after.strip_prefix(',') {
        let removed = Span::new(start, text.len() - rest.trim_start().len());
        let starts_line = text[before.len()..start].contains('\n');
        let kept = if starts_line { None } else { line_break(&text[removed.range()]) };
        return Edit::replace(removed, kept.unwrap_or_default());
    }

    // The last one is removed with the comma before it, up to the closing bracket.
    let previous = before.strip_suffix(',').map(str::trim_end);
    let removed = Span::new(previous.unwrap_or(before).len(), text.len() - after.len());
    let gap_after = &text[end..removed.end as usize];
    let padding = if previous.is_some() { gap_after } else { "" };
    let kept = line_break(&text[removed.range()]).unwrap_or_else(|| padding.to_owned());

    // A shorter edit makes a clearer patch.
    if kept == gap_after {
        Edit::delete(Span { end: span.end, ..removed })
    } else {
        Edit::replace(removed, kept)
    }
}

/// Returns the first line break in `removed`, with the indentation of the code after `removed`.
fn line_break(removed: &str) -> Option<String> {
    let (first_line, _) = removed.split_once('\n')?;
    let line_ending = if first_line.ends_with('\r') { "\r\n" } else { "\n" };

    let trailing_whitespace = &removed[removed.trim_end().len()..];
    let indent = trailing_whitespace.rsplit_once('\n').map_or("", |(_, indent)| indent);
    Some(format!("{line_ending}{indent}"))
}
