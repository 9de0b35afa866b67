//! The defaults and the `validation` blocks of variables.

use super::{Checker, Item};
use crate::diagnostic::Diagnostic;
use crate::messages::failed_validation;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::token::TokenKind;
use crate::types::{Type, ValidationScope, convert, infer_attribute};

/// Checks whether an attribute is the default of a variable.
pub(crate) fn is_default(attribute: Item<'_>) -> bool {
    let block_type = attribute.top().name();
    block_type == "variables" || (block_type == "variable" && attribute.name() == "default")
}

impl<'a> Checker<'a> {
    /// Reports the default of a variable if a validation rejects it. `target` is its declared type.
    pub(super) fn validate_default(&mut self, default: Item<'a>, target: &Type) {
        let Ok(value) = convert(&self.type_of(default), target) else { return };
        // An empty default that fails a validation is a way to require a value.
        if value.is_present() && value.as_str() != Some("") && value.length() != Some(0) {
            let failed = self.validate(default.top(), &value, default.span());
            self.report_in(default.file, failed.into_iter().map(Diagnostic::warning));
        }
    }

    /// Returns a diagnostic at `span` for each validation of a variable that rejects a value.
    pub(crate) fn validate(
        &mut self,
        variable: Item<'a>,
        value: &Type,
        span: Span,
    ) -> Vec<Diagnostic> {
        let mut failed = Vec::new();
        let Some(name) = variable.label() else { return failed };
        for validation in variable.select("validation") {
            let Some(condition) = validation.attribute("condition") else { continue };
            let mut scope = ValidationScope {
                root: self.tool.kind_with_root("var").and_then(|kind| kind.root),
                name,
                value,
                functions: &self.tool.functions,
                budget: &self.steps,
            };
            let result = infer_attribute(&mut scope, condition.node);
            if result.is_some_and(|result| result.of.as_bool() == Some(false)) {
                let message =
                    validation.attribute("error_message").map(|message| self.type_of(message));
                let message =
                    message.as_ref().and_then(Type::as_str).unwrap_or("the condition is false");
                failed.push(failed_validation::failed(span, name, message));
            }
        }
        failed
    }

    /// Reports `optional` in the types of variables.
    pub(crate) fn reject_optional(&mut self, diagnostic: impl Fn(Span) -> Diagnostic) {
        for of in self.unit.select("variable.type") {
            let Some(ValueRef::Native(tokens)) = of.value() else { continue };
            for pair in tokens.windows(2) {
                if of.node.text(pair[0].span) == "optional" && pair[1].kind == TokenKind::OpenParen
                {
                    self.report(of, diagnostic(pair[0].span));
                }
            }
        }
    }

    /// Reports the messages of validations that are not sentences.
    pub(crate) fn require_sentences(&mut self) {
        let is_fragment = |text: &str| {
            text.starts_with(|c: char| c.is_ascii_lowercase())
                || text.ends_with(|c: char| c.is_ascii_alphanumeric())
        };
        for message in self.unit.select("variable.validation.error_message") {
            if self.type_of(message).as_str().is_some_and(is_fragment) {
                self.report_invalid(
                    message,
                    "a sentence that starts with a capital letter and ends with a period",
                );
            }
        }
    }
}
