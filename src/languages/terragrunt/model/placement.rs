//! Decides whether a configuration is evaluated in its own directory.
//!
//! If it is included, copied or linked, its relative paths start in another directory, and other files are around it.
//! Checks that look at the file system then only apply to its instances, if a stack has any.

use crate::db::{Files, ParsedFile, parent};
use crate::languages::terragrunt::{ConfigReaders, StackIndex, TerragruntUnit, VALUES_FILE};
use crate::source::file_types::UNIT_FILE;
use crate::syntax::selections::Selections;
use std::path::Path;

/// Checks whether a unit or a stack is run in its directory: it is an instance, or is neither included nor copied.
/// Searches the repository.
pub(crate) fn is_run(unit: &TerragruntUnit, files: Files<'_>) -> bool {
    let Some(path) = unit.evaluated_files().next() else { return false };
    if unit.instance.is_some() {
        return true;
    }
    !ConfigReaders::around(path, files).is_included(path) && !may_run_in_copy(path, files)
}

/// Checks whether the unit file at `path` has instances, and is not meant to run in its own directory too.
pub(super) fn is_only_copied(path: &Path, files: Files<'_>) -> bool {
    let stacks = StackIndex::around(path, files);
    !stacks.instances_of(path).is_empty()
        && (uses_values(&files.get(path)) || is_among_templates(path, &stacks, files))
}

/// Checks whether a file is in a `catalog`, in a `units` directory that stacks take their units from, or is a unit beside
/// one that a stack copies.
fn is_among_templates(path: &Path, stacks: &StackIndex, files: Files<'_>) -> bool {
    let directory = parent(path);
    // The name of a checkout is arbitrary.
    let holds_templates = |ancestor: &Path| {
        ancestor.ends_with("units")
            && !files.is_git_root(ancestor)
            && stacks.has_source_in(ancestor)
    };
    stacks.has_sources()
        && (is_below_catalog(directory, files)
            || files.ancestors(directory).any(holds_templates)
            || (path.ends_with(UNIT_FILE) && stacks.copies_sibling_of(directory)))
}

pub(crate) fn is_below_catalog(directory: &Path, files: Files<'_>) -> bool {
    files.ancestors(directory).any(|ancestor| ancestor.ends_with("catalog"))
}

/// Checks whether the file at `path` may be copied or linked to the directory in which it is run.
pub(crate) fn may_run_in_copy(path: &Path, files: Files<'_>) -> bool {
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

    let stacks = StackIndex::around(path, files);
    is_among_templates(path, &stacks, files)
        || stacks.may_copy(directory)
        || stacks.is_template(path)
        || files.is_target_of_links(path)
}

/// Checks whether a file has a reference such as `values.region`. A stack gives these values to a unit.
fn uses_values(file: &ParsedFile) -> bool {
    let Some(document) = file.document() else { return false };

    let selections = Selections::with_name(document, "values").chains;
    selections
        .iter()
        .any(|selection| selection.root_named("values").is_some() && !selection.steps.is_empty())
}
