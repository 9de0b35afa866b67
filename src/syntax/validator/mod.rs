//! Syntax check of HCL native syntax.
//!
//! A recognizer that keeps its stack on the heap. It builds no tree. It reports every syntax error
//! that it can find, and calls [`Events`] for the structure that it recognizes. It accepts what the
//! reference implementation accepts, which is a little more than the specification allows: tabs, a
//! byte order mark, any expression as an object key.
//!
//! `items` checks bodies, attributes and blocks, `expression` expressions, `collection` tuples,
//! objects, arguments and `for` expressions, and `template` quoted strings and heredocs. `recovery`
//! continues after an error, and `mistakes` handles errors with an obvious correction. The messages
//! are in `messages`, `value_messages` and `foreign`.

mod collection;
mod expression;
mod foreign;
mod items;
mod messages;
mod mistakes;
mod recovery;
mod template;
mod value_messages;

use super::token::{Token, TokenKind};
use crate::diagnostic::Diagnostic;
use crate::messages::nesting_too_deep;
use crate::sort;
use crate::span::Span;
use std::ops::Range;

/// Maximum nesting depth of brackets, blocks, templates and conditionals.
pub const MAX_NESTING: usize = 10_000;

/// Maximum number of errors in a file. The check stops there, since the file is probably not HCL.
pub const MAX_ERRORS: usize = 500;

/// Receives the structure of a document during the check, in source order.
///
/// Positions are token indexes. By default, every method does nothing. Each `open_*` call has a
/// matching `close_*` call, even if the document is invalid.
pub trait Events {
    /// Called at the start of a block, with the tokens of its type and its `{`.
    fn open_block(&mut self, _name: usize, _brace: usize) {}
    /// Called at the end of the innermost block, with its `}` or the token where it is missing.
    fn close_block(&mut self, _brace: usize) {}
    /// Called at the start of an attribute of the innermost body, with the token of its name.
    fn open_attribute(&mut self, _name: usize) {}
    /// Called at the end of the innermost attribute. Its value ends before token `_end`, possibly
    /// with comments in between.
    fn close_attribute(&mut self, _end: usize) {}
    /// Called at the start of an object.
    fn open_object(&mut self) {}
    /// Called at the end of the innermost object.
    fn close_object(&mut self) {}
    /// Called for each literal key of the innermost object: a name, a number, or a quoted string
    /// without template sequences. `_literal` are the tokens of the literal, with its quotes.
    /// `_key` also includes the parentheses around it, if any.
    fn object_key(&mut self, _key: Range<usize>, _literal: Range<usize>) {}
    /// Called for each other key of the innermost object that only consists of references and text, such as
    /// `(var.team)`.
    fn computed_key(&mut self, _key: Range<usize>) {}
}

/// Ignores all events.
impl Events for () {}

/// Forwards all events to both.
impl<A: Events, B: Events> Events for (A, B) {
    fn open_block(&mut self, name: usize, brace: usize) {
        self.0.open_block(name, brace);
        self.1.open_block(name, brace);
    }
    fn close_block(&mut self, brace: usize) {
        self.0.close_block(brace);
        self.1.close_block(brace);
    }
    fn open_attribute(&mut self, name: usize) {
        self.0.open_attribute(name);
        self.1.open_attribute(name);
    }
    fn close_attribute(&mut self, end: usize) {
        self.0.close_attribute(end);
        self.1.close_attribute(end);
    }
    fn open_object(&mut self) {
        self.0.open_object();
        self.1.open_object();
    }
    fn close_object(&mut self) {
        self.0.close_object();
        self.1.close_object();
    }
    fn object_key(&mut self, key: Range<usize>, literal: Range<usize>) {
        self.0.object_key(key.clone(), literal.clone());
        self.1.object_key(key, literal);
    }
    fn computed_key(&mut self, key: Range<usize>) {
        self.0.computed_key(key.clone());
        self.1.computed_key(key);
    }
}

/// Returns every syntax error in `tokens`, in source order, or nothing if they are a valid
/// document.
///
/// `tokens` must be the result of [`super::lexer::lex`] for `text`. The diagnostics are of the
/// lints `syntax-error` and `nesting-too-deep`.
pub fn check(text: &str, tokens: &[Token], events: &mut impl Events) -> Vec<Diagnostic> {
    super::conflict::explain(text, Checker::new(text, tokens, events).run(State::Item))
}

/// Like [`check`], but for the tokens of the value of an attribute instead of a document.
pub fn check_value(text: &str, tokens: &[Token], events: &mut impl Events) -> Vec<Diagnostic> {
    let mut checker = Checker::new(text, tokens, events);
    checker.push(Frame::Attribute, 0, LineBreaks::Significant);
    checker.run(State::Operand)
}

/// What the checker expects next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum State {
    /// An attribute, a block, or the end of the body.
    Item,
    /// A value.
    Operand,
    /// What can follow an operand: an access to a part of it, an operator, or the next part of the
    /// frame.
    After,
    /// A key of an object, or its end.
    Key,
    /// Text of a template, a template sequence, or the end of the template.
    Text,
    /// Nothing: the check is finished.
    End,
}

/// An open bracket, or a construct whose next part is still missing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Frame {
    /// The body of a block that spans lines.
    Block,
    /// The value of an attribute of a body.
    Attribute,
    /// The value of the attribute in a one-line block.
    OneLineAttribute,
    Paren,
    Call,
    Tuple,
    Index,
    /// An object whose next expression is a key.
    ObjectKey,
    /// An object whose next expression is a value.
    ObjectValue,
    /// The collection of a `for` expression, in `{` if true and in `[` otherwise.
    ForCollection(bool),
    /// The key of a `for` expression, before `=>`.
    ForKey,
    /// The value of a `for` expression in `[` or `{`.
    ForValue(bool),
    /// The condition after `if` of a `for` expression in `[` or `{`.
    ForCondition(bool),
    /// A conditional before its `:`.
    Conditional,
    Quoted,
    Heredoc,
    Interpolation,
    /// `%{ if … }`, before its `}`.
    DirectiveIf,
    /// `%{ for … }`, before its `}`.
    DirectiveFor,
    /// Between `%{ if … }` and `%{ else }` or `%{ endif }`.
    If,
    /// Between `%{ else }` and `%{ endif }`.
    Else,
    /// Between `%{ for … }` and `%{ endfor }`.
    For,
    /// After an unknown directive, which may have a matching end.
    UnknownDirective,
}

/// Whether a line break ends an item. It does not inside most brackets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LineBreaks {
    Significant,
    Ignored,
}

/// An open frame.
#[derive(Clone, Copy)]
struct Open {
    frame: Frame,
    /// The token that starts it, such as a bracket or the name of an attribute.
    token: usize,
    /// How line breaks count outside of it.
    line_breaks: LineBreaks,
}

struct Checker<'a, E> {
    text: &'a str,
    tokens: &'a [Token],
    /// Index of the next token.
    at: usize,
    line_breaks: LineBreaks,
    stack: Vec<Open>,
    errors: Vec<Diagnostic>,
    events: &'a mut E,
}

impl<'a, E: Events> Checker<'a, E> {
    fn new(text: &'a str, tokens: &'a [Token], events: &'a mut E) -> Self {
        let stack = Vec::new();
        let errors = Vec::new();
        Self { text, tokens, at: 0, line_breaks: LineBreaks::Significant, stack, errors, events }
    }

    /// Runs the check, starting with `state`, and returns the errors in source order.
    fn run(mut self, mut state: State) -> Vec<Diagnostic> {
        while state != State::End {
            let next = match state {
                State::Item => self.item(),
                State::Operand => self.operand(),
                State::After => self.after(),
                State::Key => self.key(),
                State::Text => self.template_text(),
                State::End => break,
            };
            state = next.unwrap_or_else(|diagnostic| {
                if let Some(comment) = self.unclosed_comment() {
                    self.errors.push(*comment);
                    return State::End;
                }
                self.errors.push(*diagnostic);
                self.recover()
            });

            if self.stack.len() > MAX_NESTING {
                let span = self.tokens[self.stack[MAX_NESTING].token].span;
                self.errors.push(nesting_too_deep::too_deep(span, MAX_NESTING));
                break;
            }
            if self.errors.len() >= MAX_ERRORS {
                self.errors.push(messages::too_many_errors(self.here()));
                break;
            }
        }

        while self.pop().is_some() {}
        sort::by_key(&mut self.errors, |error| error.span);
        self.errors
    }

    /// Skips insignificant tokens and returns the kind of the next token, if there is one.
    #[inline]
    fn peek(&mut self) -> Option<TokenKind> {
        loop {
            let kind = self.tokens.get(self.at)?.kind;
            match kind {
                TokenKind::BlockComment => {}
                TokenKind::Newline | TokenKind::LineComment
                    if self.line_breaks == LineBreaks::Ignored => {}
                _ => return Some(kind),
            }
            self.at += 1;
        }
    }

    /// Consumes the next token if it is of this kind.
    fn eat(&mut self, kind: TokenKind) -> bool {
        let found = self.peek() == Some(kind);
        self.at += usize::from(found);
        found
    }

    /// Returns the text of the next token if it is an identifier.
    fn peek_word(&mut self) -> Option<&str> {
        (self.peek() == Some(TokenKind::Identifier)).then(|| self.tokens[self.at].text(self.text))
    }

    /// Consumes the next token if it is this word.
    fn eat_word(&mut self, word: &str) -> bool {
        let found = self.peek_word() == Some(word);
        self.at += usize::from(found);
        found
    }

    /// Returns the span of the next token, or the end of the text.
    fn here(&self) -> Span {
        self.tokens.get(self.at).map_or(Span::at(self.text.len()), |t| t.span)
    }

    /// Opens `frame`, which starts with token `token`. `line_breaks` applies inside of it.
    fn push(&mut self, frame: Frame, token: usize, line_breaks: LineBreaks) {
        if frame == Frame::ObjectKey {
            self.events.open_object();
        }
        self.stack.push(Open { frame, token, line_breaks: self.line_breaks });
        self.line_breaks = line_breaks;
    }

    /// Closes the innermost frame.
    #[inline]
    fn pop(&mut self) -> Option<Open> {
        let open = self.stack.pop()?;
        self.line_breaks = open.line_breaks;
        match open.frame {
            Frame::Attribute => self.events.close_attribute(self.at),
            Frame::OneLineAttribute => {
                self.events.close_attribute(self.at);
                self.events.close_block(self.at);
            }
            Frame::Block => self.events.close_block(self.at),
            Frame::ObjectKey | Frame::ObjectValue => self.events.close_object(),
            _ => {}
        }
        Some(open)
    }

    /// Replaces the innermost frame by the frame for the next part of the same construct.
    fn turn_into(&mut self, frame: Frame) {
        if let Some(open) = self.stack.last_mut() {
            open.frame = frame;
        }
    }
}

/// The next state, or the error at the next token.
type Step = Result<State, Box<Diagnostic>>;
