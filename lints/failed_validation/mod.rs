//! `failed-validation` is reported by the modules that use `crate::messages::failed_validation`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::failed_validation::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Schema,
    codes: &[],
    scope: Scope::Structure,
    summary: "value that does not meet a `validation` condition",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
