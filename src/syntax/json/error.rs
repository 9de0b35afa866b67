//! Converts errors of `serde_json` to diagnostics.

use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error;
use crate::span::Span;
use crate::syntax::invisible_chars::is_unseen;
use crate::syntax::stray_chars::StrayChar;
use crate::text::spelled;

/// Returns the diagnostic for an error of `serde_json`, which has read `text` from `json_start` on.
pub(super) fn diagnostic(text: &str, json_start: usize, error: &serde_json::Error) -> Diagnostic {
    let earlier_lines =
        text[json_start..].split_inclusive('\n').take(error.line().saturating_sub(1));
    // `serde_json` has read everything before this offset. Usually, the last byte is the unexpected
    // one.
    let read_end = json_start + earlier_lines.map(str::len).sum::<usize>() + error.column();

    let mut kind = JsonErrorKind::classify(error);
    let span = if error.is_eof() {
        Span::at(text.trim_end().len())
    } else {
        unexpected_span(text, read_end, kind)
    };

    // The error is inside a word that starts like a value, such as `1x`.
    if kind.follows_value() && !span.is_empty() && (span.start as usize) < read_end - 1 {
        kind = JsonErrorKind::InvalidValue;
    }

    let unexpected = &text[span.range()];
    let message = format!("expected {}, found {}", kind.expected(), describe(unexpected));
    let diagnostic = syntax_error::error(span, message);
    match help(kind, &text[..span.start as usize], unexpected) {
        Some(help) => diagnostic.help(help),
        None => diagnostic,
    }
}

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
    fn classify(error: &serde_json::Error) -> Self {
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

    /// Describes what would have been valid in the place of the error.
    fn expected(self) -> &'static str {
        match self {
            Self::UnclosedArray => "`]`",
            Self::UnclosedObject => "`}`",
            Self::UnclosedString | Self::ControlCharacter => "`\"`",
            Self::InvalidEscape => "an escape such as `\\n` or `\\\\`",
            Self::UnquotedKey => "a name in double quotes",
            Self::InvalidLiteral | Self::InvalidValue => "a value",
            Self::TrailingCharacters => "the end of the file",
            Self::MissingColon => "`:`",
            Self::MissingCommaInArray => "`,` or `]`",
            Self::MissingCommaInObject => "`,` or `}`",
        }
    }

    /// Checks whether `serde_json` has read a complete value or name right before the error.
    fn follows_value(self) -> bool {
        matches!(
            self,
            Self::TrailingCharacters
                | Self::MissingColon
                | Self::MissingCommaInArray
                | Self::MissingCommaInObject
        )
    }
}

/// Returns the span of the text at which `serde_json` has stopped, after reading up to `read_end`.
fn unexpected_span(text: &str, read_end: usize, kind: JsonErrorKind) -> Span {
    match kind {
        JsonErrorKind::ControlCharacter => Span::new(read_end, read_end + 1),
        JsonErrorKind::InvalidEscape => escape_before(text, read_end),
        // The last byte may already be the delimiter after the word.
        JsonErrorKind::InvalidLiteral
            if read_end > 1 && text[read_end - 1..].starts_with(ends_word) =>
        {
            word_around(text, read_end - 2)
        }
        _ => word_around(text, read_end - 1),
    }
}

/// Returns the help for the `unexpected` text, if it shows what was meant. It quotes no source.
fn help(kind: JsonErrorKind, before: &str, unexpected: &str) -> Option<&'static str> {
    use JsonErrorKind::{
        InvalidEscape, MissingColon, MissingCommaInArray, MissingCommaInObject, UnquotedKey,
    };

    // Without a space, the quote before it was meant to be inside the string.
    let follows_space = before.ends_with(char::is_whitespace);

    Some(match (kind, unexpected.chars().next()?) {
        (_, '}' | ']') if before.trim_end().ends_with(',') => "remove the comma before it",
        (_, '\'') => "use double quotes",
        (_, '/' | '#') => "JSON has no comments; remove it or add a `\"//\"` property",
        (MissingColon, '=') => "write `:` instead of `=`",
        (MissingCommaInObject, '"') | (MissingCommaInArray, '"' | '{' | '[') if follows_space => {
            "add the missing comma after the previous value"
        }
        (UnquotedKey, first) if first.is_alphabetic() => "put the name in double quotes",
        (InvalidEscape, _) => "write `\\\\` for a backslash",
        _ if matches!(unexpected, "True" | "False") => "write `true` or `false` in lowercase",
        _ if matches!(unexpected, "None" | "nil" | "undefined") => "write `null`",
        (_, first) => StrayChar::of(first)?.help,
    })
}

/// Describes unexpected text for a message.
fn describe(unexpected: &str) -> String {
    match unexpected.chars().next() {
        None => "the end of the file".to_owned(),
        Some('\n' | '\r') => "the end of the line".to_owned(),
        Some(c) if c.is_whitespace() || is_unseen(c) => format!("U+{:04X}", u32::from(c)),
        Some(_) => format!("`{}`", spelled(unexpected)),
    }
}

/// Returns the span of the word that contains `offset`, or of the single delimiter or space there.
fn word_around(text: &str, offset: usize) -> Span {
    let (before, rest) = text.split_at(offset);
    if let Some(delimiter) = rest.chars().next()
        && ends_word(delimiter)
    {
        return Span::new(offset, offset + delimiter.len_utf8());
    }

    let start = before.trim_end_matches(|c| !ends_word(c)).len();
    let end = offset + rest.find(ends_word).unwrap_or(rest.len());
    Span::new(start, end)
}

/// Checks whether a word of a JSON text cannot contain this character.
fn ends_word(c: char) -> bool {
    c.is_whitespace() || "{}[]:,\"".contains(c)
}

/// Returns the span of the last backslash before byte `end` and the character after it.
fn escape_before(text: &str, end: usize) -> Span {
    let start = memchr::memrchr(b'\\', &text.as_bytes()[..end]).unwrap_or_default();
    let length: usize = text[start..].chars().take(2).map(char::len_utf8).sum();
    Span::new(start, start + length)
}
