//! `sensitive-path` is reported by the modules that use `crate::messages::sensitive_path`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::sensitive_path::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Root,
    summary: "sensitive attribute in `where` or `identity`",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
