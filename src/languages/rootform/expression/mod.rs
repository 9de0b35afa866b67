//! Syntax tree of the expressions in Rootform files, created from tokens ([`parse_native`]) or from
//! a JSON value ([`parse_json`]).
//!
//! HCL forms that Rootform does not support become
//! [`Kind::Rejected`](crate::semantic::condition::expr::Kind::Rejected). [`crate::languages::rootform::typing`] checks
//! whether an expression is valid in its position and reports errors; [`crate::semantic::eval`] evaluates constant
//! strings.

mod input;
mod lower;
mod size;
#[cfg(test)]
mod tests;

pub(crate) use input::{ParsedExpr, parse_json, parse_native};
pub(crate) use size::{Size, size};
