//! Inference of `try` and `can`, which catch the failures of their arguments.

use crate::messages::invalid_call;
use crate::semantic::types::infer::Inference;
use crate::semantic::types::infer::operators::with_operand_marks;
use crate::semantic::types::infer::problems::Reachability;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::unify::common;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use crate::span::Span;
use hcl_edit::expr::{Expression, FuncCall};

/// An inferred argument of `try` or `can`.
struct GuardedArgument {
    value: Type,
    outcome: GuardedOutcome,
}

/// What is known about the evaluation of a [`GuardedArgument`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum GuardedOutcome {
    Succeeds,
    Fails,
    Unknown,
}

impl<'a> Inference<'a> {
    /// Infers a call of `try`. Its result is any argument up to the first that certainly succeeds.
    pub(super) fn infer_try(&mut self, call: &'a FuncCall, span: Span) -> Type {
        let start = self.problems.len();
        let mut candidates = Vec::new();
        let mut has_success = false;

        // The arguments after a success are inferred too, since they can have mistakes that `try` does not catch.
        for argument in &call.args {
            let GuardedArgument { value, outcome } = self.infer_guarded_argument(argument);
            if !has_success && outcome != GuardedOutcome::Fails {
                candidates.push(value.without_alternatives());
                has_success = outcome == GuardedOutcome::Succeeds;
            }
        }

        match &candidates[..] {
            // Every argument fails. This is only reported if none of them has a diagnostic of its own.
            [] if self.problems.len() == start => {
                self.fail(Certainty::Always, invalid_call::no_success(span))
            }
            [] => common([]).marked(Marks::GUARD),
            [result] if has_success => result.clone(),
            results => match self.scope.choose(results.len()) {
                Some(choice) => results[choice].clone(),
                None => common(results).marked(Marks::GUARD),
            },
        }
    }

    /// Infers a call of `can`.
    pub(super) fn infer_can(&mut self, expr: &'a Expression) -> Type {
        let GuardedArgument { value, outcome } = self.infer_guarded_argument(expr);
        let result = match outcome {
            GuardedOutcome::Succeeds => Type::bool(true),
            GuardedOutcome::Fails => Type::bool(false),
            GuardedOutcome::Unknown => Type::BOOL.not_null(),
        };
        with_operand_marks(result, Marks::GUARD | (value.marks() & Marks::DEFERRED))
    }

    /// Infers an argument of `try` or `can`, and drops the failures that these functions catch.
    fn infer_guarded_argument(&mut self, expr: &'a Expression) -> GuardedArgument {
        let start = self.problems.len();
        let count_before = self.non_constant_count;
        let was_guarded = std::mem::replace(&mut self.is_guarded, true);
        let value = self.infer_expression(expr);
        self.is_guarded = was_guarded;

        let highest_certainty =
            self.problems[start..].iter().map(|problem| problem.certainty).max();
        let outcome = match highest_certainty {
            Some(Certainty::Always) => GuardedOutcome::Fails,
            // All its subexpressions are constant, so none can fail unnoticed.
            None if self.non_constant_count == count_before => GuardedOutcome::Succeeds,
            // If only final values matter, a constant result counts as a success.
            None if self.scope.is_after_apply() && value.is_constant() => GuardedOutcome::Succeeds,
            _ => GuardedOutcome::Unknown,
        };

        self.downgrade_problems(start, Reachability::Guarded);
        GuardedArgument { value, outcome }
    }
}
