//! Parses a value in time that is linear in its length.
//!
//! hcl-edit compares each key of an object with all earlier ones. The full style only needs the parts of an
//! object and their spans, so a wide one is parsed as the list of its keys and values instead.

use super::brackets::{Bracket, Brackets, Kind};
use crate::fmt::document::Document;
use crate::syntax::lexer::lex;
use crate::syntax::outline::Outline;
use crate::syntax::parse;
use crate::syntax::token::Token;
use hcl_edit::expr::Expression;

/// Number of items from which an object is parsed as a list.
const WIDE: usize = 50;

/// Parses a valid expression. Returns `None` if hcl-edit rejects it.
pub(super) fn parse(text: &str) -> Option<Expression> {
    if text.bytes().filter(|byte| matches!(byte, b'=' | b':')).count() < WIDE {
        return parse::expression(text);
    }

    let tokens = lex(text);
    let outline = Outline::default();
    let brackets = Brackets::find(&Document::new(text, &tokens, &outline), 0..tokens.len());

    let mut bytes = text.as_bytes().to_vec();
    for object in brackets.iter().filter(|it| it.kind == Kind::Object && it.items.len() >= WIDE) {
        // A comma cannot replace the line break after a heredoc.
        if !object.items.iter().any(|item| item.ends_in_heredoc(&tokens)) {
            turn_into_list(object, &tokens, &mut bytes);
        }
    }
    parse::expression(str::from_utf8(&bytes).ok()?)
}

/// Turns `{ a = 1 }` into `[ a , 1 ]` in `bytes`. No token moves.
fn turn_into_list(object: &Bracket, tokens: &[Token], bytes: &mut [u8]) {
    let mut replace = |token: usize, with: u8| {
        let written = &mut bytes[tokens[token].span.range()];
        written.fill(b' ');
        written[0] = with;
    };

    replace(object.open, b'[');
    replace(object.close, b']');
    for item in &object.items {
        if let Some(separator) = item.separator {
            replace(separator, b',');
        }
        // The line break or the comment after it separates it from the next item.
        if item.comma.is_none() && item.tokens.end < object.close {
            replace(item.tokens.end, b',');
        }
    }
}
