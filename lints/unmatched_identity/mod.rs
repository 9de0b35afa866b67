//! `unmatched-identity` is reported by the modules that use `crate::messages::unmatched_identity`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::unmatched_identity::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Roots,
    summary: "link to a built-in concept by attributes that are not an identity",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
