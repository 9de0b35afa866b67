//! Finding files: [`discover`] returns a sorted list of the files that the paths on a command line
//! refer to, with their types and configurations, and a list of problems. The files are not
//! read.

pub use crate::path::by_path;

use super::duplicates::{ResolvedFile, deduplicate};
use super::error::{Problem, ProblemKind};
use super::walk::{FoundFile, OutsideFile, Root, walk};
use crate::config::{Config, ConfigFinder};
use crate::languages::{FileType, is_template, needs_content};
use crate::sort;
use crate::source::Source;
use std::collections::{BTreeMap, HashMap};
use std::ffi::OsStr;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

/// Files that are skipped in directories, in addition to hidden files.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LeavesOut {
    /// Those that `.gitignore`, `.ignore` and git's global excludes match, and those that the
    /// configuration excludes.
    IgnoredAndExcluded,
    /// Those that the configuration excludes.
    Excluded,
    /// None, because a source root includes all files in its directory.
    Nothing,
}

/// Options of [`discover`].
#[derive(Clone, Copy)]
pub struct Options<'a> {
    /// The number of threads; 0 uses all cores.
    pub threads: usize,
    /// The files that are skipped.
    pub leaves_out: LeavesOut,
    /// Whether `exclude` also applies to paths on the command line, and those in the directories of
    /// tools, such as `.terraform`, are skipped.
    pub force_exclude: bool,
    /// Finds configurations. After the search, it contains the errors of all configurations that
    /// apply.
    pub finder: &'a ConfigFinder,
}

/// A file that was found.
#[derive(Clone, Debug)]
pub struct FileEntry {
    /// The path, as it is shown and opened. It was a regular file when it was found.
    pub path: PathBuf,
    /// The language, determined by its name.
    pub file_type: FileType,
    /// The configuration of the file.
    pub config: Arc<Config>,
    /// The index of the first path that led to it.
    pub argument: usize,
    /// Whether that path is the file itself and not a directory.
    pub named: bool,
    /// The absolute path without symlinks, if there is a symlink between that path and the file.
    pub target: Option<PathBuf>,
    /// Whether it was also found through a symlink in another directory.
    pub is_shared: bool,
}

/// Result of [`discover`].
#[derive(Debug, Default)]
pub struct Discovered {
    /// The files, in the order of [`by_path`].
    pub files: Vec<FileEntry>,
    /// The problems, in the same order.
    pub problems: Vec<Problem>,
    /// Whether `exclude` matched anything.
    pub excluded: bool,
}

/// Returns the files that `paths` refer to. Without paths, the current directory is searched.
///
/// A file in `paths` is always included, whatever its name and even if it is ignored or excluded
/// (but see [`Options::force_exclude`]). The same applies to a directory, but not to the entries in
/// it. `-` is treated as the name of a file; commands that read standard input have to remove it
/// first. In directories, the files of all languages ([`FileType::recognize`]) and those that the
/// configuration includes are found. Skipped are hidden files, those that ignore files match
/// (git's only in a git repository), and those that the configuration excludes.
///
/// Symlinks are followed, and cycles are ignored. A file that is found by several paths is listed
/// once, with a path without symlinks if possible, then the shortest, then the first.
pub fn discover(paths: &[PathBuf], options: &Options<'_>) -> Discovered {
    discover_with(paths, options, Bounds { may_leave: &|_, _| false, is_entered: &|_| true }).0
}

/// The decisions on where a search goes.
#[derive(Clone, Copy)]
pub(crate) struct Bounds<'a> {
    /// Checks whether a file may be read through a symlink that leaves the searched directory.
    pub(crate) may_leave: &'a (dyn Fn(&Path, FileType) -> bool + Sync),
    /// Checks whether a directory below a given one is searched.
    pub(crate) is_entered: &'a (dyn Fn(&Path) -> bool + Sync),
}

/// Directories whose content a tool has downloaded or generated. Some tools refuse changes of it.
const TOOL_DIRECTORIES: [&str; 6] = [
    ".external_modules",
    ".rootform",
    ".terraform",
    ".terragrunt-cache",
    ".terragrunt-stack",
    ".terraspace-cache",
];

/// Checks whether a path is in one of the [`TOOL_DIRECTORIES`].
pub(crate) fn belongs_to_tool(path: &Path) -> bool {
    path.iter().any(|name| TOOL_DIRECTORIES.iter().any(|directory| name == *directory))
}

/// Checks whether a search skips the file at `path` although it is named like HCL: it is a template, or its
/// language is not selected and the configuration does not include the file explicitly.
pub(crate) fn is_skipped(path: &Path, config: &Config) -> bool {
    let is_included =
        || std::path::absolute(path).is_ok_and(|path| config.takes(config.for_globs(&path)));
    let is_known = FileType::recognize(path).is_some() || needs_content(path);
    is_template(path) || (is_known && selected_type(path, config).is_none() && !is_included())
}

/// Returns the type of the file at `path`, if it has a language that the configuration selects.
pub(super) fn selected_type(path: &Path, config: &Config) -> Option<FileType> {
    selected_type_with(path, config, || Some(Source::read(path).ok()?.text))
}

/// Like [`selected_type`], for a file whose text `read` returns.
pub(crate) fn selected_type_with(
    path: &Path,
    config: &Config,
    read: impl Fn() -> Option<String> + Copy,
) -> Option<FileType> {
    let file_type = match FileType::recognize(path) {
        Some(file_type) => file_type,
        // A name such as `*.job` is also used for other formats, so the content has to show a language.
        None if needs_content(path) => match FileType::HCL.with_text(read) {
            by_content if by_content == FileType::HCL => return None,
            by_content => by_content,
        },
        None => return None,
    };

    let is_selected = config.settings.languages.is_none()
        || config.settings.has_language(file_type.with_text(read).language);
    is_selected.then_some(file_type)
}

/// Like [`discover`]. Also returns the paths that were left out because they lead to the same file.
pub(crate) fn discover_with(
    paths: &[PathBuf],
    options: &Options<'_>,
    bounds: Bounds<'_>,
) -> (Discovered, Vec<FileEntry>) {
    let here = [PathBuf::from(".")];
    let paths = if paths.is_empty() { &here } else { paths };

    let mut search = Search::new(options);
    for (argument, path) in paths.iter().enumerate() {
        search.add_argument(argument, path);
    }
    search.finish(bounds)
}

/// A search that collects the given paths, and then walks the directories among them.
struct Search<'a> {
    options: &'a Options<'a>,
    /// The directories in the list of paths.
    roots: Vec<Root>,
    /// The files in the list of paths.
    named_files: Vec<ResolvedFile>,
    problems: Vec<Problem>,
    /// The canonical paths of the directories of the `named_files`.
    canonical_directories: HashMap<PathBuf, PathBuf>,
    /// Whether one of the given paths is excluded.
    excluded: bool,
}

impl<'a> Search<'a> {
    fn new(options: &'a Options<'a>) -> Self {
        Self {
            options,
            roots: Vec::new(),
            named_files: Vec::new(),
            problems: Vec::new(),
            canonical_directories: HashMap::new(),
            excluded: false,
        }
    }

    fn add_argument(&mut self, argument: usize, given: &Path) {
        let path = clean_path(given);
        if let Err(kind) = self.try_add_argument(argument, given, &path) {
            self.problems.push(Problem { path, kind });
        }
    }

    /// Records the path with the index `argument` as a root or a named file. `path` is the
    /// [cleaned](clean_path) form of `given`.
    fn try_add_argument(
        &mut self,
        argument: usize,
        given: &Path,
        path: &Path,
    ) -> Result<(), ProblemKind> {
        let (metadata, is_link) = read_metadata(given)?;
        let absolute = self.options.finder.absolute(path);

        if self.options.force_exclude && self.is_excluded(path, &absolute, &metadata) {
            self.excluded = true;
            Ok(())
        } else if metadata.is_dir() {
            self.add_root(argument, path, absolute)
        } else if metadata.is_file() {
            self.add_named_file(argument, path, &absolute, is_link)
        } else {
            Err(ProblemKind::NotRegular)
        }
    }

    /// Checks whether [`Options::force_exclude`] applies to a given path.
    fn is_excluded(&self, path: &Path, absolute: &Path, metadata: &fs::Metadata) -> bool {
        let finder = self.options.finder;
        finder.excludes(absolute)
            || belongs_to_tool(finder.relative(absolute))
            || (metadata.is_file() && is_skipped(path, &finder.for_file(path)))
    }

    fn add_root(
        &mut self,
        argument: usize,
        path: &Path,
        absolute: PathBuf,
    ) -> Result<(), ProblemKind> {
        // The walker would treat a single `-` as standard input.
        let path = if path == Path::new("-") { &absolute } else { path };

        if self.roots.iter().all(|root| root.path != path) {
            let canonical = fs::canonicalize(path).map_err(ProblemKind::RootUnreadable)?;
            self.roots.push(Root { path: path.to_owned(), absolute, canonical, argument });
        }
        Ok(())
    }

    fn add_named_file(
        &mut self,
        argument: usize,
        path: &Path,
        absolute: &Path,
        is_link: bool,
    ) -> Result<(), ProblemKind> {
        let canonical = if is_link {
            fs::canonicalize(path).map_err(ProblemKind::Unreadable)?
        } else {
            self.canonicalize_file(path).map_err(ProblemKind::Unreadable)?
        };
        let entry = FileEntry {
            path: path.to_owned(),
            file_type: FileType::of(path),
            config: self.options.finder.for_directory(absolute.parent().unwrap_or(absolute)),
            argument,
            named: true,
            target: is_link.then(|| canonical.clone()),
            is_shared: false,
        };
        self.named_files.push(ResolvedFile { entry, canonical });
        Ok(())
    }

    /// Returns the canonical path of the file at `path`, which is not a symlink. Each directory is
    /// only resolved once.
    fn canonicalize_file(&mut self, path: &Path) -> io::Result<PathBuf> {
        let parent = path.parent().unwrap_or(Path::new(""));
        let name = path.file_name().unwrap_or_default();
        if let Some(directory) = self.canonical_directories.get(parent) {
            return Ok(directory.join(name));
        }

        let parent_path = if parent.as_os_str().is_empty() { Path::new(".") } else { parent };
        let directory = fs::canonicalize(parent_path)?;
        let canonical = directory.join(name);
        self.canonical_directories.insert(parent.to_owned(), directory);
        Ok(canonical)
    }

    /// Walks the roots, and returns the result of [`discover_with`].
    fn finish(self, bounds: Bounds<'_>) -> (Discovered, Vec<FileEntry>) {
        let walked = walk(&self.roots, self.options, bounds);

        let mut problems = self.problems;
        problems.extend(walked.problems);
        problems.extend(outside_root_problems(walked.outside, &self.roots));
        sort::by(&mut problems, |a, b| by_path(&a.path, &b.path));
        // Nested roots report the same problem twice.
        problems.dedup_by(|a, b| {
            a.path == b.path && std::mem::discriminant(&a.kind) == std::mem::discriminant(&b.kind)
        });

        // A single directory without symlinks contains each file once, so no canonical paths are needed.
        let may_have_duplicates = !self.named_files.is_empty()
            || self.roots.len() != 1
            || walked.files.iter().any(|file| file.target.is_some());
        let mut duplicates = Vec::new();
        let mut files: Vec<FileEntry> = if may_have_duplicates {
            let found = walked.files.into_iter().map(|found| {
                let canonical = canonical_path(&found, &self.roots);
                ResolvedFile { entry: into_entry(found, &self.roots), canonical }
            });
            deduplicate(self.named_files.into_iter().chain(found), &mut duplicates)
        } else {
            walked.files.into_iter().map(|found| into_entry(found, &self.roots)).collect()
        };

        sort::by(&mut files, |a, b| by_path(&a.path, &b.path));
        sort::by(&mut duplicates, |a, b| by_path(&a.path, &b.path));
        (Discovered { files, problems, excluded: walked.excluded || self.excluded }, duplicates)
    }
}

/// Returns the metadata of the target of `path`, and whether `path` itself is a symlink.
fn read_metadata(path: &Path) -> Result<(fs::Metadata, bool), ProblemKind> {
    let mut metadata = fs::symlink_metadata(path).map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => ProblemKind::NotFound,
        _ => ProblemKind::Unreadable(error),
    })?;
    let is_link = metadata.is_symlink();
    if is_link {
        metadata = fs::metadata(path).map_err(|error| match error.kind() {
            io::ErrorKind::PermissionDenied => ProblemKind::Unreadable(error),
            _ => ProblemKind::Dangling,
        })?;
    }
    Ok((metadata, is_link))
}

fn into_entry(found: FoundFile, roots: &[Root]) -> FileEntry {
    let FoundFile { path, file_type, config, root, target } = found;
    let argument = roots[root].argument;
    FileEntry { path, file_type, config, argument, named: false, target, is_shared: false }
}

/// Returns the canonical path of a file without accessing the file system.
fn canonical_path(found: &FoundFile, roots: &[Root]) -> PathBuf {
    if let Some(target) = &found.target {
        return target.clone();
    }
    let root = &roots[found.root];
    let relative = found.path.strip_prefix(&root.path).unwrap_or(&found.path);
    root.canonical.join(relative)
}

/// Returns a problem for each symlink to a directory outside of its root that contains sources.
fn outside_root_problems(files: Vec<OutsideFile>, roots: &[Root]) -> Vec<Problem> {
    let mut by_link: BTreeMap<PathBuf, Vec<OutsideFile>> = BTreeMap::new();
    for file in files {
        by_link.entry(file.link.clone()).or_default().push(file);
    }

    let problem = |(link, files): (PathBuf, Vec<OutsideFile>)| {
        let more = files.len() - 1;
        let first = files.into_iter().min_by(|a, b| by_path(&a.file, &b.file))?;

        // If `link/a/main.tf` resolves to `/other/a/main.tf`, removing two components gives `/other`.
        let depth = first.file.strip_prefix(clean_path(&link)).ok()?.components().count();
        let target = first.target.ancestors().nth(depth)?.to_owned();

        let root = roots[first.root].path.clone();
        let kind = ProblemKind::OutsideRoot { root, target, first: Some(first.file), more };
        Some(Problem { path: clean_path(&link), kind })
    };
    by_link.into_iter().filter_map(problem).collect()
}

/// Returns `path` for display, without `.` components and repeated slashes; `.` if nothing remains.
/// `..` is kept, because it cannot be resolved by name after a symlink.
fn clean_path(path: &Path) -> PathBuf {
    let parts = path.components().filter(|part| !matches!(part, Component::CurDir));
    let path: PathBuf = parts.collect();
    if path.as_os_str() == OsStr::new("") { PathBuf::from(".") } else { path }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_of_a_directory_are_adjacent() {
        let mut paths = ["a.rf", "a-b/x", "a/y", "a/b/x", "/a", "a/b.rf", "a"].map(Path::new);
        sort::by(&mut paths, |a, b| by_path(a, b));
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

    #[test]
    fn paths_are_shown_without_redundant_parts() {
        let shown = |path: &str| {
            clean_path(Path::new(path))
                .display()
                .to_string()
                .replace(std::path::MAIN_SEPARATOR, "/")
        };
        assert_eq!(shown("./a//b/./c/"), "a/b/c");
        assert_eq!(shown("../a/../b"), "../a/../b");
        assert_eq!(shown("./"), ".");
        assert_eq!(shown("/a/."), "/a");
    }
}
