//! `invalid-version` is reported by the modules that use `crate::messages::invalid_version`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_version::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "invalid version constraint",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
