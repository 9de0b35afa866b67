//! Preparing text for a terminal: escaping invisible and control characters, truncating long texts
//! and wrapping prose.

use crate::syntax::invisible_chars::is_unseen;
use std::borrow::Cow;
use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

/// Width of a tab in cells.
const TAB: usize = 4;
/// Maximum length of a message in characters.
const LONGEST_MESSAGE: usize = 600;
/// Marks omitted text.
pub(super) const ELLIPSIS: char = '…';

/// How a character of a source is displayed.
pub(super) enum Shown {
    /// Unchanged, with this width in cells.
    Itself(usize),
    /// Replaced by this text.
    As(Cow<'static, str>),
}

impl Shown {
    /// Returns the width in cells.
    pub(super) fn width(&self) -> usize {
        match self {
            Self::Itself(width) => *width,
            Self::As(text) => text.width(),
        }
    }
}

/// Returns how `c` is displayed after the character `before`.
///
/// Characters that move the cursor, change colors or change the direction of writing are replaced,
/// and invisible characters are made visible.
#[inline]
pub(super) fn shown(c: char, before: Option<char>) -> Shown {
    if matches!(c, ' '..='~') { Shown::Itself(1) } else { shown_unless_plain(c, before) }
}

fn shown_unless_plain(c: char, before: Option<char>) -> Shown {
    let symbol = |base: u32| {
        char::from_u32(base + c as u32).map_or(Cow::Borrowed("?"), |c| Cow::Owned(c.into()))
    };
    match c {
        '\t' => Shown::Itself(TAB),

        // The symbols for control characters.
        '\0'..='\u{1f}' => Shown::As(symbol(0x2400)),
        '\u{7f}' => Shown::As(Cow::Borrowed("␡")),
        // It joins emoji. After other characters it is made visible.
        '\u{200d}' if before.is_some_and(|b| !b.is_ascii()) => Shown::As(Cow::Borrowed("")),
        c if is_unseen(c) => Shown::As(Cow::Owned(format!("<U+{:04X}>", c as u32))),
        _ => Shown::Itself(c.width().unwrap_or(1)),
    }
}

/// Checks whether each byte of `text` is a character that is displayed as itself in one cell.
pub(super) fn is_plain(text: &str) -> bool {
    text.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}

/// Appends `text` with characters replaced as in [`shown`].
pub(super) fn push(text: &str, out: &mut String) {
    let mut before = None;
    for c in text.chars() {
        match shown(c, before) {
            Shown::Itself(_) => out.push(c),
            Shown::As(text) => out.push_str(&text),
        }
        before = Some(c);
    }
}

/// Returns `text` on one line, with spaces for line breaks and tabs, and truncated if it is very
/// long.
pub(super) fn line(text: &str) -> String {
    if text.len() <= LONGEST_MESSAGE && is_plain(text) {
        return text.to_owned();
    }

    let mut out = String::with_capacity(text.len().min(LONGEST_MESSAGE));
    let end = text.char_indices().nth(LONGEST_MESSAGE).map_or(text.len(), |(at, _)| at);
    let mut words = text[..end].split(['\n', '\t', '\r']).filter(|part| !part.is_empty());
    if let Some(first) = words.next() {
        push(first, &mut out);
    }
    for word in words {
        out.push(' ');
        push(word, &mut out);
    }
    if end < text.len() {
        out.push(ELLIPSIS);
    }
    out
}

/// Returns `text` as in [`line`], wrapped into lines of at most `width` cells. Source in backticks
/// and long words are not broken.
pub(crate) fn wrapped(text: &str, width: usize) -> String {
    let line = line(text);
    let mut out = String::with_capacity(line.len() + 8);
    let mut column = 0;
    for word in words(&line) {
        let cells = word.width();
        if column > 0 && column + 1 + cells > width {
            out.push('\n');
            column = 0;
        } else if column > 0 {
            out.push(' ');
            column += 1;
        }
        out.push_str(word);
        column += cells;
    }
    out
}

/// Splits `line` at spaces outside of backticks.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let mut source = false;
    line.split(move |c| {
        source ^= c == '`';
        c == ' ' && !source
    })
    .filter(|word| !word.is_empty())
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
