//! `unknown-function` is reported by the modules that use `crate::messages::unknown_function`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::unknown_function::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "call of a function that does not exist",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
