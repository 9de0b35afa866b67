//! Decoding of attributes by the type of their value.

use super::decoder::Decoder;
use super::{Field, Predicate, Reference, Traversal};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_value::{self, Accepted};
use crate::rootform::builtins;
use crate::rootform::expression::{ParsedExpr, parse_json, parse_native};
use crate::rootform::typing::{
    PathPosition, Position, Static, Written, path, predicate, reference, static_json, static_native,
};
use crate::schema::match_body::BodyContents;
use crate::schema::removal::element_removal;
use crate::schema::{self, Value};
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, ValueRef};
use crate::syntax::duplicates::for_each_twice;
use crate::text::shorten;
use smallvec::SmallVec;
use std::fmt::Arguments;

pub(super) fn attribute_field<V>(attribute: &Attribute, value: V) -> Field<V> {
    Field { name: attribute.name.span, span: attribute.span, value }
}

impl<'t> Decoder<'_, 't> {
    pub(super) fn parse(&self, value: ValueRef<'t>) -> ParsedExpr<'t> {
        match value {
            ValueRef::Native(tokens) => parse_native(self.text(), tokens),
            ValueRef::Json(value) => parse_json(self.text(), value),
        }
    }

    /// Returns `value` as a static string. `what` describes it in messages.
    pub(super) fn static_value(
        &mut self,
        value: ValueRef<'t>,
        what: Arguments<'_>,
    ) -> Option<Static<'t>> {
        let text = self.text();
        let mut report = self.report();
        match value {
            ValueRef::Native(tokens) => static_native(text, tokens, what, &mut report),
            ValueRef::Json(value) => static_json(text, value, what, &mut report),
        }
    }

    /// Returns the static string of an attribute. If the schema lists the valid values, reports
    /// others with this lint and code.
    #[inline]
    pub(super) fn enumerated(
        &mut self,
        found: &BodyContents<'t, 'static>,
        name: &'static str,
        lint: (&'static str, &'static str),
    ) -> Option<Field<Static<'t>>> {
        self.word(found.attributes.iter().find(|(declared, _)| declared.name == name)?, lint)
    }

    fn word(
        &mut self,
        (declared, attribute): &(&schema::Attribute, Attribute<'t>),
        (lint, code): (&'static str, &'static str),
    ) -> Option<Field<Static<'t>>> {
        let name = &*declared.name;
        let value = self.static_value(attribute.value, format_args!("`{name}`"))?;
        if let Value::Enum(values) = declared.value
            && !values.contains(&&*value.value)
        {
            self.push(not_enumerated(name, &value, values).under(lint, code));
            return None;
        }
        Some(attribute_field(attribute, value))
    }

    /// Returns the static string of an attribute.
    #[inline]
    pub(super) fn static_field(
        &mut self,
        found: &BodyContents<'t, 'static>,
        name: &'static str,
    ) -> Option<Field<Static<'t>>> {
        self.enumerated(found, name, (invalid_value::NAME, invalid_value::CODE))
    }

    pub(super) fn predicate_field(
        &mut self,
        found: &BodyContents<'t, 'static>,
        name: &str,
    ) -> Option<Field<Predicate<'t>>> {
        let attribute = found.attribute(name)?;
        let parsed = self.parse(attribute.value);
        let (size, fits) = predicate(&parsed, &mut self.report());
        Some(attribute_field(attribute, Predicate { parsed, size, fits }))
    }

    pub(super) fn reference_field(
        &mut self,
        found: &BodyContents<'t, 'static>,
        name: &str,
        position: Position,
    ) -> Option<Field<Reference<'t>>> {
        let attribute = found.attribute(name)?;
        let reference = self.reference(attribute.value, position);
        Some(attribute_field(attribute, reference))
    }

    pub(super) fn reference(&mut self, value: ValueRef<'t>, position: Position) -> Reference<'t> {
        let parsed = self.parse(value);
        let symbol = reference(&parsed, position, &mut self.report());
        Reference { parsed, symbol }
    }

    pub(super) fn path_field(
        &mut self,
        found: &BodyContents<'t, 'static>,
        name: &str,
        position: PathPosition,
    ) -> Option<Field<Traversal<'t>>> {
        let attribute = found.attribute(name)?;
        let traversal = self.traversal(attribute.value, position);
        Some(attribute_field(attribute, traversal))
    }

    pub(super) fn traversal(
        &mut self,
        value: ValueRef<'t>,
        position: PathPosition,
    ) -> Traversal<'t> {
        let parsed = self.parse(value);
        let path = path(&parsed, position, &mut self.report());
        Traversal { parsed, path }
    }

    /// Returns the list of static strings of an attribute. Reports empty lists and duplicate items
    /// with this lint and code.
    pub(super) fn static_list(
        &mut self,
        found: &BodyContents<'t, 'static>,
        name: &'static str,
        (lint, code): (&'static str, &'static str),
    ) -> Option<Field<Vec<Static<'t>>>> {
        let attribute = found.attribute(name)?;
        let elements = self.list(attribute, (lint, code))?;
        let mut values = Vec::with_capacity(elements.len());
        for element in &elements {
            values.extend(self.static_value(*element, format_args!("an item of `{name}`")));
        }

        let mut repeated = Vec::new();
        let texts = values.iter().map(|value| (&*value.value, value.span));
        for_each_twice(&texts.collect::<SmallVec<[_; 4]>>(), |text, first, again| {
            let removal = element_removal(&elements, again);
            let diagnostic = invalid_value::duplicate_item(again, text, first, removal);
            self.report().push(diagnostic.under(lint, code));
            repeated.push(again);
        });
        values.retain(|value| repeated.binary_search(&value.span).is_err());
        Some(attribute_field(attribute, values))
    }

    /// Returns the items of a list. Reports empty lists and other values with this lint and code.
    pub(super) fn list(
        &mut self,
        attribute: &Attribute<'t>,
        (lint, code): (&'static str, &'static str),
    ) -> Option<Vec<ValueRef<'t>>> {
        let diagnostic = match attribute.value.elements(self.text()) {
            Some(elements) if !elements.is_empty() => return Some(elements),
            Some(_) => invalid_value::empty_list(attribute.value.span(), &attribute.name.text),
            None => self.not_a_list(attribute),
        };
        self.push(diagnostic.under(lint, code));
        None
    }

    /// Returns the diagnostic for a value that must be a list. Its fix puts an item in brackets.
    fn not_a_list(&self, attribute: &Attribute<'t>) -> Diagnostic {
        let name = &attribute.name.text;
        let span = attribute.value.span();
        let source = shorten(self.text().get(span.range()).unwrap_or_default());
        let (item, example) = match &**name {
            "rules" if self.document.is_json() => (Value::Reference, "\"${aws.rule.name}\""),
            "rules" => (Value::Reference, "aws.rule.name"),
            "dialects" => (Value::Static, "\"aws\""),
            _ => (Value::Static, "\"id\""),
        };

        let is_item = self.has_type(&item, attribute.value);
        let example = if is_item { &source } else { example };
        let is_on_one_line = !self.text()[span.range()].contains('\n');
        let brackets = (is_item && is_on_one_line).then(|| Edit::around(span, "[", "]"));
        invalid_value::not_a_list(span, name, &format!("[{example}]")).fix_from_help(brackets)
    }
}

fn not_enumerated(name: &str, value: &Static, words: &[&str]) -> Diagnostic {
    let quoted = value.written == Written::Quoted;
    let accepted = match similar_name(&value.value, words).filter(|_| quoted) {
        Some(suggestion) => Accepted::Similar(suggestion, value.inner()),
        None if quoted && value.value.starts_with("${") => Accepted::NotInterpolated,
        // The other kinds of `match` blocks are valid, but never match.
        None if name == "kind" => Accepted::Words(&builtins::REACHABLE_KINDS),
        None => Accepted::Words(words),
    };
    invalid_value::unknown_word(value.span, name, &value.value, accepted)
}
