//! Bodies: attributes, blocks, one-line blocks.

use super::{Checker, Events, Frame, LineBreaks, State, Step};
use crate::diagnostic::Diagnostic;
use crate::syntax::token::{Token, TokenKind as T};

impl<E: Events> Checker<'_, E> {
    /// Checks an attribute, the header of a block, or the end of the body. Attributes with a short
    /// value are checked completely, without returning to the main loop.
    pub(super) fn item(&mut self) -> Step {
        self.line_breaks = LineBreaks::Significant;
        loop {
            let Some(kind) = self.peek() else { return Ok(self.end_of_document()) };
            match kind {
                T::Newline | T::LineComment => self.at += 1,
                T::CloseBrace if !self.stack.is_empty() => {
                    self.pop();
                    self.at += 1;
                    return self.end_of_block();
                }
                T::Identifier => {
                    let name = self.at;
                    self.at += 1;
                    if !self.eat(T::Equal) {
                        return self.block(name);
                    }

                    self.events.open_attribute(name);
                    if !self.short_value() {
                        self.push(Frame::Attribute, name, LineBreaks::Significant);
                        return Ok(State::Operand);
                    }
                    self.events.close_attribute(self.at);
                    if !self.errors.is_empty() {
                        // The main loop stops if there are too many errors.
                        return Ok(State::Item);
                    }
                }
                _ => return Err(self.not_an_item()),
            }
        }
    }

    /// Consumes a value that is a number, a plain string or a traversal of names, and is alone on
    /// the rest of its line. This is a fast path for most values.
    fn short_value(&mut self) -> bool {
        let ends = |token: Option<&Token>| token.is_some_and(|t| t.kind.ends_line());
        match self.tokens.get(self.at..) {
            Some([Token { kind: T::Identifier, .. }, rest @ ..]) => {
                let names = rest.chunks_exact(2).take_while(|pair| {
                    matches!(pair, [dot, name] if dot.kind == T::Dot && name.kind == T::Identifier)
                });
                let length = 2 * names.count();
                if !ends(rest.get(length)) {
                    return false;
                }
                self.at += 1 + length;
            }
            Some([quote, text, close, end, ..])
                if quote.kind == T::OpenQuote
                    && text.kind == T::QuotedText
                    && close.kind == T::CloseQuote
                    && end.kind.ends_line() =>
            {
                self.at += 1;
                self.quoted_text();
                self.at += 1;
            }
            Some([number, end, ..]) if number.kind == T::Number && end.kind.ends_line() => {
                self.number();
            }
            _ => return false,
        }
        true
    }

    /// Checks the rest of the header of a block and the start of its body. `name` is the token of
    /// its type.
    fn block(&mut self, name: usize) -> Step {
        loop {
            match self.peek() {
                Some(T::Identifier) => self.at += 1,
                Some(T::OpenQuote) => {
                    if let Err(diagnostic) = self.label() {
                        if !self.label_holds_brace() {
                            return Err(diagnostic);
                        }
                        return Ok(self.enter_broken_block(name, self.at - 1, *diagnostic));
                    }
                }
                Some(T::OpenBrace) => break,
                Some(T::Newline) if self.brace_on_next_line(name) => break,
                Some(T::Newline | T::LineComment) if self.body_follows(name) => {
                    let diagnostic = self.not_a_block_header(name);
                    return Ok(self.enter_broken_block(name, self.at, *diagnostic));
                }
                _ => return Err(self.not_a_block_header(name)),
            }
        }
        self.body_start(name)
    }

    /// Reports a mistake in the header of a block, and goes on in its body as if that started at `brace`.
    fn enter_broken_block(&mut self, name: usize, brace: usize, error: Diagnostic) -> State {
        self.errors.push(error);
        self.events.open_block(name, brace);
        self.push(Frame::Block, brace, LineBreaks::Significant);
        State::Item
    }

    /// Reads the `{` of a block, and the start of the attribute in a block of one line.
    fn body_start(&mut self, name: usize) -> Step {
        let brace = self.at;
        self.at += 1;
        self.events.open_block(name, brace);

        match self.peek() {
            None | Some(T::Newline | T::LineComment) => {
                self.push(Frame::Block, brace, LineBreaks::Significant);
                Ok(State::Item)
            }
            Some(T::CloseBrace) => {
                self.events.close_block(self.at);
                self.at += 1;
                self.end_of_block()
            }
            Some(T::Identifier) => {
                let attribute = self.at;
                self.at += 1;
                if !self.eat(T::Equal) {
                    self.at = attribute;
                    self.events.close_block(self.at);
                    return Err(self.not_a_one_line_block());
                }
                self.push(Frame::OneLineAttribute, brace, LineBreaks::Significant);
                self.events.open_attribute(attribute);
                Ok(State::Operand)
            }
            Some(_) => {
                self.events.close_block(self.at);
                Err(self.not_a_one_line_block())
            }
        }
    }

    /// Checks a quoted label, which cannot contain template sequences.
    fn label(&mut self) -> Result<(), Box<crate::diagnostic::Diagnostic>> {
        let quote = self.at;
        self.at += 1;
        if self.peek_raw() == Some(T::QuotedText) {
            self.quoted_text();
        }
        match self.peek_raw() {
            Some(T::CloseQuote) => {
                self.at += 1;
                Ok(())
            }
            Some(T::OpenInterpolation | T::OpenDirective) => Err(self.template_in_label(quote)),
            _ => Err(self.unclosed_label(quote)),
        }
    }

    /// Returns the kind of the next token, which can be a comment or a line break.
    pub(super) fn peek_raw(&self) -> Option<T> {
        self.tokens.get(self.at).map(|t| t.kind)
    }

    /// Checks for a line break or the end of the text after the `}` of a block.
    fn end_of_block(&mut self) -> Step {
        match self.peek() {
            None | Some(T::Newline | T::LineComment) => Ok(State::Item),
            Some(_) => Err(self.no_line_break_after_block()),
        }
    }

    /// Checks what follows the value of an attribute of a body.
    pub(super) fn end_of_attribute(&mut self) -> Step {
        match self.peek() {
            None | Some(T::Newline | T::LineComment) => {
                self.pop();
                Ok(State::Item)
            }
            Some(_) => Err(self.no_line_break_after_attribute()),
        }
    }

    /// Checks what follows the value of the attribute in a one-line block.
    pub(super) fn end_of_one_line_block(&mut self) -> Step {
        if self.peek() == Some(T::CloseBrace) {
            self.pop();
            self.at += 1;
            return self.end_of_block();
        }
        Err(self.more_in_one_line_block())
    }

    /// Reports a block that is still open at the end of the text.
    fn end_of_document(&mut self) -> State {
        // A heredoc that is not closed includes the `}` of the blocks around it, and is already
        // reported.
        let last = self.tokens.last().map(|token| token.kind);
        let ends_in_heredoc = matches!(last, Some(T::OpenHeredoc | T::HeredocText));
        if let Some(open) = self.stack.last().copied().filter(|_| !ends_in_heredoc) {
            let diagnostic = self.unclosed_block(open.token);
            self.errors.push(*diagnostic);
        }
        State::End
    }
}
