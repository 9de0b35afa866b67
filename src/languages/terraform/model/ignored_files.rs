//! Finds the files that a build probably generates for a module, from lines such as `*.gen.tf` in
//! `.gitignore`.

use super::gaps::{GapExtent, ModuleGap};
use super::missing_files::can_define_names;
use crate::db::{Derived, Files, Listing, SMALL_FILE};
use crate::diagnostic::omission::GapReason;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::path::Path;
use std::sync::Arc;

/// Returns a gap for each line that names a generated file which is missing in `directory`.
pub(super) fn find_ignored_files(
    directory: &Path,
    listing: &Listing,
    files: Files<'_>,
) -> Vec<ModuleGap> {
    let InheritedIgnoreLines { lines } = &*files.get::<InheritedIgnoreLines>(directory);
    lines.iter().filter_map(|line| line.gap(directory, listing)).collect()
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

        // A pattern such as `*.local.tf` is for personal settings, which no committed file needs.
        if name.contains('*') && !looks_generated(name) {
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

    /// Returns a gap if the line applies to `directory`, and no file there matches it yet.
    fn gap(&self, directory: &Path, listing: &Listing) -> Option<ModuleGap> {
        let is_ignored = |path: &Path| self.rule.matched(path, false).is_ignore();
        // The rule can only be matched against a path, so make up a file that has a matching name.
        let example_path = directory.join(self.name.replace('*', "x"));
        if !is_ignored(&example_path) || listing.entries.iter().any(|entry| is_ignored(&entry.path))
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
struct InheritedIgnoreLines {
    lines: Vec<IgnoreLine>,
}

impl Derived for InheritedIgnoreLines {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut lines = match directory.parent() {
            Some(parent) if files.repository(directory) != directory => {
                files.get::<Self>(parent).lines.clone()
            }
            _ => Vec::new(),
        };

        if files.get::<Listing>(directory).has_ignore_file
            && let Some(path) = files.file(directory, ".gitignore")
            && let Some(text) = files.text_up_to(&path, SMALL_FILE)
        {
            lines.extend(
                text.lines().filter_map(|line| IgnoreLine::parse(line.trim_end(), directory)),
            );
        }
        Self { lines }
    }
}
