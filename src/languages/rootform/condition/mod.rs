//! Static analysis of the conditions `where` and `assert`: finds parts that are always true, never true, or
//! implied by other parts. Invalid expressions are reported by [`crate::rootform::typing`] and ignored here.

#[cfg(test)]
mod tests;

pub use crate::semantic::condition::{
    Booleans, Integers, Observation, Part, Strings, Subject, Term, Values, Verdict, constant,
    implies, review, same, spelling, verdict,
};
pub(crate) use crate::semantic::condition::{Cases, is_independent};
