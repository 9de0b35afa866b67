//! The requirements of a variable for its value: a type, and validations.

use super::{FUNCTIONS, Interface};
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::messages::{failed_validation, wrong_type};
use crate::span::Span;
use crate::syntax::document::{Node, NodeId};
use crate::text::shorten;
use crate::types::{
    Certainty, Functions, Inferred, Key, Marks, StepBudget, Type, ValidationScope, convert,
    infer_attribute, infer_constant,
};
use std::rc::Rc;
use std::sync::Arc;

/// The requirements of a variable for its value.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct Input {
    pub(super) name: Box<str>,
    pub(super) constraint: Type,
    /// The marks that the variable gives its value.
    pub(super) marks: Marks,
    /// Whether it, or a variable that it is passed on to, is sensitive or ephemeral.
    pub(super) is_secret: bool,
    pub(super) is_nullable: bool,
    pub(super) has_default: bool,
    pub(super) may_be_ephemeral: bool,
    pub(super) validations: Vec<Validation>,
    /// The variables of called modules to which the value is passed on unchanged.
    pub(super) forwards: Vec<Forward>,
}

/// A `validation` block. It keeps its parsed file, since it is evaluated with the values of all callers.
#[derive(Clone)]
pub(super) struct Validation {
    pub(super) file: Arc<ParsedFile>,
    pub(super) block: NodeId,
}

impl Validation {
    fn block(&self) -> Option<Node<'_>> {
        // The index of the file does not matter, since nothing is reported or recorded in it.
        self.file.document()?.node(0, self.block)
    }
}

/// A variable of a called module.
#[derive(Clone)]
pub(super) struct Forward {
    pub(super) module: Arc<Interface>,
    pub(super) variable: usize,
}

impl Forward {
    pub(super) fn input(&self) -> Option<&Input> {
        self.module.input(self.variable)
    }
}

/// The reason why a validation rejects a value.
pub(super) struct Rejection {
    pub(super) message: String,
    /// Whether the condition cannot be evaluated. Otherwise it is false.
    pub(super) is_failure: bool,
}

impl Input {
    /// Returns a value with the marks that it gets from the variable.
    pub(super) fn marked(&self, value: &Type) -> Type {
        let value = if self.is_secret { value.hidden() } else { value.clone() };
        value.marked(self.marks)
    }

    /// Converts a value to the type of the variable, or returns the diagnostic for it at `span`.
    pub(crate) fn convert(&self, value: &Type, span: Span) -> Result<Type, Box<Diagnostic>> {
        let value = self.marked(value);
        convert(&value, &self.constraint).map_err(|mismatches| {
            // The path to the wrong part could show the keys of a secret.
            let is_secret = value.all_marks().has(Marks::SECRET);
            let path = if is_secret { &[] } else { &mismatches[0].path[..] };
            let name = format!("{}{}", self.name, Key::written(path));
            Box::new(wrong_type::mismatch(span, &name, &mismatches[0].reason, None))
        })
    }

    /// Like [`Self::convert`], but also fails if a validation rejects the value.
    pub(crate) fn accept(
        &self,
        value: &Type,
        span: Span,
        budget: &Rc<StepBudget>,
    ) -> Result<Type, Box<Diagnostic>> {
        let value = self.convert(value, span)?;
        // With `nullable = false`, the default replaces `null`.
        if value.is_null() && !self.is_nullable {
            return Ok(value);
        }

        match self.find_rejection(&value, &FUNCTIONS, budget) {
            Some(Rejection { message, .. }) => {
                Err(Box::new(failed_validation::failed(span, &self.name, &message)))
            }
            None => Ok(value),
        }
    }

    /// Checks whether the conditions of all validations are certainly true for a value of the right type.
    pub(crate) fn is_certainly_valid(&self, value: &Type, budget: &Rc<StepBudget>) -> bool {
        let is_true = |validation: &Validation| {
            let condition = validation.block()?.attribute("condition")?;
            self.evaluate(condition, value, &FUNCTIONS, budget)?.of.as_bool()
        };
        self.validations.iter().all(|validation| is_true(validation) == Some(true))
    }

    /// Returns the result of the first validation that rejects a value of the right type.
    pub(super) fn find_rejection(
        &self,
        value: &Type,
        functions: &'static Functions,
        budget: &Rc<StepBudget>,
    ) -> Option<Rejection> {
        let is_known = value.is_present() || value.is_null();
        if !is_known || budget.is_exhausted() {
            return None;
        }

        self.validations
            .iter()
            .find_map(|validation| self.validate(validation, value, functions, budget))
    }

    /// Evaluates a condition with `value` for the variable.
    fn evaluate(
        &self,
        condition: Node<'_>,
        value: &Type,
        functions: &'static Functions,
        budget: &Rc<StepBudget>,
    ) -> Option<Inferred> {
        let mut scope =
            ValidationScope { root: Some("var"), name: &self.name, value, functions, budget };
        infer_attribute(&mut scope, condition)
    }

    /// Returns the reason why one validation rejects a value, if it does.
    fn validate(
        &self,
        validation: &Validation,
        value: &Type,
        functions: &'static Functions,
        budget: &Rc<StepBudget>,
    ) -> Option<Rejection> {
        let block = validation.block()?;
        let condition = block.attribute("condition")?;
        let infer_with = |value: &Type| self.evaluate(condition, value, functions, budget);
        let result = infer_with(value)?;

        let source = condition.text(condition.value()?.without_parentheses().span());

        // The value is only at fault if the condition can be evaluated for the declared type. A condition
        // that fails for every value is reported where it is written.
        if result.problems.iter().any(|problem| problem.certainty == Certainty::Always)
            && infer_with(&self.constraint)?.problems.is_empty()
        {
            let message = format!("`{}` fails for this value", shorten(source));
            return Some(Rejection { message, is_failure: true });
        }

        if result.of.as_bool() != Some(false) {
            return None;
        }

        let message = block.attribute("error_message").map(|message| infer_constant(message).of);
        let message = match message.as_ref().and_then(Type::as_str) {
            Some(message) => message.trim().to_owned(),
            None => format!("`{}` is false", shorten(source)),
        };
        Some(Rejection { message, is_failure: false })
    }
}
