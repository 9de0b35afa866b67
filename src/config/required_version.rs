//! The setting `required-version`, with which a team pins the release of `rf`.
//!
//! It is checked before anything else. An older release would otherwise report the settings of a newer one as
//! unknown keys, and hide the real problem.

use super::{Config, ConfigError};
use crate::version::{Version, VersionConstraint};
use toml::de::DeTable;

pub(super) const KEY: &str = "required-version";

/// The release of this program.
const CURRENT: &str = env!("CARGO_PKG_VERSION");

/// Parses a constraint in the syntax of Terraform, such as `>= 0.1, < 0.3`.
pub(super) fn parse(text: &str) -> Option<VersionConstraint> {
    // Users of ruff write `==0.1.0`.
    VersionConstraint::parse(&text.replace("==", "=")).ok()
}

/// Returns an error if the text of `config` requires another release. The decoder reports an invalid setting.
pub(super) fn check(config: &Config) -> Option<ConfigError> {
    // The search only saves the parsing of most configurations.
    if !config.text.contains(KEY) {
        return None;
    }

    // A newer release may also accept a newer syntax of TOML.
    let (document, _) = DeTable::parse_recoverable(&config.text);
    let value = document.get_ref().get(KEY)?;
    let required = value.get_ref().as_str()?;

    let constraint = parse(required)?;
    let current = Version::parse(CURRENT)?;
    if constraint.allows(&current) {
        return None;
    }

    let message = format!("the configuration requires `rf` {required}, but this is {CURRENT}");
    let help = format!("install a matching release, or change `{KEY}`");
    Some(config.error(value.span().into(), message).help(help))
}
