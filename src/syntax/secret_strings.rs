//! Finds the strings that only a name shows to be secret, in native syntax or JSON.
//!
//! ```hcl
//! password  = "hunter2"
//! passwords = { web = "hunter2", description = "stays visible" }
//! variables = [{ name = "DB_PASSWORD", value = "hunter2" }]
//! ```

use super::lexer::lex_into;
use super::literal::{group, is_trivia, span_of};
use super::loop_parts::LoopParts;
use super::misquoted::{KEYWORDS, lone_words, loop_variables};
use super::secret_names::{
    describes_secret, has_ending_of_secret, is_name_of_pair, is_named_like_secret,
    is_value_of_pair, locates_secret,
};
use super::token::{Token, TokenKind};
use super::validator::MAX_NESTING;
use crate::span::Span;
use crate::text::is_ascii_name_part;
use foldhash::HashSet;
use std::cell::OnceCell;

/// The functions whose result may reveal an argument or its elements, with the position of the first such argument.
const PASSING_FUNCTIONS: [(&str, usize); 18] = [
    ("base64decode", 0),
    ("base64encode", 0),
    ("chomp", 0),
    ("coalesce", 0),
    ("concat", 0),
    ("format", 0),
    ("get_env", 1),
    ("join", 1),
    ("lookup", 2),
    ("merge", 0),
    ("optional", 1),
    ("tolist", 0),
    ("tomap", 0),
    ("toset", 0),
    ("tostring", 0),
    ("trimspace", 0),
    ("try", 0),
    ("urlencode", 0),
];

/// What the outer objects of a text stand for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum OuterObjects {
    Values,
    /// In JSON code, `"random_password": {` starts a block and not a map of passwords.
    Blocks,
    /// Rootform has no maps, so `"external-secret": {` is the label of a block at any depth.
    OnlyBlocks,
}

/// Returns the spans of the strings and heredocs that are assigned to a name like `password`, at any depth. That includes
/// the default of a variable with such a name, and the `expression` of Packer's `local`. A lone word is treated as a
/// string without its quotes.
pub(crate) fn strings_named_like_secrets(text: &str, outer_objects: OuterObjects) -> Vec<Span> {
    // Fast path: few files have such a name, and it usually gets a reference.
    let mut separators = memchr::memchr3_iter(b'=', b':', b'{', text.as_bytes());
    if !separators.any(|separator| {
        (may_end_with_secret_name(&text[..separator]) && may_lead_to_string(text, separator))
            || may_name_secret_pair(text, separator)
    }) {
        return Vec::new();
    }

    // Typical code has a token for every five bytes.
    let mut tokens = Vec::with_capacity(text.len() / 4);
    lex_into(text, &mut tokens);
    tokens.retain(|token| !is_trivia(token.kind));

    // Each level of a value is searched again, which would take quadratic time without a limit.
    let (tokens, too_deep) = split_at_nesting_limit(&tokens);

    let search = StringSearch {
        text,
        tokens,
        outer_objects,
        loop_variables: OnceCell::new(),
        open_bodies: Vec::new(),
        secret_maps: HashSet::default(),
        spans: Vec::new(),
    };
    let mut spans = search.run();
    if !too_deep.is_empty() {
        spans.push(span_of(too_deep));
    }
    spans
}

/// Splits `tokens` before the first bracket that makes the file too deep to parse.
fn split_at_nesting_limit(tokens: &[Token]) -> (&[Token], &[Token]) {
    let mut depth = 0_usize;
    let first_too_deep = tokens.iter().position(|token| {
        depth = depth.saturating_add_signed(token.kind.nesting() as isize);
        depth > MAX_NESTING
    });
    tokens.split_at(first_too_deep.unwrap_or(tokens.len()))
}

/// The search in one text. Positions are indexes in `tokens`, which have no trivia.
struct StringSearch<'t> {
    text: &'t str,
    tokens: &'t [Token],
    outer_objects: OuterObjects,
    loop_variables: OnceCell<HashSet<&'t str>>,
    open_bodies: Vec<Body>,
    /// The positions of the `{` of the maps that are assigned to a secret's name.
    secret_maps: HashSet<usize>,
    spans: Vec<Span>,
}

/// A block or an object.
struct Body {
    kind: BodyKind,
    depth: i32,
    /// Whether it has an item like `name = "DB_PASSWORD"`.
    names_secret: bool,
    /// The position of its `value`.
    value: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum BodyKind {
    /// A map that is assigned to a secret's name.
    SecretMap,
    /// Such a map that says where the secret is stored.
    SecretLocation,
    /// A variable with a secret's name.
    SecretVariable,
    /// The inside of `object({`, in which a word is a type, even if it's misspelled.
    Type,
    /// Its keys name blocks or providers, and so do those of this many further levels.
    Labels(usize),
    Other,
}

impl StringSearch<'_> {
    fn run(mut self) -> Vec<Span> {
        let mut depth = 0;
        for (position, token) in self.tokens.iter().enumerate() {
            depth += token.kind.nesting();
            self.open_bodies.pop_if(|body| body.depth > depth);

            match token.kind {
                TokenKind::OpenBrace => {
                    let kind = self.kind_of_body(position);
                    self.open_bodies.push(Body { kind, depth, names_secret: false, value: None });
                }
                TokenKind::Equal | TokenKind::Colon => self.visit_item(position, depth),
                _ => {}
            }
        }
        self.spans
    }

    /// Returns the kind of the body whose `{` is at `position`.
    fn kind_of_body(&self, position: usize) -> BodyKind {
        if self.outer_objects == OuterObjects::OnlyBlocks {
            return BodyKind::Labels(0);
        }

        let before = &self.tokens[..position];
        let name = name_of_body(before, self.text);

        if self.secret_maps.contains(&position) {
            let is_location = keys_of_map(&self.tokens[position..], self.text).any(locates_secret);
            return if is_location { BodyKind::SecretLocation } else { BodyKind::SecretMap };
        }
        if name.is_some_and(is_named_like_secret) && !self.is_in(BodyKind::Labels(1)) {
            return BodyKind::SecretVariable;
        }
        if let [.., function, open] = before
            && open.kind == TokenKind::OpenParen
            && function.text(self.text) == "object"
        {
            return BodyKind::Type;
        }

        // There, `onepassword` is the name of a provider.
        if name.or_else(|| key_at_end(before, self.text)) == Some("required_providers") {
            return BodyKind::Labels(0);
        }
        if self.outer_objects == OuterObjects::Values {
            return BodyKind::Other;
        }

        match (self.open_bodies.len(), name) {
            (1, Some("data" | "ephemeral" | "resource")) => BodyKind::Labels(1),
            (1, Some("inputs" | "locals")) => BodyKind::Other,
            (0 | 1, _) => BodyKind::Labels(0),
            _ if self.is_in(BodyKind::Labels(1)) => BodyKind::Labels(0),
            _ => BodyKind::Other,
        }
    }

    fn is_in(&self, kind: BodyKind) -> bool {
        self.open_bodies.last().is_some_and(|body| body.kind == kind)
    }

    /// Visits the attribute or the object item whose `=` or `:` is at `separator`.
    fn visit_item(&mut self, separator: usize, depth: i32) {
        let Some(key) = key_at_end(&self.tokens[..separator], self.text) else { return };
        let value = separator + 1;

        let body = self.open_bodies.last_mut().filter(|body| body.depth == depth);
        let kind = body.as_ref().map_or(BodyKind::Other, |body| body.kind);
        let mut secret_in_pair = None;
        if let Some(body) = body {
            if is_value_of_pair(key) {
                body.value = Some(value);
            } else if is_name_of_pair(key) {
                body.names_secret |= end_of_string(&self.tokens[value..], self.text)
                    .is_some_and(is_named_like_secret);
            }
            secret_in_pair = body.value.take_if(|_| body.names_secret);
        }
        if let Some(value) = secret_in_pair {
            self.add_value(value, kind);
        }

        let is_secret = match kind {
            _ if is_named_like_secret(key) => true,
            BodyKind::SecretMap => !describes_secret(key),
            BodyKind::SecretLocation => is_value_of_pair(key),
            BodyKind::SecretVariable => matches!(key, "default" | "expression"),
            BodyKind::Type | BodyKind::Labels(_) | BodyKind::Other => false,
        };
        if is_secret {
            self.add_value(value, kind);
        }
    }

    /// Adds the secret value at `position`, which is in a body of this `kind`.
    fn add_value(&mut self, position: usize, kind: BodyKind) {
        let Some(word) = word_as_value(&self.tokens[position..], self.text) else {
            return self.add_strings(position, kind);
        };

        let loop_variables =
            self.loop_variables.get_or_init(|| loop_variables(self.tokens, self.text));
        if kind != BodyKind::Type && !loop_variables.contains(word.text(self.text)) {
            self.spans.push(word.span);
        }
    }

    /// Adds the strings and records the maps that the value at `position` consists of: `"a"`, `["a", "b"]`,
    /// `c ? "a" : "b"`, `[for x in c : "a"]`, or `coalesce(c, "a")`. Strings in an index or in other calls are names, as in
    /// `var.tokens["ci"]` and `env("TOKEN")`, but the calls inside those calls are searched.
    fn add_strings(&mut self, mut position: usize, body: BodyKind) {
        use TokenKind::{
            Colon, Comma, Equal, Identifier, OpenBrace, OpenBracket, OpenHeredoc, OpenParen,
            OpenQuote, Question,
        };

        let mut starts_value = true;
        // The conditions and loops whose `:` is still to come.
        let mut expected_colons = 0;
        // For each open list, loop, or call, the number of elements to skip before those that are passed on. It's
        // `None` for a function that isn't known to pass any on.
        let mut skipped_elements: Vec<Option<usize>> = Vec::new();

        while let tokens @ [token, ..] = &self.tokens[position..] {
            let mut length = 1;
            let mut starts_next_value = true;
            match token.kind {
                OpenBrace | OpenBracket
                    if starts_value && let Some(parts) = LoopParts::find(tokens, self.text) =>
                {
                    skipped_elements.push(Some(0));
                    length = if parts.yields_element { parts.collection } else { parts.result };
                    expected_colons += usize::from(parts.yields_element);
                }
                OpenParen | OpenBracket if starts_value => skipped_elements.push(Some(0)),
                Identifier
                    if (starts_value || skipped_elements.last() == Some(&None))
                        && starts_call_with_values(tokens, self.text) =>
                {
                    skipped_elements.push(first_passed_argument(tokens, self.text));
                    length = 2;
                }
                Comma => {
                    let Some(skipped) = skipped_elements.last_mut() else { return };
                    *skipped = skipped.map(|count| count.saturating_sub(1));
                }
                Question => expected_colons += 1,
                Colon if expected_colons > 0 => expected_colons -= 1,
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

            let part = &tokens[..length];
            if starts_value {
                if matches!(token.kind, OpenQuote | OpenHeredoc)
                    && part.iter().any(is_text)
                    && !is_quoted_bool(&self.text[span_of(part).range()])
                {
                    self.spans.push(span_of(part));
                } else if is_map(part, self.text) && !matches!(body, BodyKind::Labels(_)) {
                    self.secret_maps.insert(position);
                }
            }

            position += length;
            starts_value =
                starts_next_value && skipped_elements.last().is_none_or(|count| *count == Some(0));
        }
    }
}

/// Checks for a setting like `secret = "true"` whose value is at `value`.
pub(crate) fn is_flag_named_like_secret(text: &str, value: Span) -> bool {
    let before = text[..value.start as usize].trim_ascii_end();
    is_quoted_bool(&text[value.range()])
        && before.strip_suffix('=').is_some_and(may_end_with_secret_name)
}

fn is_quoted_bool(code: &str) -> bool {
    matches!(code, "\"true\"" | "\"false\"")
}

const fn is_text(token: &Token) -> bool {
    matches!(token.kind, TokenKind::QuotedText | TokenKind::HeredocText)
}

/// Checks for an object that isn't a `for` expression.
fn is_map(value: &[Token], text: &str) -> bool {
    matches!(value, [open, first, ..] if open.kind == TokenKind::OpenBrace && first.text(text) != "for")
}

/// Returns the keys of the map that `tokens` start with, without those of nested maps.
fn keys_of_map<'t>(tokens: &'t [Token], text: &'t str) -> impl Iterator<Item = &'t str> {
    let mut depth = 0;
    (0..group(tokens).unwrap_or(tokens.len())).filter_map(move |position| {
        let kind = tokens[position].kind;
        depth += kind.nesting();
        let is_separator = depth == 1 && matches!(kind, TokenKind::Equal | TokenKind::Colon);
        if is_separator { key_at_end(&tokens[..position], text) } else { None }
    })
}

/// Returns the text at the end of the string that `tokens` start with, like `_PASSWORD` for `"${var.app}_PASSWORD"`.
fn end_of_string<'t>(tokens: &[Token], text: &'t str) -> Option<&'t str> {
    if tokens.first()?.kind != TokenKind::OpenQuote {
        return None;
    }

    let [.., last, _quote] = &tokens[..group(tokens)?] else { return None };
    is_text(last).then(|| last.text(text))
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

/// Checks whether `tokens` start with a call, unless its argument only says where to read a value, as in `file(…)`.
fn starts_call_with_values(tokens: &[Token], text: &str) -> bool {
    let [name, open, ..] = tokens else { return false };
    let name = name.text(text);
    open.kind == TokenKind::OpenParen && name != "env" && !name.contains("file")
}

/// Returns the position of the first argument that the call at the start of `tokens` may reveal.
fn first_passed_argument(tokens: &[Token], text: &str) -> Option<usize> {
    let name = tokens.first()?.text(text);
    if name == "format"
        && let [_, _, _, pattern, quote, ..] = tokens
        && quote.kind == TokenKind::CloseQuote
        && has_only_verbs(pattern.text(text))
    {
        return Some(1);
    }

    let (_, position) = PASSING_FUNCTIONS.iter().find(|(function, _)| *function == name)?;
    Some(*position)
}

/// Checks whether a pattern of `format`, like `%s:%05d`, has no letters or digits outside its verbs.
fn has_only_verbs(pattern: &str) -> bool {
    let is_flag = |c: char| c.is_ascii_digit() || "#+-.[]".contains(c);

    let mut parts = pattern.split('%');
    let start = parts.next();
    let after_verbs = parts.map(|part| {
        part.trim_start_matches(is_flag).strip_prefix(['d', 'q', 's', 'v']).unwrap_or(part)
    });
    start.into_iter().chain(after_verbs).all(|part| !part.contains(char::is_alphanumeric))
}

/// Checks whether the text before a separator ends with a secret's name, or with a comment that may follow one.
fn may_end_with_secret_name(before: &str) -> bool {
    let before = before.trim_ascii_end().trim_end_matches([')', '"']);
    before.ends_with("*/")
        || (has_ending_of_secret(before) && is_named_like_secret(name_at_end(before)))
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

/// Checks whether a `=` or `:` may be that in `name = "DB_PASSWORD"`.
fn may_name_secret_pair(text: &str, separator: usize) -> bool {
    let key = text[..separator].trim_ascii_end().trim_end_matches('"');
    if !is_name_of_pair(name_at_end(key)) {
        return false;
    }

    let value = text[separator + 1..].trim_ascii_start();
    let Some(string) = value.strip_prefix('"').and_then(|rest| rest.split('"').next()) else {
        return false;
    };

    // The next quote may be inside the string, as in `"${var.apps["web"]}_PASSWORD"`.
    let has_open_interpolation = string.rfind("${") > string.rfind('}');
    has_open_interpolation || is_named_like_secret(string)
}

fn name_at_end(text: &str) -> &str {
    let length = text.bytes().rev().take_while(|byte| is_ascii_name_part(*byte)).count();
    &text[text.len() - length..]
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
