//! Converts errors of `serde_json` to diagnostics.

use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error;
use crate::span::Span;
use crate::syntax::invisible_chars::is_unseen;
use crate::text::spelled;

/// Kind of an error of `serde_json`.
#[derive(Clone, Copy)]
enum JsonErrorKind {
    UnclosedArray,
    UnclosedObject,
    UnclosedString,
    /// A string contains a line break or another control character.
    ControlCharacter,
    InvalidEscape,
    UnquotedKey,
    /// A word starts like a number, `true`, `false` or `null`, but is something else.
    InvalidLiteral,
    TrailingCharacters,
    MissingColon,
    MissingCommaInArray,
    MissingCommaInObject,
    /// Any other error, all of which are in the place of a value.
    InvalidValue,
}

impl JsonErrorKind {
    /// Classifies an error. `serde_json` keeps its codes private, so this has to read the message.
    fn of(error: &serde_json::Error) -> Self {
        let message = error.to_string();
        match message.split(" at line ").next().unwrap_or_default() {
            "EOF while parsing a list" => Self::UnclosedArray,
            "EOF while parsing an object" => Self::UnclosedObject,
            "EOF while parsing a string" => Self::UnclosedString,
            "invalid escape" => Self::InvalidEscape,
            "key must be a string" => Self::UnquotedKey,
            "expected ident" | "invalid number" => Self::InvalidLiteral,
            "trailing characters" => Self::TrailingCharacters,
            "expected `:`" => Self::MissingColon,
            "expected `,` or `]`" => Self::MissingCommaInArray,
            "expected `,` or `}`" => Self::MissingCommaInObject,
            other if other.starts_with("control character") => Self::ControlCharacter,
            _ => Self::InvalidValue,
        }
    }
}

/// Returns the diagnostic for the error that `serde_json` found in `text` after `mark` bytes.
pub(super) fn diagnostic(text: &str, mark: usize, error: &serde_json::Error) -> Diagnostic {
    let lines = text[mark..].split_inclusive('\n').take(error.line().saturating_sub(1));
    // `serde_json` has read everything before this offset. Usually, the last byte is the unexpected
    // one.
    let read = mark + lines.map(str::len).sum::<usize>() + error.column();

    let kind = JsonErrorKind::of(error);
    let span = match kind {
        _ if error.is_eof() => Span::at(text.trim_end().len()),
        JsonErrorKind::ControlCharacter => Span::new(read, read + 1),
        JsonErrorKind::InvalidEscape => escape_before(text, read),
        // The last byte may already be the delimiter after the word.
        JsonErrorKind::InvalidLiteral if read > 1 && text[read - 1..].starts_with(ends_word) => {
            word_around(text, read - 2)
        }
        _ => word_around(text, read - 1),
    };

    let expected = match kind {
        JsonErrorKind::UnclosedArray => "`]`",
        JsonErrorKind::UnclosedObject => "`}`",
        JsonErrorKind::UnclosedString | JsonErrorKind::ControlCharacter => "`\"`",
        JsonErrorKind::InvalidEscape => "an escape such as `\\n` or `\\\\`",
        JsonErrorKind::UnquotedKey => "a name in double quotes",
        JsonErrorKind::InvalidLiteral | JsonErrorKind::InvalidValue => "a value",
        // The error is inside a word that starts like a value, such as `1x`.
        _ if !span.is_empty() && (span.start as usize) < read - 1 => "a value",
        JsonErrorKind::TrailingCharacters => "the end of the file",
        JsonErrorKind::MissingColon => "`:`",
        JsonErrorKind::MissingCommaInArray => "`,` or `]`",
        JsonErrorKind::MissingCommaInObject => "`,` or `}`",
    };

    let found = &text[span.range()];
    let error =
        syntax_error::error(span, format!("expected {expected}, found {}", describe(found)));
    let before = text[..span.start as usize].trim_end();
    match found.chars().next() {
        Some('}' | ']') if before.ends_with(',') => error.help("remove the comma before it"),
        Some('\'') => error.help("use double quotes"),
        Some('/' | '#') => error.help("JSON has no comments; remove it or add a `\"//\"` property"),
        _ => error,
    }
}

/// Describes the unexpected text `found` for a message.
fn describe(found: &str) -> String {
    match found.chars().next() {
        None => "the end of the file".to_owned(),
        Some('\n' | '\r') => "the end of the line".to_owned(),
        Some(c) if c.is_whitespace() || is_unseen(c) => format!("U+{:04X}", u32::from(c)),
        Some(_) => format!("`{}`", spelled(found)),
    }
}

/// Returns the span of the word that contains byte `at`, or of the single delimiter or space there.
fn word_around(text: &str, at: usize) -> Span {
    let rest = &text[at..];
    match rest.find(ends_word) {
        Some(0) => Span::new(at, at + rest.chars().next().map_or(0, char::len_utf8)),
        end => {
            let start = text[..at].trim_end_matches(|c| !ends_word(c)).len();
            Span::new(start, at + end.unwrap_or(rest.len()))
        }
    }
}

/// Whether a word of a JSON text cannot contain this character.
fn ends_word(c: char) -> bool {
    c.is_whitespace() || "{}[]:,\"".contains(c)
}

/// Returns the span of the last backslash before byte `end` and the character after it.
fn escape_before(text: &str, end: usize) -> Span {
    let start = memchr::memrchr(b'\\', &text.as_bytes()[..end]).unwrap_or_default();
    Span::new(start, start + text[start..].chars().take(2).map(char::len_utf8).sum::<usize>())
}
