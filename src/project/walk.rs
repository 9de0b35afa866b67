//! Parallel search of directories for sources, with excluded files and symlinks. Named files,
//! duplicates and sorting are handled by [`super::discover`].

use super::discover::{LeavesOut, MayLeave, Options, selected_type};
use super::discovery_error::{Problem, ProblemKind};
use super::ignore_files::IgnoreFiles;
use crate::config::Config;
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
pub(super) struct Root {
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
pub(super) struct Harvest {
    pub(super) files: Vec<FoundFile>,
    pub(super) problems: Vec<Problem>,
    /// Sources in directories outside of the root that a symlink refers to.
    pub(super) outside: Vec<Outside>,
    /// Whether the configuration excluded anything.
    pub(super) excluded: bool,
}

/// A source in a directory outside of the root that a symlink refers to.
pub(super) struct Outside {
    pub(super) link: PathBuf,
    pub(super) target: PathBuf,
    pub(super) file: PathBuf,
    pub(super) root: usize,
}

/// Searches all `roots`.
pub(super) fn walk(roots: &[Root], options: &Options<'_>, may_leave: MayLeave<'_>) -> Harvest {
    let heed = options.leaves_out == LeavesOut::IgnoredAndExcluded;
    let ignore_files = IgnoreFiles::default();
    let mut walked =
        roots.iter().filter(|root| !heed || ignore_files.allow(&root.path, &root.absolute));
    let Some(first) = walked.next() else {
        return Harvest { problems: ignore_files.problems(), ..Harvest::default() };
    };
    let mut builder = WalkBuilder::new(&first.path);
    for root in walked {
        builder.add(&root.path);
    }
    if heed {
        ignore_files.watch(&mut builder);
    }
    builder
        .threads(options.threads)
        .follow_links(true)
        .hidden(true)
        .parents(heed)
        .ignore(heed)
        .git_ignore(heed)
        .git_exclude(heed)
        .git_global(heed);
    let by_path =
        roots.iter().enumerate().map(|(index, root)| (root.path.as_path(), index)).collect();
    let shared = Shared {
        roots,
        by_path,
        options,
        may_leave,
        followed: AtomicBool::new(false),
        links: RwLock::default(),
        harvest: Mutex::default(),
    };
    builder.build_parallel().visit(&mut &shared);
    let mut harvest = shared.harvest.into_inner().unwrap_or_else(PoisonError::into_inner);
    harvest.problems.extend(ignore_files.problems());
    harvest
}

/// State that is shared by the threads of a search.
struct Shared<'a> {
    roots: &'a [Root],
    by_path: HashMap<&'a Path, usize>,
    options: &'a Options<'a>,
    may_leave: MayLeave<'a>,
    /// Whether `links` is not empty. Avoids locking it if there are no symlinks.
    followed: AtomicBool,
    /// The symlinks to directories, with their targets. A symlink is added before any entry behind
    /// it is visited.
    links: RwLock<HashMap<PathBuf, PathBuf>>,
    harvest: Mutex<Harvest>,
}

impl<'s, 'a: 's> ParallelVisitorBuilder<'s> for &'s Shared<'a> {
    fn build(&mut self) -> Box<dyn ParallelVisitor + 's> {
        Box::new(Visitor { shared: self, here: None, harvest: Harvest::default() })
    }
}

/// One thread of a search.
struct Visitor<'s, 'a> {
    shared: &'s Shared<'a>,
    here: Option<Here>,
    harvest: Harvest,
}

/// The directory of the last entry. Entries of one directory are usually consecutive.
struct Here {
    path: PathBuf,
    /// Its path [for the globs](Config::for_globs) of the configuration.
    below: PathBuf,
    config: Arc<Config>,
}

impl Here {
    /// Checks whether it is the directory of the entry at `path`.
    ///
    /// Compares bytes, because comparing the components of paths would dominate the time of a
    /// search.
    fn holds(&self, path: &Path) -> bool {
        let here = self.path.as_os_str().as_encoded_bytes();
        let below = path.as_os_str().as_encoded_bytes().strip_prefix(here);
        let Some([b'/', name @ ..]) = below else { return false };
        !name.is_empty() && memchr(b'/', name).is_none()
    }

    /// Checks whether the configuration excludes the entry with this name.
    fn excludes(&self, name: &OsStr) -> bool {
        !self.config.settings.exclude.is_empty()
            && self.config.excludes_entry(&self.below.join(name))
    }

    /// Checks whether the configuration includes the file with this name.
    fn takes(&self, name: &OsStr) -> bool {
        self.config.takes(&self.below.join(name))
    }
}

impl Drop for Visitor<'_, '_> {
    fn drop(&mut self) {
        let mut all = self.shared.harvest.lock().unwrap_or_else(PoisonError::into_inner);
        let mine = mem::take(&mut self.harvest);
        all.files.extend(mine.files);
        all.problems.extend(mine.problems);
        all.outside.extend(mine.outside);
        all.excluded |= mine.excluded;
    }
}

impl ParallelVisitor for Visitor<'_, '_> {
    fn visit(&mut self, entry: Result<DirEntry, ignore::Error>) -> WalkState {
        match entry {
            Ok(entry) if entry.depth() == 0 => WalkState::Continue,
            Ok(entry) => self.entry(&entry),
            Err(error) => {
                self.failure(error);
                WalkState::Continue
            }
        }
    }
}

impl Visitor<'_, '_> {
    fn entry(&mut self, entry: &DirEntry) -> WalkState {
        let Some(kind) = entry.file_type() else { return WalkState::Continue };
        let root = self.root_of(entry.path(), entry.depth());
        let whole = self.shared.options.leaves_out == LeavesOut::Nothing;
        let name = file_name(entry.path()).unwrap_or_default();
        if !whole && self.here(root, entry.path()).excludes(name) {
            self.harvest.excluded = true;
            return WalkState::Skip;
        }
        if kind.is_dir() {
            if entry.path_is_symlink() {
                self.follow(entry.path());
            }
            return WalkState::Continue;
        }
        if let Some(file_type) = self.file_type(root, entry.path()) {
            if kind.is_file() {
                self.take(root, entry, file_type);
            } else {
                let path = shown(entry.path());
                self.harvest.problems.push(Problem { path, kind: ProblemKind::NotRegular });
            }
        }
        WalkState::Continue
    }

    /// Returns the type of the file at `path`, or `None` if it is not a source.
    fn file_type(&mut self, root: usize, path: &Path) -> Option<FileType> {
        let here = self.here(root, path);
        let known = selected_type(path, &here.config);
        let is_included = || path.file_name().is_some_and(|name| here.takes(name));
        known.or_else(|| is_included().then(|| FileType::of(path)))
    }

    fn take(&mut self, root: usize, entry: &DirEntry, file_type: FileType) {
        let target = match self.target(entry) {
            Ok(target) => target,
            Err(error) => {
                let kind = ProblemKind::Unreadable(error);
                self.harvest.problems.push(Problem { path: shown(entry.path()), kind });
                return;
            }
        };
        let place = &self.shared.roots[root];
        let path = shown(entry.path());
        if let Some((link, target)) = &target
            && !target.starts_with(&place.canonical)
            && !(self.shared.may_leave)(&path, file_type)
        {
            let link = link.clone();
            let target = target.clone();
            if entry.path_is_symlink() {
                let root = place.path.clone();
                let kind = ProblemKind::OutsideRoot { root, target, first: None, more: 0 };
                self.harvest.problems.push(Problem { path, kind });
            } else {
                self.harvest.outside.push(Outside { link, target, file: path, root });
            }
            return;
        }
        let config = Arc::clone(&self.here(root, entry.path()).config);
        let target = target.map(|(_, target)| target);
        self.harvest.files.push(FoundFile { path, file_type, config, root, target });
    }

    /// Returns the nearest symlink in the path of `entry`, which may be `entry` itself, and the
    /// path of `entry` without symlinks. Returns `None` if there is no symlink.
    fn target(&self, entry: &DirEntry) -> io::Result<Option<(PathBuf, PathBuf)>> {
        let path = entry.path();
        if entry.path_is_symlink() {
            return Ok(Some((path.to_owned(), fs::canonicalize(path)?)));
        }
        if !self.shared.followed.load(Ordering::Acquire) {
            return Ok(None);
        }
        let links = self.shared.links.read().unwrap_or_else(PoisonError::into_inner);
        Ok(path.ancestors().skip(1).take(entry.depth()).find_map(|above| {
            let target = links.get(above)?;
            Some((above.to_owned(), target.join(path.strip_prefix(above).ok()?)))
        }))
    }

    /// Records the target of the symlink at `path`.
    fn follow(&mut self, path: &Path) {
        match fs::canonicalize(path) {
            Ok(target) => {
                let mut links = self.shared.links.write().unwrap_or_else(PoisonError::into_inner);
                links.insert(path.to_owned(), target);
                self.shared.followed.store(true, Ordering::Release);
            }
            Err(error) => {
                let kind = ProblemKind::Unreadable(error);
                self.harvest.problems.push(Problem { path: shown(path), kind });
            }
        }
    }

    /// Reports an error of the search. Cycles of symlinks, invalid lines in ignore files, and
    /// dangling symlinks without the name of a source are ignored.
    fn failure(&mut self, error: ignore::Error) {
        let depth = error.depth();
        let Some((path, error)) = io_failure(error) else { return };
        let problem = |kind| Problem { path: shown(&path), kind };
        if depth == Some(0) || self.shared.by_path.contains_key(path.as_path()) {
            self.harvest.problems.push(problem(ProblemKind::RootUnreadable(error)));
            return;
        }
        let Ok(metadata) = fs::symlink_metadata(&path) else {
            // It was removed during the search.
            return;
        };
        if !metadata.is_symlink() {
            self.harvest.problems.push(problem(ProblemKind::Unreadable(error)));
            return;
        }
        let root = match depth {
            Some(depth) => self.root_of(&path, depth),
            None => 0,
        };
        let here = self.here(root, &path);
        let excluded = path.file_name().is_some_and(|name| here.excludes(name));
        if !excluded && self.file_type(root, &path).is_some() {
            let kind = match error.kind() {
                io::ErrorKind::PermissionDenied => ProblemKind::Unreadable(error),
                _ => ProblemKind::Dangling,
            };
            self.harvest.problems.push(problem(kind));
        }
    }

    /// Returns the index of the root that contains the entry at `path`, `depth` levels below it.
    fn root_of(&self, path: &Path, depth: usize) -> usize {
        if self.shared.roots.len() == 1 {
            return 0;
        }
        let root = path.ancestors().nth(depth).and_then(|path| self.shared.by_path.get(path));
        root.copied().unwrap_or_default()
    }

    /// Returns the directory of the entry at `path`.
    fn here(&mut self, root: usize, path: &Path) -> &Here {
        let known = self.here.take().filter(|here| here.holds(path));
        let here = known.unwrap_or_else(|| {
            let parent = path.parent().unwrap_or(path);
            let root = &self.shared.roots[root];
            let below = parent.strip_prefix(&root.path).unwrap_or(Path::new(""));
            let absolute = root.absolute.join(below);
            let config = self.shared.options.finder.for_directory(&absolute);
            let below = config.for_globs(&absolute).to_owned();
            Here { path: parent.to_owned(), below, config }
        });
        self.here.insert(here)
    }
}

/// Returns the path and the error if it is an I/O error. The `ignore` crate can nest both in any
/// order.
fn io_failure(mut error: ignore::Error) -> Option<(PathBuf, io::Error)> {
    let mut place = None;
    loop {
        error = match error {
            ignore::Error::Io(error) => return Some((place?, error)),
            ignore::Error::WithPath { path, err } => {
                place = Some(path);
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
pub(super) fn shown(path: &Path) -> PathBuf {
    if !path.as_os_str().as_encoded_bytes().starts_with(b".") {
        return path.to_owned();
    }
    match path.strip_prefix(".") {
        Ok(below) if !below.as_os_str().is_empty() => below.to_owned(),
        _ => path.to_owned(),
    }
}
