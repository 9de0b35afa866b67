//! `exposed-value` is reported by the modules that use `crate::messages::exposed_value`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::exposed_value::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "sensitive or ephemeral value in a place that shows or stores it",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
