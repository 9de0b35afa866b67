//! Records the problems in an expression, and downgrades them if their code may not run.
//!
//! A problem is a *failure* or a *mistake*. The tool only meets a failure if it evaluates the code, and `try`
//! catches a failure. The tool finds a mistake without an evaluation.
//!
//! ```hcl
//! a = local.empty[0]              # a failure: an error
//! b = var.on ? local.empty[0] : 0 # a failure that is only reached for some inputs: a warning
//! c = try(local.empty[0], 0)      # a failure that is intended: not reported
//! d = try(lenght([]), 0)          # a mistake: still reported
//! ```

use super::Inference;
use crate::diagnostic::Diagnostic;
use crate::semantic::types::scope::{Certainty, TypeProblem};
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;

/// Whether a part of an expression is evaluated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reachability {
    Always,
    /// For some inputs.
    Sometimes,
    /// If the unknown result of a test such as `can(…)` allows it. The test may exist to prevent a failure.
    AfterTest,
    /// Never, or only inside of `try` or `can`, where a failure is intended.
    Guarded,
}

impl Reachability {
    /// Returns the reach of code that is evaluated if `condition` is true.
    pub(super) fn if_true(condition: &Type) -> Self {
        Self::if_equal(condition, true)
    }

    /// Returns the reach of code that is evaluated if `condition` is false.
    pub(super) fn if_false(condition: &Type) -> Self {
        Self::if_equal(condition, false)
    }

    fn if_equal(condition: &Type, expected: bool) -> Self {
        match condition.as_bool() {
            Some(value) if value != expected => Self::Guarded,
            // A known condition that is deferred counts as unknown, since the tool does not know it without inputs.
            Some(_) if !condition.marks().intersects(Marks::DEFERRED) => Self::Always,
            None if condition.marks().intersects(Marks::GUARD) => Self::AfterTest,
            _ => Self::Sometimes,
        }
    }
}

impl Inference<'_> {
    /// Records that an expression fails, and returns the unknown type as its result.
    pub(crate) fn fail(&mut self, certainty: Certainty, diagnostic: Diagnostic) -> Type {
        self.problems.push(TypeProblem::failure(certainty, diagnostic));
        Type::UNKNOWN
    }

    /// Records a mistake, which is reported even where failures are intended, such as in `try`.
    pub(crate) fn report_mistake(&mut self, certainty: Certainty, diagnostic: Diagnostic) {
        self.problems.push(TypeProblem { certainty, ..TypeProblem::mistake(diagnostic) });
    }

    /// Downgrades the problems from index `start` on, unless their code is always evaluated. They
    /// become [`Certainty::Possible`]. Guarded code only keeps problems with [`TypeProblem::is_reported_in_try`].
    pub(crate) fn downgrade_problems(&mut self, start: usize, reach: Reachability) {
        if reach == Reachability::Always || self.problems.len() <= start {
            return;
        }

        for problem in self.problems.split_off(start) {
            let is_kept = match reach {
                Reachability::Always | Reachability::Sometimes => true,
                Reachability::AfterTest => {
                    self.misplaced_collections.contains(&problem.diagnostic.span)
                }
                Reachability::Guarded => false,
            };
            if is_kept || problem.is_reported_in_try {
                self.problems.push(TypeProblem { certainty: Certainty::Possible, ..problem });
            }
        }
    }

    /// Runs `visit`, and downgrades the problems that it finds according to `reach`.
    pub(crate) fn with_reach<T>(
        &mut self,
        reach: Reachability,
        visit: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let start = self.problems.len();
        let result = visit(self);
        self.downgrade_problems(start, reach);
        result
    }
}
