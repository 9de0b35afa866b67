//! Finds the passwords and tokens inside strings, heredocs, and comments: in URLs, and after `NAME=` or `name:`.
//!
//! ```hcl
//! database = "postgres://app:hunter2@${var.host}/main"
//! #                          ^^^^^^^
//! source = "git::https://0123456789abcdef0123@example.com/network.git"
//! #                      ^^^^^^^^^^^^^^^^^^^^
//! env = ["POSTGRES_PASSWORD=hunter2"]
//! #                         ^^^^^^^
//! command = "docker run -e DB_PASSWORD='hunter2' app"
//! #                                     ^^^^^^^
//! values = "password: hunter2"
//! #                   ^^^^^^^
//! ```

use super::lexer::lex;
use super::secret_names::{
    SECRET_STEMS, has_ending_of_secret, is_name_of_pair, is_named_like_secret,
};
use super::token::{Token, TokenKind};
use crate::diagnostic::HIDDEN;
use crate::diagnostic::edit::{Edit, apply};
use crate::span::{Span, merged};
use crate::text::is_ascii_name_part;
use regex::bytes::{Match, Regex};
use std::cell::LazyCell;
use std::iter;
use std::sync::LazyLock;

/// Minimum length of a user that is taken for a token.
const MIN_TOKEN_LENGTH: usize = 20;

/// The schemes of Azure's storage, which has a container's name where other URLs have the user.
const SCHEMES_WITHOUT_USER: [&[u8]; 4] = [b"abfs", b"abfss", b"wasb", b"wasbs"];

/// The parts that something fills in later: `${var.a}`, `${{ secrets.A }}`, `{{ .a }}`, `$A`, `$(A)`, `<a>`, the verbs of
/// `format`, and the gaps in a partly known string.
const PLACEHOLDER: &str = r"\${0,2}\{\{[^}\n]*\}\}|\$?\$\{[^}\n]*\}|\$[A-Z_]+\b|\$\(\w+\)|<[\w-]+>|%(?:\[\d+\])?[sv]|[\x00-\x08]";

/// The values that are settings, even under a secret's name.
const KEYWORDS: [&str; 3] = ["false", "null", "true"];

/// What surrounds an assignment, which decides where its value ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Surroundings {
    /// Any `"` without a backslash ends the string.
    QuotedString,
    /// A heredoc, or the value of a string.
    Text,
    Comment,
    Code,
}

/// Returns the literal parts of the credentials in the value of a string.
pub(crate) fn credentials_in(value: &str) -> Vec<Span> {
    // Fast path: this runs for every string that is evaluated.
    if memchr::memchr3(b'@', b'=', b':', value.as_bytes()).is_none() {
        return Vec::new();
    }

    let mut spans = credentials_in_urls(value);
    spans.extend(assigned_credentials(value, secret_assignments(value), &|_| Surroundings::Text));
    spans
}

/// Returns an author's `text`, like an `error_message`, in the form in which a diagnostic can quote it.
pub(crate) fn without_credentials(text: &str) -> String {
    let spans = merged(credentials_in(text));
    let edits: Vec<_> = spans.into_iter().map(|span| Edit::replace(span, HIDDEN)).collect();
    apply(text, &edits).unwrap_or_else(|| HIDDEN.to_owned())
}

/// Like [`credentials_in`], for the `text` of a whole file. Also returns the [quotations beside](quotations_beside) them,
/// and beside the `other_secrets` in the file.
pub(crate) fn credentials_in_file(text: &str, other_secrets: &[Span]) -> Vec<Span> {
    let tokens = LazyCell::new(|| lex(text));
    let surroundings = |offset: usize| {
        let index = tokens.partition_point(|token| token.span.end as usize <= offset);
        match tokens.get(index).map(|token| token.kind) {
            Some(TokenKind::QuotedText) => Surroundings::QuotedString,
            Some(TokenKind::HeredocText) => Surroundings::Text,
            Some(TokenKind::LineComment | TokenKind::BlockComment) => Surroundings::Comment,
            _ => Surroundings::Code,
        }
    };

    let assignments: Vec<usize> = secret_assignments(text).collect();
    let mut spans = credentials_in_urls(text);
    spans.extend(assigned_credentials(text, assignments.iter().copied(), &surroundings));

    let ends = spans.iter().chain(other_secrets).map(|secret| secret.end);
    let offsets = ends.chain(assignments.iter().map(|&separator| separator as u32)).collect();
    spans.extend(quotations_beside(text, offsets, &|| &tokens));
    spans
}

/// Returns the quoted texts in the comments that share a line with one of the `offsets` of secrets or their names. People
/// keep the former value there: `password = var.password # was "hunter2"`.
fn quotations_beside<'t>(
    text: &str,
    mut offsets: Vec<u32>,
    tokens: &dyn Fn() -> &'t [Token],
) -> Vec<Span> {
    static QUOTATION: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r#"(?-u)"((?:\\.|[^"\\\n])+)"|\B'([^'\n]+)'\B"#).expect("a valid pattern")
    });

    offsets.sort_unstable();
    let mut spans = Vec::new();
    let mut line_end = 0;
    for offset in offsets {
        if offset < line_end {
            continue;
        }
        let rest = text[offset as usize..].lines().next().unwrap_or_default();
        line_end = offset + rest.len() as u32;

        // Fast path: skip lexing unless a quote follows what may start a comment.
        if !rest.split_once(['#', '/']).is_some_and(|(_, after)| after.contains(['"', '\''])) {
            continue;
        }

        let tokens = tokens();
        let first = tokens.partition_point(|token| token.span.start < offset);
        let on_line = tokens[first..].iter().take_while(|token| token.span.start < line_end);
        for Token { span, .. } in on_line.filter(|token| token.kind.is_comment()) {
            let quotations = QUOTATION.captures_iter(text[span.range()].as_bytes());
            let contents = quotations.filter_map(|found| found.get(1).or(found.get(2)));
            spans.extend(contents.map(|it| Span::from(it.range()).shifted(span.start)));
        }
    }
    spans
}

/// Returns the offset of each `=` or `:` that follows a secret's name, or the `value` of a pair with such a name.
fn secret_assignments(text: &str) -> impl Iterator<Item = usize> {
    separators_after_stems(text).filter(|&separator| {
        let (before, rest) = text.split_at(separator);
        let before = match rest.as_bytes() {
            // `token==other` is a comparison, and `token => value` is part of a loop.
            [b'=', b'=' | b'>', ..] => return false,
            [b'=', ..] => before.trim_ascii_end().trim_suffix('"'),
            // JSON has `"password":`, and YAML has `password: `. An ARN's `secret:db` is neither.
            _ if let Some(name) = before_closing_quote(before) => name,
            [_, b' ' | b'\t', ..] => before,
            _ => return false,
        };

        // In `checkov:skip=CKV_SECRET_6: "reason"`, the name is itself a value.
        let is_key =
            || rest.starts_with('=') || !before.trim_suffix(name_at_end(before)).ends_with('=');
        (has_ending_of_secret(before) && is_named_like_secret(name_at_end(before)) && is_key())
            || before.strip_suffix("value").is_some_and(ends_with_name_of_pair)
    })
}

/// Returns the offset of the next `=` or `:` after each of the [`SECRET_STEMS`]. A JSON template has thousands of separators,
/// and few such words.
fn separators_after_stems(text: &str) -> impl Iterator<Item = usize> {
    static STEM: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(&SECRET_STEMS.join("|")).expect("a valid pattern"));

    // A case-insensitive pattern would be much slower than this copy.
    let lowercase = text.as_bytes().to_ascii_lowercase();
    let mut offset = 0;
    iter::from_fn(move || {
        let stem_end = STEM.find_at(&lowercase, offset)?.end();
        offset = stem_end + memchr::memchr2(b'=', b':', &lowercase[stem_end..])?;
        Some(offset)
    })
}

/// Checks whether a `text` in YAML or JSON ends with an entry like `name: DB_PASSWORD`.
fn ends_with_name_of_pair(text: &str) -> bool {
    let is_filler = |c: char| c.is_ascii_whitespace() || matches!(c, '"' | '\'' | '\\' | ',');

    let entry = text.trim_end_matches(is_filler).trim_suffix("\\n").trim_end_matches(is_filler);
    let name = name_at_end(entry);
    let key = entry.trim_suffix(name).trim_end_matches(is_filler).strip_suffix(':');
    entry.len() < text.len()
        && is_named_like_secret(name)
        && key.is_some_and(|key| is_name_of_pair(name_at_end(key.trim_end_matches(is_filler))))
}

/// Returns a `text` without the quote that it ends with, which may be escaped.
fn before_closing_quote(text: &str) -> Option<&str> {
    let text = text.trim_ascii_end();
    let is_quote = matches!(text.as_bytes().last(), Some(b'"' | b'\''));
    is_quote.then(|| text[..text.len() - 1].trim_end_matches('\\'))
}

fn name_at_end(text: &str) -> &str {
    let is_in_name = |byte: &u8| is_ascii_name_part(*byte) || *byte == b'.';
    &text[text.len() - text.bytes().rev().take_while(is_in_name).count()..]
}

/// Returns the literal parts of the values after the separators of [`secret_assignments`].
fn assigned_credentials(
    text: &str,
    assignments: impl Iterator<Item = usize>,
    surroundings: &dyn Fn(usize) -> Surroundings,
) -> Vec<Span> {
    let mut spans = Vec::new();
    let mut searched_end = 0;
    let mut line_end = 0;
    for separator in assignments {
        if separator < searched_end {
            continue;
        }

        let before = &text[..separator];
        let is_colon = text.as_bytes()[separator] == b':';
        let separator =
            separator + if is_colon { anchor_length(&text[separator + 1..]) } else { 0 };
        let rest = &text[separator + 1..];

        let lines = if is_colon { block_scalar(before, rest) } else { Vec::new() };
        if !lines.is_empty() && surroundings(separator) == Surroundings::Text {
            searched_end = separator + 1 + lines[lines.len() - 1].end as usize;
            let parts = lines.into_iter().flat_map(|line| literal_parts(rest, line));
            spans.extend(parts.map(|part| part.shifted(separator as u32 + 1)));
            continue;
        }

        // JSON can have thousands of secrets on one line, so its end is only searched once.
        if separator >= line_end {
            line_end = separator + 1 + rest.lines().next().map_or(0, str::len);
        }
        let rest = &text[separator + 1..line_end];

        let value = if is_colon {
            value_after_colon(rest, || surroundings(separator))
        } else if starts_field(before) && !rest.starts_with('\'') && !rest.starts_with("\\\"") {
            field_value(rest)
        } else {
            word_value(rest, before.ends_with([' ', '\t']), || surroundings(separator))
        };
        let Some(value) = value else { continue };
        searched_end = separator + 1 + value.end as usize;

        // In `TOKEN=${var.token} ./deploy.sh`, a command follows the value.
        let parts = literal_parts(rest, value)
            .into_iter()
            .take_while(|part| !rest[part.range()].starts_with(' '));
        let mut parts: Vec<Span> = parts.chain(strings_in_interpolations(rest, value)).collect();
        parts.sort_unstable();
        spans.extend(parts.into_iter().map(|part| part.shifted(separator as u32 + 1)));
    }
    spans
}

/// Returns the length of the YAML anchor in ` &pw hunter2`, with the space before it, or 0 if no value follows one.
fn anchor_length(rest: &str) -> usize {
    let Some(anchor) = rest.trim_start_matches(' ').strip_prefix('&') else { return 0 };
    let after = anchor.trim_start_matches(|c| u8::try_from(c).is_ok_and(is_ascii_name_part));

    let has_value =
        after.starts_with(' ') && !after.trim_start_matches(' ').starts_with(['#', '\r', '\n']);
    if has_value { rest.len() - after.len() } else { 0 }
}

/// Checks whether the name at the end of a text starts a string, or follows `?`, `&`, or `;`.
fn starts_field(text: &str) -> bool {
    let name = name_at_end(text);
    let before = &text[..text.len() - name.len()];
    !name.is_empty()
        && (before.is_empty() || before.ends_with(['"', '?', '&', ';']) || before.ends_with("; "))
}

/// Returns the value that starts the `rest` of a line in an environment variable, a query string, or a connection string.
fn field_value(rest: &str) -> Option<Span> {
    // A value can contain `;` and `&`, so only the next assignment ends it.
    static VALUE: LazyLock<Regex> = LazyLock::new(|| {
        let value = format!(r#"(?:{PLACEHOLDER}|\\.|[^"\n])*?"#);
        let pattern = format!(r#"(?-u)^(?<value>{value})(?:[;&][\w. -]+=|;?(?:"|$))"#);
        Regex::new(&pattern).expect("a valid pattern")
    });

    let is_filled_in = rest.starts_with("$(") || rest.starts_with('`');
    VALUE.captures(rest.as_bytes())?.name("value").filter(|_| !is_filled_in).map(span_of)
}

/// Returns the value that starts the `rest` of a line in a command, a file of settings, or commented-out code. It's a
/// single word, unless it has quotes.
fn word_value(
    rest: &str,
    is_spaced: bool,
    surroundings: impl FnOnce() -> Surroundings,
) -> Option<Span> {
    // In `PASSWORD= ./run`, the value is empty.
    let start = rest.trim_start_matches([' ', '\t']);
    let is_quoted = starts_with_quote(start);
    if (!is_spaced && !is_quoted && start.len() < rest.len()) || starts_with_reference(start) {
        return None;
    }

    let is_plain_setting = || !start.trim_end().contains([' ', '.', '(', '[', '{', '<', ',']);
    let is_value = match surroundings() {
        Surroundings::Code => false,
        Surroundings::QuotedString if start.starts_with('"') => false,
        _ if is_quoted || !is_spaced => true,
        // Among other words, `the token = its hash` is prose.
        Surroundings::Text => is_plain_setting(),
        Surroundings::QuotedString | Surroundings::Comment => false,
    };
    if !is_value {
        return None;
    }
    first_word(rest).filter(|value| !KEYWORDS.contains(&&rest[value.range()]))
}

/// Returns the value that starts the `rest` of a line in YAML or JSON. Without quotes, it's one word that ends its entry.
fn value_after_colon(rest: &str, surroundings: impl FnOnce() -> Surroundings) -> Option<Span> {
    let start = rest.trim_start_matches([' ', '\t']);
    let is_collection = start.starts_with(['[', '{']) && !start.starts_with("{{");
    if is_collection || starts_with_reference(start) {
        return None;
    }
    match surroundings() {
        Surroundings::Code => return None,
        Surroundings::QuotedString if start.starts_with('"') => return None,
        _ => {}
    }

    let value = first_word(rest)?;
    let (word, after) = rest[value.start as usize..].split_at(value.len());
    if starts_with_quote(start) {
        // In `read -p "Password: " input`, the quote ends a string.
        return (!word.starts_with([' ', ';'])).then_some(value);
    }

    // `token: see the wiki` is prose, unlike `{ token: abc, user: app }` and `curl -H 'token: abc' localhost`.
    let after = after.trim_ascii_start();
    let is_whole_value = after.is_empty()
        || after.starts_with(['"', '\\', '#', '}', ']', '*'])
        || word.ends_with('\'')
        || (word.ends_with(',') && after.split(' ').next().is_some_and(|key| key.ends_with(':')));

    let value = without_separators(rest, value);
    let has_text = |part: &Span| rest[part.range()].contains(char::is_alphanumeric);
    let is_literal = literal_parts(rest, value).iter().any(has_text)
        && !KEYWORDS.iter().any(|keyword| keyword.eq_ignore_ascii_case(&rest[value.range()]));
    (is_whole_value && is_literal).then_some(value)
}

/// Returns an unquoted `value` without the punctuation that ends its entry, like the comma in `"token": null,`.
fn without_separators(text: &str, value: Span) -> Span {
    let last_part = literal_parts(text, value).pop().filter(|part| part.end == value.end);
    let Some(part) = last_part else { return value };

    let kept = text[part.range()].trim_end_matches([',', '}', ']', '\'']);
    Span { end: part.start + kept.len() as u32, ..value }
}

/// Returns the lines of a YAML value that starts with `|` or `>`, without their indentation. The colon is between
/// `before` and `rest`.
fn block_scalar(before: &str, rest: &str) -> Vec<Span> {
    if !rest.trim_start_matches([' ', '\t']).starts_with(['|', '>']) {
        return Vec::new();
    }

    let mut lines = rest.split_inclusive('\n');
    let header = lines.next().unwrap_or_default();
    if !matches!(header.trim().trim_end_matches(['+', '-']), "|" | ">") {
        return Vec::new();
    }

    let indentation = |line: &str, fill: &[char]| line.len() - line.trim_start_matches(fill).len();
    let key_column = indentation(before.rsplit('\n').next().unwrap_or_default(), &[' ', '\t', '-']);

    let mut spans = Vec::new();
    let mut offset = header.len();
    for line in lines {
        let (column, content) = (indentation(line, &[' ', '\t']), line.trim_ascii());
        if !content.is_empty() {
            if column <= key_column {
                break;
            }
            spans.push(Span::new(offset + column, offset + line.trim_ascii_end().len()));
        }
        offset += line.len();
    }
    spans
}

fn starts_with_quote(value: &str) -> bool {
    value.starts_with('\'') || value.trim_start_matches('\\').starts_with('"')
}

/// Checks for a value that is code, like `var.token`, `$TOKEN`, or `"$(cat token)"`. Most values are.
fn starts_with_reference(value: &str) -> bool {
    const REFERENCES: [&str; 7] = ["$(", "`", "data.", "each.", "local.", "module.", "var."];

    let word = value.trim_start_matches(['\\', '"', '\'']);
    let is_variable = !value.starts_with('\'')
        && word.strip_prefix('$').is_some_and(|name| name.starts_with(char::is_alphanumeric));
    is_variable || REFERENCES.iter().any(|reference| word.starts_with(reference))
}

/// Returns the word, or the content of the quotes, that `rest` starts with.
fn first_word(rest: &str) -> Option<Span> {
    static VALUE: LazyLock<Regex> = LazyLock::new(|| {
        // `\"a b\"`, `"a b"`, `'a b'`, and `ab`.
        let escaped = format!(r#"\\+"((?:{PLACEHOLDER}|\\[^"]|[^"\\\n])*)"#);
        let double = format!(r#""((?:{PLACEHOLDER}|\\.|[^"\n])*)"#);
        let single = format!(r#"'((?:{PLACEHOLDER}|[^'"\n])*)"#);
        let word = format!(r#"((?:{PLACEHOLDER}|\\[^nrt"]|[^\s"\\])+)"#);
        let pattern = format!(r"(?-u)^[ \t]*(?:{escaped}|{double}|{single}|{word})");
        Regex::new(&pattern).expect("a valid pattern")
    });

    // Only the group of one form takes part in a match.
    let groups = VALUE.captures(rest.as_bytes())?;
    groups.iter().skip(1).flatten().next().map(span_of)
}

/// Returns the texts of the strings inside the interpolations of a value, like the default in `${try(var.a, "hunter2")}`.
fn strings_in_interpolations(text: &str, value: Span) -> impl Iterator<Item = Span> {
    static STRING: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r#"(?-u)\\.|"((?:\\.|[^"\\])*)""#).expect("a valid pattern"));

    let texts =
        STRING.captures_iter(&text.as_bytes()[value.range()]).filter_map(|found| found.get(1));
    texts.filter(|text| !text.is_empty()).map(move |text| span_of(text).shifted(value.start))
}

/// Returns the literal parts of the credentials in all URLs of a `text`.
fn credentials_in_urls(text: &str) -> Vec<Span> {
    // A password can contain `@`. It can also contain `/`, unless it then looks like a port.
    static URL: LazyLock<Regex> = LazyLock::new(|| {
        let user = format!(r#"(?:{PLACEHOLDER}|[^\s"/:?#,\\])*"#);
        let password = format!(r#"(?:{PLACEHOLDER}|[^\s"/])*|\d*[A-Za-z+][^\s"@]*"#);
        let url = format!("(?-u)://(?<user>{user})(?::(?<password>{password}))?@");
        Regex::new(&url).expect("a valid pattern")
    });

    // Fast path: the pattern takes long to compile.
    if memchr::memchr(b'@', text.as_bytes()).is_none()
        || memchr::memmem::find(text.as_bytes(), b"://").is_none()
    {
        return Vec::new();
    }

    let mut spans = Vec::new();
    for url in URL.captures_iter(text.as_bytes()) {
        let before = &text.as_bytes()[..url.get_match().start()];
        if SCHEMES_WITHOUT_USER.iter().any(|scheme| before.ends_with(scheme)) {
            continue;
        }

        let parts = |name| url.name(name).map_or_default(|it| literal_parts(text, span_of(it)));
        spans.extend(parts("user").into_iter().filter(|part| part.len() >= MIN_TOKEN_LENGTH));
        spans.extend(parts("password"));
    }
    spans
}

fn span_of(found: Match<'_>) -> Span {
    Span::from(found.range())
}

/// Returns the parts of the credential at `field` that aren't placeholders.
fn literal_parts(text: &str, field: Span) -> Vec<Span> {
    static PLACEHOLDERS: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(&format!("(?-u){PLACEHOLDER}")).expect("a valid pattern"));

    let mut parts = Vec::new();
    let mut start = field.start;
    for placeholder in PLACEHOLDERS.find_iter(&text.as_bytes()[field.range()]) {
        let placeholder = span_of(placeholder).shifted(field.start);
        parts.push(Span { start, end: placeholder.start });
        start = placeholder.end;
    }
    parts.push(Span { start, end: field.end });

    parts.retain(|part| !part.is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn credentials(text: &str) -> Vec<&str> {
        credentials_in(text).iter().map(|span| &text[span.range()]).collect()
    }

    #[test]
    fn passwords_and_long_users_are_credentials() {
        for (url, expected) in [
            ("postgres://app:hunter2@db:5432/main", &["hunter2"][..]),
            ("redis://:hunter2@cache", &["hunter2"]),
            ("amqp://app:p@ss:wörd@queue/a@b", &["p@ss:wörd"]),
            ("s3://app:ab/cd+ef@bucket", &["ab/cd+ef"]),
            ("mysql://${lookup(var.users, \"a\")}:ab${var.salt}cd@db", &["ab", "cd"]),
            ("https://0123456789abcdef0123@example.com", &["0123456789abcdef0123"]),
            ("https://a:443,https://b:one@c https://d:two@e", &["one", "two"]),
        ] {
            assert_eq!(credentials(url), expected, "{url}");
        }
    }

    #[test]
    fn values_after_the_names_of_secrets_are_credentials() {
        for (text, expected) in [
            ("DB_PASSWORD=hunter2", &["hunter2"][..]),
            (r#"env = ["A=1", "API_TOKEN=a;b&c d", "B=2"]"#, &["a;b&c d"]),
            (r#""PASSWORD=\"hünter2\"""#, &["hünter2"]),
            ("https://example.com/hook?token=one&page=2&api_key=two==", &["one", "two=="]),
            ("Server=db; Password=one;User Id=app;Pwd=two;", &["one", "two"]),
            (r#""SECRET=ab${var.a != "" ? var.a : "x"}cd""#, &["ab", "x", "cd"]),
        ] {
            assert_eq!(credentials(text), expected, "{text}");
        }
    }

    #[test]
    fn names_are_recognized_in_commands_heredocs_and_comments() {
        for (text, expected) in [
            (r#"a = "docker run -e DB_PASSWORD=hunter2 ${var.image}""#, &["hunter2"][..]),
            (r#"a = "env API_TOKEN=\"one two\" PWD='three' run""#, &["one two", "three"]),
            (r#"a = "set -e\nexport DB_PASS=one\nrun""#, &["one"]),
            ("a = <<E\nexport DB_PASSWORD=\"a${b}c\"\npassword = two\nE\n", &["a", "c", "two"]),
            ("# password = \"one\"\n/* run --token=two */", &["one", "two"]),
            ("a = <<E\nPASSWORD='$2b$10'\nE\n# \"token\" = \"one\"", &["$2b$10", "one"]),
            (r#"a = "DB_PASSWORD='one' run --region eu""#, &["one"]),
            (r#"a = "TOKEN=\"$(curl x)\" run --region eu""#, &[]),
            ("a {\n  password=hunter2\n  token = \"x\"\n}", &[]),
            ("a = \"run DB_PASSWORD=\" # the token = its hash", &[]),
            ("a = <<E\npassword = aws_secret.db.value\nE\n# token=var.token", &[]),
        ] {
            let spans = credentials_in_file(text, &[]);
            let found: Vec<_> = spans.iter().map(|span| &text[span.range()]).collect();
            assert_eq!(found, expected, "{text}");
        }
    }

    #[test]
    fn values_after_a_colon_are_credentials() {
        for (text, expected) in [
            ("db:\n  password: hünter2\r\n  user: app", &["hünter2"][..]),
            ("- token: a.b-c # rotated\n- apiKey: 'one two'", &["a.b-c", "one two"]),
            ("{user: app, password: one, token: two}", &["one", "two"]),
            (r#"{"password":"one two","token" : 123,"user":"app"}"#, &["one two", "123"]),
            (r#"{\"password\": \"one\", \"user\": \"app\"}"#, &["one"]),
            ("{'password':'one'}", &["one"]),
            (r"password: one\nuser: app", &["one"]),
            ("curl -H 'X-Api-Key: one' localhost", &["one"]),
            ("password: ab${var.salt}", &["ab"]),
            ("- private_key: |-\n    one\n\n    two\n  user: app", &["one", "two"]),
        ] {
            assert_eq!(credentials(text), expected, "{text}");
        }
    }

    #[test]
    fn other_colons_are_not() {
        for text in [
            "arn:aws:secretsmanager:eu-west-1:1:secret:db",
            "checkov:skip=CKV_SECRET_6: \"only a name\"",
            "The token: ask the platform team",
            "Invalid token: ${var.token}.",
            "token: ${{ secrets.TOKEN }}",
            "token: \"$${{ secrets.TOKEN }}\"",
            "token: {{ .Values.token }}",
            "secret:\n  name: db",
            "automountServiceAccountToken: False",
            r#"{"token": null,"secret": {"name": "db"},"password": ${jsonencode(var.a)}}"#,
            "read -p \"Password: \" input",
            "echo \"Token: $TOKEN\"",
        ] {
            assert_eq!(credentials(text), [""; 0], "{text}");
        }
    }

    #[test]
    fn only_the_comments_beside_a_secret_lose_their_quotations() {
        let text = "token = var.a # isn't \"one\" or 'two'\nname = var.b # \"three\"\n";
        let spans = credentials_in_file(text, &[]);
        let found: Vec<_> = spans.iter().map(|span| &text[span.range()]).collect();
        assert_eq!(found, ["one", "two"]);
    }

    #[test]
    fn other_assignments_are_not() {
        for text in [
            "PASSWORD_FILE=/run/db",
            "PASSWORD=",
            "PASSWORD=$(DB_PASSWORD)",
            "Password=${var.password};Server=db;",
            "TOKEN=${var.token} ./deploy.sh",
            "export TOKEN=$(curl -s example.com)",
            "export TOKEN=\"$(curl -s example.com)\"",
            "run --token=$token",
            "env PASSWORD= ./run",
            "set use_token=true",
            "a = b&&token==c",
        ] {
            assert_eq!(credentials(text), [""; 0], "{text}");
        }
    }

    #[test]
    fn users_ports_and_placeholders_are_not() {
        for url in [
            "ssh://git@example.com:2222/a.git",
            "git::ssh://git@example.com:team/a.git",
            "https://example.com:8443/users/me@example.com",
            "https://example.com:${var.port}/users/me@example.com",
            "https://accounts.example.com?login=me@example.com",
            "postgres://${var.user_of_the_database}:${var.password}@db",
            "postgres://%s:%s@%s",
            "postgres://app:$${PASSWORD}@db",
            "postgres://app:$DB_PASSWORD@db",
            "postgres://{{username}}:{{password}}@db",
            "postgres://app:\0@db",
            "abfss://a-container-with-a-long-name@account.dfs.core.windows.net",
        ] {
            assert_eq!(credentials(url), [""; 0], "{url}");
        }
    }
}
