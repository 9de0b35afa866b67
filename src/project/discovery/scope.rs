//! What a run was asked to cover: its paths, and the options for searching them.

use super::discover::{self, Bounds, Discovered, FileEntry, LeavesOut, discover_with};
use super::error::{Problem, ProblemKind};
use crate::db::{EntryKind, Workspace, parent};
use crate::project::{Overrides, RunOptions};
use crate::rootform::analyzer::is_confined;
use std::path::{Path, PathBuf};

pub(crate) struct Scope {
    /// The paths that the project was opened with.
    pub(crate) paths: Vec<PathBuf>,
    pub(crate) options: RunOptions,
    pub(crate) searched: Vec<SearchedDirectory>,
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

impl Scope {
    pub(crate) fn new(paths: &[PathBuf], options: RunOptions) -> Self {
        Self {
            paths: paths.to_vec(),
            options,
            searched: Vec::new(),
            changed: None,
            has_one_environment: false,
        }
    }

    /// Checks whether a program has chosen the paths, such as `git diff` or pre-commit.
    /// `--force-exclude` is taken as a sign of that.
    pub(crate) const fn is_list_of_changes(&self) -> bool {
        self.changed.is_some() || self.options.overrides.force_exclude
    }

    fn paths_or_current(&self) -> Vec<&Path> {
        if self.paths.is_empty() {
            vec![Path::new(".")]
        } else {
            self.paths.iter().map(PathBuf::as_path).collect()
        }
    }

    /// Sorts the paths into directories and changed files, before a search.
    pub(super) fn prepare(&mut self, workspace: &mut Workspace) {
        let directories = self.paths_or_current().into_iter().filter(|path| path.is_dir());
        let real = |path| workspace.files().real_path(&workspace.finder.absolute(path));
        self.searched = directories
            .map(|path| SearchedDirectory { given: path.to_owned(), real: real(path) })
            .collect();
        if !self.paths.is_empty() {
            workspace.named_directories =
                self.searched.iter().map(|directory| directory.real.clone()).collect();
        }
        self.note_named_exclusions(workspace);

        // The given paths are used, not the discovered files: an excluded file, such as a vendored one,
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

    /// Records which of the paths are excluded. Whoever names one asks to see it, unlike a program that lists changes.
    pub(crate) fn note_named_exclusions(&self, workspace: &mut Workspace) {
        if !self.is_list_of_changes() {
            let keys = self.paths_or_current().into_iter().map(|path| workspace.key(path));
            workspace.named_exclusions =
                keys.filter(|key| workspace.finder.excludes(key)).collect();
        }
    }

    /// Returns the files that `paths` refer to, and their further paths through symlinks.
    pub(crate) fn discover(
        &self,
        paths: &[PathBuf],
        workspace: &Workspace,
    ) -> (Discovered, Vec<FileEntry>) {
        self.discover_in(paths, &|_| true, workspace)
    }

    /// Like [`Self::discover`], but only searches the subdirectories that `is_entered` accepts.
    pub(super) fn discover_in(
        &self,
        paths: &[PathBuf],
        is_entered: &(dyn Fn(&Path) -> bool + Sync),
        workspace: &Workspace,
    ) -> (Discovered, Vec<FileEntry>) {
        let files = workspace.files();
        let leaves_out = if self.options.overrides.no_ignore {
            LeavesOut::Excluded
        } else {
            LeavesOut::IgnoredAndExcluded
        };

        // A symlink may lead out of the searched directory if its target is a file in the same repository.
        // Rootform does not allow this for its sources.
        let may_leave = |path: &Path, file_type| {
            let path = workspace.finder.absolute(path);
            let found = workspace.files().locate(parent(&path), &path);
            !is_confined(file_type) && matches!(found, Some((_, EntryKind::File)))
        };
        let (mut found, links) = discover_with(
            paths,
            &self.search_options(leaves_out, workspace),
            Bounds { may_leave: &may_leave, is_entered },
        );

        found.problems.retain(|problem| !problem.is_expected_in_checkout(workspace));
        if leaves_out == LeavesOut::IgnoredAndExcluded {
            for SearchedDirectory { real, .. } in &self.searched {
                if files.has_configured_excludes(real) && !files.is_skipped(real) {
                    let is_ignored =
                        |path: &Path| path.starts_with(real) && files.is_ignored(path, false);
                    found
                        .files
                        .retain(|entry| entry.named || !is_ignored(&workspace.key(&entry.path)));
                }
            }
        }
        (found, links)
    }

    pub(crate) fn search_options<'w>(
        &self,
        leaves_out: LeavesOut,
        workspace: &'w Workspace,
    ) -> discover::Options<'w> {
        let Overrides { threads, force_exclude, .. } = self.options.overrides;
        discover::Options { threads, leaves_out, force_exclude, finder: &workspace.finder }
    }
}

impl Problem {
    /// Checks for a broken symlink whose target is not meant to be committed.
    pub(crate) fn is_expected_in_checkout(&self, workspace: &Workspace) -> bool {
        matches!(self.kind, ProblemKind::Dangling)
            && workspace.files().links_to_ignored_path(&workspace.key(&self.path))
    }
}
