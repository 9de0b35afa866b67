//! The `validation` blocks of variables.

use crate::messages::{failed_validation, invalid_value};
use crate::table_checker::values::infer_value;
use crate::table_checker::{Checker, Node};
use crate::types::{Functions, Problem, Reference, Scope, StepBudget, Type, convert};
use std::rc::Rc;

/// Scope in which only one variable is known.
struct Validated<'a> {
    name: &'a str,
    value: &'a Type,
    functions: &'static Functions,
    budget: Rc<StepBudget>,
}

impl Scope for Validated<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        match reference.root {
            "var" if reference.name(0) == Some(self.name) => (self.value.clone(), 1),
            root if root == self.name => (self.value.clone(), 0),
            _ => (Type::UNKNOWN, 0),
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(self.functions)
    }
}

impl<'a> Checker<'a> {
    /// Reports the default of a variable if a validation rejects it. `target` is its declared type.
    pub(crate) fn validate_default(&mut self, default: Node<'a>, target: &Type) {
        let (variable, value) = (default.top(), convert(&self.type_of(default), target).ok());
        // An empty default that fails a validation is a way to require a value.
        let value =
            value.filter(|it| it.is_present() && it.as_str() != Some("") && it.length() != Some(0));
        let Some((name, value)) = variable.label().zip(value) else { return };
        for rule in variable.select("validation") {
            let mut scope = Validated {
                name,
                value: &value,
                functions: &self.tool.functions,
                budget: Rc::clone(&self.steps),
            };
            let result = rule
                .attribute("condition")
                .and_then(|it| infer_value(&mut scope, it.document, it.value()?));
            if result.is_some_and(|it| it.of.as_bool() == Some(false)) {
                let message = rule.attribute("error_message").map(|it| self.type_of(it));
                let message =
                    message.as_ref().and_then(Type::as_str).unwrap_or("the condition is false");
                self.report(
                    default,
                    failed_validation::failed(default.span(), name, message).mild(),
                );
            }
        }
    }

    /// Reports the messages of validations that are not sentences.
    pub(crate) fn require_sentences(&mut self) {
        for at in self.tree.select("variable.validation.error_message") {
            let is_fragment = |text: &str| {
                text.starts_with(|c: char| c.is_ascii_lowercase())
                    || text.ends_with(|c: char| c.is_ascii_alphanumeric())
            };
            if self.type_of(at).as_str().is_some_and(is_fragment) {
                let expected =
                    "a sentence that starts with a capital letter and ends with a period";
                self.report_structure(at, invalid_value::expected(at.span(), at.name(), expected));
            }
        }
    }
}
