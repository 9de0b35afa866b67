//! Adds quotes to labels of blocks: `rule subnet {` becomes `rule "subnet" {`.

use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::syntax::escape::in_quotes;
use crate::syntax::literal::unescape;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Adds the edits that quote the labels of all blocks that aren't skipped.
pub(super) fn quote_all(doc: &TokenDocument, edits: &mut Vec<Edit>) {
    for item in doc.unskipped(0..doc.outline.len()) {
        quote(doc, doc.outline.item(item).labels(), edits);
    }
}

/// Adds the edits that quote `labels`, which are the tokens between the type of a block and its brace.
fn quote(doc: &TokenDocument, labels: Range<usize>, edits: &mut Vec<Edit>) {
    for label in doc.tokens[labels].iter().filter(|token| token.kind == TokenKind::Identifier) {
        edits.push(Edit::replace(label.span, format!("\"{}\"", label.text(doc.text))));
    }
}

/// Quotes labels like [`quote`], and replaces escapes by their characters like `terraform fmt`: `"\u0041"`
/// becomes `"A"`.
///
/// `terraform fmt` loses comments between labels, and labels with a `$` or `%`. Here, these stay
/// unchanged.
pub(super) fn quote_and_decode(doc: &TokenDocument, labels: Range<usize>, edits: &mut Vec<Edit>) {
    let tokens = &doc.tokens[labels.clone()];
    if tokens.is_empty() || has_comment_before_label(tokens) {
        return;
    }

    quote(doc, labels, edits);
    for label in tokens.iter().filter(|token| token.kind == TokenKind::QuotedText) {
        if let Some(decoded) = decode(label.text(doc.text)) {
            edits.push(Edit::replace(label.span, decoded));
        }
    }
}

/// Checks for the comment in `a /* c */ b {`, but not for the comment in `a b /* c */ {`.
fn has_comment_before_label(labels: &[Token]) -> bool {
    let is_comment = |token: &Token| token.kind.is_comment();
    labels.iter().rev().skip_while(|token| is_comment(token)).any(is_comment)
}

/// Returns the text between the quotes of a label without needless escapes, or `None` if it stays as it is.
fn decode(label: &str) -> Option<String> {
    // Most labels have nothing to decode or to normalize.
    if label.bytes().all(|byte| byte.is_ascii() && byte != b'\\') {
        return None;
    }

    let value = unescape(label);
    if !value.chars().all(is_plain) {
        return None;
    }

    let quoted = in_quotes(&value);
    let decoded = &quoted[1..quoted.len() - 1];
    if decoded == label { None } else { Some(decoded.to_owned()) }
}

/// Checks whether a character is alphanumeric or printable ASCII, and cannot start a template sequence.
fn is_plain(c: char) -> bool {
    c.is_alphanumeric() || (matches!(c, ' '..='~') && !matches!(c, '$' | '%'))
}
