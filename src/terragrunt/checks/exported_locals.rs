//! Finds the local values of a file that other files may use, so that they are not reported as unused.

use crate::db::{Derived, Files};
use crate::terragrunt::reads::names_read_from;
use crate::terragrunt::unit::own_unit;
use crate::terragrunt::{ConfigReaders, STACK_FILE};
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
            let imports = files.get::<UsedImports>(reader);
            let Some(used_names) = &imports.names else { return Self::All };
            names.extend(used_names.iter().cloned());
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
    // A shared file only exists to be read or included.
    let is_shared = own_unit(path, files).is_none() && !path.ends_with(STACK_FILE);
    if is_shared && !readers.is_used(path) {
        return true;
    }
    if readers.is_read_by_generated_units(path) {
        return true;
    }

    // Symlinks give the file other paths, under which it can be read.
    files.aliases(path).len() > 1
}

/// The local values of other files that a file may use.
struct UsedImports {
    /// `None` if it may use any local value.
    names: Option<Vec<String>>,
}

impl Derived for UsedImports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self { names: names_read_from("locals", path, files) }
    }
}
