//! The defaults and the `validation` blocks of variables.

use super::{TableChecker, TableItem, ToolNameKind, VARIABLE};
use crate::diagnostic::facts::InstancePath;
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{failed_validation, invalid_value};
use crate::semantic::types::false_elements;
use crate::semantic::types::{Type, ValidationScope, convert, infer_attribute};
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::embedded_credentials::without_credentials;
use crate::syntax::token::TokenKind;

/// Checks whether an attribute is the default of a variable.
pub(crate) fn is_default(attribute: TableItem<'_>) -> bool {
    let block_type = attribute.top().name();
    block_type == "variables" || (block_type == "variable" && attribute.name() == "default")
}

impl<'a> TableChecker<'a> {
    /// Reports the default of a variable if a validation rejects it.
    pub(super) fn validate_default(&mut self, default: TableItem<'a>, declared_type: &Type) {
        let Ok(value) = convert(&self.type_of(default), declared_type) else { return };

        // An empty default that fails a validation is a way to require a value.
        if !value.is_present() || value.as_str() == Some("") || value.length() == Some(0) {
            return;
        }

        let failures = self.validate(default.top(), &value, default.span());
        self.report_in(default.file, failures.into_iter().map(Diagnostic::likely_mistake));
    }

    /// Returns a diagnostic at `span` for each validation of a variable that rejects a value.
    pub(crate) fn validate(
        &mut self,
        variable: TableItem<'a>,
        value: &Type,
        span: Span,
    ) -> Vec<Diagnostic> {
        let Some(name) = variable.label() else { return Vec::new() };

        let mut failures = Vec::new();
        for validation in variable.select("validation") {
            let Some(condition) = validation.attribute("condition") else { continue };
            let Some(elements) = self.rejected_elements(condition, name, value) else { continue };

            let message =
                validation.attribute("error_message").map(|message| self.type_of(message));
            let text = message.as_ref().and_then(Type::as_str).unwrap_or("the condition is false");
            let source = condition.node.text(condition.span());
            let diagnostic = failed_validation::failed(span, name, &without_credentials(text))
                .with_subjects([source]);
            failures.push(diagnostic.failing_at(elements));
        }
        failures
    }

    /// Returns the [`false_elements`] of a condition, if it is certainly false when the variable `name` has this value.
    fn rejected_elements(
        &self,
        condition: TableItem<'a>,
        name: &str,
        value: &Type,
    ) -> Option<Vec<InstancePath>> {
        // A condition refers to its variable as `var.NAME`, or by its bare name.
        let variable_kind = self.tool.kinds.iter().copied().find(|kind| **kind == VARIABLE);
        let mut scope = ValidationScope {
            root: variable_kind.and_then(ToolNameKind::root),
            name,
            value,
            functions: self.tool.functions,
            budget: &self.inference.step_budget,
        };

        let is_false = infer_attribute(&mut scope, condition.node)?.value.as_bool() == Some(false);
        is_false.then(|| false_elements(&mut scope, condition.node))
    }

    /// Reports each `optional(…)` in the types of variables.
    pub(crate) fn reject_optional(&mut self, diagnostic: impl Fn(Span) -> Diagnostic) {
        for attribute in self.unit.select("variable.type") {
            let Some(ValueRef::Native(tokens)) = attribute.value() else { continue };

            for [name, next] in tokens.array_windows() {
                if attribute.node.text(name.span) == "optional" && next.kind == TokenKind::OpenParen
                {
                    self.report(attribute, diagnostic(name.span));
                }
            }
        }
    }

    /// Reports the messages of validations that are not sentences.
    pub(crate) fn require_sentences(&mut self, severity: Severity) {
        for message in self.unit.select("variable.validation.error_message") {
            if self.type_of(message).as_str().is_some_and(is_sentence_fragment) {
                let expected =
                    "a sentence that starts with a capital letter and ends with a period";
                let diagnostic = invalid_value::expected(message.span(), message.name(), expected);
                let diagnostic = match severity {
                    Severity::Error => diagnostic,
                    _ => diagnostic.at_most(severity).label("older releases reject this message"),
                };
                self.report_structure(message, diagnostic);
            }
        }
    }
}

fn is_sentence_fragment(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_lowercase())
        || text.ends_with(|c: char| c.is_ascii_alphanumeric())
}
