//! Tuples, objects, arguments and `for` expressions.

use super::{Checker, Events, Frame, LineBreaks, State, Step, messages};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind as T;

impl<E: Events> Checker<'_, E> {
    /// Checks the start of a tuple or a `for` expression in `[`.
    pub(super) fn tuple(&mut self) -> Step {
        let bracket = self.at;
        self.at += 1;
        self.push(Frame::Tuple, bracket, LineBreaks::Ignored);
        if self.eat_word("for") {
            return self.for_intro(false);
        }
        if self.eat(T::CloseBracket) {
            self.pop();
            return Ok(State::After);
        }
        Ok(State::Operand)
    }

    /// Checks the start of an object or a `for` expression in `{`.
    pub(super) fn object(&mut self) -> Step {
        let brace = self.at;
        self.at += 1;
        self.push(Frame::ObjectKey, brace, LineBreaks::Ignored);
        if self.eat_word("for") {
            return self.for_intro(true);
        }
        self.line_breaks = LineBreaks::Significant;
        Ok(State::Key)
    }

    /// Checks the next key of an object, or its end.
    pub(super) fn key(&mut self) -> Step {
        while let Some(T::Newline | T::LineComment) = self.peek() {
            self.at += 1;
        }
        if self.eat(T::CloseBrace) {
            self.pop();
            return Ok(State::After);
        }

        let key = self.at;
        if self.item_begins_at_margin(key) && self.margin_is_top_level() {
            // Recovery starts at the end of the previous line, so that it finds this block.
            self.at -= 1;
            let brace = self.stack.last().map_or(0, |open| open.token);
            return Err(self.never_closed(brace));
        }

        self.turn_into(Frame::ObjectKey);
        let state = self.operand()?;
        self.literal_key(key);
        self.computed_key(key);
        Ok(state)
    }

    /// Reports the key that starts at token `key` to the events if it is a name, a number or a
    /// plain string, with or without parentheses.
    fn literal_key(&mut self, key: usize) {
        let token = |n: usize| self.tokens.get(n).map(|t| t.kind);
        let past = |mut n: usize, skip: fn(T) -> bool| {
            while token(n).is_some_and(skip) {
                n += 1;
            }
            n
        };

        let literal = match token(key) {
            Some(T::OpenParen) => past(key, |kind| kind == T::OpenParen || is_trivia(kind)),
            _ => key,
        };
        let length = match (token(literal), token(literal + 1), token(literal + 2)) {
            (Some(T::Identifier | T::Number), ..) => 1,
            (Some(T::OpenQuote), Some(T::CloseQuote), _) => 2,
            (Some(T::OpenQuote), Some(T::QuotedText), Some(T::CloseQuote)) => 3,
            _ => return,
        };

        let mut end = literal + length;
        for _ in (key..literal).filter(|n| token(*n) == Some(T::OpenParen)) {
            end = past(end, is_trivia) + 1;
            if token(end - 1) != Some(T::CloseParen) {
                return;
            }
        }

        let after = past(end, |kind| kind == T::BlockComment);
        if matches!(token(after), Some(T::Equal | T::Colon)) {
            self.events.object_key(key..end, literal..literal + length);
        }
    }

    /// Reports the key that starts at token `key` to the events if it has a reference, and no call or operator.
    fn computed_key(&mut self, key: usize) {
        let mut has_reference = false;
        for (end, token) in self.tokens.iter().enumerate().skip(key) {
            match token.kind {
                T::Identifier if end > key => {
                    has_reference |= !matches!(token.text(self.text), "true" | "false");
                }
                T::OpenParen if end == key => {}
                T::Equal | T::Colon if has_reference => return self.events.computed_key(key..end),
                T::OpenQuote
                | T::QuotedText
                | T::CloseQuote
                | T::OpenInterpolation
                | T::CloseSequence
                | T::Dot
                | T::Number
                | T::OpenBracket
                | T::CloseBracket
                | T::CloseParen => {}
                _ => return,
            }
        }
    }

    /// Checks for the `=` or `:` after a key.
    pub(super) fn after_key(&mut self) -> Step {
        if self.eat(T::Equal) || self.eat(T::Colon) {
            self.turn_into(Frame::ObjectValue);
            return Ok(State::Operand);
        }
        Err(self.no_key_separator())
    }

    /// Checks what follows a value of an object: a comma, a line break, or the end.
    pub(super) fn after_value(&mut self) -> Step {
        match self.peek() {
            Some(T::Comma | T::Newline | T::LineComment) => {
                self.at += 1;
                Ok(State::Key)
            }
            Some(T::CloseBrace) => {
                self.at += 1;
                self.pop();
                Ok(State::After)
            }
            Some(T::Identifier | T::OpenQuote | T::OpenParen | T::Number) => {
                let diagnostic = self.no_comma("separate object items with a comma or a newline");
                self.errors.push(*diagnostic);
                Ok(State::Key)
            }
            _ => Err(self.not_closed("separate object items with a comma or a newline")),
        }
    }

    /// Checks what follows an element of a tuple: a comma, or the end.
    pub(super) fn after_element(&mut self) -> Step {
        self.after_listed(T::CloseBracket, "separate list elements with commas")
    }

    /// Checks what follows an argument: a comma, `...`, or the end.
    pub(super) fn after_argument(&mut self) -> Step {
        if self.eat(T::Ellipsis) {
            if self.eat(T::CloseParen) {
                self.pop();
                return Ok(State::After);
            }
            return Err(self.not_closed("use `...` only after the last argument"));
        }
        self.after_listed(T::CloseParen, "separate arguments with commas")
    }

    fn after_listed(&mut self, close: T, help: &'static str) -> Step {
        let comma = self.eat(T::Comma);
        if self.eat(close) {
            self.pop();
            return Ok(State::After);
        }
        if comma {
            return Ok(State::Operand);
        }

        let begins_value = matches!(
            self.peek(),
            Some(
                T::Identifier
                    | T::OpenQuote
                    | T::OpenParen
                    | T::Number
                    | T::OpenBrace
                    | T::OpenHeredoc
            )
        );
        if let Some(diagnostic) = self.unclosed_before(self.at) {
            return Err(diagnostic);
        }
        if begins_value {
            let diagnostic = self.no_comma(help);
            self.errors.push(*diagnostic);
            return Ok(State::Operand);
        }
        Err(self.not_closed(help))
    }

    /// Checks the part of a `for` expression after `for`, up to `in`.
    fn for_intro(&mut self, object: bool) -> Step {
        if object {
            // The brace was reported as the start of an object.
            self.events.close_object();
        }
        self.turn_into(Frame::ForCollection(object));
        self.for_names()?;
        Ok(State::Operand)
    }

    /// Checks one or two names and the word `in`.
    pub(super) fn for_names(&mut self) -> Result<(), Box<crate::diagnostic::Diagnostic>> {
        if !self.eat(T::Identifier) {
            return Err(self.bad_for("expected a name for the element"));
        }
        if self.eat(T::Comma) && !self.eat(T::Identifier) {
            return Err(self.bad_for("expected a name for the value"));
        }
        if !self.eat_word("in") {
            return Err(self.bad_for("expected `in` before the collection"));
        }
        Ok(())
    }

    /// Checks what follows one of the expressions of a `for` expression.
    pub(super) fn after_for_part(&mut self, frame: Frame) -> Step {
        match frame {
            Frame::ForCollection(object) => {
                if !self.eat(T::Colon) {
                    return Err(self.bad_for("expected `:` after the collection"));
                }
                self.turn_into(if object { Frame::ForKey } else { Frame::ForValue(false) });
                Ok(State::Operand)
            }
            Frame::ForKey => {
                if !self.eat(T::FatArrow) {
                    let diagnostic = self.bad_for("expected `=>` between key and value");
                    if !matches!(self.peek(), Some(T::Equal | T::Colon)) {
                        return Err(diagnostic);
                    }
                    self.errors.push(*diagnostic);
                    self.at += 1;
                }
                self.turn_into(Frame::ForValue(true));
                Ok(State::Operand)
            }
            Frame::ForValue(object) => {
                let grouped = object && self.eat(T::Ellipsis);
                if self.eat_word("if") {
                    self.turn_into(Frame::ForCondition(object));
                    return Ok(State::Operand);
                }
                self.end_of_for(object, grouped)
            }
            Frame::ForCondition(object) => self.end_of_for(object, false),
            _ => Err(self.not_a_value()),
        }
    }

    fn end_of_for(&mut self, object: bool, grouped: bool) -> Step {
        if self.eat(if object { T::CloseBrace } else { T::CloseBracket }) {
            self.pop();
            return Ok(State::After);
        }

        if !object && self.peek() == Some(T::FatArrow) {
            self.errors.push(messages::arrow_in_tuple(self.here()));
            self.at += 1;
            return Ok(State::Operand);
        }
        Err(self.bad_for(if grouped {
            "expected `if` or the end of the `for` expression"
        } else {
            "expected the end of the `for` expression"
        }))
    }
}
