//! Suppressions in JSON: a `"//"` property covers its object and the property that contains the
//! object.

use super::format::{self, Stands};
use super::{Cover, Directives, parse, tflint};
use crate::edit::Edit;
use crate::span::Span;
use crate::syntax::json::{Kind, Property, Value};

/// Collects the suppressions in `text`.
pub(super) fn collect(text: &str, root: &Value, custom: &[&'static str]) -> Directives {
    let mut found = Directives::default();
    // Values to visit, in the order of the text, each with the span that a suppression in it
    // covers.
    let mut left = vec![(root, root.span)];
    let mut top = true;
    while let Some((value, cover)) = left.pop() {
        let first_inside = left.len();
        match &value.kind {
            Kind::Object(properties) => {
                object(text, value, properties, cover, top, custom, &mut found);
                left.extend(properties.iter().map(|p| (&p.value, p.span())));
            }
            Kind::Array(elements) => left.extend(elements.iter().map(|e| (e, e.span))),
            _ => {}
        }
        left[first_inside..].reverse();
        top = false;
    }
    found
}

/// Collects the suppressions among the `properties` of the object `value`.
fn object(
    text: &str,
    value: &Value,
    properties: &[Property],
    cover: Span,
    top: bool,
    custom: &[&'static str],
    found: &mut Directives,
) {
    let is_comment = |property: &Property| property.name.value(text) == "//";
    let leading = properties.iter().take_while(|property| is_comment(property)).count();
    for (at, property) in properties.iter().enumerate().filter(|(_, p)| is_comment(p)) {
        let Some(string) = property.value.as_string() else { continue };
        let decoded = string.decode(text);
        let place = |range| decoded.span(range);
        found.faults.extend(format::check(&decoded.value, &place, || Stands::InJson));
        if top && let Some((true, lints)) = tflint::read(&decoded.value) {
            found.foreign.extend(lints.into_iter().map(|lint| (lint, Span::new(0, text.len()))));
        }
        let Some(words) = parse::read(&decoded.value, &place, custom) else { continue };
        found.add(
            words,
            &place,
            |file| match file {
                true if top && at <= leading => Cover::Span(Span::new(0, text.len())),
                true => Cover::TooLate,
                false => Cover::Span(cover),
            },
            || removal(text, value, properties, at),
        );
    }
}

/// Returns the edit that removes the property with the index `at` and a comma.
///
/// The first line break around it is kept: it may be the one that determines the line ending of the
/// text.
fn removal(text: &str, object: &Value, properties: &[Property], at: usize) -> Edit {
    let Span { start, end } = properties[at].span();
    let inside = Span { start: object.span.start + 1, end: object.span.end - 1 };
    let before = at.checked_sub(1).map(|at| properties[at].span().end);
    let gap = Span { start: before.unwrap_or(inside.start), end: start };
    if let Some(next) = properties.get(at + 1) {
        let span = Span { start, end: next.span().start };
        let broken = text[gap.range()].contains('\n');
        let kept = if broken { None } else { line_break(&text[span.range()]) };
        return Edit::replace(span, kept.unwrap_or_default());
    }
    let span = Span { start: gap.start, end: inside.end };
    let kept = line_break(&text[span.range()]);
    let blanks = || if before.is_some() { &text[end as usize..inside.end as usize] } else { "" };
    Edit::replace(span, kept.unwrap_or_else(|| blanks().to_owned()))
}

/// Returns the first line break in `removed`, with the indentation of the next line.
fn line_break(removed: &str) -> Option<String> {
    let at = removed.find('\n')?;
    let first = if removed[..at].ends_with('\r') { "\r\n" } else { "\n" };
    let blanks = &removed[removed.trim_end().len()..];
    let indent = blanks.rsplit_once('\n').map_or("", |(_, indent)| indent);
    Some(format!("{first}{indent}"))
}
