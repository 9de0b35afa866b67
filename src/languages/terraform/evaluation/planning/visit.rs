//! The state of the evaluation of one declaration in one scenario.

use super::focus::Focus;
use crate::diagnostic::run_names::RunNames;
use crate::languages::terraform::evaluation::results::declaration_values::ObservedValues;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::analysis::context::ValueContext;
use crate::languages::terraform::typing::analysis::evaluator::EvaluationReport;
use std::cell::OnceCell;

/// The evaluation of one declaration in one scenario.
pub(crate) struct DeclarationVisit<'a> {
    pub(crate) declaration: &'a Declaration,
    pub(crate) scenario: &'a Scenario,
    pub(crate) focus: Focus,
    /// Whether the focus has any part of the declaration.
    pub(super) is_affected: bool,
    /// The context of the current instance.
    pub(crate) instance: ValueContext,
    pub(crate) problems: EvaluationReport,
    /// Whether a custom lint has failed for an instance.
    pub(crate) fails_custom_lint: bool,
    /// See [`Self::run_names`].
    run_names: OnceCell<RunNames>,
}

impl<'a> DeclarationVisit<'a> {
    pub(crate) fn new(declaration: &'a Declaration, scenario: &'a Scenario, focus: Focus) -> Self {
        let is_affected = focus.covers_all_items || !focus.references.is_empty();
        Self {
            declaration,
            scenario,
            focus,
            is_affected,
            instance: ValueContext::default(),
            problems: EvaluationReport::default(),
            fails_custom_lint: false,
            run_names: OnceCell::new(),
        }
    }

    /// Returns the runs for which this evaluation holds. They grow with each later scenario that does not change
    /// the declaration.
    pub(crate) fn run_names(&self) -> Option<&RunNames> {
        let scenario_runs = self.scenario.run_names.as_ref()?;
        Some(self.run_names.get_or_init(|| scenario_runs.superset()))
    }

    /// Returns the [runs](Self::run_names), if a diagnostic or a call has asked for them.
    pub(super) fn into_run_names(self) -> Option<RunNames> {
        self.run_names.into_inner()
    }

    /// Takes the values in the current instance, and prepares the focus for the next instance.
    pub(super) fn finish_instance(&mut self) -> ObservedValues {
        // A baseline records each instance that fails, so a failing item can't be skipped in the next one.
        if self.problems.findings.is_empty() && !self.fails_custom_lint {
            self.focus.narrow();
        }
        self.focus.take_values().with_keys(self.instance.known_keys())
    }
}
