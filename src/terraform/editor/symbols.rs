//! Finds the symbols of Terraform modules and the modules that own them, for navigation and renames.

use super::{module_with_added_files, moved, occurrences, rename};
use crate::analysis::symbols::{SymbolRename, SymbolResolver, check_identifier};
use crate::db::{Files, ParsedFile};
use crate::symbol::{Occurrence, Symbol};
use crate::terraform::analyzer::Terraform;
use crate::terraform::deployment::orchestrator;
use crate::terraform::environments::declared::users_of;
use crate::terraform::grammar::RESERVED_VARIABLE_NAMES;
use crate::terraform::model::{
    FileDefinitions, FileReferences, Module, ModuleFile, Role, SymbolKind, has_configuration,
    module_directory,
};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the directory of the module whose names the file at `path` uses: the nearest module, or else the only
/// module whose declared environments load the file.
pub(crate) fn owning_module(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    if let Some(nearest) = nearest_module(path, files) {
        return Some(nearest);
    }

    let users = users_of(path, files);
    if users.len() == 1 { users.first().cloned() } else { None }
}

/// Returns the directory of the nearest module at or above the file at `path`.
pub(crate) fn nearest_module(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    let start = module_directory(path, files);
    if Role::of_file(path).is_configuration() {
        return Some(start.to_owned());
    }

    for directory in files.ancestors(start) {
        // The files in a Terragrunt unit belong to the module that it deploys.
        let deployment = orchestrator(files).deployment_in(directory, files);
        let module = deployment.modules.first().map_or(directory, PathBuf::as_path);
        if has_configuration(module, files) {
            return Some(module.to_owned());
        }
    }
    None
}

/// Returns the directory of the local module that `step` leads to from `directory`. A step is a relative
/// source such as `./db`, or the name of a call.
pub(crate) fn follow_module_step(
    directory: &Path,
    step: &str,
    files: Files<'_>,
) -> Option<PathBuf> {
    if step.starts_with('.') {
        return files.directory(directory, step);
    }

    let module = files.get::<Module>(directory);
    let call = module.named(SymbolKind::Module, &[step])?;
    let source = call.source()?.local_path()?;
    files.directory(directory, &*source)
}

impl SymbolResolver for Terraform {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        let directory =
            owning_module(path, files).unwrap_or(module_directory(path, files).to_owned());
        let module = files.get::<Module>(&directory);
        if Arc::ptr_eq(file, &files.get(path)) {
            return occurrences(&files.get(path), &files.get(path), &module);
        }

        // `file` differs from the text in the workspace, so the module is rebuilt with the new text.
        let definitions = Arc::new(FileDefinitions::of_file(file, path));
        let mut members: Vec<_> =
            module.files.iter().filter(|member| member.path != path).cloned().collect();
        members.push(ModuleFile::own(path.to_owned(), Arc::clone(&definitions)));

        let references = FileReferences::new(file.document(), path);
        occurrences(&definitions, &references, &module.with_files(members))
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        let mut directory = owning_module(path, files)?;

        // See `occurrences` for the format of the owner.
        if let Some(owner) = &symbol.owner {
            for step in owner.split('\n') {
                directory = follow_module_step(&directory, step, files)?;
            }
        }
        Some(directory)
    }

    fn references(&self, path: &Path, _: &str, _: &str, files: Files<'_>) -> Vec<String> {
        let module = module_with_added_files(path, files);

        let mut addresses = BTreeSet::new();
        for declaration in &module.declarations {
            let address = &declaration.symbol.address;
            if !matches!(declaration.symbol.kind, SymbolKind::Output | SymbolKind::Provider) {
                addresses.insert(address.to_string());
            }

            if let Some(called) = module.called(declaration, files) {
                for output in called.symbols(SymbolKind::Output) {
                    addresses.insert(format!("{address}.{}", output.symbol.name()));
                }
            }
        }
        addresses.into_iter().collect()
    }

    fn check_name(&self, symbol: &Symbol, name: &str) -> Result<(), String> {
        let is_variable = symbol.kind == SymbolKind::Variable.noun();
        // As the first key of an object, such as the inputs of Terragrunt, `for` starts a loop.
        let can_be_key = is_variable || symbol.kind == SymbolKind::Output.noun();
        if (is_variable && RESERVED_VARIABLE_NAMES.contains(&name)) || (can_be_key && name == "for")
        {
            return Err(format!("`{name}` is not a valid name: it is reserved"));
        }
        check_identifier(name)
    }

    fn complete_rename(
        &self,
        rename: &mut SymbolRename<'_>,
        files: Files<'_>,
    ) -> Result<(), String> {
        rename::check_uses(rename, files)?;
        moved::add(rename, files)
    }
}
