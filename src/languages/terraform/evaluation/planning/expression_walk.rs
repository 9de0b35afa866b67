//! The walk over an expression that is evaluated after a plan, such as the question of a user or an assertion.

use crate::id::FileId;
use crate::languages::terraform::typing::analysis::context::Occasions;
use crate::languages::terraform::typing::analysis::walk::{ModuleWalk, WalkEvent};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::semantic::types::{Certainty, Type, TypeProblem};
use crate::span::Span;
use std::path::PathBuf;

/// A walk that records no values, and only keeps the problems that make the expression fail.
pub(crate) struct ExpressionWalk<'s> {
    /// See [`Scenario::callers`](crate::languages::terraform::evaluation::scenarios::scenario::Scenario::callers).
    pub(crate) callers: &'s [PathBuf],
}

impl ModuleWalk for ExpressionWalk<'_> {
    fn observe(&mut self, _: FileId, _: Span, _: &Type) {}

    fn on_event(&mut self, _: WalkEvent<'_>) {}

    fn keeps_problem(&self, problem: &TypeProblem, _: Occasions) -> bool {
        let is_deprecation =
            matches!(problem.diagnostic.lint, deprecated_attribute::NAME | deprecated_block::NAME);
        problem.certainty >= Certainty::Evaluated && !is_deprecation
    }

    fn has_inputs(&self) -> bool {
        true
    }

    fn read_callers(&mut self) -> &[PathBuf] {
        self.callers
    }
}
