//! `non-constant-value` is reported by the modules that use `crate::messages::non_constant_value`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::non_constant_value::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "reference or function call where a constant is needed",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
