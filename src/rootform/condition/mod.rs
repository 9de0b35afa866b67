//! Static analysis of conditions: finds parts that are always true, never true, or implied by other
//! parts.
//!
//! Conditions use three-valued logic (true, false, unknown). A comparison with evidence that is
//! missing, unknown or of another type is unknown, and `unknown && false` is false. A condition on
//! a single subject is therefore described by two sets ([`Verdict`]): the values for which it is
//! true and the values for which it is false. Sets of integers are stored as intervals, sets of
//! strings as a list of included or excluded strings.
//!
//! [`review()`] returns the problems as data. The lints in `lints/` create the diagnostics and fixes.
//! Invalid expressions are reported by [`crate::rootform::typing`] and ignored here.

mod conjunction;
mod constant;
mod implication;
mod independent;
mod integers;
mod junction;
mod observation;
mod overlap;
mod review;
mod same;
mod scope;
#[cfg(test)]
mod tests;
mod values;
mod verdict;

pub use constant::constant;
pub use implication::implies;
pub(crate) use independent::is_independent;
pub use integers::Integers;
pub use junction::Part;
pub use observation::{Observation, Term};
pub(crate) use overlap::Cases;
pub use review::review;
pub use same::{same, spelling};
pub use values::{Booleans, Strings, Values};
pub use verdict::{Subject, Verdict, verdict};
