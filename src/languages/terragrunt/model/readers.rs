//! Which configurations of a repository include or read a file.
//!
//! A reader of a file can see its values, through `read_terragrunt_config` or an exposed `include`.

use super::placement::is_only_copied;
use super::reads::{ResolvedRead, UnitReads, UnresolvedRead};
use super::stacks::StackIndex;
use super::unit::unit_configured_by;
use crate::db::{Derived, Files, parent};
use crate::languages::terragrunt::{STACK_FILE, TerragruntUnit, UnitIndex};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// For each configuration of a repository, the units that include it and the files that read it.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct ConfigReaders {
    /// The directories of the units that include a file.
    includers_by_file: HashMap<PathBuf, Vec<PathBuf>>,
    /// The readers of each file that was found.
    readers_by_file: HashMap<PathBuf, BTreeSet<PathBuf>>,
    /// The readers of files that were not found, by the known end of the name.
    /// See [`UnresolvedRead::name_suffix`].
    readers_by_suffix: HashMap<String, BTreeSet<PathBuf>>,
    /// See [`UnitReads::read_by_generated_units`].
    read_by_generated_units: HashSet<PathBuf>,
}

impl Derived for ConfigReaders {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut readers = Self::default();

        for unit in &files.get::<UnitIndex>(root).units {
            for included in &unit.configs[1..] {
                readers
                    .includers_by_file
                    .entry(included.clone())
                    .or_default()
                    .push(unit.directory.clone());
            }
            readers.add_reads(&files.get(&unit.directory));
        }

        for stack in files.tree(root).files().filter(|entry| entry.path.ends_with(STACK_FILE)) {
            readers.add_reads(&files.get(parent(&stack.path)));
        }
        for instance in &files.get::<StackIndex>(root).instances {
            if instance.config.ends_with(STACK_FILE) {
                readers.add_reads(&files.get(&instance.directory));
            }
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
            self.readers_by_file.entry(file.clone()).or_default().insert(reader.clone());
        }
        for UnresolvedRead { name_suffix, reader } in &reads.unresolved {
            self.readers_by_suffix.entry(name_suffix.clone()).or_default().insert(reader.clone());
        }
        self.read_by_generated_units.extend(reads.read_by_generated_units.iter().cloned());
    }

    pub(crate) fn is_included(&self, path: &Path) -> bool {
        self.includers_by_file.contains_key(path)
    }

    /// Checks whether a unit or a stack includes or reads the file at `path`.
    pub(crate) fn is_used(&self, path: &Path) -> bool {
        self.is_included(path)
            || self.readers_by_file.contains_key(path)
            || self.is_read_by_generated_units(path)
    }

    pub(crate) fn is_read_by_generated_units(&self, path: &Path) -> bool {
        self.read_by_generated_units.contains(path)
    }

    /// Returns the units that include the file at `path`, or else the unit and the instances that it configures.
    pub(crate) fn units_using(&self, path: &Path, files: Files<'_>) -> Vec<Arc<TerragruntUnit>> {
        if let Some(directories) = self.includers_by_file.get(path) {
            return directories.iter().map(|directory| files.get(directory)).collect();
        }
        let Some(own_unit) = unit_configured_by(path, files) else { return Vec::new() };

        let stacks = StackIndex::around(path, files);
        let instances =
            stacks.instances_of(path).iter().map(|instance| files.get(&instance.directory));
        (!is_only_copied(path, files)).then_some(own_unit).into_iter().chain(instances).collect()
    }

    /// Returns the files that may see the values of the file at `path`, also through other files.
    pub(crate) fn readers_of<'a>(&'a self, path: &'a Path) -> BTreeSet<&'a Path> {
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
            .readers_by_suffix
            .iter()
            .filter(move |(name_suffix, _)| bytes.ends_with(name_suffix.as_bytes()))
            .map(|(_, readers)| readers);
        possible_readers.chain(self.readers_by_file.get(path)).flatten()
    }
}
