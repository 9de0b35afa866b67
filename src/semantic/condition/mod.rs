//! Static analysis of conditions: finds parts that are always true, never true, or implied by other
//! parts.
//!
//! Conditions use three-valued logic (true, false, unknown). A comparison with evidence that is
//! missing, unknown or of another type is unknown, and `unknown && false` is false. A condition on
//! a single subject is therefore described by two sets ([`Verdict`](verdict::Verdict)): the values for which it is
//! true and the values for which it is false. Sets of integers are stored as intervals, sets of
//! strings as a list of included or excluded strings.
//!
//! [`review()`] returns the problems as data. The lints in `lints/` create the diagnostics and fixes.
//!
//! The analysis reads an [`Expr`](expr::Expr). Rootform parses its conditions into that tree. The conditions of all
//! other languages are translated by [`lower()`], in a way that keeps the meaning which they have in HCL.

mod causes;
mod conjunction;
mod constant;
pub(crate) mod expr;
pub(crate) mod form;
mod hcl;
mod implication;
mod independent;
mod integers;
mod junction;
mod lower;
mod negation;
mod null_guards;
mod observation;
mod overlap;
mod refinement;
mod review;
mod same;
mod scope;
pub(crate) mod signs;
mod text;
mod values;
mod verdict;

pub(crate) use causes::{ConstantCause, has_leading_zero, has_more_than_its_value};
pub(crate) use constant::constant;
pub(crate) use hcl::{
    LOGICAL_OPERATORS, OPERATORS, is_boolean, visit_conditions, visit_observations,
};
pub(crate) use implication::implies;
pub(crate) use independent::is_independent;
pub(crate) use integers::Integers;
pub(crate) use junction::Part;
pub(crate) use lower::{is_null_test, lower};
pub(crate) use negation::{as_negation, negation, reduction};
pub(crate) use null_guards::review_except_null_guards;
pub(crate) use observation::{Observation, Term};
pub(crate) use overlap::Cases;
pub(crate) use refinement::NullRefinements;
pub(crate) use review::review;
pub(crate) use same::{same, spelling};
pub(crate) use text::quote;
pub(crate) use text::{ConditionText, UNQUOTE_REFERENCE, may_spell_reference};
pub(crate) use values::{Booleans, Strings, Values};
pub(crate) use verdict::{Subject, verdict};
