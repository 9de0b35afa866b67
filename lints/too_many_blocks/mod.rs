//! `too-many-blocks` is reported by the modules that use `crate::messages::too_many_blocks`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::too_many_blocks::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Schema,
    codes: &[],
    scope: Scope::Structure,
    summary: "body with more blocks of a type than the schema allows",
    page: include_str!("page.md"),
    fix: FixKind::Safe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
