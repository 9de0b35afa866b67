//! What Git keeps outside of the working tree: ignore rules and remotes.

use super::{Derived, Files, SMALL_FILE, Storage};
use crate::source::text::strip_bom;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are read for one repository. They can include each other.
const MAX_CONFIGS: usize = 32;

/// The settings of the repository at a path.
pub(super) struct GitConfig {
    /// The text of the file that `core.excludesFile` names in any configuration.
    pub(super) configured: Option<String>,
    /// The text of `info/exclude`.
    pub(super) info: Option<String>,
    /// The value of `core.ignoreCase`.
    pub(super) ignores_case: bool,
    remotes: Vec<String>,
}

impl Files<'_> {
    /// Returns the URLs of the remotes of the repository at `root`, without those that are local paths.
    pub(crate) fn remotes(self, root: &Path) -> Vec<String> {
        if self.storage() == Storage::Disk {
            self.get::<GitConfig>(root).remotes.clone()
        } else {
            Vec::new()
        }
    }
}

impl Derived for GitConfig {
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

        let mut settings = Settings { git_directory: own.clone(), ..Settings::default() };
        let of_user = ["~/.config/git/config", "~/.gitconfig"].map(path_in);
        let of_repository = [common.join("config"), own.join("config.worktree")];
        for config in of_user.into_iter().filter(|path| path.is_absolute()).chain(of_repository) {
            settings.read(&config, files);
        }

        Self {
            configured: settings.excludes_file.and_then(|path| read(&root.join(path), files)),
            ignores_case: settings.ignores_case,
            remotes: settings.remotes,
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

/// The settings in the configurations that were read so far.
#[derive(Default)]
struct Settings {
    git_directory: PathBuf,
    config_count: usize,
    excludes_file: Option<PathBuf>,
    ignores_case: bool,
    remotes: Vec<String>,
}

impl Settings {
    /// Reads a configuration of Git, and those that it includes.
    fn read(&mut self, config: &Path, files: Files<'_>) {
        self.config_count += 1;
        if self.config_count > MAX_CONFIGS {
            return;
        }

        let text = read(config, files).unwrap_or_default();
        let mut section = "";
        for mut line in strip_bom(&text).lines().map(str::trim) {
            if let Some(parts) = line.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
                (section, line) = parts;
            }

            let Some((key, value)) = line.split_once('=') else { continue };
            let is_core = section.eq_ignore_ascii_case("core");
            match key.trim().to_lowercase().as_str() {
                "excludesfile" if is_core => self.excludes_file = Some(path_in(value)),
                "ignorecase" if is_core => self.ignores_case = value.trim() == "true",
                "url" if section.starts_with("remote") && value.contains(':') => {
                    self.remotes.push(value.trim().to_owned());
                }
                "path" if self.includes(section) => {
                    self.read(&config.with_file_name(path_in(value)), files);
                }
                _ => {}
            }
        }
    }

    /// Checks whether a section is `include`, or `includeIf "gitdir:…"` with a pattern for this repository.
    fn includes(&self, section: &str) -> bool {
        let Some((_, pattern)) = section.trim_end_matches('"').split_once("\"gitdir:") else {
            return section.eq_ignore_ascii_case("include");
        };

        let pattern = Path::new("**").join(path_in(pattern));
        let Ok(glob) = globset::Glob::new(pattern.to_string_lossy().trim_end_matches('/')) else {
            return false;
        };
        let matcher = glob.compile_matcher();
        self.git_directory.ancestors().any(|directory| matcher.is_match(directory))
    }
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
