//! `unknown-path` is reported by the modules that use `crate::messages::unknown_path`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::unknown_path::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &["EMISSION_PATH_UNDEFINED"],
    scope: Scope::Root,
    summary: "path in a rule that the schema of the provider does not have",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
