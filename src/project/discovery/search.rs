//! The steps of [`discover`](super::discover::discover): the given paths are sorted into files and directories, the
//! directories are walked, and the results are merged.

use super::discover::{Discovered, FileEntry, Options, SearchBounds};
use super::duplicates::{ResolvedFile, deduplicate};
use super::error::{Problem, ProblemKind};
use super::left_out::{PathFilter, UncheckedReason};
use super::walk::{FoundFile, OutsideFile, SearchRoot, walk};
use crate::source::file_types::FileType;
use crate::source::path::by_path;
use std::collections::{BTreeMap, HashMap};
use std::path::{Component, Path, PathBuf};
use std::{fs, io, mem};

/// A search that collects the given paths, and then walks the directories among them.
pub(super) struct FileSearch<'a> {
    options: &'a Options<'a>,
    /// The directories in the list of paths.
    roots: Vec<SearchRoot>,
    /// The files in the list of paths.
    named_files: Vec<ResolvedFile>,
    problems: Vec<Problem>,
    /// The canonical paths of the directories of the `named_files`.
    canonical_directories: HashMap<PathBuf, PathBuf>,
    /// The reason for each of the given paths that is left out.
    left_out: Vec<UncheckedReason>,
}

/// An existing path in the list of paths.
struct PathArgument<'a> {
    /// Its position in the list.
    index: usize,
    /// The path as it is shown.
    path: &'a Path,
    absolute: PathBuf,
    is_symlink: bool,
}

impl<'a> FileSearch<'a> {
    pub(super) fn new(options: &'a Options<'a>) -> Self {
        Self {
            options,
            roots: Vec::new(),
            named_files: Vec::new(),
            problems: Vec::new(),
            canonical_directories: HashMap::new(),
            left_out: Vec::new(),
        }
    }

    /// Records the path with this `index` as a root, a named file or a problem.
    pub(super) fn add_argument(&mut self, index: usize, given: &Path) {
        let path = clean_path(given);
        if let Err(kind) = self.try_add_argument(index, given, &path) {
            self.problems.push(Problem { path, kind });
        }
    }

    /// Walks the roots, and merges their files with the named files.
    pub(super) fn finish(self, bounds: SearchBounds<'_>) -> Discovered {
        let Self { options, roots, named_files, mut problems, left_out, .. } = self;
        let walked = walk(&roots, options, bounds);

        problems.extend(walked.problems);
        problems.extend(outside_root_problems(walked.outside, &roots));
        problems.sort_by(|a, b| by_path(&a.path, &b.path));

        // Nested roots report the same problem twice.
        problems.dedup_by(|a, b| {
            a.path == b.path && mem::discriminant(&a.kind) == mem::discriminant(&b.kind)
        });

        // A single directory without symlinks contains each file once, so no canonical paths are needed.
        let may_have_duplicates = !named_files.is_empty()
            || roots.len() != 1
            || walked.files.iter().any(|file| file.target.is_some());

        let mut duplicates = Vec::new();
        let mut files: Vec<FileEntry> = if may_have_duplicates {
            let walked_files = walked.files.into_iter().map(|file| resolve(file, &roots));
            deduplicate(named_files.into_iter().chain(walked_files), &mut duplicates)
        } else {
            walked.files.into_iter().map(|file| into_entry(file, &roots)).collect()
        };

        files.sort_by(|a, b| by_path(&a.path, &b.path));
        duplicates.sort_by(|a, b| by_path(&a.path, &b.path));
        // A hidden directory or file is checked if it is one of the given paths.
        let mut hidden = walked.hidden;
        hidden.retain(|hidden| {
            roots.iter().all(|root| root.path != hidden.path)
                && files.binary_search_by(|file| by_path(&file.path, &hidden.path)).is_err()
        });
        hidden.sort();
        hidden.dedup();

        let mut skip_reasons = walked.skip_reasons;
        skip_reasons.extend(left_out.into_iter().map(|reason| match reason {
            UncheckedReason::DisabledLanguage => reason,
            _ => UncheckedReason::Excluded,
        }));

        Discovered { files, problems, duplicates, hidden, skip_reasons }
    }

    /// Records a path as a root or a named file. `path` is the [cleaned](clean_path) form of `given`.
    fn try_add_argument(
        &mut self,
        index: usize,
        given: &Path,
        path: &Path,
    ) -> Result<(), ProblemKind> {
        let mut metadata = symlink_metadata(given)?;
        let is_symlink = metadata.is_symlink();
        if is_symlink {
            metadata = fs::metadata(given).map_err(ProblemKind::of_broken_symlink)?;
        }

        let absolute = self.options.finder.absolute(path);
        let argument = PathArgument { index, path, absolute, is_symlink };

        if self.options.force_exclude
            && let Some(reason) =
                PathFilter::here(self.options.finder).why_left_out(&argument.absolute)
        {
            self.left_out.push(reason);
            Ok(())
        } else if metadata.is_dir() {
            self.add_root(argument)
        } else if metadata.is_file() {
            self.add_named_file(&argument)
        } else {
            Err(ProblemKind::NotRegular)
        }
    }

    fn add_root(&mut self, argument: PathArgument<'_>) -> Result<(), ProblemKind> {
        let PathArgument { index, path, absolute, .. } = argument;

        // The walker would treat a single `-` as standard input.
        let path = if path == Path::new("-") { &absolute } else { path };
        if self.roots.iter().any(|root| root.path == path) {
            return Ok(());
        }

        let canonical = fs::canonicalize(path).map_err(ProblemKind::RootUnreadable)?;
        self.roots.push(SearchRoot { path: path.to_owned(), absolute, canonical, argument: index });
        Ok(())
    }

    fn add_named_file(&mut self, argument: &PathArgument<'_>) -> Result<(), ProblemKind> {
        let PathArgument { index, path, ref absolute, is_symlink } = *argument;

        let canonical =
            if is_symlink { fs::canonicalize(path) } else { self.canonicalize_file(path) };
        let canonical = canonical.map_err(ProblemKind::Unreadable)?;

        let entry = FileEntry {
            path: path.to_owned(),
            file_type: FileType::of(path),
            config: self.options.finder.for_directory(absolute.parent().unwrap_or(absolute)),
            argument: index,
            named: true,
            target: if is_symlink { Some(canonical.clone()) } else { None },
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

        let parent_path = if parent.is_empty() { Path::new(".") } else { parent };
        let directory = fs::canonicalize(parent_path)?;
        let canonical = directory.join(name);
        self.canonical_directories.insert(parent.to_owned(), directory);
        Ok(canonical)
    }
}

/// Returns the metadata of a given path, without following a symlink.
fn symlink_metadata(path: &Path) -> Result<fs::Metadata, ProblemKind> {
    fs::symlink_metadata(path).map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => ProblemKind::NotFound,
        _ => ProblemKind::Unreadable(error),
    })
}

/// Adds the canonical path to a file, without accessing the file system.
fn resolve(file: FoundFile, roots: &[SearchRoot]) -> ResolvedFile {
    let canonical = if let Some(target) = &file.target {
        target.clone()
    } else {
        let root = &roots[file.root];
        let relative = file.path.trim_prefix(&root.path);
        root.canonical.join(relative)
    };
    ResolvedFile { entry: into_entry(file, roots), canonical }
}

fn into_entry(file: FoundFile, roots: &[SearchRoot]) -> FileEntry {
    let FoundFile { path, file_type, config, root, target } = file;
    let argument = roots[root].argument;
    FileEntry { path, file_type, config, argument, named: false, target, is_shared: false }
}

/// Returns a problem for each symlink to a directory outside of its root that contains sources.
fn outside_root_problems(files: Vec<OutsideFile>, roots: &[SearchRoot]) -> Vec<Problem> {
    let mut by_link: BTreeMap<PathBuf, Vec<OutsideFile>> = BTreeMap::new();
    for file in files {
        by_link.entry(file.link.clone()).or_default().push(file);
    }

    by_link
        .into_iter()
        .filter_map(|(link, files)| outside_root_problem(&link, files, roots))
        .collect()
}

/// Combines the `files` behind one `link` into a problem.
fn outside_root_problem(
    link: &Path,
    files: Vec<OutsideFile>,
    roots: &[SearchRoot],
) -> Option<Problem> {
    let link = clean_path(link);
    let more = files.len() - 1;
    let first = files.into_iter().min_by(|a, b| by_path(&a.file, &b.file))?;

    // If `link/a/main.tf` resolves to `/other/a/main.tf`, removing two components gives `/other`.
    let depth = first.file.strip_prefix(&link).ok()?.components().count();
    let target = first.target.ancestors().nth(depth)?.to_owned();

    let root = roots[first.root].path.clone();
    let kind = ProblemKind::OutsideRoot { root, target, first: Some(first.file.into()), more };
    Some(Problem { path: link, kind })
}

/// Returns `path` for display, without `.` components and repeated slashes; `.` if nothing remains.
/// `..` is kept, because it cannot be resolved by name after a symlink.
fn clean_path(path: &Path) -> PathBuf {
    let path: PathBuf = path.components().filter(|part| *part != Component::CurDir).collect();
    if path.is_empty() { PathBuf::from(".") } else { path }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::MAIN_SEPARATOR;

    fn shown(path: &str) -> String {
        clean_path(Path::new(path)).display().to_string().replace(MAIN_SEPARATOR, "/")
    }

    #[test]
    fn paths_are_shown_without_redundant_parts() {
        assert_eq!(shown("./a//b/./c/"), "a/b/c");
        assert_eq!(shown("../a/../b"), "../a/../b");
        assert_eq!(shown("./"), ".");
        assert_eq!(shown("/a/."), "/a");
    }
}
