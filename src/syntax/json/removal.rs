//! Removes a property from its object, or an element from its array.

use crate::diagnostic::edit::Edit;
use crate::span::Span;

/// Returns the edit that removes the property or the element at `span` of a valid text, with one comma.
///
/// The first line break around it is kept: it may be the one that determines the line ending of the text.
pub(crate) fn removal(text: &str, span: Span) -> Edit {
    let after = text[span.end as usize..].trim_start();
    match after.strip_prefix(',') {
        Some(after_comma) => {
            let next_start = text.len() - after_comma.trim_start().len();
            remove_up_to_next(text, Span::new(span.start as usize, next_start))
        }
        None => remove_last(text, span, text.len() - after.len()),
    }
}

/// Removes the `"a": 1, ` in `{ "a": 1, "b": 2 }`, so that the next item takes its place.
fn remove_up_to_next(text: &str, removed: Span) -> Edit {
    let before = &text[..removed.start as usize];
    let starts_line = before[before.trim_end().len()..].contains('\n');

    let kept = if starts_line { None } else { line_break(&text[removed.range()]) };
    Edit::replace(removed, kept.unwrap_or_default())
}

/// Removes the last `item` before a closing bracket, with the comma before it: the `, "b": 2` in
/// `{ "a": 1, "b": 2 }`.
fn remove_last(text: &str, item: Span, closing_bracket: usize) -> Edit {
    let before = text[..item.start as usize].trim_end();
    let space_after = &text[item.end as usize..closing_bracket];

    // Without another item, `{ "a": 1 }` becomes `{}`.
    let (start, padding) = match before.strip_suffix(',') {
        Some(before_comma) => (before_comma.trim_end().len(), space_after),
        None => (before.len(), ""),
    };
    let removed = Span::new(start, closing_bracket);
    let kept = line_break(&text[removed.range()]).unwrap_or_else(|| padding.to_owned());

    // A shorter edit makes a clearer patch.
    if kept == space_after {
        Edit::delete(Span { end: item.end, ..removed })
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
