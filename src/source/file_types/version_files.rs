//! The files in which version managers pin a tool.

use std::path::Path;

/// The configuration files of mise, relative to the directory they apply to, from highest to lowest precedence.
/// Personal files such as `mise.local.toml` are omitted, because they don't apply to the rest of the team.
///
/// See <https://mise.jdx.dev/configuration.html>.
pub(crate) const MISE_FILES: [&str; 7] = [
    ".mise.toml",
    "mise.toml",
    "mise/config.toml",
    ".mise/config.toml",
    ".config/mise.toml",
    ".config/mise/mise.toml",
    ".config/mise/config.toml",
];

/// Checks whether `path` is one of the [`MISE_FILES`].
pub(crate) fn is_mise_file(path: &Path) -> bool {
    MISE_FILES.iter().any(|file| path.ends_with(file))
}

/// Checks whether `path` may be a version file, such as `.terraform-version`.
pub(crate) fn is_version_file(path: &Path) -> bool {
    has_version_suffix(path.as_os_str().as_encoded_bytes()) || is_mise_file(path)
}

/// Checks whether a directory entry with this `name` may be a version file, or a directory that contains one.
pub(crate) fn may_lead_to_version_file(name: &[u8]) -> bool {
    has_version_suffix(name)
        || matches!(name, b".mise.toml" | b"mise.toml" | b"mise" | b".mise" | b".config")
}

fn has_version_suffix(name: &[u8]) -> bool {
    name.ends_with(b"-version")
        || name.ends_with(b".tool-versions")
        || name.ends_with(b".tofuswitchrc")
}
