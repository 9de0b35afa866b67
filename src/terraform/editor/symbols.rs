//! Symbols of Terraform modules.

use crate::analysis::symbols::{Rename, Symbols, check_identifier};
use crate::db::{Files, ParsedFile};
use crate::symbol::{Occurrence, Symbol};
use crate::terraform::analyzer::Terraform;
use crate::terraform::editor::rename;
use crate::terraform::grammar::RESERVED;
use crate::terraform::{
    Index, ModuleFile, ModuleFiles, Role, SymbolKind, all_occurrences, module_directory,
};
use crate::terragrunt::Unit;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the module whose names the file at `path` uses. For values and tests, this is the nearest
/// one in their directory or above.
pub(crate) fn owning_module(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    let own = module_directory(path);
    if Role::of(path).0.is_configuration() {
        return Some(own.to_owned());
    }
    let root = files.repository(own);
    own.ancestors().take_while(|directory| directory.starts_with(&root)).find_map(|directory| {
        let run = files.get::<Unit>(directory).modules.first().cloned();
        let directory = run.unwrap_or(directory.to_owned());
        ModuleFiles::paths(&directory, files)
            .iter()
            .any(|path| Role::of(path).0.is_configuration())
            .then_some(directory)
    })
}

/// Returns the directory of the module that a call or a source refers to in `directory`.
pub(crate) fn follow(directory: &Path, step: &str, files: Files<'_>) -> Option<PathBuf> {
    if step.starts_with('.') {
        return files.directory(directory, step);
    }
    let unit = files.get::<ModuleFiles>(directory);
    files.directory(directory, unit.module().symbol(&format!("module.{step}"))?.path()?)
}

impl Symbols for Terraform {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        let is_current = Arc::ptr_eq(file, &files.get(path));
        let index = if is_current { files.get(path) } else { Arc::new(Index::new(file, path)) };
        let directory = owning_module(path, files).unwrap_or(module_directory(path).to_owned());
        let mut unit = ModuleFiles::clone(&files.get(&directory));
        // Only the number of instances of calls depends on the other files.
        unit.files
            .retain(|other| other.path != path && !other.index.connections.repeated.is_empty());
        unit.files.push(ModuleFile {
            path: path.to_owned(),
            parsed: Arc::clone(file),
            index,
            is_generated: false,
        });
        all_occurrences(&unit.module(), unit.files.len() - 1)
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        let mut steps = symbol.owner.iter().flat_map(|owner| owner.split('\n'));
        steps.try_fold(owning_module(path, files)?, |directory, step| {
            follow(&directory, step, files)
        })
    }

    fn references(&self, path: &Path, _: &str, _: &str, files: Files<'_>) -> Vec<String> {
        use SymbolKind::{Data, Ephemeral, Local, Module, Output, Resource, Variable};
        let unit = files.get::<ModuleFiles>(module_directory(path));
        let module = unit.module();
        let mut addresses = BTreeSet::new();
        for symbol in [Variable, Local, Resource, Data, Ephemeral, Module]
            .into_iter()
            .flat_map(|kind| module.symbols(kind))
        {
            let address = &symbol.first.symbol.address;
            addresses.insert(address.to_string());
            if let Some(called) = symbol.path().and_then(|source| unit.called(source, files)) {
                addresses.extend(
                    called
                        .module()
                        .symbols(Output)
                        .map(|output| format!("{address}.{}", output.first.symbol.name())),
                );
            }
        }
        addresses.into_iter().collect()
    }

    fn check_name(&self, symbol: &Symbol, name: &str) -> Result<(), String> {
        // As the first key of an object, such as the inputs of Terragrunt, `for` starts a loop.
        let is_key =
            [SymbolKind::Variable.noun(), SymbolKind::Output.noun()].contains(&symbol.kind);
        if (symbol.kind == SymbolKind::Variable.noun() && RESERVED.contains(&name))
            || (is_key && name == "for")
        {
            return Err(format!("`{name}` is not a valid name: it is reserved"));
        }
        check_identifier(name)
    }

    fn complete_rename(&self, rename: &mut Rename<'_>, files: Files<'_>) -> Result<(), String> {
        rename::check_uses(rename, files)?;
        crate::terraform::editor::moved::add(rename, files)
    }
}
