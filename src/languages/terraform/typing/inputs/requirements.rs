//! The requirements of a variable for its value: a type, and validations.

use super::validation_blocks::{ValidationBlock, ValidationViolation};
use super::{CheckedValue, ValueSite, first_failure};
use crate::diagnostic::{Diagnostic, QuotedCode, UnitDiagnostic};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::typing::{FUNCTIONS, ModuleInterface};
use crate::messages::wrong_type;
use crate::semantic::types::{Certainty, Marks, StepBudget, Type, TypeProblem};
use crate::span::Span;
use std::rc::Rc;
use std::sync::Arc;

/// The requirements of a variable for its value.
///
/// A value that does not meet them has a diagnostic at the value. It also has a *rejection*, which is a diagnostic
/// at the variable for runs that do not include the file of the value.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct VariableInput {
    pub(crate) name: Box<str>,
    /// The file and the span of the name in the `variable` block.
    pub(crate) declared_at: (FileId, Span),
    /// The declared type.
    pub(crate) constraint: Type,
    /// The marks that the variable gives its value.
    pub(crate) marks: Marks,
    /// Whether this variable, or a variable that it is passed on to, is sensitive or ephemeral.
    pub(crate) is_secret: bool,
    pub(crate) is_nullable: bool,
    pub(crate) has_default: bool,
    /// Whether the variable may have `ephemeral = true`, and so may accept an ephemeral value.
    pub(crate) may_be_ephemeral: bool,
    pub(crate) validations: Vec<ValidationBlock>,
    /// The variables of called modules to which the value is passed on unchanged.
    pub(crate) forwards: Vec<ForwardTarget>,
}

impl VariableInput {
    /// Returns a value with the marks that it gets from the variable.
    pub(crate) fn marked(&self, value: &Type) -> Type {
        let value =
            if self.is_secret { value.hidden() } else { value.clone().assigned_to(&self.name) };
        value.marked(self.marks)
    }

    /// Returns the value of the variable for all inputs.
    pub(crate) fn any_value(&self) -> Type {
        let value = self.constraint.without_defaults().marked(self.marks);
        if self.is_nullable { value } else { value.not_null() }
    }

    /// Checks whether a value stands for the default, as `null` does with `nullable = false`.
    pub(crate) fn selects_default(&self, value: &Type) -> bool {
        value.is_null() && !self.is_nullable
    }

    /// Checks a value against the type of the variable.
    pub(crate) fn check_type(&self, site: &ValueSite<'_>, value: &Type) -> CheckedValue {
        if self.selects_default(value) && self.has_default {
            return CheckedValue { value: Some(Type::NULL), ..CheckedValue::default() };
        }

        let mut result = if self.selects_default(value) {
            // `null` selects the default, but there is no default.
            let diagnostic = wrong_type::not_nullable(site.span, &self.name);
            let problems = vec![TypeProblem::failure(Certainty::of(value), diagnostic)];
            CheckedValue { problems, ..CheckedValue::default() }
        } else {
            site.convert(&self.marked(value), &self.constraint)
        };

        self.reject_if_failed(&mut result);
        result
    }

    /// Makes the first failure in `result` its rejection, unless it has a rejection already.
    pub(super) fn reject_if_failed(&self, result: &mut CheckedValue) {
        if result.rejection.is_none()
            && let Some(failure) = first_failure(&result.problems)
        {
            result.rejection = Some(self.rejection(failure.diagnostic.clone()));
        }
    }

    /// Returns a diagnostic about a value, moved to the name of the variable.
    pub(crate) fn rejection(&self, mut diagnostic: Diagnostic) -> Arc<UnitDiagnostic> {
        let (file, span) = self.declared_at;
        diagnostic.move_away_from_value(span);
        Arc::new(UnitDiagnostic { file, diagnostic })
    }

    /// Checks a value against the type and the validations of the variable.
    pub(crate) fn check(
        &self,
        site: &ValueSite<'_>,
        value: &Type,
        budget: &Rc<StepBudget>,
    ) -> CheckedValue {
        let mut result = self.check_type(site, value);
        let Some(value) = result.value.take().map(Type::bounded) else { return result };

        if !self.selects_default(&value)
            && let Some(violation) = self.find_violation(&value, &FUNCTIONS, budget)
        {
            result.problems.push(diagnose_violation(site, &value, &violation));
            result.rejection = Some(Arc::new(violation.diagnostic));
            return result;
        }

        CheckedValue { value: Some(value), ..result }
    }
}

/// Returns the problem at a value that a validation does not accept.
fn diagnose_violation(
    site: &ValueSite<'_>,
    value: &Type,
    violation: &ValidationViolation,
) -> TypeProblem {
    let is_known = value.is_constant() && !value.all_marks().intersects(Marks::DEFERRED);
    let certainty = if is_known { Certainty::Always } else { Certainty::Evaluated };
    let mut problem = TypeProblem::failure(certainty, violation.at_value(site.span, &site.name));

    // The message is about the condition, and not about the value.
    problem.diagnostic.quoted_code = QuotedCode::NoSecret;
    problem
}

/// A variable of a called module, to which a value is passed on unchanged, as with `name = var.name`.
#[derive(Clone)]
pub(crate) struct ForwardTarget {
    pub(crate) module: Arc<ModuleInterface>,
    pub(crate) variable: DeclarationId,
}

impl ForwardTarget {
    pub(crate) fn input(&self) -> Option<&VariableInput> {
        self.module.input(self.variable)
    }
}
