//! `wrong-path-type` is reported by the modules that use `crate::messages::wrong_path_type`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::wrong_path_type::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &["VIA_VALUE_SHAPE"],
    scope: Scope::Root,
    summary: "path in a rule to a value of a type that Rootform cannot use there",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
