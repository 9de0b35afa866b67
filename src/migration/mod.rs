//! Migrations: the fixes that turn old code into new code, as the [rows](crate::lint_files::migrations) say. `providers/` has
//! the built-in rows.
//!
//! A *setting* is an attribute of a body, or all its blocks of one type. The files in this directory rewrite
//! one in any language. Those in `terraform` add what a module needs: schemas, references, mocks and new
//! resources.

mod applied;
mod conversion;
mod error;
mod fragment;
mod in_place;
mod own;
mod rewriter;
mod setting;
mod terraform;
mod to_attribute;
mod to_blocks;

pub(crate) use applied::release_needed_by;
pub(crate) use own::{Match, check_file, matches_in, matches_in_sources, own_diagnostics};
pub(crate) use setting::name_of;
pub(crate) use terraform::{is_fixable_block, new_demands, offer_fixes};
