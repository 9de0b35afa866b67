//! Adds quotes to labels of blocks: `rule subnet {` becomes `rule "subnet" {`.

use super::Document;
use crate::diagnostic::edit::Edit;
use crate::syntax::escape::in_quotes;
use crate::syntax::literal::unescape;
use crate::syntax::token::TokenKind as T;
use std::ops::Range;

/// Adds the edits that quote `labels` to `out`. These are the tokens between the type of a block
/// and its brace.
pub(super) fn quote(doc: &Document, labels: Range<usize>, out: &mut Vec<Edit>) {
    let names = doc.tokens[labels].iter().filter(|token| token.kind == T::Identifier);
    out.extend(names.map(|name| Edit::replace(name.span, format!("\"{}\"", name.text(doc.text)))));
}

/// Quotes labels like [`quote`], and replaces escapes by their characters like `terraform fmt`.
///
/// `terraform fmt` loses comments between labels, and labels with a `$` or `%`. Here, these stay
/// unchanged.
pub(super) fn decode(doc: &Document, labels: Range<usize>, out: &mut Vec<Edit>) {
    if labels.is_empty() {
        return;
    }
    let tokens = &doc.tokens[labels.clone()];
    let after = tokens.iter().rev().take_while(|token| token.kind.is_comment()).count();
    if tokens[..tokens.len() - after].iter().any(|token| token.kind.is_comment()) {
        return;
    }
    quote(doc, labels, out);
    for token in tokens.iter().filter(|token| token.kind == T::QuotedText) {
        let label = token.text(doc.text);
        if label.is_ascii() && !label.contains('\\') {
            continue;
        }
        let string = unescape(label);
        let is_plain =
            |c: char| c.is_alphanumeric() || (matches!(c, ' '..='~') && !matches!(c, '$' | '%'));
        let quoted = in_quotes(&string);
        let written = &quoted[1..quoted.len() - 1];
        if written != label && string.chars().all(is_plain) {
            out.push(Edit::replace(token.span, written));
        }
    }
}
