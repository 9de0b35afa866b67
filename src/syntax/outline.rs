//! Outline of a document: its attributes and blocks as ranges of tokens.
//!
//! It is built during the syntax check, without copying text or parsing expressions. It is enough
//! to move, align or compare items.

use super::literal::{is_trivia, span_of};
use super::parse::{MAX_KEYS, has_large_object};
use super::recent_trees;
use super::token::{Token, TokenKind};
use super::validator::Events;
use crate::span::Span;
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::iter;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// Items of a document. Each comes before the items inside it.
#[derive(Default, Debug)]
pub(crate) struct Outline {
    items: Vec<Item>,
    /// The indexes of the items that are still open while the outline is built.
    open_items: Vec<usize>,
    /// The indexes of the items that contain a syntax error.
    broken_items: BTreeSet<usize>,
    /// The trees of the values that were needed so far, by the index of their attribute.
    trees: OnceLock<Box<[LazyTree]>>,
    /// See [`Self::words`].
    words: OnceLock<Box<[u32]>>,
}

/// The tree of a value once it has been parsed, or `None` if hcl-edit rejects the value.
type LazyTree = OnceLock<Option<Arc<Expression>>>;

/// An attribute or a block.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Item {
    /// Index of the token of its name or block type.
    pub(crate) name: usize,
    /// Index after its last token: after the value of an attribute, or after the `}` of a block.
    /// Line breaks and comments that follow are not included.
    pub(crate) end: usize,
    /// Index of the `{` of a block. The labels are between name and brace.
    pub(crate) brace: Option<usize>,
    /// Index of the next item of the outline that is not inside this item.
    next: usize,
}

impl Item {
    /// Checks whether this is a block.
    pub(crate) fn is_block(&self) -> bool {
        self.brace.is_some()
    }

    /// Returns the range of all its tokens.
    pub(crate) fn tokens(&self) -> Range<usize> {
        self.name..self.end
    }

    /// Returns the tokens of the value of an attribute, with the comments before it, or the tokens
    /// between the braces of a block.
    #[inline]
    pub(crate) fn inside(&self, tokens: &[Token]) -> Range<usize> {
        if let Some(brace) = self.brace {
            return brace + 1..self.end.saturating_sub(1).max(brace + 1);
        }

        let equal = (self.name + 1..self.end).find(|&index| tokens[index].kind == TokenKind::Equal);
        match equal {
            Some(equal) => equal + 1..self.end,
            None => self.end..self.end,
        }
    }

    /// Returns the tokens of the labels of a block, with the comments between them.
    pub(crate) fn labels(&self) -> Range<usize> {
        self.name + 1..self.brace.unwrap_or(self.name + 1)
    }

    /// Returns the span of all its tokens.
    #[inline]
    pub(crate) fn span(&self, tokens: &[Token]) -> Span {
        let last = self.end.max(self.name + 1) - 1;
        tokens[self.name].span.to(tokens[last].span)
    }

    /// Returns the span of the value of an attribute, without the comments before it.
    #[inline]
    pub(super) fn value_span(&self, tokens: &[Token]) -> Span {
        span_of(&tokens[self.inside(tokens)])
    }

    /// Returns the span from the type of a block to its last label, or the name of an attribute.
    pub(crate) fn header(&self, tokens: &[Token]) -> Span {
        let name = tokens[self.name].span;
        match tokens[self.labels()].iter().rfind(|token| !token.kind.is_comment()) {
            Some(last_label) => name.to(last_label.span),
            None => name,
        }
    }
}

impl Outline {
    /// Removes all items. The allocated memory is kept.
    pub(crate) fn clear(&mut self) {
        self.items.clear();
        self.open_items.clear();
        self.broken_items.clear();
        self.trees.take();
        self.words.take();
    }

    /// Returns a copy of the items without spare capacity, and without the cached trees.
    pub(crate) fn copy(&self) -> Self {
        Self {
            items: self.items.clone(),
            broken_items: self.broken_items.clone(),
            ..Self::default()
        }
    }

    /// Returns the number of items, including those inside others.
    pub(crate) fn len(&self) -> usize {
        self.items.len()
    }

    /// Checks whether there are no items.
    pub(crate) fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Returns the item with this index.
    pub(crate) fn item(&self, index: usize) -> &Item {
        &self.items[index]
    }

    /// Returns the indexes of the items of a body, in order. The body is that of the block with
    /// index `block`, or the document.
    pub(crate) fn body(&self, block: Option<usize>) -> impl Iterator<Item = usize> + '_ {
        let mut remaining = match block {
            Some(block) => block + 1..self.items[block].next,
            None => 0..self.items.len(),
        };
        iter::from_fn(move || {
            if remaining.is_empty() {
                return None;
            }
            let index = remaining.start;
            remaining.start = self.items[index].next;
            Some(index)
        })
    }

    /// Checks whether the item `index` contains a syntax error, so that the outline may lack some of its contents.
    pub(crate) fn is_broken(&self, index: usize) -> bool {
        self.broken_items.contains(&index)
    }

    /// Returns the index of the last item whose name is at or before a token.
    pub(crate) fn last_starting_by(&self, token: usize) -> Option<usize> {
        self.items.partition_point(|item| item.name <= token).checked_sub(1)
    }

    /// Returns the index after the item `index` and all items inside it.
    pub(crate) fn after(&self, index: usize) -> usize {
        self.items[index].next
    }

    /// Returns the tree of the value of the attribute `index`, which is parsed at most once. Its
    /// offsets start at the first token of the value.
    pub(crate) fn expression(
        &self,
        index: usize,
        text: &str,
        tokens: &[Token],
    ) -> Option<&Expression> {
        let trees = self.trees.get_or_init(|| self.items.iter().map(|_| LazyTree::new()).collect());
        let tree = trees[index].get_or_init(|| {
            let span = self.items[index].value_span(tokens);
            recent_trees::expression(&text[span.range()])
        });
        tree.as_deref()
    }

    /// Returns the indexes of the attributes that aren't parsed, because an object in them has too many keys.
    pub(crate) fn oversized_attributes(&self, text: &str, tokens: &[Token]) -> Vec<usize> {
        // Fast path: each key takes several tokens.
        if tokens.len() <= 3 * MAX_KEYS {
            return Vec::new();
        }

        let is_oversized = |item: &Item| {
            !item.is_block() && has_large_object(&text[item.value_span(tokens).range()])
        };
        (0..self.items.len()).filter(|&index| is_oversized(&self.items[index])).collect()
    }

    /// Returns the indexes of the *words*, which are the tokens that lints look for: the names of called
    /// functions, operators, numbers, and the starts of interpolations and directives. Only a few in a
    /// hundred tokens are words.
    pub(crate) fn words(&self, tokens: &[Token]) -> impl Iterator<Item = usize> {
        self.words.get_or_init(|| find_words(tokens)).iter().map(|index| *index as usize)
    }

    /// Returns the index of the attribute whose whole value is `value`.
    pub(crate) fn attribute_of(&self, value: &[Token], tokens: &[Token]) -> Option<usize> {
        let span = span_of(value);
        let next = self.items.partition_point(|item| tokens[item.name].span.start < span.start);
        let index = next.checked_sub(1)?;

        let is_whole_value = self.items[index].value_span(tokens) == span;
        is_whole_value.then_some(index)
    }

    /// Adds an item whose end is not known yet.
    fn open(&mut self, name: usize, brace: Option<usize>) {
        self.open_items.push(self.items.len());
        self.items.push(Item { name, end: name + 1, brace, next: 0 });
    }

    /// Ends the innermost open item before the token `end`.
    fn close(&mut self, end: usize) {
        let next = self.items.len();
        if let Some(index) = self.open_items.pop() {
            let item = &mut self.items[index];
            item.end = end;
            item.next = next;
        }
    }
}

/// Finds the tokens that [`Outline::words`] returns.
fn find_words(tokens: &[Token]) -> Box<[u32]> {
    let mut words = Vec::new();
    for (index, token) in tokens.iter().enumerate().filter(|(_, token)| marks_word(token.kind)) {
        if token.kind != TokenKind::OpenParen {
            words.push(index as u32);
        } else if let Some(function) = called_function(&tokens[..index]) {
            words.push(function as u32);
        }
    }
    words.into()
}

/// Checks whether a token is a word, or is a `(` that may follow the name of a function.
fn marks_word(kind: TokenKind) -> bool {
    matches!(
        kind,
        TokenKind::OpenParen
            | TokenKind::Number
            | TokenKind::OpenInterpolation
            | TokenKind::OpenDirective
            | TokenKind::DoubleColon
            | TokenKind::Question
            | TokenKind::Colon
            | TokenKind::Bang
    ) || kind.is_binary_operator()
}

/// Returns the index of the name that the tokens before a `(` end with.
fn called_function(before: &[Token]) -> Option<usize> {
    let last = before.iter().rposition(|token| !is_trivia(token.kind))?;
    (before[last].kind == TokenKind::Identifier).then_some(last)
}

/// Builds an [`Outline`] during the syntax check.
pub(crate) struct Outliner<'a> {
    outline: &'a mut Outline,
    tokens: &'a [Token],
}

impl<'a> Outliner<'a> {
    /// Clears `outline`. The check of `tokens` then fills it.
    pub(crate) fn new(outline: &'a mut Outline, tokens: &'a [Token]) -> Self {
        outline.clear();
        Self { outline, tokens }
    }

    /// Ends a block without a `}` before its first item that is not indented, if that item has labels or
    /// follows an empty line. That item and the items after it become siblings of the block.
    ///
    /// ```hcl
    /// variable "a" {
    ///   type = string
    ///
    /// variable "b" {}
    /// ```
    fn shorten_unclosed_block(&mut self, block: usize) {
        let items = &self.outline.items;
        let unindented =
            self.outline.body(Some(block)).find(|&index| self.is_unindented(&items[index]));
        let Some(sibling) = unindented else { return };

        let before = &self.tokens[..items[sibling].name];
        let line_breaks = before.iter().rev().take_while(|token| token.kind.ends_line()).count();
        let has_labels = !items[sibling].labels().is_empty();
        if line_breaks > 1 || has_labels {
            self.outline.items[block].end = before.len() - line_breaks;
            self.outline.items[block].next = sibling;
        }
    }

    fn is_unindented(&self, item: &Item) -> bool {
        let [.., previous, name] = self.tokens[..=item.name] else { return false };
        previous.kind.ends_line() && previous.span.end == name.span.start
    }
}

impl Events for Outliner<'_> {
    fn open_block(&mut self, name: usize, brace: usize) {
        self.outline.open(name, Some(brace));
    }

    fn close_block(&mut self, brace: usize) {
        if self.tokens.get(brace).is_some_and(|token| token.kind == TokenKind::CloseBrace) {
            self.outline.close(brace + 1);
        } else if let Some(&block) = self.outline.open_items.last() {
            self.outline.broken_items.insert(block);
            self.outline.close(brace);
            self.shorten_unclosed_block(block);
        }
    }

    fn syntax_error(&mut self) {
        let Outline { broken_items, open_items, .. } = self.outline;

        // The items around a broken one are marked already.
        for &index in open_items.iter().rev() {
            if !broken_items.insert(index) {
                break;
            }
        }
    }

    fn open_attribute(&mut self, name: usize) {
        self.outline.open(name, None);
    }

    fn close_attribute(&mut self, end: usize) {
        let last_code = self.tokens[..end].iter().rposition(|token| !token.kind.is_comment());
        self.outline.close(last_code.map_or(end, |last| last + 1));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;
    use crate::syntax::validator::check;

    /// Returns the source of each item, indented by its depth.
    fn outline_lines(text: &str) -> Vec<String> {
        let tokens = lex(text);
        let mut outline = Outline::default();
        let errors = check(text, &tokens, &mut Outliner::new(&mut outline, &tokens));
        assert_eq!(errors, []);
        let mut out = Vec::new();
        add_lines(text, &tokens, &outline, None, "", &mut out);
        out
    }

    fn add_lines(
        text: &str,
        tokens: &[Token],
        outline: &Outline,
        block: Option<usize>,
        indent: &str,
        out: &mut Vec<String>,
    ) {
        for index in outline.body(block) {
            let item = outline.item(index);
            let source = tokens[item.name].span.to(tokens[item.end - 1].span);
            out.push(format!("{indent}{:?}", &text[source.range()]));
            add_lines(text, tokens, outline, Some(index), &format!("{indent} "), out);
        }
    }

    #[test]
    fn items_are_nested_in_their_blocks() {
        let text = "a = 1 /* x */ # y\nb \"l\" {\n  c { d = [\n2] /* z */ }\n  e {}\n}\nf = 3";
        assert_eq!(
            outline_lines(text),
            [
                "\"a = 1\"",
                "\"b \\\"l\\\" {\\n  c { d = [\\n2] /* z */ }\\n  e {}\\n}\"",
                " \"c { d = [\\n2] /* z */ }\"",
                "  \"d = [\\n2]\"",
                " \"e {}\"",
                "\"f = 3\"",
            ]
        );
    }

    #[test]
    fn contents_of_an_item_exclude_name_and_braces() {
        let text = "a /*=*/ = /* v */ 1\nb x \"y\" { c = 1 }\n";
        let tokens = lex(text);
        let mut outline = Outline::default();
        check(text, &tokens, &mut Outliner::new(&mut outline, &tokens));
        let slice = |range: Range<usize>| {
            &text[tokens[range.start].span.to(tokens[range.end - 1].span).range()]
        };
        let attribute = outline.item(0);
        assert_eq!(slice(attribute.inside(&tokens)), "/* v */ 1");
        let block = outline.item(1);
        assert_eq!(slice(block.inside(&tokens)), "c = 1");
        assert_eq!(slice(block.labels()), "x \"y\"");
    }
}
