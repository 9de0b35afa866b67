//! Checks of a value of the right type against `enum`, `pattern`, `min`, `max` and `validation`.

use super::SchemaValidator;
use super::attribute::CheckedAttribute;
use crate::diagnostic::Diagnostic;
use crate::messages::out_of_bounds;
use crate::messages::value_not_permitted::{self, AcceptedValues};
use crate::messages::{failed_validation, pattern_mismatch};
use crate::schema::evaluate::into_string;
use crate::schema::rules::{AttributeRules, Validation};
use crate::schema::tolerance::Tolerances;
use crate::semantic::eval::{Constant, EvalError, Number, Value, evaluate_with};
use crate::semantic::types::{
    Certainty, InferredValue, STANDARD_FUNCTIONS, StepBudget, ValidationScope, infer,
};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::ValueRef;
use crate::syntax::json::JsonString;
use crate::syntax::literal::trimmed;
use crate::syntax::token::TokenKind;
use crate::text::spelled;
use std::rc::Rc;

impl SchemaValidator<'_, '_> {
    /// Checks a value that has the right type against the other rules.
    pub(super) fn check_limits(
        &mut self,
        attribute: &CheckedAttribute<'_>,
        value: &Value,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let severity = attribute.tolerances.severity_of(Tolerances::INVALID_VALUES);
        let selects_default = attribute.tolerances.contains(Tolerances::EMPTY_STRINGS)
            && &self.document.text()[attribute.value.span().range()] == "\"\"";

        if let Some(permitted) = &attribute.rules.permitted
            && !contains_value(&permitted.value, value)
            && !selects_default
        {
            let diagnostic =
                report_not_permitted(attribute, value, &permitted.value).at_most(severity);
            diagnostics.push(self.schema.pointed(diagnostic, permitted.origin, "allowed values"));
            return;
        }

        diagnostics.extend(self.check_pattern(attribute, value));
        diagnostics
            .extend(self.check_bounds(attribute, value).map(|error| error.at_most(severity)));
        diagnostics.extend(self.check_near_max(attribute, value));
        for validation in &attribute.rules.validations {
            diagnostics.extend(self.check_condition(attribute, value, validation));
        }
    }

    fn check_pattern(&self, attribute: &CheckedAttribute<'_>, value: &Value) -> Option<Diagnostic> {
        let pattern = attribute.rules.pattern.as_ref()?;
        let text = into_string(value.clone())?;
        if pattern.value.is_match(&text) {
            return None;
        }

        let diagnostic = pattern_mismatch::mismatch(
            attribute.diagnostic_span(),
            attribute.name,
            &pattern.value.source,
            attribute.unless_sensitive(&spelled(&text)),
        );
        Some(self.schema.pointed(diagnostic, pattern.origin, "pattern defined here"))
    }

    fn check_bounds(&self, attribute: &CheckedAttribute<'_>, value: &Value) -> Option<Diagnostic> {
        let ValueSize { amount, unit } = ValueSize::of(value)?;
        let (limit, origin) = attribute.rules.broken_limit(&amount)?;

        let diagnostic = out_of_bounds::out_of_bounds(
            attribute.diagnostic_span(),
            attribute.name,
            &limit,
            unit,
            attribute.unless_sensitive(&amount.text().unwrap_or_default()),
        );
        Some(self.schema.pointed(diagnostic, origin, "limit defined here"))
    }

    /// Reports a condition that is false or fails to evaluate.
    fn check_condition(
        &mut self,
        attribute: &CheckedAttribute<'_>,
        value: &Value,
        validation: &Validation,
    ) -> Option<Diagnostic> {
        let span = attribute.diagnostic_span();
        let message = &validation.message;

        let diagnostic = match evaluate_condition(validation, value) {
            Constant::Known(result) => match result.into_bool() {
                Ok(Value::Bool(true)) => return None,
                Ok(Value::Bool(false)) => failed_validation::failed(span, attribute.name, message),
                _ => failed_validation::not_evaluated(span, attribute.name, message, None),
            },
            Constant::Error(error) => {
                let reason = attribute.unless_sensitive(&error.reason);
                failed_validation::not_evaluated(span, attribute.name, message, reason)
            }
            Constant::NotConstant(_) => {
                self.note_undecided(attribute, || validation.source.clone());
                return None;
            }
        };
        let diagnostic = diagnostic.with_subjects([&validation.source]);
        Some(self.schema.pointed(diagnostic, validation.origin, "condition defined here"))
    }
}

/// Returns the name of the first rule that a value of the right type certainly breaks.
pub(in crate::schema) fn broken_rule(
    rules: &AttributeRules,
    value: &Value,
) -> Option<&'static str> {
    // An empty `enum` is reported by itself.
    if let Some(permitted) = &rules.permitted
        && !permitted.value.is_empty()
        && !contains_value(&permitted.value, value)
    {
        return Some("enum");
    }

    if let Some(pattern) = &rules.pattern
        && let Some(text) = into_string(value.clone())
        && !pattern.value.is_match(&text)
    {
        return Some("pattern");
    }

    if let Some(size) = ValueSize::of(value) {
        if rules.min.as_ref().is_some_and(|min| size.amount < min.value) {
            return Some("min");
        }
        if rules.max.as_ref().is_some_and(|max| size.amount > max.value) {
            return Some("max");
        }
    }

    for validation in &rules.validations {
        if matches!(evaluate_condition(validation, value), Constant::Known(Value::Bool(false))) {
            return Some("validation");
        }
    }
    None
}

fn contains_value(values: &[Value], value: &Value) -> bool {
    values.iter().any(|candidate| candidate.equals(value))
}

/// Reports a value that is not in `enum`, and suggests a similar string if there is one.
fn report_not_permitted(
    attribute: &CheckedAttribute<'_>,
    value: &Value,
    permitted: &[Value],
) -> Diagnostic {
    let span = attribute.diagnostic_span();
    if attribute.rules.sensitive {
        return value_not_permitted::invalid_secret(span, attribute.name);
    }

    let suggestion = match value {
        Value::String(text) => similar_name(text, &attribute.rules.permitted_strings()),
        _ => None,
    };
    let accepted = match suggestion {
        Some(suggestion) => {
            let needs_escapes = suggestion.contains(['"', '\\', '$', '%', '\n']);
            let fix_span = if needs_escapes { None } else { span_inside_quotes(attribute.value) };
            AcceptedValues::Similar(suggestion, fix_span)
        }
        None => AcceptedValues::Values(permitted.iter().map(display_value).collect()),
    };
    value_not_permitted::invalid(span, attribute.name, &display_value(value), accepted)
}

/// Returns the span between the quotes of a value that is a single quoted string.
fn span_inside_quotes(value: ValueRef<'_>) -> Option<Span> {
    match value {
        ValueRef::Native(tokens) => match trimmed(tokens) {
            [open, content, close]
                if open.kind == TokenKind::OpenQuote && close.kind == TokenKind::CloseQuote =>
            {
                Some(content.span)
            }
            _ => None,
        },
        ValueRef::Json(value) => value.as_string().map(JsonString::inner),
    }
}

/// Formats a value for messages.
pub(super) fn display_value(value: &Value) -> String {
    match value {
        Value::Null(_) => "null".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(number) => number.text().unwrap_or_default(),
        Value::String(text) if text.is_empty() => "\"\"".to_owned(),
        Value::String(text) => spelled(text),
        Value::Tuple(items) | Value::List(_, items) => {
            let items: Vec<String> = items.iter().map(display_value).collect();
            spelled(&format!("[{}]", items.join(", ")))
        }
        Value::Object(items) | Value::Map(_, items) => {
            let items: Vec<String> = items
                .iter()
                .map(|(name, item)| format!("{name} = {}", display_value(item)))
                .collect();
            spelled(&format!("{{ {} }}", items.join(", ")))
        }
    }
}

/// The quantity that `min` and `max` limit: a number itself, or the length of another value.
struct ValueSize {
    amount: Number,
    /// What a length counts.
    unit: Option<&'static str>,
}

impl ValueSize {
    fn of(value: &Value) -> Option<Self> {
        if let Value::Number(number) = value {
            return Some(Self { amount: number.clone(), unit: None });
        }
        let (length, unit) = length_of(value)?;
        Some(Self { amount: Number::from(length as u64), unit: Some(unit) })
    }
}

/// Returns the length of a string or a collection, and its unit in the singular.
pub(super) fn length_of(value: &Value) -> Option<(usize, &'static str)> {
    match value {
        Value::String(text) => Some((text.chars().count(), "character")),
        Value::Tuple(elements) | Value::List(_, elements) => Some((elements.len(), "element")),
        Value::Object(entries) | Value::Map(_, entries) => Some((entries.len(), "element")),
        Value::Null(_) | Value::Bool(_) | Value::Number(_) => None,
    }
}

/// Evaluates a condition with `value` as `self`.
fn evaluate_condition(validation: &Validation, value: &Value) -> Constant {
    let Validation { condition, source, .. } = validation;

    // The exact evaluator has the better messages, but knows no functions.
    let exact_result = evaluate_with(condition, source, &[("self", value.clone())]);
    if !matches!(exact_result, Constant::NotConstant(_)) {
        return exact_result;
    }

    let mut scope = ValidationScope {
        root: None,
        name: "self",
        value: &value.into(),
        functions: &STANDARD_FUNCTIONS,
        budget: &Rc::new(StepBudget::for_size(0)),
    };
    let InferredValue { value: result, problems } =
        infer(&mut scope, condition, source, &|span| span);

    let error = problems.into_iter().find(|problem| problem.certainty > Certainty::Possible);
    if let Some(error) = error {
        let reason = error.diagnostic.message;
        return Constant::Error(EvalError { reason, span: None });
    }
    result.to_value().map_or(exact_result, Constant::Known)
}
