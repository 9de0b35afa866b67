//! Finds the local values of a file that other files may use, so that they are not reported as unused.

use crate::db::{Derived, Files, ParsedFile};
use crate::syntax::selections::Selections;
use crate::terragrunt::readers::own_unit;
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
            match &*files.get::<UsedImports>(reader) {
                UsedImports::Any => return Self::All,
                UsedImports::Named(selected) => names.extend(selected.iter().cloned()),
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

/// The local values of other files that a file may use.
enum UsedImports {
    Any,
    /// The names after `.locals.`.
    Named(Vec<String>),
}

impl Derived for UsedImports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return Self::Any };
        let Selections { found, is_complete: true } = Selections::with_name(document, "locals")
        else {
            return Self::Any;
        };

        let mut names = Vec::new();
        for local in found.iter().flat_map(|selection| selection.steps_after("locals")) {
            // Without a name, the object is used as a whole or with a computed key.
            let Some(local) = local else { return Self::Any };
            names.push(local.text.to_string());
        }
        Self::Named(names)
    }
}
