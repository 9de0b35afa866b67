//! Parses the values of a document with hcl-edit, and maps spans in their trees back to the file.

use super::{Document, ValueRef};
use crate::span::Span;
use crate::syntax::json::{Decoded, JsonString};
use crate::syntax::literal::span_of;
use crate::syntax::parse::span_in_tree;
use crate::syntax::recent_trees;
use crate::syntax::template::JsonTemplate;
use hcl_edit::expr::Expression;
use std::borrow::Cow;
use std::sync::Arc;

/// The tree of a value, with the text that it was parsed from.
pub(crate) struct ValueTree<'t> {
    expression: TreeStorage<'t>,
    origin: TreeOrigin<'t>,
}

/// Who owns a tree.
enum TreeStorage<'t> {
    /// The outline of the document keeps the tree.
    Cached(&'t Expression),
    /// The tree is new, or is shared with equal values that were parsed recently.
    Shared(Arc<Expression>),
}

/// The text that a tree was parsed from.
enum TreeOrigin<'t> {
    /// A part of the file, at this offset.
    File { source: Cow<'t, str>, start: u32 },
    /// The content of a JSON string.
    JsonString(Decoded<'t>),
    /// A part of the template in a JSON string.
    JsonTemplate { string: Decoded<'t>, template: Box<JsonTemplate>, part: Span },
}

impl TreeOrigin<'_> {
    fn source(&self) -> &str {
        match self {
            Self::File { source, .. } => source,
            Self::JsonString(string) => &string.value,
            Self::JsonTemplate { template, part, .. } => &template.text[part.range()],
        }
    }
}

impl<'t> ValueTree<'t> {
    /// Parses the source of `origin`. Returns `None` if hcl-edit rejects it.
    fn parse(origin: TreeOrigin<'t>) -> Option<Self> {
        let source = origin.source();
        let expression = recent_trees::expression(source)
            .or_else(|| recent_trees::with_repeated_keys(source))?;
        Some(Self { expression: TreeStorage::Shared(expression), origin })
    }

    /// Returns the tree of the value at `span` of the file `text`. Parses it unless it is `cached`.
    #[inline]
    pub(super) fn native(
        text: &'t str,
        span: Span,
        cached: Option<&'t Expression>,
    ) -> Option<Self> {
        let origin = TreeOrigin::File { source: text[span.range()].into(), start: span.start };
        match cached {
            Some(expression) => Some(Self { expression: TreeStorage::Cached(expression), origin }),
            None => Self::parse(origin),
        }
    }

    /// Returns the tree of an `expression` that was parsed from `source`, which is not in a file.
    pub(crate) const fn of_parsed(source: &'t str, expression: &'t Expression) -> Self {
        let origin = TreeOrigin::File { source: Cow::Borrowed(source), start: 0 };
        Self { expression: TreeStorage::Cached(expression), origin }
    }

    /// Parses an expression that is not in a file.
    pub(crate) fn of_text(source: &'t str) -> Option<Self> {
        Self::parse(TreeOrigin::File { source: source.into(), start: 0 })
    }

    /// Parses the content of a string of the JSON file `text` as an expression.
    pub(crate) fn of_json_string(text: &'t str, string: &JsonString) -> Option<Self> {
        Self::parse(TreeOrigin::JsonString(string.decode(text)))
    }

    /// Parses a string of the JSON file `text` as a template. For a single interpolation such as
    /// `"${var.name}"`, the tree only contains its expression.
    pub(crate) fn of_template(text: &'t str, string: &JsonString) -> Option<Self> {
        let string = string.decode(text);
        let template = Box::new(JsonTemplate::of(&string.value));
        let part = match template.interpolation() {
            Ok(expression) => span_of(expression),
            Err(_) => Span::new(0, template.text.len()),
        };
        Self::parse(TreeOrigin::JsonTemplate { string, template, part })
    }

    pub(crate) fn expression(&self) -> &Expression {
        match &self.expression {
            TreeStorage::Cached(expression) => expression,
            TreeStorage::Shared(expression) => expression,
        }
    }

    /// Returns the text that the spans in the tree refer to.
    pub(crate) fn source(&self) -> &str {
        self.origin.source()
    }

    /// Checks whether the tree is the heredoc that stands for a template in JSON. Its text ends with a
    /// line break that the template does not have.
    pub(crate) fn has_added_line_break(&self) -> bool {
        matches!(self.origin, TreeOrigin::JsonTemplate { part, .. } if part.start == 0)
    }

    /// Converts a span in [`Self::source`] to a span in the file.
    pub(crate) fn span_in_file(&self, span: Span) -> Span {
        match &self.origin {
            TreeOrigin::File { start, .. } => span.shifted(*start),
            TreeOrigin::JsonString(string) => string.span(span.range()),
            TreeOrigin::JsonTemplate { string, template, part } => {
                string.span(template.range(span.shifted(part.start)))
            }
        }
    }

    /// Returns the span in the file of a part of the tree.
    pub(crate) fn span_of(&self, part: &impl hcl_edit::Span) -> Span {
        self.span_in_file(span_in_tree(part))
    }
}

impl<'t> Document<'t> {
    /// Returns the tree of a value, unless the parser rejects it. In JSON, only a string has a tree:
    /// its content is the source, as in `"type": "list(string)"`.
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

    /// Returns the tree of the value that contains `span`. In JSON, that value is a string with a template.
    pub(crate) fn tree_around(self, span: Span) -> Option<ValueTree<'t>> {
        let Self::Json { text, value } = self else {
            return self.tree(self.attribute_at(span)?.value()?);
        };
        ValueTree::of_template(text, value.string_around(span)?)
    }

    /// Like [`Self::tree`], for an address or a name that can be quoted in native syntax too.
    pub(crate) fn unquoted_tree(self, value: ValueRef<'_>) -> Option<ValueTree<'t>> {
        if !self.is_json()
            && let Some(string) = value.string(self.text())
        {
            return ValueTree::native(self.text(), self.without_quotes(string.span), None);
        }
        self.tree(value)
    }
}
