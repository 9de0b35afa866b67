//! Expressions: operands, operators, and access to parts of a value.
//!
//! A recognizer does not need precedence: an operand is followed by an operator and another
//! operand, or by the next part of the innermost frame.

use super::frame::{FrameKind, LineBreaks};
use super::{CheckerState, Events, StepResult, SyntaxChecker, value_messages};
use crate::diagnostic::Diagnostic;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Checks a unary operator, or the start of an operand.
    pub(super) fn check_operand(&mut self) -> StepResult {
        let Some(kind) = self.peek() else { return Err(self.expected_value()) };
        match kind {
            TokenKind::Minus | TokenKind::Bang => {
                self.bump();
                Ok(CheckerState::Operand)
            }
            TokenKind::Number => {
                self.check_number();
                self.check_after_operand()
            }
            TokenKind::Identifier => self.check_name(),
            TokenKind::OpenQuote => {
                let quote = self.bump();
                if self.eat_rest_of_plain_string() {
                    return self.check_after_operand();
                }
                self.push(FrameKind::Quoted, quote, LineBreaks::Significant);
                Ok(CheckerState::TemplateText)
            }
            TokenKind::OpenHeredoc => {
                let opening_line = self.bump();
                self.push(FrameKind::Heredoc, opening_line, LineBreaks::Significant);
                Ok(CheckerState::TemplateText)
            }
            TokenKind::OpenParen => {
                let parenthesis = self.bump();
                self.push(FrameKind::Parentheses, parenthesis, LineBreaks::Ignored);
                Ok(CheckerState::Operand)
            }
            TokenKind::OpenBracket => self.check_tuple_start(),
            TokenKind::OpenBrace => self.check_object_start(),
            TokenKind::Comma => self.skip_extra_commas(),
            TokenKind::Less => self.skip_invalid_heredoc(),
            _ => Err(self.expected_value()),
        }
    }

    /// Checks a number literal: at most one decimal point, and an exponent in range.
    pub(super) fn check_number(&mut self) {
        let token = self.tokens[self.bump()];
        let number = token.text(self.text);
        if number.bytes().all(|byte| byte.is_ascii_digit()) {
            return;
        }

        let (mantissa, exponent) = match number.split_once(['e', 'E']) {
            Some((mantissa, exponent)) => (mantissa, Some(exponent)),
            None => (number, None),
        };

        // 1.2.3
        let has_two_points = mantissa.bytes().filter(|byte| *byte == b'.').count() > 1;
        // 1e2.3
        let has_invalid_exponent = exponent.is_some_and(|digits| digits.contains(['.', 'e', 'E']));
        if has_two_points || has_invalid_exponent {
            self.errors.push(value_messages::invalid_number(token.span, number));
        } else if let Some(exponent) = exponent
            && !is_exponent_in_range(exponent)
            && !is_zero(mantissa)
        {
            self.errors.push(value_messages::exponent_out_of_range(token.span));
        }
    }

    /// Checks a variable, a keyword, or the start of a call such as `f(` or `provider::aws::f(`.
    fn check_name(&mut self) -> StepResult {
        self.bump();

        let mut has_namespace = false;
        loop {
            match self.peek() {
                Some(TokenKind::DoubleColon) => {
                    has_namespace = true;
                    self.bump();
                    if !self.eat(TokenKind::Identifier) {
                        return Err(self.expected_function_name());
                    }
                }
                Some(TokenKind::OpenParen) => {
                    let parenthesis = self.bump();
                    self.push(FrameKind::Call, parenthesis, LineBreaks::Ignored);
                    if self.eat(TokenKind::CloseParen) {
                        self.pop();
                        return Ok(CheckerState::AfterOperand);
                    }
                    return Ok(CheckerState::Operand);
                }
                _ if has_namespace => return Err(self.expected_arguments()),
                _ => return self.check_after_operand(),
            }
        }
    }

    /// Checks what follows an operand.
    pub(super) fn check_after_operand(&mut self) -> StepResult {
        let kind = loop {
            match self.peek() {
                Some(TokenKind::Dot) => {
                    self.bump();
                    self.check_attribute_access()?;
                }
                Some(kind) => break kind,
                None => return self.check_after_expression(),
            }
        };

        match kind {
            // concat(["a"] [for net in var.nets : net])
            TokenKind::OpenBracket if self.starts_for_list(self.position) => {
                self.check_after_expression()
            }
            TokenKind::OpenBracket => self.check_index_start(),
            TokenKind::Question => {
                let question_mark = self.bump();
                self.push(FrameKind::Conditional, question_mark, self.line_breaks);
                Ok(CheckerState::Operand)
            }
            _ if kind.is_binary_operator() => {
                self.bump();
                Ok(CheckerState::Operand)
            }
            TokenKind::Equal if !self.is_in_key() => self.skip_single_equal(),
            TokenKind::Unknown => self.skip_unknown_operator(),
            TokenKind::Identifier if self.is_at_operator_word() => self.skip_unknown_operator(),
            _ => self.check_after_expression(),
        }
    }

    /// Checks for `[for NAME` at the position of a `bracket`. That can't be an index, so it starts another value.
    pub(super) fn starts_for_list(&self, bracket: usize) -> bool {
        let is_name = |position| self.kind_at(position) == Some(TokenKind::Identifier);
        let keyword = self.position_after(bracket + 1, is_trivia);
        is_name(keyword)
            && self.text_at(keyword) == "for"
            && is_name(self.position_after(keyword + 1, is_trivia))
    }

    /// Checks whether the expression is a key. An `=` then separates the key from its value, or is
    /// reported later as a wrong `=>`.
    fn is_in_key(&self) -> bool {
        matches!(self.innermost_kind(), Some(FrameKind::ObjectKey | FrameKind::ForKey))
    }

    /// Checks what follows a `.`: a name, a number, or `*` with the names and numbers after it.
    fn check_attribute_access(&mut self) -> Result<(), Box<Diagnostic>> {
        match self.peek() {
            Some(TokenKind::Identifier) => self.position += 1,
            Some(TokenKind::Number) => self.check_legacy_index(),
            Some(TokenKind::Star) => self.check_attribute_splat()?,
            _ => return Err(self.expected_attribute_name()),
        }
        Ok(())
    }

    /// Checks the part of `list.*.name.0` that starts with the star.
    fn check_attribute_splat(&mut self) -> Result<(), Box<Diagnostic>> {
        let first_star = self.next_span();
        self.bump();

        while self.eat(TokenKind::Dot) {
            match self.peek() {
                Some(TokenKind::Identifier) => self.position += 1,
                Some(TokenKind::Number) => self.check_legacy_index(),
                Some(TokenKind::Star) => {
                    self.errors.push(value_messages::nested_splat(self.next_span(), first_star));
                    self.bump();
                }
                _ => return Err(self.expected_attribute_name()),
            }
        }
        Ok(())
    }

    /// Checks the index in `a.0`. It cannot contain a point: the lexer reads `0.1` in `a.0.1` as
    /// one number.
    fn check_legacy_index(&mut self) {
        let token = self.tokens[self.bump()];
        let index = token.text(self.text);
        if index.contains('.') {
            self.errors.push(value_messages::invalid_legacy_index(token.span, index));
        }
    }

    /// Checks the start of `[key]`, or all of `[*]`.
    fn check_index_start(&mut self) -> StepResult {
        let bracket = self.bump();

        // `[*]` cannot contain line breaks, so this comes before they become insignificant.
        if self.eat(TokenKind::Star) {
            if self.eat(TokenKind::CloseBracket) {
                return Ok(CheckerState::AfterOperand);
            }
            self.push(FrameKind::Index, bracket, self.line_breaks);
            return Err(self.expected_closing_bracket(Some("write `[*]` for a splat")));
        }

        self.push(FrameKind::Index, bracket, LineBreaks::Ignored);
        Ok(CheckerState::Operand)
    }

    /// Continues with the innermost frame after the end of an expression.
    fn check_after_expression(&mut self) -> StepResult {
        let Some(frame) = self.stack.last().copied() else { return Err(self.expected_item()) };
        match frame.kind {
            FrameKind::Attribute => self.check_attribute_end(),
            FrameKind::OneLineAttribute => self.check_one_line_block_end(),
            FrameKind::Parentheses => self.check_closing_bracket(TokenKind::CloseParen),
            FrameKind::Index => self.check_closing_bracket(TokenKind::CloseBracket),
            FrameKind::Call => self.check_after_argument(),
            FrameKind::Tuple => self.check_after_element(),
            FrameKind::ObjectKey => self.check_after_key(),
            FrameKind::ObjectValue => self.check_after_object_value(),
            FrameKind::ForCollection(kind) => self.check_after_for_collection(kind),
            FrameKind::ForKey => self.check_after_for_key(),
            FrameKind::ForValue(kind) => self.check_after_for_value(kind),
            FrameKind::ForCondition(kind) => self.check_after_for_condition(kind),
            FrameKind::Conditional => {
                if !self.eat(TokenKind::Colon) {
                    return Err(self.expected_false_branch(frame.start));
                }
                self.pop();
                Ok(CheckerState::Operand)
            }
            FrameKind::Interpolation | FrameKind::IfHeader | FrameKind::ForHeader => {
                self.check_sequence_end(frame)
            }
            FrameKind::Block
            | FrameKind::Quoted
            | FrameKind::Heredoc
            | FrameKind::IfBody
            | FrameKind::ElseBody
            | FrameKind::ForBody
            | FrameKind::UnknownDirective => Err(self.expected_item()),
        }
    }

    /// Checks for the bracket `close` after a single expression.
    fn check_closing_bracket(&mut self, close: TokenKind) -> StepResult {
        if self.eat(close) {
            self.pop();
            return Ok(CheckerState::AfterOperand);
        }

        self.check_closed_before_item(self.position)?;
        Err(self.expected_closing_bracket(None))
    }
}

/// Checks whether the reference implementation accepts an exponent. It stores exponents in 32 bits.
fn is_exponent_in_range(exponent: &str) -> bool {
    exponent.parse().is_ok_and(|value: i64| (-2_147_483_649..=2_147_483_646).contains(&value))
}

fn is_zero(mantissa: &str) -> bool {
    mantissa.bytes().all(|byte| matches!(byte, b'0' | b'.'))
}
