//! Evaluation of attribute values that do not depend on variables or functions, spans of their
//! parts, and the source code of expressions that are not evaluated, such as types.

use super::types::fit::Step;
use crate::eval::{self, Constant, Number, Value, evaluate};
use crate::span::Span;
use crate::syntax::document::{ValueRef, ValueTree};
use crate::syntax::duplicates::ObjectKeys;
use crate::syntax::json::{self, Kind};
use crate::syntax::lexer::lex;
use crate::syntax::literal::{quoted, span_of, trimmed};
use crate::syntax::parse::{expression, unwrapped};
use crate::syntax::template::{JsonTemplate, is_template};
use crate::syntax::token::TokenKind;
use crate::syntax::validator::check_value;
use crate::types::{self, NoScope, infer_value};
use hcl_edit::expr::{Expression, ObjectKey};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Maximum nesting depth of JSON values that are evaluated.
const MAX_DEPTH: usize = 128;

/// Returns the value of `value` in the document `text`, or `None` if it is not constant or cannot
/// be evaluated.
pub fn value_of(text: &str, value: ValueRef<'_>) -> Option<Value> {
    match value {
        ValueRef::Native(tokens) => {
            let tokens = trimmed(tokens);
            // Fast path: most values are plain strings or names.
            if let Some(string) = quoted(text, tokens) {
                return Some(Value::String(string.into_owned()));
            }
            if let [one] = tokens
                && one.kind == TokenKind::Identifier
                && one.text(text) != "null"
            {
                return one.text(text).parse().ok().map(Value::Bool);
            }
            constant(text.get(value.span().range())?)
        }
        ValueRef::Json(value) => json_value(text, value, template, 0),
    }
}

/// Like [`value_of`], for a setting in a schema document. Its JSON strings are plain text.
pub(super) fn value_of_setting(text: &str, value: ValueRef<'_>) -> Option<Value> {
    match value {
        ValueRef::Native(_) => value_of(text, value),
        ValueRef::Json(value) => json_value(text, value, plain_text, 0),
    }
}

/// Returns what is known about `value` if all names and functions are unknown.
pub(super) fn type_of(text: &str, value: ValueRef<'_>) -> types::Type {
    let tree = || ValueTree::of_text(text.get(value.span().range())?);
    let inferred = infer_value(&mut NoScope, text, value, tree);
    inferred
        .filter(|inferred| inferred.problems.is_empty())
        .map_or(types::Type::UNKNOWN, |inferred| inferred.of)
}

/// Returns the value of the expression `source`.
fn constant(source: &str) -> Option<Value> {
    match evaluate(&expression(source)?, source) {
        Constant::Known(value) => Some(value),
        Constant::NotConstant(_) | Constant::Error(_) => None,
    }
}

/// Returns the value of a JSON value. `read_string` returns that of each string and name in it.
fn json_value(
    text: &str,
    value: &json::Value,
    read_string: fn(&str) -> Option<Value>,
    depth: usize,
) -> Option<Value> {
    if depth > MAX_DEPTH {
        return None;
    }

    match &value.kind {
        Kind::Null => Some(Value::Null(eval::Type::Dynamic)),
        Kind::Bool(value) => Some(Value::Bool(*value)),
        Kind::Number => Number::parse(value.spelling(text)).map(Value::Number),
        Kind::String(string) => read_string(&string.value(text)),
        Kind::Array(elements) => {
            let elements =
                elements.iter().map(|element| json_value(text, element, read_string, depth + 1));
            elements.collect::<Option<_>>().map(Value::Tuple)
        }
        Kind::Object(properties) => {
            let mut items = BTreeMap::new();
            for property in properties {
                let Some(Value::String(name)) =
                    read_string(&property.name.value(text))?.to_string_value().ok()
                else {
                    return None;
                };
                items.insert(name, json_value(text, &property.value, read_string, depth + 1)?);
            }
            Some(Value::Object(items))
        }
    }
}

/// Returns the value of a JSON string that is not a template.
fn plain_text(text: &str) -> Option<Value> {
    // Stored schemas can have `"max": "${2 * 1024}"`, which would be invalid as text.
    match template(text) {
        Some(Value::String(_)) | None => Some(normalized_string(text)),
        computed => computed,
    }
}

/// HCL normalizes strings to NFC.
fn normalized_string(text: &str) -> Value {
    Value::String(unicode_normalization::UnicodeNormalization::nfc(text).collect())
}

/// Returns the value of a JSON string, which is a template.
fn template(text: &str) -> Option<Value> {
    if !is_template(text) {
        return Some(normalized_string(text));
    }

    let template = JsonTemplate::of(text);
    if let Ok(inside) = template.interpolation() {
        return constant(&template.text[span_of(inside).range()]);
    }

    // The template is evaluated as a heredoc, which adds a line break.
    match constant(template.text.trim_end())? {
        Value::String(text) => text.strip_suffix('\n').map(|text| Value::String(text.to_owned())),
        _ => None,
    }
}

/// Returns the span of the part of `value` at `path` in the document `text`. If that part is
/// computed, the span of the innermost enclosing part that is written out.
pub(crate) fn place(text: &str, value: ValueRef<'_>, path: &[Step]) -> Span {
    match value {
        ValueRef::Native(_) => {
            let span = value.span();
            let source = &text[span.range()];
            let part = expression(source)
                .and_then(|tree| hcl_edit::Span::span(part(&tree, source, path)))
                .map(|part| Span::from(part).shifted(span.start));
            part.unwrap_or(span)
        }
        ValueRef::Json(value) => {
            let steps = path.iter().try_fold(value, |value, step| {
                let inside = match step {
                    Step::Index(at) => value.as_array().and_then(|elements| elements.get(*at)),
                    Step::Name(name) => {
                        // The last of several properties with the same name takes effect.
                        let mut properties = value.as_object().unwrap_or_default().iter().rev();
                        let named = properties.find(|property| property.name.value(text) == *name);
                        named.map(|property| &property.value)
                    }
                };
                inside.ok_or(value)
            });
            let (Ok(found) | Err(found)) = steps;
            found.span
        }
    }
}

/// Returns the part of `tree` at `path`. `tree` was parsed from `source`.
fn part<'e>(tree: &'e Expression, source: &str, path: &[Step]) -> &'e Expression {
    let Some((step, rest)) = path.split_first() else { return tree };
    let inside = match (unwrapped(tree), step) {
        (Expression::Array(elements), Step::Index(at)) => elements.get(*at),
        (Expression::Object(items), Step::Name(name)) => {
            let mut items = items.iter();
            let named = items.find(|(key, _)| key_name(key, source).as_deref() == Some(name));
            named.map(|(_, value)| value.expr())
        }
        _ => None,
    };
    inside.map_or(tree, |inside| part(inside, source, rest))
}

fn key_name(key: &ObjectKey, source: &str) -> Option<String> {
    let key = match key {
        ObjectKey::Ident(name) => return Some(name.as_str().to_owned()),
        ObjectKey::Expression(key) => key,
    };
    match evaluate(key, source) {
        Constant::Known(value) => match value.to_string_value() {
            Ok(Value::String(name)) => Some(name),
            _ => None,
        },
        Constant::NotConstant(_) | Constant::Error(_) => None,
    }
}

/// Source code of an expression that is parsed but not evaluated.
pub(super) struct ExpressionText<'t> {
    /// Source code of the expression. In JSON, the content of the string without `${…}`.
    pub(super) text: Cow<'t, str>,
    /// Span of the value in the document.
    value: Span,
    /// Offset of the expression in the document, or `None` in JSON, where it can contain escapes.
    start: Option<u32>,
}

impl<'t> ExpressionText<'t> {
    /// Returns the expression of `value` in the document `text`.
    pub(super) fn of(text: &'t str, value: ValueRef<'t>) -> Option<Self> {
        let (expression, start) = match value {
            ValueRef::Native(_) => {
                let inner = value.unwrapped().span();
                (Cow::Borrowed(text.get(inner.range())?), Some(inner.start))
            }
            ValueRef::Json(json) => match &json.kind {
                Kind::String(string) => {
                    let text = string.value(text);
                    let template = JsonTemplate::of(&text);
                    let inside = template.interpolation().ok();
                    let inside =
                        inside.map(|inside| template.text[span_of(inside).range()].to_owned());
                    (inside.map_or(text, Cow::Owned), None)
                }
                Kind::Bool(_) | Kind::Number | Kind::Null => {
                    (Cow::Borrowed(json.spelling(text)), None)
                }
                Kind::Array(_) | Kind::Object(_) => return None,
            },
        };
        Some(Self { text: expression, value: value.span(), start })
    }

    /// Returns the parsed expression, or `None` if it has syntax errors.
    pub(super) fn tree(&self) -> Option<Expression> {
        expression(&self.text)
    }

    /// Returns the span in the document of a part of the expression.
    pub(super) fn place(&self, part: Option<Span>) -> Span {
        part.zip(self.start).map_or(self.value, |(part, start)| part.shifted(start))
    }

    /// Returns the first duplicate key of an object in the expression, and its span in the
    /// document. Expressions with duplicate keys are not parsed.
    pub(super) fn duplicate_key(&self) -> Option<(String, Span)> {
        let tokens = lex(&self.text);
        let mut keys = ObjectKeys::new(&self.text, &tokens);
        check_value(&self.text, &tokens, &mut keys);
        let span = keys.diagnostics().first()?.span;
        Some((self.text[span.range()].trim_matches('"').to_owned(), self.place(Some(span))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn json(text: &str) -> Option<String> {
        let document = json::parse(text).expect("JSON");
        value_of(text, ValueRef::Json(&document.value)).map(|value| format!("{value:?}"))
    }

    fn native(text: &str) -> Option<String> {
        value_of(text, ValueRef::Native(&lex(text))).map(|value| format!("{value:?}"))
    }

    #[test]
    fn native_and_json_values_are_equal() {
        for (text, form) in [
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
            (
                "true ? \"a\" : \"b\"",
                "\"${true ? \"a\" : \"b\"}\""
                    .replace("\"a\" : \"b\"", "\\\"a\\\" : \\\"b\\\"")
                    .as_str(),
            ),
        ] {
            assert!(native(text).is_some(), "{text}");
            assert_eq!(native(text), json(form), "{text} {form}");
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
    fn finds_spans_in_native_values() {
        let index = Step::Index;
        let name = |name: &str| Step::Name(name.to_owned());
        for (text, path, part) in [
            ("[1, [2, 3], 4]", vec![index(1), index(1)], "3"),
            ("[\n  1, # one\n  2,\n]", vec![index(1)], "2"),
            ("{ a = 1, \"b c\" : { d = [x] }, }", vec![name("b c"), name("d"), index(0)], "x"),
            ("{\n  a = 1 # no, [\n  b = f(1,\n 2)\n}", vec![name("b")], "f(1,\n 2)"),
            ("{ (\"a\") = 1, 2 = 3 }", vec![name("2")], "3"),
            ("([\"${a}, ${b}\", \"c\"])", vec![index(1)], "\"c\""),
            ("\"${[1, 2]}\"", vec![index(1)], "2"),
            ("[<<E\n, x\nE\n, 2]", vec![index(1)], "2"),
            // The path ends at the conditional, which is computed.
            ("[1, true ? [2] : [3]]", vec![index(1), index(0)], "true ? [2] : [3]"),
            ("[for x in [1] : x]", vec![index(0)], "[for x in [1] : x]"),
            ("{ for k in [1] : k => k }", vec![name("1")], "{ for k in [1] : k => k }"),
            ("[1][0]", vec![index(0)], "[1][0]"),
            ("{ a = 1 }", vec![name("b")], "{ a = 1 }"),
        ] {
            let span = place(text, ValueRef::Native(&lex(text)), &path);
            assert_eq!(&text[span.range()], part, "{text}");
        }
    }

    #[test]
    fn finds_spans_in_json_values() {
        let name = |name: &str| Step::Name(name.to_owned());
        for (text, path, part) in [
            ("[1, {\"a\": 2, \"a\": [3]}]", vec![Step::Index(1), name("a"), Step::Index(0)], "3"),
            ("{\"a\": 1}", vec![name("b")], "{\"a\": 1}"),
            ("[\"${[1]}\"]", vec![Step::Index(0), Step::Index(0)], "\"${[1]}\""),
        ] {
            let document = json::parse(text).expect("JSON");
            let span = place(text, ValueRef::Json(&document.value), &path);
            assert_eq!(&text[span.range()], part, "{text}");
        }
    }

    #[test]
    fn heredoc_is_evaluated() {
        assert_eq!(native("<<E\nx\nE\n").as_deref(), Some("String(\"x\\n\")"));
        assert_eq!(json("\"a ${\\\"b\\\"}\\n${1}\"").as_deref(), Some("String(\"a b\\n1\")"));
    }
}
