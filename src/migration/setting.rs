//! An attribute of a body, or all its blocks of one type, and its place in the text.

use super::error::{Attempt, MigrationError};
use super::fragment::indented;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::lint::comment_allows;
use crate::schema::removal::removal_with_comments;
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::selections::{Selection, selections};
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;
use std::ops::Range;

/// The items that come last in a block by convention.
const LAST_ITEMS: [&str; 2] = ["lifecycle", "depends_on"];

pub(crate) struct Setting<'a> {
    pub(crate) name: String,
    /// The block that contains it.
    pub(super) parent: Node<'a>,
    /// The attribute or the blocks, including `dynamic` ones. It is empty if the setting is not written.
    pub(crate) items: Vec<Node<'a>>,
}

impl<'a> Setting<'a> {
    pub(crate) fn of(parent: Node<'a>, name: &str) -> Self {
        let items = parent.items().iter().filter(|item| name_of(*item) == name).collect();
        Self { name: name.to_owned(), parent, items }
    }

    /// Returns the setting with only some of its items.
    pub(super) fn with_items(&self, items: Vec<Node<'a>>) -> Self {
        Self { name: self.name.clone(), parent: self.parent, items }
    }

    pub(super) fn is_written(&self) -> bool {
        !self.items.is_empty()
    }

    /// Returns its blocks, with the `content` of each `dynamic` one in its place.
    pub(super) fn bodies(&self) -> Vec<Node<'a>> {
        let mut bodies = Vec::new();
        for item in self.items.iter().filter(|item| item.is_block()) {
            match item.dynamic_blocks().next() {
                Some(dynamic) => bodies.extend(dynamic.generated()),
                None => bodies.push(*item),
            }
        }
        bodies
    }

    /// Refuses if a comment at one of its items suppresses a lint. The items can only change together.
    pub(super) fn check_not_suppressed(&self, lint: &str) -> Attempt<()> {
        let is_suppressed = |item: &&Node<'_>| {
            comments_in(**item, extent_with_comments(**item))
                .into_iter()
                .any(|comment| comment_allows(comment, lint))
        };
        match self.items.iter().find(is_suppressed) {
            Some(item) => Err(MigrationError::of(*item, ItemProblem::PartlySuppressed)),
            None => Ok(()),
        }
    }

    /// Returns the edit that writes a missing block, with one attribute.
    pub(crate) fn block_insertion(&self, attribute: &str, value: &str) -> Option<Edit> {
        append(
            self.parent,
            &format!(
                "{} {{{1}{attribute} = {value}{1}}}",
                self.name,
                line_break(self.parent.document().text())
            ),
            Spacing::BlankLine,
        )
    }

    /// Returns the edit that writes a missing attribute at the end of the first paragraph of plain attributes.
    pub(crate) fn insertion(&self, value: &str) -> Option<Edit> {
        let text = self.parent.document().text();
        let line = format!("{} = {value}", self.name);

        let is_meta_argument =
            |item: &Node<'_>| ["count", "for_each", "provider"].contains(&&*item.name());
        let is_plain = |item: &Node<'_>| {
            !item.is_block() && !item.is("tags") && !item.text(item.extent()).contains('\n')
        };
        let plain = self.parent.items().iter().skip_while(is_meta_argument).take_while(is_plain);
        let Some(last) = plain.last().filter(|last| starts_line(*last)) else {
            return append(self.parent, &line, Spacing::None);
        };

        let indent = indent_at(text, last.extent().start);
        let end = extent_with_comments(last).end as usize;
        Some(Edit::insert(end, format!("{}{indent}{line}", line_break(text))))
    }
}

/// Returns the name of an item, or the type that a `dynamic` block generates.
pub(crate) fn name_of(item: Node<'_>) -> Cow<'_, str> {
    match item.dynamic_blocks().next() {
        Some(dynamic) => dynamic.label.text,
        None => item.name(),
    }
}

/// Returns the span of [`name_of`].
pub(super) fn name_span(item: Node<'_>) -> Span {
    match item.dynamic_blocks().next() {
        Some(dynamic) => dynamic.label_span(),
        None => item.name_span(),
    }
}

/// Returns the tokens of the file of a node. Files in JSON are never rewritten.
fn tokens_of(node: Node<'_>) -> &[Token] {
    match node.document() {
        Document::Native { tokens, .. } => tokens,
        Document::Json { .. } => &[],
    }
}

fn tokens_in(node: Node<'_>, span: Span) -> impl Iterator<Item = &Token> {
    let tokens = tokens_of(node);
    let first = tokens.partition_point(|token| token.span.start < span.start);
    tokens[first..].iter().take_while(move |token| token.span.start < span.end)
}

/// Returns the comments at a span in the file of a node, without their line breaks.
pub(super) fn comments_in(node: Node<'_>, span: Span) -> Vec<&str> {
    let comments = tokens_in(node, span).filter(|token| token.kind.is_comment());
    comments.map(|comment| node.text(comment.span).trim_end()).collect()
}

/// Returns the span of an item with the comments directly above and after it, without the last line break.
pub(super) fn extent_with_comments(item: Node<'_>) -> Span {
    let tokens = tokens_of(item);
    let own = &tokens[with_comments(tokens, item.extent())];
    let span = own[0].span.to(own[own.len() - 1].span);
    let length = item.text(span).trim_end_matches(['\r', '\n']).len();
    Span { start: span.start, end: span.start + length as u32 }
}

/// Returns the tokens of an item with all comments since the item before it, also those above a blank line.
fn with_heading(tokens: &[Token], item: Span) -> Range<usize> {
    let own = with_comments(tokens, item);
    let is_code = |token: &Token| token.kind != TokenKind::Newline && !token.kind.is_comment();
    let previous = tokens[..own.start].iter().rposition(is_code).unwrap_or(0);

    // A comment in the last line of the previous item belongs to that.
    let mut later_lines =
        (previous..own.start).skip_while(|at| !tokens[*at].kind.ends_line()).skip(1);
    later_lines.find(|at| tokens[*at].kind.is_comment()).unwrap_or(own.start)..own.end
}

/// Returns the comments that a blank line separates from the item below them, with that line.
pub(super) fn heading_of(item: Node<'_>) -> &str {
    let tokens = tokens_of(item);
    let start = tokens[with_heading(tokens, item.extent()).start].span.start;
    item.text(Span { start, end: extent_with_comments(item).start })
}

/// Returns the span between the braces of a block that has neither labels nor comments before them.
pub(super) fn inside_of(block: Node<'_>) -> Option<Span> {
    let brace = tokens_in(block, block.extent()).nth(1)?;
    (brace.kind == TokenKind::OpenBrace)
        .then(|| Span { start: brace.span.end, end: block.extent().end - 1 })
}

/// Checks whether an item has lines of its own. In a block of one line, it cannot become several.
pub(super) fn starts_line(item: Node<'_>) -> bool {
    line_start(item.document().text(), extent_with_comments(item).start).is_some()
}

/// Returns the start of the line of an offset, if only indentation is between the two.
pub(super) fn line_start(text: &str, offset: u32) -> Option<usize> {
    let before = text[..offset as usize].trim_end_matches([' ', '\t']);
    before.ends_with('\n').then_some(before.len())
}

/// Returns the selections in all values of a block, unless one of them cannot be parsed.
pub(super) fn selections_in(block: Node<'_>) -> Option<Vec<Selection>> {
    let mut found = Vec::new();
    for item in block.items().iter() {
        found.extend(if item.is_block() {
            selections_in(item)?
        } else {
            selections(&item.tree()?)
        });
    }
    Some(found)
}

/// Returns the edits that remove items of one body with their comments. Neighbors are removed together.
pub(super) fn removals(items: &[Node<'_>]) -> Vec<Edit> {
    removals_of_tokens(items, with_comments)
}

/// Like [`removals`], but also removes their [headings](heading_of).
pub(super) fn removals_with_headings(items: &[Node<'_>]) -> Vec<Edit> {
    removals_of_tokens(items, with_heading)
}

fn removals_of_tokens(items: &[Node<'_>], select: fn(&[Token], Span) -> Range<usize>) -> Vec<Edit> {
    let Some(first) = items.first() else { return Vec::new() };
    let (text, tokens) = (first.document().text(), tokens_of(*first));
    let is_blank = |between: Range<usize>| {
        tokens[between].iter().all(|token| token.kind == TokenKind::Newline)
    };

    // The tokens of each run of adjacent items.
    let mut runs: Vec<Range<usize>> = Vec::new();
    for item in items {
        let own = select(tokens, item.extent());
        match runs.last_mut() {
            Some(run) if is_blank(run.end..own.start) => run.end = own.end,
            _ => runs.push(own),
        }
    }

    runs.into_iter().map(|run| removal_with_comments(text, tokens, run)).collect()
}

/// Returns the edit that replaces an item and its comments with unformatted code.
pub(super) fn replacement(item: Node<'_>, code: &str) -> Option<Edit> {
    let span = extent_with_comments(item);
    let code = indented(code, indent_at(item.document().text(), span.start))?;
    starts_line(item).then(|| Edit::replace(span, code))
}

/// What separates new code from the items that are there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Spacing {
    None,
    BlankLine,
}

/// Returns the edit that adds unformatted code at the end of a block, but before its [`LAST_ITEMS`].
pub(super) fn append(block: Node<'_>, code: &str, spacing: Spacing) -> Option<Edit> {
    let text = block.document().text();
    let line_break = line_break(text);
    let outer = indent_at(text, block.extent().start);
    let first = block.items().iter().next();
    let indent = match first {
        Some(first) => indent_at(text, first.extent().start).to_owned(),
        None => format!("{outer}  "),
    };
    let lines = format!("{indent}{}{line_break}", indented(code, &indent)?);

    let items: Vec<_> = block.items().iter().collect();
    let last_items = items.iter().rev().take_while(|item| LAST_ITEMS.contains(&&*item.name()));
    if let Some(next) = last_items.last() {
        let start = line_start(text, extent_with_comments(*next).start)?;
        return Some(Edit::insert(start, lines + line_break));
    }

    let brace = block.extent().end - 1;
    match line_start(text, brace) {
        Some(start) if spacing == Spacing::BlankLine => {
            Some(Edit::insert(start, format!("{line_break}{lines}")))
        }
        Some(start) => Some(Edit::insert(start, lines)),
        None if first.is_none() => {
            Some(Edit::insert(brace as usize, format!("{line_break}{lines}{outer}")))
        }
        None => None,
    }
}
