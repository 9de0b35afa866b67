//! What Git keeps outside of the working tree: ignore rules and remotes.

use super::{Derived, Files, SMALL_FILE, Storage};
use crate::source::text::strip_bom;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are read for one repository. They can include each other.
const MAX_CONFIGS: usize = 32;

/// The settings of the repository at a path.
pub(super) struct GitConfig {
    /// The text of the file that `core.excludesFile` names in any configuration. It's empty if there is no such file,
    /// since the setting replaces Git's default file even then.
    pub(super) configured_excludes: Option<String>,
    /// The text of `info/exclude`.
    pub(super) info_excludes: Option<String>,
    /// The value of `core.ignoreCase`.
    pub(super) ignores_case: bool,
    /// The URLs of the remotes that are not local paths.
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
        // In a linked worktree and in a submodule, `.git` is a file with a line such as
        // `gitdir: ../.git/modules/network`.
        let git_directory = match read_small_file(&root.join(".git"), files) {
            Some(link) => root.join(link.trim_start_matches("gitdir:").trim()),
            None => root.join(".git"),
        };

        // All worktrees of a repository share this directory.
        let common_directory = match read_small_file(&git_directory.join("commondir"), files) {
            Some(path) => git_directory.join(path.trim()),
            None => git_directory.clone(),
        };

        let mut reader =
            GitConfigReader { git_directory: git_directory.clone(), ..GitConfigReader::default() };
        for user_config in ["~/.config/git/config", "~/.gitconfig"].map(parse_path) {
            // The path stays relative if the home directory is unknown.
            if user_config.is_absolute() {
                reader.read(&user_config, files);
            }
        }
        reader.read(&common_directory.join("config"), files);
        reader.read(&git_directory.join("config.worktree"), files);

        let excludes_file = reader.excludes_file.map(|path| root.join(path));
        Self {
            configured_excludes: excludes_file
                .map(|path| read_small_file(&path, files).unwrap_or_default()),
            info_excludes: read_small_file(&common_directory.join("info/exclude"), files),
            ignores_case: reader.ignores_case,
            remotes: reader.remotes,
        }
    }
}

/// A reader for the configurations of one repository, with the settings that it has found so far.
#[derive(Default)]
struct GitConfigReader {
    git_directory: PathBuf,
    config_count: usize,
    excludes_file: Option<PathBuf>,
    ignores_case: bool,
    remotes: Vec<String>,
}

impl GitConfigReader {
    /// Reads a configuration of Git, and the configurations that it includes.
    ///
    /// ```ini
    /// [core]
    ///     excludesFile = ~/.gitignore
    /// [remote "origin"]
    ///     url = git@example.com:team/network.git
    /// [include]
    ///     path = work.inc
    /// ```
    fn read(&mut self, config: &Path, files: Files<'_>) {
        self.config_count += 1;
        if self.config_count > MAX_CONFIGS {
            return;
        }

        let text = read_small_file(config, files).unwrap_or_default();
        let mut section = "";
        for mut line in strip_bom(&text).lines().map(str::trim) {
            // A setting can follow the header on the same line: `[core] ignoreCase = true`.
            if let Some(header) = line.strip_prefix('[')
                && let Some((name, rest)) = header.split_once(']')
            {
                section = name;
                line = rest;
            }

            // A key without a value is true.
            let (key, value) = line.split_once('=').unwrap_or((without_comment(line), "true"));
            let is_core = section.eq_ignore_ascii_case("core");
            match key.trim().to_lowercase().as_str() {
                "excludesfile" if is_core => self.excludes_file = Some(parse_path(value)),
                "ignorecase" if is_core => self.ignores_case = is_true(value),
                "url" if section.starts_with("remote") && value.contains(':') => {
                    self.remotes.push(value.trim().to_owned());
                }
                "path" if self.is_active_include(section) => {
                    self.read(&config.with_file_name(parse_path(value)), files);
                }
                _ => {}
            }
        }
    }

    /// Checks whether a section is `include`, or `includeIf "gitdir:…"` with a pattern for this repository.
    fn is_active_include(&self, section: &str) -> bool {
        let Some((_, pattern)) = section.trim_end_matches('"').split_once("\"gitdir:") else {
            return section.eq_ignore_ascii_case("include");
        };

        let pattern = Path::new("**").join(parse_path(pattern));
        let Ok(glob) = globset::Glob::new(pattern.to_string_lossy().trim_end_matches('/')) else {
            return false;
        };
        let matcher = glob.compile_matcher();
        self.git_directory.ancestors().any(|directory| matcher.is_match(directory))
    }
}

/// Reads a small, regular file, which can be outside of the repository.
fn read_small_file(path: &Path, files: Files<'_>) -> Option<String> {
    let metadata = path.metadata().ok()?;
    if !metadata.is_file() || metadata.len() > SMALL_FILE as u64 {
        return None;
    }

    files.watch(path);
    let bytes = std::fs::read(path).ok()?;
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

fn without_comment(text: &str) -> &str {
    text.split(['#', ';']).next().unwrap_or_default().trim()
}

/// Checks whether a value is one of Git's spellings of `true`.
fn is_true(value: &str) -> bool {
    let word = without_comment(value).trim_matches('"').to_ascii_lowercase();
    matches!(&*word, "true" | "yes" | "on") || word.parse().is_ok_and(|number: i64| number != 0)
}

/// Parses the path in a value, which can be quoted, start with `~/` and be followed by a comment.
fn parse_path(value: &str) -> PathBuf {
    let escaped_path = match value.trim().strip_prefix('"') {
        Some(quoted) => quoted.split('"').next(),
        None => Some(without_comment(value)),
    };
    let path = escaped_path.unwrap_or_default().replace(r"\\", r"\");

    if let Some(relative) = path.strip_prefix("~/")
        && let Some(home) = std::env::home_dir()
    {
        return home.join(relative);
    }
    path.into()
}
