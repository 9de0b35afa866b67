//! The edits that add an item to a block, or to the object in an attribute.

use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{OrRefusal, Refusal};
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};

/// Where a new item goes among the existing items.
#[derive(Clone, Copy)]
pub(crate) enum Position {
    First,
    /// Above the item that starts at this offset, and above its comments.
    Above(u32),
    Last,
}

/// Returns the text of a block or an object with a `body`.
pub(crate) fn block_around(header: &str, body: &str) -> String {
    format!("{header} {{\n  {}\n}}", body.replace('\n', "\n  "))
}

/// Returns the edits that put the lines of `code` between the braces of `parent`, or the reason why there are none.
pub(crate) fn insert_into(
    parent: Node<'_>,
    code: &str,
    position: Position,
) -> OrRefusal<Vec<Edit>> {
    insert_into_item(parent.document(), parent.extent(), code, position)
}

/// Like [`insert_into`], for the item of a `document` with this `extent`.
pub(crate) fn insert_into_item(
    document: Document<'_>,
    extent: Span,
    code: &str,
    position: Position,
) -> OrRefusal<Vec<Edit>> {
    let body = BracedBody::of(document, extent).ok_or(Refusal::UnusualLayout)?;

    if body.is_multiline() {
        body.insert_lines(code, position)
    } else {
        body.expand_and_insert(code, position)
    }
}

/// The braces of a native block or object.
struct BracedBody<'t> {
    text: &'t str,
    /// The tokens of the whole file.
    tokens: &'t [Token],
    open_brace: Span,
    close_brace: Span,
    /// The tokens between the braces.
    content: &'t [Token],
}

impl<'t> BracedBody<'t> {
    fn of(document: Document<'t>, extent: Span) -> Option<Self> {
        let Document::Native { text, tokens, .. } = document else { return None };
        let parent_tokens = tokens_in(tokens, extent);

        let open = parent_tokens.iter().find(|token| token.kind == TokenKind::OpenBrace)?;
        let close = parent_tokens.last()?;
        if close.kind != TokenKind::CloseBrace {
            return None;
        }

        let content = tokens_in(tokens, gap_between(open.span, close.span));
        Some(Self { text, tokens, open_brace: open.span, close_brace: close.span, content })
    }

    /// Checks whether the line of the opening brace ends before the first item.
    fn is_multiline(&self) -> bool {
        let mut leading_trivia = self.content.iter().take_while(|token| is_trivia(token.kind));
        leading_trivia.any(|token| token.kind.ends_line())
    }

    /// Inserts `code` between the existing lines, with the indentation of the first item.
    fn insert_lines(&self, code: &str, position: Position) -> OrRefusal<Vec<Edit>> {
        let first_code = self.content.iter().find(|token| !is_trivia(token.kind));
        let indent = match first_code {
            Some(token) => indent_at(self.text, token.span.start).to_owned(),
            None => format!("{}  ", indent_at(self.text, self.open_brace.start)),
        };

        let next_code_start = match (position, first_code) {
            (Position::Above(offset), _) => offset,
            (Position::First, Some(token)) => token.span.start,
            (Position::First, None) | (Position::Last, _) => self.close_brace.start,
        };

        // The new lines directly follow the previous line of code, so comments stay with the next item.
        let preceding = tokens_in(self.tokens, Span { start: 0, end: next_code_start });
        let trivia = preceding.iter().rev().take_while(|token| is_trivia(token.kind));
        let Some(line_end) = trivia.filter(|token| token.kind.ends_line()).last() else {
            return Err(Refusal::UnusualLayout);
        };

        let lines = indented_lines(code, &indent, line_break(self.text));
        Ok(vec![Edit::insert(line_end.span.end as usize, lines)])
    }

    /// Inserts `code` into `{}` or `{ a = 1 }`. The braces get lines of their own, since a block in
    /// one line can only have one attribute.
    fn expand_and_insert(&self, code: &str, position: Position) -> OrRefusal<Vec<Edit>> {
        let newline = line_break(self.text);
        let outer_indent = indent_at(self.text, self.open_brace.start);
        let inner_indent = format!("{outer_indent}  ");
        let lines = indented_lines(code, &inner_indent, newline);

        let (Some(first), Some(last)) = (self.content.first(), self.content.last()) else {
            let gap = gap_between(self.open_brace, self.close_brace);
            return Ok(vec![Edit::replace(gap, format!("{newline}{lines}{outer_indent}"))]);
        };
        if is_trivia(first.kind) || is_trivia(last.kind) {
            return Err(Refusal::UnusualLayout);
        }

        let (lines_above, lines_below) = match position {
            Position::First | Position::Above(_) => (lines.as_str(), ""),
            Position::Last => ("", lines.as_str()),
        };
        let leading_gap = gap_between(self.open_brace, first.span);
        let trailing_gap = gap_between(last.span, self.close_brace);
        Ok(vec![
            Edit::replace(leading_gap, format!("{newline}{lines_above}{inner_indent}")),
            Edit::replace(trailing_gap, format!("{newline}{lines_below}{outer_indent}")),
        ])
    }
}

/// Returns `code` with `indent` before each line and `newline` after it.
fn indented_lines(code: &str, indent: &str, newline: &str) -> String {
    let code = code.replace('\n', &format!("{newline}{indent}"));
    format!("{indent}{code}{newline}")
}

/// Returns the tokens that start in `span`.
fn tokens_in(tokens: &[Token], span: Span) -> &[Token] {
    let index_at = |offset| tokens.partition_point(|token| token.span.start < offset);
    &tokens[index_at(span.start)..index_at(span.end)]
}

fn gap_between(left: Span, right: Span) -> Span {
    Span { start: left.end, end: right.start }
}
