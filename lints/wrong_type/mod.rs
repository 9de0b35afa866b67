//! `wrong-type` is reported by the modules that use `crate::messages::wrong_type`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::wrong_type::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Schema,
    codes: &[],
    scope: Scope::Structure,
    summary: "value that does not have the expected type",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
