//! The list of files of a project: filling it from a search of its paths, adding single files, and
//! clearing it.

use super::discover::{self, Bounds, Discovered, FileEntry, LeavesOut, discover_with};
use super::discovery_error::ProblemKind;
use super::file::{File, Purpose, State};
use super::{Overrides, Problem, Project, SearchedDirectory};
use crate::config::Style;
use crate::db::{EntryKind, Request, parent};
use crate::languages::FileType;
use crate::path::SharedPath;
use crate::rootform::analyzer::is_confined;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

impl Project {
    /// Replaces the files of the project with those that its paths refer to.
    pub(super) fn search_paths(&mut self) {
        self.searched = self.directories_to_search();
        if !self.paths.is_empty() {
            self.workspace.named_directories =
                self.searched.iter().map(|directory| directory.real.clone()).collect();
        }

        self.note_named_exclusions();

        let (Discovered { files, mut problems, .. }, links) = self.discover(&self.paths);
        if self.changed.is_some() {
            problems.retain(|problem| !problem.is_expected_in_change());

            // The given paths are used, not the discovered files: an excluded file, such as a vendored one,
            // counts as changed too.
            let named = self.paths.iter().filter(|path| !path.is_dir());
            self.changed = Some(named.map(|path| self.key(path)).collect());
        }

        self.take_files();
        self.add_discovered(files);
        for entry in links {
            if !self.has_invalid_config(&entry) {
                self.add(entry, Purpose::Link);
            }
        }

        self.problems = problems;
        self.root_problems = Vec::new();
    }

    /// Records which of the paths are excluded. Whoever names one asks to see it, unlike a program that lists changes.
    pub(super) fn note_named_exclusions(&mut self) {
        if self.is_list_of_changes() {
            return;
        }

        let current = [PathBuf::from(".")];
        let paths = if self.paths.is_empty() { &current[..] } else { &self.paths };
        let keys = paths.iter().map(|path| self.key(path));
        self.workspace.named_exclusions =
            keys.filter(|key| self.workspace.finder.excludes(key)).collect();
    }

    /// Returns the directories among the paths of the project, or the current one if it has no paths.
    fn directories_to_search(&self) -> Vec<SearchedDirectory> {
        let current = [PathBuf::from(".")];
        let paths = if self.paths.is_empty() { &current[..] } else { &self.paths };

        let mut directories = Vec::new();
        for path in paths.iter().filter(|path| path.is_dir()) {
            let real = self.workspace.files().real_path(&self.workspace.finder.absolute(path));
            directories.push(SearchedDirectory { given: path.clone(), real });
        }
        directories
    }

    /// Adds the results of a search, except for files whose configuration has errors.
    fn add_discovered(&mut self, entries: Vec<FileEntry>) {
        self.positions.reserve(entries.len());
        self.files.reserve(entries.len());
        self.workspace.reserve(entries.len());

        let has_config_errors = self.check_config().is_err();
        let roots = self.searched.iter();
        let roots_have_no_symlinks =
            roots.clone().all(|root| self.workspace.finder.absolute(&root.given) == root.real);
        let writable_roots: Vec<_> =
            roots.filter_map(|root| root.given.canonicalize().ok()).collect();

        for entry in entries {
            if (has_config_errors && self.has_invalid_config(&entry))
                || self.is_foreign_json(&entry)
            {
                continue;
            }

            if entry.named {
                if self.is_unrelated(&entry) {
                    self.add_unrelated(entry);
                } else {
                    self.add(entry, Purpose::Requested);
                }
                continue;
            }

            match &entry.target {
                // A symlink that leads out of all searched directories is checked, but not written.
                Some(target) if !writable_roots.iter().any(|root| target.starts_with(root)) => {
                    self.add(entry, Purpose::ReadOnly);
                }
                // There is no symlink to resolve, so the absolute path is the key.
                None if roots_have_no_symlinks => {
                    let key = self.workspace.finder.absolute(&entry.path);
                    self.add_with_key(&key, entry, Purpose::Requested);
                }
                _ => self.add(entry, Purpose::Requested),
            }
        }
    }

    /// Returns the files that `paths` refer to, and their further paths through symlinks.
    pub(super) fn discover(&self, paths: &[PathBuf]) -> (Discovered, Vec<FileEntry>) {
        self.discover_in(paths, &|_| true)
    }

    /// Like [`Self::discover`], but only searches the subdirectories that `is_entered` accepts.
    pub(super) fn discover_in(
        &self,
        paths: &[PathBuf],
        is_entered: &(dyn Fn(&Path) -> bool + Sync),
    ) -> (Discovered, Vec<FileEntry>) {
        let leaves_out = if self.options.overrides.no_ignore {
            LeavesOut::Excluded
        } else {
            LeavesOut::IgnoredAndExcluded
        };

        // A symlink may lead out of the searched directory if its target is a file in the same repository.
        // Rootform does not allow this for its sources.
        let may_leave = |path: &Path, file_type| {
            let path = self.workspace.finder.absolute(path);
            let found = self.workspace.files().locate(parent(&path), &path);
            !is_confined(file_type) && matches!(found, Some((_, EntryKind::File)))
        };
        let (mut found, links) = discover_with(
            paths,
            &self.discover_options(leaves_out),
            Bounds { may_leave: &may_leave, is_entered },
        );

        let files = self.workspace.files();
        found.problems.retain(|problem| !self.is_expected_in_checkout(problem));
        if leaves_out == LeavesOut::IgnoredAndExcluded {
            for SearchedDirectory { real, .. } in &self.searched {
                if files.has_configured_excludes(real) && !files.is_skipped(real) {
                    let is_ignored =
                        |path: &Path| path.starts_with(real) && files.is_ignored(path, false);
                    found.files.retain(|entry| entry.named || !is_ignored(&self.key(&entry.path)));
                }
            }
        }
        (found, links)
    }

    /// Checks for a broken symlink whose target is not meant to be committed.
    pub(super) fn is_expected_in_checkout(&self, problem: &Problem) -> bool {
        matches!(problem.kind, ProblemKind::Dangling)
            && self.workspace.files().links_to_ignored_path(&self.key(&problem.path))
    }

    pub(super) fn discover_options(&self, leaves_out: LeavesOut) -> discover::Options<'_> {
        let Overrides { threads, force_exclude, .. } = self.options.overrides;
        discover::Options { threads, leaves_out, force_exclude, finder: &self.workspace.finder }
    }

    /// Creates the entry of the file at `path`, as if it was given by name.
    pub(super) fn named_entry(&self, path: PathBuf) -> FileEntry {
        let file_type = FileType::of(&path);
        let config = self.workspace.finder.for_file(&path);
        FileEntry {
            path,
            file_type,
            config,
            argument: 0,
            named: true,
            target: None,
            is_shared: false,
        }
    }

    /// Adds a file, unless it is already part of the project.
    pub(super) fn add(&mut self, entry: FileEntry, purpose: Purpose) {
        self.add_with_key(&self.key(&entry.path), entry, purpose);
    }

    fn add_with_key(&mut self, key: &Path, entry: FileEntry, purpose: Purpose) {
        let key = SharedPath::from(key);
        let at = self.files.len();
        let is_new = *self.positions.entry(key.clone()).or_insert(at) == at;
        if !is_new {
            return;
        }

        if entry.named {
            self.workspace.set_exists(&key, true);
        }
        self.workspace
            .set_request(&key, Some(Request { shown: entry.path.clone(), is_named: entry.named }));
        self.unchecked.push(at);

        let style = match entry.config.path {
            Some(_) => self.workspace.finder.loaded_for_file(&entry.path).style_for(&key),
            None => Style::default(),
        };
        self.files.push(File {
            entry,
            key,
            purpose,
            style,
            state: State::Unchecked,
            rejected_fixes: BTreeMap::new(),
        });
    }

    /// Removes all files from the project, and returns them.
    pub(super) fn take_files(&mut self) -> Vec<File> {
        self.positions.clear();
        self.unchecked.clear();
        self.rechecked.clear();
        for file in &self.files {
            self.workspace.set_request(&file.key, None);
        }
        std::mem::take(&mut self.files)
    }
}
