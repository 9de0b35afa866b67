//! `deprecated-block` is reported by the modules that use `crate::messages::deprecated_block`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::deprecated_block::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Deprecated,
    codes: &[],
    scope: Scope::Structure,
    summary: "block that is marked as deprecated in the schema",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
