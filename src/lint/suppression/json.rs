//! Suppressions in JSON: a `"//"` property covers its object and the property that contains the
//! object. In `"web": { "//": "rf-lint: allow(NAME)" }`, the lint is suppressed from `"web"` to the `}`.
//! This span is called the cover.

use super::format::{self, SkipPlacement};
use super::parse::{AllowScope, parse_comment};
use super::{Cover, Directives, tflint};
use crate::span::Span;
use crate::syntax::directives::CommentPosition;
use crate::syntax::edit::json_removal;
use crate::syntax::json::{Kind, Property, Value};

/// Collects the suppressions in `text`. `custom_names` are the names of the custom lints.
pub(super) fn collect(text: &str, root: &Value, custom_names: &[&'static str]) -> Directives {
    let mut directives = Directives::default();

    // The values to visit, each with the cover of a suppression in it.
    let mut stack = vec![(root, root.span)];
    let mut is_root = true;
    while let Some((value, cover)) = stack.pop() {
        // Children are pushed in reverse, so that they are visited in the order of the text.
        match &value.kind {
            Kind::Object(properties) => {
                let object = CommentedObject { text, properties, cover, is_root };
                object.collect(custom_names, &mut directives);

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
struct CommentedObject<'a> {
    /// The text of the file.
    text: &'a str,
    properties: &'a [Property],
    /// The span that an `allow` in this object covers.
    cover: Span,
    is_root: bool,
}

impl CommentedObject<'_> {
    /// Adds the suppressions in its own `"//"` properties to `directives`.
    fn collect(&self, custom_names: &[&'static str], directives: &mut Directives) {
        let whole_file = Span::new(0, self.text.len());

        // An `allow-file` must come before all properties that are not comments.
        let mut is_at_start_of_file = self.is_root;
        for property in self.properties {
            if property.name.value(self.text) != "//" {
                is_at_start_of_file = false;
                continue;
            }

            let Some(string) = property.value.as_string() else { continue };
            let decoded = string.decode(self.text);
            let content = &decoded.value;
            let to_span = |range| decoded.span(range);

            let placement = |_| SkipPlacement::InJson;
            let position = CommentPosition::OwnLine;
            directives.format_errors.extend(format::check(content, position, &to_span, placement));

            if self.is_root
                && let Some(ignore) = tflint::parse(content)
                && ignore.scope == AllowScope::File
            {
                directives.add_tflint_ignore(&ignore, string.span, whole_file);
            }

            let find_cover = |scope| match scope {
                AllowScope::Item => Cover::Span(self.cover),
                AllowScope::File if is_at_start_of_file => Cover::Span(whole_file),
                AllowScope::File => Cover::TooLate,
            };
            let remove_comment = || json_removal(self.text, property.span());
            for parsed in parse_comment(content, CommentPosition::OwnLine, &to_span, custom_names) {
                directives.add(parsed, &to_span, find_cover, remove_comment);
            }
        }
    }
}
