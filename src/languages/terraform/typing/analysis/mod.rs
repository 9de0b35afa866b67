//! The machinery that infers a module's types. `inference` drives it, and every check receives an `evaluator`.

pub(crate) mod context;
pub(crate) mod evaluator;
pub(crate) mod facts;
pub(super) mod functions;
pub(super) mod inference;
pub(crate) mod interface;
pub(crate) mod legacy;
pub(super) mod query;
mod recorder;
mod scope;
pub(super) mod validation;
pub(crate) mod walk;
