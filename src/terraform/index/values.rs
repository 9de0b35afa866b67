//! Indexing of the values of attributes.

use super::super::expression::{Binding, References};
use super::super::file_index::{Definition, Details, Place, Usage};
use super::Indexer;
use crate::span::{Name, Span};
use crate::syntax::document::{Item, ValueRef};
use crate::syntax::json::{JsonString, Kind, Value};
use crate::syntax::literal::{quoted, span_of, trimmed};
use crate::syntax::parse::{expression, keys};
use crate::syntax::template::JsonTemplate;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;
use hcl_edit::visit::Visit;
use std::mem;
use std::ops::Range;

/// Meaning of a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Meaning {
    /// An expression.
    Expression,
    /// One or more addresses, which can be quoted.
    Addresses(Usage),
    /// One or more provider configurations, which can be quoted.
    Providers,
}

/// Function that converts a range in a parsed text to a span in the file.
type Convert<'a> = &'a dyn Fn(Range<usize>) -> Span;

impl<'t> Indexer<'t> {
    /// Adds the references in a value.
    pub(super) fn value(&mut self, value: ValueRef<'t>, meaning: Meaning) {
        match value {
            ValueRef::Native(tokens) if meaning == Meaning::Expression => {
                self.tokens(tokens, meaning);
            }
            ValueRef::Native(tokens) => {
                let elements = value.elements(self.document.text()).unwrap_or_else(|| vec![value]);
                for element in elements {
                    match self.string(element) {
                        Some(address) => self.address(&address, meaning),
                        None => self.tokens(native(element).unwrap_or(tokens), meaning),
                    }
                }
            }
            ValueRef::Json(value) => self.json(value, meaning),
        }
    }

    /// Defines the iterator `name` of the block with these `items`. If it iterates over a module
    /// call, indexes and removes the `for_each`.
    pub(super) fn bind(&mut self, name: String, items: &mut Vec<Item<'t>>) {
        let mut element = None;
        if let Some(at) = items.iter().position(|item| item.name().text == "for_each")
            && let Item::Attribute(attribute) = &items[at]
            && let span = attribute.value.span()
            && self.document.text()[span.range()].contains("module")
            && let Some(expr) = self.document.expression(attribute.value)
        {
            let convert = |range| Span::from(range).shifted(span.start);
            element = self
                .with_references(&convert, Meaning::Expression, |found| found.elements_of(expr));
            items.remove(at);
        }
        self.iterators.push(Binding { name, is_iterator: true, element });
    }

    /// Adds the definitions in a `configuration_aliases`.
    fn passed_providers(&mut self, expr: &Expression, convert: Convert<'_>) {
        let from = self.index.references.len();
        self.visit(expr, convert, Meaning::Providers);
        let passed = self.index.references.drain(from..).map(|reference| Definition {
            symbol: reference.symbol,
            name: reference.name,
            header: reference.span,
            span: reference.span,
            scope: None,
            details: Details::Provider { has_version: false, is_passed: true },
        });
        self.index.definitions.extend(passed);
    }

    /// Indexes the value of a required provider and returns whether it has a version or needs none.
    pub(super) fn requirement(&mut self, value: ValueRef<'t>) -> bool {
        let ValueRef::Native(tokens) = value else {
            return self.string(value).is_some();
        };
        let span = span_of(tokens);
        let Some(object @ Expression::Object(_)) = self.document.expression(value) else {
            return quoted(self.document.text(), trimmed(tokens)).is_some();
        };
        let mut has_version = false;
        for (key, _, value) in keys(object) {
            match key {
                "version" => has_version = true,
                "source" => has_version |= value.as_str().is_some_and(is_built_in),
                "configuration_aliases" => {
                    self.passed_providers(value, &|range| Span::from(range).shifted(span.start));
                }
                _ => {}
            }
        }
        has_version
    }

    /// Checks whether `value` is a string, or an object without the key `name`.
    pub(super) fn lacks_key(&self, value: ValueRef<'t>, name: &str) -> bool {
        match self.document.expression(value) {
            // A computed key may be any name.
            Some(expr @ Expression::Object(object)) => {
                keys(expr).filter(|(key, ..)| *key != name).count() == object.len()
            }
            _ => self.string(value).is_some(),
        }
    }

    /// Returns the value of an attribute, if it is a literal string.
    pub(super) fn literal(&self, item: &Item<'t>) -> Option<Place> {
        let Item::Attribute(attribute) = item else { return None };
        self.string(attribute.value)
    }

    /// Adds the providers in the `configuration_aliases` of a JSON file.
    pub(super) fn passed_in_json(&mut self, value: ValueRef<'t>) {
        let text = self.document.text();
        for element in value.elements(text).unwrap_or_default() {
            if let Some(place) = self.string(element)
                && let Some(expr) = expression(&place.name)
            {
                let start = place.span.start;
                self.passed_providers(&expr, &|range| Span::from(range).shifted(start));
            }
        }
    }

    /// Adds the references in the name of a JSON property, which is a template in expressions.
    pub(super) fn template(&mut self, name: &Name<'t>) {
        if self.document.is_json() && (name.text.contains("${") || name.text.contains("%{")) {
            let string = JsonString { span: name.span, escaped: true };
            self.json_string(&string, Meaning::Expression);
        }
    }

    /// Returns the value of a literal string.
    pub(super) fn string(&self, value: ValueRef<'t>) -> Option<Place> {
        let text = self.document.text();
        let string = match value {
            ValueRef::Native(tokens) => quoted(text, trimmed(tokens))?,
            ValueRef::Json(value) => value.as_string()?.value(text),
        };
        let is_template = matches!(value, ValueRef::Json(_)) && string.contains("${");
        let span = self.without_quotes(value.span());
        (!is_template).then(|| Place { name: string.as_ref().into(), span })
    }

    /// Returns the name of the provider that a `provider` attribute selects.
    pub(super) fn provider_name(&self, value: ValueRef<'t>) -> Option<Box<str>> {
        let text = self.document.text()[value.span().range()].trim_matches('"');
        text.split(['.', '[']).next().map(Into::into)
    }

    /// Adds the reference in a quoted address.
    fn address(&mut self, address: &Place, meaning: Meaning) {
        if let Some(expr) = expression(&address.name) {
            let start = address.span.start;
            self.visit(&expr, &|range| Span::from(range).shifted(start), meaning);
        }
    }

    fn tokens(&mut self, tokens: &[Token], meaning: Meaning) {
        let tokens = trimmed(tokens);
        // Every reference contains a dot, but the names of providers can be quoted.
        let is_dot = |token: &Token| token.kind == TokenKind::Dot;
        if meaning != Meaning::Providers && !tokens.iter().any(is_dot) {
            return;
        }
        let text = self.document.text();
        let is_plain = |references: &mut References<'_>| references.add_plain(text, tokens);
        if self.with_references(&|range| range.into(), meaning, is_plain) {
            return;
        }
        let span = span_of(tokens);
        let whole = self.document.expression(ValueRef::Native(tokens));
        // An element of a list of addresses has no tree of its own.
        let is_part = whole.is_none() && meaning != Meaning::Expression;
        let part = is_part.then(|| expression(&text[span.range()])).flatten();
        match whole.or(part.as_ref()) {
            Some(expr) => {
                self.visit(expr, &|range| Span::from(range).shifted(span.start), meaning);
            }
            None => self.unread(span),
        }
    }

    fn unread(&mut self, value: Span) {
        self.index.has_unread_values = true;
        self.connections.unread.push(value);
    }

    fn visit(&mut self, expr: &Expression, convert: Convert<'_>, meaning: Meaning) {
        self.with_references(convert, meaning, |references| references.visit_expr(expr));
    }

    fn with_references<T>(
        &mut self,
        place: Convert<'_>,
        meaning: Meaning,
        add: impl FnOnce(&mut References<'_>) -> T,
    ) -> T {
        let usage = match meaning {
            Meaning::Addresses(usage) => usage,
            Meaning::Expression | Meaning::Providers => Usage::Value,
        };
        let bound = mem::take(&mut self.iterators);
        let to_providers = meaning == Meaning::Providers;
        let mut references = References {
            place,
            bound,
            usage,
            to_providers,
            index: &mut self.index,
            connections: &mut self.connections,
        };
        let result = add(&mut references);
        self.iterators = references.bound;
        result
    }

    fn json(&mut self, value: &'t Value, meaning: Meaning) {
        let mut left = vec![value];
        while let Some(value) = left.pop() {
            match &value.kind {
                Kind::Array(elements) => left.extend(elements),
                Kind::Object(properties) => {
                    for property in properties {
                        self.json_string(&property.name, Meaning::Expression);
                        left.push(&property.value);
                    }
                }
                Kind::String(string) => self.json_string(string, meaning),
                Kind::Number | Kind::Bool(_) | Kind::Null => {}
            }
        }
    }

    /// Adds the references in a JSON string: a template or an address.
    fn json_string(&mut self, string: &JsonString, meaning: Meaning) {
        let decoded = string.decode(self.document.text());
        let is_template = decoded.value.contains("${") || decoded.value.contains("%{");
        if is_template {
            let template = JsonTemplate::of(&decoded.value);
            match expression(&template.text) {
                Some(expr) => {
                    let convert = |range: Range<usize>| decoded.span(template.range(range.into()));
                    self.visit(&expr, &convert, meaning);
                }
                None => self.unread(string.span),
            }
        } else if meaning != Meaning::Expression
            && let Some(expr) = expression(&decoded.value)
        {
            self.visit(&expr, &|range| decoded.span(range), meaning);
        }
    }
}

/// Checks whether the provider with this source is part of Terraform, and so has no version.
pub(super) fn is_built_in(source: &str) -> bool {
    source.starts_with("terraform.io/builtin/")
}

/// Checks whether `value` is `""` or a heredoc without lines.
pub(super) fn is_empty_string(value: ValueRef<'_>, text: &str) -> bool {
    match native(value).map(trimmed) {
        Some([_, last]) => matches!(last.kind, TokenKind::CloseQuote | TokenKind::CloseHeredoc),
        _ => &text[value.span().range()] == "\"\"",
    }
}

fn native(value: ValueRef<'_>) -> Option<&[Token]> {
    match value {
        ValueRef::Native(tokens) => Some(tokens),
        ValueRef::Json(_) => None,
    }
}

/// Returns the word for the type of a variable, if that is a list, set or map.
pub(super) fn type_word(text: &str, value: ValueRef<'_>) -> Option<&'static str> {
    let written = text[value.span().range()].trim_start_matches(['"', '$', '{', ' ']);
    let word = written.split(|c: char| !c.is_ascii_alphanumeric()).next();
    ["list", "set", "map"].into_iter().find(|known| word == Some(known))
}
