//! `invalid-call` is reported by the modules that use `crate::messages::invalid_call`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_call::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "call with the wrong number of arguments, or with a value that must fail",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
