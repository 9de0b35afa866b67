//! The values that come into a module.
//!
//! A value can come from a variable file, a call, a Terragrunt unit or a test run. It always takes the same steps:
//!
//! 1. A [`ValueSite`] describes the place of the value in its file.
//! 2. [`VariableInput::check`] checks the value against its variable, and returns a [`CheckedValue`].
//! 3. A [`GivenValue`] carries the result into the evaluation of the module.

mod conversion;
mod dropped;
mod load_order;
pub(crate) mod requirements;
pub(super) mod validation_blocks;
mod variable_file;

use crate::db::Files;
use crate::diagnostic::facts::DiagnosticPrecedence;
use crate::diagnostic::{Diagnostic, Location, UnitDiagnostic};
use crate::id::DeclarationId;
use crate::languages::terraform::model::Module;
use crate::semantic::types::{StepBudget, Type, TypeProblem};
use crate::span::Span;
use crate::syntax::document::Node;
use requirements::{ForwardTarget, VariableInput};
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Arc;

pub(crate) use conversion::ValueSite;
pub(crate) use dropped::find_dropped_attributes;
pub(crate) use variable_file::{MistakePlacement, VariableFile, check_own_files};

/// Maximum number of variables that a value is followed to, when modules pass it on unchanged.
const MAX_FORWARDS: usize = 32;

/// The result of checking a value.
#[derive(Default)]
pub(crate) struct CheckedValue {
    /// The converted value, unless it is invalid.
    pub(crate) value: Option<Type>,
    /// The mistakes, with spans in the value.
    pub(crate) problems: Vec<TypeProblem>,
    /// The reason why a variable rejects the value, with a span in the declaration of the variable.
    pub(super) rejection: Option<Arc<UnitDiagnostic>>,
}

impl CheckedValue {
    pub(crate) fn valid(value: Type) -> Self {
        Self { value: Some(value), ..Self::default() }
    }

    /// Checks the value of `input` against the variables of called modules that it is passed on to, as with
    /// `name = var.name`. Mistakes are warnings.
    pub(super) fn follow_forwards(
        &mut self,
        input: &VariableInput,
        site: &ValueSite<'_>,
        budget: &Rc<StepBudget>,
    ) {
        let Some(value) = &self.value else { return };
        if input.forwards.is_empty() {
            return;
        }

        // The module has already checked the declared type of its variable against the variables that receive it.
        // Only a value that is more precise than the declared type can show a new mistake.
        let is_more_precise = value.is_present() || input.constraint.is_open();
        if !is_more_precise {
            return;
        }

        let mut stack = vec![(input, value.clone())];
        let mut forwards_left = MAX_FORWARDS;
        while let Some((input, value)) = stack.pop() {
            if input.selects_default(&value) {
                continue;
            }

            let receivers = input.forwards.iter().filter_map(ForwardTarget::input);
            for receiver in receivers.take(forwards_left) {
                forwards_left -= 1;

                let result = receiver.check(site, &value, budget);
                if let Some(converted) = result.value {
                    stack.push((receiver, converted));
                }
                for problem in result.problems {
                    let diagnostic = problem.diagnostic.likely_mistake();
                    self.problems.push(TypeProblem { diagnostic, ..problem });
                    self.value = None;
                }
            }
        }
    }

    /// Takes the mistakes as warnings, for a file that is not part of the configuration of `module`. They
    /// supersede the diagnostic at the variable.
    pub(crate) fn take_warnings(&mut self, module: &Module, files: Files<'_>) -> Vec<Diagnostic> {
        let mut warnings = Vec::new();
        for problem in self.problems.drain(..) {
            let mut warning = problem.diagnostic.likely_mistake();
            if let Some(UnitDiagnostic { file, diagnostic }) = self.rejection.as_deref()
                && !problem.is_reported_in_try
            {
                let file = Some(files.get(&module.files[*file].path));
                let variable_location = Location { file, span: diagnostic.span };
                warning = warning.superseding(variable_location, "required here");
            }
            warnings.push(warning);
        }

        if !warnings.is_empty() {
            self.supersede_rejection(Vec::new());
        }
        warnings
    }

    /// Records that the mistake is reported at the value, so the rejection need not be shown. `places` are the
    /// places of the diagnostics at the value. See [`DiagnosticPrecedence::Superseded`].
    pub(crate) fn supersede_rejection(&mut self, places: Vec<(PathBuf, Span)>) {
        if let Some(rejection) = &mut self.rejection {
            Arc::make_mut(rejection)
                .diagnostic
                .set_precedence(DiagnosticPrecedence::Superseded { by: places });
        }
    }
}

/// Returns the first problem that makes an evaluation fail, as opposed to a mistake such as a misspelled attribute.
pub(super) fn first_failure(problems: &[TypeProblem]) -> Option<&TypeProblem> {
    problems.iter().find(|problem| !problem.is_reported_in_try)
}

/// A checked value for a variable, with the place in a file where it is written. Its marks say whether it is
/// secret.
#[derive(Clone)]
pub(crate) struct GivenValue {
    pub(crate) variable: DeclarationId,
    /// The value, which is unknown if it has a mistake.
    pub(crate) value: Type,
    /// `None` if the value is not written, and only stands for whatever its file may set.
    pub(crate) name_span: Option<Span>,
    pub(crate) value_span: Span,
    /// The [rejection](CheckedValue::rejection), which each evaluation with this value reports.
    pub(crate) rejection: Option<Arc<UnitDiagnostic>>,
}

impl GivenValue {
    /// Returns an unknown value for a variable, without a place in a file.
    pub(crate) fn unknown(variable: DeclarationId) -> Self {
        Self {
            variable,
            value: Type::UNKNOWN,
            name_span: None,
            value_span: Span::at(0),
            rejection: None,
        }
    }

    pub(crate) fn new(variable: DeclarationId, attribute: Node<'_>, value: Type) -> Self {
        Self {
            variable,
            value,
            name_span: Some(attribute.name_span()),
            value_span: attribute.value_span(),
            rejection: None,
        }
    }

    /// Replaces the value and the rejection with the result of a check.
    pub(crate) fn with_check(self, CheckedValue { value, rejection, .. }: CheckedValue) -> Self {
        Self { value: value.unwrap_or(Type::UNKNOWN), rejection, ..self }
    }
}
