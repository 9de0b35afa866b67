//! Gives the paths from the user the spelling that the rest of a run uses.
//!
//! Files are identified by their paths, which start at the current directory. But a user can reach the same file
//! through a symlink, as `$PWD` does below `/tmp` on macOS, or with another letter case.
//!
//! Symlinks inside of the project are kept, since a file has the settings of the place in which the user sees it.

use crate::source::is_repository_root;
use crate::source::path::{absolute, current_directory, file_name};
use foldhash::HashMap;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Component, Path, PathBuf};

/// Corrects the paths of one run.
pub(crate) struct PathSpeller {
    current: PathBuf,
    /// The root of the repository around the current directory, or else that directory.
    project: PathBuf,
    /// The names in each directory that ignores the letter case and was read so far.
    listings: HashMap<PathBuf, Vec<OsString>>,
}

impl PathSpeller {
    pub(crate) fn new() -> Self {
        let current = current_directory();
        let repository = current.ancestors().find(|directory| is_repository_root(directory));
        let project = repository.unwrap_or(&current).to_owned();
        Self { current, project, listings: HashMap::default() }
    }

    /// Returns `path` as the project spells it. Most paths stay as they are.
    pub(crate) fn correct(&mut self, path: &Path) -> PathBuf {
        let path = self.in_real_case(path);
        self.through_project(&path).unwrap_or(path)
    }

    /// Like [`Self::correct`], for a configuration whose patterns have to match the files at `paths`.
    pub(crate) fn correct_config(&mut self, config: &Path, paths: &[PathBuf]) -> PathBuf {
        let config = self.correct(config);
        let written = absolute(&self.current, &config);
        let (Some(directory), Some(name)) = (written.parent(), written.file_name()) else {
            return config;
        };

        let mut searched: Vec<_> = paths.iter().map(|path| absolute(&self.current, path)).collect();
        searched.push(self.current.clone());
        match searched.iter().find_map(|path| spelled_like(directory, path)) {
            Some(same_directory) if same_directory != directory => same_directory.join(name),
            _ => config,
        }
    }

    /// Returns the path in the project, if `path` enters it through a symlink from outside.
    fn through_project(&self, path: &Path) -> Option<PathBuf> {
        let path = absolute(&self.current, path);
        if path.starts_with(&self.project) {
            return None;
        }

        let real_project = fs::canonicalize(&self.project).ok()?;
        let directories: Vec<_> = path.ancestors().filter(|ancestor| ancestor.is_dir()).collect();
        directories.into_iter().rev().find_map(|directory| {
            let real_directory = fs::canonicalize(directory).ok()?;
            let entrance = self.project.join(real_directory.strip_prefix(&real_project).ok()?);
            Some(absolute(&entrance, path.strip_prefix(directory).ok()?))
        })
    }

    /// Returns `path` with the letter case that its names have on the disk.
    fn in_real_case(&mut self, path: &Path) -> PathBuf {
        let mut corrected = PathBuf::new();
        let mut is_changed = false;
        for component in path.components() {
            corrected.push(component);
            if let Component::Normal(name) = component
                && let Some(real_name) = self.real_name(&corrected, name)
            {
                corrected.set_file_name(real_name);
                is_changed = true;
            }
        }
        if is_changed { corrected } else { path.to_owned() }
    }

    /// Returns the name of the entry at `path`, if the file system accepts another `name` for it.
    fn real_name(&mut self, path: &Path, name: &OsStr) -> Option<OsString> {
        if !may_ignore_case(path) {
            return None;
        }

        let directory = self.current.join(path.parent()?);
        let names = self.listings.entry(directory).or_insert_with_key(|directory| {
            let entries = fs::read_dir(directory).into_iter().flatten().flatten();
            entries.map(|entry| entry.file_name()).collect()
        });
        find_other_case(name, names.iter()).cloned()
    }
}

/// Returns `directory` as the absolute `path` would spell it, if one of the two contains the other.
pub(crate) fn spelled_like(directory: &Path, path: &Path) -> Option<PathBuf> {
    let real_directory = fs::canonicalize(directory).ok()?;
    if let Some(below) = fs::canonicalize(path)
        .ok()
        .and_then(|real_path| Some(absolute(path, real_directory.strip_prefix(real_path).ok()?)))
    {
        return Some(below);
    }

    let is_directory =
        |ancestor: &&Path| fs::canonicalize(ancestor).is_ok_and(|real| real == real_directory);
    path.ancestors().find(is_directory).map(Path::to_owned)
}

/// Checks whether the entry at `path` is also found in another letter case. This is cheaper than reading its directory.
pub(crate) fn may_ignore_case(path: &Path) -> bool {
    let Some(name) = file_name(path).and_then(OsStr::to_str) else { return false };
    let conversions =
        [str::to_ascii_uppercase, str::to_ascii_lowercase, str::to_uppercase, str::to_lowercase];
    let other_name = conversions.iter().map(|convert| convert(name)).find(|other| other != name);
    other_name.is_some_and(|other| fs::symlink_metadata(path.with_file_name(other)).is_ok())
}

/// Returns the one of `names` that differs from `name` only in letter case, unless `name` itself is among them.
pub(crate) fn find_other_case<'n>(
    name: &OsStr,
    mut names: impl Iterator<Item = &'n OsString> + Clone,
) -> Option<&'n OsString> {
    if names.clone().any(|other| other == name) {
        return None;
    }
    names.find(|other| is_same_ignoring_case(other, name))
}

pub(crate) fn is_same_ignoring_case(a: &OsStr, b: &OsStr) -> bool {
    // Nearly all names are ASCII, and can be compared without a copy.
    if a.is_ascii() && b.is_ascii() {
        return a.eq_ignore_ascii_case(b);
    }
    a.to_string_lossy().to_lowercase() == b.to_string_lossy().to_lowercase()
}
