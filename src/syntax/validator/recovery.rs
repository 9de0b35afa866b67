//! Recovery after an error.
//!
//! An error leaves the checker at an unexpected token. It continues after the end of the line, at the closing bracket
//! of an open construct, or at the next comma of a list, whichever comes first. That relies on brackets pairing up;
//! `unbalanced` handles the items in which they don't.

use super::frame::{FrameKind, LineBreaks};
use super::{CheckerState, Events, StepResult, SyntaxChecker};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Returns the state in which the check continues after a step with errors. `first_error` is the index of the
    /// first of them.
    #[cold]
    pub(super) fn report_and_recover(
        &mut self,
        result: StepResult,
        first_error: usize,
    ) -> CheckerState {
        self.events.syntax_error();

        // A comment that is not closed is the cause of the error, and includes the rest of the text.
        if result.is_err()
            && let Some(unclosed_comment) = self.find_unclosed_comment()
        {
            self.errors.push(unclosed_comment);
            return CheckerState::End;
        }

        let next_state = result.map_err(|error| self.errors.push(*error));
        if next_state != Ok(CheckerState::End) && self.skip_unbalanced_item() {
            self.errors.truncate(first_error + 1);
            return CheckerState::Item;
        }
        next_state.unwrap_or_else(|()| self.recover())
    }

    /// Skips tokens up to a position where the check can continue.
    fn recover(&mut self) -> CheckerState {
        let mut depth = 0_usize;
        while let Some(kind) = self.peek_raw() {
            if kind.opens_group() {
                depth += 1;
            } else if kind.closes_group() && depth > 0 {
                depth -= 1;
            } else if let Some(state) = self.resume_at(kind, depth) {
                return state;
            }
            self.bump();
        }

        // Constructs that are still open at the end have the same cause.
        self.pop_all();
        CheckerState::End
    }

    /// Returns the state to continue with, if recovery ends at the next token, which has this `kind`.
    /// `depth` is the number of brackets and templates that were opened since the error, and not closed.
    fn resume_at(&mut self, kind: TokenKind, depth: usize) -> Option<CheckerState> {
        match kind {
            TokenKind::Comma if depth == 0 => self.resume_at_comma(),
            TokenKind::Newline | TokenKind::LineComment if depth == 0 => {
                self.resume_at_line_break()
            }
            _ if kind.closes_group() => self.resume_at_closing_token(kind),
            _ => None,
        }
    }

    /// Continues with the next element, argument or key, if the comma separates them.
    fn resume_at_comma(&mut self) -> Option<CheckerState> {
        let state = match self.enclosing_kind()? {
            FrameKind::Tuple | FrameKind::Call => CheckerState::Operand,
            FrameKind::ObjectKey | FrameKind::ObjectValue => CheckerState::ObjectKey,
            _ => return None,
        };
        self.bump();
        Some(state)
    }

    /// Continues with the next item or key, if one can start after this line break.
    fn resume_at_line_break(&mut self) -> Option<CheckerState> {
        // The next line only continues the expression that has the error.
        let next_code = self.position_after(self.position, is_trivia);
        if self.is_inside_expression(next_code) {
            self.position = next_code - 1;
            return None;
        }

        match self.enclosing_kind() {
            None | Some(FrameKind::Block) => Some(CheckerState::Item),
            Some(object @ (FrameKind::ObjectKey | FrameKind::ObjectValue)) => {
                self.pop_until(object);
                Some(CheckerState::ObjectKey)
            }
            Some(FrameKind::Attribute) => {
                self.pop_until(FrameKind::Block);
                Some(CheckerState::Item)
            }
            // The block was probably meant to span lines.
            Some(FrameKind::OneLineAttribute) => {
                self.pop_until(FrameKind::OneLineAttribute);
                self.events.close_attribute(self.position);
                self.continue_with(FrameKind::Block);
                Some(CheckerState::Item)
            }
            Some(_) => None,
        }
    }

    /// Checks whether an operator, a dot, or `=` joins the code before this line break and the token at `next_code`.
    fn is_inside_expression(&self, next_code: usize) -> bool {
        let is_operator = |kind: TokenKind| {
            kind.is_binary_operator() || matches!(kind, TokenKind::Question | TokenKind::Colon)
        };
        let Some(next) = self.kind_at(next_code) else { return false };
        if is_operator(next) || next == TokenKind::Dot {
            return true;
        }

        let previous = self.tokens[..self.position].iter().rfind(|token| !is_trivia(token.kind));
        let needs_value =
            previous.is_some_and(|last| is_operator(last.kind) || last.kind == TokenKind::Equal);
        if !needs_value || next == TokenKind::CloseBrace {
            return false;
        }

        // name = …   or   block "label" {
        let after_names = self.position_after(next_code, TokenKind::is_in_label);
        after_names == next_code
            || !matches!(self.kind_at(after_names), Some(TokenKind::Equal | TokenKind::OpenBrace))
    }

    /// Continues after the open construct that the next token closes, if there is one.
    fn resume_at_closing_token(&mut self, close: TokenKind) -> Option<CheckerState> {
        let index =
            self.stack.iter().rposition(|frame| frame.kind.closing_token() == Some(close))?;
        let closed_kind = self.stack[index].kind;

        // A bracket cannot close anything outside of the block or the template that contains it.
        let is_bracket = !matches!(close, TokenKind::CloseQuote | TokenKind::CloseHeredoc);
        let leaves_block_or_template = self.stack[index + 1..]
            .iter()
            .any(|frame| frame.kind == FrameKind::Block || frame.kind.is_template());
        if is_bracket && leaves_block_or_template {
            return None;
        }

        // The `}` of a block starts a line. Within a value it is a mistake.
        if closed_kind == FrameKind::Block && !self.follows_line_break(self.position) {
            return None;
        }

        self.pop_to_depth(index + 1);
        match closed_kind {
            // The body consumes its `}`, and checks what follows.
            FrameKind::Block => Some(CheckerState::Item),
            FrameKind::IfHeader => Some(self.resume_in_directive_body(FrameKind::IfBody)),
            FrameKind::ForHeader => Some(self.resume_in_directive_body(FrameKind::ForBody)),
            _ => {
                self.pop();
                self.bump();
                Some(match closed_kind {
                    FrameKind::Interpolation => CheckerState::TemplateText,
                    FrameKind::OneLineAttribute => CheckerState::Item,
                    _ => CheckerState::AfterOperand,
                })
            }
        }
    }

    /// Consumes the `}` of `%{ if … }` or `%{ for … }`, and continues in the `body` of that directive.
    fn resume_in_directive_body(&mut self, body: FrameKind) -> CheckerState {
        self.continue_with(body);
        self.line_breaks = LineBreaks::Significant;
        self.bump();
        CheckerState::TemplateText
    }

    /// Closes frames until the innermost frame has this kind, or none is left.
    pub(super) fn pop_until(&mut self, kind: FrameKind) {
        while self.innermost_kind().is_some_and(|innermost| innermost != kind) {
            self.pop();
        }
    }

    /// Checks whether all open blocks but the outermost are indented. Only then does a line without
    /// indentation belong to the top level.
    pub(super) fn are_nested_blocks_indented(&self) -> bool {
        let blocks = self.stack.iter().filter(|frame| frame.kind == FrameKind::Block);
        blocks.skip(1).all(|block| self.line_before(block.start).starts_with([' ', '\t']))
    }

    /// Skips to the end of the current template sequence, or to the end of the template if the
    /// sequence is not closed.
    pub(super) fn skip_sequence(&mut self) {
        let mut depth = 0_usize;
        while let Some(kind) = self.peek_raw() {
            match kind {
                TokenKind::CloseSequence if depth == 0 => {
                    self.bump();
                    return;
                }
                TokenKind::CloseQuote | TokenKind::CloseHeredoc if depth == 0 => return,
                _ if kind.opens_group() => depth += 1,
                _ if kind.closes_group() => depth = depth.saturating_sub(1),
                _ => {}
            }
            self.bump();
        }
    }
}
