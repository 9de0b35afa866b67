//! `skipped-file` is reported by the modules that use `crate::messages::skipped_file`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::skipped_file::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::All,
    summary: "file that is not checked: a template, HCL 1, or encrypted",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
