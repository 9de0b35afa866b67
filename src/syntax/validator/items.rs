//! Bodies: attributes, blocks, one-line blocks.

use super::frame::{FrameKind, LineBreaks};
use super::{CheckerState, Events, StepResult, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::syntax::token::{Token, TokenKind};

impl<E: Events> SyntaxChecker<'_, E> {
    /// Checks an attribute, the header of a block, or the end of the body. Attributes with a simple
    /// value are checked completely, without returning to the main loop.
    pub(super) fn check_items(&mut self) -> StepResult {
        self.line_breaks = LineBreaks::Significant;
        loop {
            let Some(kind) = self.peek() else {
                self.report_unclosed_block();
                return Ok(CheckerState::End);
            };

            match kind {
                TokenKind::Newline | TokenKind::LineComment => self.position += 1,
                TokenKind::CloseBrace if !self.stack.is_empty() => {
                    self.pop();
                    self.bump();
                    return self.check_after_block();
                }
                TokenKind::Identifier => {
                    let name = self.bump();
                    if !self.eat(TokenKind::Equal) {
                        return self.check_block_header(name);
                    }

                    self.events.open_attribute(name);
                    if !self.eat_simple_value() {
                        self.push(FrameKind::Attribute, name, LineBreaks::Significant);
                        return Ok(CheckerState::Operand);
                    }
                    self.events.close_attribute(self.position);

                    // The main loop stops if there are too many errors.
                    if !self.errors.is_empty() {
                        return Ok(CheckerState::Item);
                    }
                }
                _ => return Err(self.expected_item()),
            }
        }
    }

    /// Consumes a value that is a traversal of names, a plain string or a number, and is alone on
    /// the rest of its line. This is a fast path for most values.
    fn eat_simple_value(&mut self) -> bool {
        match self.tokens.get(self.position..) {
            // var.name
            Some([Token { kind: TokenKind::Identifier, .. }, rest @ ..]) => {
                let steps = rest.as_chunks().0.iter().take_while(|[dot, name]| {
                    dot.kind == TokenKind::Dot && name.kind == TokenKind::Identifier
                });
                let steps_length = 2 * steps.count();
                if !rest.get(steps_length).is_some_and(|next| next.kind.ends_line()) {
                    return false;
                }
                self.position += 1 + steps_length;
            }
            // "text"
            Some([open, text, close, next, ..])
                if open.kind == TokenKind::OpenQuote
                    && text.kind == TokenKind::QuotedText
                    && close.kind == TokenKind::CloseQuote
                    && next.kind.ends_line() =>
            {
                self.bump();
                self.check_quoted_text();
                self.bump();
            }
            // 443
            Some([number, next, ..])
                if number.kind == TokenKind::Number && next.kind.ends_line() =>
            {
                self.check_number();
            }
            _ => return false,
        }
        true
    }

    /// Checks the labels of a block and the start of its body. `name` is the position of its type.
    fn check_block_header(&mut self, name: usize) -> StepResult {
        loop {
            match self.peek() {
                Some(TokenKind::Identifier) => self.position += 1,
                Some(TokenKind::OpenQuote) => self.check_quoted_label()?,
                Some(TokenKind::OpenBrace) => break,
                Some(TokenKind::Newline) if self.skip_to_misplaced_brace(name) => break,
                _ => return Err(self.invalid_item_header(name)),
            }
        }
        self.check_body_start(name)
    }

    /// Checks a quoted label, which cannot contain template sequences.
    fn check_quoted_label(&mut self) -> Result<(), Box<Diagnostic>> {
        let quote = self.bump();
        if self.peek_raw() == Some(TokenKind::QuotedText) {
            self.check_quoted_text();
        }

        match self.peek_raw() {
            Some(TokenKind::CloseQuote) => {
                self.bump();
                Ok(())
            }
            Some(TokenKind::OpenInterpolation | TokenKind::OpenDirective) => {
                Err(self.template_in_label(quote))
            }
            _ => Err(self.unclosed_label(quote)),
        }
    }

    /// Checks the `{` of a block, and the start of the attribute in a one-line block.
    fn check_body_start(&mut self, name: usize) -> StepResult {
        let brace = self.bump();
        self.events.open_block(name, brace);

        match self.peek() {
            None | Some(TokenKind::Newline | TokenKind::LineComment) => {
                self.push(FrameKind::Block, brace, LineBreaks::Significant);
                Ok(CheckerState::Item)
            }
            // block {}
            Some(TokenKind::CloseBrace) => {
                self.events.close_block(self.position);
                self.bump();
                self.check_after_block()
            }
            // block { name = value }
            Some(TokenKind::Identifier) => {
                let attribute = self.bump();
                if !self.eat(TokenKind::Equal) {
                    self.position = attribute;
                    self.events.close_block(self.position);
                    return Err(self.invalid_one_line_block());
                }

                self.push(FrameKind::OneLineAttribute, brace, LineBreaks::Significant);
                self.events.open_attribute(attribute);
                Ok(CheckerState::Operand)
            }
            Some(_) => {
                self.events.close_block(self.position);
                Err(self.invalid_one_line_block())
            }
        }
    }

    /// Checks for a line break or the end of the text after the `}` of a block.
    fn check_after_block(&mut self) -> StepResult {
        match self.peek() {
            None | Some(TokenKind::Newline | TokenKind::LineComment) => Ok(CheckerState::Item),
            Some(_) => Err(self.expected_line_break_after_block()),
        }
    }

    /// Checks for a line break or the end of the text after the value of an attribute.
    pub(super) fn check_attribute_end(&mut self) -> StepResult {
        match self.peek() {
            None | Some(TokenKind::Newline | TokenKind::LineComment) => {
                self.pop();
                Ok(CheckerState::Item)
            }
            Some(_) => Err(self.expected_line_break_after_attribute()),
        }
    }

    /// Checks for the `}` after the value of the attribute in a one-line block.
    pub(super) fn check_one_line_block_end(&mut self) -> StepResult {
        if self.peek() != Some(TokenKind::CloseBrace) {
            return Err(self.expected_one_line_block_end());
        }

        self.pop();
        self.bump();
        self.check_after_block()
    }

    /// Reports the innermost block that is still open at the end of the text, if there is one.
    fn report_unclosed_block(&mut self) {
        if let Some(block) = self.stack.last() {
            self.errors.push(self.unclosed_block(block.start));
        }
    }
}
