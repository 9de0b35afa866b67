//! The spans of the parts of a value, so that a diagnostic can point to the part that is wrong.

use super::into_string;
use crate::schema::types::fit::Step;
use crate::semantic::eval::{Constant, evaluate};
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::json;
use crate::syntax::parse::{expression, unwrapped};
use foldhash::HashMap;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ObjectKey};
use std::cell::RefCell;

/// Returns the span of the part of `value` at `path` in the document `text`.
///
/// If that part is computed, returns the span of the innermost enclosing part that is written out:
///
/// ```hcl
/// ports = [80, { tls = 443 }]         # `[1].tls` is at `443`
/// ports = [80, merge({ tls = 443 })]  # `[1].tls` is at the call
/// ```
pub(crate) fn place(text: &str, value: ValueRef<'_>, path: &[Step]) -> Span {
    match value {
        ValueRef::Native(_) => native_part(text, value.span(), path),
        ValueRef::Json(value) => json_part(text, value, path),
    }
}

fn native_part(text: &str, value_span: Span, path: &[Step]) -> Span {
    thread_local! {
        /// The source and the parts of the last value, which can have thousands of wrong parts.
        static LAST_VALUE: RefCell<(String, ValuePart)> = RefCell::default();
    }

    let source = &text[value_span.range()];
    LAST_VALUE.with_borrow_mut(|(last_source, whole)| {
        if last_source != source {
            *whole = expression(source).map_or_default(|tree| ValuePart::of(&tree, source));
            source.clone_into(last_source);
        }

        let mut part = &*whole;
        for step in path {
            let Some(child) = part.child(step) else { break };
            part = child;
        }
        part.span.map_or(value_span, |span| span.shifted(value_span.start))
    })
}

/// A part of a native value, with the elements or entries that are written out in it.
#[derive(Default)]
struct ValuePart {
    span: Option<Span>,
    elements: Vec<Self>,
    entries: HashMap<String, Self>,
}

impl ValuePart {
    /// Indexes a `node`. `source` is the text of the whole value.
    fn of(node: &Expression, source: &str) -> Self {
        let mut part = Self { span: node.span().map(Span::from), ..Self::default() };
        match unwrapped(node) {
            Expression::Array(elements) => {
                part.elements = elements.iter().map(|element| Self::of(element, source)).collect();
            }
            Expression::Object(entries) => {
                for (key, value) in entries {
                    let Some(name) = evaluate_key(key, source) else { continue };
                    part.entries.entry(name).or_insert_with(|| Self::of(value.expr(), source));
                }
            }
            _ => {}
        }
        part
    }

    fn child(&self, step: &Step) -> Option<&Self> {
        match step {
            Step::Index(index) => self.elements.get(*index),
            Step::Name(name) => self.entries.get(name),
        }
    }
}

/// Returns the name of a constant key, such as `a`, `"a"` or `(1 + 1)`.
fn evaluate_key(key: &ObjectKey, source: &str) -> Option<String> {
    let key = match key {
        ObjectKey::Ident(name) => return Some(name.as_str().to_owned()),
        ObjectKey::Expression(key) => key,
    };

    let Constant::Known(value) = evaluate(key, source) else { return None };
    into_string(value)
}

fn json_part(text: &str, value: &json::Value, path: &[Step]) -> Span {
    let mut part = value;
    for step in path {
        let Some(child) = json_child(text, part, step) else { break };
        part = child;
    }
    part.span
}

fn json_child<'v>(text: &str, parent: &'v json::Value, step: &Step) -> Option<&'v json::Value> {
    match step {
        Step::Index(index) => parent.as_array()?.get(*index),
        Step::Name(name) => {
            // The last of several properties with the same name takes effect.
            let properties = parent.as_object()?;
            let property =
                properties.iter().rfind(|property| property.name.value(text) == *name)?;
            Some(&property.value)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;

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
}
