//! The versions and plugins that a template requires.

use crate::db::{Files, ParsedFile};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{
    invalid_type, invalid_value, invalid_version, missing_attribute, unknown_attribute,
};
use crate::table_checker::{Checker, Item, has_placeholder};
use crate::types::Type;
use crate::version::{Constraint, Release};
use std::path::PathBuf;

/// The attributes of a required plugin.
const KEYS: [&str; 2] = ["source", "version"];

/// The first release with optional attributes in types.
const OPTIONAL: Release = Release::new(1, 16);

/// Returns the versions of Packer that all of these files allow.
pub(super) fn required_version(paths: &[PathBuf], files: Files<'_>) -> Constraint {
    let mut versions = Constraint::default();
    for path in paths {
        let file = files.get::<ParsedFile>(path);
        let settings = file
            .document()
            .into_iter()
            .flat_map(|document| document.top_level().blocks("packer", 0));
        for written in settings.filter_map(|block| block.attribute("required_version")?.literal()) {
            versions.clauses.extend(Constraint::parse(&written.text).unwrap_or_default().clauses);
        }
    }
    versions
}

pub(super) fn check(checker: &mut Checker<'_>) {
    let versions = required_version(checker.unit.paths, checker.files);
    if !versions.is_at_least(OPTIONAL) {
        let severity = Severity::error_if(versions.is_before(OPTIONAL));
        checker
            .reject_optional(|span| invalid_type::optional_in_old_packer(span).at_most(severity));
    }

    for version in checker.unit.select("packer.required_version") {
        checker.expect_versions(version);
    }
    for plugin in
        checker.unit.select("packer.required_plugins").into_iter().flat_map(Item::children)
    {
        checker.expect_kind(plugin, Type::is_keyed, "an object");
        let of = checker.type_of(plugin);
        if of.fields().is_some() {
            check_keys(checker, plugin, &of);
        }
        let source =
            of.field("source").and_then(Type::as_str).filter(|text| !has_placeholder(text));
        if let Some(expected) = source.and_then(fault_of_source) {
            checker.report(plugin, invalid_value::expected(plugin.span(), "source", expected));
        }
        let version =
            of.field("version").and_then(Type::as_str).filter(|text| !has_placeholder(text));
        if let Some(Err(clause)) = version.map(Constraint::parse) {
            checker.report(plugin, invalid_version::invalid(plugin.span(), clause));
        } else if let Some(version) = version.filter(|text| text.contains('-')) {
            checker.report(plugin, invalid_version::prerelease(plugin.span(), version));
        }
    }
}

fn check_keys<'a>(checker: &mut Checker<'a>, plugin: Item<'a>, of: &Type) {
    let unknown = of.names().into_iter().find(|name| !KEYS.contains(name));
    let diagnostic = match (unknown, KEYS.iter().find(|key| of.field(key).is_none())) {
        (Some(name), _) => unknown_attribute::of_object(plugin.span(), name, &KEYS),
        (None, Some(key)) => missing_attribute::missing(
            plugin.key().span,
            key,
            Some(plugin.name()),
            &format!("{key} = …"),
        ),
        (None, None) => return,
    };
    checker.report_structure(plugin, Diagnostic { fix: None, ..diagnostic });
}

/// Returns what the source of a plugin should be, if Packer rejects it.
fn fault_of_source(source: &str) -> Option<&'static str> {
    let parts: Vec<&str> = source.split('/').collect();
    if parts.len() < 3 || parts.contains(&"") {
        Some("an address such as `github.com/hashicorp/qemu`")
    } else {
        let has_prefix = parts.last()?.starts_with("packer-");
        has_prefix.then_some("an address without the prefix `packer-plugin-`")
    }
}
