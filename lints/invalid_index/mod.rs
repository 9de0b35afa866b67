//! `invalid-index` is reported by the modules that use `crate::messages::invalid_index`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_index::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "index or key that a value cannot have",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
