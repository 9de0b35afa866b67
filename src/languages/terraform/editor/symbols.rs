//! Finds the symbols of Terraform modules, for navigation and renames.

use super::module_symbol::{ModuleSymbol, kind_of};
use super::{module_with_added_files, moved, occurrences, rename};
use crate::db::{Files, ParsedFile};
use crate::languages::interface::symbols::{
    Occurrence, RenameError, Symbol, SymbolRename, SymbolResolver, check_identifier,
};
use crate::languages::terraform::analyzer::Terraform;
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::grammar::RESERVED_VARIABLE_NAMES;
use crate::languages::terraform::model::{
    FileDefinitions, FileReferences, Module, ModuleFile, SymbolKind, follow_module_step,
    module_directory,
};
use crate::source::file_types::Role;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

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

        let is_text_of_workspace = Arc::ptr_eq(file, &files.get(path));
        if is_text_of_workspace {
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
        for step in ModuleSymbol::from_symbol(symbol)?.call_path {
            directory = follow_module_step(&directory, step, files)?;
        }
        Some(directory)
    }

    fn references(&self, path: &Path, _: &str, _: &str, files: Files<'_>) -> Vec<String> {
        // A test is often in a directory below its module.
        let module = match owning_module(path, files).filter(|_| Role::of_file(path) == Role::Test)
        {
            Some(directory) => files.get::<Module>(&directory),
            None => module_with_added_files(path, files),
        };

        let mut addresses = BTreeSet::new();
        for declaration in &module.declarations {
            let address = &declaration.symbol.address;
            if !matches!(declaration.symbol.kind, SymbolKind::Output | SymbolKind::Provider) {
                addresses.insert(address.to_string());
            }

            if declaration.call().is_some()
                && let Ok(child) = module.locate_call(declaration, files)
            {
                for output in files.get::<Module>(&child.directory).symbols(SymbolKind::Output) {
                    addresses.insert(format!("{address}.{}", output.symbol.name()));
                }
            }
        }
        addresses.into_iter().collect()
    }

    fn check_name(&self, symbol: &Symbol, name: &str) -> Result<(), RenameError> {
        let kind = kind_of(symbol);
        let is_variable = kind == Some(SymbolKind::Variable);
        let is_output = kind == Some(SymbolKind::Output);

        // As the first key of an object, such as the inputs of Terragrunt, `for` starts a loop.
        let starts_loop = (is_variable || is_output) && name == "for";
        let is_reserved_variable = is_variable && RESERVED_VARIABLE_NAMES.contains(&name);
        if starts_loop || is_reserved_variable {
            return Err(RenameError::ReservedName(name.into()));
        }
        check_identifier(name)
    }

    fn complete_rename(
        &self,
        rename: &mut SymbolRename<'_>,
        files: Files<'_>,
    ) -> Result<(), RenameError> {
        rename::check_uses(rename, files)?;
        moved::add_moved_block(rename, files)
    }
}
