//! Migrations: the [`rows`] that say how old code becomes new code, and the fixes that follow them. `providers/` has
//! the built-in rows.
//!
//! A *setting* is an attribute of a body, or all its blocks of one type. The files in this directory rewrite
//! one in any language. Those in `terraform` add what a module needs: schemas, references, mocks and new
//! resources.

mod conversion;
mod fragment;
mod in_place;
mod other_attribute;
mod own;
mod refusal;
mod rewriter;
pub(crate) mod rows;
mod setting;
mod terraform;
mod to_attribute;

pub(crate) use other_attribute::ValueReferences;
pub(crate) use own::{Match, check_file, matches_among, matches_in, own_diagnostics};
pub(crate) use setting::name_of;
pub(crate) use terraform::{is_fixable_block, offer_fixes};
