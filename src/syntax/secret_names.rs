//! Recognizes the names of arguments whose values are secret, where no schema says so.

use super::document::Node;
use super::lexer::lex_into;
use super::literal::{group, is_trivia, span_of};
use super::misquoted::{KEYWORDS, lone_words, loop_variables};
use super::named_values::revealing_values_in_broken;
use super::parse::builtin_call;
use super::reach::visit_parts;
use super::token::{Token, TokenKind};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::text::{find_word, is_ascii_name_part};
use std::cell::LazyCell;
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

/// The functions that may return an argument as it is, with the position of the first such argument.
const PASSING_FUNCTIONS: [(&str, usize); 5] =
    [("coalesce", 0), ("get_env", 1), ("lookup", 2), ("optional", 1), ("try", 0)];

/// Checks whether a name such as `admin_password` or `credentials` suggests a secret value.
#[inline]
pub(crate) fn is_named_like_secret(name: &str) -> bool {
    has_ending_of_secret(name) && is_listed_name(name)
}

/// Compares a name with [`SECRET_NAMES`] and [`SECRET_SUFFIXES`]. Few names get this far.
#[cold]
fn is_listed_name(name: &str) -> bool {
    let stem = name.strip_suffix(WRITE_ONLY_SUFFIX).unwrap_or(name);
    let is_suffix = |suffix: &&str| {
        let mut letters = letters_from_end(stem);
        ending(suffix) == ending(stem)
            && letters_from_end(suffix).all(|letter| letters.next() == Some(letter))
    };
    SECRET_NAMES.contains(&name) || SECRET_SUFFIXES.iter().any(is_suffix)
}

/// Checks whether the last two letters of `text` may be those of a secret's name. This quickly rules out most names.
#[inline]
fn has_ending_of_secret(text: &str) -> bool {
    static IS_ENDING: LazyLock<[bool; 32 * 32]> = LazyLock::new(|| {
        let mut is_ending = [false; 32 * 32];
        for name in SECRET_NAMES.iter().chain(&SECRET_SUFFIXES).chain(&[WRITE_ONLY_SUFFIX]) {
            is_ending[ending(name)] = true;
        }
        is_ending
    });
    IS_ENDING[ending(text)]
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

/// Returns the spans of the strings and heredocs that are assigned to a name like `password`, at any depth, in native
/// syntax or JSON. That includes the default of a variable with such a name, and the `expression` of Packer's `local`.
/// A lone word counts as a string without its quotes.
pub(crate) fn strings_named_like_secrets(text: &str) -> Vec<Span> {
    // Fast path: few files have such a name, and it usually gets a reference.
    let mut separators = memchr::memchr3_iter(b'=', b':', b'{', text.as_bytes());
    if !separators.any(|separator| {
        may_end_with_secret_name(&text[..separator]) && may_lead_to_string(text, separator)
    }) {
        return Vec::new();
    }

    // Typical code has a token for every five bytes.
    let mut tokens = Vec::with_capacity(text.len() / 4);
    lex_into(text, &mut tokens);
    tokens.retain(|token| !is_trivia(token.kind));

    let loop_variables = LazyCell::new(|| loop_variables(&tokens, text));
    let mut spans = Vec::new();
    let mut depth = 0;
    // The depths of the open variables with secret names. In JSON, they aren't at the top level.
    let mut secret_body_depths = Vec::new();
    // The depths of the open `object({`, in which a word is a type, even if it's misspelled.
    let mut type_depths = Vec::new();
    for (position, token) in tokens.iter().enumerate() {
        let before = &tokens[..position];
        depth += token.kind.nesting();
        secret_body_depths.pop_if(|body_depth| *body_depth > depth);
        type_depths.pop_if(|type_depth| *type_depth > depth);
        if token.kind == TokenKind::OpenBrace {
            if name_of_body(before, text).is_some_and(is_named_like_secret) {
                secret_body_depths.push(depth);
            } else if let [.., name, open] = before
                && open.kind == TokenKind::OpenParen
                && name.text(text) == "object"
            {
                type_depths.push(depth);
            }
        }

        let is_in_secret_body = secret_body_depths.last() == Some(&depth);
        let is_secret = |key: &str| {
            is_named_like_secret(key)
                || (is_in_secret_body && matches!(key, "default" | "expression"))
        };
        if matches!(token.kind, TokenKind::Equal | TokenKind::Colon)
            && key_at_end(before, text).is_some_and(is_secret)
        {
            let value = &tokens[position + 1..];
            match word_as_value(value, text) {
                Some(_) if type_depths.last() == Some(&depth) => {}
                Some(word) if loop_variables.contains(word.text(text)) => {}
                Some(word) => spans.push(word.span),
                None => add_strings_of_value(value, text, &mut spans),
            }
        }
    }
    spans
}

/// Returns the value at the start of `tokens`, which have no trivia, if it's a lone word.
fn word_as_value(tokens: &[Token], text: &str) -> Option<Token> {
    use TokenKind::{CloseBrace, Comma, Identifier, OpenQuote};

    // An identifier or a quote is the name of the next item.
    let is_whole_value = tokens
        .get(1)
        .is_none_or(|next| matches!(next.kind, CloseBrace | Comma | Identifier | OpenQuote));
    if is_whole_value { lone_words(tokens.get(..1)?, text).pop() } else { None }
}

/// Adds the strings that the value at the start of `tokens` consists of: `"a"`, `["a", "b"]`, `c ? "a" : "b"`, or
/// `coalesce(c, "a")`. Those in an index or in other calls are names, as in `var.tokens["ci"]` and `env("TOKEN")`.
fn add_strings_of_value(mut tokens: &[Token], text: &str, spans: &mut Vec<Span>) {
    use TokenKind::{
        Colon, Comma, Equal, Identifier, OpenBracket, OpenHeredoc, OpenParen, OpenQuote, Question,
    };

    let mut starts_value = true;
    let mut open_conditions = 0;
    // For each open list or call, the number of elements to skip before those that are passed on.
    let mut skipped_elements: Vec<usize> = Vec::new();

    while let Some(token) = tokens.first() {
        let mut length = 1;
        let mut starts_next_value = true;
        match token.kind {
            OpenParen | OpenBracket if starts_value => skipped_elements.push(0),
            Identifier if starts_value => match first_passed_argument(tokens, text) {
                Some(position) => {
                    skipped_elements.push(position);
                    length = 2;
                }
                None => starts_next_value = false,
            },
            Comma => {
                let Some(skipped) = skipped_elements.last_mut() else { return };
                *skipped = skipped.saturating_sub(1);
            }
            Question => open_conditions += 1,
            Colon if open_conditions > 0 => open_conditions -= 1,
            Colon | Equal => return,
            kind => {
                starts_next_value = false;
                if kind.opens_group() {
                    length = group(tokens).unwrap_or(tokens.len());
                } else if kind.closes_group() && skipped_elements.pop().is_none() {
                    return;
                }
            }
        }

        let part;
        (part, tokens) = tokens.split_at(length);
        let has_text =
            |token: &Token| matches!(token.kind, TokenKind::QuotedText | TokenKind::HeredocText);
        if starts_value
            && matches!(token.kind, OpenQuote | OpenHeredoc)
            && part.iter().any(has_text)
        {
            spans.push(span_of(part));
        }
        starts_value = starts_next_value && skipped_elements.last().is_none_or(|count| *count == 0);
    }
}

/// Returns the position of the first argument that the call at the start of `tokens` may return as it is.
fn first_passed_argument(tokens: &[Token], text: &str) -> Option<usize> {
    let [name, open, ..] = tokens else { return None };
    let (_, position) =
        PASSING_FUNCTIONS.iter().find(|(function, _)| *function == name.text(text))?;
    (open.kind == TokenKind::OpenParen).then_some(*position)
}

/// Checks whether the text before a separator ends with a secret's name, or with a comment that may follow one.
fn may_end_with_secret_name(before: &str) -> bool {
    let before = before.trim_ascii_end().trim_end_matches([')', '"']);
    let is_in_name = |byte: &u8| is_ascii_name_part(*byte);
    let name = || &before[before.len() - before.bytes().rev().take_while(is_in_name).count()..];
    before.ends_with("*/") || (has_ending_of_secret(before) && is_named_like_secret(name()))
}

/// Checks whether the `=`, `:`, or `{` after a secret's name may give it a string. That rules out
/// `resource "a" "token" {`, and a value that is only a reference.
fn may_lead_to_string(text: &str, separator: usize) -> bool {
    let (before, rest) = text.split_at(separator);
    if rest.starts_with('{') {
        let line = before.trim_end().rsplit('\n').next().unwrap_or_default();
        return !line.starts_with("resource \"") && !line.starts_with("module \"");
    }

    // The next `=` is that of another attribute.
    let is_skipped = |byte: &u8| is_ascii_name_part(*byte) || b". \t\r\n".contains(byte);
    let length = rest.bytes().skip(1).take_while(is_skipped).count();
    let (skipped, next) = rest[1..].split_at(length);
    let is_whole_value = next.starts_with('}') || (length > 0 && next.starts_with("= "));

    // Types are ruled out here too, since `password = string` is common.
    let is_lone_word = |word: &str| !word.contains('.') && !KEYWORDS.contains(&word);
    !is_whole_value || skipped.split_ascii_whitespace().next().is_some_and(is_lone_word)
}

/// Returns the name in `name`, `"name"`, or `("name")` at the end of `tokens`, unless it's the result in `a ? name : b`.
fn key_at_end<'t>(tokens: &[Token], text: &'t str) -> Option<&'t str> {
    use TokenKind::{CloseParen, CloseQuote, Dot, Identifier, OpenParen, Question};

    let (before, name) = match tokens {
        [before @ .., name] if name.kind == Identifier => (before, name),
        [before @ .., _, name, quote] if quote.kind == CloseQuote => (before, name),
        [before @ .., open, _, name, quote, close]
            if [open.kind, quote.kind, close.kind] == [OpenParen, CloseQuote, CloseParen] =>
        {
            (before, name)
        }
        _ => return None,
    };

    let is_result = before.last().is_some_and(|last| matches!(last.kind, Question | Dot));
    (!is_result).then(|| name.text(text))
}

/// Returns the name before a `{` in `variable "name" {`, or in JSON's `"name": {` and `"name": [{`.
fn name_of_body<'t>(tokens: &[Token], text: &'t str) -> Option<&'t str> {
    use TokenKind::{CloseQuote, Colon, OpenBracket};

    match tokens {
        [.., keyword, _, name, quote] if quote.kind == CloseQuote => {
            matches!(keyword.text(text), "variable" | "local").then(|| name.text(text))
        }
        [key @ .., colon] if colon.kind == Colon => key_at_end(key, text),
        [key @ .., colon, bracket] if [colon.kind, bracket.kind] == [Colon, OpenBracket] => {
            key_at_end(key, text)
        }
        _ => None,
    }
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
