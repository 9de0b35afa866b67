//! Parses a value in time that is linear in its length.
//!
//! hcl-edit compares each key of an object with all earlier ones. The full style only needs the parts of an
//! object and their spans, so a wide object is parsed as the list of its keys and values instead.

use super::brackets::{BracketKind, BracketPair, ValueBrackets};
use crate::fmt::document::TokenDocument;
use crate::syntax::lexer::lex;
use crate::syntax::native::Reader;
use crate::syntax::parse;
use crate::syntax::token::Token;
use hcl_edit::expr::Expression;

/// Number of items from which an object is parsed as a list.
const MIN_WIDE_ITEMS: usize = 50;

/// Parses a valid expression. Returns `None` if hcl-edit rejects it.
pub(super) fn parse(text: &str) -> Option<Expression> {
    // This only saves time: each item of an object needs a separator.
    if text.bytes().filter(|byte| matches!(byte, b'=' | b':')).count() < MIN_WIDE_ITEMS {
        return parse::expression(text);
    }

    let reader = Reader { tokens: lex(text), ..Reader::default() };
    let doc = TokenDocument::new(text, &reader);
    let brackets = ValueBrackets::find(&doc, 0..doc.tokens.len());

    let mut bytes = text.as_bytes().to_vec();
    for object in brackets.iter().filter(|pair| is_wide_object(pair)) {
        // A comma cannot replace the line break after a heredoc.
        if !object.items.iter().any(|item| item.ends_in_heredoc(doc.tokens)) {
            turn_into_list(object, doc.tokens, &mut bytes);
        }
    }
    parse::expression(str::from_utf8(&bytes).ok()?)
}

fn is_wide_object(pair: &BracketPair) -> bool {
    pair.kind == BracketKind::Object && pair.items.len() >= MIN_WIDE_ITEMS
}

/// Turns `{ a = 1 }` into `[ a , 1 ]` in `bytes`. No token moves.
fn turn_into_list(object: &BracketPair, tokens: &[Token], bytes: &mut [u8]) {
    let mut replace = |token: usize, replacement: u8| {
        let token_bytes = &mut bytes[tokens[token].span.range()];
        token_bytes.fill(b' ');
        token_bytes[0] = replacement;
    };

    replace(object.open, b'[');
    replace(object.close, b']');
    for item in &object.items {
        if let Some(separator) = item.separator {
            replace(separator, b',');
        }
        // Without a comma, the line break or the comment after the item separates it from the next item.
        if item.comma.is_none() && item.tokens.end < object.close {
            replace(item.tokens.end, b',');
        }
    }
}
