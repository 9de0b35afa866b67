//! Syntax check of HCL native syntax.
//!
//! A recognizer that keeps its stack on the heap. It builds no tree. It reports every syntax error
//! that it can find, and calls [`Events`] for the structure that it recognizes. It accepts what the
//! reference implementation accepts, which is a little more than the specification allows: tabs, a
//! byte order mark, any expression as an object key.
//!
//! The grammar is in the modules `items`, `expression`, `collection`, `for_expression` and
//! `template`. `recovery` and `unbalanced` continue after an error, and `mistakes` handles errors with an
//! obvious correction. Afterwards, `slips` looks at the code around each error for a better help, and
//! `repair` applies the helps that have only one reading.

mod collection;
mod events;
mod expression;
mod for_expression;
mod foreign;
mod frame;
mod item_messages;
mod items;
mod messages;
mod mistakes;
mod object_keys;
mod recovery;
pub(crate) mod repair;
mod slips;
mod template;
mod template_messages;
mod template_text;
mod unbalanced;
mod unclosed;
mod value_messages;

pub(crate) use events::Events;

use super::conflict;
use super::token::{Token, TokenKind};
use crate::diagnostic::Diagnostic;
use crate::messages::nesting_too_deep;
use crate::span::Span;
use frame::{Frame, FrameKind, LineBreaks};
use repair::RepairContext;
use std::collections::BTreeMap;
use unbalanced::Balance;

/// Maximum nesting depth of brackets, blocks, templates and conditionals.
pub(crate) const MAX_NESTING: usize = 256;

/// Maximum number of errors in a file. The check stops there, since the file is probably not HCL.
pub(crate) const MAX_ERRORS: usize = 500;

/// What a language has besides the syntax, and a help can therefore suggest.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Vocabulary {
    /// The functions, loops and variables that Terraform and similar tools share.
    Full,
    /// None of these.
    Rootform,
}

/// Returns every syntax error in `tokens`, in source order, or nothing if they are a valid
/// document.
///
/// `tokens` must be the result of [`super::lexer::lex`] for `text`. The diagnostics are of the
/// lints `syntax-error` and `nesting-too-deep`.
pub(crate) fn check(text: &str, tokens: &[Token], events: &mut impl Events) -> Vec<Diagnostic> {
    check_with(text, tokens, events, Vocabulary::Full)
}

/// Like [`check`], with helps that stay within a `vocabulary`.
pub(crate) fn check_with(
    text: &str,
    tokens: &[Token],
    events: &mut impl Events,
    vocabulary: Vocabulary,
) -> Vec<Diagnostic> {
    let errors = find_errors(text, tokens, events, None);

    // In a valid text, the markers of a conflict are part of a heredoc or a comment.
    if errors.is_empty() {
        return errors;
    }
    conflict::errors(text).unwrap_or_else(|| slips::explain(text, tokens, errors, vocabulary, None))
}

/// Returns the errors of a document. They only have fixes if there is a `context` for repairs.
fn find_errors(
    text: &str,
    tokens: &[Token],
    events: &mut impl Events,
    context: Option<&dyn RepairContext>,
) -> Vec<Diagnostic> {
    let mut checker = SyntaxChecker::new(text, tokens, events);
    checker.repair_context = context;
    checker.run(CheckerState::Item)
}

/// Checks whether the check has stopped at one of its limits. The text is then probably not HCL.
pub(crate) fn has_given_up(errors: &[Diagnostic]) -> bool {
    errors.len() >= MAX_ERRORS || errors.iter().any(|error| error.lint == nesting_too_deep::NAME)
}

/// Like [`check`], but for the tokens of the value of an attribute instead of a document.
pub(crate) fn check_value(
    text: &str,
    tokens: &[Token],
    events: &mut impl Events,
) -> Vec<Diagnostic> {
    let mut checker = SyntaxChecker::new(text, tokens, events);
    checker.push(FrameKind::Attribute, 0, LineBreaks::Significant);
    checker.run(CheckerState::Operand)
}

/// A state machine over the tokens of a text. Positions are indexes of tokens.
struct SyntaxChecker<'a, E> {
    text: &'a str,
    tokens: &'a [Token],
    /// The position of the next token.
    position: usize,
    /// How line breaks count at the next token.
    line_breaks: LineBreaks,
    /// The open constructs, starting with the outermost.
    stack: Vec<Frame>,
    errors: Vec<Diagnostic>,
    /// The balance of the top-level items that have errors, by their first tokens.
    balances: BTreeMap<usize, Balance>,
    events: &'a mut E,
    repair_context: Option<&'a dyn RepairContext>,
}

/// What the checker expects next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum CheckerState {
    /// An attribute, a block, or the end of the body.
    Item,
    /// A value.
    Operand,
    /// An access to a part of the operand, an operator, or the next part of the innermost frame.
    AfterOperand,
    /// A key of an object, or the end of the object.
    ObjectKey,
    /// Text of a template, a template sequence, or the end of the template.
    TemplateText,
    /// Nothing: the check is finished.
    End,
}

/// The next state, or an error at the next token from which the checker has to recover.
///
/// An error that needs no recovery is added to [`SyntaxChecker::errors`] instead.
type StepResult = Result<CheckerState, Box<Diagnostic>>;

impl<'a, E: Events> SyntaxChecker<'a, E> {
    fn new(text: &'a str, tokens: &'a [Token], events: &'a mut E) -> Self {
        Self {
            text,
            tokens,
            position: 0,
            line_breaks: LineBreaks::Significant,
            stack: Vec::new(),
            errors: Vec::new(),
            balances: BTreeMap::new(),
            events,
            repair_context: None,
        }
    }

    /// Runs the check, starting with `state`, and returns the errors in source order.
    fn run(mut self, mut state: CheckerState) -> Vec<Diagnostic> {
        loop {
            let error_count = self.errors.len();
            let result = match state {
                CheckerState::Item => self.check_items(),
                CheckerState::Operand => self.check_operand(),
                CheckerState::AfterOperand => self.check_after_operand(),
                CheckerState::ObjectKey => self.check_key(),
                CheckerState::TemplateText => self.check_template_part(),
                CheckerState::End => break,
            };
            state = match result {
                Ok(next) if self.errors.len() == error_count => next,
                _ => self.report_and_recover(result, error_count),
            };

            if self.stack.len() > MAX_NESTING {
                let span = self.tokens[self.stack[MAX_NESTING].start].span;
                self.errors.push(nesting_too_deep::too_deep(span, MAX_NESTING));
                break;
            }
            if self.errors.len() >= MAX_ERRORS {
                self.errors.push(messages::too_many_errors(self.next_span()));
                break;
            }
        }

        self.pop_all();
        self.errors.sort_by_key(|error| error.span);
        self.errors
    }

    /// Skips insignificant tokens and returns the kind of the next token, if there is one.
    #[inline]
    fn peek(&mut self) -> Option<TokenKind> {
        loop {
            let kind = self.tokens.get(self.position)?.kind;
            match kind {
                TokenKind::BlockComment => {}
                TokenKind::Newline | TokenKind::LineComment
                    if self.line_breaks == LineBreaks::Ignored => {}
                _ => return Some(kind),
            }
            self.position += 1;
        }
    }

    /// Returns the kind of the next token, even if that is a comment or a line break.
    fn peek_raw(&self) -> Option<TokenKind> {
        self.kind_at(self.position)
    }

    /// Returns the text of the next token if it is an identifier.
    fn peek_word(&mut self) -> Option<&'a str> {
        if self.peek() == Some(TokenKind::Identifier) {
            Some(self.text_at(self.position))
        } else {
            None
        }
    }

    /// Consumes the next token, and returns its position.
    #[inline]
    fn bump(&mut self) -> usize {
        let consumed = self.position;
        self.position += 1;
        consumed
    }

    /// Consumes the next token if it is of this kind.
    fn eat(&mut self, kind: TokenKind) -> bool {
        let is_next = self.peek() == Some(kind);
        self.position += usize::from(is_next);
        is_next
    }

    /// Consumes the next token if it is this word.
    fn eat_word(&mut self, word: &str) -> bool {
        let is_next = self.peek_word() == Some(word);
        self.position += usize::from(is_next);
        is_next
    }

    /// Returns the span of the next token, or the end of the text.
    fn next_span(&self) -> Span {
        match self.tokens.get(self.position) {
            Some(token) => token.span,
            None => Span::at(self.text.len()),
        }
    }

    #[inline]
    fn kind_at(&self, position: usize) -> Option<TokenKind> {
        self.tokens.get(position).map(|token| token.kind)
    }

    #[inline]
    fn text_at(&self, position: usize) -> &'a str {
        self.tokens[position].text(self.text)
    }

    /// Returns the position after the tokens at `position` whose kinds `is_skipped` accepts.
    #[inline]
    fn position_after(&self, mut position: usize, is_skipped: impl Fn(TokenKind) -> bool) -> usize {
        while self.kind_at(position).is_some_and(&is_skipped) {
            position += 1;
        }
        position
    }

    /// Returns the text from the start of a line to the token at `position` in that line.
    fn line_before(&self, position: usize) -> &'a str {
        let before = &self.text[..self.tokens[position].span.start as usize];
        before.rsplit('\n').next().unwrap_or(before)
    }

    /// Checks whether the token before `position` ends a line.
    fn follows_line_break(&self, position: usize) -> bool {
        position > 0 && self.kind_at(position - 1).is_some_and(TokenKind::ends_line)
    }
}
