//! The types of attributes and definitions, and their checks against the declared types.

use super::scope::AttributeScope;
use super::{Checker, Item, has_placeholder};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{invalid_value, invalid_version, unknown_block, wrong_type};
use crate::schema::evaluate::place;
use crate::schema::rules::AttributeRules;
use crate::schema::types::Type as SchemaType;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::types::{Inferred, Key, Marks, Mismatch, Type, convert, declared_type, infer_attribute};
use crate::version::Constraint;

/// Maximum length of a chain of definitions that inference follows at once.
const MAX_DEPTH: usize = 12;

/// A string in a value.
pub(crate) struct WrittenString {
    /// The text, unless it is not known.
    pub(crate) text: Option<String>,
    pub(crate) span: Span,
}

/// Reports the parts of the `value` of `name`, whose type is `of`, that do not fit `target`.
pub(crate) fn mismatches(
    document: Document<'_>,
    name: &str,
    value: ValueRef<'_>,
    of: &Type,
    target: &Type,
) -> Vec<Diagnostic> {
    let report = |mismatch: Mismatch| {
        let span = place(document.text(), value, &Step::path(&mismatch.path));
        let is_secret = of.all_marks().has(Marks::SECRET);
        let name = format!("{name}{}", Key::written(if is_secret { &[] } else { &mismatch.path }));
        wrong_type::mismatch(span, &name, &mismatch.reason, None)
            .at_most(Severity::error_if(mismatch.is_certain))
    };
    convert(of, target).err().into_iter().flatten().map(report).collect()
}

/// Checks whether Go reads `text` as a duration.
fn is_duration(text: &str) -> bool {
    let text = text.strip_prefix(['+', '-']).unwrap_or(text);
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    let mut units = text.split(is_numeric).filter(|unit| !unit.is_empty());
    let mut numbers = text.split(|c| !is_numeric(c)).filter(|number| !number.is_empty());
    text == "0"
        || (text.starts_with(is_numeric)
            && !text.ends_with(is_numeric)
            && numbers.all(|number| number.parse::<f64>().is_ok())
            && units.all(|unit| ["ns", "us", "µs", "μs", "ms", "s", "m", "h"].contains(&unit)))
}

/// Returns a string that is known, and that the tool gets as it is.
fn final_text(of: &Type) -> Option<&str> {
    of.as_str().filter(|text| !has_placeholder(text))
}

impl<'a> Checker<'a> {
    /// Returns the type of an attribute. The first call reports the mistakes in its value.
    pub(crate) fn type_of(&mut self, attribute: Item<'a>) -> Type {
        if let Some(known) = &self.item_types[attribute.id] {
            return known.clone();
        }
        if attribute.is_block || self.depth >= MAX_DEPTH {
            return Type::UNKNOWN;
        }

        // A value that refers to itself sees this.
        self.item_types[attribute.id] = Some(Type::UNKNOWN);
        self.depth += 1;
        let of = match (attribute.parent().map(Item::name), attribute.name()) {
            (Some("variable"), "type") if attribute.rules.is_some() => {
                self.declared_type(attribute)
            }
            // These declare names, and do not refer to any.
            (Some("dynamic"), "iterator")
            | (Some("function"), "params" | "variadic_params" | "variadic_param") => None,
            _ => self.infer(attribute),
        };
        self.depth -= 1;
        self.item_types[attribute.id].insert(of.unwrap_or(Type::UNKNOWN)).clone()
    }

    fn infer(&mut self, attribute: Item<'a>) -> Option<Type> {
        // Parsing long heredocs would take most of the time.
        if attribute.value()?.is_plain_text() && attribute.node.literal().is_none() {
            return Some(Type::STRING);
        }

        let mut scope = AttributeScope { checker: self, attribute };
        let Some(Inferred { of, problems }) = infer_attribute(&mut scope, attribute.node) else {
            // A value that cannot be read may use any name.
            for kind in self.tool.kinds {
                self.names.add_computed(kind, attribute.file, attribute.span());
            }
            return None;
        };

        // An unknown item is reported as a whole.
        if !problems.is_empty() && !attribute.ancestors().any(|item| self.is_unknown_item(item)) {
            let severity = Severity::warning_if(self.may_not_be_generated(attribute));
            let found = problems
                .into_iter()
                .map(|problem| problem.into_diagnostic(true).into_public().at_most(severity));
            self.report_in(attribute.file, found);
        }

        let path = &self.unit.paths[attribute.file];
        let is_secret = self.unit.paths.len() > 1
            && !self.files.is_requested(path)
            && self.files.is_confidential(path);
        Some(if is_secret { of.hidden() } else { of })
    }

    fn is_unknown_item(&self, item: Item<'a>) -> bool {
        let is_in_closed_body = match item.parent() {
            Some(parent) => parent.body.is_some_and(|id| !self.tool.body(id).open),
            None => item.is_block,
        };
        is_in_closed_body && item.rules.is_none() && item.body.is_none()
    }

    /// Checks whether an item is in a `dynamic` block that may have no elements.
    fn may_not_be_generated(&mut self, item: Item<'a>) -> bool {
        let mut collections =
            item.ancestors().filter_map(|block| block.generator()?.attribute("for_each"));
        collections
            .any(|collection| self.type_of(collection).length().is_none_or(|length| length == 0))
    }

    fn declared_type(&mut self, attribute: Item<'a>) -> Option<Type> {
        let mut errors = Vec::new();
        let of = declared_type(&attribute.node.tree()?, &mut errors);
        self.report_in(attribute.file, errors);
        Some(of)
    }

    pub(super) fn type_of_definition(&mut self, id: usize) -> Type {
        let item = self.defining(id);
        let default = match item.top().name() {
            "locals" => return self.type_of(item),
            _ if !item.is_block => Some(item),
            "local" => match item.attribute("expression") {
                Some(value) => return self.type_of(value),
                None => None,
            },
            "variable" => match item.attribute("type") {
                Some(declared) => return self.type_of(declared).without_defaults(),
                None => item.attribute("default"),
            },
            _ => None,
        };

        // Another value can replace a default, but has to be of the same kind.
        default.map_or(Type::UNKNOWN, |default| self.type_of(default).outline())
    }

    /// Reports the parts of an attribute that do not fit `target`.
    pub(crate) fn expect(&mut self, attribute: Item<'a>, target: &Type) {
        for diagnostic in self.mismatches(attribute, target) {
            self.report_structure(attribute, diagnostic);
        }
    }

    /// Returns the diagnostics for the parts of an attribute that do not fit `target`.
    pub(crate) fn mismatches(&mut self, attribute: Item<'a>, target: &Type) -> Vec<Diagnostic> {
        let of = self.type_of(attribute);
        let Some(value) = attribute.value() else { return Vec::new() };
        mismatches(attribute.node.document(), attribute.name(), value, &of, target)
    }

    /// Reports an attribute whose type is known and fails `test`. `noun` describes the expected type.
    pub(crate) fn expect_kind(&mut self, attribute: Item<'a>, test: fn(&Type) -> bool, noun: &str) {
        let of = self.type_of(attribute);
        if !of.is_unknown() && !of.is_null() && !test(&of) {
            let reason = of.instead_of(noun);
            self.report_structure(
                attribute,
                wrong_type::mismatch(attribute.span(), attribute.name(), &reason, None),
            );
        }
    }

    /// Reports an attribute that is not a constraint for versions.
    pub(crate) fn expect_versions(&mut self, attribute: Item<'a>) {
        let of = self.type_of(attribute);
        if let Some(Err(clause)) =
            final_text(&of).filter(|text| !text.is_empty()).map(Constraint::parse)
        {
            self.report(attribute, invalid_version::invalid(attribute.span(), clause));
        }
    }

    /// Reports an attribute whose value is not what `expected` describes.
    pub(crate) fn report_invalid(&mut self, attribute: Item<'a>, expected: &str) {
        self.report_structure(
            attribute,
            invalid_value::expected(attribute.span(), attribute.name(), expected),
        );
    }

    /// Returns the string of an attribute, or the strings in its list or map.
    pub(crate) fn strings(&mut self, attribute: Item<'a>) -> Vec<WrittenString> {
        if attribute.is_block {
            return Vec::new();
        }
        let of = self.type_of(attribute);
        let string = |of: Option<&Type>, span| WrittenString {
            text: of.and_then(final_text).map(str::to_owned),
            span,
        };

        if let Some(elements) = of.items() {
            let written =
                attribute.node.elements().filter(|written| written.len() == elements.len());
            let span = |index: usize| {
                written.as_ref().map_or(attribute.span(), |written| written[index].span())
            };
            return elements
                .iter()
                .enumerate()
                .map(|(index, of)| string(Some(of), span(index)))
                .collect();
        }

        match attribute.node.entries().filter(|entries| !entries.is_empty()) {
            Some(entries) => entries
                .iter()
                .map(|(key, value)| string(of.field(&key.text), value.span()))
                .collect(),
            None => vec![string(Some(&of), attribute.span())],
        }
    }

    pub(super) fn check_value(&mut self, item: Item<'a>) {
        let of = self.type_of(item);
        let has_only_values = |block: Item<'_>| {
            block.body.is_some() && matches!(block.name(), "locals" | "variables")
        };
        if item.is_block && item.parent().is_some_and(has_only_values) {
            self.report_structure(item, unknown_block::not_an_attribute(item.key()));
        }

        if let Some(rules) = item.rules {
            self.check_type(item, rules, &of);
            self.check_format(item, rules, &of);
        }
    }

    fn check_type(&mut self, attribute: Item<'a>, rules: &AttributeRules, of: &Type) {
        let variable = attribute.parent().filter(|_| attribute.name() == "default");
        let target = match variable.and_then(|variable| variable.attribute("type")) {
            Some(declared) => self.type_of(declared),
            None => rules.of.constraint(),
        };
        self.expect(attribute, &target);

        let is_certainly_null =
            |element: &Type| element.is_null() && element.marks() == Marks::NONE;
        match attribute.name() {
            "default" => self.validate_default(attribute, &target),
            "for_each" => self.expect_kind(attribute, |of| !of.is_primitive(), "a list or a map"),
            _ if target.is_sequence()
                && of.items().unwrap_or_default().iter().any(is_certainly_null) =>
            {
                self.report_invalid(attribute, "a list without `null`");
            }
            _ => {}
        }
    }

    /// Checks durations, and numbers, all of which are whole except for weights.
    fn check_format(&mut self, attribute: Item<'a>, rules: &AttributeRules, of: &Type) {
        if matches!(rules.of, SchemaType::Number) {
            if attribute.name() != "weight"
                && of.as_number().is_some_and(|number| !number.is_whole())
            {
                self.report_invalid(attribute, "a whole number");
            }
        } else if self.tool.durations.contains(&attribute.name())
            && final_text(of).is_some_and(|text| !text.is_empty() && !is_duration(text))
        {
            self.report_invalid(attribute, "a duration such as `90s` or `1h30m`");
        }
    }
}
