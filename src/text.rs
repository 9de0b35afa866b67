//! Helpers for the text of messages: lists, articles, numbers, and source on one line.

use std::cmp::Ordering;

/// Maximum number of names that a message lists.
const MAX_LISTED: usize = 12;

/// Returns a list such as "`a`, `b` and `c`", where `last` is the word before the last name. If
/// there are too many names, the remaining ones are only counted.
pub fn listed(names: &[impl AsRef<str>], last: &str) -> String {
    match names {
        [start @ .., end] if (1..=MAX_LISTED).contains(&start.len()) => {
            format!("{} {last} `{}`", quoted(start), end.as_ref())
        }
        [] | [_] => quoted(names),
        _ => format!("{} {last} {} others", quoted(&names[..MAX_LISTED]), names.len() - MAX_LISTED),
    }
}

/// Returns "`a`, `b`".
pub fn quoted(names: &[impl AsRef<str>]) -> String {
    names.iter().map(|name| format!("`{}`", name.as_ref())).collect::<Vec<_>>().join(", ")
}

/// Returns "1 label", "1,024 labels".
pub fn counted(count: usize, noun: &str) -> String {
    format!("{} {noun}{}", grouped(count), if count == 1 { "" } else { "s" })
}

/// Returns the message about an invalid `text`, which is a `noun`: "invalid version `1`: …".
pub fn invalid(noun: &str, text: &str, reason: &str) -> String {
    match text {
        "" => format!("the {noun} must not be empty"),
        _ => format!("invalid {noun} `{}`: {reason}", shorten(text)),
    }
}

/// Returns "in `rule`" for a block type, or "at the top level" for none.
pub fn in_body(block_type: Option<&str>) -> String {
    block_type.map_or("at the top level".to_owned(), |block_type| format!("in `{block_type}`"))
}

/// Returns `noun` with its article, such as "a rule" or "an identity".
pub fn with_article(noun: &str) -> String {
    let article = if noun.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
    format!("{article} {noun}")
}

/// Maximum length of an identifier in bytes.
pub const MAX_IDENTIFIER: usize = 64;

/// Converts `text` to an identifier in kebab-case, if possible.
pub fn to_identifier(text: &str) -> Option<String> {
    let mut out = String::new();
    let mut before = '-';
    let mut chars = text.chars().peekable();
    while let Some(written) = chars.next() {
        let c = match written {
            'A'..='Z' => {
                // A word begins after a lowercase letter or digit, and at the last of several
                // capitals.
                let begins = chars.peek().is_some_and(char::is_ascii_lowercase);
                let after = before.is_ascii_lowercase() || before.is_ascii_digit();
                if after || (before.is_ascii_uppercase() && begins) {
                    out.push('-');
                }
                written.to_ascii_lowercase()
            }
            'a'..='z' | '0'..='9' => written,
            '_' | ' ' | '-' | '.' | '/' => '-',
            _ => return None,
        };
        if c != '-' || !(out.is_empty() || out.ends_with('-')) {
            out.push(c);
        }
        before = if c == '-' { '-' } else { written };
    }
    let out = out.trim_end_matches('-').to_owned();
    (out.starts_with(|c: char| c.is_ascii_lowercase()) && out.len() <= MAX_IDENTIFIER)
        .then_some(out)
}

/// Formats a number with commas between the thousands.
pub fn grouped(number: usize) -> String {
    let digits = number.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (at, digit) in digits.char_indices() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// Returns `text` on one line for a message, truncated after about 60 characters.
pub fn shorten(text: &str) -> String {
    excerpt(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Returns a value for a message, with its whitespace preserved and invisible characters escaped,
/// truncated after about 60 characters.
pub fn spelled(text: &str) -> String {
    on_one_line(excerpt(text))
}

/// Returns at most 60 characters of `text`, without backticks, which would end the quotation.
fn excerpt(text: &str) -> String {
    let mut out = String::new();
    for (n, c) in text.chars().enumerate() {
        if n == 60 {
            out.push('…');
            break;
        }
        out.push(if c == '`' { '\'' } else { c });
    }
    out
}

/// Escapes line breaks and control characters in `text`: names can come from strings, but a message
/// must be on one line.
pub fn on_one_line(text: String) -> String {
    // Without an early exit, the compiler checks many bytes at a time.
    let is_plain = text.bytes().fold(true, |all, byte| all & (b' '..=b'~').contains(&byte));
    if is_plain || !text.contains(leaves_line) {
        return text;
    }
    let mut out = String::with_capacity(text.len() + 8);
    for c in text.chars() {
        if leaves_line(c) { out.extend(c.escape_default()) } else { out.push(c) }
    }
    out
}

/// Checks whether a character is a control character or a line break.
fn leaves_line(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}' | '\u{2029}')
}

/// Like [`str::contains`], but faster if the first character of `part` is rare.
pub(crate) fn contains_rare(text: &str, part: &str) -> bool {
    let start = part.bytes().next().map_or(Some(0), |first| memchr::memchr(first, text.as_bytes()));
    start.is_some_and(|start| text[start..].contains(part))
}

/// Like [`str::contains`], but faster for a text of the size of a file.
pub(crate) fn file_contains(text: &str, part: &str) -> bool {
    // Setting up the faster search takes as long as searching 2 KB without it.
    if text.len() < 2048 {
        return text.contains(part);
    }
    memchr::memmem::find(text.as_bytes(), part.as_bytes()).is_some()
}

/// Like [`str::cmp`], but faster for names, most of which differ in their first letters.
#[inline]
pub(crate) fn compare_names(a: &str, b: &str) -> Ordering {
    a.as_bytes().first().cmp(&b.as_bytes().first()).then_with(|| a.cmp(b))
}

/// Returns the first occurrence of `word` that is not a part of a longer name.
pub(crate) fn find_word(text: &str, word: &str) -> Option<std::ops::Range<usize>> {
    let is_name_part = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let mut ranges = text.match_indices(word).map(|(start, _)| start..start + word.len());
    ranges.find(|range| {
        !text[..range.start].ends_with(is_name_part) && !text[range.end..].starts_with(is_name_part)
    })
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
    fn search_for_rare_text_agrees_with_the_standard_library() {
        let texts = ["", "<", "<<", "a < b <<", "< <", "é", "èé", "è"];
        for text in texts {
            for part in texts {
                assert_eq!(contains_rare(text, part), text.contains(part), "{part} in {text}");
            }
        }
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
        for (text, made) in [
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
            assert_eq!(to_identifier(text).as_deref(), made, "{text}");
        }
    }
}
