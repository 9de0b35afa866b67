//! Finds the files that a build probably generates for a module, from lines such as `*.gen.tf` in
//! `.gitignore`.

use super::gaps::{GapExtent, ModuleGap};
use super::missing_files::can_define_names;
use crate::db::{Derived, Files, Listing, SMALL_FILE};
use crate::diagnostic::omission::GapReason;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::cell::LazyCell;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns a gap for each line that names a generated file which is missing in `directory`.
pub(super) fn find_ignored_files(
    directory: &Path,
    listing: &Listing,
    files: Files<'_>,
) -> Vec<ModuleGap> {
    let InheritedIgnoreLines { lines, .. } = &*files.get::<InheritedIgnoreLines>(directory);
    lines.iter().filter_map(|line| line.gap(directory, listing)).collect()
}

/// Checks whether the module in `directory` would be taken to get a copy of the file at `path`, if a `!` line kept it.
pub(super) fn may_be_original(path: &Path, directory: &Path, files: Files<'_>) -> bool {
    let copy = || directory.join(path.file_name().unwrap_or_default());
    let InheritedIgnoreLines { wildcards, .. } = &*files.get::<InheritedIgnoreLines>(directory);
    wildcards.iter().any(|line| line.matches(&copy()))
}

/// Checks whether a name in `.gitignore` suggests a generated file, as `_*.tf`, `zones.gen.tf` and `*.tf.json` do.
fn looks_generated(name: &str) -> bool {
    let mut words = name.split(|c: char| !c.is_alphabetic());
    name.starts_with('_')
        || words.any(|word| matches!(word, "autogen" | "gen" | "generated" | "json"))
}

/// A line of a `.gitignore` that names a file of a module.
#[derive(Clone)]
struct IgnoreLine {
    /// The part of the pattern after the last `/`, such as `*.gen.tf`.
    name: Arc<str>,
    rule: Arc<Gitignore>,
    /// Whether the pattern applies in every directory, as `gen.tf` does and `app/gen.tf` does not.
    is_for_all_directories: bool,
}

impl IgnoreLine {
    /// Reads a line of the `.gitignore` in `directory`. Returns `None` unless it can be meant for a
    /// generated file with definitions.
    fn parse(line: &str, directory: &Path) -> Option<Self> {
        let name = line.rsplit('/').next().unwrap_or(line);
        let is_comment_or_exception = line.starts_with(['#', '!']);
        if is_comment_or_exception || !can_define_names(name) {
            return None;
        }

        // A file such as `backend.tf` is taken to only configure the backend, which defines no names.
        if name.starts_with("backend.") {
            return None;
        }

        let rule = GitignoreBuilder::new(directory).add_line(None, line).ok()?.build().ok()?;
        Some(Self {
            name: name.into(),
            rule: Arc::new(rule),
            is_for_all_directories: line.trim_start_matches("**/") == name,
        })
    }

    fn matches(&self, path: &Path) -> bool {
        self.rule.matched(path, false).is_ignore()
    }

    /// Returns a gap if the line applies to `directory`, and no file there matches it yet.
    fn gap(&self, directory: &Path, listing: &Listing) -> Option<ModuleGap> {
        // The rule can only be matched against a path, so make up a file that has a matching name.
        let example_path = directory.join(self.name.replace('*', "x"));
        if !self.matches(&example_path)
            || listing.entries.iter().any(|entry| self.matches(&entry.path))
        {
            return None;
        }

        // A line for all directories in a `.gitignore` further up is probably meant for another module.
        let is_for_other_module = self.is_for_all_directories && self.rule.path() != directory;
        let is_doubtful = is_for_other_module || !looks_generated(&self.name);
        Some(ModuleGap {
            reason: GapReason::IgnoredFile { name: self.name.to_string() },
            text: None,
            extent: if is_doubtful { GapExtent::Doubtful } else { GapExtent::Anything },
            is_unreadable: false,
        })
    }
}

/// The lines for generated files in the `.gitignore` files of a directory and of its ancestors in the repository.
#[derive(Clone, Default)]
struct InheritedIgnoreLines {
    lines: Vec<IgnoreLine>,
    /// The patterns that are only among the `lines` if they have an original.
    wildcards: Vec<IgnoreLine>,
}

impl Derived for InheritedIgnoreLines {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut inherited = match directory.parent() {
            Some(parent) if files.repository(directory) != directory => {
                Self::clone(&files.get(parent))
            }
            _ => Self::default(),
        };

        if files.get::<Listing>(directory).has_ignore_file
            && let Some(path) = files.file(directory, ".gitignore")
            && let Some(text) = files.text_up_to(&path, SMALL_FILE)
        {
            inherited.add_file(&text, directory, files);
        }
        inherited
    }
}

impl InheritedIgnoreLines {
    /// Adds the `text` of the `.gitignore` in `directory`.
    fn add_file(&mut self, text: &str, directory: &Path, files: Files<'_>) {
        let kept_files = LazyCell::new(|| find_kept_files(text, directory, files));

        for line in text.lines().filter_map(|line| IgnoreLine::parse(line.trim_end(), directory)) {
            if !line.name.contains('*') || looks_generated(&line.name) {
                self.lines.push(line);
                continue;
            }

            // A pattern like `*.local.tf` is for personal settings, which no committed file needs. But if a `!` line
            // keeps a file that it matches, that file is an original, and the pattern is for its copies.
            if kept_files.iter().any(|path| line.matches(path)) {
                self.lines.push(line.clone());
            }
            self.wildcards.push(line);
        }
    }
}

/// Returns the HCL files that a `!` line keeps, given the `text` of the `.gitignore` in `directory`.
fn find_kept_files(text: &str, directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut builder = GitignoreBuilder::new(directory);
    for line in text.lines() {
        // As in Git, invalid lines have no effect.
        let _ = builder.add_line(None, line);
    }
    let Some(rules) = builder.build().ok().filter(|rules| rules.num_whitelists() > 0) else {
        return Vec::new();
    };

    let is_kept =
        |path: &&PathBuf| path.starts_with(directory) && rules.matched(path, false).is_whitelist();
    files.tree(directory).files().map(|entry| &entry.path).filter(is_kept).cloned().collect()
}
