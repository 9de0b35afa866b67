//! Recognizes the names of arguments whose values are secret, where no schema says so.

use super::document::Node;
use super::lexer::lex;
use super::literal::{group, is_trivia, span_of};
use super::named_values::revealing_values_in_broken;
use super::token::{Token, TokenKind};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::text::{find_word, is_name_part};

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
pub(crate) fn is_named_like_secret(name: &str) -> bool {
    if SECRET_NAMES.contains(&name) {
        return true;
    }

    // `password_wo` is the write-only form of `password`.
    let name = name.strip_suffix("_wo").unwrap_or(name).as_bytes();
    let Some(last_letter) = name.last().map(u8::to_ascii_lowercase) else { return false };

    // The last letter rules out most suffixes.
    SECRET_SUFFIXES
        .iter()
        .map(|suffix| suffix.as_bytes())
        .filter(|suffix| suffix.last() == Some(&last_letter))
        .any(|suffix| name[name.len().saturating_sub(suffix.len())..].eq_ignore_ascii_case(suffix))
}

/// Like [`is_named_like_secret`], but also for a typo such as `acces_key`, whose diagnostic would quote the value.
pub(crate) fn resembles_secret_name(name: &str) -> bool {
    let is_similar = |secret: &&str| {
        secret.len().abs_diff(name.len()) <= 2 && similar_name(name, &[secret]).is_some()
    };
    is_named_like_secret(name) || SECRET_SUFFIXES.iter().chain(&SECRET_NAMES).any(is_similar)
}

/// Returns the spans of the strings and heredocs that are assigned to a name like `password`, at any depth, in native
/// syntax or JSON.
pub(crate) fn strings_named_like_secrets(text: &str) -> Vec<Span> {
    // Fast path: few files have such a name.
    let mut separators = memchr::memchr2_iter(b'=', b':', text.as_bytes());
    if !separators.any(|separator| may_end_with_secret_name(&text[..separator])) {
        return Vec::new();
    }

    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind));

    let mut spans = Vec::new();
    for (position, token) in tokens.iter().enumerate() {
        if !matches!(token.kind, TokenKind::Equal | TokenKind::Colon)
            || !key_at_end(&tokens[..position], text).is_some_and(is_named_like_secret)
        {
            continue;
        }

        let after = &tokens[position + 1..];
        let parentheses = after.iter().take_while(|it| it.kind == TokenKind::OpenParen).count();
        let value = &after[parentheses..];
        if value.first().is_some_and(|first| {
            matches!(first.kind, TokenKind::OpenQuote | TokenKind::OpenHeredoc)
        }) {
            let string = &value[..group(value).unwrap_or(value.len())];
            let has_text = |token: &Token| {
                matches!(token.kind, TokenKind::QuotedText | TokenKind::HeredocText)
            };
            spans.extend(string.iter().any(has_text).then(|| span_of(string)));
        }
    }
    spans
}

/// Checks whether the text before a separator ends with a secret's name, or with a comment that may follow one.
fn may_end_with_secret_name(before: &str) -> bool {
    let before = before.trim_ascii_end().trim_end_matches('"');
    let name = &before[before.trim_end_matches(is_name_part).len()..];
    is_named_like_secret(name) || before.ends_with("*/")
}

/// Returns the name in `name` or `"name"` at the end of `tokens`, unless it's the result in `a ? name : b`.
fn key_at_end<'t>(tokens: &[Token], text: &'t str) -> Option<&'t str> {
    let (before, name) = match tokens {
        [before @ .., name] if name.kind == TokenKind::Identifier => (before, name),
        [before @ .., _, name, quote] if quote.kind == TokenKind::CloseQuote => (before, name),
        _ => return None,
    };

    let is_result =
        before.last().is_some_and(|last| matches!(last.kind, TokenKind::Question | TokenKind::Dot));
    (!is_result).then(|| name.text(text))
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
