//! `invalid-address` is reported by the modules that use `crate::messages::invalid_address`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_address::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "invalid address in `depends_on`, `lifecycle`, `moved` or a similar place",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
