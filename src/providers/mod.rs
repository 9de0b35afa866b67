//! Schemas of Terraform providers: built-in ones, and those that the user has saved or exported.
//!
//! [`ProviderCatalog::choose`] returns the [`ProviderSchema`] for an [`address`] and the versions that can be in
//! use. Its definitions are trees of [`SchemaMember`]s. This module knows no language.

mod builtin;
mod catalog;
mod choice;
mod definition_cache;
mod describe;
mod export;
mod format;
mod kind;
mod member;
mod merge;
mod name_history;
mod other_release;
mod provider;
mod registry;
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
    built_in_named, built_in_with_type, in_any_release, is_built_in, is_built_in_release,
    main_address, schema_address,
};
pub(crate) use catalog::{CatalogOptions, ProviderCatalog, UsedProvider};
pub(crate) use choice::fallback_constraint;
pub(crate) use export::InvalidExport;
pub(crate) use format::{Flags, address};
pub(crate) use kind::DefinitionKind;
pub(crate) use member::{MemberBody, MemberLeaf, SchemaMember};
pub(crate) use name_history::NameHistory;
pub(crate) use provider::{ProviderSchema, VersionFit};
pub(crate) use rules::MemberRules;
pub(crate) use spelling::{corrected_name, is_in_any_release, is_misspelled, is_obvious_typo};
pub(crate) use stability::ChangeableRule;
pub(crate) use string_formats::StringFormat;
pub(crate) use upgrade::ProviderUpgrade;
