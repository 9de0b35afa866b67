//! The versions and plugins that a template requires.

use crate::messages::{invalid_version, missing_attribute};
use crate::table_checker::{Checker, Item, has_placeholder};
use crate::types::Type;
use crate::version::Constraint;

pub(super) fn check(checker: &mut Checker<'_>) {
    for version in checker.unit.select("packer.required_version") {
        checker.expect_versions(version);
    }
    for plugin in
        checker.unit.select("packer.required_plugins").into_iter().flat_map(Item::children)
    {
        checker.expect_kind(plugin, Type::is_keyed, "an object");
        let of = checker.type_of(plugin);
        if of.fields().is_some() && of.field("source").is_none() {
            let missing = missing_attribute::missing(
                plugin.key().span,
                "source",
                Some(plugin.name()),
                "source = …",
            );
            checker.report_structure(plugin, missing);
        }
        let version =
            of.field("version").and_then(Type::as_str).filter(|text| !has_placeholder(text));
        if let Some(Err(clause)) = version.map(Constraint::parse) {
            checker.report(plugin, invalid_version::invalid(plugin.span(), clause));
        }
    }
}
