//! Parallel search of directories for sources, with excluded files and symlinks. Named files,
//! duplicates and sorting are handled by [`super::search`].
//!
//! A *root* is a directory that the search starts in. A *source* is a file that the search looks for: it has a selected
//! language, as `main.tf` does, or the configuration includes it.

use super::discover::{LeavesOut, Options, SearchBounds, selected_type};
use super::error::{Problem, ProblemKind};
use super::go_vendor::is_skipped_vendor_directory;
use super::hidden::{HiddenPath, find_hidden_path, is_cache, is_hidden_source};
use super::ignore_files::IgnoreFiles;
use super::left_out::{PathFilter, UncheckedReason};
use super::symlinks::{DirectoryLinks, SymlinkedFile};
use super::visited_directory::VisitedDirectory;
use crate::config::Config;
use crate::db::IgnoreSettings;
use crate::source::file_types::FileType;
use crate::source::is_linked_worktree;
use crate::source::path::{file_name, is_hidden, strip_directory};
use crate::sync;
use ignore::{DirEntry, ParallelVisitor, ParallelVisitorBuilder, WalkBuilder, WalkState};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::{fs, io, mem};

/// A directory to search.
pub(super) struct SearchRoot {
    /// The path, as it is opened and shown: relative if it was given so, and without `.`
    /// components, except for the current directory.
    pub(super) path: PathBuf,
    /// The absolute path, for finding its configuration. Symlinks are not resolved.
    pub(super) absolute: PathBuf,
    /// The absolute path with symlinks resolved, for detecting duplicates.
    pub(super) canonical: PathBuf,
    /// The index of the path on the command line.
    pub(super) argument: usize,
}

/// A source that was found.
pub(super) struct FoundFile {
    pub(super) path: PathBuf,
    pub(super) file_type: FileType,
    pub(super) config: Arc<Config>,
    /// The index of the root in which it was found.
    pub(super) root: usize,
    /// The absolute path without symlinks, if it was found through a symlink.
    pub(super) target: Option<PathBuf>,
}

/// Result of a search, in no particular order.
#[derive(Default)]
pub(super) struct WalkResult {
    pub(super) files: Vec<FoundFile>,
    pub(super) problems: Vec<Problem>,
    /// Sources in directories outside of the root that a symlink refers to.
    pub(super) outside: Vec<OutsideFile>,
    /// The hidden sources, and the hidden directories with sources. A directory can occur several times.
    pub(super) hidden: Vec<HiddenPath>,
    /// Why other files were skipped.
    pub(super) skip_reasons: BTreeSet<UncheckedReason>,
}

impl WalkResult {
    fn merge(&mut self, other: Self) {
        self.files.extend(other.files);
        self.problems.extend(other.problems);
        self.outside.extend(other.outside);
        self.hidden.extend(other.hidden);
        self.skip_reasons.extend(other.skip_reasons);
    }
}

/// A source in a directory outside of the root that a symlink refers to.
pub(super) struct OutsideFile {
    /// The path of the symlink.
    pub(super) link: PathBuf,
    /// The absolute path of the source, without symlinks.
    pub(super) target: PathBuf,
    /// The path of the source through the symlink.
    pub(super) file: PathBuf,
    /// The index of the root that contains the symlink.
    pub(super) root: usize,
}

/// Searches all `roots`.
pub(super) fn walk(
    roots: &[SearchRoot],
    options: &Options<'_>,
    bounds: SearchBounds<'_>,
) -> WalkResult {
    let ignore_files = IgnoreFiles::default();

    let root_indexes =
        roots.iter().enumerate().map(|(index, root)| (root.path.as_path(), index)).collect();
    let shared = SharedWalkState {
        roots,
        root_indexes,
        options,
        bounds,
        links: DirectoryLinks::default(),
        result: Mutex::default(),
    };

    // The roots can be in repositories with different settings.
    let mut groups: BTreeMap<IgnoreSettings, Vec<&SearchRoot>> = BTreeMap::new();
    for root in roots {
        groups.entry((bounds.ignore_settings)(&root.absolute)).or_default().push(root);
    }
    for (settings, group) in groups {
        if let Some(builder) = configure_walker(&group, options, settings, &ignore_files) {
            builder.build_parallel().visit(&mut &shared);
        }
    }

    let mut result = sync::into_inner(shared.result);
    result.problems.extend(ignore_files.take_problems());
    result
}

/// Sets up the walker of the `ignore` crate. Returns `None` if no root can be searched.
fn configure_walker(
    roots: &[&SearchRoot],
    options: &Options<'_>,
    settings: IgnoreSettings,
    ignore_files: &IgnoreFiles,
) -> Option<WalkBuilder> {
    let uses_ignore_files = options.leaves_out == LeavesOut::IgnoredAndExcluded;

    let mut walked_roots = roots
        .iter()
        .filter(|root| !uses_ignore_files || ignore_files.check_root(&root.path, &root.absolute));

    let mut builder = WalkBuilder::new(&walked_roots.next()?.path);
    for root in walked_roots {
        builder.add(&root.path);
    }
    if uses_ignore_files {
        ignore_files.check_directories_of(&mut builder);
    }
    builder
        .threads(options.threads)
        .follow_links(true)
        .hidden(false)
        .parents(uses_ignore_files)
        .ignore(uses_ignore_files)
        .git_ignore(uses_ignore_files)
        .git_exclude(uses_ignore_files)
        .git_global(uses_ignore_files && !settings.has_excludes_file)
        .ignore_case_insensitive(settings.ignores_case);
    Some(builder)
}

/// State that is shared by the threads of a search.
struct SharedWalkState<'a> {
    roots: &'a [SearchRoot],
    /// The indexes of the roots by their paths.
    root_indexes: HashMap<&'a Path, usize>,
    options: &'a Options<'a>,
    bounds: SearchBounds<'a>,
    links: DirectoryLinks,
    result: Mutex<WalkResult>,
}

impl<'s, 'a: 's> ParallelVisitorBuilder<'s> for &'s SharedWalkState<'a> {
    fn build(&mut self) -> Box<dyn ParallelVisitor + 's> {
        Box::new(WalkThread { shared: self, last_directory: None, result: WalkResult::default() })
    }
}

/// One thread of a search.
struct WalkThread<'s, 'a> {
    shared: &'s SharedWalkState<'a>,
    last_directory: Option<VisitedDirectory>,
    result: WalkResult,
}

/// Merges the result of a thread into the shared result when the thread is done.
impl Drop for WalkThread<'_, '_> {
    fn drop(&mut self) {
        let mut merged = sync::lock(&self.shared.result);
        merged.merge(mem::take(&mut self.result));
    }
}

impl ParallelVisitor for WalkThread<'_, '_> {
    fn visit(&mut self, entry: Result<DirEntry, ignore::Error>) -> WalkState {
        match entry {
            // The entry is a root, to which no exclusion applies.
            Ok(entry) if entry.depth() == 0 => WalkState::Continue,
            Ok(entry) => self.visit_entry(&entry),
            Err(error) => {
                self.visit_error(error);
                WalkState::Continue
            }
        }
    }
}

impl WalkThread<'_, '_> {
    /// Records an entry if it is a source, and tells the walker to skip it if it is excluded.
    fn visit_entry(&mut self, entry: &DirEntry) -> WalkState {
        let Some(kind) = entry.file_type() else { return WalkState::Continue };
        if kind.is_dir() && !(self.shared.bounds.is_entered)(entry.path()) {
            return WalkState::Skip;
        }

        let root = self.root_of(entry.path(), entry.depth());
        let uses_exclude = self.shared.options.leaves_out != LeavesOut::Nothing;
        let name = file_name(entry.path()).unwrap_or_default();

        let is_hidden = name.as_encoded_bytes().starts_with(b".");
        if is_hidden && kind.is_dir() && self.is_unwanted_cache(root, entry, name) {
            return WalkState::Skip;
        }
        if is_hidden && !(kind.is_dir() || (kind.is_file() && is_hidden_source(name))) {
            return WalkState::Skip;
        }
        // Its files are those of another branch, so they aren't missed in a hidden directory either.
        if uses_exclude && kind.is_dir() && is_linked_worktree(entry.path()) {
            self.result.skip_reasons.insert(UncheckedReason::Worktree);
            return WalkState::Skip;
        }
        if self.directory_of(root, entry.path()).skipped_as.is_some() {
            return self.visit_in_hidden_directory(root, entry, name);
        }
        if uses_exclude && self.directory_of(root, entry.path()).excludes(name) {
            self.result.skip_reasons.extend((!is_hidden).then_some(UncheckedReason::Excluded));
            return WalkState::Skip;
        }

        if kind.is_dir() {
            if uses_exclude && name == "vendor" && self.is_go_vendor(entry.path()) {
                return WalkState::Skip;
            }
            if entry.path_is_symlink()
                && let Err(error) = self.shared.links.add(entry.path())
            {
                self.add_problem(entry.path(), ProblemKind::Unreadable(error));
            }
        } else if let Some(file_type) = self.source_type(root, entry.path()) {
            if is_hidden && let Some(hidden_file) = self.unless_included(root, entry.path()) {
                self.result.hidden.push(hidden_file);
            } else if kind.is_file() {
                self.add_file(root, entry, file_type);
            } else {
                self.add_problem(entry.path(), ProblemKind::NotRegular);
            }
        }
        WalkState::Continue
    }

    /// Returns the hidden file at `path` as skipped, unless `include` names it.
    fn unless_included(&self, root: usize, path: &Path) -> Option<HiddenPath> {
        let root = &self.shared.roots[root];
        find_hidden_path(strip_directory(path, &root.path)?, root, self.shared.options.finder)
    }

    fn is_go_vendor(&self, directory: &Path) -> bool {
        let finder = self.shared.options.finder;
        is_skipped_vendor_directory(&finder.absolute(directory), finder)
    }

    /// Checks whether a hidden directory is a cache or a symlink, and `include` does not name it.
    fn is_unwanted_cache(&mut self, root: usize, entry: &DirEntry, name: &OsStr) -> bool {
        let directory = self.directory_of(root, entry.path());
        let is_named = directory
            .config
            .settings
            .include
            .names_skipped_directory(&directory.glob_path.join(name));
        !is_named && (entry.path_is_symlink() || is_cache(entry.path(), name))
    }

    /// Records the hidden directory around an entry, if the entry is an HCL file.
    fn visit_in_hidden_directory(
        &mut self,
        root: usize,
        entry: &DirEntry,
        name: &OsStr,
    ) -> WalkState {
        let path = entry.path();
        let last_recorded = self.result.hidden.last().cloned();
        let directory = self.directory_of(root, path);

        // One file is enough to list the directory.
        if directory.skipped_as == last_recorded
            || directory.excludes(name)
            || entry.path_is_symlink()
        {
            return WalkState::Skip;
        }
        if entry.file_type().is_some_and(|kind| kind.is_dir()) {
            return if is_cache(path, name) { WalkState::Skip } else { WalkState::Continue };
        }

        let file_type = selected_type(path, &directory.config);
        if file_type.is_some_and(|file_type| file_type != FileType::MARKDOWN) {
            let hidden_directory = directory.skipped_as.clone();
            self.result.hidden.extend(hidden_directory);
        }
        WalkState::Continue
    }

    /// Returns the type of the file at `path`, or `None` if it is not a source.
    fn source_type(&mut self, root: usize, path: &Path) -> Option<FileType> {
        let directory = self.directory_of(root, path);
        if let Some(file_type) = selected_type(path, &directory.config) {
            return Some(file_type);
        }

        let name = path.file_name()?;
        if directory.includes(name) {
            return Some(FileType::of(path));
        }

        if directory.config.settings.languages.is_some() && FileType::recognize(path).is_some() {
            self.result.skip_reasons.insert(UncheckedReason::DisabledLanguage);
        }
        None
    }

    /// Records a source, or why it is skipped.
    fn add_file(&mut self, root: usize, entry: &DirEntry, file_type: FileType) {
        let symlinked = match self.shared.links.resolve(entry) {
            Ok(symlinked) => symlinked,
            Err(error) => return self.add_problem(entry.path(), ProblemKind::Unreadable(error)),
        };

        let path = without_leading_dot(entry.path());

        let target = match symlinked {
            Some(symlinked) if self.is_out_of_bounds(root, &path, file_type, &symlinked) => {
                return self.add_outside_file(root, entry, path, symlinked);
            }
            Some(symlinked) if self.is_left_out(root, &symlinked.target) => {
                self.result.skip_reasons.insert(UncheckedReason::Excluded);
                return;
            }
            Some(symlinked) => Some(symlinked.target),
            None => None,
        };

        let config = Arc::clone(&self.directory_of(root, entry.path()).config);
        self.result.files.push(FoundFile { path, file_type, config, root, target });
    }

    /// Checks whether the `target` of a symlink is left out, and so must not be changed under another name.
    fn is_left_out(&self, root: usize, target: &Path) -> bool {
        let Options { leaves_out, finder, .. } = *self.shared.options;
        if leaves_out == LeavesOut::Nothing {
            return false;
        }

        // A user who names an excluded directory also asks for the targets of its symlinks.
        let filter = PathFilter::here(finder);
        filter.why_target_is_left_out(target).is_some()
            && filter.why_left_out_as(&self.shared.roots[root].canonical).is_none()
    }

    /// Checks whether a symlink leads out of the root, to a source that the bounds of the search do not allow.
    fn is_out_of_bounds(
        &self,
        root: usize,
        path: &Path,
        file_type: FileType,
        symlinked: &SymlinkedFile,
    ) -> bool {
        let leaves_root = !symlinked.target.starts_with(&self.shared.roots[root].canonical);
        leaves_root && !(self.shared.bounds.may_leave)(path, file_type)
    }

    /// Records that the source that is shown as `path` is skipped, since it is out of bounds.
    fn add_outside_file(
        &mut self,
        root: usize,
        entry: &DirEntry,
        path: PathBuf,
        SymlinkedFile { link, target }: SymlinkedFile,
    ) {
        if entry.path_is_symlink() {
            let root = self.shared.roots[root].path.clone();
            let kind = ProblemKind::OutsideRoot { root, target, first: None, more: 0 };
            self.result.problems.push(Problem { path, kind });
        } else {
            // All sources behind a symlink to a directory are combined into one problem later.
            self.result.outside.push(OutsideFile { link, target, file: path, root });
        }
    }

    fn add_problem(&mut self, path: &Path, kind: ProblemKind) {
        self.result.problems.push(Problem { path: without_leading_dot(path), kind });
    }

    /// Reports an error of the search. Cycles of symlinks, invalid lines in ignore files, and
    /// dangling symlinks without the name of a source are ignored.
    fn visit_error(&mut self, error: ignore::Error) {
        let depth = error.depth();
        let Some((path, error)) = into_io_error(error) else { return };
        if depth == Some(0) || self.shared.root_indexes.contains_key(path.as_path()) {
            self.add_problem(&path, ProblemKind::RootUnreadable(error));
            return;
        }

        // Without a depth, the root is not known, and the first root is assumed.
        let root = depth.map_or(0, |depth| self.root_of(&path, depth));

        // Nothing is missed in a hidden place, since it would not be checked.
        if is_hidden(&path) || self.directory_of(root, &path).skipped_as.is_some() {
            return;
        }

        let Ok(metadata) = fs::symlink_metadata(&path) else {
            // It was removed during the search.
            return;
        };
        if !metadata.is_symlink() {
            self.add_problem(&path, ProblemKind::Unreadable(error));
        } else if self.would_be_source(&path, root) {
            self.add_problem(&path, ProblemKind::of_broken_symlink(error));
        }
    }

    /// Checks whether a symlink that cannot be followed has the name of a source, and is not excluded.
    fn would_be_source(&mut self, link: &Path, root: usize) -> bool {
        let directory = self.directory_of(root, link);
        let is_excluded = link.file_name().is_some_and(|name| directory.excludes(name));
        !is_excluded && self.source_type(root, link).is_some()
    }

    /// Returns the index of the root that contains the entry at `path`, `depth` levels below it.
    fn root_of(&self, path: &Path, depth: usize) -> usize {
        if self.shared.roots.len() == 1 {
            return 0;
        }
        let root = path.ancestors().nth(depth).and_then(|path| self.shared.root_indexes.get(path));
        root.copied().unwrap_or_default()
    }

    /// Returns the directory of the entry at `path`, and caches it for the next entry.
    fn directory_of(&mut self, root: usize, path: &Path) -> &VisitedDirectory {
        let directory = match self.last_directory.take() {
            Some(directory) if directory.is_parent_of(path) => directory,
            _ => {
                VisitedDirectory::around(path, &self.shared.roots[root], self.shared.options.finder)
            }
        };
        self.last_directory.insert(directory)
    }
}

/// Returns the path and the error if it is an I/O error. The `ignore` crate can nest both in any
/// order.
fn into_io_error(mut error: ignore::Error) -> Option<(PathBuf, io::Error)> {
    let mut error_path = None;
    loop {
        error = match error {
            ignore::Error::Io(error) => return Some((error_path?, error)),
            ignore::Error::WithPath { path, err } => {
                error_path = Some(path);
                *err
            }
            ignore::Error::WithDepth { err, .. } | ignore::Error::WithLineNumber { err, .. } => {
                *err
            }
            _ => return None,
        }
    }
}

/// Returns `path` for display, without a leading `./`.
pub(crate) fn without_leading_dot(path: &Path) -> PathBuf {
    if !path.as_os_str().as_encoded_bytes().starts_with(b".") {
        return path.to_owned();
    }
    match strip_directory(path, Path::new(".")) {
        Some(relative) if !relative.is_empty() => relative.to_owned(),
        _ => path.to_owned(),
    }
}
