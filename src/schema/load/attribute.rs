//! Loading of `attribute` blocks: types and rules for values.

use super::Loader;
use super::body::{RawBody, same_group};
use super::reading::Reading;
use crate::diagnostic::Diagnostic;
use crate::eval::{Number, Value};
use crate::messages::{invalid_schema, invalid_type};
use crate::schema::evaluate::{ExpressionText, place};
use crate::schema::match_body::{BodyContents, Fault, check};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{AttributeRules, Group, Located};
use crate::schema::types::Type;
use crate::schema::types::fit::Step;
use crate::schema::{Attribute, Item};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute as Written, Block};
use crate::text::counted;

impl Loader<'_> {
    pub(super) fn attribute<'t>(
        &mut self,
        reading: &Reading<'t>,
        block: &Block<'t>,
        body: &mut RawBody,
    ) -> Item {
        let language = &*LANGUAGE;
        let found = check(reading.document, block.body, &language.schema, language.attribute);
        let name = block.labels.first().map(|label| label.text.to_string()).unwrap_or_default();

        let mut rules = AttributeRules {
            origin: Some(reading.origin(block.header)),
            description: reading.text(&found, "description").map(|text| text.value),
            sensitive: reading.flag(&found, "sensitive").is_some(),
            deprecated: reading.deprecation(&found),
            ..AttributeRules::default()
        };
        if rules.sensitive {
            let spans = revealing_values(&found).into_iter().map(|span| (reading.file, span));
            self.secrets.extend(spans);
        }

        self.type_of(reading, &found, &mut rules);
        let required = reading.flag(&found, "required");
        self.default(reading, &found, required, &mut rules);
        self.permitted(reading, &found, &mut rules);
        self.bounds(reading, &found, &mut rules);
        self.string_pattern(reading, &found, &mut rules);
        for validation in found.blocks("validation") {
            let made = self.validation(reading, validation, &rules.of);
            rules.validations.extend(made);
        }

        rules.conflicts_with = siblings(reading, &found, "conflicts_with");
        rules.required_with = siblings(reading, &found, "required_with");
        body.sibling_names.extend(rules.conflicts_with.iter().chain(&rules.required_with).cloned());
        for (word, exactly_one) in [("exactly_one_of", true), ("at_least_one_of", false)] {
            group(reading, &found, &name, word, exactly_one, body);
        }

        let rules = Some(Box::new(rules));
        Item::Attribute(Attribute {
            name: name.into(),
            required: required.is_some(),
            // The type is checked with the rules.
            value: crate::schema::Value::Any,
            rules,
        })
    }

    fn type_of(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        rules: &mut AttributeRules,
    ) {
        let Some(attribute) = found.attribute("type") else { return };
        let span = attribute.value.span();
        rules.type_origin = Some(reading.origin(span));

        let source = ExpressionText::of(reading.document.text(), attribute.value);
        let tree = source.as_ref().and_then(ExpressionText::tree);
        let Some((source, tree)) = source.as_ref().zip(tree) else {
            let twice = source.and_then(|source| source.duplicate_key());
            let diagnostic = match &twice {
                Some((name, place)) => invalid_schema::duplicate_in_type(*place, name),
                None => invalid_schema::of_type(invalid_type::not_a_type(span)),
            };
            return self.fault(reading.file, diagnostic);
        };

        match Type::read(&tree) {
            Ok(of) => rules.of = of,
            Err(mut diagnostic) => {
                diagnostic.span = source.place(Some(diagnostic.span));
                self.fault(reading.file, *diagnostic);
            }
        }
    }

    fn default(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        required: Option<Span>,
        rules: &mut AttributeRules,
    ) {
        let Some(attribute) = found.attribute("default") else { return };
        rules.default = reading.spelling(found, "default");
        if let Some(required) = required {
            let diagnostic = invalid_schema::default_of_required(attribute.name.span, required);
            self.fault(reading.file, diagnostic);
        }

        let span = attribute.value.span();
        match reading.value_of(attribute) {
            Some(value) => {
                if let Err(mismatches) = rules.of.fit(value)
                    && let Some(mismatch) = mismatches.first()
                {
                    let place = place(reading.document.text(), attribute.value, &mismatch.path);
                    self.wrong_value(reading.file, rules, (attribute, place), &mismatch.reason);
                }
            }
            None => self.fault(reading.file, invalid_schema::not_constant(span, "default")),
        }
    }

    /// Reports the part of the value of `attribute` at `place`, which does not match the type.
    fn wrong_value(
        &mut self,
        file: usize,
        rules: &AttributeRules,
        (attribute, place): (&Written<'_>, Span),
        reason: &str,
    ) {
        let name = &attribute.name.text;
        let diagnostic = if rules.sensitive {
            invalid_schema::wrong_value(attribute.value.span(), name, None)
        } else {
            invalid_schema::wrong_value(place, name, Some(reason))
        };
        self.fault(file, with_type(diagnostic, rules));
    }

    fn permitted(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        rules: &mut AttributeRules,
    ) {
        let Some(attribute) = found.attribute("enum") else { return };
        let span = attribute.value.span();
        let Some(value) = reading.value_of(attribute) else {
            return self.fault(reading.file, invalid_schema::not_constant(span, "enum"));
        };
        let (Value::Tuple(items) | Value::List(_, items)) = value else {
            return self.fault(reading.file, invalid_schema::enum_not_a_list(span));
        };
        if items.is_empty() {
            self.fault(reading.file, invalid_schema::empty_enum(span));
        }

        let mut permitted = Vec::with_capacity(items.len());
        for (at, item) in items.into_iter().enumerate() {
            match rules.of.fit(item) {
                Ok(item) => permitted.push(item),
                Err(mismatches) => {
                    let Some(mismatch) = mismatches.first() else { continue };
                    let mut path = vec![Step::Index(at)];
                    path.extend(mismatch.path.iter().cloned());
                    let place = place(reading.document.text(), attribute.value, &path);
                    let part = (attribute, place);
                    return self.wrong_value(reading.file, rules, part, &mismatch.reason);
                }
            }
        }

        let origin = Some(reading.origin(attribute.span));
        rules.permitted = Some(Located { value: permitted, origin });
    }

    fn bounds(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        rules: &mut AttributeRules,
    ) {
        rules.min = self.bound(reading, found, "min");
        rules.max = self.bound(reading, found, "max");
        let Some(limit) = ["min", "max"].into_iter().find_map(|name| found.attribute(name)) else {
            return;
        };

        if rules.of == Type::Bool {
            let diagnostic =
                invalid_schema::not_for_type(limit.span, "`min` and `max`", rules.of.noun());
            self.fault(reading.file, diagnostic);
            (rules.min, rules.max) = (None, None);
        }
        self.check_satisfiable(reading.file, rules);

        if let (Some(min), Some(max)) = (&rules.min, &rules.max)
            && min.value > max.value
        {
            let [low, high] = [min, max].map(|limit| limit.value.text().unwrap_or_default());
            let [first, second] = [min, max].map(Located::span);
            let diagnostic =
                invalid_schema::reversed_limits(("min", &low, first), ("max", &high, second));
            self.fault(reading.file, diagnostic);
        }
    }

    /// Reports limits that no value of the type can satisfy, because of its length or element
    /// count.
    fn check_satisfiable(&mut self, file: usize, rules: &AttributeRules) {
        let (least, most) = match &rules.of {
            Type::String | Type::List(_) | Type::Set(_) | Type::Map(_) => (0, None),
            Type::Tuple(types) => (types.len(), Some(types.len())),
            Type::Object(fields) => (fields.len(), Some(fields.len())),
            Type::Any | Type::Number | Type::Bool => return,
        };

        let number = |count: usize| Number::from(count as u64);
        let short = rules.max.as_ref().filter(|max| max.value < number(least));
        let long = most.and_then(|most| rules.min.as_ref().filter(|min| min.value > number(most)));

        let noun = rules.of.noun();
        let unit = if rules.of == Type::String { "character" } else { "element" };
        let facts =
            [(short, "max", "at least", least), (long, "min", "at most", most.unwrap_or(0))];
        for (limit, name, side, count) in facts {
            let Some(origin) = limit.and_then(|limit| limit.origin) else { continue };
            let fact = format!("{noun} has {side} {}", counted(count, unit));
            self.fault(file, invalid_schema::impossible_limit(origin.span, name, &fact));
        }
    }

    /// Returns the value of `min` or `max`. It must be a finite number that can be shown in
    /// messages.
    fn bound(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        name: &str,
    ) -> Option<Located<Number>> {
        let span = found.attribute(name)?.value.span();
        let number = reading.number(found, name)?;
        if number.value.is_infinite() || !number.value.has_text() {
            self.fault(reading.file, invalid_schema::infinite_limit(span, name));
            return None;
        }
        Some(number)
    }

    fn string_pattern(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        rules: &mut AttributeRules,
    ) {
        let Some(source) = reading.text(found, "pattern") else { return };
        if !matches!(rules.of, Type::String | Type::Number | Type::Bool | Type::Any) {
            let span = source.span();
            let diagnostic = invalid_schema::not_for_type(span, "`pattern`", rules.of.noun());
            return self.fault(reading.file, with_type(diagnostic, rules));
        }

        if let Some(value) = self.pattern(reading, &source) {
            rules.pattern = Some(Located { value, origin: source.origin });
        }
    }
}

/// Returns `diagnostic` with a reference to the type of the attribute.
fn with_type(diagnostic: Diagnostic, rules: &AttributeRules) -> Diagnostic {
    match rules.type_origin {
        Some(origin) => diagnostic.related(origin.span, "type defined here"),
        None => diagnostic,
    }
}

/// Returns the spans of values that can reveal the value of a sensitive attribute, including those
/// of misspelled and duplicate attributes.
fn revealing_values(found: &BodyContents<'_, '_>) -> Vec<Span> {
    const REVEALING: [&str; 2] = ["default", "enum"];
    let wrong = found.faults.iter().filter_map(|fault| match fault {
        Fault::UnknownAttribute(attribute) | Fault::DuplicateAttribute { again: attribute, .. } => {
            Some(attribute)
        }
        _ => None,
    });

    let all = found.attributes.iter().map(|(_, attribute)| attribute).chain(wrong);
    let is_revealing =
        |name: &str| REVEALING.contains(&name) || similar_name(name, &REVEALING).is_some();
    all.filter(|attribute| is_revealing(&attribute.name.text)).map(|a| a.value.span()).collect()
}

/// Returns the names of siblings that the attribute `word` contains.
fn siblings(
    reading: &Reading<'_>,
    found: &BodyContents<'_, '_>,
    word: &str,
) -> Vec<Located<String>> {
    let Some(names) = reading.texts(found, word) else { return Vec::new() };
    let origin = names.origin;
    names.value.into_iter().map(|value| Located { value, origin }).collect()
}

/// Adds the group that the attribute `name` declares with `word`, unless the same group has already
/// been declared.
fn group(
    reading: &Reading<'_>,
    found: &BodyContents<'_, '_>,
    name: &str,
    word: &str,
    exactly_one: bool,
    body: &mut RawBody,
) {
    let others = siblings(reading, found, word);
    let Some(first) = others.first() else { return };
    let origin = first.origin;

    let mut names = vec![name.to_owned()];
    for other in &others {
        if !names.contains(&other.value) {
            names.push(other.value.clone());
        }
    }
    body.sibling_names.extend(others);

    let group = Group { names, exactly_one, origin };
    if !body.groups.iter().any(|other| same_group(other, &group)) {
        body.groups.push(group);
    }
}
