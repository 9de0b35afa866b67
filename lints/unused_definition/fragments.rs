//! Definitions that only seem unused, because a script copies their file into other modules.
//!
//! ```text
//! shared/common.tf     variable "region" {}
//! stacks/dns/main.tf   var.region
//! ```

use crate::db::{Derived, Files, parent};
use crate::languages::terraform::model::{Module, ModuleReferences, Symbol, SymbolKind};
use crate::languages::terraform::purpose::{is_deployed_in_place, is_run_by_others};
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Checks whether `generated-files` lists the name of the file at `path` for other directories.
pub(super) fn is_listed_original(path: &Path, files: Files<'_>) -> bool {
    let config = files.config(path);
    let mut globs = config.settings.terraform.generated_files.iter().flatten();
    globs.any(|glob| glob.matches_name_of(path) && !glob.directories.matches(parent(path)))
}

/// Returns the symbols that the neighbors of a `module` lack, if it does nothing and is never run. These conditions are
/// rare, which matters because the search reads all neighbors.
pub(super) fn lacking_in_neighbors(
    module: &Module,
    files: Files<'_>,
) -> Option<Arc<UndefinedSymbols>> {
    let effective_kinds = [SymbolKind::Resource, SymbolKind::Module, SymbolKind::Output];
    let has_effect = effective_kinds.into_iter().any(|kind| module.symbols(kind).next().is_some());
    if has_effect
        || files.repository(&module.directory) == module.directory
        || is_deployed_in_place(&module.directory, files)
        || is_run_by_others(module, files)
    {
        return None;
    }

    Some(files.get(parent(&module.directory)))
}

/// The symbols that the modules below a directory refer to without defining them.
pub(super) struct UndefinedSymbols {
    /// The directory of the first such module for each symbol.
    pub(super) users: HashMap<Symbol, PathBuf>,
}

impl Derived for UndefinedSymbols {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut users = HashMap::default();
        for module in modules_below(directory, files) {
            for (_, reference) in ModuleReferences::of(&module, files).undefined_references(&module)
            {
                users.entry(reference.symbol.clone()).or_insert_with(|| module.directory.clone());
            }
        }
        Self { users }
    }
}

pub(super) fn modules_below(directory: &Path, files: Files<'_>) -> Vec<Arc<Module>> {
    files.tree(directory).directories_below(directory).map(|nested| files.get(nested)).collect()
}
