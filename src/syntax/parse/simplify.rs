//! Rewrites a valid expression that hcl-edit rejects. The length stays the same, and so do all spans.
//!
//! - Comments and insignificant line breaks become spaces.
//! - Numbers that are not finite floats become zeros.

use super::limits::may_have_bare_exponent;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;
use std::iter;

/// Returns `text` without the syntax that hcl-edit cannot read everywhere.
pub(super) fn simplify(text: &str) -> String {
    let mut simplifier = Simplifier {
        output: String::with_capacity(text.len()),
        brackets: Vec::new(),
        previous_code: None,
        has_line_break: false,
    };

    for token in lex(text) {
        let spaces_before = &text[simplifier.output.len()..token.span.start as usize];
        simplifier.output.push_str(spaces_before);

        if is_trivia(token.kind) {
            simplifier.add_trivia(token.kind, token.text(text));
        } else {
            simplifier.add_code(token.kind, token.text(text));
        }
    }

    let spaces_at_end = &text[simplifier.output.len()..];
    simplifier.output + spaces_at_end
}

struct Simplifier {
    output: String,
    /// The open brackets, starting with the outermost.
    brackets: Vec<BracketKind>,
    /// The kind of the last token that is not trivia.
    previous_code: Option<TokenKind>,
    /// Whether a significant line break has followed that token.
    has_line_break: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum BracketKind {
    /// The braces of an object, in which line breaks separate items.
    Object,
    /// Any other brackets, in which line breaks are insignificant.
    Other,
}

impl Simplifier {
    /// Adds a comment or a line break as spaces, but keeps a line break that separates items or ends a heredoc.
    fn add_trivia(&mut self, kind: TokenKind, source: &str) {
        let separates_items = self.brackets.last() == Some(&BracketKind::Object);
        let ends_heredoc =
            self.previous_code == Some(TokenKind::CloseHeredoc) && !self.has_line_break;
        if !(kind.ends_line() && (separates_items || ends_heredoc)) {
            self.add_repeated(' ', source.len());
            return;
        }

        self.has_line_break = true;
        if kind == TokenKind::Newline {
            self.output.push_str(source);
        } else if let Some(comment) = source.strip_suffix('\n') {
            self.add_repeated(' ', comment.len());
            self.output.push('\n');
        } else {
            self.add_repeated(' ', source.len());
        }
    }

    fn add_code(&mut self, kind: TokenKind, source: &str) {
        self.track_brackets(kind, source);

        // The number in `list.0` is an index.
        let is_number = kind == TokenKind::Number && self.previous_code != Some(TokenKind::Dot);
        if is_number && !is_parsable(source) {
            self.add_repeated('0', source.len());
        } else {
            self.output.push_str(source);
        }

        self.previous_code = Some(kind);
        self.has_line_break = false;
    }

    fn track_brackets(&mut self, kind: TokenKind, source: &str) {
        match kind {
            TokenKind::OpenBrace => self.brackets.push(BracketKind::Object),
            _ if kind.opens() => self.brackets.push(BracketKind::Other),
            _ if kind.closes() => {
                self.brackets.pop();
            }
            // The braces in `{ for … }` do not belong to an ordinary object.
            TokenKind::Identifier
                if source == "for" && self.previous_code == Some(TokenKind::OpenBrace) =>
            {
                self.brackets.pop();
                self.brackets.push(BracketKind::Other);
            }
            _ => {}
        }
    }

    fn add_repeated(&mut self, filler: char, count: usize) {
        self.output.extend(iter::repeat_n(filler, count));
    }
}

/// Checks whether hcl-edit can parse a number, even if it rounds the value.
fn is_parsable(number: &str) -> bool {
    !may_have_bare_exponent(number) && number.parse::<f64>().is_ok_and(f64::is_finite)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn simplified_text_keeps_positions() {
        for (text, simpler) in [
            ("a # é\r\n/*\n*/ b", "a             b"),
            ("[!\n{\nb = 1 }]", "[! {\nb = 1 }]"),
            ("{ # c\nb = 1 # d\n}", "{    \nb = 1    \n}"),
            ("[<<E\nE\n\n,\n]", "[<<E\nE\n , ]"),
            ("\"# 1e400\"", "\"# 1e400\""),
            ("1e400 + 1e308 + 1.e3 + 1.5e3", "00000 + 1e308 + 0000 + 1.5e3"),
            ("a.99 + 1E+9999", "a.99 + 0000000"),
        ] {
            assert_eq!(simplify(text), simpler, "{text}");
        }
    }
}
