//! `missing-file` is reported by the modules that use `crate::messages::missing_file`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::missing_file::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Module,
    summary: "function that reads a file that does not exist",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
