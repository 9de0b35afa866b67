//! Checks of attribute values.

use super::{UndecidedRules, Walk};
use crate::diagnostic::Diagnostic;
use crate::eval::{Constant, EvalError, Number, Value, evaluate_with};
use crate::messages::value_not_permitted::{self, Accepted};
use crate::messages::{
    failed_validation, invalid_schema, out_of_bounds, pattern_mismatch, wrong_type,
};
use crate::schema::evaluate::{place, type_of, value_of, value_of_setting};
use crate::schema::misspellings::{bare_words, dropped_key};
use crate::schema::rules::{AttributeRules, Located, Pattern, Validation};
use crate::schema::types::Type;
use crate::schema::types::fit::Mismatch;
use crate::schema::{Attribute as Declared, assignment};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, ValueRef};
use crate::syntax::json::JsonString;
use crate::syntax::literal::trimmed;
use crate::syntax::token::TokenKind;
use crate::text::spelled;
use crate::types::{
    Certainty, Inferred, STANDARD_FUNCTIONS, StepBudget, ValidationScope, convert, infer,
    misspelled_attributes,
};
use std::rc::Rc;

/// Attribute whose value is checked.
struct Subject<'a> {
    name: &'a str,
    rules: &'a AttributeRules,
    /// Span of the name.
    place: Span,
    /// Span for diagnostics about the value. For sensitive attributes, this is the name.
    span: Span,
    value: ValueRef<'a>,
}

/// Result of evaluating a condition.
enum Outcome {
    Holds,
    /// The condition is false or cannot be evaluated.
    Fails(Box<Diagnostic>),
    /// The condition depends on an unknown value.
    Unknown,
}

impl<'t> Walk<'t, '_> {
    /// Checks the value of an attribute.
    pub(super) fn attribute(
        &mut self,
        declared: &Declared,
        attribute: &Attribute<'t>,
        out: &mut Vec<Diagnostic>,
    ) {
        let Some(rules) = declared.rules.as_deref().filter(|rules| rules.constrains()) else {
            return;
        };
        let value = attribute.value;
        // Long descriptions are common, and take time to evaluate.
        if rules.of == Type::String && !rules.has_limits() && value.is_plain_text() {
            return;
        }

        let span = if rules.sensitive { attribute.name.span } else { value.span() };
        let place = attribute.name.span;
        let subject = Subject { name: &declared.name, rules, place, span, value };
        // Do not reveal which part of a sensitive value is wrong.
        let max_reports = if rules.sensitive { 1 } else { usize::MAX };

        let known = if rules.constant {
            value_of_setting(self.document.text(), value)
        } else {
            value_of(self.document.text(), value)
        };
        // A built-in language knows its variables, and checks its own objects.
        if self.language.is_none() && !rules.constant {
            self.check_spelling(&subject, known.as_ref(), out);
        }

        let Some(known) = known else {
            if rules.constant {
                out.push(invalid_schema::not_constant(value.span(), &declared.name));
            } else {
                let found = type_of(self.document.text(), value);
                let mut mismatches =
                    convert(&found, &rules.of.constraint()).err().unwrap_or_default();
                mismatches.retain(|mismatch| mismatch.is_certain);
                if mismatches.is_empty() {
                    self.note_undecided(attribute.name.span, || rules.asked());
                }
                let mismatches = mismatches.into_iter().take(max_reports).map(Mismatch::new);
                out.extend(mismatches.map(|mismatch| self.wrong_type(&subject, &mismatch)));
            }
            return;
        };

        if known.is_null() {
            if declared.required && rules.constant {
                out.push(invalid_schema::null(value.span(), &declared.name));
            }
            return;
        }

        match rules.of.fit(known) {
            Ok(converted) => self.check_limits(&subject, &converted, out),
            Err(mismatches) => {
                out.extend(
                    mismatches.iter().take(max_reports).map(|m| self.wrong_type(&subject, m)),
                );
            }
        }
    }

    /// Reports misspelled optional keys, and bare words unless the value is `known`.
    fn check_spelling(
        &self,
        subject: &Subject<'_>,
        known: Option<&Value>,
        out: &mut Vec<Diagnostic>,
    ) {
        let Subject { name, rules, value, .. } = *subject;
        let (text, target) = (self.document.text(), rules.of.constraint());

        if known.is_none() {
            let permitted: Vec<_> =
                rules.permitted.iter().flat_map(|all| &all.value).filter_map(as_text).collect();
            out.extend(bare_words(text, value, &target, &permitted));
        }
        if !target.is_primitive() {
            let found = known.map_or_else(|| type_of(text, value), Into::into);
            for (path, suggestion) in misspelled_attributes(&found, &target) {
                out.push(dropped_key(name, text, value, &path, &suggestion));
            }
        }
    }

    /// Records that the rules for the attribute at `place` could not be checked, if a variant is
    /// being checked.
    fn note_undecided(&mut self, place: Span, rules_text: impl FnOnce() -> String) {
        if self.variant_depth > 0 {
            self.notes.undecided.push(UndecidedRules { attribute: place, text: rules_text() });
        }
    }

    /// Checks a value that has the right type against the other rules.
    fn check_limits(&mut self, subject: &Subject<'_>, value: &Value, out: &mut Vec<Diagnostic>) {
        let rules = subject.rules;
        if let Some(permitted) = &rules.permitted
            && !permitted.value.iter().any(|one| one.equals(value))
        {
            out.push(self.not_permitted(subject, value, permitted));
            return;
        }

        if let Some((pattern, text)) = failed_pattern(rules, value) {
            let found = (!rules.sensitive).then(|| spelled(&text));
            let span = subject.span;
            let source = &pattern.value.source;
            let diagnostic =
                pattern_mismatch::mismatch(span, subject.name, source, found.as_deref());
            out.push(self.schema.pointed(diagnostic, pattern.origin, "pattern defined here"));
        }

        out.extend(self.out_of_bounds(subject, value));
        for validation in &rules.validations {
            match self.check_condition(subject, value, validation) {
                Outcome::Holds => {}
                Outcome::Fails(diagnostic) => out.push(*diagnostic),
                Outcome::Unknown => {
                    self.note_undecided(subject.place, || validation.source.clone());
                }
            }
        }
    }

    fn wrong_type(&self, subject: &Subject<'_>, mismatch: &Mismatch) -> Diagnostic {
        let Subject { name, rules, span, value, .. } = *subject;
        let diagnostic = if rules.sensitive {
            wrong_type::mismatch(span, name, &format!("expected {}", rules.of.noun()), None)
        } else {
            let part = place(self.document.text(), value, &mismatch.path);
            let json = self.document.is_json();
            let missing = mismatch.missing.as_ref().map(|name| assignment(name, json));
            let name = format!("{name}{}", mismatch.steps());
            wrong_type::mismatch(part, &name, &mismatch.reason, missing.as_deref())
        };
        self.schema.pointed(diagnostic, rules.type_origin.or(rules.origin), "type defined here")
    }

    fn not_permitted(
        &self,
        subject: &Subject<'_>,
        value: &Value,
        permitted: &Located<Vec<Value>>,
    ) -> Diagnostic {
        let Subject { name, rules, span, .. } = *subject;
        let diagnostic = if rules.sensitive {
            value_not_permitted::invalid_secret(span, name)
        } else {
            let words: Vec<&str> = permitted.value.iter().filter_map(as_text).collect();
            let suggestion = as_text(value).and_then(|text| similar_name(text, &words));
            let accepted = match suggestion {
                Some(suggestion) => {
                    let plain = !suggestion.contains(['"', '\\', '$', '%', '\n']);
                    Accepted::Similar(suggestion, inside_quotes(subject.value).filter(|_| plain))
                }
                None => Accepted::Values(permitted.value.iter().map(show).collect()),
            };
            value_not_permitted::invalid(span, name, &show(value), accepted)
        };
        self.schema.pointed(diagnostic, permitted.origin, "allowed values")
    }

    fn out_of_bounds(&self, subject: &Subject<'_>, value: &Value) -> Option<Diagnostic> {
        let rules = subject.rules;
        let (measured, unit) = measure(value)?;
        let (bound, side) = match (&rules.min, &rules.max) {
            (Some(min), _) if measured < min.value => (min, "at least"),
            (_, Some(max)) if measured > max.value => (max, "at most"),
            _ => return None,
        };

        let limit = format!("{side} {}", bound.value.text().unwrap_or_default());
        let found = (!rules.sensitive).then(|| measured.text().unwrap_or_default());
        let span = subject.span;
        let name = subject.name;
        let diagnostic = out_of_bounds::out_of_bounds(span, name, &limit, unit, found.as_deref());
        Some(self.schema.pointed(diagnostic, bound.origin, "limit defined here"))
    }

    /// Evaluates a condition.
    fn check_condition(
        &self,
        subject: &Subject<'_>,
        value: &Value,
        validation: &Validation,
    ) -> Outcome {
        let Subject { name, span, rules, .. } = *subject;
        let message = &validation.message;
        let diagnostic = match evaluate_condition(validation, value) {
            Constant::Known(value) => match value.to_bool() {
                Ok(Value::Bool(true)) => return Outcome::Holds,
                Ok(Value::Bool(false)) => failed_validation::failed(span, name, message),
                _ => failed_validation::not_evaluated(span, name, message, None),
            },
            Constant::NotConstant(_) => return Outcome::Unknown,
            Constant::Error(error) => {
                let reason = (!rules.sensitive).then_some(&*error.reason);
                failed_validation::not_evaluated(span, name, message, reason)
            }
        };
        Outcome::Fails(Box::new(self.schema.pointed(
            diagnostic,
            validation.origin,
            "condition defined here",
        )))
    }
}

/// Returns the name of the first rule that a value of the right type certainly breaks.
pub(crate) fn broken_rule(rules: &AttributeRules, value: &Value) -> Option<&'static str> {
    let measured = measure(value).map(|(number, _)| number);
    let is_false = |validation| {
        matches!(evaluate_condition(validation, value), Constant::Known(Value::Bool(false)))
    };
    let excludes = |all: &Located<Vec<Value>>| {
        !all.value.is_empty() && !all.value.iter().any(|one| one.equals(value))
    };
    let is_below = |min: &Located<Number>| measured.as_ref().is_some_and(|own| *own < min.value);
    let is_above = |max: &Located<Number>| measured.as_ref().is_some_and(|own| *own > max.value);

    let checks = [
        ("enum", rules.permitted.as_ref().is_some_and(excludes)),
        ("pattern", failed_pattern(rules, value).is_some()),
        ("min", rules.min.as_ref().is_some_and(is_below)),
        ("max", rules.max.as_ref().is_some_and(is_above)),
        ("validation", rules.validations.iter().any(is_false)),
    ];
    checks.into_iter().find_map(|(rule, is_broken)| is_broken.then_some(rule))
}

/// Returns the pattern that a string, a number or a boolean does not match, with the value as a string.
fn failed_pattern<'r>(
    rules: &'r AttributeRules,
    value: &Value,
) -> Option<(&'r Located<Pattern>, String)> {
    let pattern = rules.pattern.as_ref()?;
    let Ok(Value::String(text)) = value.clone().to_string_value() else { return None };
    (!pattern.value.is_match(&text)).then_some((pattern, text))
}

/// Returns the number that `min` and `max` limit, with its unit.
fn measure(value: &Value) -> Option<(Number, Option<&'static str>)> {
    let (count, unit) = match value {
        Value::Number(number) => return Some((number.clone(), None)),
        Value::String(text) => (text.chars().count(), "character"),
        Value::Tuple(items) | Value::List(_, items) => (items.len(), "element"),
        Value::Object(items) | Value::Map(_, items) => (items.len(), "element"),
        Value::Null(_) | Value::Bool(_) => return None,
    };
    Some((Number::from(count as u64), Some(unit)))
}

/// Evaluates a condition for a value. The exact evaluator has the better messages, but knows no functions.
fn evaluate_condition(validation: &Validation, value: &Value) -> Constant {
    let Validation { condition, source, .. } = validation;
    let exact = evaluate_with(condition, source, &[("self", value.clone())]);
    if !matches!(exact, Constant::NotConstant(_)) {
        return exact;
    }

    let mut scope = ValidationScope {
        root: None,
        name: "self",
        value: &value.into(),
        functions: &STANDARD_FUNCTIONS,
        budget: &Rc::new(StepBudget::for_size(0)),
    };
    let Inferred { of: result, problems } = infer(&mut scope, condition, source, &|span| span);

    match problems.into_iter().find(|problem| problem.certainty > Certainty::Possible) {
        Some(problem) => Constant::Error(EvalError {
            reason: problem.diagnostic.into_public().message,
            span: None,
        }),
        None => result.to_value().map_or(exact, Constant::Known),
    }
}

/// Returns the text of a string value.
fn as_text(value: &Value) -> Option<&str> {
    match value {
        Value::String(text) => Some(text),
        _ => None,
    }
}

/// Formats a value for messages.
pub(super) fn show(value: &Value) -> String {
    match value {
        Value::Null(_) => "null".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(number) => number.text().unwrap_or_default(),
        Value::String(text) if text.is_empty() => "\"\"".to_owned(),
        Value::String(text) => spelled(text),
        Value::Tuple(items) | Value::List(_, items) => {
            let items: Vec<String> = items.iter().map(show).collect();
            spelled(&format!("[{}]", items.join(", ")))
        }
        Value::Object(items) | Value::Map(_, items) => {
            let items: Vec<String> =
                items.iter().map(|(name, item)| format!("{name} = {}", show(item))).collect();
            spelled(&format!("{{ {} }}", items.join(", ")))
        }
    }
}

/// Returns the span between the quotes of a value that is a single quoted string.
fn inside_quotes(value: ValueRef<'_>) -> Option<Span> {
    match value {
        ValueRef::Native(tokens) => match trimmed(tokens) {
            [open, inner, close]
                if open.kind == TokenKind::OpenQuote && close.kind == TokenKind::CloseQuote =>
            {
                Some(inner.span)
            }
            _ => None,
        },
        ValueRef::Json(value) => value.as_string().map(JsonString::inner),
    }
}
