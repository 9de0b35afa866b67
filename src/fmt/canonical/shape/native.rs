//! The shape of a source in native syntax.

use super::{BodyShape, ItemShape, UNKNOWN_RANK};
use crate::fmt::canonical::meaning::ValueMeaning;
use crate::fmt::canonical::value::span_if_any;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, line_end};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::Body;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// The separator of the tokens in [`ValueMeaning::Code`].
const SEPARATOR: &str = "\0";

/// Returns the shape of a file. Its top-level items keep their order.
pub(in crate::fmt::canonical) fn native_shape(doc: &TokenDocument) -> BodyShape {
    multiline_body_shape(doc, BodyItems::of_file(doc), STRUCTURE.schema.body(STRUCTURE.file))
}

fn block_shape(doc: &TokenDocument, block: usize, declared: &Body) -> BodyShape {
    let Some(items) = BodyItems::of_block(doc, block) else {
        return one_line_body_shape(doc, block, declared).sorted();
    };
    let mut shape = multiline_body_shape(doc, items, declared);

    // rule "a" { # This comment belongs to the body.
    let after_brace = doc.outline.item(block).inside(doc.tokens).start;
    shape.comments.extend(comment_texts(doc, after_brace..line_end(doc, after_brace)));
    shape.sorted()
}

fn multiline_body_shape(doc: &TokenDocument, mut items: BodyItems, declared: &Body) -> BodyShape {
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
fn one_line_body_shape(doc: &TokenDocument, block: usize, declared: &Body) -> BodyShape {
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
fn item_shape(
    doc: &TokenDocument,
    index: usize,
    extent: Range<usize>,
    declared: &Body,
) -> ItemShape {
    let item = doc.outline.item(index);
    let name = doc.name(index);
    let mut shape = ItemShape {
        header: vec![name.to_owned()],
        comments: comment_texts(doc, extent.start..item.name).collect(),
        rank: declared.rank(name, item.is_block()).unwrap_or(UNKNOWN_RANK),
        ..ItemShape::default()
    };

    if doc.is_skipped(index) {
        let source = &doc.text[item.span(doc.tokens).range()];
        shape.value.push(ValueMeaning::Code(source.to_owned()));
    } else if item.is_block() {
        shape.header.extend(label_texts(doc, item.labels()));
        if let Some(block) = declared.block(name) {
            shape.comments.extend(comment_texts(doc, item.labels()));
            shape.body = Some(block_shape(doc, index, STRUCTURE.schema.body(block.body)));
        } else {
            shape.comments.extend(comment_texts(doc, item.tokens()));
            shape.value.push(unknown_block_meaning(doc, index));
        }
    } else {
        shape.comments.extend(comment_texts(doc, item.tokens()));
        shape.value.push(attribute_meaning(doc, index, declared));
    }

    shape.comments.extend(comment_texts(doc, item.end..extent.end));
    shape
}

/// Returns the meaning of the value of an attribute, or its tokens if the schema or hcl-edit does not know it.
fn attribute_meaning(doc: &TokenDocument, index: usize, declared: &Body) -> ValueMeaning {
    let value = doc.outline.item(index).inside(doc.tokens);

    if let Some(attribute) = declared.attribute(doc.name(index))
        && let Some(span) = span_if_any(&doc.tokens[value.clone()])
        && let Some(meaning) = ValueMeaning::parse(&doc.text[span.range()], &attribute.value)
    {
        return meaning;
    }
    ValueMeaning::Code(code_texts(doc, value).collect::<Vec<_>>().join(SEPARATOR))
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
fn code_texts(doc: &TokenDocument, tokens: Range<usize>) -> impl Iterator<Item = String> {
    let code = doc.tokens[tokens].iter().filter(|token| !is_trivia(token.kind));
    code.map(|token| match token.kind {
        // The line break after `<<EOT` is not a part of the value, unlike the line breaks in the text of the heredoc.
        TokenKind::OpenHeredoc => token.text(doc.text).trim_end().to_owned(),
        _ => token.text(doc.text).to_owned(),
    })
}

/// Returns the texts of `labels`, without their quotes.
fn label_texts(doc: &TokenDocument, labels: Range<usize>) -> impl Iterator<Item = String> {
    let is_text = |token: &&Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, TokenKind::OpenQuote | TokenKind::CloseQuote)
    };
    doc.tokens[labels].iter().filter(is_text).map(|token| token.text(doc.text).to_owned())
}

/// Returns the comments among `tokens`, with `\n` between their lines and no line break at their end.
fn comment_texts(doc: &TokenDocument, tokens: Range<usize>) -> impl Iterator<Item = String> {
    doc.comments(tokens).map(|comment| {
        let text = doc.tokens[comment].text(doc.text).trim_end_matches(['\r', '\n']);
        let lines: Vec<&str> = text.split('\n').map(|line| line.trim_end_matches('\r')).collect();
        lines.join("\n")
    })
}
