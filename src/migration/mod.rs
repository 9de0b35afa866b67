//! Migrations: the fixes that turn old code into new code, as the [rows](crate::languages::lint_files::migrations) say.
//! `providers/` has the built-in rows.
//!
//! A *setting* is an attribute of a body, or all its blocks of one type. The files in this directory rewrite
//! a setting in any language. The files in `terraform/` add what a module needs: schemas, references, mocks
//! and new resources.

mod applied;
mod body_edits;
mod conversion;
mod custom;
mod error;
mod fragment;
mod in_place;
mod item;
mod iterator;
mod matching;
mod rewriter;
mod setting;
mod terraform;
mod to_attribute;
mod to_blocks;

pub(crate) use applied::release_needed_by;
pub(crate) use custom::{check_file, custom_deprecations};
pub(crate) use item::setting_name;
pub(crate) use matching::{MigrationMatch, matches_in_sources, migration_matches};
pub(crate) use terraform::{is_fixable_block, new_demands, offer_fixes};

/// Maximum number of diagnostics that get a copy of the same fix.
pub(crate) const MAX_FIX_COPIES: usize = 100;
