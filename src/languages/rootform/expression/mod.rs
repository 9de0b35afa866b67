//! Syntax tree of the expressions in Rootform files, created from tokens ([`parse_native`]) or from
//! a JSON value ([`parse_json`]).
//!
//! HCL forms that Rootform does not support become [`Kind::Rejected`]. [`crate::rootform::typing`]
//! checks whether an expression is valid in its position and reports errors; [`crate::eval`]
//! evaluates constant strings.

mod input;
mod lower;
mod size;
#[cfg(test)]
mod tests;

pub use crate::semantic::condition::expr::{
    Binary, Call, Expr, Kind, Operator, Step, StepKind, Traversal,
};
pub use crate::semantic::condition::form::Form;
pub use crate::span::Name;
pub use crate::syntax::literal::{quoted, unescape};
pub use input::{ParsedExpr, parse_json, parse_native};
pub use size::{Size, size};
