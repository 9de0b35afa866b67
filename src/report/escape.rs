//! Preparing text for a terminal: escaping invisible and control characters, truncating long texts
//! and wrapping prose.

use crate::syntax::invisible_chars::is_unseen;
use std::borrow::Cow;
use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

/// Width of a tab in cells.
const TAB_WIDTH: usize = 4;

/// Maximum length of a message in characters.
const LONGEST_MESSAGE: usize = 600;

/// The symbol for omitted text.
pub(super) const ELLIPSIS: char = '…';

/// The first of Unicode's symbols for control characters, `␀`. The others follow in the order of ASCII.
const CONTROL_PICTURES: u32 = 0x2400;

const ZERO_WIDTH_JOINER: char = '\u{200d}';

/// The way in which a character is displayed.
///
/// Characters that move the cursor, change colors or change the direction of writing are replaced, and invisible
/// characters are made visible.
pub(super) enum ShownChar {
    Unchanged { character: char, width: usize },
    Replaced(Cow<'static, str>),
}

impl ShownChar {
    /// Decides how `character` is displayed after the `previous` character.
    #[inline]
    pub(super) fn new(character: char, previous: Option<char>) -> Self {
        if matches!(character, ' '..='~') {
            return Self::Unchanged { character, width: 1 };
        }
        Self::for_special(character, previous)
    }

    fn for_special(character: char, previous: Option<char>) -> Self {
        let code = u32::from(character);
        match character {
            '\t' => Self::Unchanged { character, width: TAB_WIDTH },
            '\0'..='\u{1f}' => {
                let symbol = char::from_u32(CONTROL_PICTURES + code).unwrap_or('?');
                Self::Replaced(symbol.to_string().into())
            }
            '\u{7f}' => Self::Replaced("␡".into()),
            // It joins emoji. After other characters it is made visible.
            ZERO_WIDTH_JOINER if previous.is_some_and(|previous| !previous.is_ascii()) => {
                Self::Replaced("".into())
            }
            _ if is_unseen(character) => Self::Replaced(format!("<U+{code:04X}>").into()),
            _ => Self::Unchanged { character, width: character.width().unwrap_or(1) },
        }
    }

    /// Returns the width in cells.
    pub(super) fn width(&self) -> usize {
        match self {
            Self::Unchanged { width, .. } => *width,
            Self::Replaced(text) => text.width(),
        }
    }

    #[inline]
    pub(super) fn push_to(&self, out: &mut String) {
        match self {
            Self::Unchanged { character, .. } => out.push(*character),
            Self::Replaced(text) => out.push_str(text),
        }
    }
}

/// Checks whether each byte of `text` is a character that is displayed as itself in one cell.
pub(super) fn is_plain(text: &str) -> bool {
    text.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}

/// Appends `text` with each character as a [`ShownChar`].
pub(super) fn push(text: &str, out: &mut String) {
    let mut previous = None;
    for character in text.chars() {
        ShownChar::new(character, previous).push_to(out);
        previous = Some(character);
    }
}

/// Returns `text` on one line, with spaces for line breaks and tabs, and truncated if it is very
/// long.
pub(super) fn line(text: &str) -> String {
    if text.len() <= LONGEST_MESSAGE && is_plain(text) {
        return text.to_owned();
    }

    let kept = match text.char_indices().nth(LONGEST_MESSAGE) {
        Some((end, _)) => &text[..end],
        None => text,
    };

    let mut out = String::with_capacity(text.len().min(LONGEST_MESSAGE));
    let parts = kept.split(['\n', '\t', '\r']).filter(|part| !part.is_empty());
    for (number, part) in parts.enumerate() {
        if number > 0 {
            out.push(' ');
        }
        push(part, &mut out);
    }

    if kept.len() < text.len() {
        out.push(ELLIPSIS);
    }
    out
}

/// Returns `text` as in [`line()`], wrapped into lines of at most `width` cells. Source in backticks
/// and long words are not broken.
pub(crate) fn wrapped(text: &str, width: usize) -> String {
    let line = line(text);

    let mut out = String::with_capacity(line.len() + 8);
    let mut column = 0;
    for word in words(&line) {
        let word_width = word.width();
        if column > 0 && column + 1 + word_width > width {
            out.push('\n');
            column = 0;
        } else if column > 0 {
            out.push(' ');
            column += 1;
        }
        out.push_str(word);
        column += word_width;
    }
    out
}

/// Splits `line` at spaces outside of backticks.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let mut is_in_backticks = false;
    let is_separator = move |character| {
        is_in_backticks ^= character == '`';
        character == ' ' && !is_in_backticks
    };
    line.split(is_separator).filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(line("a\u{1b}[31mb\u{9b}c\u{202e}d\u{7f}"), "a␛[31mb<U+009B>c<U+202E>d␡");
        assert_eq!(line("two\r\nlines\tand a tab"), "two lines and a tab");
    }

    #[test]
    fn joiners_are_shown_outside_emoji() {
        assert_eq!(line("a\u{200d}b"), "a<U+200D>b");
        assert_eq!(line("👩\u{200d}💻"), "👩💻");
    }

    #[test]
    fn long_messages_are_truncated() {
        assert_eq!(line(&"é".repeat(10_000)).chars().count(), LONGEST_MESSAGE + 1);
    }

    #[test]
    fn wrapping_does_not_split_source_code() {
        assert_eq!(wrapped("write `a = b` here", 9), "write\n`a = b`\nhere");
        assert_eq!(wrapped("abcdefghij k", 4), "abcdefghij\nk");
        assert_eq!(wrapped("", 4), "");
    }
}
