//! Evaluation of attribute values that do not depend on variables or functions.

mod parts;

pub(crate) use parts::place;

use crate::semantic::eval::{self, Constant, Number, Value, evaluate};
use crate::semantic::types::{self, NoScope, infer_value};
use crate::syntax::document::{ValueRef, ValueTree};
use crate::syntax::json::{self, Kind};
use crate::syntax::literal::{quoted, span_of, trimmed};
use crate::syntax::parse::expression;
use crate::syntax::template::{JsonTemplate, is_template};
use crate::syntax::token::TokenKind;
use std::collections::BTreeMap;
use unicode_normalization::UnicodeNormalization as _;

/// Maximum nesting depth of JSON values that are evaluated.
const MAX_DEPTH: usize = 128;

/// Returns the value of `value` in the document `text`, or `None` if it is not constant or cannot
/// be evaluated.
pub(crate) fn value_of(text: &str, value: ValueRef<'_>) -> Option<Value> {
    let tokens = match value {
        ValueRef::Native(tokens) => trimmed(tokens),
        ValueRef::Json(value) => return evaluate_json(text, value, evaluate_template, 0),
    };

    // Most values are plain strings or single names, which do not have to be parsed.
    if let Some(string) = quoted(text, tokens) {
        return Some(Value::String(string.into_owned()));
    }
    if let [token] = tokens
        && token.kind == TokenKind::Identifier
    {
        match token.text(text) {
            "true" => return Some(Value::Bool(true)),
            "false" => return Some(Value::Bool(false)),
            "null" => {}
            _variable => return None,
        }
    }

    evaluate_source(text.get(value.span().range())?)
}

/// Like [`value_of`], for a setting in a schema document. Its JSON strings are plain text.
pub(super) fn value_of_setting(text: &str, value: ValueRef<'_>) -> Option<Value> {
    match value {
        ValueRef::Native(_) => value_of(text, value),
        ValueRef::Json(value) => evaluate_json(text, value, evaluate_setting_string, 0),
    }
}

/// Returns what is known about `value` if all names and functions are unknown.
pub(super) fn type_of(text: &str, value: ValueRef<'_>) -> types::Type {
    let parse = || ValueTree::of_text(text.get(value.span().range())?);

    match infer_value(&mut NoScope, text, value, parse) {
        Some(inferred) if inferred.problems.is_empty() => inferred.value,
        _ => types::Type::UNKNOWN,
    }
}

/// Converts a string, a number or a boolean to a string, as HCL does.
pub(super) fn into_string(value: Value) -> Option<String> {
    match value.into_string_value() {
        Ok(Value::String(text)) => Some(text),
        _ => None,
    }
}

/// Returns the value of the native expression `source`.
pub(super) fn evaluate_source(source: &str) -> Option<Value> {
    match evaluate(&expression(source)?, source) {
        Constant::Known(value) => Some(value),
        Constant::NotConstant(_) | Constant::Error(_) => None,
    }
}

/// Returns the value of a JSON value. `evaluate_string` is called for each string and name in it.
fn evaluate_json(
    text: &str,
    value: &json::Value,
    evaluate_string: fn(&str) -> Option<Value>,
    depth: usize,
) -> Option<Value> {
    if depth > MAX_DEPTH {
        return None;
    }
    let evaluate_child = |child| evaluate_json(text, child, evaluate_string, depth + 1);

    match &value.kind {
        Kind::Null => Some(Value::Null(eval::ConstantType::Dynamic)),
        Kind::Bool(value) => Some(Value::Bool(*value)),
        Kind::Number => Number::parse(value.spelling(text)).map(Value::Number),
        Kind::String(string) => evaluate_string(&string.value(text)),
        Kind::Array(elements) => {
            let elements = elements.iter().map(evaluate_child).collect::<Option<_>>()?;
            Some(Value::Tuple(elements))
        }
        Kind::Object(properties) => {
            let mut entries = BTreeMap::new();
            for property in properties {
                let key = evaluate_string(&property.name.value(text))?;
                entries.insert(into_string(key)?, evaluate_child(&property.value)?);
            }
            Some(Value::Object(entries))
        }
    }
}

/// Returns the value of a JSON string in a schema document: its text, unless it computes a value
/// that is not a string.
fn evaluate_setting_string(text: &str) -> Option<Value> {
    // Stored schemas can have `"max": "${2 * 1024}"`, which would be invalid as text.
    match evaluate_template(text) {
        Some(Value::String(_)) | None => Some(normalized_string(text)),
        computed => computed,
    }
}

/// Returns the value of a JSON string, which is a template.
fn evaluate_template(text: &str) -> Option<Value> {
    if !is_template(text) {
        return Some(normalized_string(text));
    }

    // A single interpolation, such as `"${[1, 2]}"`, keeps the type of its value.
    let template = JsonTemplate::of(text);
    if let Ok(tokens) = template.interpolation() {
        return evaluate_source(&template.text[span_of(tokens).range()]);
    }

    // The template is evaluated as a heredoc, which adds a line break.
    let Value::String(heredoc) = evaluate_source(template.text.trim_end())? else { return None };
    Some(Value::String(heredoc.strip_suffix('\n')?.to_owned()))
}

/// Returns `text` as a value. HCL normalizes strings to NFC.
fn normalized_string(text: &str) -> Value {
    Value::String(text.nfc().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;

    fn json(text: &str) -> Option<String> {
        let document = json::parse(text).expect("JSON");
        value_of(text, ValueRef::Json(&document.value)).map(|value| format!("{value:?}"))
    }

    fn native(text: &str) -> Option<String> {
        value_of(text, ValueRef::Native(&lex(text))).map(|value| format!("{value:?}"))
    }

    #[test]
    fn native_and_json_values_are_equal() {
        for (text, json_text) in [
            ("\"a\"", "\"a\""),
            ("12", "12"),
            ("-1.5e3", "-1.5e3"),
            ("true", "true"),
            ("null", "null"),
            ("[1, \"x\", [2]]", "[1, \"x\", [2]]"),
            ("{ a = 1, \"b\" = { c = true } }", "{\"a\": 1, \"b\": {\"c\": true}}"),
            ("\"a${1 + 1}b\"", "\"a${1 + 1}b\""),
            ("\"${1 + 1}\"", "\"${1 + 1}\""),
            ("\"$${x}\"", "\"$${x}\""),
            ("\"a\\nb\"", "\"a\\nb\""),
            (r#"true ? "a" : "b""#, r#""${true ? \"a\" : \"b\"}""#),
        ] {
            assert!(native(text).is_some(), "{text}");
            assert_eq!(native(text), json(json_text), "{text} {json_text}");
        }
    }

    #[test]
    fn values_that_are_not_constant_are_skipped() {
        for text in ["x", "f(1)", "\"${x}\"", "[x]", "{ a = x.y }", "1 / \"a\""] {
            assert_eq!(native(text), None, "{text}");
        }
        assert_eq!(json("{\"a\": [\"${x}\"]}"), None);
    }

    #[test]
    fn heredoc_is_evaluated() {
        assert_eq!(native("<<E\nx\nE\n").as_deref(), Some("String(\"x\\n\")"));
        assert_eq!(json("\"a ${\\\"b\\\"}\\n${1}\"").as_deref(), Some("String(\"a b\\n1\")"));
    }
}
