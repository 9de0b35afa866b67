//! Guesses what a value is meant to be from its syntax alone, to give better advice for a mistake.

use super::decoder::FileDecoder;
use crate::languages::rootform::typing::{PATH_ROOTS, SymbolKind};
use crate::languages::rootform::value::is_plain_reference;
use crate::schema::Value;
use crate::semantic::condition::expr::{Kind, StepKind, Traversal};
use crate::syntax::document::ValueRef;
use std::iter;

impl<'t> FileDecoder<'_, 't> {
    /// Checks whether a value has the syntax of the `expected` type. It may still be invalid.
    pub(super) fn looks_like(&self, expected: &Value, value: ValueRef<'t>) -> bool {
        if let Value::List(item_type) | Value::OneOrList(item_type) = expected {
            if let Some(items) = value.elements(self.text()) {
                return items.into_iter().all(|item| self.looks_like(item_type, item));
            }
            return matches!(expected, Value::OneOrList(_)) && self.looks_like(item_type, value);
        }

        match (expected, self.expression_kind(value)) {
            (Value::Static, Kind::String(_)) => true,
            (Value::Enum(words), Kind::String(text)) => words.contains(&&*text),
            // `concept.queue` or `aws.concept.queue`
            (Value::Reference, Kind::Traversal(traversal)) => {
                names_in(&traversal).take(2).any(|name| SymbolKind::from_word(name).is_some())
            }
            (Value::Traversal, Kind::Traversal(traversal)) => {
                PATH_ROOTS.contains(&&*traversal.root.text)
            }
            (Value::Predicate | Value::Assertion, kind) => {
                matches!(kind, Kind::Bool(_) | Kind::Not(_) | Kind::Binary(_) | Kind::Call(_))
            }
            _ => false,
        }
    }

    /// Checks whether a value has the syntax of a reference to a concept, such as `concept.queue` or
    /// `aws.concept.queue`.
    pub(super) fn looks_like_concept(&self, value: ValueRef<'t>) -> bool {
        match self.expression_kind(value) {
            Kind::Traversal(traversal) => refers_to_concept(names_in(&traversal)),
            // Early versions of the language wrote references in JSON without `${…}`.
            Kind::String(text) if self.document.is_json() => {
                is_plain_reference(&self.text()[value.span().range()])
                    && refers_to_concept(text.split('.'))
            }
            _ => false,
        }
    }

    /// Returns the kind of an expression. JSON strings that do not start with `${` are plain
    /// strings.
    fn expression_kind(&self, value: ValueRef<'t>) -> Kind<'t> {
        if let ValueRef::Json(json) = value
            && let Some(string) = json.as_string()
        {
            let text = string.value(self.text());
            if !text.starts_with("${") {
                return Kind::String(text);
            }
        }
        self.parse(value).expr.bare().kind.clone()
    }
}

/// Returns the first name of a traversal, followed by the names of its attributes.
fn names_in<'a>(traversal: &'a Traversal<'_>) -> impl Iterator<Item = &'a str> {
    let attributes = traversal.steps.iter().filter_map(|step| match &step.kind {
        StepKind::Attribute(name) => Some(&*name.text),
        StepKind::Index(_) | StepKind::LegacyIndex(_) => None,
    });
    iter::once(&*traversal.root.text).chain(attributes)
}

fn refers_to_concept<'a>(names: impl Iterator<Item = &'a str>) -> bool {
    let names: Vec<&str> = names.collect();
    matches!(names[..], ["concept", _, ..] | [_, "concept", _, ..])
}
