//! The pairs of brackets in a value, with the positions of their items and punctuation. Brackets inside of
//! strings and heredocs are left out. All positions are indexes of tokens.

mod scanner;

use super::lines::skip_template;
use crate::fmt::document::TokenDocument;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// The brackets of a value, in the order in which they open.
#[derive(Default)]
pub(super) struct ValueBrackets(Vec<BracketPair>);

/// A pair of brackets.
pub(super) struct BracketPair {
    pub(super) kind: BracketKind,
    pub(super) open: usize,
    pub(super) close: usize,
    /// What commas separate, or line breaks in an object. A `for` has no items.
    pub(super) items: Vec<BracketItem>,
    /// Whether it contains a line break outside of inner brackets.
    pub(super) has_line_break: bool,
    /// Whether it is a list or an object that is written as JSON, which keeps its punctuation.
    pub(super) is_json: bool,
    /// Whether the `?` or `:` of a conditional comes directly before it.
    pub(super) starts_branch: bool,
    /// The index of the enclosing pair in [`ValueBrackets`].
    parent: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BracketKind {
    /// `[a, b]`
    List,
    /// `{ a = b }`
    Object,
    /// The parentheses in `f(a, b)`.
    Call,
    /// The brackets in `a[b]`.
    Index,
    /// `(a)`
    Parentheses,
    /// `[for a in b : c]` or `{ for a in b : c => d }`
    For(ForClauses),
}

/// The positions of the `:`, the `=>` and the `if` in `{ for a in b : c => d if e }`.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct ForClauses {
    pub(super) colon: usize,
    pub(super) arrow: Option<usize>,
    pub(super) filter: Option<usize>,
}

/// An element, an argument, a key with its value, or all that is in an index or in parentheses.
pub(super) struct BracketItem {
    /// Its tokens, without a `...` or a comma after it.
    pub(super) tokens: Range<usize>,
    /// The `=` or `:` after the key in an object.
    pub(super) separator: Option<usize>,
    pub(super) comma: Option<usize>,
    /// The lines in which it starts and ends, counted from the start of the value.
    pub(super) first_line: usize,
    pub(super) last_line: usize,
}

impl BracketPair {
    /// Returns the items that have a token in `tokens`.
    pub(super) fn items_in(&self, tokens: &Range<usize>) -> &[BracketItem] {
        let first = self.items.partition_point(|item| item.tokens.end <= tokens.start);
        let end = self.items.partition_point(|item| item.tokens.start < tokens.end);
        &self.items[first..end]
    }
}

impl BracketItem {
    /// Returns its tokens without a key.
    pub(super) fn value(&self) -> Range<usize> {
        match self.separator {
            Some(separator) => separator + 1..self.tokens.end,
            None => self.tokens.clone(),
        }
    }

    pub(super) fn spans_lines(&self) -> bool {
        self.first_line < self.last_line
    }

    pub(super) fn ends_in_heredoc(&self, tokens: &[Token]) -> bool {
        tokens[self.tokens.end - 1].kind == TokenKind::CloseHeredoc
    }

    /// Checks whether it starts like `"name" :`.
    fn has_json_key(&self, tokens: &[Token]) -> bool {
        let Some(separator) = self.separator else { return false };
        tokens[separator].kind == TokenKind::Colon
            && tokens[self.tokens.start].kind == TokenKind::OpenQuote
            && skip_template(tokens, self.tokens.start) == separator
    }
}

impl ValueBrackets {
    /// Finds the brackets in the tokens of a `value`, which must be valid.
    pub(super) fn find(doc: &TokenDocument, value: Range<usize>) -> Self {
        // Most values have no brackets.
        let is_opening = |token: &Token| {
            matches!(
                token.kind,
                TokenKind::OpenBrace | TokenKind::OpenBracket | TokenKind::OpenParen
            )
        };
        if !doc.tokens[value.clone()].iter().any(is_opening) {
            return Self::default();
        }

        let mut brackets = Self(scanner::scan(doc, value));
        brackets.mark_json_lists();
        brackets
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &BracketPair> {
        self.0.iter()
    }

    /// Returns the pair that opens with this token.
    pub(super) fn opened_by(&self, token: usize) -> Option<&BracketPair> {
        Some(&self.0[self.position(token)?])
    }

    /// Returns the innermost pair that opens before this token, and closes with or after it.
    pub(super) fn around(&self, token: usize) -> Option<&BracketPair> {
        let mut bracket = self.0[..self.0.partition_point(|pair| pair.open < token)].last()?;
        while bracket.close < token {
            bracket = &self.0[bracket.parent?];
        }
        Some(bracket)
    }

    fn position(&self, open: usize) -> Option<usize> {
        self.0.binary_search_by_key(&open, |bracket| bracket.open).ok()
    }

    /// Returns the index of the pair that is the whole value of `item`, if it is of this kind.
    fn value_of(&self, item: &BracketItem, kind: BracketKind) -> Option<usize> {
        let value = item.value();
        let index = self.position(value.start)?;
        let bracket = &self.0[index];
        let is_whole_value = bracket.close + 1 == value.end;
        if is_whole_value && bracket.kind == kind { Some(index) } else { None }
    }

    /// Marks the lists that are written as JSON. The scanner only marks the objects.
    fn mark_json_lists(&mut self) {
        if !self.0.iter().any(|bracket| bracket.is_json) {
            return;
        }

        // { "a" : [[1], [2]] }
        // An enclosing pair comes first, so it is marked before its items are read.
        for index in 0..self.0.len() {
            if self.0[index].is_json {
                for list in self.lists_in(&self.0[index]) {
                    self.0[list].is_json = true;
                }
            }
        }

        // [{ "a" : 1 }, { "b" : 2 }]
        for index in 0..self.0.len() {
            if self.is_list_of_json_objects(&self.0[index]) {
                self.0[index].is_json = true;
            }
        }
    }

    /// Returns the indexes of the lists that are the whole value of an item of `bracket`.
    fn lists_in(&self, bracket: &BracketPair) -> Vec<usize> {
        bracket.items.iter().filter_map(|item| self.value_of(item, BracketKind::List)).collect()
    }

    fn is_list_of_json_objects(&self, bracket: &BracketPair) -> bool {
        let is_json_object = |item| {
            self.value_of(item, BracketKind::Object).is_some_and(|object| self.0[object].is_json)
        };
        bracket.kind == BracketKind::List
            && !bracket.items.is_empty()
            && bracket.items.iter().all(is_json_object)
    }
}
