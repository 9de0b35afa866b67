//! `reference-cycle` is reported by the modules that use `crate::messages::reference_cycle`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::reference_cycle::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "value that depends on itself",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
