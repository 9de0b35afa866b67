//! Which configurations of a repository include or read a file.
//!
//! A reader of a file can see its values, through `read_terragrunt_config` or an exposed `include`.

use super::reads::{ResolvedRead, UnitReads, UnresolvedRead};
use super::unit::own_unit;
use super::{STACK_FILE, TerragruntUnit, UnitIndex};
use crate::db::{Derived, Files, parent};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// For each configuration of a repository, the units that include it and the files that read it.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct ConfigReaders {
    /// The directories of the units that include a file.
    includers: HashMap<PathBuf, Vec<PathBuf>>,
    /// The readers of each file that was found.
    by_file: HashMap<PathBuf, BTreeSet<PathBuf>>,
    /// The readers of files that were not found. See [`UnresolvedRead::end_of_name`].
    by_end_of_name: HashMap<String, BTreeSet<PathBuf>>,
    /// See [`UnitReads::read_by_generated_units`].
    read_by_generated_units: HashSet<PathBuf>,
}

impl Derived for ConfigReaders {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut readers = Self::default();

        for unit in &files.get::<UnitIndex>(root).units {
            for included in &unit.configs[1..] {
                readers.includers.entry(included.clone()).or_default().push(unit.directory.clone());
            }
            readers.add_reads(&files.get(&unit.directory));
        }

        for stack in files.tree(root).files().filter(|entry| entry.path.ends_with(STACK_FILE)) {
            readers.add_reads(&files.get(parent(&stack.path)));
        }
        readers
    }
}

impl ConfigReaders {
    /// Returns the index for the repository of the file at `path`.
    pub(crate) fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }

    fn add_reads(&mut self, reads: &UnitReads) {
        for ResolvedRead { file, reader } in &reads.resolved {
            self.by_file.entry(file.clone()).or_default().insert(reader.clone());
        }
        for UnresolvedRead { end_of_name, reader } in &reads.unresolved {
            self.by_end_of_name.entry(end_of_name.clone()).or_default().insert(reader.clone());
        }
        self.read_by_generated_units.extend(reads.read_by_generated_units.iter().cloned());
    }

    pub(super) fn is_included(&self, path: &Path) -> bool {
        self.includers.contains_key(path)
    }

    /// Checks whether a unit or a stack includes or reads the file at `path`.
    pub(crate) fn is_used(&self, path: &Path) -> bool {
        self.is_included(path)
            || self.by_file.contains_key(path)
            || self.is_read_by_generated_units(path)
    }

    pub(super) fn is_read_by_generated_units(&self, path: &Path) -> bool {
        self.read_by_generated_units.contains(path)
    }

    /// Returns the units that include the file at `path`, or else the unit whose own configuration it is.
    pub(super) fn units_using(&self, path: &Path, files: Files<'_>) -> Vec<Arc<TerragruntUnit>> {
        match self.includers.get(path) {
            Some(directories) => directories.iter().map(|directory| files.get(directory)).collect(),
            None => Vec::from_iter(own_unit(path, files)),
        }
    }

    /// Returns the files that may see the values of the file at `path`, also through other files.
    pub(super) fn readers_of<'a>(&'a self, path: &'a Path) -> BTreeSet<&'a Path> {
        let mut readers = BTreeSet::new();
        let mut pending = vec![path];

        while let Some(path) = pending.pop() {
            for reader in self.direct_readers_of(path) {
                if readers.insert(reader.as_path()) {
                    pending.push(reader);
                }
            }
        }
        readers
    }

    /// Returns the files that read or may read the file at `path` themselves.
    fn direct_readers_of(&self, path: &Path) -> impl Iterator<Item = &PathBuf> {
        let bytes = path.as_os_str().as_encoded_bytes();
        let possible_readers = self
            .by_end_of_name
            .iter()
            .filter(move |(end_of_name, _)| bytes.ends_with(end_of_name.as_bytes()))
            .map(|(_, readers)| readers);
        possible_readers.chain(self.by_file.get(path)).flatten()
    }
}
