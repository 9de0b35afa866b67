//! Decides whether a configuration is evaluated in its own directory.
//!
//! If it is included, copied or linked, its relative paths start in another directory, and other files
//! are around it. Most checks that look at the file system then have to be silent.

use super::{ConfigReaders, StackIndex, VALUES_FILE};
use crate::db::{Files, ParsedFile, parent};
use crate::syntax::selections::Selections;
use std::path::Path;

/// Checks whether a configuration is run in its own directory: it is neither included nor copied.
/// Searches the repository.
pub(super) fn runs_in_place(path: &Path, files: Files<'_>) -> bool {
    !ConfigReaders::around(path, files).is_included(path) && !may_run_in_copy(path, files)
}

/// Checks whether the file at `path` may be copied or linked to the directory in which it is run.
pub(super) fn may_run_in_copy(path: &Path, files: Files<'_>) -> bool {
    let directory = parent(path);
    let has_sibling = |name| files.file(directory, name).is_some();

    // A stack writes the values into the copy.
    if uses_values(&files.get(path)) && !has_sibling(VALUES_FILE) {
        return true;
    }

    // These files show that a stack or the scaffolding tool Boilerplate works with the directory.
    if has_sibling("terragrunt.autoinclude.hcl") || has_sibling("boilerplate.yml") {
        return true;
    }

    StackIndex::may_copy(directory, files) || files.is_target_of_links(path)
}

/// Checks whether a file has a reference such as `values.region`. A stack gives these values to a unit.
fn uses_values(file: &ParsedFile) -> bool {
    let Some(document) = file.document() else { return false };

    let selections = Selections::with_name(document, "values").chains;
    selections
        .iter()
        .any(|selection| selection.root_named("values").is_some() && !selection.steps.is_empty())
}
