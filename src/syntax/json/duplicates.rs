//! Duplicate names in an object. In HCL, a property can be repeated if it is a block. Therefore,
//! only values that cannot be the body of a block are checked. The schema decides whether a block
//! can be repeated.
//!
//! ```json
//! { "port": 80, "port": 443, "listener": {}, "listener": {} }
//! ```
//!
//! Here, only the second `"port"` is reported.

use super::tree::{Document, Kind, Property, Value};
use crate::diagnostic::Diagnostic;
use crate::messages::{duplicate_attribute, duplicate_object_key};
use crate::span::Span;
use crate::syntax::duplicates::for_each_twice;
use crate::syntax::lexer::lex;
use crate::syntax::named_values::have_same_value;
use std::cell::LazyCell;

/// Maximum number of characters of a name in a message.
const MAX_NAME_LENGTH: usize = 60;

/// How a JSON text is interpreted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Dialect {
    /// A Rootform file, where every object is a body.
    Rootform,
    /// Any other HCL file, where objects below the top level are either bodies or values of
    /// attributes.
    Hcl,
}

/// Returns a diagnostic for each duplicate name, in source order: `duplicate-attribute` in a body,
/// and `duplicate-object-key` in other objects. A key that's repeated with the same value loses nothing, and is harmless.
pub(crate) fn duplicates(text: &str, document: &Document, dialect: Dialect) -> Vec<Diagnostic> {
    let tokens = LazyCell::new(|| lex(text));
    let nested_role = match dialect {
        Dialect::Rootform => ObjectRole::Body,
        Dialect::Hcl => ObjectRole::BodyOrValue,
    };

    let mut diagnostics = Vec::new();
    let mut names = Vec::new();
    let mut pending = vec![(&document.value, ObjectRole::Body)];
    while let Some((value, role)) = pending.pop() {
        match &value.kind {
            Kind::Object(properties) => {
                names.clear();
                for Property { name, value } in properties {
                    if is_attribute(value) {
                        names.push((name.value(text), name.span));
                    }
                    if !value.is_scalar() {
                        pending.push((value, nested_role));
                    }
                }

                // Comments can be repeated.
                names.retain(|(name, _)| name != "//");
                for_each_twice(&names, |name, first, repeated| {
                    let is_harmless = matches!(role, ObjectRole::BodyOrValue)
                        && have_same_value([first, repeated], &tokens, text);
                    let diagnostic = duplicate(name, role, first, repeated);
                    diagnostics.push(diagnostic.advice_if(is_harmless));
                });
            }
            Kind::Array(elements) => {
                let containers = elements.iter().filter(|element| !element.is_scalar());
                pending.extend(containers.map(|container| (container, role)));
            }
            _ => {}
        }
    }

    diagnostics.sort_by_key(|diagnostic| diagnostic.span);
    diagnostics
}

/// What is known about an object without a schema.
#[derive(Clone, Copy)]
enum ObjectRole {
    Body,
    /// The object can also be the value of an attribute.
    BodyOrValue,
}

/// Checks whether a value certainly belongs to an attribute. A block is an object or an array of
/// objects.
fn is_attribute(value: &Value) -> bool {
    match &value.kind {
        Kind::Object(_) => false,
        Kind::Array(elements) => elements.iter().any(Value::is_scalar),
        _ => true,
    }
}

fn duplicate(name: &str, role: ObjectRole, first: Span, repeated: Span) -> Diagnostic {
    let name: String = name.escape_debug().take(MAX_NAME_LENGTH).collect();
    match role {
        ObjectRole::Body => duplicate_attribute::duplicate(&name, first, repeated),
        ObjectRole::BodyOrValue => duplicate_object_key::duplicate(&name, first, repeated),
    }
}

#[cfg(test)]
mod tests {
    use super::super::parse;
    use super::*;

    /// Returns the lint of each diagnostic, with the first name and the repeated name.
    fn duplicates_in(text: &str, dialect: Dialect) -> Vec<(&'static str, &str, &str)> {
        duplicates(text, &parse(text).unwrap(), dialect)
            .into_iter()
            .map(|Diagnostic { lint, span, related, .. }| {
                (lint, &text[related[0].span.range()], &text[span.range()])
            })
            .collect()
    }

    const ATTRIBUTE: &str = "duplicate-attribute";
    const KEY: &str = "duplicate-object-key";

    #[test]
    fn bodies_and_objects_are_distinguished() {
        let text = r#"{"a": 1, "a": 2, "b": {"c": 1, "c": "x"}}"#;
        let a = "\"a\"";
        let c = "\"c\"";
        assert_eq!(duplicates_in(text, Dialect::Hcl), [(ATTRIBUTE, a, a), (KEY, c, c)]);
        assert_eq!(duplicates_in(text, Dialect::Rootform), [(ATTRIBUTE, a, a), (ATTRIBUTE, c, c)]);
        assert_eq!(duplicates_in(r#"[{"a": 1, "a": 2}]"#, Dialect::Hcl), [(ATTRIBUTE, a, a)]);
        assert_eq!(duplicates_in(r#"{"x": [{"a": 1, "a": 2}]}"#, Dialect::Hcl), [(KEY, a, a)]);
    }

    #[test]
    fn names_are_compared_without_escapes() {
        let plain = r#""a/b""#;
        let escaped = r#""\u0061\/b""#;
        let text = format!("{{{plain}: 1, {escaped}: null}}");
        assert_eq!(duplicates_in(&text, Dialect::Hcl), [(ATTRIBUTE, plain, escaped)]);
    }

    #[test]
    fn blocks_and_comments_can_be_repeated() {
        for text in [
            r#"{"a": {}, "a": {}, "b": [{}], "b": [{}], "c": [], "c": []}"#,
            r#"{"//": "x", "//": "y"}"#,
            r#"{"a": 1, "a": {}}"#,
            r#"{"a": {"b": 1}, "a": {"b": 1}}"#,
            "1",
        ] {
            assert_eq!(duplicates_in(text, Dialect::Rootform), [], "{text}");
        }
    }

    #[test]
    fn lists_of_scalars_are_not_blocks() {
        let text = r#"{"rules": ["a"], "rules": "b"}"#;
        let name = "\"rules\"";
        assert_eq!(duplicates_in(text, Dialect::Rootform), [(ATTRIBUTE, name, name)]);
    }

    #[test]
    fn duplicates_refer_to_the_first_occurrence() {
        let text = r#"{"a": 1, "a": 2, "a": 3}"#;
        let diagnostics = duplicates(text, &parse(text).unwrap(), Dialect::Hcl);
        let spans: Vec<_> = diagnostics
            .iter()
            .map(|duplicate| (duplicate.related[0].span.start, duplicate.span.start))
            .collect();
        assert_eq!(spans, [(1, 9), (1, 17)]);
        assert_eq!(diagnostics[0].message, "attribute `a` is already set");
    }

    #[test]
    fn deeply_nested_documents_are_checked() {
        let text = r#"{"a":"#.repeat(255) + r#"{"b":1,"b":2}"# + &"}".repeat(255);
        assert_eq!(duplicates_in(&text, Dialect::Hcl).len(), 1);
    }
}
