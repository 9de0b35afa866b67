//! `quoted-reference` is reported by the modules that use `crate::messages::quoted_reference`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::quoted_reference::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Deprecated,
    codes: &[],
    scope: Scope::Module,
    summary: "reference or keyword in quotes, as in Terraform 0.11",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
