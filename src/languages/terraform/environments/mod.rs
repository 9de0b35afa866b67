//! Environments: the ways in which a root module is run, such as with `prod.tfvars`.
//!
//! Users [declare](declared) environments, or else `rf` [guesses](guess) them from the [variable files](value_files).
//! This directory only decides which inputs belong together. [`super::evaluation`] runs the module with them.

mod candidates;
pub(crate) mod declared;
pub(crate) mod guess;
pub(crate) mod listing;
pub(crate) mod origin;
pub(crate) mod overview;
pub(crate) mod value_files;
