//! `too-few-blocks` is reported by the modules that use `crate::messages::too_few_blocks`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::too_few_blocks::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Schema,
    codes: &[],
    scope: Scope::Structure,
    summary: "body with fewer blocks of a type than the schema requires",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
