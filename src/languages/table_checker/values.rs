//! Checks the values of attributes against the types and formats that they should have.

use super::{TableChecker, TableItem, has_placeholder};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::out_of_bounds::out_of_bounds;
use crate::messages::{invalid_value, invalid_version, unknown_block, wrong_type};
use crate::schema::conversion_helps::FailedConversion;
use crate::schema::evaluate::place;
use crate::schema::rules::AttributeRules;
use crate::schema::types::SchemaType;
use crate::schema::types::fit::Step;
use crate::semantic::types::{Marks, PathKey, Type, convert, find_quoted_literals, infer_constant};
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::pattern;
use crate::version::VersionConstraint;

/// The units of a duration in Go. Microseconds can be written with two different characters.
const DURATION_UNITS: [&str; 8] = ["ns", "us", "µs", "μs", "ms", "s", "m", "h"];

/// A string in a value.
pub(crate) struct WrittenString {
    /// The text, unless it is not known or has a placeholder.
    pub(crate) text: Option<String>,
    pub(crate) span: Span,
}

impl WrittenString {
    fn new(value: Option<&Type>, span: Span) -> Self {
        Self { text: value.and_then(final_text).map(str::to_owned), span }
    }
}

impl<'a> TableChecker<'a> {
    /// Infers the type of an item, and checks it against its declaration in the schema.
    pub(super) fn check_value(&mut self, item: TableItem<'a>) {
        let value = self.type_of(item);

        let has_only_attributes = |block: TableItem<'_>| {
            block.body.is_some() && matches!(block.name(), "locals" | "variables")
        };
        if item.is_block && item.parent().is_some_and(has_only_attributes) {
            self.report_structure(item, unknown_block::not_an_attribute(item.key()));
        }

        if let Some(rules) = item.rules {
            self.check_type(item, rules, &value);
            self.check_format(item, rules, &value);
            self.check_computed_bounds(item, rules, &value);
        }
    }

    fn check_type(&mut self, attribute: TableItem<'a>, rules: &AttributeRules, value: &Type) {
        // The default of a variable has to fit the `type` next to it.
        let expected = if attribute.name() == "default"
            && let Some(variable) = attribute.parent()
            && let Some(declared) = variable.attribute("type")
        {
            self.type_of(declared)
        } else {
            rules.of.constraint()
        };
        self.expect(attribute, &expected);
        self.check_quotes(attribute, &expected);

        match attribute.name() {
            "default" => self.validate_default(attribute, &expected),
            "for_each" => {
                self.expect_kind(attribute, |value| !value.is_primitive(), "a list or a map");
            }
            _ if expected.is_sequence() && has_null_element(value) => {
                self.report_invalid(attribute, "a list without `null`");
            }
            _ => {}
        }
    }

    /// Reports the numbers and Booleans in an attribute that only have quotes for the `expected` type to remove.
    pub(crate) fn check_quotes(&mut self, attribute: TableItem<'a>, expected: &Type) {
        let Some(value) = attribute.value() else { return };
        let variable = attribute.parent().filter(|_| attribute.name() == "default");
        let name = variable.and_then(TableItem::label).unwrap_or(attribute.name());
        let diagnostics = find_quoted_literals(attribute.node.document(), name, value, expected);

        let is_sensitive = || variable.is_some_and(|block| block.attribute("sensitive").is_some());
        if !diagnostics.is_empty() && !self.has_user_schema[attribute.file] && !is_sensitive() {
            self.report_in(attribute.file, diagnostics);
        }
    }

    /// Checks the format of numbers, durations, and patterns. All numbers except weights have to be whole.
    fn check_format(&mut self, attribute: TableItem<'a>, rules: &AttributeRules, value: &Type) {
        if matches!(rules.of, SchemaType::Number) {
            if attribute.name() != "weight"
                && value.as_number().is_some_and(|number| !number.is_whole())
            {
                self.report_invalid(attribute, "a whole number");
            }
        } else if self.tool.durations.contains(&attribute.name())
            && let Some(text) = final_text(value)
            && !text.is_empty()
            && !is_duration(text)
        {
            self.report_invalid(attribute, "a duration such as `90s` or `1h30m`");
        } else if self.tool.patterns.contains(&attribute.name()) && value.is_sequence() {
            self.check_patterns(attribute);
        }
    }

    /// Compares a number like `local.attempts` with its limits. The check of the schema only knows constants.
    fn check_computed_bounds(
        &mut self,
        attribute: TableItem<'a>,
        rules: &AttributeRules,
        value: &Type,
    ) {
        if let Some((limit, _)) = value.as_number().and_then(|number| rules.broken_limit(number))
            && !infer_constant(attribute.node).value.is_constant()
        {
            let span = attribute.node.value_span();
            self.report(attribute, out_of_bounds(span, attribute.name(), &limit, None, None));
        }
    }

    fn check_patterns(&mut self, attribute: TableItem<'a>) {
        for WrittenString { text, span } in self.strings(attribute) {
            let Some(text) = text else { continue };
            if pattern::groups(text.trim_prefix('!')).is_err() {
                let diagnostic = invalid_value::not_a_pattern(span, attribute.name(), &text);
                self.report(attribute, diagnostic);
            }
        }
    }

    /// Reports the parts of an attribute that do not fit the `expected` type.
    pub(crate) fn expect(&mut self, attribute: TableItem<'a>, expected: &Type) {
        for diagnostic in self.mismatches(attribute, expected) {
            self.report_structure(attribute, diagnostic);
        }
    }

    /// Returns the diagnostics for the parts of an attribute that do not fit the `expected` type.
    pub(crate) fn mismatches(
        &mut self,
        attribute: TableItem<'a>,
        expected: &Type,
    ) -> Vec<Diagnostic> {
        let actual = self.type_of(attribute);
        let Some(value) = attribute.value() else { return Vec::new() };
        mismatches(attribute.node.document(), attribute.name(), value, &actual, expected)
    }

    /// Reports an attribute whose type is known and fails `test`. `noun` describes the expected type.
    pub(crate) fn expect_kind(
        &mut self,
        attribute: TableItem<'a>,
        test: fn(&Type) -> bool,
        noun: &str,
    ) {
        let value = self.type_of(attribute);
        if value.is_unknown() || value.is_null() || test(&value) {
            return;
        }

        let reason = value.instead_of(noun);
        let diagnostic = wrong_type::mismatch(attribute.span(), attribute.name(), &reason, None);
        self.report_structure(attribute, diagnostic);
    }

    /// Reports an attribute that is not a version constraint.
    pub(crate) fn expect_versions(&mut self, attribute: TableItem<'a>) {
        let value = self.type_of(attribute);
        if let Some(text) = final_text(&value)
            && !text.is_empty()
            && let Err(clause) = VersionConstraint::parse(text)
        {
            self.report(attribute, invalid_version::malformed_constraint(attribute.span(), clause));
        }
    }

    /// Reports an attribute whose value is not what `expected` describes.
    pub(crate) fn report_invalid(&mut self, attribute: TableItem<'a>, expected: &str) {
        let diagnostic = invalid_value::expected(attribute.span(), attribute.name(), expected);
        self.report_structure(attribute, diagnostic);
    }

    /// Returns the string of an attribute, or the strings in its list or map.
    pub(crate) fn strings(&mut self, attribute: TableItem<'a>) -> Vec<WrittenString> {
        if attribute.is_block {
            return Vec::new();
        }

        let value = self.type_of(attribute);
        if let Some(elements) = value.items() {
            return strings_in_list(attribute, elements);
        }

        match attribute.node.entries() {
            Some(entries) if !entries.is_empty() => entries
                .iter()
                .map(|(key, entry)| WrittenString::new(value.field(&key.text), entry.span()))
                .collect(),
            _ => vec![WrittenString::new(Some(&value), attribute.span())],
        }
    }
}

/// Returns the strings of an attribute whose value is a list of these `elements`.
fn strings_in_list(attribute: TableItem<'_>, elements: &[Type]) -> Vec<WrittenString> {
    let written_elements = attribute.node.elements().unwrap_or_default();

    // The elements of a computed list, such as `concat(a, b)`, have no spans of their own.
    let is_written_out = written_elements.len() == elements.len();
    let span_of = |index: usize| {
        if is_written_out { written_elements[index].span() } else { attribute.span() }
    };

    elements
        .iter()
        .enumerate()
        .map(|(index, element)| WrittenString::new(Some(element), span_of(index)))
        .collect()
}

/// Returns the diagnostics for the parts of the `value` of `name` that do not fit the `expected` type.
pub(crate) fn mismatches(
    document: Document<'_>,
    name: &str,
    value: ValueRef<'_>,
    actual: &Type,
    expected: &Type,
) -> Vec<Diagnostic> {
    let Err(mismatches) = convert(actual, expected) else { return Vec::new() };

    let syntax = Some((document.text(), value));
    let conversion =
        FailedConversion { name, syntax, value: actual, target: expected, functions: None };

    let mut diagnostics = Vec::new();
    for mismatch in mismatches {
        let span = place(document.text(), value, &Step::path(&mismatch.path));
        let is_secret = PathKey::has_secret_key(&mismatch.path, actual);
        let shown_path: &[PathKey] = if is_secret { &[] } else { &mismatch.path };
        let keys = PathKey::format_path(shown_path);
        let diagnostic =
            wrong_type::mismatch(span, &format!("{name}{keys}"), &mismatch.reason, None);
        let subject = PathKey::subject(shown_path, mismatch.missing.as_deref());
        let diagnostic = conversion.explain(diagnostic, &mismatch.path).with_subjects(subject);
        diagnostics.push(diagnostic.at_most(Severity::error_if(mismatch.is_certain)));
    }
    diagnostics
}

/// Returns the text of a string if it is known and has no placeholder, so that the tool gets it as it is.
pub(crate) fn final_text(value: &Type) -> Option<&str> {
    value.as_str().filter(|text| !has_placeholder(text))
}

/// Checks whether an element of a list is certainly `null`.
fn has_null_element(list: &Type) -> bool {
    let elements = list.items().unwrap_or_default();
    elements.iter().any(|element| element.is_null() && element.marks() == Marks::empty())
}

/// Checks whether Go reads `text` as a duration, such as `1h30m` or `-1.5s`.
fn is_duration(text: &str) -> bool {
    let text = text.trim_prefix(['+', '-']);
    if text == "0" {
        return true;
    }

    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    if !text.starts_with(is_numeric) || text.ends_with(is_numeric) {
        return false;
    }

    let mut numbers = text.split(|c| !is_numeric(c)).filter(|number| !number.is_empty());
    let mut units = text.split(is_numeric).filter(|unit| !unit.is_empty());
    numbers.all(|number| number.parse::<f64>().is_ok())
        && units.all(|unit| DURATION_UNITS.contains(&unit))
}
