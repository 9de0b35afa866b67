//! Decides whether code that cannot be read may affect the checks of other files.

use crate::db::{Files, parent};
use crate::languages::terraform::model::{
    Module, SymbolKind, has_callers, local_calls, module_directory, reachable_directories,
};
use crate::languages::terraform::purpose::may_be_run_by_unit;
use crate::source::file_types::Role;
use crate::text::find_word;
use std::path::Path;

/// Checks whether the file at `path` may use values that cannot be known, although its report lists no omission.
///
/// `has_broken_files` says whether any file of the run cannot be read.
pub(crate) fn may_lack_values(path: &Path, has_broken_files: bool, files: Files<'_>) -> bool {
    // A test can run any module.
    if has_broken_files && Role::of_file(path) == Role::Test {
        return true;
    }

    // A child module can pass on the outputs of a module that is incomplete or cannot be found.
    let modules =
        reachable_directories(module_directory(path, files), |caller| local_calls(caller, files));
    modules.skip(1).any(|directory| {
        let module = files.get::<Module>(&directory);
        let mut calls = module.symbols(SymbolKind::Module);
        !module.is_complete || calls.any(|call| module.child_module_of(call, files).is_none())
    })
}

/// Checks whether other units may depend on a Terraform file that cannot be read.
pub(crate) fn may_concern_other_units(broken_file: &Path, files: Files<'_>) -> bool {
    if Role::of_file(broken_file) == Role::Values {
        return false;
    }

    // A broken file has no tree to ask, and any call in it needs the word `source`.
    let may_have_call =
        files.text(broken_file).is_none_or(|text| find_word(&text, "source").is_some());
    if may_have_call {
        return true;
    }

    // The file may define a variable or an output that a caller or a Terragrunt unit uses.
    let directory = parent(broken_file);
    has_callers(directory, files) || may_be_run_by_unit(directory, files)
}
