//! Expressions: operands, operators, and access to parts of a value.
//!
//! A recognizer does not need precedence: an operand is followed by an operator and another
//! operand, or by the next part of the innermost frame.

use super::{Checker, Events, Frame, LineBreaks, State, Step, messages};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::token::TokenKind as T;

impl<E: Events> Checker<'_, E> {
    /// Checks an operand with its unary operators.
    pub(super) fn operand(&mut self) -> Step {
        let Some(kind) = self.peek() else { return Err(self.not_a_value()) };
        let token = self.at;
        match kind {
            T::Minus | T::Bang => {
                self.at += 1;
                Ok(State::Operand)
            }
            T::Number => {
                self.number();
                self.after()
            }
            T::Identifier => self.name(),
            T::OpenQuote => {
                self.at += 1;
                if self.plain_string() {
                    return self.after();
                }
                self.push(Frame::Quoted, token, LineBreaks::Significant);
                Ok(State::Text)
            }
            T::OpenHeredoc => {
                self.at += 1;
                self.push(Frame::Heredoc, token, LineBreaks::Significant);
                Ok(State::Text)
            }
            T::OpenParen => {
                self.at += 1;
                self.push(Frame::Paren, token, LineBreaks::Ignored);
                Ok(State::Operand)
            }
            T::OpenBracket => self.tuple(),
            T::OpenBrace => self.object(),
            T::Comma => self.missing_item(),
            T::Less => self.bad_heredoc(),
            _ => Err(self.not_a_value()),
        }
    }

    /// Checks a number literal: at most one decimal point, and an exponent in range.
    pub(super) fn number(&mut self) {
        let token = self.tokens[self.at];
        let text = token.text(self.text);
        self.at += 1;
        if text.bytes().all(|b| b.is_ascii_digit()) {
            return;
        }

        let (mantissa, exponent) = match text.find(['e', 'E']) {
            Some(n) => (&text[..n], Some(&text[n + 1..])),
            None => (text, None),
        };
        if mantissa.bytes().filter(|b| *b == b'.').count() > 1
            || exponent.is_some_and(|e| e.contains(['.', 'e', 'E']))
        {
            self.errors.push(messages::bad_number(token.span, text));
        } else if exponent.is_some_and(|e| !exponent_in_range(e))
            && mantissa.bytes().any(|b| !matches!(b, b'0' | b'.'))
        {
            self.errors.push(messages::exponent_out_of_range(token.span));
        }
    }

    /// Checks a variable, a keyword, or a call of a function with or without a namespace.
    fn name(&mut self) -> Step {
        let mut namespaced = false;
        self.at += 1;
        loop {
            match self.peek() {
                Some(T::DoubleColon) => {
                    namespaced = true;
                    self.at += 1;
                    if !self.eat(T::Identifier) {
                        return Err(self.no_function_name());
                    }
                }
                Some(T::OpenParen) => {
                    self.push(Frame::Call, self.at, LineBreaks::Ignored);
                    self.at += 1;
                    if self.eat(T::CloseParen) {
                        self.pop();
                        return Ok(State::After);
                    }
                    return Ok(State::Operand);
                }
                _ if namespaced => return Err(self.no_call_of_namespaced()),
                _ => return self.after(),
            }
        }
    }

    /// Checks what follows an operand.
    pub(super) fn after(&mut self) -> Step {
        let kind = loop {
            match self.peek() {
                Some(T::Dot) => {
                    self.at += 1;
                    self.attribute_access()?;
                }
                Some(kind) => break kind,
                None => return self.close_frame(),
            }
        };

        match kind {
            T::OpenBracket => self.index(),
            T::Question => {
                self.push(Frame::Conditional, self.at, self.line_breaks);
                self.at += 1;
                Ok(State::Operand)
            }
            _ if kind.is_binary_operator() => {
                self.at += 1;
                Ok(State::Operand)
            }
            T::Equal if !self.waits_for_equal() => {
                if let Some(diagnostic) = self.unclosed_before(self.at - 1) {
                    return Err(diagnostic);
                }

                let inside = self.stack.last().map(|open| open.frame);
                let equal = self.here();
                self.at += 1;
                let diagnostic = match self.reversed_operator(equal) {
                    Some(diagnostic) => diagnostic,
                    None => messages::single_equal(equal, inside),
                };
                self.errors.push(diagnostic);
                Ok(State::Operand)
            }
            T::Unknown => self.unknown_operator(),
            T::Identifier if self.is_word_for_operator() => self.unknown_operator(),
            _ => self.close_frame(),
        }
    }

    /// Returns the error for `=<` or `=~`, which other languages have, if the `=` that was just
    /// consumed starts one of them. Consumes its second character.
    fn reversed_operator(&mut self, equal: Span) -> Option<Diagnostic> {
        let token = self.tokens.get(self.at).filter(|token| token.span.start == equal.end)?;
        let written = match (token.kind, token.text(self.text)) {
            (T::Less, _) => "=<",
            (T::Unknown, "~") => "=~",
            _ => return None,
        };
        self.at += 1;
        Some(messages::no_operator(equal.to(token.span), written))
    }

    /// Whether an `=` here separates a key from its value, or is reported later as a wrong `=>`.
    fn waits_for_equal(&self) -> bool {
        self.stack.last().is_some_and(|o| matches!(o.frame, Frame::ObjectKey | Frame::ForKey))
    }

    /// Checks what follows a `.`: a name, a number, or `*` with the names and numbers after it.
    fn attribute_access(&mut self) -> Result<(), Box<Diagnostic>> {
        match self.peek() {
            Some(T::Identifier) => self.at += 1,
            Some(T::Number) => self.legacy_index(),
            Some(T::Star) => {
                let star = self.here();
                self.at += 1;
                while self.eat(T::Dot) {
                    match self.peek() {
                        Some(T::Identifier) => self.at += 1,
                        Some(T::Number) => self.legacy_index(),
                        Some(T::Star) => {
                            self.errors.push(messages::nested_splat(self.here(), star));
                            self.at += 1;
                        }
                        _ => return Err(self.no_attribute_name()),
                    }
                }
            }
            _ => return Err(self.no_attribute_name()),
        }
        Ok(())
    }

    /// Checks the index in `a.0`. It cannot contain a point: the lexer reads `0.1` in `a.0.1` as
    /// one number.
    fn legacy_index(&mut self) {
        let token = self.tokens[self.at];
        if token.text(self.text).contains('.') {
            self.errors.push(messages::legacy_index(token.span, token.text(self.text)));
        }
        self.at += 1;
    }

    /// Checks `[key]` or `[*]`.
    fn index(&mut self) -> Step {
        let bracket = self.at;
        self.at += 1;
        // `[*]` cannot contain line breaks, so this comes before they become insignificant.
        if self.eat(T::Star) {
            if self.eat(T::CloseBracket) {
                return Ok(State::After);
            }
            self.push(Frame::Index, bracket, self.line_breaks);
            return Err(self.not_closed("write `[*]` for a splat"));
        }
        self.push(Frame::Index, bracket, LineBreaks::Ignored);
        Ok(State::Operand)
    }

    /// Continues with the innermost frame after the end of an expression.
    fn close_frame(&mut self) -> Step {
        let Some(open) = self.stack.last().copied() else { return Err(self.not_an_item()) };
        match open.frame {
            Frame::Attribute => self.end_of_attribute(),
            Frame::OneLineAttribute => self.end_of_one_line_block(),
            Frame::Paren => {
                self.end_of_enclosed(T::CloseParen, "write one expression in parentheses")
            }
            Frame::Call => self.after_argument(),
            Frame::Tuple => self.after_element(),
            Frame::Index => {
                self.end_of_enclosed(T::CloseBracket, "write one expression as the index")
            }
            Frame::ObjectKey => self.after_key(),
            Frame::ObjectValue => self.after_value(),
            Frame::ForCollection(_)
            | Frame::ForKey
            | Frame::ForValue(_)
            | Frame::ForCondition(_) => self.after_for_part(open.frame),
            Frame::Conditional => {
                if self.eat(T::Colon) {
                    self.pop();
                    return Ok(State::Operand);
                }
                Err(self.no_else_branch(open.token))
            }
            Frame::Interpolation | Frame::DirectiveIf | Frame::DirectiveFor => {
                self.end_of_sequence(open.frame)
            }
            Frame::Block
            | Frame::Quoted
            | Frame::Heredoc
            | Frame::If
            | Frame::Else
            | Frame::For
            | Frame::UnknownDirective => Err(self.not_an_item()),
        }
    }

    /// Checks for the bracket `close` after a single expression.
    fn end_of_enclosed(&mut self, close: T, help: &str) -> Step {
        if self.eat(close) {
            self.pop();
            return Ok(State::After);
        }
        if let Some(diagnostic) = self.unclosed_before(self.at) {
            return Err(diagnostic);
        }
        Err(self.not_closed(help))
    }
}

/// Whether the reference implementation accepts an exponent. It stores exponents in 32 bits.
fn exponent_in_range(exponent: &str) -> bool {
    exponent.parse().is_ok_and(|e: i64| (-2_147_483_649..=2_147_483_646).contains(&e))
}
