//! Help for syntax that is known from other languages.

use super::{Events, SyntaxChecker};
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Returns the help for the next token if it is known from other languages.
    pub(super) fn foreign_help(&mut self) -> Option<&'static str> {
        match self.peek()? {
            TokenKind::Unknown
            | TokenKind::Less
            | TokenKind::LessEqual
            | TokenKind::Greater
            | TokenKind::GreaterEqual
            | TokenKind::BangEqual
                if self.is_at_version_constraint() =>
            {
                Some("put quotes around a version constraint")
            }
            TokenKind::Unknown => help_for_character(self.text_at(self.position).chars().next()?),
            TokenKind::Identifier | TokenKind::Number | TokenKind::OpenQuote => {
                self.help_for_adjacent_values()
            }
            _ => None,
        }
    }

    /// Checks whether the value of an attribute starts here with an operator and a number, as in
    /// `version = >= 1.2` and `version = ~> 1.2`.
    fn is_at_version_constraint(&self) -> bool {
        let follows_equal =
            self.position > 0 && self.kind_at(self.position - 1) == Some(TokenKind::Equal);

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
            // 0xff, 30s
            if is_attached && previous.kind == TokenKind::Number {
                return Some("put quotes around it if it is not a decimal number");
            }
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
}

fn help_for_character(character: char) -> Option<&'static str> {
    Some(match character {
        '\'' | '`' | '“' | '”' | '„' | '‘' | '’' => {
            "use double quotes for strings: `\"…\"`"
        }
        ';' => "remove the `;`",
        '&' => "use `&&` for a logical AND",
        '|' => "use `||` for a logical OR",
        '^' | '~' => "remove the character; HCL has no bitwise operators",
        '$' => "write the expression without `${` and `}`",
        '@' | '\\' => "remove the character, or put the value in quotes",
        '\u{feff}' => "remove the byte-order mark",
        '\u{a0}' | '\u{2000}'..='\u{200b}' | '\u{202f}' | '\u{3000}' => {
            "replace it with a normal space"
        }
        _ => return None,
    })
}
