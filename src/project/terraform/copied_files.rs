//! Recognizes modules whose undefined names all come from files that a script copies into them.

use crate::config::literal_glob;
use crate::db::Files;
use crate::diagnostic::Level;
use crate::languages::terraform::model::{LocalCalls, Module, ModuleReferences, Symbol};
use crate::messages::unknown_symbol;
use crate::project::{FileDiagnostics, Project};
use crate::source::file_types::Semantics;
use crate::source::path::relative_path;
use crate::text::PathText;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The files that define the names which several modules lack.
pub(crate) struct CopiedFileHint {
    pub(crate) module_count: usize,
    /// The paths of the files, as they are shown.
    pub(crate) originals: Vec<String>,
    /// The entries for `generated-files`.
    pub(crate) globs: Vec<String>,
}

impl Project {
    /// Returns the hint for the `reported` diagnostics, if exactly one directory defines all the names that several
    /// modules lack. Only searches the repository after such errors.
    pub(crate) fn find_copied_files(
        &self,
        reported: &[FileDiagnostics<'_>],
    ) -> Option<CopiedFileHint> {
        let files = self.workspace.files();
        let (symbols, modules) =
            shared_undefined_symbols(&self.modules_with_undefined_names(reported), files)?;
        let first_module = *modules.first()?;

        let mut definers = directories_with(symbols.first()?, first_module, files)
            .into_iter()
            .filter_map(|directory| {
                defining_files(&directory, &symbols, files).map(|paths| (directory, paths))
            });
        let (directory, originals) = definers.next().filter(|_| definers.next().is_none())?;

        // A module's own file would be overwritten, and a caller should pass its values as arguments.
        let names: BTreeSet<&Path> =
            originals.iter().filter_map(|path| path.file_name()).map(Path::new).collect();
        let has_namesake =
            |module: &&Path| names.iter().any(|name| files.locate(module, name).is_some());
        let called = &files.get::<LocalCalls>(&directory).directories;
        if modules.iter().any(has_namesake) || called.iter().any(|child| modules.contains(&**child))
        {
            return None;
        }

        let config = files.config_in(first_module);
        let base = if config.path.is_some() {
            config.directory.clone()
        } else {
            files.repository(first_module)
        };
        let glob_of = |module: &&Path| PathBuf::from(literal_glob(&relative_path(&base, module)));
        let pattern = common_pattern(modules.iter().map(glob_of));
        Some(CopiedFileHint {
            module_count: modules.len(),
            originals: originals.iter().map(|path| files.shown(path).with_slashes()).collect(),
            globs: names
                .iter()
                .map(|name| pattern.join(literal_glob(name)).with_slashes())
                .collect(),
        })
    }

    /// Returns the directories of the Terraform modules with an `unknown-symbol` error.
    fn modules_with_undefined_names(&self, reported: &[FileDiagnostics<'_>]) -> BTreeSet<&Path> {
        let has_error = |results: &&FileDiagnostics<'_>| {
            let mut diagnostics = results.diagnostics.iter();
            diagnostics
                .any(|(level, found)| *level == Level::Deny && found.lint == unknown_symbol::NAME)
        };
        reported
            .iter()
            .filter(has_error)
            .filter_map(|results| Some(&self.files[self.position(results.path)?]))
            .filter(|file| file.entry.file_type.semantics() == Semantics::Terraform)
            .filter_map(|file| file.unit())
            .collect()
    }
}

/// Returns the symbols that at least two of the `modules` lack, and the modules that lack any of them.
fn shared_undefined_symbols<'p>(
    modules: &BTreeSet<&'p Path>,
    files: Files<'_>,
) -> Option<(Vec<Symbol>, BTreeSet<&'p Path>)> {
    if modules.len() < 2 {
        return None;
    }

    let mut modules_by_symbol: HashMap<Symbol, HashSet<&Path>> = HashMap::default();
    for &directory in modules {
        let module = files.get::<Module>(directory);
        for (_, reference) in ModuleReferences::of(&module, files).undefined_references(&module) {
            modules_by_symbol.entry(reference.symbol.clone()).or_default().insert(directory);
        }
    }

    modules_by_symbol.retain(|_, lacking| lacking.len() >= 2);
    let lacking = modules_by_symbol.values().flatten().copied().collect();
    Some((modules_by_symbol.into_keys().collect(), lacking))
}

/// Returns the directories in the repository around `module` with a Terraform file that mentions a `symbol`.
fn directories_with(symbol: &Symbol, module: &Path, files: Files<'_>) -> BTreeSet<PathBuf> {
    let tree = files.tree(module);
    tree.files()
        .filter(|entry| {
            entry.file_type.is_some_and(|file_type| file_type.semantics() == Semantics::Terraform)
        })
        .filter(|entry| files.may_contain(&entry.path, symbol.name()))
        .filter_map(|entry| entry.path.parent().map(Path::to_owned))
        .collect()
}

/// Returns the files in `directory` that define the `symbols`, unless one of them is undefined there.
fn defining_files(
    directory: &Path,
    symbols: &[Symbol],
    files: Files<'_>,
) -> Option<BTreeSet<PathBuf>> {
    let module = files.get::<Module>(directory);
    let file_of =
        |symbol: &Symbol| Some(module.files[module.symbol(&symbol.address)?.file].path.clone());
    symbols.iter().map(file_of).collect()
}

/// Returns a glob that matches all the `directories`, like `stacks/*` for `stacks/dns` and `stacks/mail`.
fn common_pattern(directories: impl Iterator<Item = PathBuf>) -> PathBuf {
    let merge = |pattern: PathBuf, directory: PathBuf| {
        let pairs = pattern.iter().zip(&directory);
        if pattern.iter().count() == directory.iter().count() && !pattern.ends_with("**") {
            return pairs
                .map(|(left, right)| if left == right { left } else { "*".as_ref() })
                .collect();
        }

        let shared = pairs.take_while(|(left, right)| left == right).map(|(left, _)| left);
        shared.collect::<PathBuf>().join("**")
    };
    directories.reduce(merge).unwrap_or_default()
}
