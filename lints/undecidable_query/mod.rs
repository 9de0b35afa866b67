//! `undecidable-query` is reported by the modules that use `crate::messages::undecidable_query`.

use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::messages::undecidable_query::NAME;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Roots,
    summary: "query in a policy that is always unknown for some of its rules",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading],
};
