//! `duplicate-block` is reported by the modules that use `crate::messages::duplicate_block`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::duplicate_block::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &["DUPLICATE_BLOCK"],
    scope: Scope::RfAndModule,
    summary: "second block of a type that may appear only once",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
