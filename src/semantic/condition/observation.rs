//! The problems that [`review`](super::review()) finds in a condition.

use super::expr::{Binary, Expr, Operator};
use super::junction::Part;

/// Problem in a condition. Each problem is reported once.
#[derive(Clone, Debug)]
pub(crate) enum Observation<'e, 't> {
    /// Condition, or part of one, that has the same value for all evidence, such as `1 < 2`.
    Constant {
        /// The part.
        expr: &'e Expr<'t>,
        /// Value of the part.
        value: bool,
        /// Removable operand, if removing it does not change the result.
        part: Option<Part<'e, 't>>,
    },
    /// Operands of `||` of which at least one is true whenever their subject is known, or a single
    /// comparison that is always true: `source.a > 3 || source.a < 5`.
    Always {
        /// The whole `||` expression, or the comparison.
        whole: &'e Expr<'t>,
        /// The operands.
        of: Vec<Term<'e, 't>>,
    },
    /// Operands of `&&` that are never all true, or a single comparison that is never true:
    /// `source.a == 1 && source.a == 2`.
    Never {
        /// The operands. The last one contradicts the others.
        of: Vec<Term<'e, 't>>,
    },
    /// Comparison of an expression with itself: `source.a == source.a`.
    SameOperands {
        /// The comparison.
        expr: &'e Expr<'t>,
        /// Operands and operator.
        binary: &'e Binary<'t>,
    },
    /// Repeated operand of `&&` or `||`: `source.a == 1 && source.a == 1`.
    Repeated {
        /// First occurrence.
        first: &'e Expr<'t>,
        /// Repeated operand, which can be removed.
        part: Part<'e, 't>,
        /// Operator that joins the operands.
        operator: Operator,
    },
    /// Operand without effect because of another operand: `source.a >= 1 && source.a >= 2`.
    ///
    /// With `&&`, it is true whenever the other operand is true. With `||`, it is false whenever the other
    /// operand is false.
    Implied {
        /// Operand that can be removed.
        part: Part<'e, 't>,
        /// Operand that makes it unnecessary.
        by: Term<'e, 't>,
        /// Operator that joins the operands.
        operator: Operator,
    },
}

/// Part of a condition, or its negation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Term<'e, 't> {
    /// The part.
    pub(crate) expr: &'e Expr<'t>,
    /// Whether the condition contains the negation of the part.
    pub(crate) negated: bool,
}
