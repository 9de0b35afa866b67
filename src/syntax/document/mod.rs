//! Attributes and blocks of native and JSON files, with their spans.

mod expressions;
mod item;
mod item_names;
pub(crate) mod json;
mod node;
mod plain_text;
mod tree;
mod value;

pub(crate) use expressions::Expressions;
pub(crate) use item::native_item;
pub(crate) use item::{Attribute, Block, Item};
pub(crate) use item_names::ItemNames;
pub(crate) use json::is_bodies;
pub(crate) use node::{BodyItems, DynamicNode, Node, NodeId};
pub(crate) use plain_text::PlainText;
pub(crate) use tree::ValueTree;
pub(crate) use value::ValueRef;

use crate::span::{Name, Span};
use crate::syntax::json::{Property, Value as JsonValue};
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use crate::text::contains_rare;
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;

/// Parsed file.
#[derive(Clone, Copy)]
pub(crate) enum Document<'t> {
    /// File in native syntax.
    Native {
        /// Text of the file.
        text: &'t str,
        /// Tokens of the text.
        tokens: &'t [Token],
        /// Outline of the tokens.
        outline: &'t Outline,
    },
    /// File in JSON syntax.
    Json {
        /// Text of the file.
        text: &'t str,
        /// Parsed JSON value.
        value: &'t JsonValue,
    },
}

/// Reference to a body in a [`Document`].
#[derive(Clone, Copy, Debug)]
pub(crate) enum BodyRef<'t> {
    /// Index of the block in the outline, or `None` for the whole file.
    Native(Option<usize>),
    /// Object, or array of objects that together form one body.
    Json(&'t JsonValue),
}

impl<'t> Document<'t> {
    /// Returns the text of the file.
    pub(crate) fn text(self) -> &'t str {
        match self {
            Self::Native { text, .. } | Self::Json { text, .. } => text,
        }
    }

    /// Checks whether the document is JSON.
    pub(crate) fn is_json(self) -> bool {
        matches!(self, Self::Json { .. })
    }

    /// Returns the body of the whole file.
    pub(crate) fn root(self) -> BodyRef<'t> {
        match self {
            Self::Native { .. } => BodyRef::Native(None),
            Self::Json { value, .. } => BodyRef::Json(value),
        }
    }

    /// Checks quickly whether the document can contain `fragment`. Always returns `true` for JSON,
    /// where any character can be escaped.
    pub(crate) fn may_hold(self, fragment: &str) -> bool {
        self.is_json() || contains_rare(self.text(), fragment)
    }

    /// Returns the [words](Outline::words) of a kind, as indexes of tokens. JSON has none.
    pub(crate) fn words(self, kind: TokenKind) -> impl Iterator<Item = usize> {
        let words = match self {
            Self::Native { tokens, outline, .. } => {
                Some(outline.words(tokens).filter(move |&index| tokens[index].kind == kind))
            }
            Self::Json { .. } => None,
        };
        words.into_iter().flatten()
    }

    /// Returns the tree of the whole value of an attribute in native syntax, which is parsed at most
    /// once. Its offsets start at [`ValueRef::span`].
    pub(crate) fn expression(self, value: ValueRef<'_>) -> Option<&'t Expression> {
        let Self::Native { text, tokens, outline } = self else { return None };
        let ValueRef::Native(value) = value else { return None };

        let attribute = outline.attribute_of(value, tokens)?;
        outline.expression(attribute, text, tokens)
    }

    /// Returns the keys and values of the whole value of an attribute, if it is written as an object.
    /// There are none if hcl-edit rejects the value.
    pub(crate) fn entries(self, value: ValueRef<'t>) -> Option<Vec<(Name<'t>, ValueRef<'t>)>> {
        match value {
            ValueRef::Native(tokens) => self.native_entries(tokens),
            ValueRef::Json(object) if object.as_object().is_some() => {
                let text = self.text();
                let entry =
                    |it: &'t Property| (json::property_name(text, it), ValueRef::Json(&it.value));
                Some(json::items(text, object).map(entry).collect())
            }
            ValueRef::Json(_) => None,
        }
    }

    fn native_entries(self, tokens: &'t [Token]) -> Option<Vec<(Name<'t>, ValueRef<'t>)>> {
        let whole_value = ValueRef::Native(tokens);
        let Some(tree) = self.tree(whole_value) else { return Some(Vec::new()) };
        let object = tree.expression().as_object()?;

        let tree_start = whole_value.span().start;
        let part_at = |range| native_part(tokens, Span::from(range).shifted(tree_start));

        let mut entries = Vec::new();
        for (key, value) in object {
            if let Some(key) = key.span().and_then(part_at)
                && let Some(value) = value.expr().span().and_then(part_at)
            {
                entries.push((self.key_name(key), value));
            }
        }
        Some(entries)
    }

    /// Returns the value of a key that is a plain string, and the source of any other key.
    fn key_name(self, key: ValueRef<'t>) -> Name<'t> {
        key.string(self.text()).unwrap_or_else(|| {
            let span = key.span();
            Name { text: self.text()[span.range()].into(), span }
        })
    }

    /// Returns the span of a name or a string without its quotes, if it has any.
    pub(crate) fn without_quotes(self, span: Span) -> Span {
        match &self.text().as_bytes()[span.range()] {
            [b'"', .., b'"'] => Span { start: span.start + 1, end: span.end - 1 },
            _ => span,
        }
    }

    /// Returns the numbers of attributes and of blocks in a native body, and zeros in JSON.
    pub(crate) fn size_hint(self, body: BodyRef<'t>) -> (usize, usize) {
        let Self::Native { outline, .. } = self else { return (0, 0) };
        let BodyRef::Native(block) = body else { return (0, 0) };

        let mut attributes = 0;
        let mut blocks = 0;
        for index in outline.body(block) {
            if outline.item(index).is_block() {
                blocks += 1;
            } else {
                attributes += 1;
            }
        }
        (attributes, blocks)
    }
}

/// Returns the part of a value whose tokens start inside `span`.
fn native_part(tokens: &[Token], span: Span) -> Option<ValueRef<'_>> {
    let start = tokens.partition_point(|token| token.span.start < span.start);
    let end = tokens.partition_point(|token| token.span.start < span.end);
    tokens.get(start..end).map(ValueRef::Native)
}
