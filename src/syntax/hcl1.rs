//! The grammar of HCL 1, which Vault, Consul and the agent of Nomad still read.
//!
//! It has no expressions. Unlike HCL 2, it allows quoted names, commas after items, several items in
//! a line, and blocks in objects.

use super::lexer::lex;
use super::literal::is_trivia;
use super::token::{Token, TokenKind as T};
use crate::span::Span;

/// Maximum nesting depth of a text that is recognized.
const MAX_DEPTH: usize = 64;

/// Checks whether `text` is valid HCL 1, and that explains the `errors` that it has as HCL 2.
pub(crate) fn explains(text: &str, errors: &[Span]) -> bool {
    !errors.is_empty() && parses(text, errors)
}

pub(crate) fn is_valid(text: &str) -> bool {
    parses(text, &[])
}

fn parses(text: &str, errors: &[Span]) -> bool {
    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind));
    let mut parser = Parser { text, errors, rest: &tokens, depth: 0 };
    parser.items().is_some() && parser.rest.is_empty()
}

/// A parser that builds nothing. Its methods return `None` if the text is invalid.
struct Parser<'a> {
    text: &'a str,
    errors: &'a [Span],
    rest: &'a [Token],
    depth: usize,
}

impl Parser<'_> {
    fn peek(&self) -> Option<T> {
        self.rest.first().map(|token| token.kind)
    }

    fn take(&mut self, kind: T) -> Option<Token> {
        let (first, rest) = self.rest.split_first().filter(|(first, _)| first.kind == kind)?;
        self.rest = rest;
        Some(*first)
    }

    fn items(&mut self) -> Option<()> {
        while !matches!(self.peek(), None | Some(T::CloseBrace)) {
            self.item()?;
            self.take(T::Comma);
        }
        Some(())
    }

    fn item(&mut self) -> Option<()> {
        let mut header = self.name()?;
        if self.take(T::Equal).is_some() {
            return self.value();
        }

        while self.peek() != Some(T::OpenBrace) {
            header = header.to(self.name()?);
        }
        // An attribute without its `=` would otherwise count as a part of the next block.
        if self.text[header.range()].contains('\n') {
            return None;
        }
        self.value()
    }

    fn name(&mut self) -> Option<Span> {
        if self.peek() == Some(T::OpenQuote) {
            return self.string(T::OpenQuote, T::CloseQuote);
        }
        let mut name = self.take(T::Identifier)?.span;
        while self.take(T::Dot).is_some() {
            name = name.to(self.take(T::Identifier)?.span);
        }
        Some(name)
    }

    fn value(&mut self) -> Option<()> {
        match self.peek()? {
            T::OpenQuote => self.string(T::OpenQuote, T::CloseQuote).map(drop),
            T::OpenHeredoc => self.string(T::OpenHeredoc, T::CloseHeredoc).map(drop),
            T::OpenBrace => self.nested(T::OpenBrace, Self::items, T::CloseBrace),
            T::OpenBracket => self.nested(T::OpenBracket, Self::elements, T::CloseBracket),
            T::Identifier => {
                let word = self.take(T::Identifier)?.text(self.text);
                matches!(word, "true" | "false").then_some(())
            }
            _ => {
                self.take(T::Minus);
                self.take(T::Number).map(drop)
            }
        }
    }

    fn elements(&mut self) -> Option<()> {
        while self.peek() != Some(T::CloseBracket) {
            self.value()?;
            if self.take(T::Comma).is_none() {
                break;
            }
        }
        Some(())
    }

    fn nested(&mut self, open: T, content: fn(&mut Self) -> Option<()>, close: T) -> Option<()> {
        self.depth += 1;
        self.take(open).filter(|_| self.depth <= MAX_DEPTH)?;
        content(self)?;
        self.depth -= 1;
        self.take(close).map(drop)
    }

    /// Reads a string or a heredoc, with the strings in its interpolations.
    fn string(&mut self, open: T, close: T) -> Option<Span> {
        let mut span = self.take(open)?.span;
        let mut unclosed = 1;
        while unclosed > 0 {
            let token = self.take(self.peek()?)?;
            unclosed += usize::from(token.kind == open);
            unclosed -= usize::from(token.kind == close);
            span = span.to(token.span);
        }

        // HCL 1 does not read interpolations, so it accepts any typo in them.
        let is_inside = |error: &Span| span.start < error.start && error.start < span.end;
        let has_line_break = open == T::OpenQuote && self.text[span.range()].contains('\n');
        (!has_line_break && !self.errors.iter().any(is_inside)).then_some(span)
    }
}
