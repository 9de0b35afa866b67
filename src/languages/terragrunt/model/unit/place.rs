//! The place where a configuration is evaluated, and the files that it finds from there.

use super::find_unit_file;
use crate::db::{EntryKind, Files, parent};
use crate::languages::terraform::deployment::Deployment;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terragrunt::model::evaluation::UNKNOWN;
use crate::languages::terragrunt::model::stacks::is_generated;
use crate::source::absolute;
use std::path::{Path, PathBuf};

/// A directory in which relative paths start. In an instance of a stack, it need not exist.
#[derive(Clone, Copy)]
pub(crate) struct UnitPlace<'a> {
    pub(crate) directory: &'a Path,
    /// The instance that is run.
    pub(crate) instance: Option<&'a StackInstance>,
}

impl<'a> UnitPlace<'a> {
    /// Returns a place outside of any instance.
    pub(crate) const fn at(directory: &'a Path) -> Self {
        Self { directory, instance: None }
    }

    pub(crate) fn of(unit: &'a Deployment) -> Self {
        Self { directory: &unit.directory, instance: unit.instance.as_deref() }
    }

    pub(crate) fn of_instance(instance: &'a StackInstance) -> Self {
        Self { directory: &instance.directory, instance: Some(instance) }
    }

    /// Returns the instances whose copies are around the place.
    pub(crate) fn copies(self) -> impl Iterator<Item = &'a StackInstance> {
        self.instance.into_iter().flat_map(StackInstance::chain)
    }

    /// Like [`Files::locate`]. For a path in a copy, it returns the original.
    pub(crate) fn locate(self, path: &Path, files: Files<'_>) -> Option<(PathBuf, EntryKind)> {
        if self.instance.is_none() {
            return files.locate(self.directory, path);
        }

        let path = absolute(self.directory, path);
        let in_sources =
            self.copies().filter_map(|copy| Some((copy.source(), copy.original_of(&path)?)));
        in_sources
            .chain([(self.directory, path.clone())])
            .filter(|(_, original)| !is_generated(original))
            .find_map(|(start, original)| files.locate(start, &original))
    }

    pub(crate) fn file(self, path: impl AsRef<Path>, files: Files<'_>) -> Option<PathBuf> {
        let (file, kind) = self.locate(path.as_ref(), files)?;
        (kind == EntryKind::File).then_some(file)
    }

    pub(crate) fn directory_at(self, path: impl AsRef<Path>, files: Files<'_>) -> Option<PathBuf> {
        let (directory, kind) = self.locate(path.as_ref(), files)?;
        (kind == EntryKind::Directory).then_some(directory)
    }

    /// Returns the file at `path`, or the configuration of the unit if `path` is a directory.
    pub(crate) fn config_at(self, path: &str, files: Files<'_>) -> Option<PathBuf> {
        if path.contains(UNKNOWN) {
            return None;
        }
        self.file(path, files).or_else(|| find_unit_file(&self.directory_at(path, files)?, files))
    }

    /// Returns the directory in which Terragrunt finds a `file`. For a file that a stack copies, that is in the copy.
    pub(crate) fn directory_of(self, file: &Path) -> PathBuf {
        let directory = parent(file);
        self.copies()
            .find_map(|copy| copy.copy_of(directory))
            .unwrap_or_else(|| directory.to_owned())
    }
}
