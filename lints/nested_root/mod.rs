//! `nested-root` is reported by the modules that use `crate::messages::nested_root`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::nested_root::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Root,
    summary: "dialect or policy pack in the directory of another one",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
