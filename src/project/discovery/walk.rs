//! Parallel search of directories for sources, with excluded files and symlinks. Named files,
//! duplicates and sorting are handled by [`super::search`].

use super::discover::{LeavesOut, Options, SearchBounds, selected_type};
use super::error::{Problem, ProblemKind};
use super::ignore_files::IgnoreFiles;
use crate::config::{Config, ConfigFinder};
use crate::languages::FileType;
use crate::path::file_name;
use ignore::{DirEntry, ParallelVisitor, ParallelVisitorBuilder, WalkBuilder, WalkState};
use memchr::memchr;
use std::collections::HashMap;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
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
    /// Whether the configuration excluded anything.
    pub(super) excluded: bool,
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

/// A file with a symlink in its path.
struct SymlinkedFile {
    /// The nearest symlink, which may be the file itself.
    link: PathBuf,
    /// The absolute path of the file, without symlinks.
    target: PathBuf,
}

/// Searches all `roots`.
pub(super) fn walk(
    roots: &[SearchRoot],
    options: &Options<'_>,
    bounds: SearchBounds<'_>,
) -> WalkResult {
    let uses_ignore_files = options.leaves_out == LeavesOut::IgnoredAndExcluded;
    let ignore_files = IgnoreFiles::default();

    let mut walked_roots = roots
        .iter()
        .filter(|root| !uses_ignore_files || ignore_files.check_root(&root.path, &root.absolute));
    let Some(first) = walked_roots.next() else {
        return WalkResult { problems: ignore_files.take_problems(), ..WalkResult::default() };
    };

    let mut builder = WalkBuilder::new(&first.path);
    for root in walked_roots {
        builder.add(&root.path);
    }
    if uses_ignore_files {
        ignore_files.check_directories_of(&mut builder);
    }
    builder
        .threads(options.threads)
        .follow_links(true)
        .hidden(true)
        .parents(uses_ignore_files)
        .ignore(uses_ignore_files)
        .git_ignore(uses_ignore_files)
        .git_exclude(uses_ignore_files)
        .git_global(uses_ignore_files);

    let root_indexes =
        roots.iter().enumerate().map(|(index, root)| (root.path.as_path(), index)).collect();
    let shared = SharedWalkState {
        roots,
        root_indexes,
        options,
        bounds,
        has_links: AtomicBool::new(false),
        links: RwLock::default(),
        result: Mutex::default(),
    };
    builder.build_parallel().visit(&mut &shared);

    let mut result = shared.result.into_inner().unwrap_or_else(PoisonError::into_inner);
    result.problems.extend(ignore_files.take_problems());
    result
}

/// State that is shared by the threads of a search.
struct SharedWalkState<'a> {
    roots: &'a [SearchRoot],
    /// The indexes of the roots by their paths.
    root_indexes: HashMap<&'a Path, usize>,
    options: &'a Options<'a>,
    bounds: SearchBounds<'a>,
    /// Whether `links` is not empty. Avoids locking it if there are no symlinks.
    has_links: AtomicBool,
    /// The symlinks to directories, with their targets. A symlink is added before any entry behind
    /// it is visited.
    links: RwLock<HashMap<PathBuf, PathBuf>>,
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

/// The directory of the last entry. Entries of one directory are usually consecutive.
struct VisitedDirectory {
    path: PathBuf,
    /// Its path [for the globs](Config::for_globs) of the configuration.
    glob_path: PathBuf,
    config: Arc<Config>,
}

impl VisitedDirectory {
    /// Finds the configuration for the directory of the entry at `path`, which is below `root`.
    fn around(path: &Path, root: &SearchRoot, finder: &ConfigFinder) -> Self {
        let parent = path.parent().unwrap_or(path);
        let relative = parent.strip_prefix(&root.path).unwrap_or(Path::new(""));
        let absolute = root.absolute.join(relative);

        let config = finder.for_directory(&absolute);
        let glob_path = config.for_globs(&absolute).to_owned();
        Self { path: parent.to_owned(), glob_path, config }
    }

    /// Checks whether this is the directory of the entry at `path`.
    ///
    /// Compares bytes, because comparing the components of paths would dominate the time of a
    /// search.
    fn is_parent_of(&self, path: &Path) -> bool {
        let directory = self.path.as_os_str().as_encoded_bytes();
        let relative = path.as_os_str().as_encoded_bytes().strip_prefix(directory);
        let Some([b'/', name @ ..]) = relative else { return false };
        !name.is_empty() && memchr(b'/', name).is_none()
    }

    /// Checks whether the configuration excludes the entry with this name.
    fn excludes(&self, name: &OsStr) -> bool {
        !self.config.settings.exclude.is_empty()
            && self.config.excludes_entry(&self.glob_path.join(name))
    }

    /// Checks whether the configuration includes the file with this name.
    fn includes(&self, name: &OsStr) -> bool {
        self.config.takes(&self.glob_path.join(name))
    }
}

/// Merges the result of a thread into the shared result when the thread is done.
impl Drop for WalkThread<'_, '_> {
    fn drop(&mut self) {
        let mut merged = self.shared.result.lock().unwrap_or_else(PoisonError::into_inner);
        let from_thread = mem::take(&mut self.result);
        merged.files.extend(from_thread.files);
        merged.problems.extend(from_thread.problems);
        merged.outside.extend(from_thread.outside);
        merged.excluded |= from_thread.excluded;
    }
}

impl ParallelVisitor for WalkThread<'_, '_> {
    fn visit(&mut self, entry: Result<DirEntry, ignore::Error>) -> WalkState {
        match entry {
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
        if uses_exclude && self.directory_of(root, entry.path()).excludes(name) {
            self.result.excluded = true;
            return WalkState::Skip;
        }

        if kind.is_dir() {
            if entry.path_is_symlink() {
                self.add_directory_link(entry.path());
            }
        } else if let Some(file_type) = self.source_type(root, entry.path()) {
            if kind.is_file() {
                self.add_file(root, entry, file_type);
            } else {
                self.add_problem(entry.path(), ProblemKind::NotRegular);
            }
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
        if directory.includes(name) { Some(FileType::of(path)) } else { None }
    }

    /// Records a source, or why it is skipped.
    fn add_file(&mut self, root: usize, entry: &DirEntry, file_type: FileType) {
        let symlinked = match self.resolve_symlink(entry) {
            Ok(symlinked) => symlinked,
            Err(error) => return self.add_problem(entry.path(), ProblemKind::Unreadable(error)),
        };

        let path = without_leading_dot(entry.path());

        // A source that a symlink leads to outside of the root is skipped, unless `may_leave` allows it.
        if let Some(SymlinkedFile { link, target }) = &symlinked
            && !target.starts_with(&self.shared.roots[root].canonical)
            && !(self.shared.bounds.may_leave)(&path, file_type)
        {
            let link = link.clone();
            let target = target.clone();
            if entry.path_is_symlink() {
                let root = self.shared.roots[root].path.clone();
                let kind = ProblemKind::OutsideRoot { root, target, first: None, more: 0 };
                self.result.problems.push(Problem { path, kind });
            } else {
                // All sources behind a symlink to a directory are combined into one problem later.
                self.result.outside.push(OutsideFile { link, target, file: path, root });
            }
            return;
        }

        let config = Arc::clone(&self.directory_of(root, entry.path()).config);
        let target = symlinked.map(|symlinked| symlinked.target);
        self.result.files.push(FoundFile { path, file_type, config, root, target });
    }

    fn add_problem(&mut self, path: &Path, kind: ProblemKind) {
        self.result.problems.push(Problem { path: without_leading_dot(path), kind });
    }

    /// Resolves the nearest symlink in the path of `entry`. Returns `None` if there is none.
    fn resolve_symlink(&self, entry: &DirEntry) -> io::Result<Option<SymlinkedFile>> {
        let path = entry.path();
        if entry.path_is_symlink() {
            return Ok(Some(SymlinkedFile {
                link: path.to_owned(),
                target: fs::canonicalize(path)?,
            }));
        }
        if !self.shared.has_links.load(Ordering::Acquire) {
            return Ok(None);
        }

        let links = self.shared.links.read().unwrap_or_else(PoisonError::into_inner);
        for link in path.ancestors().skip(1).take(entry.depth()) {
            if let Some(target) = links.get(link)
                && let Ok(relative) = path.strip_prefix(link)
            {
                return Ok(Some(SymlinkedFile {
                    link: link.to_owned(),
                    target: target.join(relative),
                }));
            }
        }
        Ok(None)
    }

    /// Records the target of the symlink at `path`.
    fn add_directory_link(&mut self, path: &Path) {
        match fs::canonicalize(path) {
            Ok(target) => {
                let mut links = self.shared.links.write().unwrap_or_else(PoisonError::into_inner);
                links.insert(path.to_owned(), target);
                self.shared.has_links.store(true, Ordering::Release);
            }
            Err(error) => self.add_problem(path, ProblemKind::Unreadable(error)),
        }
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

        let Ok(metadata) = fs::symlink_metadata(&path) else {
            // It was removed during the search.
            return;
        };
        if !metadata.is_symlink() {
            self.add_problem(&path, ProblemKind::Unreadable(error));
            return;
        }

        // The entry is a symlink that cannot be followed. That only matters if it would be a source.
        let root = match depth {
            Some(depth) => self.root_of(&path, depth),
            None => 0,
        };
        let directory = self.directory_of(root, &path);
        let is_excluded = path.file_name().is_some_and(|name| directory.excludes(name));
        if !is_excluded && self.source_type(root, &path).is_some() {
            self.add_problem(&path, ProblemKind::of_broken_symlink(error));
        }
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
    match path.strip_prefix(".") {
        Ok(relative) if !relative.as_os_str().is_empty() => relative.to_owned(),
        _ => path.to_owned(),
    }
}
