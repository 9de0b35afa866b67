//! Checks of the types of attribute values.

use super::notes::UndecidedRules;
use super::{SchemaRole, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_schema, wrong_type};
use crate::schema::conversion_helps::FailedConversion;
use crate::schema::evaluate::{place, type_of, value_of, value_of_setting};
use crate::schema::misspellings::{bare_words, dropped_key};
use crate::schema::rules::AttributeRules;
use crate::schema::tolerance::Tolerances;
use crate::schema::types::SchemaType;
use crate::schema::types::fit::{Misfit, Step};
use crate::schema::{Attribute as AttributeSchema, ExampleSyntax};
use crate::semantic::eval::Value;
use crate::semantic::types::{self, convert, find_quoted_literals, misspelled_attributes};
use crate::span::Span;
use crate::syntax::document::{Attribute, ValueRef};

/// Attribute whose value is checked.
pub(super) struct CheckedAttribute<'a> {
    pub(super) name: &'a str,
    pub(super) name_span: Span,
    pub(super) value: ValueRef<'a>,
    pub(super) rules: &'a AttributeRules,
    pub(super) tolerances: Tolerances,
}

impl CheckedAttribute<'_> {
    /// Returns the span for diagnostics about the value. For a sensitive attribute, this is its name.
    pub(super) fn diagnostic_span(&self) -> Span {
        if self.rules.sensitive { self.name_span } else { self.value.span() }
    }

    /// Returns a `detail` about the value if messages may contain it.
    pub(super) fn unless_sensitive<'d>(&self, detail: &'d str) -> Option<&'d str> {
        if self.rules.sensitive { None } else { Some(detail) }
    }
}

impl<'t> SchemaValidator<'t, '_> {
    /// Checks the value of an attribute.
    pub(super) fn check_attribute(
        &mut self,
        declared: &AttributeSchema,
        attribute: &Attribute<'t>,
        tolerances: Tolerances,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let Some(rules) = declared.rules.as_deref() else { return };
        if !rules.constrains() {
            return;
        }

        // Long descriptions are common, and take time to evaluate.
        if rules.of == SchemaType::String && !rules.has_limits() && attribute.value.is_plain_text()
        {
            return;
        }

        let attribute = CheckedAttribute {
            name: &declared.name,
            name_span: attribute.name.span,
            value: attribute.value,
            rules,
            tolerances,
        };
        if rules.constant {
            self.check_setting(declared, &attribute, diagnostics);
        } else {
            self.check_expression(&attribute, diagnostics);
        }
    }

    /// Checks an attribute of a schema document, whose value must be constant.
    fn check_setting(
        &mut self,
        declared: &AttributeSchema,
        attribute: &CheckedAttribute<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let Some(value) = value_of_setting(self.document.text(), attribute.value) else {
            diagnostics.push(invalid_schema::not_constant(attribute.value.span(), attribute.name));
            return;
        };

        if !value.is_null() {
            self.check_constant(attribute, value, diagnostics);
        } else if declared.required {
            diagnostics.push(invalid_schema::null(attribute.value.span(), attribute.name));
        }
    }

    /// Checks an attribute whose value can be any expression.
    fn check_expression(
        &mut self,
        attribute: &CheckedAttribute<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let constant = value_of(self.document.text(), attribute.value);

        // A built-in language knows its variables, and checks its own objects.
        if matches!(self.role, SchemaRole::User(_) | SchemaRole::SchemaLanguage) {
            self.check_spelling(attribute, constant.as_ref(), diagnostics);
        }

        // Another variant may take a string.
        if matches!(self.role, SchemaRole::User(_))
            && self.variant_depth == 0
            && !attribute.rules.sensitive
        {
            let constraint = attribute.rules.of.constraint();
            diagnostics.extend(find_quoted_literals(
                self.document,
                attribute.name,
                attribute.value,
                &constraint,
            ));
        }

        match constant {
            Some(value) if value.is_null() => {}
            Some(value) => self.check_constant(attribute, value, diagnostics),
            None => self.check_inferred_type(attribute, diagnostics),
        }
    }

    /// Reports misspelled optional keys, and bare words in a value that is not `constant`.
    fn check_spelling(
        &self,
        attribute: &CheckedAttribute<'_>,
        constant: Option<&Value>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let text = self.document.text();
        let target = attribute.rules.of.constraint();

        if constant.is_none() {
            let permitted = attribute.rules.permitted_strings();
            diagnostics.extend(bare_words(text, attribute.value, &target, &permitted));
        }

        if target.is_primitive() {
            return;
        }
        let value_type = match constant {
            Some(value) => types::Type::from(value),
            None => type_of(text, attribute.value),
        };
        for (path, suggestion) in misspelled_attributes(&value_type, &target) {
            diagnostics.push(dropped_key(
                attribute.name,
                text,
                attribute.value,
                &path,
                &suggestion,
            ));
        }
    }

    /// Checks a value that is known and not `null` against all rules.
    fn check_constant(
        &mut self,
        attribute: &CheckedAttribute<'_>,
        value: Value,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        match attribute.rules.of.fit(value) {
            Ok(converted) => self.check_limits(attribute, &converted, diagnostics),
            Err(mismatches) => self.report_wrong_type(attribute, &mismatches, diagnostics),
        }
    }

    /// Reports the parts of a value that is not constant, such as `[var.a]`, that certainly have
    /// the wrong type.
    fn check_inferred_type(
        &mut self,
        attribute: &CheckedAttribute<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let inferred = type_of(self.document.text(), attribute.value);
        let mismatches =
            convert(&inferred, &attribute.rules.of.constraint()).err().unwrap_or_default();
        let certain_mismatches: Vec<Misfit> = mismatches
            .into_iter()
            .filter(|mismatch| mismatch.is_certain)
            .map(Misfit::new)
            .collect();

        if certain_mismatches.is_empty() {
            self.note_undecided(attribute, || attribute.rules.asked());
        } else {
            self.report_wrong_type(attribute, &certain_mismatches, diagnostics);
        }
    }

    fn report_wrong_type(
        &self,
        attribute: &CheckedAttribute<'_>,
        mismatches: &[Misfit],
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let rules = attribute.rules;
        let origin = rules.type_origin.or(rules.origin);

        // Do not reveal how many parts of a sensitive value are wrong.
        let max_count = if rules.sensitive { 1 } else { usize::MAX };
        for mismatch in mismatches.iter().take(max_count) {
            let diagnostic = self.describe_mismatch(attribute, mismatch);
            diagnostics.push(self.schema.pointed(diagnostic, origin, "type defined here"));
        }
    }

    fn describe_mismatch(&self, attribute: &CheckedAttribute<'_>, mismatch: &Misfit) -> Diagnostic {
        // Do not reveal which part of a sensitive value is wrong.
        if attribute.rules.sensitive {
            let reason = format!("expected {}", attribute.rules.of.noun());
            return wrong_type::mismatch(attribute.name_span, attribute.name, &reason, None);
        }

        let span = place(self.document.text(), attribute.value, &mismatch.path);
        let path = format!("{}{}", attribute.name, mismatch.steps());
        let syntax = ExampleSyntax::of(self.document);
        let example = mismatch.missing.as_ref().map(|name| syntax.assignment(name));
        let diagnostic = wrong_type::mismatch(span, &path, &mismatch.reason, example.as_deref())
            .with_subjects(&mismatch.missing);

        let text = self.document.text();
        let keys: Vec<_> = mismatch.path.iter().map(Step::to_key).collect();
        let conversion = FailedConversion {
            name: attribute.name,
            syntax: Some((text, attribute.value)),
            value: &type_of(text, attribute.value),
            target: &attribute.rules.of.constraint(),
            functions: None,
        };
        conversion.explain(diagnostic, &keys)
    }

    /// Records that rules for an attribute could not be checked.
    pub(super) fn note_undecided(
        &mut self,
        attribute: &CheckedAttribute<'_>,
        fingerprint: impl FnOnce() -> String,
    ) {
        if matches!(self.role, SchemaRole::User(_)) && attribute.rules.has_limits() {
            self.notes.unchecked.push(attribute.name.to_owned());
        }
        if self.variant_depth > 0 {
            let rules =
                UndecidedRules { attribute: attribute.name_span, fingerprint: fingerprint() };
            self.notes.undecided.push(rules);
        }
    }
}
