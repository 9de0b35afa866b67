//! Duplicate attributes of a body and duplicate keys of an object. The reference implementation
//! reports an error for attributes. For keys, it silently uses the last value.

use super::lexer::lex;
use super::literal::{number_as_text, quoted};
use super::outline::Outline;
use super::token::{Token, TokenKind};
use super::validator::{Events, check};
use crate::diagnostic::Diagnostic;
use crate::messages::{duplicate_attribute, duplicate_object_key};
use crate::span::Span;
use foldhash::{HashMap, HashMapExt};
use std::borrow::Cow;
use std::collections::hash_map::Entry;
use std::hash::Hash;
use std::ops::Range;

/// Maximum number of characters of a key in a message.
const LONGEST_NAME: usize = 60;

/// Returns a `duplicate-attribute` diagnostic for each attribute that is already set in its body.
pub fn duplicate_attributes(text: &str, tokens: &[Token], outline: &Outline) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
    let blocks = (0..outline.len()).filter(|&index| outline.item(index).is_block());
    let mut names = Vec::with_capacity(16);
    for body in std::iter::once(None).chain(blocks.map(Some)) {
        names.clear();
        for item in outline.body(body).map(|index| outline.item(index)) {
            if !item.is_block() {
                let span = tokens[item.name].span;
                names.push((&text.as_bytes()[span.range()], span));
            }
        }

        for_each_twice(&names, |_, first, second| {
            diagnostics.push(duplicate_attribute::duplicate(&text[first.range()], first, second));
        });
    }
    diagnostics
}

/// Calls `twice` for each repeated name, with its first span and the repeated one, in order.
///
/// Most bodies are short. For these, comparing all pairs is faster than hashing.
pub fn for_each_twice<N: Eq + Hash>(names: &[(N, Span)], mut twice: impl FnMut(&N, Span, Span)) {
    if names.len() <= 24 {
        for (index, (name, span)) in names.iter().enumerate() {
            if let Some((_, first)) = names[..index].iter().find(|(other, _)| other == name) {
                twice(name, *first, *span);
            }
        }
        return;
    }

    let mut first = HashMap::with_capacity(names.len());
    for (name, span) in names {
        match first.entry(name) {
            Entry::Occupied(first) => twice(name, *first.get(), *span),
            Entry::Vacant(entry) => drop(entry.insert(*span)),
        }
    }
}

/// Finds duplicate keys of objects during the syntax check.
pub struct ObjectKeys<'a> {
    text: &'a str,
    tokens: &'a [Token],
    /// Keys of all open objects.
    keys: Vec<(Key<'a>, Span)>,
    /// The index in `keys` of the first key of each open object.
    objects: Vec<usize>,
    repeated: Vec<RepeatedKey>,
}

#[derive(PartialEq, Eq, Hash)]
struct Key<'a> {
    name: Cow<'a, str>,
    /// Whether `name` is the source of an expression, and not its value.
    is_computed: bool,
}

pub(super) struct RepeatedKey {
    pub(super) name: String,
    pub(super) is_computed: bool,
    first: Span,
    pub(super) again: Span,
}

impl<'a> ObjectKeys<'a> {
    /// Creates a collector for a text and its tokens.
    pub fn new(text: &'a str, tokens: &'a [Token]) -> Self {
        Self { text, tokens, keys: Vec::new(), objects: Vec::new(), repeated: Vec::new() }
    }

    /// Returns the `duplicate-object-key` diagnostics.
    pub fn diagnostics(self) -> Vec<Diagnostic> {
        let report = |key: &RepeatedKey| {
            let name =
                if key.is_computed { key.name.clone() } else { key.name.escape_debug().collect() };
            let name: String = name.chars().take(LONGEST_NAME).collect();
            duplicate_object_key::duplicate(&name, key.first, key.again)
        };
        self.repeated.iter().map(report).collect()
    }
}

/// Returns the keys in an expression that their object already has.
pub(super) fn repeated_keys(expression: &str) -> Vec<RepeatedKey> {
    const BEFORE: &str = "a = (";
    let text = format!("{BEFORE}{expression}\n)\n");
    let tokens = lex(&text);
    let mut keys = ObjectKeys::new(&text, &tokens);
    check(&text, &tokens, &mut keys);

    let in_expression = |span: Span| {
        Span::new(span.start as usize - BEFORE.len(), span.end as usize - BEFORE.len())
    };
    keys.repeated
        .into_iter()
        .map(|key| RepeatedKey { again: in_expression(key.again), ..key })
        .collect()
}

impl Events for ObjectKeys<'_> {
    fn open_object(&mut self) {
        self.objects.push(self.keys.len());
    }

    fn object_key(&mut self, key: Range<usize>, literal: Range<usize>) {
        let in_parentheses = key != literal;
        let key = &self.tokens[key];
        let literal = &self.tokens[literal];
        let Some((first, last)) = key.first().zip(key.last()) else { return };
        if let Some(name) = name(self.text, literal, in_parentheses) {
            self.keys.push((Key { name, is_computed: false }, first.span.to(last.span)));
        }
    }

    fn computed_key(&mut self, key: Range<usize>) {
        let span = self.tokens[key.start].span.to(self.tokens[key.end - 1].span);
        self.keys.push((Key { name: self.text[span.range()].into(), is_computed: true }, span));
    }

    fn close_object(&mut self) {
        let start = self.objects.pop().unwrap_or(0);
        for_each_twice(&self.keys[start..], |key, first, again| {
            self.repeated.push(RepeatedKey {
                name: key.name.to_string(),
                is_computed: key.is_computed,
                first,
                again,
            });
        });
        self.keys.truncate(start);
    }
}

/// Returns the name that a key evaluates to, or `None` if it is not known.
fn name<'a>(text: &'a str, literal: &[Token], in_parentheses: bool) -> Option<Cow<'a, str>> {
    match literal {
        [token] if token.kind == TokenKind::Number => number_as_text(token.text(text)),
        [token] => {
            // A name in parentheses is a variable.
            let name = token.text(text);
            let is_known = !in_parentheses || matches!(name, "true" | "false");
            is_known.then_some(Cow::Borrowed(name))
        }
        // A string with a line break is not closed, and its intended end is not known.
        [_, inner, _] if inner.text(text).contains('\n') => None,
        _ => quoted(text, literal),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::syntax::outline::Outliner;

    fn places(text: &str) -> Vec<(&str, &str, u32, u32)> {
        let tokens = lex(text);
        let mut outline = Outline::default();
        let mut events = (Outliner::new(&mut outline, &tokens), ObjectKeys::new(text, &tokens));
        assert_eq!(check(text, &tokens, &mut events), []);
        let mut diagnostics = events.1.diagnostics();
        diagnostics.extend(duplicate_attributes(text, &tokens, &outline));
        let place = |f: &Diagnostic| (f.lint, f.related[0].span.start, f.span.start);
        diagnostics
            .iter()
            .map(|f| (place(f).0, &text[f.span.range()], place(f).1, place(f).2))
            .collect()
    }

    #[test]
    fn duplicate_attribute_refers_to_the_first() {
        assert_eq!(places("a = 1\nb = 2\na = 3\n"), [("duplicate-attribute", "a", 0, 12)]);
        assert_eq!(places("a = 1\nb {\n  a = 2\n}\nb {\n  a = 3\n}\n"), []);
        assert_eq!(places("b {\n  a = 1\n  c {}\n  a = 2\n}\n").len(), 1);
    }

    #[test]
    fn quoted_and_unquoted_keys_are_equal() {
        assert_eq!(
            places("o = { a = 1, \"a\" = 2 }\n"),
            [("duplicate-object-key", "\"a\"", 6, 13)]
        );
        assert_eq!(
            places("o = { \"\\u0061\" = 1, a = 2, \"$${a}\" = 3, \"a\\n\" = 4 }\n").len(),
            1
        );
        assert_eq!(places("o = { a = { a = 1 }, b = { a = 1 } }\n"), []);
        assert_eq!(
            places("o = { (a) = 1, (b) = 2, \"${f()}\" = 3, \"${f()}\" = 4, a.b = 5, a = 6 }\n"),
            []
        );
        assert_eq!(places("o = { for k, v in m : k => v }\n"), []);
        assert_eq!(
            places("o = { (true) = 1, (null) = 2, null = 3, 1e400 = 4, \"1e400\" = 5 }\n"),
            []
        );
        assert_eq!(places("o = [{ a : 1\n a : 2 }]\n").len(), 1);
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
            let at = (text.find(first).unwrap() as u32, text.rfind(second).unwrap() as u32);
            assert_eq!(places(&text), [("duplicate-object-key", second, at.0, at.1)]);
        }
        for (first, second) in [
            ("(a)", "a"),
            ("(a)", "\"(a)\""),
            ("(\"a\").b", "a"),
            ("(1)", "\"1.0\""),
            ("(-1)", "1"),
        ] {
            assert_eq!(places(&format!("o = {{ {first} = 1, {second} = 2 }}\n")), []);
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
        let found = places(&text);
        assert_eq!(found.len(), 2);
        assert_eq!(found[0].2, found[1].2);
    }
}
