//! The tokens of native syntax, for tests that change code.

use rf_lint::fmt::canonical::Options;
use rf_lint::fmt::{Formatted, Formatter};
use rf_lint::languages::FileType;
use rf_lint::token_spans;
use std::ops::Range;
use std::path::Path;

/// A token that is code. The literal text of strings and heredocs is omitted.
pub(crate) struct Token<'t> {
    pub(crate) text: &'t str,
    pub(crate) range: Range<usize>,
    /// Whether a string or heredoc encloses it.
    pub(crate) is_in_template: bool,
}

impl Token<'_> {
    pub(crate) fn is_comment(&self) -> bool {
        self.is_line_comment() || self.text.starts_with("/*")
    }

    fn is_line_comment(&self) -> bool {
        self.text.starts_with('#') || self.text.starts_with("//")
    }

    /// Checks whether it ends a line. A line comment includes its newline.
    pub(crate) fn ends_line(&self) -> bool {
        matches!(self.text, "\n" | "\r\n") || self.is_line_comment()
    }

    /// Returns 1 if it opens a bracket or a template sequence, -1 if it closes one, and otherwise 0.
    pub(crate) fn nesting(&self) -> i32 {
        match self.text {
            "{" | "[" | "(" => 1,
            "}" | "]" | ")" | "~}" => -1,
            text => i32::from(opens_sequence(text)),
        }
    }
}

/// A construct that is open at a token.
enum Enclosure<'t> {
    Quotes,
    /// A heredoc with its marker.
    Heredoc(&'t str),
    /// Braces or a template sequence.
    Braces,
}

fn opens_sequence(token: &str) -> bool {
    matches!(token, "${" | "${~" | "%{" | "%{~")
}

/// Returns the tokens of `source`, without the literal text of its strings and heredocs.
pub(crate) fn code_tokens(source: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut open = Vec::new();
    for range in token_spans(source).into_iter().map(rf_lint::span::Span::range) {
        let text = &source[range.clone()];
        let is_in_template = open.iter().any(|outer| !matches!(outer, Enclosure::Braces));
        let starts_line = || source[..range.start].trim_end_matches([' ', '\t']).ends_with('\n');

        match (open.last(), text) {
            _ if opens_sequence(text) => open.push(Enclosure::Braces),
            (Some(Enclosure::Heredoc(marker)), _) if text.trim() == *marker && starts_line() => {
                open.pop();
            }
            (Some(Enclosure::Quotes), "\"") | (Some(Enclosure::Braces), "}" | "~}") => {
                open.pop();
            }
            (Some(Enclosure::Quotes | Enclosure::Heredoc(_)), _) => continue,
            (_, "\"") => open.push(Enclosure::Quotes),
            (_, "{") => open.push(Enclosure::Braces),
            _ if text.starts_with("<<") => {
                open.push(Enclosure::Heredoc(text.trim_start_matches(['<', '-']).trim()));
            }
            _ => {}
        }
        tokens.push(Token { text, range, is_in_template });
    }
    tokens
}

/// Checks whether `text` is valid HCL in native syntax.
pub(crate) fn is_valid(text: &str) -> bool {
    let file_type = FileType::of(Path::new("a.hcl"));
    !matches!(
        Formatter::default().format(text, file_type, Options::default()),
        Formatted::Invalid(_)
    )
}
