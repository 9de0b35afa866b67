//! Finding files: [`discover`] returns a sorted list of the files that the paths on a command line
//! refer to, with their types and configurations, and a list of problems. The files are not
//! read.

use super::error::Problem;
use super::hidden::HiddenPath;
use super::left_out::UncheckedReason;
use super::search::FileSearch;
use crate::config::{Config, ConfigFinder};
use crate::db::IgnoreSettings;
use crate::source::Source;
use crate::source::file_types::{FileType, Language, is_backend_file, needs_content};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Files that are skipped in directories, in addition to hidden files. All but `Nothing` also skip linked worktrees.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LeavesOut {
    /// The files that `.gitignore`, `.ignore` and git's global excludes match, and the files that the
    /// configuration excludes.
    IgnoredAndExcluded,
    /// The files that the configuration excludes.
    Excluded,
    /// None, because a source root includes all files in its directory.
    Nothing,
}

/// Options of [`discover`].
#[derive(Clone, Copy)]
pub(crate) struct Options<'a> {
    /// The number of threads; 0 uses all cores.
    pub(crate) threads: usize,
    /// The files that are skipped.
    pub(crate) leaves_out: LeavesOut,
    /// Whether `exclude` also applies to paths on the command line, and paths in the directories of
    /// tools, such as `.terraform`, are skipped.
    pub(crate) force_exclude: bool,
    /// Finds configurations. After the search, it contains the errors of all configurations that
    /// apply.
    pub(crate) finder: &'a ConfigFinder,
}

/// A file that was found.
#[derive(Clone)]
pub(crate) struct FileEntry {
    /// The path, as it is shown and opened. It was a regular file when it was found.
    pub(crate) path: PathBuf,
    /// The language, determined by its name.
    pub(crate) file_type: FileType,
    /// The configuration of the file.
    pub(crate) config: Arc<Config>,
    /// The index of the first path that led to it.
    pub(crate) argument: usize,
    /// Whether that path is the file itself and not a directory.
    pub(crate) named: bool,
    /// The absolute path without symlinks, if there is a symlink between that path and the file.
    pub(crate) target: Option<PathBuf>,
    /// Whether it was also found through a symlink in another directory.
    pub(crate) is_shared: bool,
}

/// Result of [`discover`].
pub(crate) struct Discovered {
    /// The files, in the order of [`by_path`](crate::source::path::by_path).
    pub(crate) files: Vec<FileEntry>,
    /// The problems, in the same order.
    pub(crate) problems: Vec<Problem>,
    /// The paths that were left out because they lead to one of the discovered files, as through a symlink.
    pub(crate) duplicates: Vec<FileEntry>,
    /// The hidden HCL files, and hidden directories with HCL files, that were skipped, in order.
    pub(crate) hidden: Vec<HiddenPath>,
    /// Why other files were skipped, as far as that can explain an empty result.
    pub(crate) skip_reasons: BTreeSet<UncheckedReason>,
}

impl Discovered {
    /// Checks whether the search has found a file under this `path`.
    pub(crate) fn contains(&self, path: &Path) -> bool {
        self.files.iter().chain(&self.duplicates).any(|entry| entry.path == path)
    }
}

/// Returns the files that `paths` refer to. Without paths, the current directory is searched.
///
/// A file in `paths` is always included, whatever its name and even if it is ignored or excluded
/// (but see [`Options::force_exclude`]). The same applies to a directory, but not to the entries in
/// it. `-` is treated as the name of a file; commands that read standard input have to remove it
/// first. In directories, the files of all languages ([`FileType::recognize`]) and those that the
/// configuration includes are found. Skipped are hidden files, those that ignore files match
/// (git's only in a git repository), those that the configuration excludes, and linked worktrees.
///
/// Symlinks are followed, and cycles are ignored. A file that is found by several paths is listed
/// once, with a path without symlinks if possible, then the shortest, then the first.
pub(crate) fn discover(
    paths: &[PathBuf],
    options: &Options<'_>,
    bounds: SearchBounds<'_>,
) -> Discovered {
    let mut search = FileSearch::new(options);
    if paths.is_empty() {
        search.add_argument(0, Path::new("."));
    }
    for (index, path) in paths.iter().enumerate() {
        search.add_argument(index, path);
    }
    search.finish(bounds)
}

/// The decisions on where a search goes.
#[derive(Clone, Copy)]
pub(crate) struct SearchBounds<'a> {
    /// Checks whether a file may be read through a symlink that leaves the searched directory.
    pub(crate) may_leave: &'a (dyn Fn(&Path, FileType) -> bool + Sync),
    /// Checks whether a subdirectory of a given directory is searched.
    pub(crate) is_entered: &'a (dyn Fn(&Path) -> bool + Sync),
    /// Returns Git's settings for a given directory, by its absolute path.
    pub(crate) ignore_settings: &'a (dyn Fn(&Path) -> IgnoreSettings + Sync),
}

impl SearchBounds<'_> {
    /// Enters all subdirectories, and reads no file outside of the given directories.
    pub(crate) const WITHIN_ROOTS: Self = Self {
        may_leave: &|_, _| false,
        is_entered: &|_| true,
        ignore_settings: &|_| IgnoreSettings::default(),
    };

    /// Enters all subdirectories, and follows symlinks to any place.
    pub(crate) const UNLIMITED: Self = Self { may_leave: &|_, _| true, ..Self::WITHIN_ROOTS };
}

/// Returns the type of the file at `path`, if it has a language that the configuration selects.
pub(super) fn selected_type(path: &Path, config: &Config) -> Option<FileType> {
    // Only the content could rule out such a file. It's selected so that the run can say that it was skipped.
    if needs_content(path) && path.metadata().is_ok_and(|file| file.len() > config.max_size()) {
        return config.settings.has_language(Language::Nomad).then_some(FileType::HCL);
    }
    selected_type_with(path, config, || {
        Some(Source::read_up_to(path, config.max_size()).ok()?.text)
    })
}

/// Like [`selected_type`], for a file whose text `read` returns.
pub(crate) fn selected_type_with(
    path: &Path,
    config: &Config,
    read: impl Fn() -> Option<String> + Copy,
) -> Option<FileType> {
    if is_backend_file(path) {
        return config.settings.has_language(Language::Terraform).then_some(FileType::HCL);
    }

    let file_type = FileType::recognize(path).or_else(|| type_by_content(path, read))?;

    let settings = &config.settings;
    if settings.languages.is_some() && !settings.has_language(file_type.with_text(read).language())
    {
        return None;
    }
    Some(file_type)
}

/// Returns the type of a file whose name, such as `*.job`, is also used for other formats. Its content has to show a
/// language.
fn type_by_content(path: &Path, read: impl Fn() -> Option<String>) -> Option<FileType> {
    if !needs_content(path) {
        return None;
    }

    let file_type = FileType::HCL.with_text(read);
    if file_type == FileType::HCL { None } else { Some(file_type) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::path::by_path;

    #[test]
    fn files_of_a_directory_are_adjacent() {
        let mut paths = ["a.rf", "a-b/x", "a/y", "a/b/x", "/a", "a/b.rf", "a"].map(Path::new);
        paths.sort_by(|a, b| by_path(a, b));
        let expected = ["/a", "a", "a/b/x", "a/b.rf", "a/y", "a-b/x", "a.rf"].map(Path::new);
        assert_eq!(paths, expected);

        for length in 1..20 {
            let paths = expected.map(|path| format!("{}{}", "x".repeat(length), path.display()));
            assert!(
                paths.is_sorted_by(|a, b| by_path(a.as_ref(), b.as_ref()).is_lt()),
                "{paths:?}"
            );
        }
    }
}
