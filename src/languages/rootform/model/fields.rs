//! Decoding of attributes by the type of their value.

use super::decoder::{CheckedBody, FileDecoder, LintCode};
use super::{Field, Predicate, Reference, Traversal};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::facts::RootQuestion;
use crate::languages::rootform::builtins;
use crate::languages::rootform::expression::{ParsedExpr, parse_json, parse_native};
use crate::languages::rootform::typing::{
    Expected, PathPosition, Position, Static, Written, path, predicate, reference, refers_to_name,
    static_json, static_native,
};
use crate::languages::rootform::value::attribute_path_fault;
use crate::messages::invalid_policy;
use crate::messages::invalid_value::{self, AcceptedWords};
use crate::schema::{self, Value};
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, ValueRef};
use crate::syntax::duplicates::for_each_twice;
use crate::syntax::edit::element_removal;
use crate::syntax::escape::in_quotes;
use crate::text::{listed, shorten};
use smallvec::SmallVec;
use std::fmt::Arguments;

pub(super) const INVALID_VALUE: LintCode = LintCode::new(invalid_value::NAME, invalid_value::CODE);

impl<V> Field<V> {
    pub(super) fn new(attribute: &Attribute, value: V) -> Self {
        Self { name: attribute.name.span, span: attribute.span, value }
    }
}

impl<'t> FileDecoder<'_, 't> {
    /// Decodes an attribute with a constant string.
    #[inline]
    pub(super) fn string_field(
        &mut self,
        body: &CheckedBody<'t>,
        name: &'static str,
    ) -> Option<Field<Static<'t>>> {
        self.keyword_field(body, name, INVALID_VALUE)
    }

    /// Reports the mistakes in a string attribute that the model does not contain.
    pub(super) fn check_string_field(&mut self, body: &CheckedBody<'t>, name: &'static str) {
        self.string_field(body, name);
    }

    /// Like [`Self::string_field`]. If the grammar lists the valid strings, any other string is
    /// reported as `lint`.
    #[inline]
    pub(super) fn keyword_field(
        &mut self,
        body: &CheckedBody<'t>,
        name: &'static str,
        lint: LintCode,
    ) -> Option<Field<Static<'t>>> {
        let (declared, attribute) =
            body.attributes.iter().find(|(declared, _)| declared.name == name)?;
        self.decode_string_attribute(declared, attribute, lint)
    }

    pub(super) fn decode_string_attribute(
        &mut self,
        declared: &schema::Attribute,
        attribute: &Attribute<'t>,
        lint: LintCode,
    ) -> Option<Field<Static<'t>>> {
        let name = &*declared.name;
        let first_diagnostic = self.diagnostics.len();
        let Some(string) = self.decode_string(attribute.value, format_args!("`{name}`")) else {
            let source = &self.text()[attribute.value.span().range()];
            if let Some(diagnostic) = self.diagnostics.get_mut(first_diagnostic) {
                refine_advice(diagnostic, declared, source);
            }
            if let Some(fix) = self.unwrap_string(attribute.value, declared) {
                self.add_fix(first_diagnostic, fix);
            }
            return None;
        };

        if let Value::Enum(keywords) = declared.value
            && !keywords.contains(&&*string.value)
        {
            self.push(lint.assign(unknown_keyword(name, &string, keywords)));
            return None;
        }
        Some(Field::new(attribute, string))
    }

    /// Decodes a constant string. `description` names the value in messages.
    fn decode_string(
        &mut self,
        value: ValueRef<'t>,
        description: Arguments<'_>,
    ) -> Option<Static<'t>> {
        let text = self.text();
        let mut report = self.report();
        match value {
            ValueRef::Native(tokens) => static_native(text, tokens, description, &mut report),
            ValueRef::Json(value) => static_json(text, value, description, &mut report),
        }
    }

    /// Decodes an attribute with a condition, such as `where = source.public == true`.
    pub(super) fn predicate_field(
        &mut self,
        body: &CheckedBody<'t>,
        name: &str,
    ) -> Option<Field<Predicate<'t>>> {
        Some(self.decode_predicate(body.attribute(name)?))
    }

    pub(super) fn decode_predicate(&mut self, attribute: &Attribute<'t>) -> Field<Predicate<'t>> {
        let parsed = self.parse(attribute.value);
        let (size, fits) = predicate(&parsed, &mut self.report());
        Field::new(attribute, Predicate { parsed, size, fits })
    }

    /// Decodes an attribute with a reference, such as `to = concept.queue`.
    pub(super) fn reference_field(
        &mut self,
        body: &CheckedBody<'t>,
        name: &str,
        position: Position,
    ) -> Option<Field<Reference<'t>>> {
        let attribute = body.attribute(name)?;
        let reference = self.decode_reference(attribute.value, position);
        Some(Field::new(attribute, reference))
    }

    pub(super) fn decode_reference(
        &mut self,
        value: ValueRef<'t>,
        position: Position,
    ) -> Reference<'t> {
        let parsed = self.parse(value);
        let symbol = reference(&parsed, position, &mut self.report());
        Reference { parsed, symbol }
    }

    /// Decodes an attribute with a path, such as `via = source.queue_id`.
    pub(super) fn path_field(
        &mut self,
        body: &CheckedBody<'t>,
        name: &str,
        position: PathPosition,
    ) -> Option<Field<Traversal<'t>>> {
        let attribute = body.attribute(name)?;
        let first_diagnostic = self.diagnostics.len();
        let traversal = self.decode_path(attribute.value, position);

        if traversal.path.is_none()
            && let Some(fix) = self.remove_brackets(attribute.value, Expected::Path(position))
        {
            self.add_fix(first_diagnostic, fix);
        }
        Some(Field::new(attribute, traversal))
    }

    /// Returns the fix for `via = [source.id]`, a list whose only item is the `expected` value.
    #[cold]
    fn remove_brackets(&self, list: ValueRef<'t>, expected: Expected) -> Option<Fix> {
        let text = self.text();
        let [item] = list.elements(text)?[..] else { return None };

        // Quotes around the item are a second slip, with a fix of its own.
        let source = &text[item.span().range()];
        let is_valid = (expected.accepts(&self.parse(item), text) && !source.contains('\n'))
            || expected.code_in_quotes(source).is_some();
        let edit = Edit::replace(list.span(), source);
        is_valid.then(|| Fix::safe("remove the brackets", [edit]))
    }

    pub(super) fn decode_path(
        &mut self,
        value: ValueRef<'t>,
        position: PathPosition,
    ) -> Traversal<'t> {
        let parsed = self.parse(value);
        let path = path(&parsed, position, &mut self.report());
        Traversal { parsed, path }
    }

    /// Decodes an attribute with a list of constant strings, such as `attributes = ["id", "arn"]`.
    ///
    /// Invalid and duplicate items are left out. An empty list and duplicates are reported as `lint`.
    pub(super) fn string_list_field(
        &mut self,
        body: &CheckedBody<'t>,
        name: &'static str,
        lint: LintCode,
    ) -> Option<Field<Vec<Static<'t>>>> {
        let attribute = body.attribute(name)?;
        let elements = self.list_elements(attribute, lint)?;

        let mut strings = Vec::with_capacity(elements.len());
        for &element in &elements {
            let first_diagnostic = self.diagnostics.len();
            if let Some(string) = self.decode_string(element, format_args!("an item of `{name}`")) {
                strings.push(string);
            } else if name == "attributes"
                && let Some(fix) = self.quote_steps(element)
            {
                self.add_fix(first_diagnostic, fix);
            }
        }

        self.remove_duplicates(&mut strings, &elements, lint);
        Some(Field::new(attribute, strings))
    }

    /// Returns the fix for an `item` like `source.id`, in a list that takes `"id"`.
    #[cold]
    fn quote_steps(&self, item: ValueRef<'t>) -> Option<Fix> {
        let source = &self.text()[item.span().range()];
        let (root, steps) = source.split_once('.')?;
        if !matches!(root, "source" | "target") || attribute_path_fault(steps).is_some() {
            return None;
        }

        let string = in_quotes(steps);
        Some(Fix::unsafe_edits(format!("write `{string}`"), [Edit::replace(item.span(), string)]))
    }

    /// Reports and removes the repeated `strings` of a list with these `elements`.
    fn remove_duplicates(
        &mut self,
        strings: &mut Vec<Static<'t>>,
        elements: &[ValueRef<'t>],
        lint: LintCode,
    ) {
        let texts: SmallVec<[_; 4]> =
            strings.iter().map(|string| (&*string.value, string.span)).collect();

        let mut duplicates = Vec::new();
        for_each_twice(&texts, |text, first, again| {
            let removal = element_removal(elements, again);
            let diagnostic = invalid_value::duplicate_item(again, text, first, removal)
                .code(invalid_value::CODE);
            self.report().push(lint.assign(diagnostic));
            duplicates.push(again);
        });

        drop(texts);
        strings.retain(|string| duplicates.binary_search(&string.span).is_err());
    }

    /// Returns the elements of a list. An empty list, or any other value, is reported as `lint`.
    pub(super) fn list_elements(
        &mut self,
        attribute: &Attribute<'t>,
        lint: LintCode,
    ) -> Option<Vec<ValueRef<'t>>> {
        let Some(elements) = attribute.value.elements(self.text()) else {
            self.push(lint.assign(self.not_a_list(attribute)));
            return None;
        };
        if elements.is_empty() {
            let diagnostic =
                invalid_value::empty_list(attribute.value.span(), &attribute.name.text);
            self.push(lint.assign(diagnostic));
            return None;
        }
        Some(elements)
    }

    /// Returns the diagnostic for a value that must be a list. If the value can be an item of the
    /// list, the fix puts it in brackets.
    fn not_a_list(&self, attribute: &Attribute<'t>) -> Diagnostic {
        let name = &*attribute.name.text;
        let span = attribute.value.span();

        let (item_type, example) = match name {
            "rules" if self.document.is_json() => (Value::Reference, "\"${aws.rule.name}\""),
            "rules" => (Value::Reference, "aws.rule.name"),
            "dialects" => (Value::Static, "\"aws\""),
            _ => (Value::Static, "\"id\""),
        };
        let source = &self.text()[span.range()];
        let rule = Expected::Reference(Position::TargetRule);
        let is_rule = name == "rules"
            && (rule.accepts(&self.parse(attribute.value), self.text())
                || rule.code_in_quotes(source).is_some());
        if !is_rule && !self.looks_like(&item_type, attribute.value) {
            return invalid_value::not_a_list(span, name, &format!("[{example}]"));
        }

        // attributes = "id, name"
        if source.contains(',') && !is_rule {
            let Some(list) = split_into_list(source) else {
                return invalid_value::not_a_list(span, name, &format!("[{example}]"));
            };
            let diagnostic = invalid_value::not_a_list(span, name, &shorten(&list));
            return diagnostic.fix_from_help(Some([Edit::replace(span, list)]));
        }

        let diagnostic = invalid_value::not_a_list(span, name, &format!("[{}]", shorten(source)));
        if source.contains('\n') {
            return diagnostic;
        }

        // A string like `"all"` would be a valid item too, so only a reference is certain.
        let mut diagnostic = diagnostic.fix_from_help(Some(Edit::around(span, "[", "]")));
        if is_rule {
            diagnostic.mark_fix_safe();
        }
        diagnostic
    }

    pub(super) fn parse(&self, value: ValueRef<'t>) -> ParsedExpr<'t> {
        match value {
            ValueRef::Native(tokens) => parse_native(self.text(), tokens),
            ValueRef::Json(value) => parse_json(self.text(), value),
        }
    }
}

/// Turns the source `"id, name"` into `["id", "name"]`. Returns `None` unless it's a plain string in quotes.
fn split_into_list(source: &str) -> Option<String> {
    let text = source.strip_circumfix('"', '"')?;
    if text.contains(['"', '\\', '{']) {
        return None;
    }

    let items = text.split(',').map(str::trim).filter(|item| !item.is_empty());
    let items: Vec<_> = items.map(|item| format!("\"{item}\"")).collect();
    (!items.is_empty()).then(|| format!("[{}]", items.join(", ")))
}

/// Adapts the general advice for a value that is not a string, which is usually to add quotes, to its attribute.
fn refine_advice(diagnostic: &mut Diagnostic, declared: &schema::Attribute, source: &str) {
    match (&declared.value, &*declared.name) {
        // on_null = absent
        (Value::Enum(keywords), name) if useful_keywords(name, keywords).contains(&source) => {
            diagnostic.mark_fix_safe();
        }
        // external = true
        (Value::Enum(keywords), name) if !keywords.contains(&source) => {
            let strings: Vec<String> =
                useful_keywords(name, keywords).iter().map(|word| in_quotes(word)).collect();
            diagnostic.fix = None;
            diagnostic.set_help(format!("write {}", listed(&strings, "or")));
        }
        // type = aws_subnet
        (_, "type") if is_like_resource_type(source) => {
            diagnostic.set_pending(RootQuestion::BareType(source.to_owned()));
        }
        // type = ["aws_subnet", "aws_default_subnet"]
        (_, "type") if source.starts_with('[') => {
            diagnostic.set_help("a `match` takes a single type, so write one rule for each");
        }
        // message = "${name} needs a subnet."
        (_, "message") if refers_to_name(source) => {
            diagnostic.fix = None;
            diagnostic.set_help(invalid_policy::CONSTANT_MESSAGE_HELP);
        }
        _ => {}
    }
}

/// Checks for one lowercase word like `aws_subnet`.
fn is_like_resource_type(source: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty()
            && part.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };
    source.contains('_') && source.split('_').all(is_part)
}

/// Returns the `keywords` of an attribute that are worth suggesting. Most kinds of `match` blocks never match.
fn useful_keywords<'k>(attribute: &str, keywords: &'k [&'k str]) -> &'k [&'k str] {
    if attribute == "kind" { &builtins::REACHABLE_KINDS } else { keywords }
}

/// Returns the diagnostic for a `string` that is not among the `keywords` of its attribute.
fn unknown_keyword(attribute: &str, string: &Static, keywords: &[&str]) -> Diagnostic {
    let is_quoted = string.written == Written::Quoted;

    // This is what a plan calls the mode of a resource.
    if is_quoted && string.value == "managed" && keywords.contains(&"resource") {
        let diagnostic = invalid_value::unknown_word(
            string.span,
            attribute,
            &string.value,
            AcceptedWords::Words(keywords),
        );
        return diagnostic.code(invalid_value::CODE).write(string.inner(), "resource");
    }

    let accepted = if is_quoted && let Some(similar) = similar_name(&string.value, keywords) {
        AcceptedWords::Similar(similar, string.inner())
    } else if is_quoted && string.value.starts_with("${") {
        AcceptedWords::NotInterpolated
    } else {
        AcceptedWords::Words(useful_keywords(attribute, keywords))
    };
    invalid_value::unknown_word(string.span, attribute, &string.value, accepted)
        .code(invalid_value::CODE)
}
