//! What a run was asked to cover: its paths, and the options for searching them.

use super::discover::{self, Discovered, FileEntry, LeavesOut, SearchBounds, discover};
use super::error::{Problem, ProblemKind};
use super::left_out::UncheckedReason;
use super::unrelated::{has_other_format, is_foreign_json};
use crate::db::{EntryKind, Storage, Workspace, parent};
use crate::diagnostic::omission::SkipCause;
use crate::project::Overrides;
use crate::source::file_types::FileType;
use crate::source::path::strip_directory;
use foldhash::{HashMap, HashSet};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

/// The paths and the options of a run.
pub(crate) struct RunScope {
    /// The paths that the project was opened with.
    pub(crate) paths: Vec<PathBuf>,
    pub(crate) options: Overrides,
    /// The directories among the paths.
    pub(crate) searched_directories: Vec<SearchedDirectory>,
    /// The keys of the changed files, if the paths are those of a change. This includes removed and excluded files.
    pub(crate) changed: Option<Vec<PathBuf>>,
    /// Whether the command line describes one environment, so that the others are not checked.
    pub(crate) has_one_environment: bool,
}

/// A directory among the paths that a project was opened with.
pub(crate) struct SearchedDirectory {
    /// The path as it was given.
    pub(crate) given: PathBuf,
    /// The absolute path without symlinks.
    pub(crate) real: PathBuf,
}

/// The subdirectories that a search enters.
#[derive(Clone, Copy)]
pub(crate) enum Subdirectories<'a> {
    All,
    Only(&'a HashSet<&'a OsStr>),
}

impl Subdirectories<'_> {
    fn contains(self, directory: &Path) -> bool {
        match self {
            Self::All => true,
            Self::Only(directories) => directories.contains(directory.as_os_str()),
        }
    }
}

impl RunScope {
    pub(crate) fn new(paths: &[PathBuf], options: Overrides) -> Self {
        Self {
            paths: paths.to_vec(),
            options,
            searched_directories: Vec::new(),
            changed: None,
            has_one_environment: false,
        }
    }

    /// Checks whether a program has chosen the paths, such as `git diff` or pre-commit.
    /// `--force-exclude` is taken as a sign of that.
    pub(crate) const fn is_list_of_changes(&self) -> bool {
        self.changed.is_some() || self.options.force_exclude
    }

    /// Returns the keys of the changed files. There are none unless the paths are those of a change.
    pub(crate) fn changed_files(&self) -> &[PathBuf] {
        self.changed.as_deref().unwrap_or_default()
    }

    /// Checks whether `path`, which is absolute and has no symlinks, is in one of the searched directories.
    pub(crate) fn is_searched(&self, path: &Path) -> bool {
        self.searched_directories.iter().any(|directory| path.starts_with(&directory.real))
    }

    fn paths_or_current(&self) -> Vec<&Path> {
        if self.paths.is_empty() {
            vec![Path::new(".")]
        } else {
            self.paths.iter().map(PathBuf::as_path).collect()
        }
    }

    /// Sorts the paths into directories and changed files, before a search.
    pub(crate) fn prepare(&mut self, workspace: &mut Workspace) {
        let mut searched = Vec::new();
        for path in self.paths_or_current() {
            if path.is_dir() {
                let real = workspace.files().real_path(&workspace.finder.absolute(path));
                searched.push(SearchedDirectory { given: path.to_owned(), real });
            }
        }
        self.searched_directories = searched;

        workspace.given_paths.named_directories =
            self.searched_directories.iter().map(|directory| directory.real.clone()).collect();
        workspace.given_paths.is_change = self.changed.is_some();
        self.record_named_exclusions(workspace);

        // The given paths are used, not the discovered files: an excluded file, such as vendored code,
        // counts as changed too.
        if let Some(changed) = &mut self.changed {
            *changed = self
                .paths
                .iter()
                .filter(|path| !path.is_dir())
                .map(|path| workspace.key(path))
                .collect();
        }
    }

    /// Records which of the paths are excluded. A user who names an excluded path asks to see it, unlike a program that
    /// lists changes.
    pub(crate) fn record_named_exclusions(&self, workspace: &mut Workspace) {
        if self.is_list_of_changes() {
            return;
        }

        workspace.given_paths.named_exclusions = self
            .paths_or_current()
            .into_iter()
            .map(|path| workspace.key(path))
            .filter(|key| workspace.finder.excludes(key))
            .collect();
    }

    /// Checks whether the run processes files in an excluded `directory`, because the user has named them.
    pub(crate) fn overrides_exclusion(&self, directory: &Path, workspace: &Workspace) -> bool {
        let finder = &workspace.finder;
        let overlaps = |path: PathBuf| {
            path.starts_with(directory) || (directory.starts_with(&path) && finder.excludes(&path))
        };

        workspace.storage != Storage::Disk
            || (!self.options.force_exclude
                && self
                    .paths_or_current()
                    .into_iter()
                    .map(|path| finder.absolute(path))
                    .any(overlaps))
    }

    /// Returns the files that `paths` refer to, and their further paths through symlinks.
    pub(crate) fn discover(&self, paths: &[PathBuf], workspace: &Workspace) -> Discovered {
        self.discover_in(paths, Subdirectories::All, workspace)
    }

    /// Like [`Self::discover`], but only searches the given `subdirectories`.
    pub(crate) fn discover_in(
        &self,
        paths: &[PathBuf],
        subdirectories: Subdirectories<'_>,
        workspace: &Workspace,
    ) -> Discovered {
        let leaves_out = if self.options.no_ignore {
            LeavesOut::Excluded
        } else {
            LeavesOut::IgnoredAndExcluded
        };
        self.search(paths, subdirectories, leaves_out, workspace)
    }

    fn search(
        &self,
        paths: &[PathBuf],
        subdirectories: Subdirectories<'_>,
        leaves_out: LeavesOut,
        workspace: &Workspace,
    ) -> Discovered {
        let bounds = SearchBounds {
            may_leave: &|path, file_type| may_follow_symlink(path, file_type, workspace),
            is_entered: &|directory| subdirectories.contains(directory),
            ignore_settings: &|directory| {
                let files = workspace.files();
                files.ignore_settings(&files.real_path(directory)).unwrap_or_default()
            },
        };
        let mut discovered = discover(paths, &self.search_options(leaves_out, workspace), bounds);

        let is_wanted = |entry: &FileEntry| {
            // Only `*.rf`, or a glob that ends in `*`, can have matched a file of another format.
            let is_other_format = !entry.named
                && (entry.file_type == FileType::LEGACY_ROOTFORM
                    || entry.config.may_take_any_format())
                && has_other_format(entry, workspace);
            !is_other_format && !is_foreign_json(entry, self, workspace)
        };
        for entry in discovered.files.extract_if(.., |entry| !is_wanted(entry)) {
            if entry.file_type == FileType::LEGACY_ROOTFORM {
                discovered.skip_reasons.insert(UncheckedReason::Skipped(SkipCause::NotRootform));
            }
        }
        discovered.duplicates.retain(is_wanted);

        discovered.problems.retain(|problem| !problem.is_expected_in_checkout(workspace));
        if leaves_out == LeavesOut::IgnoredAndExcluded {
            remove_configured_excludes(&mut discovered.files, paths, workspace);
        }
        discovered
    }

    /// Checks whether an ignore file hides any file that the run would otherwise check.
    pub(crate) fn has_ignored_files(&self, workspace: &Workspace) -> bool {
        let count = |leaves_out| {
            self.search(&self.paths, Subdirectories::All, leaves_out, workspace).files.len()
        };
        count(LeavesOut::Excluded) > count(LeavesOut::IgnoredAndExcluded)
    }

    pub(crate) fn search_options<'w>(
        &self,
        leaves_out: LeavesOut,
        workspace: &'w Workspace,
    ) -> discover::Options<'w> {
        let Overrides { threads, force_exclude, .. } = self.options;
        discover::Options { threads, leaves_out, force_exclude, finder: &workspace.finder }
    }
}

/// Removes the files in the searched `paths` that `core.excludesFile` ignores, since the walk doesn't read that file.
fn remove_configured_excludes(
    entries: &mut Vec<FileEntry>,
    paths: &[PathBuf],
    workspace: &Workspace,
) {
    let Workspace { finder, .. } = workspace;
    let files = workspace.files();

    // A user who names an ignored directory asks for its files.
    let has_excludes = |root: &Path| {
        files.ignore_settings(root).is_some_and(|settings| settings.has_excludes_file)
            && !files.is_ignored_or_excluded(root)
    };
    let mut roots = HashMap::default();

    entries.retain(|entry| {
        if entry.named {
            return true;
        }
        let root = roots.entry(entry.argument).or_insert_with(|| {
            let given = paths.get(entry.argument).map_or(Path::new("."), PathBuf::as_path);
            let absolute = finder.absolute(given);
            let real = files.real_path(&absolute);
            has_excludes(&real).then_some((absolute, real))
        });
        let Some((absolute, real)) = root else { return true };

        strip_directory(&finder.absolute(&entry.path), absolute)
            .is_none_or(|relative| !files.is_ignored(&real.join(relative), EntryKind::File))
    });
}

/// Checks whether a symlink may lead out of the searched directory: its target has to be a file in the same
/// repository. Rootform does not allow this for its sources.
fn may_follow_symlink(path: &Path, file_type: FileType, workspace: &Workspace) -> bool {
    let path = workspace.finder.absolute(path);
    let target = workspace.files().locate(parent(&path), &path);
    !file_type.is_confined() && matches!(target, Some((_, EntryKind::File)))
}

impl Problem {
    /// Checks for a broken symlink whose target is not meant to be committed.
    pub(crate) fn is_expected_in_checkout(&self, workspace: &Workspace) -> bool {
        matches!(self.kind, ProblemKind::Dangling)
            && workspace.files().links_to_path_of_each_user(&workspace.key(&self.path))
    }
}
