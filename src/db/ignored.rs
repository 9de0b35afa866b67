//! The files that Git ignores, or that are missing from it on purpose.

use super::git_config::GitConfig;
use super::{Derived, Files, Listing, SMALL_FILE, Storage, parent};
use crate::db::EntryKind;
use crate::diagnostic::omission::FileProblem;
use crate::source::absolute;
use crate::source::path::is_same_path;
use crate::source::text::BOM;
use ignore::Match;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::iter;
use std::path::Path;
use std::sync::Arc;

/// The ignore files of each directory. A later file takes precedence.
pub(crate) const IGNORE_FILES: [&str; 2] = [".gitignore", ".ignore"];

/// The extensions of a file that users copy, since Git shouldn't have their version.
const SAMPLE_EXTENSIONS: [&str; 3] = ["example", "sample", "template"];

impl Files<'_> {
    /// Checks whether the ignore rules of the repository match `path`, or a directory above it.
    pub(crate) fn is_ignored(self, path: &Path, kind: EntryKind) -> bool {
        let directory = parent(path);
        if is_same_path(directory, path) {
            return false;
        }
        self.get::<IgnoreRules>(directory).ignores(path, kind)
    }

    /// Like [`Self::is_ignored`], but the rules of an outer repository do not apply to the root of an inner one.
    fn is_ignored_in_own_repository(self, directory: &Path) -> bool {
        !self.is_git_root(directory) && self.is_ignored(directory, EntryKind::Directory)
    }

    /// Checks whether the configuration or an ignore file of the repository skips `directory`.
    pub(crate) fn is_ignored_or_excluded(self, directory: &Path) -> bool {
        self.is_ignored_in_own_repository(directory) || self.is_excluded(directory)
    }

    /// Returns why the missing file at `path`, which is relative to the directory `from`, probably exists in a
    /// user's checkout.
    pub(crate) fn why_created_locally(self, from: &Path, path: &Path) -> Option<FileProblem> {
        if self.is_build_product(from, path) {
            return Some(FileProblem::MissingAndIgnored);
        }
        self.has_sample(from, path).then_some(FileProblem::MissingWithSample)
    }

    /// Checks whether a file like `site.hcl.example` or `site.example.hcl` is committed beside the missing `site.hcl`.
    pub(crate) fn has_sample(self, from: &Path, path: &Path) -> bool {
        let sample_paths = SAMPLE_EXTENSIONS.iter().flat_map(|word| {
            let in_middle =
                path.extension().map(|last| path.with_extension(word).with_added_extension(last));
            iter::once(path.with_added_extension(word)).chain(in_middle)
        });
        sample_paths
            .filter_map(|sample| self.file(from, sample))
            .any(|sample| !self.is_ignored(&sample, EntryKind::File))
    }

    /// Checks whether Git ignores the missing `path`, which is relative to the directory `from`. A build
    /// probably creates it.
    pub(crate) fn is_build_product(self, from: &Path, path: &Path) -> bool {
        // If `from` is ignored as a whole, its sources are ignored too, not only what a build creates.
        self.is_ignored_in_own_repository(&absolute(from, path))
            && !self.is_ignored_in_own_repository(from)
    }

    /// Returns the settings of the Git repository around `directory`, or `None` outside a repository.
    pub(crate) fn ignore_settings(self, directory: &Path) -> Option<IgnoreSettings> {
        let root = self.repository(directory);
        self.is_git_root(&root).then(|| IgnoreSettings::of(&self.get::<GitConfig>(&root)))
    }
}

/// The settings of Git that affect which ignore rules match.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct IgnoreSettings {
    /// The value of `core.ignoreCase`.
    pub(crate) ignores_case: bool,
    /// Whether `core.excludesFile` replaces the user's default ignore file.
    pub(crate) has_excludes_file: bool,
}

impl IgnoreSettings {
    const fn of(config: &GitConfig) -> Self {
        Self {
            ignores_case: config.ignores_case,
            has_excludes_file: config.configured_excludes.is_some(),
        }
    }
}

/// The rules that apply to the entries of a directory.
#[derive(Clone, Default)]
struct IgnoreRules {
    /// The rules of each ignore file, from the root of the repository to the directory.
    levels: Vec<Arc<Gitignore>>,
    /// Whether the directory itself is ignored. No rule can then include one of its entries again.
    ignores_all: bool,
    /// The value of `core.ignoreCase`.
    ignores_case: bool,
}

impl Derived for IgnoreRules {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut rules = Self::default();
        if let Some(outer_directory) = files.ancestors(directory).nth(1) {
            rules.clone_from(&files.get::<Self>(outer_directory));
            rules.ignores_all = rules.ignores(directory, EntryKind::Directory);
        } else if files.storage() == Storage::Disk && files.is_git_root(directory) {
            rules.add_git_excludes(directory, files);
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
    /// Checks whether the last rule that matches an entry of the directory ignores it.
    fn ignores(&self, entry: &Path, kind: EntryKind) -> bool {
        if self.ignores_all {
            return true;
        }

        for level in self.levels.iter().rev() {
            match level.matched(entry, kind == EntryKind::Directory) {
                Match::Ignore(_) => return true,
                Match::Whitelist(_) => return false,
                Match::None => {}
            }
        }
        false
    }

    /// Adds the rules that Git keeps outside of the working tree of the repository at `root`.
    fn add_git_excludes(&mut self, root: &Path, files: Files<'_>) {
        let config = files.get::<GitConfig>(root);
        self.ignores_case = config.ignores_case;

        if config.configured_excludes.is_none() {
            let mut builder = GitignoreBuilder::new(root);
            let _ = builder.case_insensitive(self.ignores_case);
            self.add_level(builder.build_global().0);
        }
        for text in config.configured_excludes.iter().chain(&config.info_excludes) {
            self.add_text(root, text);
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
        for line in text.trim_start_matches(BOM).lines() {
            // As in Git, invalid lines have no effect.
            let _ = builder.add_line(None, line);
        }

        if let Ok(level) = builder.build() {
            self.add_level(level);
        }
    }

    fn add_level(&mut self, level: Gitignore) {
        if !level.is_empty() {
            self.levels.push(Arc::new(level));
        }
    }
}
