//! Messages of syntax errors in values: operands, operators, brackets, `for` expressions.

use super::{Checker, Events, State, Step};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::error;
use crate::syntax::token::TokenKind as T;

impl<E: Events> Checker<'_, E> {
    pub(super) fn more_in_sequence(&mut self) -> Box<Diagnostic> {
        let open = self.stack.last().map_or(0, |o| o.token);
        if self.peek().is_none() {
            return self.never_closed(open);
        }

        let diagnostic = self.expected("`}` after the expression");
        let diagnostic = diagnostic.related(self.tokens[open].span, "opened here");
        let help = match self.peek() {
            Some(T::OpenQuote) => "add `}` before the end of the string",
            _ => "write one expression between `{` and `}`",
        };
        self.with_foreign_help(diagnostic, help)
    }

    /// Returns the error for the bracket at token `open`, which is not closed before the end of the
    /// text.
    pub(super) fn never_closed(&mut self, open: usize) -> Box<Diagnostic> {
        let opener = self.tokens[open];
        let text = opener.text(self.text).to_owned();
        let close = closing(opener.kind);
        Box::new(
            error(opener.span, format!("`{text}` is never closed"))
                .quoting_no_secret()
                .help(format!("add the matching `{close}`")),
        )
    }

    /// Returns the error for an innermost bracket that is not closed where it should be.
    pub(super) fn not_closed(&mut self, help: &str) -> Box<Diagnostic> {
        let open = self.stack.last().map_or(0, |o| o.token);
        if self.peek().is_none() {
            return self.never_closed(open);
        }

        let opener = self.tokens[open];
        let close = closing(opener.kind);
        let diagnostic = self.expected(&format!("`{close}`"));
        self.with_foreign_help(diagnostic.related(opener.span, "opened here"), help)
    }

    pub(super) fn no_comma(&mut self, help: &str) -> Box<Diagnostic> {
        let diagnostic = self.expected("`,` before the next item");
        self.with_foreign_help(diagnostic, help)
    }

    pub(super) fn no_key_separator(&mut self) -> Box<Diagnostic> {
        if self.peek().is_none() {
            let open = self.stack.last().map_or(0, |o| o.token);
            return self.never_closed(open);
        }

        let diagnostic = self.expected("`=` or `:` after the key");
        let help = match self.peek() {
            Some(T::FatArrow) => "write `key = value`; `=>` is only used in `for` expressions",
            Some(T::Comma | T::CloseBrace) => "write `key = value`, or use `[…]` for a list",
            _ => "write `key = value` on one line",
        };
        self.with_foreign_help(diagnostic, help)
    }

    pub(super) fn bad_for(&mut self, what: &str) -> Box<Diagnostic> {
        let found = self.found();
        let diagnostic = error(self.place(), format!("{what}, found {found}"));
        self.with_foreign_help(
            diagnostic,
            "write `[for v in list : v]` or `{ for k, v in map : k => v }`",
        )
    }

    pub(super) fn no_else_branch(&mut self, question: usize) -> Box<Diagnostic> {
        let question = self.tokens[question].span;
        let diagnostic = self.expected("`:` in the conditional expression");
        self.with_foreign_help(
            diagnostic.related(question, "started here"),
            "write `condition ? value : value` on one line or in parentheses",
        )
    }

    pub(super) fn no_attribute_name(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("a name after `.`");
        let help = match self.peek() {
            Some(T::OpenBracket) => "remove the `.` before the index",
            Some(T::OpenQuote) => "write `[\"…\"]` for a key in quotes",
            _ => "write the name of an attribute, as in `a.b`",
        };
        self.with_foreign_help(diagnostic, help)
    }

    pub(super) fn no_function_name(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("a name after `::`");
        self.with_foreign_help(diagnostic, "write `namespace::name(…)` to call a function")
    }

    pub(super) fn no_call_of_namespaced(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("`(` after the name of a function");
        self.with_foreign_help(diagnostic, "write `namespace::name(…)` to call a function")
    }

    pub(super) fn not_a_value(&mut self) -> Box<Diagnostic> {
        let open = self.stack.last().copied();
        if self.peek().is_none()
            && let Some(open) = open
            && self.tokens[open.token].kind.opens()
        {
            return self.never_closed(open.token);
        }

        let diagnostic = self.expected("a value");
        let help = match self.peek() {
            Some(T::Newline | T::LineComment) => {
                "start the value on this line, or put the expression in parentheses"
            }
            Some(T::Plus) => "remove the `+`",
            Some(T::Comma) => "remove the comma or add the missing value",
            Some(T::Dot) => "start the number with a digit, as in `0.5`",
            Some(T::EqualEqual | T::Equal) => "use `=` to set a value and `==` to compare values",
            Some(T::Less) => "write `<<EOT` and a line break to start a heredoc",
            Some(T::CloseBrace | T::CloseBracket | T::CloseParen | T::CloseSequence) => {
                "add the missing value before it"
            }
            _ => "write a number, string, name, list, object or function call",
        };
        self.with_foreign_help(diagnostic, help)
    }

    /// Whether the next token is `and` or `or`, used as an operator as in other languages.
    pub(super) fn is_word_for_operator(&self) -> bool {
        let begins_line = self.at.checked_sub(1).is_none_or(|n| self.tokens[n].kind.ends_line());
        !begins_line && matches!(self.tokens[self.at].text(self.text), "and" | "or")
    }

    /// Reports an unknown operator after a value, and continues as if it were a valid one.
    pub(super) fn unknown_operator(&mut self) -> Step {
        let text = self.tokens[self.at].text(self.text);
        if !matches!(text, "&" | "|" | "^" | "and" | "or") {
            let diagnostic = self.expected("an operator or the end of the value");
            return Err(self.with_foreign_help(diagnostic, "remove the character"));
        }

        let diagnostic = error(self.here(), format!("unknown operator `{text}`"));
        let diagnostic = self.with_foreign_help(diagnostic, "");
        self.errors.push(*diagnostic);
        self.at += 1;
        Ok(State::Operand)
    }
}

/// Returns the closing bracket for an opening bracket of kind `open`.
fn closing(open: T) -> &'static str {
    match open {
        T::OpenParen => ")",
        T::OpenBracket => "]",
        _ => "}",
    }
}
