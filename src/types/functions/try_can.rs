//! Inference of `try` and `can`, which catch the failures of their arguments.

use crate::messages::invalid_call;
use crate::span::Span;
use crate::types::infer::{Inference, Reach};
use crate::types::marks::Marks;
use crate::types::operators::derived;
use crate::types::scope::Certainty;
use crate::types::unify::common;
use crate::types::value::Type;
use hcl_edit::expr::{Expression, FuncCall};

/// An inferred argument of `try` or `can`.
struct GuardedArgument {
    value: Type,
    /// Whether its evaluation succeeds, if that is known.
    succeeds: Option<bool>,
}

impl<'a> Inference<'a> {
    /// Infers an argument of `try` or `can`, and drops the failures that these functions catch.
    fn infer_guarded_argument(&mut self, expr: &'a Expression) -> GuardedArgument {
        let start = self.problems.len();
        let count_before = self.non_constant_count;
        let value = self.infer_expression(expr);

        let succeeds = match self.problems[start..].iter().map(|problem| problem.certainty).max() {
            Some(Certainty::Always) => Some(false),
            // All its subexpressions are constant, so none can fail unnoticed.
            None if self.non_constant_count == count_before => Some(true),
            // If only final values matter, a constant result counts as a success.
            None if self.scope.is_after_apply() && value.is_constant() => Some(true),
            _ => None,
        };

        self.downgrade_problems(start, Reach::Guarded);
        GuardedArgument { value, succeeds }
    }

    /// Infers a call of `can`.
    pub(super) fn infer_can(&mut self, expr: &'a Expression) -> Type {
        let GuardedArgument { value, succeeds } = self.infer_guarded_argument(expr);
        let marks = Marks::GUARD | (value.marks() & Marks::DEFERRED);
        derived(succeeds.map_or(Type::BOOL, Type::bool), marks)
    }

    /// Infers a call of `try`. Its result is any argument up to the first that certainly succeeds.
    pub(super) fn infer_try(&mut self, call: &'a FuncCall, span: Span) -> Type {
        let mut candidates = Vec::new();
        let mut is_decided = false;
        let start = self.problems.len();
        for argument in &call.args {
            let GuardedArgument { value, succeeds } = self.infer_guarded_argument(argument);
            if !is_decided && succeeds != Some(false) {
                candidates.push(value.without_alternatives());
                is_decided = succeeds == Some(true);
            }
        }

        match &candidates[..] {
            // Every argument fails. This is only reported if none of them has a diagnostic of its own.
            [] if self.problems.len() == start => {
                self.fail(Certainty::Always, invalid_call::no_success(span))
            }
            [] => common([]).marked(Marks::GUARD),
            [only] if is_decided => only.clone(),
            results => match self.scope.choose(results.len()) {
                Some(choice) => results[choice].clone(),
                None => common(results).marked(Marks::GUARD),
            },
        }
    }
}
