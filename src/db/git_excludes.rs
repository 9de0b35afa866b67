//! The ignore rules that Git keeps outside of the working tree.

use super::{Derived, Files, SMALL_FILE};
use crate::source::text::strip_bom;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are read for one repository. They can include each other.
const MAX_CONFIGS: usize = 32;

/// The texts of the files with rules for the repository at a path.
pub(super) struct GitExcludes {
    /// The file that `core.excludesFile` names in the configuration of the repository.
    pub(super) configured: Option<String>,
    /// The file `info/exclude`.
    pub(super) info: Option<String>,
}

impl Derived for GitExcludes {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        // In a linked worktree and in a submodule, `.git` is a file with the path of the directory.
        let own = match read(&root.join(".git"), files) {
            Some(link) => root.join(link.trim_start_matches("gitdir:").trim()),
            None => root.join(".git"),
        };
        let common = match read(&own.join("commondir"), files) {
            Some(path) => own.join(path.trim()),
            None => own.clone(),
        };

        let mut configs_left = MAX_CONFIGS;
        let configs = [own.join("config.worktree"), common.join("config")];
        let configured =
            configs.iter().find_map(|config| excludes_file(config, &mut configs_left, files));
        Self {
            configured: configured.and_then(|path| read(&root.join(path), files)),
            info: read(&common.join("info/exclude"), files),
        }
    }
}

/// Reads a small, regular file, which can be outside of the repository.
fn read(path: &Path, files: Files<'_>) -> Option<String> {
    path.metadata()
        .ok()
        .filter(|metadata| metadata.is_file() && metadata.len() <= SMALL_FILE as u64)?;
    files.watch(path);
    Some(String::from_utf8_lossy(&std::fs::read(path).ok()?).into_owned())
}

/// Returns the last `core.excludesFile` in a configuration of Git and in those that it always includes.
fn excludes_file(config: &Path, configs_left: &mut usize, files: Files<'_>) -> Option<PathBuf> {
    *configs_left = configs_left.checked_sub(1)?;
    let text = read(config, files)?;

    let mut section = String::new();
    let mut found = None;
    for mut line in strip_bom(&text).lines().map(str::trim) {
        if let Some((name, rest)) = line.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
            (section, line) = (name.to_lowercase(), rest);
        }

        let Some((key, value)) = line.split_once('=') else { continue };
        match (section.as_str(), key.trim().to_lowercase().as_str()) {
            ("core", "excludesfile") => found = Some(path_in(value)),
            ("include", "path") => {
                let included = config.with_file_name(path_in(value));
                found = excludes_file(&included, configs_left, files).or(found);
            }
            _ => {}
        }
    }
    found
}

/// Returns the path in a value, which can be quoted, start with `~/` and be followed by a comment.
fn path_in(value: &str) -> PathBuf {
    let written = match value.trim().strip_prefix('"') {
        Some(quoted) => quoted.split('"').next(),
        None => value.split(['#', ';']).next().map(str::trim),
    };
    let path = written.unwrap_or_default().replace(r"\\", r"\");

    match (path.strip_prefix("~/"), std::env::home_dir()) {
        (Some(below), Some(home)) => home.join(below),
        _ => path.into(),
    }
}
