//! Inserts and removes the properties of JSON objects.

use super::layout::{self, indent_at};
use super::{NewItems, Position};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::json::Value;

/// Returns the edit that adds properties to the object with which the `parent` ends.
pub(super) fn insert_into(
    text: &str,
    root: &Value,
    parent: Span,
    new: &NewItems,
    position: Position,
) -> Option<Edit> {
    let object = values_around(root, Span { start: parent.end - 1, ..parent }).last()?;
    let properties = object.as_object()?;

    Some(match (position, properties.first().zip(properties.last())) {
        (Position::First, Some((first, _))) => insert_before(text, first.span(), new),
        (Position::Last | Position::End, Some((_, last))) => insert_after(text, last.span(), new),
        (_, None) => Edit::replace(object.span, format!("{{ {} }}", new.items.join(", "))),
    })
}

pub(super) fn insert_before(text: &str, neighbor: Span, new: &NewItems) -> Edit {
    let separator = separator(text, neighbor);
    Edit::insert(neighbor.start as usize, new.items.join(&separator) + &separator)
}

pub(super) fn insert_after(text: &str, neighbor: Span, new: &NewItems) -> Edit {
    let separator = separator(text, neighbor);
    Edit::insert(neighbor.end as usize, format!("{separator}{}", new.items.join(&separator)))
}

/// Returns the comma and the whitespace between a new property and its `neighbor`. It gets a line of its own if that has one.
pub(super) fn separator(text: &str, neighbor: Span) -> String {
    if text[..neighbor.start as usize].trim_end_matches([' ', '\t']).ends_with('\n') {
        format!(",{}{}", layout::line_break(text), indent_at(text, neighbor.start))
    } else {
        ", ".to_owned()
    }
}

/// Checks whether the property at `span` has a sibling with its name. Returns `None` for an element of an array.
pub(super) fn is_repeated(text: &str, root: &Value, span: Span) -> Option<bool> {
    let properties =
        values_around(root, span).filter(|value| value.span != span).last()?.as_object()?;
    let name = properties.iter().find(|property| property.span() == span)?.name.value(text);
    Some(properties.iter().filter(|property| property.name.value(text) == name).count() > 1)
}

/// Returns the values that contain a span, starting with the `root`.
fn values_around(root: &Value, span: Span) -> impl Iterator<Item = &Value> {
    std::iter::successors(Some(root), move |value| {
        let properties = value.as_object().unwrap_or_default().iter().map(|it| &it.value);
        let mut children = value.as_array().unwrap_or_default().iter().chain(properties);
        children.find(|child| child.span.covers(span))
    })
}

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
