//! Recognizes strings whose quotes are missing, wrong, or unbalanced, so that they can be redacted.
//!
//! ```hcl
//! password    = hunter2                     # parses, as an undefined name
//! url         = postgres://app:hunter2@db   # `//` starts a comment
//! private_key = "-----BEGIN KEY-----        # the next lines are read as code
//! ```
//!
//! Tokens don't show where such a value ends, so this module works on lines and errs toward including too much.

use super::lexer::lex;
use super::literal::span_of;
use super::named_values::{may_reveal_value, value_at_start};
use super::token::{Token, TokenKind};
use super::validator::check_value;
use crate::span::Span;
use crate::text::is_name_part;
use foldhash::HashSet;

/// The characters that people put around a string.
pub(crate) const QUOTES: [char; 10] = ['"', '\'', '`', '“', '”', '„', '‘', '’', '«', '»'];

const BLANKS: [char; 2] = [' ', '\t'];

/// The words that have a meaning of their own, including the names of types.
pub(super) const KEYWORDS: [&str; 13] = [
    "true", "false", "null", "for", "in", "if", "else", "endif", "endfor", "string", "number",
    "bool", "any",
];

/// Maximum length of a line that is lexed. A minified file would otherwise be lexed once for each of its values.
const MAX_LINE_LENGTH: usize = 4096;

/// Returns the names that the `for` expressions in `tokens` declare.
pub(crate) fn loop_variables<'t>(tokens: &[Token], text: &'t str) -> HashSet<&'t str> {
    let mut names = HashSet::default();
    for [keyword, first, separator, second] in tokens.array_windows() {
        if keyword.kind == TokenKind::Identifier && keyword.text(text) == "for" {
            names.insert(first.text(text));
            names.extend((separator.kind == TokenKind::Comma).then(|| second.text(text)));
        }
    }
    names
}

/// Returns the words in a value that aren't keywords, keys, loop variables, or part of a reference or call.
pub(crate) fn lone_words(value: &[Token], text: &str) -> Vec<Token> {
    use TokenKind::{
        Dot, DoubleColon, Equal, Identifier, OpenBracket, OpenInterpolation, OpenParen, QuotedText,
    };

    let kind_at = |position: usize| value.get(position).map(|token| token.kind);
    let mut words = Vec::new();
    for (position, token) in value.iter().enumerate() {
        let previous = position.checked_sub(1).and_then(kind_at);

        // `"${NAME}"` is a variable in some languages, whereas `"ab${cd}"` may be a password.
        let is_wrapped = previous == Some(OpenInterpolation)
            && position.checked_sub(2).and_then(kind_at) != Some(QuotedText)
            && kind_at(position + 2) != Some(QuotedText);

        let is_alone = token.kind == Identifier
            && !is_wrapped
            && !matches!(previous, Some(Dot | DoubleColon))
            && !matches!(
                kind_at(position + 1),
                Some(Dot | DoubleColon | Equal | OpenBracket | OpenParen)
            );
        if is_alone && !KEYWORDS.contains(&token.text(text)) {
            words.push(*token);
        }
    }

    if !words.is_empty() {
        let declared = loop_variables(value, text);
        words.retain(|word| !declared.contains(word.text(text)));
    }
    words
}

/// Extends a value over a comment that may be the rest of it, as in `password = abc#def`.
pub(crate) fn with_attached_comment(text: &str, value: Span) -> Span {
    let Some((before, rest)) = text.split_at_checked(value.end as usize) else { return value };

    // The formatter puts a space before the comment.
    let comment =
        if before.ends_with(is_name_part) { rest.trim_start_matches(BLANKS) } else { rest };
    match comment.strip_prefix('#').or_else(|| comment.strip_prefix("//")) {
        Some(content) if !content.starts_with(char::is_whitespace) => {
            Span { end: value.end + first_line(rest).len() as u32, ..value }
        }
        _ => value,
    }
}

/// Extends each of the sorted `values` in a `text` with syntax errors over everything that may belong to it.
pub(crate) fn add_possible_rests(text: &str, values: &mut [Span]) {
    let mut covered = 0;
    for value in values {
        // In a minified file, one value takes the rest of the line. Reading it again for each value would be quadratic.
        if value.end as usize + MAX_LINE_LENGTH < covered {
            continue;
        }

        let length = revealing_length(&text[value.start as usize..]).unwrap_or(0);
        value.end = value.end.max(value.start + length as u32);
        covered = covered.max(value.end as usize);
    }
}

/// Returns everything that may be the value of a name that `is_wanted` accepts, in a `text` with syntax errors.
/// Values that only consist of references are omitted.
pub(crate) fn possible_values(text: &str, is_wanted: &dyn Fn(&str) -> bool) -> Vec<Span> {
    let mut spans = Vec::new();
    let mut offset = 0;

    while let Some(distance) = text[offset..].find(is_name_part) {
        let (before, rest) = text.split_at(offset + distance);
        let (name, after) = rest.split_at(rest.find(|c| !is_name_part(c)).unwrap_or(rest.len()));
        offset = text.len() - after.len();

        if is_start_of_item(before)
            && is_wanted(name)
            && let Some(value) = strip_separator(after)
            && let Some(length) = revealing_length(value)
        {
            let start = text.len() - value.len();
            offset = start + length;
            spans.push(Span::new(start, offset));
        }
    }
    spans
}

/// Checks whether an attribute or a key can start after the text `before` it.
fn is_start_of_item(before: &str) -> bool {
    let code = before.trim_end_matches(QUOTES).trim_end_matches(BLANKS);
    code.is_empty() || code.ends_with(['\n', '{', ',', ';', '\u{feff}']) || code.ends_with("export")
}

/// Returns the text from the value on, given the text after its name.
fn strip_separator(after_name: &str) -> Option<&str> {
    let rest = after_name.trim_start_matches(QUOTES).trim_start_matches(BLANKS);
    if rest.starts_with(['=', ':']) {
        // The value may start on the next line, unless it's missing.
        let value = rest.trim_start_matches(['=', ':', '>']);
        let is_missing =
            first_line(value).is_empty() && starts_item(first_line(value.trim_start()));
        return (!is_missing).then(|| value.trim_start());
    }

    // `password "abc"` and `password abc` lack their `=`, whereas `secret "name" {` is a block.
    let opens_block = || {
        let mut line = rest.char_indices().take(MAX_LINE_LENGTH).take_while(|(_, c)| *c != '\n');
        line.any(|(offset, c)| c == '{' && !rest[..offset].ends_with(['$', '%']))
    };
    let is_unquoted = after_name.starts_with(BLANKS)
        && !rest.starts_with(['\r', '\n', ',', ')', ']', '}', '?'])
        && !rest.starts_with("# ");
    ((rest.starts_with(QUOTES) || is_unquoted) && !opens_block()).then_some(rest)
}

/// Returns the length of the value at the start of `text`, unless it can't reveal anything.
fn revealing_length(text: &str) -> Option<usize> {
    let line = first_line(text);
    if line.len() > MAX_LINE_LENGTH {
        return Some(length_before_next_item(text));
    }

    let tokens = lex(line);
    let value = value_at_start(&tokens);
    if is_complete(value, line) {
        return may_reveal_value(value, line).then(|| span_of(value).end as usize);
    }

    // `${var.a}`, `var.a +`, or a bracket that continues a value on the next line.
    let is_code = line.starts_with("${")
        || tokens.last().is_some_and(|last| last.kind.opens())
        || tokens
            .get(1)
            .is_some_and(|second| matches!(second.kind, TokenKind::Dot | TokenKind::OpenParen));
    if line.is_empty() || line == "}" || (is_code && !may_reveal_value(&tokens, line)) {
        return None;
    }
    Some(length_before_next_item(text))
}

/// Checks whether the `value` at the start of a `line` is valid, and ends where its author meant it to.
fn is_complete(value: &[Token], line: &str) -> bool {
    let Some(last) = value.last() else { return false };

    // `12,34` and `12#34` may be one password.
    let rest = line[last.span.end as usize..].trim_start_matches([',', '}']);
    let is_separated = last.kind.closes_group() || rest.is_empty() || rest.starts_with(BLANKS);

    is_separated
        && lone_words(value, line).is_empty()
        && check_value(line, value, &mut ()).is_empty()
}

/// Returns the length of the first line of `text` and the lines that may continue it.
fn length_before_next_item(text: &str) -> usize {
    let string_end = end_of_multiline_string(text).unwrap_or(0);
    let mut length = 0;
    let mut line_start = 0;

    for line in text.split_inclusive('\n') {
        let code = line.trim();
        if line_start > string_end && starts_item(code) {
            break;
        }

        // Blank lines, comments, and closing brackets are only included if more of the value follows them.
        let is_neutral = code.trim_matches([')', ']', '}', ',']).is_empty()
            || code.starts_with("# ")
            || code.starts_with("// ");
        if line_start == 0 || !is_neutral {
            length = line_start + line.trim_end_matches(['\r', '\n']).len();
        }
        line_start += line.len();
    }
    length
}

/// Returns the offset of the quote that closes a string left open in the first line of `text`, if it ends a later line.
pub(crate) fn end_of_multiline_string(text: &str) -> Option<usize> {
    let line = first_line(text);
    if line.matches('"').count().is_multiple_of(2) {
        return None;
    }

    let quote = line.len() + text[line.len()..].find('"')?;
    matches!(first_line(&text[quote + 1..]), "" | ",").then_some(quote)
}

/// Checks whether a line without its indentation clearly starts an attribute or a block.
fn starts_item(line: &str) -> bool {
    let rest = line.trim_start_matches(|c| is_name_part(c) || c == '.');
    if rest == line {
        return false;
    }

    // The last line of a key can end in `=`, which is base64 padding.
    match rest.strip_prefix('=') {
        Some(value) => value.contains(char::is_alphanumeric),
        None => rest.trim_start().starts_with('=') || rest.ends_with(" {") || rest.ends_with(" {}"),
    }
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default().trim_end()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values_of_key(text: &str) -> Vec<&str> {
        possible_values(text, &|name| name == "key")
            .iter()
            .map(|span| &text[span.range()])
            .collect()
    }

    #[test]
    fn misquoted_value_extends_to_the_next_item() {
        for (text, value) in [
            ("key = 'a, b' # c\nd = 1\n", "'a, b' # c"),
            ("key = \"a\nb/c\nd=\"\n\n# note\ne = 1\n", "\"a\nb/c\nd=\""),
            ("a {\n  key = #b\n}\n\nc \"d\" {\n", "#b"),
            ("key =\n  a\n  b\nc=1\n", "a\n  b"),
            ("key \"a\"\n", "\"a\""),
            ("{'key': 'a'}", "'a'}"),
        ] {
            assert_eq!(values_of_key(text), [value]);
        }
    }

    #[test]
    fn valid_value_ends_with_its_quote() {
        assert_eq!(values_of_key("key = \"a\" # note\nb 1\n"), ["\"a\""]);
        assert_eq!(values_of_key("a = { b = \"c, key = \"d\" }\n"), ["\"d\""]);
    }

    #[test]
    fn references_types_and_blocks_reveal_nothing() {
        for text in [
            "key = vars.a\nb 1",
            "key = var.a ? : var.b",
            "key = string",
            "key = ${var.a}",
            "key \"a\" {",
            "key =\nb = 1",
        ] {
            assert_eq!(values_of_key(text), [""; 0], "{text}");
        }
    }

    #[test]
    fn the_rests_of_all_values_in_a_long_line_are_covered() {
        let text = "sensitive(abc,rest), ".repeat(2000);
        let spans_of = |word| {
            text.match_indices(word).map(|(start, word)| Span::new(start, start + word.len()))
        };

        let mut values: Vec<Span> = spans_of("abc").collect();
        add_possible_rests(&text, &mut values);

        for rest in spans_of("rest") {
            assert!(
                values.iter().any(|value| value.start <= rest.start && rest.end <= value.end),
                "{rest:?}"
            );
        }
    }
}
