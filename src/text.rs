//! Helpers for the text of messages: lists, articles, numbers, and source on one line.

use crate::quoting::code_list;
use std::borrow::Cow;
use std::cmp::Ordering;
use std::ops::Range;
use std::path::Path;
use std::slice;

/// Maximum number of names that a message lists.
pub(crate) const MAX_LISTED: usize = 12;

/// Maximum number of characters that a message quotes from a value.
const MAX_EXCERPT: usize = 60;

/// Returns a list such as "`a`, `b` and `c`", with the `conjunction` before the last name. If
/// there are too many names, the remaining names are only counted.
pub(crate) fn listed(names: &[impl AsRef<str>], conjunction: &str) -> String {
    listed_with(names, conjunction, quoted)
}

/// Like [`listed`], for Markdown, where a backtick in a name must not end its code.
pub(crate) fn listed_in_markdown(names: &[impl AsRef<str>], conjunction: &str) -> String {
    listed_with(names, conjunction, |names| code_list(names))
}

/// Returns a list in which `join` quotes the names and separates them with commas.
fn listed_with<T>(names: &[T], conjunction: &str, join: fn(&[T]) -> String) -> String {
    match names {
        [] | [_] => join(names),
        [leading @ .., last] if leading.len() <= MAX_LISTED => {
            format!("{} {conjunction} {}", join(leading), join(slice::from_ref(last)))
        }
        _ => {
            let (shown, others) = names.split_at(MAX_LISTED);
            format!("{} {conjunction} {} others", join(shown), others.len())
        }
    }
}

/// Returns "`a`, `b`".
pub(crate) fn quoted(names: &[impl AsRef<str>]) -> String {
    names.iter().map(|name| format!("`{}`", name.as_ref())).collect::<Vec<_>>().join(", ")
}

/// Returns "1 label", "1,024 labels".
pub(crate) fn counted(count: usize, noun: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{} {noun}{plural}", grouped(count))
}

/// Returns the message about an invalid `text`, which is a `noun`: "invalid version `1`: …".
pub(crate) fn invalid(noun: &str, text: &str, reason: &str) -> String {
    match text {
        "" => format!("the {noun} must not be empty"),
        _ => format!("invalid {noun} `{}`: {reason}", shorten_value(text)),
    }
}

/// Returns "in `rule`" for a block type, or "at the top level" for none.
pub(crate) fn in_body(block_type: Option<&str>) -> String {
    match block_type {
        Some(block_type) => format!("in `{block_type}`"),
        None => "at the top level".to_owned(),
    }
}

/// Returns `noun` with its article, such as "a rule" or "an identity".
pub(crate) fn with_article(noun: &str) -> String {
    let article = if noun.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
    format!("{article} {noun}")
}

/// Maximum length of an identifier in bytes.
pub(crate) const MAX_IDENTIFIER: usize = 64;

/// Converts `text` to an identifier in kebab-case, if possible.
pub(crate) fn to_identifier(text: &str) -> Option<String> {
    let mut identifier = String::new();
    let mut previous = '-';
    let mut characters = text.chars().peekable();

    while let Some(character) = characters.next() {
        match character {
            'A'..='Z' => {
                if capital_starts_word(previous, characters.peek().copied()) {
                    identifier.push('-');
                }
                identifier.push(character.to_ascii_lowercase());
            }
            'a'..='z' | '0'..='9' => identifier.push(character),
            '_' | ' ' | '-' | '.' | '/' => {
                if !identifier.is_empty() && !identifier.ends_with('-') {
                    identifier.push('-');
                }
            }
            _ => return None,
        }
        previous = character;
    }

    let identifier = identifier.trim_end_matches('-');
    let is_valid = identifier.starts_with(|c: char| c.is_ascii_lowercase())
        && identifier.len() <= MAX_IDENTIFIER;
    if is_valid { Some(identifier.to_owned()) } else { None }
}

/// Checks whether a capital letter between two characters starts a word.
fn capital_starts_word(previous: char, next: Option<char>) -> bool {
    // The `N` of `VirtualNetwork`, and the `B` of `S3Bucket`.
    if previous.is_ascii_lowercase() || previous.is_ascii_digit() {
        return true;
    }

    // The last of several capitals, such as the second `Q` of `SQSQueue`.
    previous.is_ascii_uppercase() && next.is_some_and(|next| next.is_ascii_lowercase())
}

/// Formats a number with commas between the thousands.
pub(crate) fn grouped(number: usize) -> String {
    let digits = number.to_string();

    let mut grouped = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.char_indices() {
        let remaining_digits = digits.len() - index;
        if index > 0 && remaining_digits.is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

/// The units of sizes, from the largest to the smallest.
pub(crate) const BYTE_UNITS: [(&str, u64); 3] =
    [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];

/// Formats a size in the largest unit that keeps it exact: "8 MiB", "1,000 bytes".
pub(crate) fn byte_size(bytes: u64) -> String {
    match BYTE_UNITS.into_iter().find(|(_, size)| bytes.is_multiple_of(*size)) {
        Some((unit, size)) => format!("{} {unit}", bytes / size),
        None => counted(bytes as usize, "byte"),
    }
}

/// Returns `text` on one line for a message, truncated after about 60 characters.
pub(crate) fn shorten(text: &str) -> String {
    excerpt(&join_lines(text))
}

/// Like [`shorten`], but shows a trailing newline. A heredoc ends with one, which can be all that is wrong with its
/// value.
pub(crate) fn shorten_value(value: &str) -> String {
    let newline = if value.ends_with('\n') { "\\n" } else { "" };
    shorten(value) + newline
}

/// Like [`shorten`], for two texts in one message. If their first difference would be cut off, their common start is
/// left out instead.
pub(crate) fn shorten_pair(first: &str, second: &str) -> [String; 2] {
    /// Number of characters that are kept before the difference.
    const CONTEXT: usize = MAX_EXCERPT / 2;

    let texts = [first, second].map(join_lines);
    let common_length = texts[0].chars().zip(texts[1].chars()).take_while(|(a, b)| a == b).count();
    let is_too_long = texts.iter().any(|text| text.chars().count() > MAX_EXCERPT);
    if !is_too_long || common_length <= CONTEXT {
        return texts.map(|text| excerpt(&text));
    }

    texts.map(|text| {
        let rest: String = text.chars().skip(common_length - CONTEXT).collect();
        format!("…{}", excerpt(&rest))
    })
}

/// Replaces each newline and the whitespace around it with one space. Other spaces stay, since they can be the mistake.
pub(crate) fn join_lines(text: &str) -> String {
    if !text.contains('\n') {
        return text.to_owned();
    }
    text.lines().map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Like [`str::contains`], for a `part` that starts with a rare character. It saves 2% of `rf lint` on Rootform.
pub(crate) fn contains_rare(text: &str, part: &str) -> bool {
    let Some(first_byte) = part.bytes().next() else { return true };
    memchr::memchr(first_byte, text.as_bytes()).is_some_and(|start| text[start..].contains(part))
}

pub(crate) fn with_single_spaces(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns a value for a message, with its whitespace preserved and invisible characters escaped,
/// truncated after about 60 characters.
pub(crate) fn spelled(text: &str) -> String {
    on_one_line(excerpt(text))
}

/// Returns the first [`MAX_EXCERPT`] characters of `text`, without backticks, which would end the quotation.
fn excerpt(text: &str) -> String {
    let Some((limit, next)) = text.char_indices().nth(MAX_EXCERPT) else {
        return text.replace('`', "'");
    };

    // End between words, unless that loses much of the text.
    let start = &text[..limit];
    let whole_words = start.trim_end_matches(|c: char| c.is_alphanumeric() || c == '_');
    let splits_short_word = (next.is_alphanumeric() || next == '_')
        && start.len() - whole_words.len() <= MAX_EXCERPT / 3;
    let shown = if splits_short_word { whole_words } else { start };
    format!("{}…", shown.replace('`', "'"))
}

/// Escapes line breaks and control characters in `text`: names can come from strings, but a message
/// must be on one line.
pub(crate) fn on_one_line(text: String) -> String {
    // Without an early exit, the compiler checks many bytes at a time.
    let is_printable_ascii =
        text.bytes().fold(true, |is_printable, byte| is_printable & (b' '..=b'~').contains(&byte));
    if is_printable_ascii || !text.contains(needs_escape) {
        return text;
    }

    let mut escaped = String::with_capacity(text.len() + 8);
    for character in text.chars() {
        if needs_escape(character) {
            escaped.extend(character.escape_default());
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// Checks whether a character is a control character or a line break.
fn needs_escape(character: char) -> bool {
    character.is_control() || matches!(character, '\u{2028}' | '\u{2029}')
}

/// A set of bytes. A test of one byte is faster than a search in a list.
pub(crate) struct ByteSet([bool; 256]);

impl ByteSet {
    #[inline]
    pub(crate) const fn contains(&self, byte: u8) -> bool {
        self.0[byte as usize]
    }
}

impl FromIterator<u8> for ByteSet {
    #[inline]
    fn from_iter<I: IntoIterator<Item = u8>>(bytes: I) -> Self {
        let mut members = [false; 256];
        for byte in bytes {
            members[usize::from(byte)] = true;
        }
        Self(members)
    }
}

/// Returns the first occurrence of `word` that is not a part of a longer name.
pub(crate) fn find_word(text: &str, word: &str) -> Option<Range<usize>> {
    // Fast path: unlike `match_indices`, this needs no setup.
    if !text.contains(word) {
        return None;
    }

    text.match_indices(word).map(|(start, _)| start..start + word.len()).find(|range| {
        !text[..range.start].ends_with(is_name_part) && !text[range.end..].starts_with(is_name_part)
    })
}

/// The text of a path, for the output and for the values of Terragrunt. Use it in place of [`Path::display`].
pub(crate) trait PathText {
    /// Returns the path with `/` as its separator, which all systems accept.
    fn with_slashes(&self) -> String {
        self.to_slash_lossy().into_owned()
    }

    /// Like [`Self::with_slashes`], but borrows the text if it can.
    fn to_slash_lossy(&self) -> Cow<'_, str>;
}

impl<T: AsRef<Path> + ?Sized> PathText for T {
    fn to_slash_lossy(&self) -> Cow<'_, str> {
        let text = self.as_ref().to_string_lossy();
        if cfg!(windows) { text.replace('\\', "/").into() } else { text }
    }
}

/// Returns the lines of a built-in table without blank lines and comments. Readers panic on a malformed row, so that
/// every test that uses the table fails.
pub(crate) fn table_rows(table: &str) -> impl Iterator<Item = &str> {
    table.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

pub(crate) fn strip_line_break(text: &str) -> &str {
    match text.strip_suffix('\n') {
        Some(line) => line.trim_suffix('\r'),
        None => text,
    }
}

/// Returns the offset after the spaces and tabs at `offset`.
pub(crate) fn skip_blanks(text: &str, offset: usize) -> usize {
    text.len() - text[offset..].trim_start_matches([' ', '\t']).len()
}

/// Checks for a character that a name in HCL can have after its first.
pub(crate) fn is_name_part(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-')
}

/// Like [`is_name_part`], for the names that only allow ASCII. It also takes a byte, with which UTF-8 text can be searched.
#[inline]
pub(crate) fn is_ascii_name_part(c: impl Into<char>) -> bool {
    matches!(c.into(), 'a'..='z' | 'A'..='Z' | '0'..='9' | '_' | '-')
}

/// Like `a.cmp(b)`, for the binary search among names. Their first bytes usually decide, which saves a call.
#[inline]
pub(crate) fn compare_names(a: &str, b: &str) -> Ordering {
    a.as_bytes().first().cmp(&b.as_bytes().first()).then_with(|| a.cmp(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_have_a_word_before_the_last_name() {
        assert_eq!(listed(&[""; 0], "and"), "");
        assert_eq!(listed(&["a"], "and"), "`a`");
        assert_eq!(listed(&["a", "b"], "or"), "`a` or `b`");
        assert_eq!(listed(&["a", "b", "c"], "and"), "`a`, `b` and `c`");
        assert!(listed(&["a"; 15], "or").ends_with("`a`, `a` or 3 others"));
    }

    #[test]
    fn article_before_vowels_is_an() {
        assert_eq!(with_article("endpoint"), "an endpoint");
        assert_eq!(with_article("fact match"), "a fact match");
    }

    #[test]
    fn shortened_text_is_on_one_line() {
        assert_eq!(shorten("a\r\n  `b`\n"), "a 'b'");
        assert_eq!(shorten(&"x".repeat(60)), "x".repeat(60));
        assert_eq!(shorten(&"é".repeat(61)), "é".repeat(60) + "…");
    }

    #[test]
    fn escaped_text_keeps_its_spaces() {
        assert_eq!(spelled(" a\r\n\tb`c` \u{1}"), " a\\r\\n\\tb'c' \\u{1}");
        assert_eq!(spelled(&"é".repeat(61)), "é".repeat(60) + "…");
    }

    #[test]
    fn line_breaks_in_messages_are_escaped() {
        assert_eq!(on_one_line("`\n\ta` — b\u{2028}".into()), "`\\n\\ta` — b\\u{2028}");
    }

    #[test]
    fn thousands_are_separated() {
        let shown = [7, 999, 1000, 12_345, 1_234_567].map(super::grouped);
        assert_eq!(shown, ["7", "999", "1,000", "12,345", "1,234,567"]);
    }

    #[test]
    fn identifiers_are_converted_to_kebab_case() {
        for (text, expected) in [
            ("VirtualNetwork", Some("virtual-network")),
            ("route_table", Some("route-table")),
            ("S3 Bucket", Some("s3-bucket")),
            ("SQSQueue", Some("sqs-queue")),
            ("AWS_Messaging", Some("aws-messaging")),
            ("VPC", Some("vpc")),
            ("a--b-", Some("a-b")),
            ("1a", None),
            ("é", None),
            ("", None),
        ] {
            assert_eq!(to_identifier(text).as_deref(), expected, "{text}");
        }
    }
}
