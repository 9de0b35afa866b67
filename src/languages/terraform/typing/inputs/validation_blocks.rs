//! Evaluates the `validation` blocks of a variable for a value.
//!
//! ```hcl
//! validation {
//!   condition     = var.port > 0
//!   error_message = "The port must be positive."
//! }
//! ```

use super::requirements::VariableInput;
use crate::db::ParsedFile;
use crate::diagnostic::facts::InstanceKey;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::terraform::typing::FUNCTIONS;
use crate::messages::failed_validation;
use crate::semantic::types::{
    Certainty, FunctionTable, StepBudget, Type, ValidationScope, false_elements, infer_attribute,
    infer_constant, known_parts,
};
use crate::span::Span;
use crate::syntax::document::{Node, NodeId};
use crate::syntax::embedded_credentials::without_credentials;
use crate::syntax::parse::first_argument;
use crate::syntax::reach::visit_parts;
use crate::text::{join_lines, shorten};
use hcl_edit::expr::Expression;
use std::rc::Rc;
use std::sync::Arc;

/// A `validation` block. It keeps its parsed file, since it is evaluated with the values of all callers.
#[derive(Clone)]
pub(crate) struct ValidationBlock {
    pub(crate) file: FileId,
    pub(crate) parsed: Arc<ParsedFile>,
    pub(crate) block: NodeId,
}

impl ValidationBlock {
    fn block(&self) -> Option<Node<'_>> {
        self.parsed.document()?.node(self.file, self.block)
    }

    /// Checks whether the condition has a `text` beside `==` or `!=`, or in the list of a `contains`.
    fn compares_with(&self, text: &str) -> bool {
        let Some(tree) = self.block().and_then(|block| block.attribute("condition")?.tree()) else {
            return false;
        };
        let is_text = |operand: &Expression| operand.as_str() == Some(text);

        let mut is_compared = false;
        visit_parts(tree.expression(), &mut |part, _| {
            let list = first_argument(part, "contains").and_then(Expression::as_array);
            is_compared |= list.is_some_and(|list| list.iter().any(is_text))
                || part
                    .as_binary_op()
                    .is_some_and(|it| is_text(&it.lhs_expr) || is_text(&it.rhs_expr));
        });
        is_compared
    }
}

/// A validation that does not accept a value.
pub(crate) struct ValidationViolation {
    pub(crate) outcome: ConditionOutcome,
    /// The explanation for the diagnostic at the value.
    message: String,
    /// The source of the condition, which tells this validation from the others of its variable.
    condition: String,
    /// The diagnostic at the condition.
    pub(crate) diagnostic: UnitDiagnostic,
}

impl ValidationViolation {
    /// Returns the diagnostic at the `span` of the value, which is for the variable or argument `name`.
    pub(crate) fn at_value(&self, span: Span, name: &str) -> Diagnostic {
        let mut diagnostic =
            failed_validation::failed(span, name, &self.message).with_subjects([&self.condition]);
        diagnostic.add_failing_instances(&self.diagnostic.diagnostic);
        diagnostic
    }
}

/// The way in which a condition does not accept a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConditionOutcome {
    /// The condition is `false`.
    False,
    /// The condition cannot be evaluated, as `length(var.names) > 0` cannot for `null`.
    Failure,
}

impl VariableInput {
    /// Checks whether the conditions of all validations are certainly true for a value of the right type.
    pub(crate) fn is_certainly_valid(&self, value: &Type, budget: &Rc<StepBudget>) -> bool {
        let result_of = |validation: &ValidationBlock| {
            let condition = validation.block()?.attribute("condition")?;
            infer_attribute(&mut self.scope(value, &FUNCTIONS, budget), condition)?.value.as_bool()
        };
        self.validations.iter().all(|validation| result_of(validation) == Some(true))
    }

    /// Returns the first validation that does not accept `value`, which must have the right type. It also stands for
    /// the elements that fail later validations.
    pub(crate) fn find_violation(
        &self,
        value: &Type,
        functions: &'static FunctionTable,
        budget: &Rc<StepBudget>,
    ) -> Option<ValidationViolation> {
        let is_known = value.is_present() || value.is_null();
        if !is_known {
            return None;
        }
        if budget.is_exhausted() {
            return None;
        }

        let mut violations = self.validations.iter().enumerate().filter_map(|(position, block)| {
            let mut violation = self.check_validation(block, value, functions, budget)?;
            violation.diagnostic.diagnostic.nest_in_instance(&[InstanceKey::Unnamed(position)]);
            Some(violation)
        });

        let mut first = violations.next()?;
        for later in violations {
            first.diagnostic.diagnostic.add_failing_instances(&later.diagnostic.diagnostic);
        }
        Some(first)
    }

    /// Checks whether a validation rejects a text and has it as a literal, as `var.account != "<account>"` does.
    pub(crate) fn rejects_by_name(
        &self,
        value: &Type,
        functions: &'static FunctionTable,
        budget: &Rc<StepBudget>,
    ) -> bool {
        let Some(text) = value.as_str() else { return false };
        self.validations.iter().filter(|validation| validation.compares_with(text)).any(
            |validation| {
                let violation = self.check_validation(validation, value, functions, budget);
                violation.is_some_and(|violation| violation.outcome == ConditionOutcome::False)
            },
        )
    }

    /// Returns the scope of a condition, with `value` for the variable.
    fn scope<'a>(
        &'a self,
        value: &'a Type,
        functions: &'static FunctionTable,
        budget: &'a Rc<StepBudget>,
    ) -> ValidationScope<'a> {
        ValidationScope { root: Some("var"), name: &self.name, value, functions, budget }
    }

    /// Checks a value against one `validation` block.
    fn check_validation(
        &self,
        validation: &ValidationBlock,
        value: &Type,
        functions: &'static FunctionTable,
        budget: &Rc<StepBudget>,
    ) -> Option<ValidationViolation> {
        let block = validation.block()?;
        let condition = block.attribute("condition")?;
        let infer_with =
            |value: &Type| infer_attribute(&mut self.scope(value, functions, budget), condition);
        let result = infer_with(value)?;
        let source = condition.text(condition.value()?.without_parentheses().span());

        // The value is only at fault if the condition can be evaluated for the declared type. A condition
        // that fails for every value is reported where it is written.
        let file = validation.file;
        if let Some(failure) =
            result.problems.iter().find(|problem| problem.certainty == Certainty::Always)
            && infer_with(&self.constraint)?.problems.is_empty()
        {
            let message = match error_message(block) {
                Some(text) => format!("{text} (the condition fails for this value)"),
                None => format!("`{}` fails for this value", shorten(source)),
            };
            let diagnostic = UnitDiagnostic { file, diagnostic: failure.diagnostic.clone() };
            return Some(ValidationViolation {
                message,
                condition: source.to_owned(),
                outcome: ConditionOutcome::Failure,
                diagnostic,
            });
        }

        if result.value.as_bool() != Some(false) {
            return None;
        }

        let error_message = error_message(block);
        let diagnostic = failed_validation::unmet(
            condition.value_span(),
            "validation",
            error_message.as_deref(),
        )
        .failing_at(false_elements(&mut self.scope(value, functions, budget), condition));

        let message = error_message.unwrap_or_else(|| format!("`{}` is false", shorten(source)));
        Some(ValidationViolation {
            message,
            condition: source.to_owned(),
            outcome: ConditionOutcome::False,
            diagnostic: UnitDiagnostic::new(file, diagnostic),
        })
    }
}

/// Returns the author's message in a `validation` block, with `…` for each part that's computed.
fn error_message(block: Node<'_>) -> Option<String> {
    let attribute = block.attribute("error_message")?;
    let value = infer_constant(attribute).value;

    // `format("Expected %s.", …)`
    let pattern = || {
        Some(first_argument(attribute.tree()?.expression(), "format")?.as_str()?.replace("%s", "…"))
    };
    let text = match value.text() {
        Some(text) => known_parts(text).collect::<Vec<_>>().join("…"),
        None => pattern()?,
    };

    let text = join_lines(&text);
    let text = text.trim().trim_end_matches('.');
    text.contains(char::is_alphanumeric).then(|| without_credentials(text))
}
