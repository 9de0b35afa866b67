//! The versions and plugins that a template requires.
//!
//! ```hcl
//! packer {
//!   required_version = ">= 1.10"
//!
//!   required_plugins {
//!     qemu = { source = "github.com/hashicorp/qemu", version = "~> 1.1" }
//!   }
//! }
//! ```

use crate::db::{Files, ParsedFile, VersionFiles, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{TableChecker, TableItem, final_text};
use crate::messages::{
    invalid_type, invalid_value, invalid_version, missing_attribute, unknown_attribute,
};
use crate::semantic::types::Type;
use crate::version::{MinorRelease, VersionConstraint};
use std::path::PathBuf;

/// The attributes of a required plugin.
const PLUGIN_KEYS: [&str; 2] = ["source", "version"];

/// The first release with optional attributes in types.
const FIRST_WITH_OPTIONAL: MinorRelease = MinorRelease::new(1, 16);

pub(super) fn check(checker: &mut TableChecker<'_>) {
    let unit = checker.unit;

    let versions = allowed_releases(unit.paths, checker.files);
    if !versions.is_at_least(FIRST_WITH_OPTIONAL) {
        let severity = Severity::error_if(versions.is_before(FIRST_WITH_OPTIONAL));
        let is_pinned = pinned_releases(unit.paths, checker.files).is_some();
        checker.reject_optional(|span| {
            invalid_type::optional_in_old_packer(span, is_pinned).at_most(severity)
        });
    }

    for version in unit.select("packer.required_version") {
        checker.expect_versions(version);
    }
    for plugin in unit.select("packer.required_plugins").into_iter().flat_map(TableItem::children) {
        check_plugin(checker, plugin);
    }
}

/// Returns the releases of Packer that may run these files, by their `required_version` and a file like `mise.toml`.
pub(super) fn allowed_releases(paths: &[PathBuf], files: Files<'_>) -> VersionConstraint {
    let mut allowed = required_version(paths, files);
    allowed.clauses.extend(pinned_releases(paths, files).into_iter().flat_map(|pin| pin.clauses));
    allowed
}

/// Returns the releases that a version manager may select for the directory of these files.
fn pinned_releases(paths: &[PathBuf], files: Files<'_>) -> Option<VersionConstraint> {
    files
        .ancestors(parent(paths.first()?))
        .find_map(|directory| VersionFiles::of(directory, files)?.request("packer"))?
        .allowed_releases()
}

/// Returns the versions of Packer that all of these files allow.
fn required_version(paths: &[PathBuf], files: Files<'_>) -> VersionConstraint {
    let mut versions = VersionConstraint::default();
    for path in paths {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { continue };

        for settings in document.top_level().blocks("packer", 0) {
            if let Some(attribute) = settings.attribute("required_version")
                && let Some(literal) = attribute.literal()
                && let Ok(constraint) = VersionConstraint::parse(&literal.text)
            {
                versions.clauses.extend(constraint.clauses);
            }
        }
    }
    versions
}

fn check_plugin<'a>(checker: &mut TableChecker<'a>, plugin: TableItem<'a>) {
    checker.expect_kind(plugin, Type::is_keyed, "an object");
    let requirement = checker.type_of(plugin);

    if requirement.fields().is_some()
        && let Some(diagnostic) = check_keys(plugin, &requirement)
    {
        checker.report_structure(plugin, Diagnostic { fix: None, ..diagnostic });
    }

    if let Some(source) = requirement.field("source").and_then(final_text)
        && let Some(expected) = describe_wrong_source(source)
    {
        checker.report(plugin, invalid_value::expected(plugin.span(), "source", expected));
    }

    if let Some(version) = requirement.field("version").and_then(final_text) {
        if let Err(clause) = VersionConstraint::parse(version) {
            checker.report(plugin, invalid_version::malformed_constraint(plugin.span(), clause));
        } else if version.contains('-') {
            checker.report(plugin, invalid_version::prerelease(plugin.span(), version));
        }
    }
}

/// Returns a diagnostic for the first unknown key of a plugin, or else for the first missing key.
fn check_keys(plugin: TableItem<'_>, requirement: &Type) -> Option<Diagnostic> {
    if let Some(key) = requirement.names().into_iter().find(|key| !PLUGIN_KEYS.contains(key)) {
        return Some(unknown_attribute::missing_in_object(plugin.span(), key, &PLUGIN_KEYS));
    }

    let key = PLUGIN_KEYS.iter().find(|key| requirement.field(key).is_none())?;
    let example = format!("{key} = …");
    Some(missing_attribute::missing(plugin.key().span, key, Some(plugin.name()), &example))
}

/// Describes what the source of a plugin should be, if Packer rejects it.
fn describe_wrong_source(source: &str) -> Option<&'static str> {
    let parts: Vec<&str> = source.split('/').collect();
    if parts.len() < 3 || parts.contains(&"") {
        return Some("an address such as `github.com/hashicorp/qemu`");
    }
    if parts.last()?.starts_with("packer-") {
        return Some("an address without the prefix `packer-plugin-`");
    }
    None
}
