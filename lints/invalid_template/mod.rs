//! `invalid-template` is reported by the modules that use `crate::messages::invalid_template`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_template::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "template file with a syntax error or a variable that is not set",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
