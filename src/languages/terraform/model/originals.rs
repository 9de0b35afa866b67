//! The files in a repository that a script probably copies into modules, because `generated-files` lists their names.
//!
//! With `generated-files = ["stacks/*/common.tf"]`, the *original* of `stacks/edge/common.tf` might be
//! `shared/common.tf`.

use super::FileDefinitions;
use super::ignored_files::may_be_original;
use super::missing_files::missing_generated_files;
use crate::db::{Derived, Files};
use crate::source::file_types::{FileType, Role, Semantics};
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The originals for each entry of `generated-files`, by its file name. The key is the configuration's directory.
pub(super) struct OriginalsByName {
    by_name: HashMap<String, Originals>,
}

/// The configuration files with one name.
struct Originals {
    paths: Vec<PathBuf>,
    /// The names that they define, separated by spaces.
    defined_names: Arc<str>,
}

impl Derived for OriginalsByName {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let config = files.config_in(directory);
        let tree = files.tree(directory);

        let mut by_name = HashMap::default();
        for glob in config.settings.terraform.generated_files.iter().flatten() {
            by_name.entry(glob.name.clone()).or_insert_with(|| {
                let paths = tree.files().map(|entry| &entry.path);
                let matches =
                    paths.filter(|path| glob.matches_name_of(path) && is_configuration(path));
                Originals::read(matches.cloned().collect(), files)
            });
        }
        Self { by_name }
    }
}

impl Originals {
    fn read(paths: Vec<PathBuf>, files: Files<'_>) -> Self {
        let contents: Vec<Arc<FileDefinitions>> =
            paths.iter().map(|path| files.get(path)).collect();
        let definitions = contents.iter().flat_map(|file| &file.definitions);
        let mut names: Vec<&str> = definitions.map(|definition| definition.symbol.name()).collect();
        names.sort_unstable();
        names.dedup();
        Self { paths, defined_names: names.join(" ").into() }
    }
}

impl OriginalsByName {
    pub(super) fn for_module(directory: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.config_in(directory).directory)
    }

    /// Returns the names that the originals of the generated file `name` define, separated by spaces.
    pub(super) fn defined_names(&self, name: &str) -> Option<Arc<str>> {
        Some(Arc::clone(&self.by_name.get(name)?.defined_names))
    }
}

/// Returns the originals of the generated files that the module in `directory` lacks.
pub(crate) fn originals_of_missing_files(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for glob in missing_generated_files(directory, files).into_iter().flatten() {
        if let Some(originals) =
            OriginalsByName::for_module(directory, files).by_name.get(&glob.name)
        {
            paths.extend_from_slice(&originals.paths);
        }
    }
    paths
}

/// Returns one configuration file of each name among the `changed` paths, which is enough for [`changed_originals`].
pub(crate) fn possible_originals<'p>(changed: impl Iterator<Item = &'p Path>) -> Vec<&'p Path> {
    let mut names = HashSet::default();
    changed.filter(|path| is_configuration(path) && names.insert(path.file_name())).collect()
}

/// Returns those of the `changed` paths that have the name of a generated file which the module in `directory` lacks.
/// Unlike [`originals_of_missing_files`], this includes deleted files, and the originals that `.gitignore` shows.
pub(crate) fn changed_originals<'p>(
    directory: &Path,
    changed: impl Iterator<Item = &'p Path>,
    files: Files<'_>,
) -> Vec<&'p Path> {
    match missing_generated_files(directory, files) {
        Some(missing) => {
            changed.filter(|path| missing.iter().any(|glob| glob.matches_name_of(path))).collect()
        }
        None => changed.filter(|path| may_be_original(path, directory, files)).collect(),
    }
}

fn is_configuration(path: &Path) -> bool {
    FileType::of(path).semantics() == Semantics::Terraform && Role::of_file(path).is_configuration()
}
