//! Finds the parts of a `for` expression in tokens, which also works in a file that doesn't parse.

use super::literal::group;
use super::token::{Token, TokenKind};

/// The parts of a `for` expression, as positions from its opening bracket.
pub(super) struct LoopParts {
    pub(super) collection: usize,
    /// In an object, this is the value after `=>`.
    pub(super) result: usize,
    /// Whether the result is the collection's element, unchanged.
    pub(super) yields_element: bool,
}

impl LoopParts {
    /// Returns `None` unless `tokens`, which have no trivia, start with a `for` expression.
    pub(super) fn find(tokens: &[Token], text: &str) -> Option<Self> {
        use TokenKind::{Colon, Comma, FatArrow, OpenBracket, Question};

        let [open, keyword, _, after_name, ..] = tokens else { return None };
        if keyword.text(text) != "for" {
            return None;
        }
        let element = if after_name.kind == Comma { 4 } else { 2 };
        let collection = element + 2;

        let mut position = collection;
        let mut open_conditions = 0;
        loop {
            let kind = tokens.get(position)?.kind;
            position += if kind.opens_group() { group(&tokens[position..])? } else { 1 };
            match kind {
                Question => open_conditions += 1,
                Colon if open_conditions > 0 => open_conditions -= 1,
                Colon if open.kind == OpenBracket => break,
                FatArrow => break,
                _ if kind.closes_group() => return None,
                _ => {}
            }
        }

        let [result, next, ..] = &tokens[position..] else { return None };
        let is_whole_result = next.kind.closes_group() || matches!(next.text(text), "if" | "...");
        let yields_element = is_whole_result && result.text(text) == tokens[element].text(text);
        Some(Self { collection, result: position, yields_element })
    }
}
