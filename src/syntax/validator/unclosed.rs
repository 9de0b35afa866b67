//! Finds the bracket that lacks its `}`. An inner `{` takes the `}` of the outer one, so the syntax alone blames the
//! outermost bracket. As in rustc, the indentation shows the real cause.
//!
//! ```hcl
//! locals {       # reported as never closed
//!   labels = {   # probably the cause…
//!     team = "ops"
//!
//!   zone = "b"
//! }              # …since this `}` is indented like `locals`
//! ```

use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::syntax::token::{Token, TokenKind};

/// An opening bracket, with the indentation of its line.
struct OpenBracket {
    token: Token,
    indentation: usize,
}

impl<E: Events> SyntaxChecker<'_, E> {
    /// Adds labels for the inner `{` that probably lacks its `}`, to the error for the unclosed bracket at `start`.
    pub(super) fn label_inner_brace(&self, diagnostic: Diagnostic, start: usize) -> Diagnostic {
        let Some((open, close)) = self.find_misindented_braces(start) else { return diagnostic };
        diagnostic
            .related(open.span, "this `{` is probably not closed…")
            .related(close.span, "…since it matches this `}`, which is indented differently")
    }

    /// Adds a label to the error at the next token, if the indentation of its line shows that the innermost `{`
    /// should have been closed before.
    pub(super) fn label_open_brace(&self, diagnostic: Diagnostic) -> Diagnostic {
        let brace = self.innermost_start();
        let starts_on_earlier_line =
            self.tokens[brace..self.position].iter().rev().any(|token| token.kind.ends_line());
        if !starts_on_earlier_line
            || self.line_indentation(self.position) > self.line_indentation(brace)
        {
            return diagnostic;
        }
        diagnostic.related(self.tokens[brace].span, "this `{` is probably not closed")
    }

    /// Returns the name of the first item after an indented body that is not indented more than the line of its `brace`.
    pub(super) fn find_item_outside_of(&self, brace: usize) -> Option<Token> {
        let outer_indentation = self.line_indentation(brace);
        let mut names = (brace + 1..self.position).filter(|&position| {
            self.tokens[position].kind == TokenKind::Identifier && self.follows_line_break(position)
        });

        if self.line_indentation(names.next()?) <= outer_indentation {
            return None;
        }
        names
            .find(|&position| self.line_indentation(position) <= outer_indentation)
            .map(|position| self.tokens[position])
    }

    /// Returns the first pair of braces after `start` whose `}` is indented like the `{` around them.
    fn find_misindented_braces(&self, start: usize) -> Option<(Token, Token)> {
        let mut open_brackets: Vec<OpenBracket> = Vec::new();
        let mut indentation = self.line_indentation(start);

        for (position, &token) in self.tokens[..self.position].iter().enumerate().skip(start) {
            let starts_line = self.follows_line_break(position);
            if starts_line {
                indentation = (token.span.start - self.tokens[position - 1].span.end) as usize;
            }

            if token.kind.nesting() > 0 {
                open_brackets.push(OpenBracket { token, indentation });
            } else if token.kind.nesting() < 0 {
                let inner = open_brackets.pop()?;
                let outer = open_brackets.last()?;

                let are_braces =
                    [&inner, outer].iter().all(|open| open.token.kind == TokenKind::OpenBrace);
                let fits_outer =
                    indentation == outer.indentation && indentation < inner.indentation;
                if starts_line && are_braces && fits_outer {
                    return Some((inner.token, token));
                }
            }
        }
        None
    }

    /// Returns the length of the indentation of the line that contains a token.
    fn line_indentation(&self, position: usize) -> usize {
        let before = self.line_before(position);
        before.len() - before.trim_start().len()
    }
}
