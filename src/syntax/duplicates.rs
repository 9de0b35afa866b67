//! Duplicate attributes of a body and duplicate keys of an object. The reference implementation
//! reports an error for attributes. For keys, it silently uses the last value.

use super::lexer::lex;
use super::literal::{number_as_text, quoted};
use super::named_values::have_same_value;
use super::outline::Outline;
use super::token::{Token, TokenKind};
use super::validator::{Events, check};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::overflow::within_limit;
use crate::messages::{duplicate_attribute, duplicate_object_key};
use crate::span::Span;
use foldhash::{HashMap, HashMapExt};
use std::borrow::Cow;
use std::collections::hash_map::Entry;
use std::convert::identity;
use std::hash::Hash;
use std::iter;
use std::ops::Range;

/// Maximum number of characters of a key in a message.
const MAX_KEY_LENGTH: usize = 60;

/// Maximum number of names for which comparing all pairs is faster than hashing.
const MAX_PAIRWISE_NAMES: usize = 24;

/// Returns a `duplicate-attribute` diagnostic for each attribute that is already set in its body.
pub(crate) fn duplicate_attributes(
    text: &str,
    tokens: &[Token],
    outline: &Outline,
) -> Vec<Diagnostic> {
    let blocks = (0..outline.len()).filter(|&index| outline.item(index).is_block());
    let bodies = iter::once(None).chain(blocks.map(Some));

    let mut duplicates = Vec::new();
    let mut names = Vec::with_capacity(16);
    for body in bodies {
        names.clear();
        for item in outline.body(body).map(|index| outline.item(index)) {
            if !item.is_block() {
                let span = tokens[item.name].span;
                names.push((&text.as_bytes()[span.range()], span));
            }
        }

        for_each_twice(&names, |_, first, repeated| duplicates.push((first, repeated)));
    }

    // Creating them lazily keeps those beyond the limit out of memory.
    let diagnostics = duplicates.into_iter().map(|(first, repeated)| {
        duplicate_attribute::duplicate(&text[first.range()], first, repeated)
    });
    within_limit(diagnostics, identity)
}

/// Calls `twice` for each repeated name, with its first span and the repeated one, in order.
pub(crate) fn for_each_twice<N: Eq + Hash>(
    names: &[(N, Span)],
    mut twice: impl FnMut(&N, Span, Span),
) {
    // Most bodies are short.
    if names.len() <= MAX_PAIRWISE_NAMES {
        for (index, (name, span)) in names.iter().enumerate() {
            if let Some((_, first)) = names[..index].iter().find(|(earlier, _)| earlier == name) {
                twice(name, *first, *span);
            }
        }
        return;
    }

    let mut first_spans = HashMap::with_capacity(names.len());
    for (name, span) in names {
        match first_spans.entry(name) {
            Entry::Occupied(first) => twice(name, *first.get(), *span),
            Entry::Vacant(entry) => {
                entry.insert(*span);
            }
        }
    }
}

/// Finds duplicate keys of objects during the syntax check.
pub(crate) struct ObjectKeys<'a> {
    text: &'a str,
    tokens: &'a [Token],
    /// Keys of all open objects.
    keys: Vec<(KeyName<'a>, Span)>,
    /// The index in `keys` of the first key of each open object.
    object_starts: Vec<usize>,
    repeated: Vec<RepeatedKey>,
}

/// What two keys are compared by.
#[derive(PartialEq, Eq, Hash)]
struct KeyName<'a> {
    text: Cow<'a, str>,
    /// Whether `text` is the source of an expression such as `(var.team)`, and not its value.
    is_computed: bool,
}

/// A key that its object already has.
pub(super) struct RepeatedKey {
    pub(super) name: String,
    /// Whether `name` is the source of an expression, and not its value.
    pub(super) is_computed: bool,
    pub(super) span: Span,
    /// The span of the first key with this name.
    first_span: Span,
}

impl<'a> ObjectKeys<'a> {
    /// Creates a collector for a text and its tokens.
    pub(crate) fn new(text: &'a str, tokens: &'a [Token]) -> Self {
        Self { text, tokens, keys: Vec::new(), object_starts: Vec::new(), repeated: Vec::new() }
    }

    /// Returns the `duplicate-object-key` diagnostics.
    pub(crate) fn diagnostics(self) -> Vec<Diagnostic> {
        self.repeated.iter().map(RepeatedKey::diagnostic).collect()
    }

    /// Like [`Self::diagnostics`]. A key that's repeated with the same value loses nothing, and is harmless.
    pub(super) fn full_diagnostics(&self) -> Vec<Diagnostic> {
        let diagnostics = self.repeated.iter().map(|key| {
            let is_harmless = have_same_value([key.first_span, key.span], self.tokens, self.text);
            key.diagnostic().advice_if(is_harmless)
        });
        within_limit(diagnostics, identity)
    }
}

impl Events for ObjectKeys<'_> {
    fn open_object(&mut self) {
        self.object_starts.push(self.keys.len());
    }

    fn object_key(&mut self, key: Range<usize>, literal: Range<usize>) {
        let has_parentheses = key != literal;
        let key = &self.tokens[key];
        let literal = &self.tokens[literal];
        if has_parentheses && is_variable(self.text, literal) {
            return;
        }

        if let (Some(first), Some(last)) = (key.first(), key.last())
            && let Some(text) = literal_text(self.text, literal)
        {
            self.keys.push((KeyName { text, is_computed: false }, first.span.to(last.span)));
        }
    }

    fn computed_key(&mut self, key: Range<usize>) {
        let span = self.tokens[key.start].span.to(self.tokens[key.end - 1].span);
        self.keys.push((KeyName { text: self.text[span.range()].into(), is_computed: true }, span));
    }

    fn close_object(&mut self) {
        let start = self.object_starts.pop().unwrap_or(0);
        for_each_twice(&self.keys[start..], |key, first_span, span| {
            let name = key.text.to_string();
            self.repeated.push(RepeatedKey {
                name,
                is_computed: key.is_computed,
                span,
                first_span,
            });
        });
        self.keys.truncate(start);
    }
}

impl RepeatedKey {
    fn diagnostic(&self) -> Diagnostic {
        let name: String = if self.is_computed {
            self.name.chars().take(MAX_KEY_LENGTH).collect()
        } else {
            self.name.escape_debug().take(MAX_KEY_LENGTH).collect()
        };
        duplicate_object_key::duplicate(&name, self.first_span, self.span)
    }
}

/// Returns the keys in an expression that their object already has.
pub(super) fn repeated_keys(expression: &str) -> Vec<RepeatedKey> {
    // The syntax check needs a document, and the parentheses allow line breaks.
    const PREFIX: &str = "a = (";
    let text = format!("{PREFIX}{expression}\n)\n");
    let tokens = lex(&text);
    let mut keys = ObjectKeys::new(&text, &tokens);
    check(&text, &tokens, &mut keys);

    for key in &mut keys.repeated {
        let Range { start, end } = key.span.range();
        key.span = Span::new(start - PREFIX.len(), end - PREFIX.len());
    }
    keys.repeated
}

/// Checks whether a literal key refers to a variable if it is in parentheses, as `(name)` does.
fn is_variable(text: &str, literal: &[Token]) -> bool {
    let [token] = literal else { return false };
    token.kind != TokenKind::Number && !matches!(token.text(text), "true" | "false")
}

/// Returns the string that a literal key is converted to, or `None` if it is not known.
fn literal_text<'a>(text: &'a str, literal: &[Token]) -> Option<Cow<'a, str>> {
    match literal {
        [number] if number.kind == TokenKind::Number => number_as_text(number.text(text)),
        [name] => Some(Cow::Borrowed(name.text(text))),
        // A string with a line break is not closed, and its intended end is not known.
        [_, content, _] if content.text(text).contains('\n') => None,
        _ => quoted(text, literal),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::outline::Outliner;

    /// Returns the lint and the source of each diagnostic, with the offsets of the first name and the repeated name.
    fn duplicates_in(text: &str) -> Vec<(&str, &str, u32, u32)> {
        let tokens = lex(text);
        let mut outline = Outline::default();
        let mut events = (Outliner::new(&mut outline, &tokens), ObjectKeys::new(text, &tokens));
        assert_eq!(check(text, &tokens, &mut events), []);
        let mut diagnostics = events.1.diagnostics();
        diagnostics.extend(duplicate_attributes(text, &tokens, &outline));

        let mut duplicates = Vec::new();
        for Diagnostic { lint, span, related, .. } in diagnostics {
            duplicates.push((lint, &text[span.range()], related[0].span.start, span.start));
        }
        duplicates
    }

    #[test]
    fn duplicate_attribute_refers_to_the_first() {
        assert_eq!(duplicates_in("a = 1\nb = 2\na = 3\n"), [("duplicate-attribute", "a", 0, 12)]);
        assert_eq!(duplicates_in("a = 1\nb {\n  a = 2\n}\nb {\n  a = 3\n}\n"), []);
        assert_eq!(duplicates_in("b {\n  a = 1\n  c {}\n  a = 2\n}\n").len(), 1);
    }

    #[test]
    fn quoted_and_unquoted_keys_are_equal() {
        assert_eq!(
            duplicates_in("o = { a = 1, \"a\" = 2 }\n"),
            [("duplicate-object-key", "\"a\"", 6, 13)]
        );
        assert_eq!(
            duplicates_in("o = { \"\\u0061\" = 1, a = 2, \"$${a}\" = 3, \"a\\n\" = 4 }\n").len(),
            1
        );
        assert_eq!(duplicates_in("o = { a = { a = 1 }, b = { a = 1 } }\n"), []);
        assert_eq!(
            duplicates_in(
                "o = { (a) = 1, (b) = 2, \"${f()}\" = 3, \"${f()}\" = 4, a.b = 5, a = 6 }\n"
            ),
            []
        );
        assert_eq!(duplicates_in("o = { for k, v in m : k => v }\n"), []);
        assert_eq!(
            duplicates_in("o = { (true) = 1, (null) = 2, null = 3, 1e400 = 4, \"1e400\" = 5 }\n"),
            []
        );
        assert_eq!(duplicates_in("o = [{ a : 1\n a : 2 }]\n").len(), 1);
    }

    #[test]
    fn keys_are_compared_by_value() {
        for (first, second) in [
            ("(\"a\")", "a"),
            ("a", "( # b\n  (\"\\u0061\") /* c */\n)"),
            ("\"1\"", "1"),
            ("1.50", "(\"1.5\")"),
            ("(1)", "1e0"),
            ("(true)", "\"true\""),
            ("\"e\u{301}\"", "\"\u{e9}\""),
        ] {
            let text = format!("o = {{\n  {first} = 1\n  b = 2\n  {second} = 3\n}}\n");
            let first_start = text.find(first).unwrap() as u32;
            let second_start = text.rfind(second).unwrap() as u32;
            assert_eq!(
                duplicates_in(&text),
                [("duplicate-object-key", second, first_start, second_start)]
            );
        }
        for (first, second) in [
            ("(a)", "a"),
            ("(a)", "\"(a)\""),
            ("(\"a\").b", "a"),
            ("(1)", "\"1.0\""),
            ("(-1)", "1"),
        ] {
            assert_eq!(duplicates_in(&format!("o = {{ {first} = 1, {second} = 2 }}\n")), []);
        }
    }

    #[test]
    fn unclosed_key_is_ignored() {
        let text = "a = {\n  \"\\n\" = 1\n  \"\n\" = 2\n}\n";
        let tokens = lex(text);
        let mut keys = ObjectKeys::new(text, &tokens);
        assert_ne!(check(text, &tokens, &mut keys), []);
        assert_eq!(keys.diagnostics(), []);
        // Escapes keep the message on one line.
        let text = "a = { \"\\n\" = 1, \"\\n\" = 2 }\n";
        let tokens = lex(text);
        let mut keys = ObjectKeys::new(text, &tokens);
        check(text, &tokens, &mut keys);
        assert_eq!(keys.diagnostics()[0].message, "object key `\\n` is already set");
    }

    #[test]
    fn duplicates_in_large_bodies_are_found() {
        let mut text = (0..100).fold(String::new(), |text, n| format!("{text}a{n} = 1\n"));
        text.push_str("a7 = 2\na7 = 3\n");
        let duplicates = duplicates_in(&text);
        assert_eq!(duplicates.len(), 2);
        assert_eq!(duplicates[0].2, duplicates[1].2);
    }
}
