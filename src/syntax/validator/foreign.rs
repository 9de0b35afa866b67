//! Help for a single token that is known from other languages. Longer forms are in `slips`.

use super::frame::FrameKind;
use super::messages::CONTINUATION_HELP;
use super::repair::tokens::TokenHelp;
use super::{Events, SyntaxChecker};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::stray_chars::{QUOTES_HELP, StrayChar};
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Returns the help for the next token if it is known from other languages.
    pub(super) fn foreign_help(&mut self) -> Option<TokenHelp<'static>> {
        match self.peek()? {
            TokenKind::Unknown
            | TokenKind::Less
            | TokenKind::LessEqual
            | TokenKind::Greater
            | TokenKind::GreaterEqual
            | TokenKind::BangEqual
                if self.is_at_version_constraint() =>
            {
                Some("put quotes around a version constraint".into())
            }
            TokenKind::Unknown => self.help_for_character(),
            TokenKind::Identifier | TokenKind::Number | TokenKind::OpenQuote => {
                self.help_for_adjacent_values().map(TokenHelp::from)
            }
            _ => None,
        }
    }

    /// Checks whether the value of an attribute starts here with an operator and a number, as in
    /// `version = >= 1.2` and `version = ~> 1.2`.
    fn is_at_version_constraint(&self) -> bool {
        let follows_equal = self.previous_kind() == Some(TokenKind::Equal);
        if !self.text_at(self.position).is_ascii() {
            return false;
        }

        // `~>` is two tokens.
        let operator_length =
            if self.kind_at(self.position + 1) == Some(TokenKind::Greater) { 2 } else { 1 };
        follows_equal && self.kind_at(self.position + operator_length) == Some(TokenKind::Number)
    }

    /// Returns the help for a value that follows another value without an operator between them.
    fn help_for_adjacent_values(&self) -> Option<&'static str> {
        let [.., previous, next] = self.tokens[..=self.position] else { return None };

        if next.kind == TokenKind::Identifier {
            let is_attached = previous.span.end == next.span.start;
            // "say "hello""
            if is_attached && previous.kind == TokenKind::CloseQuote {
                return Some("write `\\\"` for a quote inside a string");
            }
            match next.text(self.text) {
                "and" => return Some("use `&&` for a logical AND"),
                "or" => return Some("use `||` for a logical OR"),
                _ => {}
            }
        }

        match (previous.kind, previous.text(self.text)) {
            (TokenKind::Identifier, "not") => Some("use `!` for a logical NOT"),
            (TokenKind::Identifier, "if") => {
                Some("write `condition ? value : value` for a conditional")
            }
            _ => None,
        }
    }

    /// Returns the help for a character that HCL does not have.
    fn help_for_character(&self) -> Option<TokenHelp<'static>> {
        let after = self.position + 1;
        let is_before = |kind| self.kind_at(after) == Some(kind);

        // In `name | upper`, a bare name or a call is a filter.
        let follows_operand = self.previous_kind() != Some(TokenKind::Equal);
        let precedes_filter =
            is_before(TokenKind::Identifier) && self.kind_at(after + 1) != Some(TokenKind::Dot);

        let help = match self.text_at(self.position).chars().next()? {
            '\'' | '`' => QUOTES_HELP,
            ';' if self.is_at_last_token_of_line() || is_before(TokenKind::CloseBrace) => {
                return Some(self.remove_token("remove the `;`"));
            }
            ';' if self.innermost_kind() == Some(FrameKind::OneLineAttribute) => {
                "remove the `;`, and put each attribute and nested block on its own line"
            }
            // At the start of a line, it turns the attribute into a comment.
            ';' if self.is_assignment(after)
                && !self.line_before(self.position).trim().is_empty() =>
            {
                return Some(self.break_line("start a new line instead of the `;`"));
            }
            ';' if is_before(TokenKind::Identifier) => "start a comment with `#`",
            '&' if follows_operand => "use `&&` for a logical AND",
            '|' if follows_operand && !precedes_filter => "use `||` for a logical OR",
            '\\' if self.is_at_last_token_of_line() => CONTINUATION_HELP,
            '\\' if is_before(TokenKind::OpenQuote) => {
                "remove the backslash; only the text of a string needs escapes, and `${…}` does not"
            }
            other => match StrayChar::of(other)? {
                // The token may go on after the space.
                StrayChar { replacement: " ", help } => {
                    let start = self.next_span().start as usize;
                    let space = Span::new(start, start + other.len_utf8());
                    return Some(TokenHelp::new(help, Edit::replace(space, " ")));
                }
                StrayChar { help, .. } => help,
            },
        };
        Some(help.into())
    }
}
