//! The shape of a source in native syntax.

use super::{BodyShape, ItemShape, UNKNOWN_RANK};
use crate::fmt::canonical::meaning::ValueMeaning;
use crate::fmt::canonical::value::span_if_any;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, line_end};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::Body;
use crate::schema::Value;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use smallvec::smallvec;
use std::borrow::Cow;
use std::ops::Range;

/// The separator of the tokens in [`ValueMeaning::Code`].
const SEPARATOR: &str = "\0";

/// Returns the shape of a file. Its top-level items keep their order.
pub(in crate::fmt::canonical) fn native_shape<'a>(doc: &'a TokenDocument) -> BodyShape<'a> {
    multiline_body_shape(doc, BodyItems::of_file(doc), STRUCTURE.schema.body(STRUCTURE.file))
}

fn block_shape<'a>(doc: &'a TokenDocument, block: usize, declared: &'a Body) -> BodyShape<'a> {
    let Some(items) = BodyItems::of_block(doc, block) else {
        return one_line_body_shape(doc, block, declared).sorted();
    };
    let mut shape = multiline_body_shape(doc, items, declared);

    // rule "a" { # This comment belongs to the body.
    let after_brace = doc.outline.item(block).inside(doc.tokens).start;
    shape.comments.extend(comment_texts(doc, after_brace..line_end(doc, after_brace)));
    shape.sorted()
}

fn multiline_body_shape<'a>(
    doc: &'a TokenDocument,
    mut items: BodyItems,
    declared: &'a Body,
) -> BodyShape<'a> {
    let mut shape = BodyShape::default();
    for BodyItem { index, gap, end } in &mut items {
        let start = gap.attached_start(doc);
        shape.comments.extend(comment_texts(doc, gap.tokens.start..start));
        shape.items.push(item_shape(doc, index, start..end, declared));
    }

    shape.comments.extend(comment_texts(doc, items.last_gap().tokens));
    shape
}

/// Returns the shape of the inside of `a { b = 1 }`. All comments in it belong to its attribute, if it has one.
fn one_line_body_shape<'a>(
    doc: &'a TokenDocument,
    block: usize,
    declared: &'a Body,
) -> BodyShape<'a> {
    let inside = doc.outline.item(block).inside(doc.tokens);

    let mut shape = BodyShape::default();
    for item in doc.outline.body(Some(block)) {
        shape.items.push(item_shape(doc, item, inside.clone(), declared));
    }
    if shape.items.is_empty() {
        shape.comments.extend(comment_texts(doc, inside));
    }
    shape
}

/// Returns the shape of an item in a body. `extent` has its tokens and the comments around it that belong to it.
fn item_shape<'a>(
    doc: &'a TokenDocument,
    index: usize,
    extent: Range<usize>,
    declared: &'a Body,
) -> ItemShape<'a> {
    let item = doc.outline.item(index);
    let name = doc.name(index);
    let mut shape = ItemShape {
        header: smallvec![name.into()],
        comments: comment_texts(doc, extent.start..item.name).collect(),
        rank: declared.rank(name, item.is_block()).unwrap_or(UNKNOWN_RANK),
        ..ItemShape::default()
    };

    if doc.is_skipped(index) {
        let source = &doc.text[item.span(doc.tokens).range()];
        shape.value.push(ValueMeaning::Code(source.to_owned()));
    } else if item.is_block() {
        shape.header.extend(label_texts(doc, item.labels()).map(Cow::from));
        if let Some(block) = declared.block(name) {
            shape.comments.extend(comment_texts(doc, item.labels()));
            shape.body = Some(block_shape(doc, index, STRUCTURE.schema.body(block.body)));
        } else {
            shape.comments.extend(comment_texts(doc, item.tokens()));
            shape.value.push(unknown_block_meaning(doc, index));
        }
    } else {
        shape.comments.extend(comment_texts(doc, item.tokens()));
        let kind = STRUCTURE.attribute_for_value(declared, name).map(|attribute| &attribute.value);
        shape.attribute = Some(AttributeValue { doc, tokens: item.inside(doc.tokens), kind });
    }

    shape.comments.extend(comment_texts(doc, item.end..extent.end));
    shape
}

/// The value of an attribute. Two are equal if they have the same meaning.
pub(in crate::fmt::canonical) struct AttributeValue<'a> {
    doc: &'a TokenDocument<'a>,
    tokens: Range<usize>,
    /// What the schema expects, if it knows the attribute.
    kind: Option<&'a Value>,
}

impl PartialEq for AttributeValue<'_> {
    fn eq(&self, other: &Self) -> bool {
        // Most values keep their tokens, and parsing them would take half of the formatter's time.
        self.token_texts().eq(other.token_texts()) || self.meaning() == other.meaning()
    }
}

impl AttributeValue<'_> {
    fn token_texts(&self) -> impl Iterator<Item = (TokenKind, &str)> {
        let tokens = &self.doc.tokens[self.tokens.clone()];
        tokens.iter().map(|token| (token.kind, token.text(self.doc.text)))
    }

    /// Returns its meaning, or its tokens if the schema or hcl-edit does not know it.
    fn meaning(&self) -> ValueMeaning {
        let Self { doc, tokens, kind } = self;

        if let Some(kind) = kind
            && let Some(span) = span_if_any(&doc.tokens[tokens.clone()])
            && let Some(meaning) = ValueMeaning::parse(&doc.text[span.range()], kind)
        {
            return meaning;
        }
        ValueMeaning::Code(code_texts(doc, tokens.clone()).collect::<Vec<_>>().join(SEPARATOR))
    }
}

/// Returns the tokens of a block that the schema does not know. The formatter may quote the labels at any depth in
/// it, so their quotes are left out.
fn unknown_block_meaning(doc: &TokenDocument, block: usize) -> ValueMeaning {
    let tokens = doc.outline.item(block).tokens();

    let mut texts = Vec::new();
    let mut next_token = tokens.start;
    for item in block..doc.outline.after(block) {
        let labels = doc.outline.item(item).labels();
        if !labels.is_empty() {
            texts.extend(code_texts(doc, next_token..labels.start));
            next_token = labels.end;
            texts.extend(label_texts(doc, labels));
        }
    }
    texts.extend(code_texts(doc, next_token..tokens.end));
    ValueMeaning::Code(texts.join(SEPARATOR))
}

/// Returns the texts of `tokens`, without comments and line breaks.
fn code_texts<'a>(doc: &'a TokenDocument, tokens: Range<usize>) -> impl Iterator<Item = &'a str> {
    let code = doc.tokens[tokens].iter().filter(|token| !is_trivia(token.kind));
    code.map(|token| match token.kind {
        // The line break after `<<EOT` is not a part of the value, unlike the line breaks in the text of the heredoc.
        TokenKind::OpenHeredoc => token.text(doc.text).trim_end(),
        _ => token.text(doc.text),
    })
}

/// Returns the texts of `labels`, without their quotes.
fn label_texts<'a>(doc: &'a TokenDocument, labels: Range<usize>) -> impl Iterator<Item = &'a str> {
    let is_text = |token: &&Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, TokenKind::OpenQuote | TokenKind::CloseQuote)
    };
    doc.tokens[labels].iter().filter(is_text).map(|token| token.text(doc.text))
}

/// Returns the comments among `tokens`, with `\n` between their lines and no line break at their end.
fn comment_texts(doc: &TokenDocument, tokens: Range<usize>) -> impl Iterator<Item = String> {
    doc.comments(tokens).map(|comment| {
        let text = doc.tokens[comment].text(doc.text).trim_end_matches(['\r', '\n']);
        let lines: Vec<&str> = text.split('\n').map(|line| line.trim_end_matches('\r')).collect();
        lines.join("\n")
    })
}
