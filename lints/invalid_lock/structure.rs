//! The fields of a lock, as in Rootform's `contracts/rootform-lock.md` and `schemas/rootform-lock.schema.json`.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::analyzer::path_fault;
use crate::languages::rootform::builtins::OWNER;
use crate::languages::rootform::value::{MAX_NAME, identifier_fault, version_fault};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::duplicates::for_each_twice;
use crate::syntax::json::{Kind, Property, Value};
use crate::text::{grouped, invalid, listed, shorten};
use std::borrow::Cow;

/// The form of a value.
#[derive(Clone, Copy)]
enum Shape {
    /// An object with all of these fields.
    Object(&'static [Field]),
    /// An object with exactly one of these fields.
    OneOf(&'static [Field]),
    /// A list that's sorted by name. The name of an object is its first field.
    Sorted(&'static Shape),
    /// A string with a noun for it, and a function that returns why a string is invalid.
    Text(&'static str, fn(&str) -> Option<&'static str>),
    /// A repository in a registry. It may have credentials, so it is never quoted.
    Repository,
    /// The name of a built-in dialect that is excluded or replaced.
    Deselected,
    /// A number of bytes, from 1 to this limit.
    Size(usize),
}

type Field = (&'static str, Shape);

const LOCK: Shape = Shape::Object(&[
    // A lock with another version isn't checked at all.
    ("format_version", Shape::Text("version", |_| None)),
    ("dialects", Shape::Sorted(&DIALECT)),
    ("policy_packs", Shape::Sorted(&PACK)),
    ("excluded_owners", Shape::Sorted(&Shape::Deselected)),
    ("replacements", Shape::Sorted(&Shape::Deselected)),
]);

const DIALECT: Shape = Shape::Object(&[
    ("owner", OWNER_NAME),
    ("version", VERSION),
    ("content_digest", DIGEST),
    ("source", SOURCE),
]);

const PACK: Shape = Shape::Object(&[
    ("name", Shape::Text("name", name_fault)),
    ("version", VERSION),
    ("content_digest", DIGEST),
    ("source", SOURCE),
]);

const SOURCE: Shape = Shape::OneOf(&[
    ("local", Shape::Object(&[("path", Shape::Text("path", path_fault))])),
    (
        "oci",
        Shape::Object(&[
            ("repository", Shape::Repository),
            ("manifest_digest", DIGEST),
            ("layer_digest", DIGEST),
            ("download_size", Shape::Size(16 << 20)),
            ("install_size", Shape::Size(64 << 20)),
        ]),
    ),
]);

const OWNER_NAME: Shape = Shape::Text("owner", owner_fault);
const VERSION: Shape = Shape::Text("version", version_fault);
const DIGEST: Shape = Shape::Text("digest", digest_fault);

fn name_fault(text: &str) -> Option<&'static str> {
    identifier_fault(text).or((text.len() > MAX_NAME).then_some("it is too long"))
}

fn owner_fault(text: &str) -> Option<&'static str> {
    name_fault(text).or((text == OWNER).then_some("the name is reserved"))
}

fn digest_fault(text: &str) -> Option<&'static str> {
    let is_hash = |hash: &str| {
        hash.len() == 64 && hash.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
    };
    let is_valid = text.strip_prefix("sha256:").is_some_and(is_hash);
    (!is_valid).then_some("expected `sha256:` and 64 lowercase hexadecimal digits")
}

fn is_repository(text: &str) -> bool {
    text.split_once('/').is_some_and(|(host, _)| !host.contains(".."))
        && !text.contains("://")
        && !text.contains(['@', ' ', '\t', '\r', '\n'])
}

/// Checks the top-level `value` of a lock.
pub(super) fn check(value: &Value, text: &str, out: &mut Vec<Diagnostic>) {
    StructureChecker { text, out }.check(value, LOCK);
}

struct StructureChecker<'a> {
    text: &'a str,
    out: &'a mut Vec<Diagnostic>,
}

impl<'a> StructureChecker<'a> {
    fn check(&mut self, value: &Value, shape: Shape) {
        match (shape, &value.kind) {
            (Shape::Object(fields), Kind::Object(properties)) => {
                let mut missing = self.check_fields(properties, fields);
                missing.retain(|name| self.find(properties, name).is_none());
                if !missing.is_empty() {
                    let message = format!("missing {}", listed(&missing, "and"));
                    let diagnostic = Diagnostic::new(NAME, opening_brace(value), message);
                    self.out.push(diagnostic.with_subjects(missing).likely_mistake());
                }
            }
            (Shape::OneOf(fields), Kind::Object(properties)) => {
                let names = self.check_fields(properties, fields);
                let count =
                    names.iter().filter(|name| self.find(properties, name).is_some()).count();
                if properties.is_empty() || count > 1 {
                    let message = format!("expected either {}", listed(&names, "or"));
                    self.report(opening_brace(value), message);
                }
            }
            (Shape::Sorted(item_shape), Kind::Array(items)) => {
                for item in items {
                    self.check(item, *item_shape);
                }
                self.check_order(items, *item_shape);
            }
            (Shape::Text(noun, fault), Kind::String(string)) => {
                let text = string.value(self.text);
                if let Some(reason) = fault(&text) {
                    self.report(value.span, invalid(noun, &shorten(&text), reason));
                }
            }
            (Shape::Repository, Kind::String(string)) => {
                if !is_repository(&string.value(self.text)) {
                    let message =
                        "expected a host and a path, without a scheme, credentials, or a digest";
                    self.out.push(
                        Diagnostic::new(NAME, value.span, message)
                            .quoting_no_secret()
                            .likely_mistake(),
                    );
                }
            }
            (Shape::Deselected, Kind::String(string)) if string.value(self.text) == OWNER => {
                let message = format!("`{OWNER}` cannot be excluded or replaced");
                self.out.push(Diagnostic::new(NAME, value.span, message).help("remove this item"));
            }
            (Shape::Deselected, _) => self.check(value, OWNER_NAME),
            (Shape::Size(limit), Kind::Number) => {
                let size = value.spelling(self.text);
                if !size.parse().is_ok_and(|size| (1..=limit).contains(&size)) {
                    let limit = grouped(limit);
                    self.report(
                        value.span,
                        format!("expected a size from 1 to {limit}, found {size}"),
                    );
                }
            }
            (Shape::Object(_) | Shape::OneOf(_), _) => self.report_type(value, "an object"),
            (Shape::Sorted(_), _) => self.report_type(value, "an array"),
            (Shape::Text(..) | Shape::Repository, _) => self.report_type(value, "a string"),
            (Shape::Size(_), _) => self.report_type(value, "a number"),
        }
    }

    /// Checks the `properties` of an object. Returns the names of the `fields`, except those that are misspelled.
    fn check_fields(&mut self, properties: &[Property], fields: &[Field]) -> Vec<&'static str> {
        let names: Vec<_> =
            properties.iter().map(|it| (it.name.value(self.text), it.name.span)).collect();
        for_each_twice(&names, |name, first, span| {
            let diagnostic = Diagnostic::new(NAME, span, format!("`{name}` is already set"));
            self.out.push(diagnostic.related(first, "first set here").likely_mistake());
        });

        let mut known: Vec<&str> = fields.iter().map(|(name, _)| *name).collect();
        let expected = format!("expected {}", listed(&known, "or"));
        for (property, (name, span)) in properties.iter().zip(&names) {
            if let Some((_, shape)) = fields.iter().find(|(field, _)| field == name) {
                self.check(&property.value, *shape);
                continue;
            }

            let intended = similar_name(name, &known);
            known.retain(|field| Some(*field) != intended);
            let diagnostic = Diagnostic::new(NAME, *span, format!("unknown field `{name}`"));
            self.out.push(
                diagnostic.help(intended.map_or(expected.clone(), did_you_mean)).likely_mistake(),
            );
        }
        known
    }

    /// Reports the `items` whose names are repeated, and the first one that is out of order.
    fn check_order(&mut self, items: &[Value], shape: Shape) {
        let names: Vec<_> = items.iter().filter_map(|item| self.name_of(item, shape)).collect();

        let mut has_repetition = false;
        for_each_twice(&names, |name, first, span| {
            has_repetition = true;
            let diagnostic = Diagnostic::new(NAME, span, format!("`{name}` is already listed"));
            self.out.push(diagnostic.related(first, "first listed here").likely_mistake());
        });
        // Removing the repetition may restore the order.
        if has_repetition {
            return;
        }

        if let Some([(earlier, _), (name, span)]) = names.array_windows().find(|[a, b]| a.0 > b.0) {
            let diagnostic =
                Diagnostic::new(NAME, *span, format!("`{name}` must come before `{earlier}`"));
            self.out.push(diagnostic.help("sort the list by name").likely_mistake());
        }
    }

    fn name_of(&self, item: &Value, shape: Shape) -> Option<(Cow<'a, str>, Span)> {
        let name = match shape {
            Shape::Object([(field, _), ..]) => self.find(item.as_object()?, field)?,
            _ => item,
        };
        Some((name.as_string()?.value(self.text), name.span))
    }

    fn find<'v>(&self, properties: &'v [Property], name: &str) -> Option<&'v Value> {
        properties.iter().find(|it| it.name.value(self.text) == name).map(|it| &it.value)
    }

    fn report_type(&mut self, value: &Value, expected: &str) {
        self.report(value.span, format!("expected {expected}, found {}", value.noun()));
    }

    fn report(&mut self, span: Span, message: String) {
        self.out.push(Diagnostic::new(NAME, span, message).likely_mistake());
    }
}

fn opening_brace(object: &Value) -> Span {
    let start = object.span.start as usize;
    Span::new(start, start + 1)
}
