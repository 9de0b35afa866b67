//! The way from a value in a document to its hcl-edit tree, and from the tree back to the file.

use super::{Document, ValueRef, json};
use crate::span::Span;
use crate::syntax::json::{Decoded, JsonString};
use crate::syntax::literal::span_of;
use crate::syntax::template::{JsonTemplate, is_template};
use crate::syntax::{parse, recent_trees};
use hcl_edit::expr::Expression;
use std::borrow::Cow;
use std::sync::Arc;

/// A parsed value.
pub(crate) struct ValueTree<'t> {
    expression: Parsed<'t>,
    origin: Origin<'t>,
}

enum Parsed<'t> {
    /// The outline keeps it.
    Cached(&'t Expression),
    Shared(Arc<Expression>),
}

/// The text that a tree was parsed from.
enum Origin<'t> {
    /// A part of the file, at this offset.
    File { source: Cow<'t, str>, start: u32 },
    /// The content of a JSON string.
    JsonString(Decoded<'t>),
    /// A part of the template in a JSON string.
    JsonTemplate { string: Decoded<'t>, template: Box<JsonTemplate>, part: Span },
}

impl Origin<'_> {
    fn source(&self) -> &str {
        match self {
            Self::File { source, .. } => source,
            Self::JsonString(string) => &string.value,
            Self::JsonTemplate { template, part, .. } => &template.text[part.range()],
        }
    }
}

impl<'t> ValueTree<'t> {
    fn parse(origin: Origin<'t>) -> Option<Self> {
        let source = origin.source();
        let expression = match parse::expression(source) {
            Some(expression) => Arc::new(expression),
            None => recent_trees::with_repeated_keys(source)?,
        };
        Some(Self { expression: Parsed::Shared(expression), origin })
    }

    /// Returns the tree of the value at `span` of the file `text`. Parses it unless it is `cached`.
    pub(super) fn native(
        text: &'t str,
        span: Span,
        cached: Option<&'t Expression>,
    ) -> Option<Self> {
        let origin = Origin::File { source: text[span.range()].into(), start: span.start };
        match cached {
            Some(expression) => Some(Self { expression: Parsed::Cached(expression), origin }),
            None => Self::parse(origin),
        }
    }

    /// Parses an expression that is not in a file.
    pub(crate) fn of_text(source: &'t str) -> Option<Self> {
        Self::parse(Origin::File { source: source.into(), start: 0 })
    }

    /// Parses the content of a string of the JSON file `text` as an expression.
    pub(crate) fn of_json_string(text: &'t str, string: &JsonString) -> Option<Self> {
        Self::parse(Origin::JsonString(string.decode(text)))
    }

    /// Parses a string of the JSON file `text` as a template. If that is a single interpolation, the
    /// tree is that of its expression.
    pub(crate) fn of_template(text: &'t str, string: &JsonString) -> Option<Self> {
        let string = string.decode(text);
        let template = Box::new(JsonTemplate::of(&string.value));
        let whole = Span::new(0, template.text.len());
        let part = template.interpolation().map_or(whole, span_of);
        Self::parse(Origin::JsonTemplate { string, template, part })
    }

    pub(crate) fn expression(&self) -> &Expression {
        match &self.expression {
            Parsed::Cached(expression) => expression,
            Parsed::Shared(expression) => expression,
        }
    }

    /// Returns the text that the spans in the tree refer to.
    pub(crate) fn source(&self) -> &str {
        self.origin.source()
    }

    /// Checks whether the tree is the heredoc that stands for a template in JSON. Its text ends with a
    /// line break that the template does not have.
    pub(crate) fn has_added_line_break(&self) -> bool {
        matches!(self.origin, Origin::JsonTemplate { part, .. } if part.start == 0)
    }

    /// Converts a span in [`Self::source`] to one in the file.
    pub(crate) fn place(&self, span: Span) -> Span {
        match &self.origin {
            Origin::File { start, .. } => span.shifted(*start),
            Origin::JsonString(string) => string.span(span.range()),
            Origin::JsonTemplate { string, template, part } => {
                string.span(template.range(span.shifted(part.start)))
            }
        }
    }

    /// Returns the span in the file of a part of the tree.
    pub(crate) fn span_of(&self, part: &impl hcl_edit::Span) -> Span {
        self.place(part.span().map(Span::from).unwrap_or_default())
    }
}

impl<'t> Document<'t> {
    /// Returns the tree of a value, unless the parser rejects it. In JSON, only a string has one: its
    /// content is the source, as in `"type": "list(string)"`.
    pub(crate) fn tree(self, value: ValueRef<'_>) -> Option<ValueTree<'t>> {
        match value {
            ValueRef::Native(_) => {
                ValueTree::native(self.text(), value.span(), self.expression(value))
            }
            ValueRef::Json(value) => ValueTree::of_json_string(self.text(), value.as_string()?),
        }
    }

    /// Like [`Self::tree`], but a string in JSON is a template, as in `"${var.name}"`.
    pub(crate) fn template_tree(self, value: ValueRef<'_>) -> Option<ValueTree<'t>> {
        match value {
            ValueRef::Native(_) => self.tree(value),
            ValueRef::Json(value) => ValueTree::of_template(self.text(), value.as_string()?),
        }
    }

    /// Like [`Self::tree`], for an address or a name that can be quoted in native syntax too.
    pub(crate) fn unquoted_tree(self, value: ValueRef<'_>) -> Option<ValueTree<'t>> {
        match value.string(self.text()).filter(|_| !self.is_json()) {
            Some(string) => {
                let span = self.without_quotes(string.span);
                ValueTree::native(self.text(), span, None)
            }
            None => self.tree(value),
        }
    }

    /// Visits the trees of the values that call one of the functions or use one of the operators in `words`.
    /// In JSON, it also visits other templates that contain their text.
    pub(crate) fn visit_trees_with(self, words: &[&str], mut visit: impl FnMut(&ValueTree<'t>)) {
        let Self::Native { text, tokens, outline } = self else {
            self.visit_trees(|source| words.iter().any(|word| source.contains(word)), visit);
            return;
        };

        let mut visited_end = 0;
        for word in outline.words(tokens) {
            if word >= visited_end
                && words.contains(&tokens[word].text(text))
                && let Some(index) = outline.last_starting_by(word)
                && !outline.item(index).is_block()
            {
                let attribute = outline.item(index);
                let span = span_of(&tokens[attribute.inside(tokens)]);
                ValueTree::native(text, span, outline.expression(index, text, tokens))
                    .inspect(&mut visit);
                visited_end = attribute.end;
            }
        }
    }

    /// Visits the trees of all values whose source `is_wanted` accepts. In JSON, these are the templates
    /// in strings. Returns `false` if one of them cannot be parsed.
    pub(crate) fn visit_trees(
        self,
        is_wanted: impl Fn(&str) -> bool,
        mut visit: impl FnMut(&ValueTree<'t>),
    ) -> bool {
        let mut is_complete = true;
        let mut visit_if_parsed = |tree: Option<ValueTree<'t>>| match tree {
            Some(tree) => visit(&tree),
            None => is_complete = false,
        };

        match self {
            Self::Native { text, .. } if !is_wanted(text) => {}
            Self::Native { text, tokens, outline } => {
                for index in (0..outline.len()).filter(|index| !outline.item(*index).is_block()) {
                    let span = span_of(&tokens[outline.item(index).inside(tokens)]);
                    if is_wanted(&text[span.range()]) {
                        let cached = outline.expression(index, text, tokens);
                        visit_if_parsed(ValueTree::native(text, span, cached));
                    }
                }
            }
            Self::Json { text, value } => {
                for string in json::string_values(text, value) {
                    let content = string.value(text);
                    if is_template(&content) && is_wanted(&content) {
                        visit_if_parsed(ValueTree::of_template(text, string));
                    }
                }
            }
        }
        is_complete
    }
}
