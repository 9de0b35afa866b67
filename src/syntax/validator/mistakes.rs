//! Mistakes with an obvious correction. They are reported once and then treated as if they were
//! corrected, so that they do not cause further errors.

use super::frame::FrameKind;
use super::{
    CheckerState, Events, StepResult, SyntaxChecker, messages, template_messages, value_messages,
};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

/// Maximum number of tokens to look ahead. Without a limit, each mistake could scan the rest of the
/// file.
const MAX_LOOKAHEAD: usize = 20_000;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Fails if a line starts with an attribute or a block at `name`, and the enclosing bracket is
    /// never closed. The checker then moves back to the line break before that item.
    ///
    /// ```hcl
    /// ports = [80, 443
    /// name  = "web"
    /// ```
    pub(super) fn check_closed_before_item(&mut self, name: usize) -> Result<(), Box<Diagnostic>> {
        if !self.follows_line_break(name) || !self.is_item_start(name) {
            return Ok(());
        }

        let Some(bracket) = self.enclosing_frame().map(|frame| frame.start) else { return Ok(()) };
        let close = match self.kind_at(bracket) {
            Some(TokenKind::OpenParen) => TokenKind::CloseParen,
            Some(TokenKind::OpenBracket) => TokenKind::CloseBracket,
            _ => return Ok(()),
        };
        if self.matching_bracket(bracket) == Some(close) {
            return Ok(());
        }

        self.position = name - 1;
        Err(self.unclosed_bracket(bracket))
    }

    /// Checks whether an attribute or the header of a block starts at `name`.
    pub(super) fn is_item_start(&self, name: usize) -> bool {
        if self.kind_at(name) != Some(TokenKind::Identifier) {
            return false;
        }
        if self.kind_at(name + 1) == Some(TokenKind::Equal) {
            return true;
        }

        let after_labels = self.position_after(name + 1, TokenKind::is_in_label);
        self.kind_at(after_labels) == Some(TokenKind::OpenBrace)
    }

    /// Returns the kind of the first closing bracket at the depth of the bracket at `open`.
    fn matching_bracket(&self, open: usize) -> Option<TokenKind> {
        let mut depth = 0;
        for token in self.tokens[open + 1..].iter().take(MAX_LOOKAHEAD) {
            depth += token.kind.nesting();
            if depth < 0 {
                return Some(token.kind);
            }
        }
        None
    }

    /// Reports the missing value in `[1, , 2]` or `f(, 2)`, and continues after the commas.
    pub(super) fn skip_extra_commas(&mut self) -> StepResult {
        let error = self.expected_value();
        let close = match self.innermost_kind() {
            Some(FrameKind::Tuple) => TokenKind::CloseBracket,
            Some(FrameKind::Call) => TokenKind::CloseParen,
            _ => return Err(error),
        };
        self.errors.push(*error);

        while self.eat(TokenKind::Comma) {}
        if self.eat(close) {
            self.pop();
            return Ok(CheckerState::AfterOperand);
        }
        Ok(CheckerState::Operand)
    }

    /// Reports the `=` in `a = b`, `a =< b` or `a =~ b`, and continues as after a valid operator.
    pub(super) fn skip_single_equal(&mut self) -> StepResult {
        // The operand before the `=` may be the name of the next attribute.
        self.check_closed_before_item(self.position - 1)?;

        let equal = self.next_span();
        let position = self.bump();

        let error = match self.eat_rest_of_foreign_operator(equal) {
            Some(error) => error,
            None => self.single_equal(position),
        };
        self.errors.push(error);
        Ok(CheckerState::Operand)
    }

    /// Consumes the second character of `=<` or `=~`, which other languages have, and returns the
    /// error for that operator. `equal` is the span of the `=` that was just consumed.
    fn eat_rest_of_foreign_operator(&mut self, equal: Span) -> Option<Diagnostic> {
        let next = self.tokens.get(self.position)?;
        if next.span.start != equal.end {
            return None;
        }

        let operator = equal.to(next.span);
        let error = match (next.kind, next.text(self.text)) {
            (TokenKind::Less, _) => self.reversed_less_equal(operator),
            (TokenKind::Unknown, "~") => value_messages::match_operator(operator),
            _ => return None,
        };
        self.bump();
        Some(error)
    }

    /// Checks whether the next token is `and` or `or`, used as an operator as in other languages.
    pub(super) fn is_at_operator_word(&self) -> bool {
        let starts_line = self.position == 0 || self.follows_line_break(self.position);
        !starts_line && matches!(self.text_at(self.position), "and" | "or")
    }

    /// Reports the operator in `a & b` or `a and b`, and continues as after a valid operator. Fails
    /// for characters that do not look like an operator.
    pub(super) fn skip_unknown_operator(&mut self) -> StepResult {
        let operator = self.text_at(self.position);
        if !matches!(operator, "&" | "|" | "^" | "and" | "or") {
            return Err(self.expected_operator());
        }

        let error = value_messages::unknown_operator(self.next_span(), operator);
        let error = self.with_help(error, None);
        self.errors.push(*error);
        self.bump();
        Ok(CheckerState::Operand)
    }

    /// Reports the `{` of a block if it is on a line after the header, and moves to it. Returns
    /// whether there is such a brace. `name` is the position of the type of the block.
    pub(super) fn skip_to_misplaced_brace(&mut self, name: usize) -> bool {
        let brace = self.position_after(self.position, |kind| kind == TokenKind::Newline);
        if brace == self.position || self.kind_at(brace) != Some(TokenKind::OpenBrace) {
            return false;
        }

        self.errors.push(self.misplaced_brace(brace, self.text_at(name)));
        self.position = brace;
        true
    }

    /// Checks whether the next line with code is indented more than the line that starts at `name`.
    /// If so, it is probably the body of a block without `{`.
    pub(super) fn has_indented_body(&self, name: usize) -> bool {
        let next_code = self.position_after(self.position, is_trivia);
        if next_code == self.tokens.len() {
            return false;
        }

        let Some(header_indentation) = self.indentation(name) else { return false };
        let Some(body_indentation) = self.indentation(next_code) else { return false };
        body_indentation > header_indentation
    }

    /// Returns the length of the indentation before a token, if the token starts its line.
    fn indentation(&self, position: usize) -> Option<usize> {
        let before = self.line_before(position);
        let is_blank = before.chars().all(|c| matches!(c, ' ' | '\t'));
        is_blank.then_some(before.len())
    }

    /// Reports a `<<` that does not start a heredoc because of spaces or quotes around its marker,
    /// and skips the text of the heredoc. Fails unless a line with the marker ends that text.
    ///
    /// ```hcl
    /// script = <<"EOT"
    /// echo hello
    /// EOT
    /// ```
    pub(super) fn skip_invalid_heredoc(&mut self) -> StepResult {
        let start = self.position;
        if self.kind_at(start + 1) != Some(TokenKind::Less) {
            return Err(self.expected_value());
        }

        let line_end = self.position_after(start, |kind| !kind.ends_line());
        let marker = self.tokens[start..line_end]
            .iter()
            .find(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
            .map(|token| token.text(self.text));
        let Some(marker) = marker else { return Err(self.expected_value()) };

        let closing_marker = (line_end + 1..self.tokens.len())
            .take(MAX_LOOKAHEAD)
            .find(|&position| self.text_at(position) == marker && self.is_alone_on_line(position));
        let Some(closing_marker) = closing_marker else { return Err(self.expected_value()) };

        let opening_line = self.tokens[start].span.to(self.tokens[line_end - 1].span);
        self.errors.push(template_messages::invalid_heredoc_marker(opening_line, marker));
        self.position = closing_marker + 1;
        Ok(CheckerState::AfterOperand)
    }

    fn is_alone_on_line(&self, position: usize) -> bool {
        self.follows_line_break(position)
            && self.kind_at(position + 1).is_none_or(TokenKind::ends_line)
    }

    /// Returns the error for a comment that is not closed, if the next token is a part of its `/*`.
    pub(super) fn find_unclosed_comment(&self) -> Option<Diagnostic> {
        if let Some(opening) = self.comment_opening_at(self.position) {
            return Some(messages::unclosed_comment(opening));
        }

        let previous = self.position.checked_sub(1)?;
        self.comment_opening_at(previous).map(messages::unclosed_comment)
    }

    /// Returns the span of a `/` and a `*` next to each other, which the lexer only emits for a
    /// comment that is not closed.
    fn comment_opening_at(&self, position: usize) -> Option<Span> {
        let [slash, star, ..] = self.tokens.get(position..)? else { return None };
        let is_opening = slash.kind == TokenKind::Slash
            && star.kind == TokenKind::Star
            && slash.span.end == star.span.start;
        is_opening.then_some(slash.span.to(star.span))
    }
}
