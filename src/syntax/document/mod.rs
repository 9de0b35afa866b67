//! Attributes and blocks of native and JSON files, with their spans.

pub(crate) mod json;
mod node;
mod tree;

pub use json::is_bodies;
pub(crate) use node::{Dynamic, Items, Node, NodeId};
pub(crate) use tree::ValueTree;

use super::literal::group;
use crate::span::{Name, Span};
use crate::syntax::json::Value as JsonValue;
use crate::syntax::literal::{elements, quoted, span_of, trimmed, unescape, wrapped};
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use crate::text::contains_rare;
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;
use std::borrow::Cow;

/// Parsed file.
#[derive(Clone, Copy)]
pub enum Document<'t> {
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
pub enum BodyRef<'t> {
    /// Index of the block in the outline, or `None` for the whole file.
    Native(Option<usize>),
    /// Object, or array of objects that together form one body.
    Json(&'t JsonValue),
}

/// Value of an attribute.
#[derive(Clone, Copy, Debug)]
pub enum ValueRef<'t> {
    /// Tokens of the value, including comments around and inside it.
    Native(&'t [Token]),
    /// JSON value.
    Json(&'t JsonValue),
}

/// Attribute or block in a document.
#[derive(Clone, Debug)]
pub enum Item<'t> {
    /// Attribute.
    Attribute(Attribute<'t>),
    /// Block.
    Block(Block<'t>),
}

/// Attribute in a document.
#[derive(Clone, Debug)]
pub struct Attribute<'t> {
    /// Name of the attribute. In JSON, its span includes the quotes.
    pub name: Name<'t>,
    /// Span from the name to the end of the value.
    pub span: Span,
    /// Value of the attribute.
    pub value: ValueRef<'t>,
}

/// Block in a document.
#[derive(Clone, Debug)]
pub struct Block<'t> {
    /// Type of the block. In JSON, its span includes the quotes.
    pub block_type: Name<'t>,
    /// Labels of the block. Their spans include the quotes, if there are any.
    pub labels: Vec<Name<'t>>,
    /// Span from the type to the last label. In JSON, the name of the innermost property that
    /// contains the block, or the opening brace of the body if the property contains an array of
    /// several blocks.
    pub header: Span,
    /// Span of the whole block. In JSON, the innermost property that contains the block, or only
    /// the body if it is in an array.
    pub span: Span,
    /// Body of the block.
    pub body: BodyRef<'t>,
}

impl<'t> Item<'t> {
    /// Returns the name of an attribute or the type of a block.
    pub(crate) fn name(&self) -> &Name<'t> {
        match self {
            Self::Attribute(attribute) => &attribute.name,
            Self::Block(block) => &block.block_type,
        }
    }
}

impl ValueRef<'_> {
    /// Returns the span of the value without surrounding comments.
    pub fn span(self) -> Span {
        match self {
            Self::Json(value) => value.span,
            Self::Native(tokens) => span_of(tokens),
        }
    }

    /// Checks whether the value is a native string or heredoc without interpolations.
    pub(crate) fn is_plain_text(self) -> bool {
        use TokenKind::{
            CloseHeredoc, CloseQuote, HeredocText, OpenHeredoc, OpenQuote, QuotedText,
        };
        let is_text = |token: &Token| {
            matches!(
                token.kind,
                OpenQuote | QuotedText | CloseQuote | OpenHeredoc | HeredocText | CloseHeredoc
            )
        };
        matches!(self, Self::Native(tokens) if trimmed(tokens).iter().all(is_text))
    }

    /// Returns a quoted string without interpolations, or any JSON string. The span includes the quotes.
    pub(crate) fn string(self, text: &str) -> Option<Name<'_>> {
        let text = match self {
            Self::Native(tokens) => quoted(text, trimmed(tokens))?,
            Self::Json(value) => value.as_string()?.value(text),
        };
        Some(Name { text, span: self.span() })
    }

    /// Returns the elements of a list, or `None` if the value is not a list.
    pub fn elements(self, text: &str) -> Option<Vec<Self>> {
        Some(match self {
            Self::Json(value) => value.as_array()?.iter().map(Self::Json).collect(),
            Self::Native(tokens) => {
                let ranges = elements(text, tokens)?.into_iter();
                ranges.map(|range| Self::Native(&tokens[range])).collect()
            }
        })
    }

    /// Returns the value without the parentheses around all of it.
    pub(crate) fn without_parentheses(self) -> Self {
        let Self::Native(tokens) = self else { return self };

        let mut tokens = trimmed(tokens);
        while let [open, inner @ .., _] = tokens
            && open.kind == TokenKind::OpenParen
            && group(tokens) == Some(tokens.len())
        {
            tokens = trimmed(inner);
        }
        Self::Native(tokens)
    }

    /// Returns the value inside of `"${…}"`, if it is a native value with such wrappers.
    #[must_use]
    pub fn unwrapped(self) -> Self {
        let Self::Native(tokens) = self else { return self };
        let mut tokens = trimmed(tokens);
        while let Some(inner) = wrapped(tokens) {
            tokens = inner;
        }
        Self::Native(tokens)
    }
}

impl Block<'_> {
    /// Checks whether the block is an empty JSON object without labels. If a label is missing, such
    /// an object does not contain a body.
    pub fn is_bare(&self, text: &str) -> bool {
        matches!(self.body, BodyRef::Json(value) if json::is_empty(text, value))
            && self.labels.is_empty()
    }
}

impl<'t> Document<'t> {
    /// Returns the text of the file.
    pub fn text(self) -> &'t str {
        match self {
            Self::Native { text, .. } | Self::Json { text, .. } => text,
        }
    }

    /// Checks quickly whether the document can contain `written`. Always returns `true` for JSON,
    /// where any character can be escaped.
    pub fn may_hold(self, written: &str) -> bool {
        self.is_json() || contains_rare(self.text(), written)
    }

    /// Returns the [words](Outline::words) of a kind in native syntax, as indexes of tokens.
    pub(crate) fn words(self, kind: TokenKind) -> impl Iterator<Item = usize> {
        let native = match self {
            Self::Native { tokens, outline, .. } => {
                Some(outline.words(tokens).filter(move |at| tokens[*at].kind == kind))
            }
            Self::Json { .. } => None,
        };
        native.into_iter().flatten()
    }

    /// Returns the tree of the whole value of an attribute in native syntax, which is parsed at most
    /// once. Its offsets start at [`ValueRef::span`].
    pub(crate) fn expression(self, value: ValueRef<'_>) -> Option<&'t Expression> {
        let (Self::Native { text, tokens, outline }, ValueRef::Native(value)) = (self, value)
        else {
            return None;
        };
        outline.expression(outline.attribute_of(value, tokens)?, text, tokens)
    }

    /// Returns the items of a body without a schema. In JSON, all objects are blocks without labels.
    pub(crate) fn plain_items(self, body: BodyRef<'t>) -> Vec<Item<'t>> {
        match (self, body) {
            (Self::Native { text, tokens, outline }, BodyRef::Native(block)) => {
                outline.body(block).map(|at| native_item(text, tokens, outline, at)).collect()
            }
            (Self::Json { text, .. }, BodyRef::Json(value)) => {
                json::items(text, value).map(|property| json::plain_item(text, property)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the names and values of the attributes of a body. In JSON, these are all properties.
    pub(crate) fn values(self, body: BodyRef<'t>) -> Vec<(Name<'t>, ValueRef<'t>)> {
        let value = |item| match item {
            Item::Attribute(Attribute { name, value, .. }) => Some((name, value)),
            Item::Block(Block { block_type, body: BodyRef::Json(value), .. }) => {
                Some((block_type, ValueRef::Json(value)))
            }
            Item::Block(_) => None,
        };
        self.plain_items(body).into_iter().filter_map(value).collect()
    }

    /// Returns the keys and values of the whole value of an attribute, if it is written as an object.
    /// There are none if the parser does not support it.
    pub(crate) fn entries(self, value: ValueRef<'t>) -> Option<Vec<(Name<'t>, ValueRef<'t>)>> {
        let tokens = match value {
            ValueRef::Json(value) => {
                return value.as_object().map(|_| self.values(BodyRef::Json(value)));
            }
            ValueRef::Native(tokens) => tokens,
        };

        let Some(tree) = self.expression(value) else { return Some(Vec::new()) };
        let text = self.text();
        let part = |range| {
            let span = Span::from(range).shifted(value.span().start);
            let position = |offset| tokens.partition_point(|token| token.span.start < offset);
            tokens.get(position(span.start)..position(span.end)).map(ValueRef::Native)
        };

        let entries = tree.as_object()?.iter().filter_map(|(key, value)| {
            let key = part(key.span()?)?;
            let written = Name { text: text[key.span().range()].into(), span: key.span() };
            Some((key.string(text).unwrap_or(written), part(value.expr().span()?)?))
        });
        Some(entries.collect())
    }

    /// Returns the span of a name or a string without its quotes, if it has any.
    pub(crate) fn without_quotes(self, span: Span) -> Span {
        let written = &self.text().as_bytes()[span.range()];
        match written {
            [b'"', .., b'"'] => Span { start: span.start + 1, end: span.end - 1 },
            _ => span,
        }
    }

    /// Checks whether the document is JSON.
    pub fn is_json(self) -> bool {
        matches!(self, Self::Json { .. })
    }

    /// Returns the body of the whole file.
    pub fn root(self) -> BodyRef<'t> {
        match self {
            Self::Native { .. } => BodyRef::Native(None),
            Self::Json { value, .. } => BodyRef::Json(value),
        }
    }

    /// Returns the numbers of attributes and of blocks in a native body, and zeros in JSON.
    pub(crate) fn size_hint(self, body: BodyRef<'t>) -> (usize, usize) {
        let (Self::Native { outline, .. }, BodyRef::Native(block)) = (self, body) else {
            return (0, 0);
        };
        outline.body(block).fold((0, 0), |(attributes, blocks), at| {
            if outline.item(at).is_block() {
                (attributes, blocks + 1)
            } else {
                (attributes + 1, blocks)
            }
        })
    }
}

#[inline]
pub(crate) fn native_item<'t>(
    text: &'t str,
    tokens: &'t [Token],
    outline: &Outline,
    index: usize,
) -> Item<'t> {
    let item = outline.item(index);
    let token = tokens[item.name];
    let name = Name { text: Cow::Borrowed(token.text(text)), span: token.span };
    let span = item.span(tokens);

    if !item.is_block() {
        let value = ValueRef::Native(&tokens[item.inside(tokens)]);
        return Item::Attribute(Attribute { name, span, value });
    }

    let labels =
        if item.labels().is_empty() { Vec::new() } else { labels(text, &tokens[item.labels()]) };
    let header = labels.last().map_or(name.span, |label| name.span.to(label.span));
    let body = BodyRef::Native(Some(index));
    Item::Block(Block { block_type: name, labels, header, span, body })
}

#[inline(never)]
fn labels<'t>(text: &'t str, tokens: &[Token]) -> Vec<Name<'t>> {
    let mut labels: Vec<Name> = Vec::with_capacity(2);
    for token in tokens {
        match token.kind {
            TokenKind::Identifier => {
                labels.push(Name { text: Cow::Borrowed(token.text(text)), span: token.span });
            }
            TokenKind::OpenQuote => {
                labels.push(Name { text: Cow::Borrowed(""), span: token.span });
            }
            TokenKind::QuotedText => {
                if let Some(label) = labels.last_mut() {
                    label.text = unescape(token.text(text));
                    label.span = label.span.to(token.span);
                }
            }
            TokenKind::CloseQuote => {
                if let Some(label) = labels.last_mut() {
                    label.span = label.span.to(token.span);
                }
            }
            _ => {}
        }
    }
    labels
}
