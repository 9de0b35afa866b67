//! Suppressions in JSON: a `"//"` property covers its object and the property that contains the
//! object. In `"web": { "//": "rf-lint: allow(NAME)" }`, the lint is suppressed from `"web"` to the `}`.
//! This span is called the cover.

use super::format::{self, SkipPlacement};
use super::parse::Scope;
use super::{Cover, Directives, parse, tflint};
use crate::edit::Edit;
use crate::span::Span;
use crate::syntax::json::{Kind, Property, Value};

/// Collects the suppressions in `text`. `custom` are the names of the custom lints.
pub(super) fn collect(text: &str, root: &Value, custom: &[&'static str]) -> Directives {
    let mut directives = Directives::default();

    // The values to visit, each with the cover of a suppression in it.
    let mut stack = vec![(root, root.span)];
    let mut is_root = true;
    while let Some((value, cover)) = stack.pop() {
        // Children are pushed in reverse, so that they are visited in the order of the text.
        match &value.kind {
            Kind::Object(properties) => {
                let object = Object { text, span: value.span, properties, cover, is_root };
                object.collect(custom, &mut directives);

                for property in properties.iter().rev() {
                    stack.push((&property.value, property.span()));
                }
            }
            Kind::Array(elements) => {
                stack.extend(elements.iter().rev().map(|element| (element, element.span)));
            }
            _ => {}
        }
        is_root = false;
    }
    directives
}

/// A JSON object that can contain suppressions.
struct Object<'a> {
    /// The text of the file.
    text: &'a str,
    span: Span,
    properties: &'a [Property],
    /// The span that an `allow` in this object covers.
    cover: Span,
    is_root: bool,
}

impl Object<'_> {
    /// Adds the suppressions in its own `"//"` properties to `directives`.
    fn collect(&self, custom: &[&'static str], directives: &mut Directives) {
        let whole_file = Span::new(0, self.text.len());
        let mut is_at_start_of_file = self.is_root;

        for (index, property) in self.properties.iter().enumerate() {
            if property.name.value(self.text) != "//" {
                is_at_start_of_file = false;
                continue;
            }
            let Some(string) = property.value.as_string() else { continue };
            let decoded = string.decode(self.text);
            let content = &decoded.value;
            let to_span = |range| decoded.span(range);

            directives.errors.extend(format::check(content, &to_span, || SkipPlacement::InJson));

            if self.is_root
                && let Some(ignore) = tflint::parse(content)
                && ignore.scope == Scope::File
            {
                let covers = ignore.lints.into_iter().map(|lint| (lint, whole_file));
                directives.tflint_covers.extend(covers);
            }

            if let Some(parsed) = parse::parse_comment(content, &to_span, custom) {
                let find_cover = |scope| match scope {
                    Scope::Item => Cover::Span(self.cover),
                    Scope::File if is_at_start_of_file => Cover::Span(whole_file),
                    Scope::File => Cover::TooLate,
                };
                directives.add(parsed, &to_span, find_cover, || self.removal(index));
            }
        }
    }

    /// Returns the edit that removes the property at `index` and a comma.
    ///
    /// The first line break around it is kept: it may be the one that determines the line ending of
    /// the text.
    fn removal(&self, index: usize) -> Edit {
        let property = self.properties[index].span();
        let previous_end = match self.properties[..index].last() {
            Some(previous) => previous.span().end,
            None => self.span.start + 1,
        };

        // If another property follows, everything up to that one is removed.
        if let Some(next) = self.properties.get(index + 1) {
            let removed = Span { start: property.start, end: next.span().start };
            let gap_before = Span { start: previous_end, end: property.start };
            let starts_line = self.text[gap_before.range()].contains('\n');
            let kept = if starts_line { None } else { line_break(&self.text[removed.range()]) };
            return Edit::replace(removed, kept.unwrap_or_default());
        }

        // The last property is removed with the comma before it.
        let closing_brace = self.span.end - 1;
        let removed = Span { start: previous_end, end: closing_brace };
        let kept = match line_break(&self.text[removed.range()]) {
            Some(line_break) => line_break,
            None if index == 0 => String::new(),
            None => self.text[property.end as usize..closing_brace as usize].to_owned(),
        };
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
