//! Tuples, objects, and the arguments of calls.

use super::frame::{ForKind, FrameKind, LineBreaks};
use super::{CheckerState, Events, StepResult, SyntaxChecker};
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Checks the `[` of a tuple or of a `for` expression.
    pub(super) fn check_tuple_start(&mut self) -> StepResult {
        let bracket = self.bump();
        self.push(FrameKind::Tuple, bracket, LineBreaks::Ignored);

        if self.eat_word("for") {
            return self.check_for_start(ForKind::Tuple);
        }
        if self.eat(TokenKind::CloseBracket) {
            self.pop();
            return Ok(CheckerState::AfterOperand);
        }
        Ok(CheckerState::Operand)
    }

    /// Checks the `{` of an object or of a `for` expression.
    pub(super) fn check_object_start(&mut self) -> StepResult {
        let brace = self.bump();
        self.push(FrameKind::ObjectKey, brace, LineBreaks::Ignored);

        if self.eat_word("for") {
            // The events have received the brace as the start of an object.
            self.events.close_object();
            return self.check_for_start(ForKind::Object);
        }

        self.line_breaks = LineBreaks::Significant;
        Ok(CheckerState::ObjectKey)
    }

    /// Checks the start of the next key of an object, or the end of the object.
    pub(super) fn check_key(&mut self) -> StepResult {
        while let Some(TokenKind::Newline | TokenKind::LineComment) = self.peek() {
            self.bump();
        }
        if self.eat(TokenKind::CloseBrace) {
            self.pop();
            return Ok(CheckerState::AfterOperand);
        }

        // tags = {
        //   team = "web"
        //
        // variable "name" {
        let key = self.position;
        if self.is_unindented_block_header(key) && self.are_nested_blocks_indented() {
            return Err(self.unclosed_bracket(self.innermost_start()));
        }

        self.continue_with(FrameKind::ObjectKey);
        let state = self.check_operand()?;
        self.emit_literal_key(key);
        self.emit_computed_key(key);
        Ok(state)
    }

    /// Checks for the `=` or `:` after a key.
    pub(super) fn check_after_key(&mut self) -> StepResult {
        if self.eat(TokenKind::Equal) || self.eat(TokenKind::Colon) {
            self.continue_with(FrameKind::ObjectValue);
            return Ok(CheckerState::Operand);
        }
        Err(self.expected_key_separator())
    }

    /// Checks what follows a value of an object: a comma, a line break, or the end.
    pub(super) fn check_after_object_value(&mut self) -> StepResult {
        match self.peek() {
            Some(TokenKind::Comma | TokenKind::Newline | TokenKind::LineComment) => {
                self.bump();
                Ok(CheckerState::ObjectKey)
            }
            Some(TokenKind::CloseBrace) => {
                self.bump();
                self.pop();
                Ok(CheckerState::AfterOperand)
            }
            // { a = 1 b = 2 }
            Some(
                TokenKind::Identifier
                | TokenKind::OpenQuote
                | TokenKind::OpenParen
                | TokenKind::Number,
            ) => {
                self.report_missing_comma("separate object items with a comma or a newline");
                Ok(CheckerState::ObjectKey)
            }
            _ => Err(self.expected_closing_bracket(None)),
        }
    }

    /// Checks what follows an element of a tuple: a comma, or the end.
    pub(super) fn check_after_element(&mut self) -> StepResult {
        self.check_comma_or_end(TokenKind::CloseBracket, "separate list elements with commas")
    }

    /// Checks what follows an argument: a comma, `...`, or the end.
    pub(super) fn check_after_argument(&mut self) -> StepResult {
        if !self.eat(TokenKind::Ellipsis) {
            return self
                .check_comma_or_end(TokenKind::CloseParen, "separate arguments with commas");
        }

        if !self.eat(TokenKind::CloseParen) {
            return Err(
                self.expected_closing_bracket(Some("use `...` only after the last argument"))
            );
        }
        self.pop();
        Ok(CheckerState::AfterOperand)
    }

    /// Checks for a comma, the bracket `close`, or both.
    fn check_comma_or_end(&mut self, close: TokenKind, help: &str) -> StepResult {
        let has_comma = self.eat(TokenKind::Comma);
        if self.eat(close) {
            self.pop();
            return Ok(CheckerState::AfterOperand);
        }
        if has_comma {
            return Ok(CheckerState::Operand);
        }

        self.check_closed_before_item(self.position)?;
        match self.peek() {
            // ["a" "b"]
            Some(
                TokenKind::Identifier
                | TokenKind::OpenQuote
                | TokenKind::OpenParen
                | TokenKind::Number
                | TokenKind::OpenBrace
                | TokenKind::OpenBracket
                | TokenKind::OpenHeredoc,
            ) => {
                self.report_missing_comma(help);
                Ok(CheckerState::Operand)
            }
            _ => Err(self.expected_closing_bracket(None)),
        }
    }

    fn report_missing_comma(&mut self, help: &str) {
        let error = self.expected_comma(help);
        self.errors.push(*error);
    }
}
