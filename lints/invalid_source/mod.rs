//! `invalid-source` is reported by the modules that use `crate::messages::invalid_source`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_source::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "invalid source of a module or provider, or missing module directory",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
