//! Finds the local values of a file that other files may use, so that they are not reported as unused.

use crate::db::{Derived, Files};
use crate::languages::terragrunt::model::possible_names::{PossibleNames, names_read_from};
use crate::languages::terragrunt::model::unit::unit_configured_by;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE};
use foldhash::HashSet;
use std::path::Path;

/// The local values of a file that other files may use.
pub(super) enum ExportedLocals {
    All,
    Named(HashSet<String>),
}

impl Derived for ExportedLocals {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let readers = ConfigReaders::around(path, files);
        if may_have_unknown_readers(path, &readers, files) {
            return Self::All;
        }

        let mut names = HashSet::default();
        for reader in readers.readers_of(path) {
            // `read_terragrunt_config` has the local values of a stack under `local`.
            let from_stack =
                path.ends_with(STACK_FILE).then(|| names_read_from("local", reader, files));

            for imported in from_stack.iter().chain([&files.get::<ImportedLocals>(reader).names]) {
                match imported {
                    PossibleNames::Any => return Self::All,
                    PossibleNames::Only(imported_names) => {
                        names.extend(imported_names.iter().cloned());
                    }
                }
            }
        }
        Self::Named(names)
    }
}

impl ExportedLocals {
    pub(super) fn contains(&self, name: &str) -> bool {
        match self {
            Self::All => true,
            Self::Named(names) => names.contains(name),
        }
    }
}

/// Checks whether files that `readers` does not list may read the file at `path`.
fn may_have_unknown_readers(path: &Path, readers: &ConfigReaders, files: Files<'_>) -> bool {
    // A shared file only exists to be read or included. So it has a reader even if none is known.
    let is_shared = unit_configured_by(path, files).is_none() && !path.ends_with(STACK_FILE);
    if is_shared && !readers.is_used(path) {
        return true;
    }

    // Not all readers are known for a file that the generated units of a stack read.
    if readers.is_read_by_generated_units(path) {
        return true;
    }

    // Symlinks give the file other paths, under which it can be read.
    files.aliases(path).len() > 1
}

/// The local values of other files that a file may use.
struct ImportedLocals {
    names: PossibleNames,
}

impl Derived for ImportedLocals {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self { names: names_read_from("locals", path, files) }
    }
}
