//! The tree of a document in native syntax, and what is at an offset.

use super::session::DocumentContext;
use crate::languages::interface::editor::CursorBlock;
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::native::Reader;
use crate::syntax::outline::Item;
use crate::syntax::token::{Token, TokenKind};
use std::iter::successors;

/// A document in native syntax, which can have syntax errors.
pub(super) struct DocumentSyntax<'t> {
    pub(super) text: &'t str,
    pub(super) has_errors: bool,
    reader: Reader,
}

impl<'t> DocumentSyntax<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        let mut reader = Reader::default();
        let has_errors = !reader.read(text).is_empty();
        Self { text, has_errors, reader }
    }

    /// Reads a document. The result has no tokens if the document is in JSON or Markdown.
    pub(super) fn or_empty(document: &DocumentContext<'t>) -> Self {
        Self::new(if is_native(document) { document.text } else { "" })
    }

    /// Reads a document, unless it is in JSON or Markdown.
    pub(super) fn if_native(document: &DocumentContext<'t>) -> Option<Self> {
        if is_native(document) { Some(Self::new(document.text)) } else { None }
    }

    pub(super) fn document(&self) -> Document<'_> {
        let Reader { tokens, outline } = &self.reader;
        Document::Native { text: self.text, tokens, outline }
    }

    pub(super) fn tokens(&self) -> &[Token] {
        &self.reader.tokens
    }

    /// Returns the tokens that end at `offset` or before it.
    pub(super) fn tokens_before(&self, offset: usize) -> &[Token] {
        let end = self.tokens().partition_point(|token| token.span.end as usize <= offset);
        &self.tokens()[..end]
    }

    /// Returns the attributes and blocks of a block, or of the file.
    pub(super) fn body(&self, block: Option<usize>) -> impl Iterator<Item = &Item> {
        self.reader.outline.body(block).map(|index| self.item(index))
    }

    /// Returns all attributes and blocks. Each comes before the items inside it.
    pub(super) fn all_items(&self) -> impl Iterator<Item = &Item> {
        (0..self.reader.outline.len()).map(|index| self.item(index))
    }

    pub(super) fn item(&self, index: usize) -> &Item {
        self.reader.outline.item(index)
    }

    pub(super) fn span(&self, item: &Item) -> Span {
        item.span(self.tokens())
    }

    /// Returns the type and the labels of a block.
    pub(super) fn block_header(&self, block: &Item) -> CursorBlock {
        self.read_header(&self.tokens()[block.name..block.labels().end])
    }

    /// Reads the type and the labels of a block from their tokens. The block need not be complete.
    pub(super) fn read_header(&self, tokens: &[Token]) -> CursorBlock {
        let mut words = tokens
            .iter()
            .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
            .map(|token| token.text(self.text).to_owned());
        CursorBlock { block_type: words.next().unwrap_or_default(), labels: words.collect() }
    }

    /// Returns the innermost item that contains the byte at `offset` or ends there.
    pub(super) fn item_at(&self, offset: usize) -> Option<Node<'_>> {
        let reaches_offset = |item: &Node<'_>| item.extent().reaches(offset);
        let outermost = self.document().top_level().iter().find(reaches_offset);
        successors(outermost, |item| item.items().iter().find(reaches_offset)).last()
    }

    /// Returns the indexes of the blocks between whose braces `offset` is, from the outside to the inside.
    pub(super) fn blocks_around(&self, offset: usize) -> Vec<usize> {
        let starts_before = |index: &usize| self.span(self.item(*index)).range().start < offset;

        let mut blocks = Vec::new();
        while let Some(index) =
            self.reader.outline.body(blocks.last().copied()).take_while(starts_before).last()
            && self.is_in_body(index, offset)
        {
            blocks.push(index);
        }
        blocks
    }

    /// Checks whether `offset` is after the `{` of an item, and not after its `}` if it has one.
    fn is_in_body(&self, index: usize, offset: usize) -> bool {
        let item = self.item(index);
        let Some(brace) = item.brace else { return false };
        if offset < self.tokens()[brace].span.end as usize {
            return false;
        }

        let last_token = self.tokens()[item.end - 1];
        if offset <= last_token.span.start as usize {
            return true;
        }

        // An unclosed block can end with the `}` of an item inside it.
        let is_closed = last_token.kind == TokenKind::CloseBrace
            && self.body(Some(index)).all(|inner| inner.end < item.end);
        !is_closed
    }

    /// Returns the token that contains the byte at `offset` or ends there.
    ///
    /// Between two adjacent tokens, as in `name|(`, this is the first token, unless the second is a name.
    pub(super) fn token_at(&self, offset: usize) -> Option<Token> {
        let end = self.tokens().partition_point(|token| token.span.start as usize <= offset);
        let (&token, earlier_tokens) = self.tokens()[..end].split_last()?;

        if token.span.start as usize == offset
            && token.kind != TokenKind::Identifier
            && let Some(&previous) = earlier_tokens.last()
            && previous.span.end as usize == offset
        {
            return Some(previous);
        }
        token.span.reaches(offset).then_some(token)
    }
}

fn is_native(document: &DocumentContext<'_>) -> bool {
    let file_type = FileType::of(&document.path);
    !file_type.is_json && file_type != FileType::MARKDOWN
}
