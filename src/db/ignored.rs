//! The files that Git ignores, and those whose values are therefore secret.

use super::git_config::GitConfig;
use super::{Derived, Files, Listing, SMALL_FILE, Storage, Workspace, parent};
use crate::path::is_same_path;
use crate::source::absolute;
use crate::text::contains_rare;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::path::Path;
use std::sync::Arc;

/// The ignore files of each directory. A later one takes precedence.
pub(crate) const IGNORE_FILES: [&str; 2] = [".gitignore", ".ignore"];

/// The rules that apply to the entries of a directory.
#[derive(Clone, Default)]
struct IgnoreRules {
    /// From the root of the repository to the directory.
    levels: Vec<Arc<Gitignore>>,
    /// Whether the directory itself is ignored. No rule can then include one of its entries again.
    ignores_all: bool,
    ignores_case: bool,
}

impl Derived for IgnoreRules {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut rules = Self::default();
        match files.ancestors(directory).nth(1) {
            Some(above) => {
                rules.clone_from(&files.get::<Self>(above));
                rules.ignores_all = rules.ignore(directory, true);
            }
            None if files.storage() == Storage::Disk && files.is_git_root(directory) => {
                let (of_user, _) = GitignoreBuilder::new(directory).build_global();
                rules.add(of_user);

                let GitConfig { configured, info, ignores_case, .. } = &*files.get(directory);
                rules.ignores_case = *ignores_case;
                for text in configured.iter().chain(info) {
                    rules.add_text(directory, text);
                }
            }
            None => {}
        }

        if files.get::<Listing>(directory).has_ignore_file {
            for name in IGNORE_FILES {
                rules.add_file(directory, name, files);
            }
        }
        rules
    }
}

impl IgnoreRules {
    fn add(&mut self, level: Gitignore) {
        if !level.is_empty() {
            self.levels.push(Arc::new(level));
        }
    }

    fn add_file(&mut self, directory: &Path, name: &str, files: Files<'_>) {
        let Some(path) = files.file(directory, name) else { return };
        let Some(text) = files.text_up_to(&path, SMALL_FILE) else { return };

        self.add_text(directory, &text);
    }

    fn add_text(&mut self, directory: &Path, text: &str) {
        let mut builder = GitignoreBuilder::new(directory);
        let _ = builder.case_insensitive(self.ignores_case);
        for line in text.trim_start_matches('\u{feff}').lines() {
            // As in Git, invalid lines have no effect.
            let _ = builder.add_line(None, line);
        }
        if let Ok(level) = builder.build() {
            self.add(level);
        }
    }

    fn ignore(&self, entry: &Path, is_directory: bool) -> bool {
        if self.ignores_all {
            return true;
        }
        let mut verdicts = self.levels.iter().rev().map(|level| level.matched(entry, is_directory));
        verdicts.find(|verdict| !verdict.is_none()).is_some_and(|verdict| verdict.is_ignore())
    }
}

impl Files<'_> {
    /// Checks whether Git ignores what is missing at `path`, which starts at the directory `from`. A build
    /// probably creates it.
    pub(crate) fn is_build_product(self, from: &Path, path: &Path) -> bool {
        // If `from` is ignored as a whole, its sources are ignored too, not only what a build creates.
        self.is_ignored_directory(&absolute(from, path)) && !self.is_ignored_directory(from)
    }

    /// Checks whether `link` is a symlink to a path that each user sets up: Git ignores it, or it is in a submodule.
    pub(crate) fn links_to_ignored_path(self, link: &Path) -> bool {
        const MAX_LINKS: usize = 8;

        let directory = self.real_path(parent(link));
        let follow =
            |link: &Path| Some(absolute(&self.real_path(parent(link)), &link.read_link().ok()?));
        let targets = std::iter::successors(follow(link), |target| follow(target)).take(MAX_LINKS);
        let mut inside =
            targets.take_while(|target| target.starts_with(self.repository(&directory)));
        inside.any(|target| {
            self.is_build_product(&directory, &target)
                || self.is_in_missing_submodule(&directory, &target)
        })
    }

    /// Checks whether the repository of `directory` sets `core.excludesFile`, which a search does not read.
    pub(crate) fn has_configured_excludes(self, directory: &Path) -> bool {
        self.get::<GitConfig>(&self.repository(directory)).configured.is_some()
    }

    /// Checks whether the configuration or an ignore file of the repository skips `directory`.
    pub(crate) fn is_skipped(self, directory: &Path) -> bool {
        self.is_ignored_directory(directory) || self.is_excluded(directory)
    }

    /// Checks whether the values in a file are secret, because Git ignores it, or the configuration excludes
    /// it and the user has not named it. For a symlink, its target counts too.
    pub(crate) fn is_confidential(self, path: &Path) -> bool {
        let listing = self.get::<Listing>(parent(path));
        let target = listing.any_entry(path).and_then(|entry| entry.target.as_deref());
        let Workspace { finder, named_exclusions, .. } = self.workspace;

        [path].into_iter().chain(target).any(|path| {
            self.is_ignored(path, false)
                || finder.excludes_below(path, named_exclusions)
                || is_in_git_directory(path)
        })
    }

    fn is_ignored_directory(self, directory: &Path) -> bool {
        !self.is_git_root(directory) && self.is_ignored(directory, true)
    }

    pub(crate) fn is_ignored(self, path: &Path, is_directory: bool) -> bool {
        let above = parent(path);
        !is_same_path(above, path) && self.get::<IgnoreRules>(above).ignore(path, is_directory)
    }
}

fn is_in_git_directory(path: &Path) -> bool {
    // The first search is a fast path.
    contains_rare(&path.to_string_lossy(), ".git") && path.iter().any(|name| name == ".git")
}
