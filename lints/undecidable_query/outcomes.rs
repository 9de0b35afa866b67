//! Works out whether an assertion can be true or false while some of its queries are unknown.

use crate::semantic::condition::expr::{Call, Expr, Kind, Operator};
use crate::semantic::condition::spelling;
use std::collections::BTreeSet;

/// The references in a query, such as `rf.context.network`. The first one determines its function.
pub(super) type QueryArguments = Vec<String>;

/// The results that an expression can have besides unknown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Outcomes {
    pub(super) can_pass: bool,
    pub(super) can_fail: bool,
}

impl Outcomes {
    pub(super) const NEITHER: Self = Self { can_pass: false, can_fail: false };
    pub(super) const ONLY_PASS: Self = Self { can_pass: true, can_fail: false };
    pub(super) const ONLY_FAIL: Self = Self { can_pass: false, can_fail: true };
    pub(super) const BOTH: Self = Self { can_pass: true, can_fail: true };

    /// Returns the outcomes of `expr`. `unknown` has the arguments of each query that is unknown.
    pub(super) fn of(expr: &Expr, unknown: &BTreeSet<QueryArguments>) -> Self {
        match &expr.bare().kind {
            Kind::Bool(true) => Self::ONLY_PASS,
            Kind::Bool(false) => Self::ONLY_FAIL,
            Kind::Not(inner) => Self::of(inner, unknown).negated(),
            Kind::Binary(binary) => {
                let left = Self::of(&binary.left, unknown);
                let right = Self::of(&binary.right, unknown);
                match binary.operator {
                    Operator::And => left.and(right),
                    Operator::Or => left.negated().and(right.negated()).negated(),
                    Operator::NotEqual => left.compared_with(right).negated(),
                    _ => left.compared_with(right),
                }
            }
            // exists(contexts(rf.context.network))
            Kind::Call(call) if queried_arguments(call).is_some_and(|it| unknown.contains(&it)) => {
                Self::NEITHER
            }
            _ => Self::BOTH,
        }
    }

    const fn negated(self) -> Self {
        Self { can_pass: self.can_fail, can_fail: self.can_pass }
    }

    const fn and(self, other: Self) -> Self {
        Self {
            can_pass: self.can_pass && other.can_pass,
            can_fail: self.can_fail || other.can_fail,
        }
    }

    /// Returns the outcomes of `==`. A known number has both outcomes, so this works for any comparison of numbers.
    const fn compared_with(self, other: Self) -> Self {
        Self {
            can_pass: (self.can_pass && other.can_pass) || (self.can_fail && other.can_fail),
            can_fail: (self.can_pass && other.can_fail) || (self.can_fail && other.can_pass),
        }
    }
}

/// Returns the arguments of the query in a call to `exists` or `length`.
fn queried_arguments(call: &Call) -> Option<QueryArguments> {
    let Kind::Call(query) = &call.arguments.first()?.bare().kind else { return None };
    query.arguments.iter().map(spelling).collect()
}
