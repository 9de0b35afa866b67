//! The tree of a document in native syntax, and what is at an offset.

use super::session::Opened;
use crate::languages::FileType;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::literal::quoted;
use crate::syntax::native::Reader;
use crate::syntax::outline::Item;
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;

/// A document in native syntax, which can have syntax errors.
pub(super) struct Syntax<'t> {
    pub(super) text: &'t str,
    pub(super) has_errors: bool,
    reader: Reader,
}

impl<'t> Syntax<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        let mut reader = Reader::default();
        let has_errors = !reader.read(text).is_empty();
        Self { text, has_errors, reader }
    }

    /// Reads a document. One in JSON has no tokens.
    pub(super) fn of(opened: &Opened<'t>) -> Self {
        Self::new(if is_native(opened) { opened.text } else { "" })
    }

    /// Reads a document, unless it is in JSON.
    pub(super) fn if_native(opened: &Opened<'t>) -> Option<Self> {
        is_native(opened).then(|| Self::new(opened.text))
    }

    pub(super) fn document(&self) -> Document<'_> {
        let Reader { tokens, outline } = &self.reader;
        Document::Native { text: self.text, tokens, outline }
    }

    pub(super) fn tokens(&self) -> &[Token] {
        &self.reader.tokens
    }

    /// Returns the tokens that end at `offset` or before it.
    pub(super) fn before(&self, offset: usize) -> &[Token] {
        &self.tokens()[..self.tokens().partition_point(|token| token.span.end as usize <= offset)]
    }

    /// Returns the attributes and blocks of a block, or of the file.
    pub(super) fn items(&self, block: Option<usize>) -> impl Iterator<Item = usize> {
        self.reader.outline.body(block)
    }

    /// Returns all attributes and blocks. Each comes before those inside it.
    pub(super) fn all_items(&self) -> impl Iterator<Item = &Item> {
        (0..self.reader.outline.len()).map(|index| self.item(index))
    }

    pub(super) fn item(&self, index: usize) -> &Item {
        self.reader.outline.item(index)
    }

    pub(super) fn span(&self, item: &Item) -> Span {
        item.span(self.tokens())
    }

    pub(super) fn name(&self, item: &Item) -> &'t str {
        self.tokens()[item.name].text(self.text)
    }

    /// Returns the span from the type of a block to its last label, or the name of an attribute.
    pub(super) fn header(&self, item: &Item) -> Span {
        item.header(self.tokens())
    }

    /// Returns the items that contain the byte at `offset` or end there, from the outside to the
    /// inside.
    pub(super) fn items_at(&self, offset: usize) -> Vec<usize> {
        let mut found = Vec::new();
        let contains = |index: &usize| self.span(self.item(*index)).reaches(offset);
        let mut next = self.items(None).find(contains);
        while let Some(index) = next {
            found.push(index);
            let inside = self.item(index).is_block().then(|| self.items(Some(index)));
            next = inside.and_then(|mut items| items.find(contains));
        }
        found
    }

    /// Returns the blocks between whose braces `offset` is, from the outside to the inside.
    pub(super) fn blocks_around(&self, offset: usize) -> Vec<usize> {
        let has_begun = |index: &usize| self.span(self.item(*index)).range().start < offset;
        let inner = |block: Option<usize>| {
            self.items(block)
                .take_while(has_begun)
                .last()
                .filter(|index| self.is_inside(*index, offset))
        };
        std::iter::successors(inner(None), |block| inner(Some(*block))).collect()
    }

    /// Checks whether `offset` is after the `{` of an item, and not after its `}` if it has one.
    fn is_inside(&self, index: usize, offset: usize) -> bool {
        let item = self.item(index);
        let last = self.tokens()[item.end - 1];
        let is_closed = || {
            last.kind == TokenKind::CloseBrace
                && self.items(Some(index)).all(|inner| self.item(inner).end < item.end)
        };
        item.brace.is_some_and(|brace| self.tokens()[brace].span.end as usize <= offset)
            && (offset <= last.span.start as usize || !is_closed())
    }

    /// Returns the token that contains the byte at `offset`, or else the one that ends there.
    pub(super) fn token_at(&self, offset: usize) -> Option<Token> {
        let after = self.tokens().partition_point(|token| token.span.start as usize <= offset);
        let token = *self.tokens().get(after.checked_sub(1)?)?;
        let before = after.checked_sub(2).map(|at| self.tokens()[at]);
        let ends_here = |token: &Token| token.span.end as usize == offset;
        if token.span.start as usize == offset && token.kind != TokenKind::Identifier {
            return Some(before.filter(ends_here).unwrap_or(token));
        }
        (offset <= token.span.end as usize).then_some(token)
    }

    /// Returns the value of an attribute of a block.
    pub(super) fn value(&self, block: Option<usize>, name: &str) -> Option<&[Token]> {
        let mut items = self.items(block).map(|index| self.item(index));
        let item = items.find(|item| !item.is_block() && self.name(item) == name)?;
        Some(&self.tokens()[item.inside(self.tokens())])
    }

    /// Returns the value of an attribute of a block if it is a plain string.
    pub(super) fn string(&self, block: Option<usize>, name: &str) -> Option<(Cow<'t, str>, Span)> {
        let value = self.value(block, name)?;
        let span = value.first()?.span.to(value.last()?.span);
        Some((quoted(self.text, value)?, span))
    }
}

fn is_native(opened: &Opened<'_>) -> bool {
    let file_type = FileType::of(&opened.path);
    !file_type.is_json && file_type != FileType::MARKDOWN
}
