//! Finds the passwords and tokens inside longer strings: in URLs, and after `NAME=`.
//!
//! ```hcl
//! database = "postgres://app:hunter2@${var.host}/main"
//! #                          ^^^^^^^
//! source = "git::https://0123456789abcdef0123@example.com/network.git"
//! #                      ^^^^^^^^^^^^^^^^^^^^
//! env = ["POSTGRES_PASSWORD=hunter2"]
//! #                         ^^^^^^^
//! ```

use super::secret_names::is_named_like_secret;
use crate::span::Span;
use regex::bytes::{Match, Regex};
use std::sync::LazyLock;

/// Minimum length of a user that is taken for a token.
const MIN_TOKEN_LENGTH: usize = 20;

/// The schemes of Azure's storage, which has a container's name where other URLs have the user.
const SCHEMES_WITHOUT_USER: [&[u8]; 4] = [b"abfs", b"abfss", b"wasb", b"wasbs"];

/// The parts that something fills in later: `${var.a}`, `{{ .a }}`, `$A`, `$(A)`, `<a>`, the verbs of `format`, and the gaps in a
/// partly known string.
const PLACEHOLDER: &str = r"\$?\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|\$[A-Z_]+\b|\$\(\w+\)|<[\w-]+>|%(?:\[\d+\])?[sv]|[\x00-\x08]";

/// Returns the literal parts of the credentials in a `text`, which can be a file or the value of a string.
pub(crate) fn credentials_in(text: &str) -> Vec<Span> {
    // Fast path: this runs for every string that is evaluated.
    if memchr::memchr2(b'@', b'=', text.as_bytes()).is_none() {
        return Vec::new();
    }

    let mut spans = credentials_in_urls(text);
    spans.extend(assigned_credentials(text));
    spans
}

/// Returns the literal parts of the values that follow a secret's name and `=`, as in an environment variable, a query
/// string, or a connection string.
fn assigned_credentials(text: &str) -> Vec<Span> {
    // A value can contain `;` and `&`, so only the next assignment ends it.
    static VALUE: LazyLock<Regex> = LazyLock::new(|| {
        let value = format!(r#"(?:{PLACEHOLDER}|\\.|[^"\n])*?"#);
        let pattern = format!(r#"(?-u)^(?<value>{value})(?:[;&][\w. -]+=|;?(?:"|\r?\n|$))"#);
        Regex::new(&pattern).expect("a valid pattern")
    });

    let mut spans = Vec::new();
    let mut searched_end = 0;
    for equals in memchr::memchr_iter(b'=', text.as_bytes()) {
        // `token==other` is a comparison.
        let rest = &text.as_bytes()[equals + 1..];
        if equals < searched_end
            || !ends_with_secret_name(&text[..equals])
            || rest.starts_with(b"=")
        {
            continue;
        }

        // The time of a search grows with its whole input.
        let line = memchr::memchr(b'\n', rest).map_or(rest, |end| &rest[..=end]);
        let Some(value) = VALUE.captures(line).and_then(|found| found.name("value")) else {
            continue;
        };
        searched_end = equals + 1 + value.end();

        // In `TOKEN=${var.token} ./deploy.sh`, a command follows the value.
        let parts =
            literal_parts(value).into_iter().take_while(|part| rest[part.range()][0] != b' ');
        let mut parts: Vec<Span> = parts.chain(strings_in_interpolations(value)).collect();
        parts.sort_unstable();
        spans.extend(parts.into_iter().map(|part| part.shifted(equals as u32 + 1)));
    }
    spans
}

/// Returns the texts of the strings inside the interpolations of a value, like the default in `${try(var.a, "hunter2")}`.
fn strings_in_interpolations(value: Match<'_>) -> impl Iterator<Item = Span> {
    static STRING: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r#"(?-u)\\.|"((?:\\.|[^"\\])*)""#).expect("a valid pattern"));

    let texts = STRING.captures_iter(value.as_bytes()).filter_map(|found| found.get(1));
    texts
        .filter(|text| !text.is_empty())
        .map(move |text| Span::new(text.start(), text.end()).shifted(value.start() as u32))
}

/// Checks whether a text ends with a secret's name that starts a string, or follows `?`, `&`, or `;`.
fn ends_with_secret_name(text: &str) -> bool {
    let is_in_name = |byte: &u8| byte.is_ascii_alphanumeric() || b"_-.".contains(byte);
    let length = text.bytes().rev().take_while(is_in_name).count();
    let (before, name) = text.split_at(text.len() - length);
    if name.is_empty() || !is_named_like_secret(name) {
        return false;
    }

    before.is_empty() || before.ends_with(['"', '?', '&', ';']) || before.ends_with("; ")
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
    if memchr::memchr(b'@', text.as_bytes()).is_none() || !text.contains("://") {
        return Vec::new();
    }

    let mut spans = Vec::new();
    for url in URL.captures_iter(text.as_bytes()) {
        let before = &text.as_bytes()[..url.get_match().start()];
        if SCHEMES_WITHOUT_USER.iter().any(|scheme| before.ends_with(scheme)) {
            continue;
        }

        let user = url.name("user").map_or_default(literal_parts);
        spans.extend(user.into_iter().filter(|part| part.len() >= MIN_TOKEN_LENGTH));
        spans.extend(url.name("password").map_or_default(literal_parts));
    }
    spans
}

/// Returns the parts of a credential that aren't placeholders.
fn literal_parts(field: Match<'_>) -> Vec<Span> {
    static PLACEHOLDERS: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(&format!("(?-u){PLACEHOLDER}")).expect("a valid pattern"));

    let mut parts = Vec::new();
    let mut start = field.start();
    for placeholder in PLACEHOLDERS.find_iter(field.as_bytes()) {
        parts.push(Span::new(start, field.start() + placeholder.start()));
        start = field.start() + placeholder.end();
    }
    parts.push(Span::new(start, field.end()));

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
            (r#""PASSWORD=\"hünter2\"""#, &[r#"\"hünter2\""#]),
            ("https://example.com/hook?token=one&page=2&api_key=two==", &["one", "two=="]),
            ("Server=db; Password=one;User Id=app;Pwd=two;", &["one", "two"]),
            (r#""SECRET=ab${var.a != "" ? var.a : "x"}cd""#, &["ab", "x", "cd"]),
        ] {
            assert_eq!(credentials(text), expected, "{text}");
        }
    }

    #[test]
    fn other_assignments_are_not() {
        for text in [
            "PASSWORD_FILE=/run/db",
            "PASSWORD=",
            "PASSWORD=$(DB_PASSWORD)",
            "Password=${var.password};Server=db;",
            "TOKEN=${var.token} ./deploy.sh",
            "a {\n  password=var.password\n}",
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
