//! Environments: the ways in which a root module is run, such as with `prod.tfvars`.
//!
//! Users [declare](declared) environments, or else `rf` [guesses](guess) them from the [variable files](value_files).
//! This directory only decides which inputs belong together. [`super::evaluation`] runs the module with them.

mod assignments;
mod candidates;
pub(crate) mod declared;
pub(crate) mod guess;
pub(crate) mod origin;
pub(crate) mod owner;
pub(crate) mod placeholders;
pub(crate) mod request;
pub(crate) mod test_run;
pub(crate) mod value_files;
pub(crate) mod variable_setters;

/// Maximum number of scenarios of a module, and of instances of a block, that are evaluated. It bounds their memory;
/// the budget of steps bounds the time.
pub(crate) const MAX_EVALUATIONS: usize = 2048;
