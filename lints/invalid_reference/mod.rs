//! `invalid-reference` is reported by the modules that use `crate::messages::invalid_reference`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::invalid_reference::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Correctness,
    codes: &["INVALID_REFERENCE"],
    scope: Scope::RfAndModule,
    summary: "reference or traversal that is not valid at its position",
    page: include_str!("page.md"),
    fix: FixKind::Either,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
