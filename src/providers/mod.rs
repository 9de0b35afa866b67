//! Schemas of Terraform providers: built-in ones, and those that the user has saved or exported.
//!
//! [`Catalog::choose`] returns the [`Provider`] for an [`address`] and the versions that can be in
//! use. Its definitions are trees of [`Member`]s. This module knows no language.

mod builtin;
mod catalog;
mod choice;
mod describe;
mod export;
mod format;
mod kind;
mod member;
mod merge;
mod provider;
mod release;
mod replacements;
mod rules;
pub(crate) mod saved;
mod spelling;
mod stability;
mod store;
mod string_formats;
mod upgrade;

pub(crate) use crate::diagnostic::omission::{CORE, NoSchema};
pub(crate) use builtin::{
    in_any_release, is_built_in, is_built_in_release, main_address, original,
};
pub(crate) use catalog::{Catalog, Options, Use};
pub(crate) use choice::stand_in;
pub(crate) use export::InvalidExport;
pub(crate) use format::{address, flag};
pub(crate) use kind::Kind;
pub(crate) use member::{Body, Leaf, Member};
pub(crate) use provider::{Fit, Provider};
pub(crate) use rules::Rules;
pub(crate) use spelling::{corrected_name, is_misspelled};
pub(crate) use stability::Changeable;
pub(crate) use string_formats::Format;
pub(crate) use upgrade::Upgrade;
