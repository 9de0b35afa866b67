//! `invalid-repetition` is reported by the modules that use `crate::messages::invalid_repetition`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_repetition::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "invalid value of `count` or `for_each`",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
