//! Mistakes with an obvious correction. They are reported once and then treated as if they were
//! corrected, so that they do not cause further errors.

use super::{Checker, Events, Frame, State, Step};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::error;
use crate::span::Span;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind as T;

/// Maximum number of tokens to look ahead. Without a limit, each mistake could scan the rest of the
/// file.
const LOOK_AHEAD: usize = 20_000;

impl<E: Events> Checker<'_, E> {
    /// Returns the error for a bracket that is still open where an item of a body seems to start at
    /// token `name`. Returns `None` if the item does not start a line, or if the bracket is closed
    /// later.
    pub(super) fn unclosed_before(&mut self, name: usize) -> Option<Box<Diagnostic>> {
        let kind = |n: usize| self.tokens.get(n).map(|t| t.kind);
        let begins_line = name.checked_sub(1).and_then(kind).is_some_and(T::ends_line);
        if !begins_line || !self.is_item(name) {
            return None;
        }

        let open = self.stack.iter().rev().find(|o| o.frame != Frame::Conditional)?;
        let bracket = open.token;
        let close = match kind(bracket)? {
            T::OpenParen => T::CloseParen,
            T::OpenBracket => T::CloseBracket,
            _ => return None,
        };

        let mut depth = 0_usize;
        for token in self.tokens[bracket + 1..].iter().take(LOOK_AHEAD) {
            match token.kind {
                kind if kind.opens() => depth += 1,
                kind if kind.closes() && depth > 0 => depth -= 1,
                kind if kind.closes() => {
                    if kind == close {
                        return None;
                    }
                    break;
                }
                _ => {}
            }
        }

        self.at = name - 1;
        Some(self.never_closed(bracket))
    }

    /// Whether an attribute or the header of a block starts at token `name`.
    fn is_item(&self, name: usize) -> bool {
        let mut kinds = self.tokens[name..].iter().map(|t| t.kind);
        if kinds.next() != Some(T::Identifier) {
            return false;
        }

        let labels = [T::Identifier, T::OpenQuote, T::QuotedText, T::CloseQuote];
        match kinds.find(|kind| !labels.contains(kind)) {
            Some(T::Equal) => self.tokens[name + 1].kind == T::Equal,
            last => last == Some(T::OpenBrace),
        }
    }

    /// Reports a missing item before a comma of a list, and continues after the comma.
    pub(super) fn missing_item(&mut self) -> Step {
        let close = match self.stack.last().map(|o| o.frame) {
            Some(Frame::Tuple) => T::CloseBracket,
            Some(Frame::Call) => T::CloseParen,
            _ => return Err(self.not_a_value()),
        };

        let diagnostic = self.not_a_value();
        self.errors.push(*diagnostic);
        while self.eat(T::Comma) {}
        if self.eat(close) {
            self.pop();
            return Ok(State::After);
        }
        Ok(State::Operand)
    }

    /// Reports the `{` of a block if it is on a line after the header, and moves to it. Returns
    /// whether it was found.
    pub(super) fn brace_on_next_line(&mut self, name: usize) -> bool {
        let breaks = self.tokens[self.at..].iter().take_while(|t| t.kind == T::Newline).count();
        let brace = self.at + breaks;
        if breaks == 0 || self.tokens.get(brace).is_none_or(|t| t.kind != T::OpenBrace) {
            return false;
        }

        let block_type = self.tokens[name].text(self.text);
        let message = format!("`{{` must be on the same line as `{block_type}`");
        self.errors.push(
            error(self.tokens[brace].span, message).help("move it to the end of the line above"),
        );
        self.at = brace;
        true
    }

    /// Whether the next line with a token is indented more than the line that starts with token
    /// `name`. If so, it is probably the body of a block without `{`.
    pub(super) fn body_follows(&self, name: usize) -> bool {
        let column = |at: usize| {
            let start = self.tokens[at].span.start as usize;
            let line = self.text[..start].rfind('\n').map_or(0, |n| n + 1);
            let indent = &self.text[line..start];
            indent.chars().all(|c| matches!(c, ' ' | '\t')).then_some(indent.len())
        };

        let next = self.tokens[self.at..].iter().position(|token| !is_trivia(token.kind));
        let Some(next) = next else { return false };
        matches!((column(name), column(self.at + next)), (Some(header), Some(body)) if body > header)
    }

    /// Whether the last label, which is not closed, ends with the `{` of its block.
    pub(super) fn label_holds_brace(&self) -> bool {
        let [.., last] = self.tokens[..self.at] else { return false };
        last.kind == T::QuotedText && last.text(self.text).trim_end().ends_with('{')
    }

    /// Reports a `<<` that does not start a heredoc because of spaces or quotes around its marker.
    /// Skips the text of the heredoc if a line with the marker ends it.
    pub(super) fn bad_heredoc(&mut self) -> Step {
        let start = self.at;
        let opens = self.tokens.get(start + 1).is_some_and(|t| t.kind == T::Less);
        let line = self.tokens[start..].iter().position(|t| t.kind.ends_line());
        let line_end = line.map_or(self.tokens.len(), |n| start + n);
        let marker = self.tokens[start..line_end]
            .iter()
            .find(|t| matches!(t.kind, T::Identifier | T::QuotedText));
        let Some(marker) = marker.filter(|_| opens) else { return Err(self.not_a_value()) };
        let marker = marker.text(self.text);

        let end = (line_end + 1..self.tokens.len()).take(LOOK_AHEAD).find(|&n| {
            self.tokens[n].text(self.text) == marker
                && self.tokens[n - 1].kind.ends_line()
                && self.tokens.get(n + 1).is_none_or(|t| t.kind.ends_line())
        });
        let Some(end) = end else { return Err(self.not_a_value()) };

        let span = self.tokens[start].span.to(self.tokens[line_end - 1].span);
        self.errors.push(error(span, "invalid heredoc marker").help(format!(
            "write `<<{marker}` without spaces or quotes, followed by a line break"
        )));
        self.at = end + 1;
        Ok(State::After)
    }

    /// Returns the error for a comment that is not closed, which replaces any other error at this
    /// position. The lexer only emits `/` and `*` next to each other for such a comment.
    pub(super) fn unclosed_comment(&self) -> Option<Box<Diagnostic>> {
        let opens = |at: usize| {
            let slash = self.tokens.get(at).filter(|t| t.kind == T::Slash)?;
            let star = self.tokens.get(at + 1).filter(|t| t.kind == T::Star)?;
            (slash.span.end == star.span.start).then(|| slash.span.to(star.span))
        };
        let span: Span = opens(self.at).or_else(|| opens(self.at.checked_sub(1)?))?;
        Some(Box::new(error(span, "this comment is never closed").help("add `*/` where it ends")))
    }
}
