//! The structure of quoted templates and heredocs: text, interpolations and directives.
//!
//! A *sequence* is an interpolation `${…}` or a directive `%{…}`. A *frame* is an open construct on the stack
//! of the checker. `"%{ if a }b%{ endif }"` has a frame for the string, and inside of it first a frame for the
//! header `%{ if a }` and then a frame for the body `b`.

use super::frame::{Frame, FrameKind, LineBreaks};
use super::{CheckerState, Events, StepResult, SyntaxChecker, template_messages};
use crate::syntax::token::TokenKind;
use std::mem;

/// A directive that ends the body of another directive, and has no expression.
#[derive(Clone, Copy)]
pub(super) enum ClosingDirective {
    Else,
    EndIf,
    EndFor,
}

/// What is left to check of a directive after its keyword.
#[derive(Clone, Copy)]
enum DirectiveRest {
    /// The condition in `%{ if condition }`.
    Condition,
    /// The variables and the collection in `%{ for item in list }`.
    LoopHeader,
    /// The text after an unknown keyword. The keyword may be a misspelled `if` or `for`, whose end must
    /// not be reported too.
    UnknownBody,
    /// The directive has been consumed with its `}`, and opens no body.
    Nothing,
}

impl ClosingDirective {
    pub(super) fn keyword(self) -> &'static str {
        match self {
            Self::Else => "else",
            Self::EndIf => "endif",
            Self::EndFor => "endfor",
        }
    }
}

impl<E: Events> SyntaxChecker<'_, E> {
    /// Checks a part of a template, or its end.
    pub(super) fn check_template_part(&mut self) -> StepResult {
        let Some(frame) = self.stack.last().copied() else { return Ok(CheckerState::Item) };
        match self.peek_raw() {
            Some(TokenKind::QuotedText) => {
                self.check_quoted_text();
                Ok(CheckerState::TemplateText)
            }
            Some(TokenKind::HeredocText) => {
                self.check_carriage_returns();
                self.bump();
                Ok(CheckerState::TemplateText)
            }
            Some(TokenKind::OpenInterpolation) => {
                let start = self.bump();
                self.push(FrameKind::Interpolation, start, LineBreaks::Ignored);
                Ok(CheckerState::Operand)
            }
            Some(TokenKind::OpenDirective) => self.check_directive(),
            Some(close @ (TokenKind::CloseQuote | TokenKind::CloseHeredoc)) => {
                Ok(self.check_template_end(frame, close))
            }
            _ => {
                self.close_unclosed_template();
                Ok(if self.stack.is_empty() {
                    CheckerState::Item
                } else {
                    CheckerState::AfterOperand
                })
            }
        }
    }

    /// Closes the innermost `frame` at the token `close`, which ends a template. That token is only
    /// consumed once no directive is open.
    #[inline]
    fn check_template_end(&mut self, frame: Frame, close: TokenKind) -> CheckerState {
        match frame.kind {
            FrameKind::UnknownDirective => {
                self.pop();
                CheckerState::TemplateText
            }
            FrameKind::IfBody | FrameKind::ElseBody | FrameKind::ForBody => {
                self.errors.push(self.unclosed_directive(frame));
                self.pop();
                CheckerState::TemplateText
            }
            _ => {
                if close == TokenKind::CloseHeredoc {
                    self.check_carriage_returns();
                }
                self.bump();
                self.pop();
                CheckerState::AfterOperand
            }
        }
    }

    /// Reports the innermost template as unclosed, and closes it.
    fn close_unclosed_template(&mut self) {
        let Some(depth) = self.stack.iter().rposition(|frame| frame.kind.is_template()) else {
            self.errors.push(self.unclosed_string(self.innermost_start()));
            self.pop_all();
            return;
        };

        let template = self.stack[depth];
        if template.kind == FrameKind::Heredoc {
            // It includes the rest of the text, and so the ends of all open brackets and blocks.
            self.errors.push(self.unclosed_heredoc(template.start));
            self.pop_all();
        } else {
            self.errors.push(self.unclosed_string(template.start));
            self.pop_to_depth(depth);
        }
    }

    /// Checks a directive from its `%{` to its expression, or to its end if it has none.
    fn check_directive(&mut self) -> StepResult {
        let start = self.bump();

        // Line breaks are ignored inside of `%{ … }`, which has no frame until its keyword is known.
        let outer_line_breaks = mem::replace(&mut self.line_breaks, LineBreaks::Ignored);
        let rest = self.check_directive_keyword();
        self.line_breaks = outer_line_breaks;

        match rest {
            DirectiveRest::Condition => {
                self.push(FrameKind::IfHeader, start, LineBreaks::Ignored);
                Ok(CheckerState::Operand)
            }
            DirectiveRest::LoopHeader => {
                self.push(FrameKind::ForHeader, start, LineBreaks::Ignored);
                self.check_loop_variables()?;
                Ok(CheckerState::Operand)
            }
            DirectiveRest::UnknownBody => {
                self.push(FrameKind::UnknownDirective, start, outer_line_breaks);
                Ok(CheckerState::TemplateText)
            }
            DirectiveRest::Nothing => Ok(CheckerState::TemplateText),
        }
    }

    /// Consumes the keyword of `if` and `for`, and the whole of any other directive.
    fn check_directive_keyword(&mut self) -> DirectiveRest {
        match self.peek_word() {
            Some("if") => {
                self.bump();
                DirectiveRest::Condition
            }
            Some("for") => {
                self.bump();
                DirectiveRest::LoopHeader
            }
            Some("else") => {
                self.check_closing_directive(ClosingDirective::Else);
                DirectiveRest::Nothing
            }
            Some("endif") => {
                self.check_closing_directive(ClosingDirective::EndIf);
                DirectiveRest::Nothing
            }
            Some("endfor") => {
                self.check_closing_directive(ClosingDirective::EndFor);
                DirectiveRest::Nothing
            }
            Some(_) => {
                self.skip_unknown_directive();
                DirectiveRest::UnknownBody
            }
            None => {
                self.skip_unknown_directive();
                DirectiveRest::Nothing
            }
        }
    }

    /// Checks `%{ else }`, `%{ endif }` or `%{ endfor }`, from its keyword to its `}`.
    fn check_closing_directive(&mut self, directive: ClosingDirective) {
        use ClosingDirective::{Else, EndFor, EndIf};
        use FrameKind::{ElseBody, ForBody, IfBody, UnknownDirective};

        match (directive, self.innermost_kind()) {
            (Else, Some(IfBody)) => self.continue_with(ElseBody),
            (Else, Some(UnknownDirective)) => {}
            (EndIf, Some(IfBody | ElseBody | UnknownDirective))
            | (EndFor, Some(ForBody | UnknownDirective)) => {
                // `Self::pop` would make line breaks significant before the `}`.
                self.stack.pop();
            }
            (_, innermost) => {
                let span = self.next_span();
                self.errors.push(template_messages::stray_directive(span, directive, innermost));
            }
        }
        self.bump();

        if !self.eat(TokenKind::CloseSequence) {
            let error = self.expected_directive_end(directive);
            self.errors.push(error);
            self.skip_sequence();
        }
    }

    fn skip_unknown_directive(&mut self) {
        let error = self.expected_directive_keyword();
        self.errors.push(error);
        self.skip_sequence();
    }

    /// Checks for the `}` after the expression of an interpolation, or of an `if` or `for`
    /// directive. `sequence` is the innermost frame.
    pub(super) fn check_sequence_end(&mut self, sequence: Frame) -> StepResult {
        if !self.eat(TokenKind::CloseSequence) {
            return Err(self.expected_sequence_end());
        }

        self.pop();
        match sequence.kind {
            FrameKind::IfHeader => self.push(FrameKind::IfBody, sequence.start, self.line_breaks),
            FrameKind::ForHeader => self.push(FrameKind::ForBody, sequence.start, self.line_breaks),
            _ => {}
        }
        Ok(CheckerState::TemplateText)
    }
}
