//! Outline of a document: its attributes and blocks as ranges of tokens.
//!
//! It is built during the syntax check, without copying text or parsing expressions. It is enough
//! to move, align or compare items.

use super::literal::{is_trivia, span_of};
use super::recent_trees;
use super::token::{Token, TokenKind};
use super::validator::Events;
use crate::span::Span;
use hcl_edit::expr::Expression;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// Items of a document. Each comes before the items inside it.
#[derive(Default, Debug)]
pub struct Outline {
    items: Vec<Item>,
    /// Items that are still open while the outline is built.
    open: Vec<usize>,
    /// The trees of the values that were needed so far, by the index of their attribute.
    values: OnceLock<Box<[Tree]>>,
    /// See [`Self::words`].
    words: OnceLock<Box<[u32]>>,
}

type Tree = OnceLock<Option<Arc<Expression>>>;

/// An attribute or a block.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Item {
    /// Index of the token of its name or block type.
    pub name: usize,
    /// Index after its last token: after the value of an attribute, or after the `}` of a block.
    /// Line breaks and comments that follow are not included.
    pub end: usize,
    /// Index of the `{` of a block. The labels are between name and brace.
    pub brace: Option<usize>,
    /// Index of the next item of the outline that is not inside it.
    next: usize,
}

impl Item {
    /// Whether this is a block.
    pub fn is_block(&self) -> bool {
        self.brace.is_some()
    }

    /// Returns the range of all its tokens.
    pub fn tokens(&self) -> Range<usize> {
        self.name..self.end
    }

    /// Returns the tokens of the value of an attribute, with the comments before it, or the tokens
    /// between the braces of a block.
    #[inline]
    pub fn inside(&self, tokens: &[Token]) -> Range<usize> {
        if let Some(brace) = self.brace {
            return brace + 1..self.end.saturating_sub(1).max(brace + 1);
        }
        let equal = (self.name + 1..self.end).find(|&n| tokens[n].kind == TokenKind::Equal);
        equal.map_or(self.end, |n| n + 1)..self.end
    }

    /// Returns the tokens of the labels of a block, with the comments between them.
    pub fn labels(&self) -> Range<usize> {
        self.name + 1..self.brace.unwrap_or(self.name + 1)
    }

    /// Returns the span of all its tokens.
    #[inline]
    pub(crate) fn span(&self, tokens: &[Token]) -> Span {
        tokens[self.name].span.to(tokens[self.end.max(self.name + 1) - 1].span)
    }

    /// Returns the span from the type of a block to its last label, or the name of an attribute.
    pub(crate) fn header(&self, tokens: &[Token]) -> Span {
        let name = tokens[self.name].span;
        let last = tokens[self.labels()].iter().rfind(|token| !token.kind.is_comment());
        last.map_or(name, |last| name.to(last.span))
    }
}

impl Outline {
    /// Removes all items. The allocated memory is kept.
    pub fn clear(&mut self) {
        self.items.clear();
        self.open.clear();
        self.values.take();
        self.words.take();
    }

    /// Returns the items without spare capacity.
    pub(crate) fn copy(&self) -> Self {
        Self { items: self.items.clone(), ..Self::default() }
    }

    /// Returns the number of items, including those inside others.
    pub fn len(&self) -> usize {
        self.items.len()
    }

    /// Whether there are no items.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Returns the item with this index.
    pub fn item(&self, index: usize) -> &Item {
        &self.items[index]
    }

    /// Returns the indexes of the items of a body, in order. The body is that of the block with
    /// index `block`, or the document.
    pub fn body(&self, block: Option<usize>) -> impl Iterator<Item = usize> + '_ {
        let (mut at, end) = match block {
            Some(block) => (block + 1, self.items[block].next),
            None => (0, self.items.len()),
        };
        std::iter::from_fn(move || {
            let index = (at < end).then_some(at)?;
            at = self.items[index].next;
            Some(index)
        })
    }

    /// Returns the index of the last item whose name is at or before a token.
    pub(crate) fn last_starting_by(&self, token: usize) -> Option<usize> {
        self.items.partition_point(|item| item.name <= token).checked_sub(1)
    }

    /// Returns the index after the item `index` and all items inside it.
    pub fn after(&self, index: usize) -> usize {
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
        let values = self.values.get_or_init(|| self.items.iter().map(|_| Tree::new()).collect());
        let source = || &text[span_of(&tokens[self.items[index].inside(tokens)]).range()];
        values[index].get_or_init(|| recent_trees::expression(source())).as_deref()
    }

    /// Returns the indexes of the tokens that lints look for, which are a few in a hundred: the names of called
    /// functions, operators, numbers, and the starts of interpolations and directives.
    pub(crate) fn words(&self, tokens: &[Token]) -> impl Iterator<Item = usize> {
        self.words.get_or_init(|| find_words(tokens)).iter().map(|index| *index as usize)
    }

    /// Returns the index of the attribute whose whole value is `value`.
    pub(crate) fn attribute_of(&self, value: &[Token], tokens: &[Token]) -> Option<usize> {
        let span = span_of(value);
        let after = self.items.partition_point(|item| tokens[item.name].span.start < span.start);
        let index = after.checked_sub(1)?;
        (span_of(&tokens[self.items[index].inside(tokens)]) == span).then_some(index)
    }

    fn open(&mut self, name: usize, brace: Option<usize>) {
        self.open.push(self.items.len());
        self.items.push(Item { name, end: name + 1, brace, next: 0 });
    }

    fn close(&mut self, end: usize) {
        let next = self.items.len();
        if let Some(index) = self.open.pop() {
            let item = &mut self.items[index];
            item.end = end;
            item.next = next;
        }
    }
}

fn find_words(tokens: &[Token]) -> Box<[u32]> {
    use TokenKind as T;

    let is_wanted = |kind: T| {
        matches!(
            kind,
            T::OpenParen
                | T::Number
                | T::OpenInterpolation
                | T::OpenDirective
                | T::DoubleColon
                | T::Question
        ) || kind.is_binary_operator()
    };
    let name_before = |index: usize| {
        let before = tokens[..index].iter().rposition(|token| !is_trivia(token.kind))?;
        (tokens[before].kind == T::Identifier).then_some(before)
    };

    let mut words = Vec::new();
    for (index, token) in tokens.iter().enumerate().filter(|(_, token)| is_wanted(token.kind)) {
        let word = if token.kind == T::OpenParen { name_before(index) } else { Some(index) };
        words.extend(word.map(|word| word as u32));
    }
    words.into()
}

/// Builds an [`Outline`] during the syntax check.
pub struct Outliner<'a> {
    outline: &'a mut Outline,
    tokens: &'a [Token],
}

impl<'a> Outliner<'a> {
    /// Clears `outline`. The check of `tokens` then fills it.
    pub fn new(outline: &'a mut Outline, tokens: &'a [Token]) -> Self {
        outline.clear();
        Self { outline, tokens }
    }

    /// Ends a block without a `}` before its first item that is not indented, if that has labels or follows
    /// an empty line. That item and those after it become siblings of the block.
    fn cut_short(&mut self, block: usize) {
        let items = &self.outline.items;
        let first = self.outline.body(Some(block)).find(|index| self.is_at_margin(&items[*index]));
        let Some(sibling) = first else { return };

        let before = &self.tokens[..items[sibling].name];
        let line_ends = before.iter().rev().take_while(|token| token.kind.ends_line()).count();
        if line_ends > 1 || !items[sibling].labels().is_empty() {
            self.outline.items[block].end = before.len() - line_ends;
            self.outline.items[block].next = sibling;
        }
    }

    fn is_at_margin(&self, item: &Item) -> bool {
        let [.., last, name] = self.tokens[..=item.name] else { return false };
        last.kind.ends_line() && last.span.end == name.span.start
    }
}

impl Events for Outliner<'_> {
    fn open_block(&mut self, name: usize, brace: usize) {
        self.outline.open(name, Some(brace));
    }

    fn close_block(&mut self, brace: usize) {
        let closed = self.tokens.get(brace).is_some_and(|t| t.kind == TokenKind::CloseBrace);
        let block = self.outline.open.last().copied();
        self.outline.close(brace + usize::from(closed));
        if let Some(block) = block.filter(|_| !closed) {
            self.cut_short(block);
        }
    }

    fn open_attribute(&mut self, name: usize) {
        self.outline.open(name, None);
    }

    fn close_attribute(&mut self, end: usize) {
        let value = self.tokens[..end].iter().rposition(|t| !t.kind.is_comment());
        self.outline.close(value.map_or(end, |n| n + 1));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;
    use crate::syntax::validator::check;

    fn shown(text: &str) -> Vec<String> {
        let tokens = lex(text);
        let mut outline = Outline::default();
        let errors = check(text, &tokens, &mut Outliner::new(&mut outline, &tokens));
        assert_eq!(errors, []);
        let mut out = Vec::new();
        show(text, &tokens, &outline, None, "", &mut out);
        out
    }

    fn show(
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
            show(text, tokens, outline, Some(index), &format!("{indent} "), out);
        }
    }

    #[test]
    fn items_are_nested_in_their_blocks() {
        let text = "a = 1 /* x */ # y\nb \"l\" {\n  c { d = [\n2] /* z */ }\n  e {}\n}\nf = 3";
        assert_eq!(
            shown(text),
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
