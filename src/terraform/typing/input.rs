//! The requirements of a variable for its value: a type, and validations.

use super::inputs::{CheckedValue, WrittenValue, first_failure};
use super::{FUNCTIONS, ModuleInterface};
use crate::db::ParsedFile;
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::id::{DeclarationId, FileId};
use crate::messages::{failed_validation, wrong_type};
use crate::span::Span;
use crate::syntax::document::{Node, NodeId};
use crate::text::shorten;
use crate::types::{
    Certainty, FunctionTable, InferredValue, Marks, StepBudget, Type, TypeProblem, ValidationScope,
    infer_attribute, infer_constant,
};
use std::rc::Rc;
use std::sync::Arc;

/// The requirements of a variable for its value.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct VariableInput {
    pub(crate) name: Box<str>,
    /// The file and the span of the name in the `variable` block.
    pub(super) declared_at: (FileId, Span),
    /// The declared type.
    pub(crate) constraint: Type,
    /// The marks that the variable gives its value.
    pub(super) marks: Marks,
    /// Whether it, or a variable that it is passed on to, is sensitive or ephemeral.
    pub(super) is_secret: bool,
    pub(crate) is_nullable: bool,
    pub(crate) has_default: bool,
    /// Whether it may have `ephemeral = true`, and so may accept an ephemeral value.
    pub(super) may_be_ephemeral: bool,
    pub(crate) validations: Vec<ValidationBlock>,
    /// The variables of called modules to which the value is passed on unchanged.
    pub(super) forwards: Vec<ForwardTarget>,
}

impl VariableInput {
    /// Returns a value with the marks that it gets from the variable.
    pub(super) fn marked(&self, value: &Type) -> Type {
        let value = if self.is_secret { value.hidden() } else { value.clone() };
        value.marked(self.marks)
    }

    /// Returns the value of the variable for all inputs.
    pub(super) fn any_value(&self) -> Type {
        let value = self.constraint.without_defaults().marked(self.marks);
        if self.is_nullable { value } else { value.not_null() }
    }

    /// Checks whether a value stands for the default, as `null` does with `nullable = false`.
    pub(crate) fn selects_default(&self, value: &Type) -> bool {
        value.is_null() && !self.is_nullable
    }

    /// Checks a value against the type of the variable.
    pub(crate) fn check_type(&self, written: &WrittenValue<'_>, value: &Type) -> CheckedValue {
        let mut checked = if !self.selects_default(value) {
            written.convert(&self.marked(value), &self.constraint)
        } else if self.has_default {
            CheckedValue { value: Some(Type::NULL), ..CheckedValue::default() }
        } else {
            let diagnostic = wrong_type::not_nullable(written.span, &self.name);
            let problems = vec![TypeProblem::failure(Certainty::of(value), diagnostic)];
            CheckedValue { problems, ..CheckedValue::default() }
        };

        self.reject_if_failed(&mut checked);
        checked
    }

    /// Repeats the first failure of a value at the variable, unless the value has a rejection already.
    pub(super) fn reject_if_failed(&self, checked: &mut CheckedValue) {
        if checked.rejection.is_none()
            && let Some(failure) = first_failure(&checked.problems)
        {
            checked.rejection = Some(self.rejection(failure.diagnostic.clone()));
        }
    }

    /// Returns a diagnostic about a value, moved to the name of the variable.
    pub(crate) fn rejection(&self, mut diagnostic: FullDiagnostic) -> Arc<UnitDiagnostic> {
        let (file, span) = self.declared_at;
        diagnostic.text_mut().span = span;
        diagnostic.text_mut().fix_in_words();
        Arc::new(UnitDiagnostic { file, diagnostic })
    }

    /// Checks a value against the type and the validations of the variable.
    pub(crate) fn check(
        &self,
        written: &WrittenValue<'_>,
        value: &Type,
        budget: &Rc<StepBudget>,
    ) -> CheckedValue {
        let mut checked = self.check_type(written, value);
        let Some(value) = checked.value.take().map(Type::bounded) else { return checked };

        let rejection = if self.selects_default(&value) {
            None
        } else {
            self.find_rejection(&value, &FUNCTIONS, budget)
        };
        let Some(rejection) = rejection else {
            checked.value = Some(value);
            return checked;
        };

        let is_known = value.is_constant() && !value.all_marks().has(Marks::DEFERRED);
        let certainty = if is_known { Certainty::Always } else { Certainty::Evaluated };
        let diagnostic = failed_validation::failed(written.span, &written.name, &rejection.message);
        let mut problem = TypeProblem::failure(certainty, diagnostic);
        // The message is about the condition, and not about the value.
        problem.diagnostic.text_mut().mark_as_quoting_no_secret();

        checked.problems.push(problem);
        checked.rejection = Some(Arc::new(rejection.at_condition));
        checked
    }

    /// Checks whether the conditions of all validations are certainly true for a value of the right type.
    pub(crate) fn is_certainly_valid(&self, value: &Type, budget: &Rc<StepBudget>) -> bool {
        let result_of = |validation: &ValidationBlock| {
            let condition = validation.block()?.attribute("condition")?;
            self.evaluate(condition, value, &FUNCTIONS, budget)?.value.as_bool()
        };
        self.validations.iter().all(|validation| result_of(validation) == Some(true))
    }

    /// Returns the result of the first validation that rejects a value of the right type.
    pub(super) fn find_rejection(
        &self,
        value: &Type,
        functions: &'static FunctionTable,
        budget: &Rc<StepBudget>,
    ) -> Option<ValidationRejection> {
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
        functions: &'static FunctionTable,
        budget: &Rc<StepBudget>,
    ) -> Option<InferredValue> {
        let mut scope =
            ValidationScope { root: Some("var"), name: &self.name, value, functions, budget };
        infer_attribute(&mut scope, condition)
    }

    /// Returns the reason why one validation rejects a value, if it does.
    fn validate(
        &self,
        validation: &ValidationBlock,
        value: &Type,
        functions: &'static FunctionTable,
        budget: &Rc<StepBudget>,
    ) -> Option<ValidationRejection> {
        let block = validation.block()?;
        let condition = block.attribute("condition")?;
        let infer_with = |value: &Type| self.evaluate(condition, value, functions, budget);
        let result = infer_with(value)?;
        let source = condition.text(condition.value()?.without_parentheses().span());

        // The value is only at fault if the condition can be evaluated for the declared type. A condition
        // that fails for every value is reported where it is written.
        let file = validation.file;
        if let Some(failure) =
            result.problems.iter().find(|problem| problem.certainty == Certainty::Always)
            && infer_with(&self.constraint)?.problems.is_empty()
        {
            let message = format!("`{}` fails for this value", shorten(source));
            let at_condition = UnitDiagnostic { file, diagnostic: failure.diagnostic.clone() };
            return Some(ValidationRejection { message, is_failure: true, at_condition });
        }

        if result.value.as_bool() != Some(false) {
            return None;
        }

        let message_value =
            block.attribute("error_message").map(|attribute| infer_constant(attribute).value);
        let error_message = message_value.as_ref().and_then(Type::as_str);
        let diagnostic =
            failed_validation::unmet(condition.value_span(), "validation", error_message);

        let message = match error_message {
            Some(error_message) => error_message.trim().to_owned(),
            None => format!("`{}` is false", shorten(source)),
        };
        Some(ValidationRejection {
            message,
            is_failure: false,
            at_condition: UnitDiagnostic::new(file, diagnostic),
        })
    }
}

/// A `validation` block. It keeps its parsed file, since it is evaluated with the values of all callers.
#[derive(Clone)]
pub(crate) struct ValidationBlock {
    pub(super) file: FileId,
    pub(super) parsed: Arc<ParsedFile>,
    pub(super) block: NodeId,
}

impl ValidationBlock {
    fn block(&self) -> Option<Node<'_>> {
        self.parsed.document()?.node(self.file, self.block)
    }
}

/// A variable of a called module, to which a value is passed on unchanged, as with `name = var.name`.
#[derive(Clone)]
pub(crate) struct ForwardTarget {
    pub(super) module: Arc<ModuleInterface>,
    pub(super) variable: DeclarationId,
}

impl ForwardTarget {
    pub(super) fn input(&self) -> Option<&VariableInput> {
        self.module.input(self.variable)
    }
}

/// The reason why a validation rejects a value.
pub(super) struct ValidationRejection {
    pub(super) message: String,
    /// Whether the condition cannot be evaluated. Otherwise it is false.
    pub(super) is_failure: bool,
    /// The diagnostic at the condition.
    at_condition: UnitDiagnostic,
}
