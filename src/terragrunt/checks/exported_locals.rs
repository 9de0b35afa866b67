//! Finds the local values of a file that other files may use, so that they are not reported as unused.

use crate::db::{Derived, Files};
use crate::terragrunt::readers::{names_read_from, own_unit};
use crate::terragrunt::{Readers, STACK_FILE};
use foldhash::HashSet;
use std::path::Path;

/// The local values of a file that other files may use.
pub(super) enum ExportedLocals {
    All,
    Named(HashSet<String>),
}

impl Derived for ExportedLocals {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let readers = Readers::around(path, files);

        // All local values count as used if the file may have readers that are not known. That is so if it is
        // a shared file without any known reader, if generated units read it, or if symlinks lead to it.
        let is_shared = own_unit(path, files).is_none() && !path.ends_with(STACK_FILE);
        if (is_shared && !readers.is_used(path))
            || readers.is_read_by_generated_units(path)
            || files.aliases(path).len() > 1
        {
            return Self::All;
        }

        let mut names = HashSet::default();
        for reader in readers.readers_of(path) {
            match &files.get::<UsedImports>(reader).0 {
                None => return Self::All,
                Some(selected) => names.extend(selected.iter().cloned()),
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

/// The local values of other files that a file may use, or `None` if it may use any.
struct UsedImports(Option<Vec<String>>);

impl Derived for UsedImports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self(names_read_from("locals", path, files))
    }
}
