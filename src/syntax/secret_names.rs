//! Recognizes the names of arguments whose values are secret, where no schema says so.

use super::document::Node;
use super::named_values::revealing_values_in_broken;
use super::parse::builtin_call;
use super::reach::visit_parts;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::text::find_word;
use std::sync::LazyLock;

/// The suffixes of the names of arguments that providers mark as sensitive.
const SECRET_SUFFIXES: [&str; 9] = [
    "access_key",
    "api_key",
    "connection_string",
    "passphrase",
    "password",
    "private_key",
    "secret",
    "secret_key",
    "token",
];

/// The credentials of backends that have none of these suffixes.
const SECRET_NAMES: [&str; 9] = [
    "client_certificate",
    "client_key",
    "client_private_key_pem",
    "conn_str",
    "credentials",
    "customer_provided_key",
    "encryption_key",
    "http_auth",
    "sse_customer_key",
];

/// The words that only suggest a secret as the whole last word of a name: `db_pass` does, and `bypass` doesn't.
const SECRET_WORDS: [&str; 4] = ["pass", "passwd", "passwords", "pwd"];

/// Every name in the three lists above contains one of these, so a search of a long text can start with them.
pub(super) const SECRET_STEMS: [&str; 9] =
    ["auth", "cert", "conn", "credentials", "key", "pass", "pwd", "secret", "token"];

/// The stages that can follow the name of a secret, as in `password_prod`.
const STAGES: [&str; 14] = [
    "dev",
    "development",
    "live",
    "preprod",
    "prd",
    "prod",
    "production",
    "qa",
    "sandbox",
    "stage",
    "staging",
    "stg",
    "test",
    "uat",
];

/// The last words of the keys that say which secret an object is about, and don't contain it.
const DESCRIPTIVE_WORDS: [&str; 6] =
    ["description", "email", "name", "namespace", "type", "username"];

/// The keys of an object that says where a secret is stored, like `{ key = "prod/db", property = "password" }`.
const LOCATING_KEYS: [&str; 4] = ["field", "kind", "path", "property"];

/// `password_wo` is the write-only form of `password`.
const WRITE_ONLY_SUFFIX: &str = "_wo";

/// The items of a variable other than its default, in any language.
const VARIABLE_SETTINGS: [&str; 8] = [
    "const",
    "deprecated",
    "description",
    "ephemeral",
    "nullable",
    "sensitive",
    "type",
    "validation",
];

/// Checks whether a name such as `admin_password` or `credentials` suggests a secret value.
#[inline]
pub(crate) fn is_named_like_secret(name: &str) -> bool {
    has_ending_of_secret(name) && is_listed_name(name)
}

/// Compares a name with the lists, ignoring the numbers and stages at its end. Few names get this far.
#[cold]
fn is_listed_name(name: &str) -> bool {
    let mut stem = name.trim_suffix(WRITE_ONLY_SUFFIX);
    let (mut rest, mut word) = split_last_word(stem);
    while word.starts_with(|first: char| first.is_ascii_digit()) || is_one_of(word, &STAGES) {
        stem = rest;
        (rest, word) = split_last_word(stem);
    }

    let is_suffix =
        |suffix: &&str| ending(suffix) == ending(stem) && ends_with_letters(stem, suffix);
    SECRET_NAMES.contains(&stem)
        || SECRET_SUFFIXES.iter().any(is_suffix)
        || is_one_of(word, &SECRET_WORDS)
}

/// Checks whether a key like `name` or `description` only describes the secret in its object.
pub(crate) fn describes_secret(key: &str) -> bool {
    let (_, word) = split_last_word(key);
    is_one_of(word, &DESCRIPTIVE_WORDS)
}

/// Checks whether a key like `path` shows that its object only refers to a secret.
pub(crate) fn locates_secret(key: &str) -> bool {
    is_one_of(key, &LOCATING_KEYS)
}

/// Checks for the first key in a pair like `{ name = "DB_PASSWORD", value = "…" }`.
pub(crate) fn is_name_of_pair(key: &str) -> bool {
    is_one_of(key, &["key", "name"])
}

/// Checks for the second key in such a pair.
pub(crate) const fn is_value_of_pair(key: &str) -> bool {
    key.eq_ignore_ascii_case("value")
}

fn is_one_of(word: &str, words: &[&str]) -> bool {
    words.iter().any(|other| other.eq_ignore_ascii_case(word))
}

/// Splits the last word or number off a name like `db_pass`, `DB-PASS`, `dbPass`, or `pass2`.
fn split_last_word(name: &str) -> (&str, &str) {
    let rest = match name.as_bytes().last() {
        Some(b'0'..=b'9') => name.trim_end_matches(|c: char| c.is_ascii_digit()),
        Some(b'A'..=b'Z') => name.trim_end_matches(|c: char| c.is_ascii_uppercase()),
        _ => {
            let rest = name.trim_end_matches(|c: char| c.is_ascii_lowercase());
            rest.trim_suffix(|c: char| c.is_ascii_uppercase())
        }
    };
    (rest.trim_end_matches(['_', '-', '.']), &name[rest.len()..])
}

/// Checks whether `text` ends with a digit or a listed word, as a secret's name does. This quickly rules out most names.
#[inline]
pub(super) fn has_ending_of_secret(text: &str) -> bool {
    /// The listed words by their last two letters. Most entries are empty.
    static WORDS: LazyLock<[Vec<&str>; 32 * 32]> = LazyLock::new(|| {
        let lists =
            [&SECRET_NAMES[..], &SECRET_SUFFIXES, &SECRET_WORDS, &STAGES, &[WRITE_ONLY_SUFFIX]];

        let mut words = [const { Vec::new() }; 32 * 32];
        for word in lists.into_iter().flatten() {
            words[ending(word)].push(*word);
        }
        words
    });
    WORDS[ending(text)].iter().any(|word| ends_with_letters(text, word))
        || text.as_bytes().last().is_some_and(u8::is_ascii_digit)
}

/// Like [`str::ends_with`], but ignores case and the separators between words.
fn ends_with_letters(text: &str, suffix: &str) -> bool {
    let mut letters = letters_from_end(text);
    letters_from_end(suffix).all(|letter| letters.next() == Some(letter))
}

/// Maps the last two letters to a number, ignoring their case.
const fn ending(text: &str) -> usize {
    let [.., first, second] = *text.as_bytes() else { return 0 };
    (first as usize % 32) * 32 + second as usize % 32
}

/// Returns the letters of a name in reverse, so that `api_key`, `api-key`, and `apiKey` have the same ones.
fn letters_from_end(name: &str) -> impl Iterator<Item = u8> {
    name.bytes()
        .rev()
        .filter(|byte| !matches!(byte, b'_' | b'-'))
        .map(|byte| byte.to_ascii_lowercase())
}

/// Like [`is_named_like_secret`], but also for a typo such as `acces_key`, whose diagnostic would quote the value.
pub(crate) fn resembles_secret_name(name: &str) -> bool {
    let is_similar = |secret: &&str| {
        secret.len().abs_diff(name.len()) <= 2 && similar_name(name, &[secret]).is_some()
    };
    is_named_like_secret(name) || SECRET_SUFFIXES.iter().chain(&SECRET_NAMES).any(is_similar)
}

/// Returns the attributes that may have the default of a `variable`, also under a misspelled or borrowed name.
pub(crate) fn possible_defaults(variable: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    variable.items().iter().filter(|item| {
        let name = item.name();
        let is_setting = || {
            VARIABLE_SETTINGS.contains(&&*name) || similar_name(&name, &VARIABLE_SETTINGS).is_some()
        };
        item.value().is_some() && (name == "default" || !is_setting())
    })
}

/// Returns the spans of the defaults in the `type` of a `variable`, like the string in `optional(string, "a")`.
pub(crate) fn defaults_in_type(variable: Node<'_>) -> Vec<Span> {
    let Some(tree) = variable.attribute("type").and_then(Node::tree) else { return Vec::new() };

    let mut spans = Vec::new();
    visit_parts(tree.expression(), &mut |part, _| {
        let default = builtin_call(part, "optional").and_then(|call| call.args.get(1));
        spans.extend(default.map(|default| tree.span_of(default)));
    });
    spans
}

/// Guesses the secret values in a file with syntax errors from their names.
pub(crate) fn guess_secrets_from_names(text: &str) -> Vec<Span> {
    // Without a tree, there's no telling which block has `sensitive = true`, so every default is hidden. `expression`
    // is the value of a `local` block in Packer.
    let has_secret_block =
        ["sensitive", "ephemeral"].iter().any(|flag| find_word(text, flag).is_some());
    let is_default = |name: &str| {
        matches!(name, "default" | "expression" | "value")
            || similar_name(name, &["default"]).is_some()
    };
    let is_secret =
        |name: &str| is_named_like_secret(name) || (has_secret_block && is_default(name));
    revealing_values_in_broken(text, &is_secret)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_word_decides_apart_from_numbers_and_stages() {
        for name in [
            "pass",
            "db_pass",
            "DB_PASS",
            "dbPass",
            "root-passwd",
            "auth.pwd",
            "db_passwords",
            "password2",
            "password_prod",
            "apiKeyStaging",
            "TOKEN_PROD_2",
            "credentials_dev",
        ] {
            assert!(is_named_like_secret(name), "{name}");
        }

        for name in
            ["bypass", "compass_2", "http_tokens", "secrets", "password_length", "prod", "12", ""]
        {
            assert!(!is_named_like_secret(name), "{name}");
        }
    }

    #[test]
    fn each_listed_name_has_a_stem() {
        for name in [&SECRET_NAMES[..], &SECRET_SUFFIXES, &SECRET_WORDS].concat() {
            assert!(SECRET_STEMS.iter().any(|stem| name.contains(stem)), "{name}");
        }
    }
}
