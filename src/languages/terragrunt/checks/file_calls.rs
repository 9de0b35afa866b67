//! Reports calls that fail because a file does not exist, such as `find_in_parent_folders("root.hcl")`.

use super::checked_unit;
use super::deprecations::is_root_renamed;
use crate::db::{Files, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{AttributeCall, TableChecker};
use crate::languages::terragrunt::model::evaluation::{CertainText, native_tree};
use crate::languages::terragrunt::model::missing_paths::{
    has_certain_root, is_missing, missing_part,
};
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::reads::READ_CONFIG;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::messages::{invalid_source, missing_file};
use crate::source::absolute;
use crate::source::file_types::UNIT_FILE;
use std::path::Path;

/// A function that fails if a file does not exist.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FileFunction {
    /// `find_in_parent_folders`.
    FindInParents,
    /// A function that reads the contents of a file, such as `file`.
    ReadText,
    /// `read_terragrunt_config`.
    ReadConfig,
}

impl FileFunction {
    fn named(name: &str) -> Option<Self> {
        match name {
            "find_in_parent_folders" => Some(Self::FindInParents),
            "file" | "filebase64" | "sops_decrypt_file" | "templatefile" => Some(Self::ReadText),
            READ_CONFIG => Some(Self::ReadConfig),
            _ => None,
        }
    }
}

/// Checks a call that fails without a file, in a unit file.
pub(super) fn check(checker: &TableChecker<'_>, call: AttributeCall<'_, '_>) -> Option<Diagnostic> {
    let function = FileFunction::named(call.function())?;
    let files = checker.files;
    let unit = checked_unit(checker)?;
    let unit_directory = &unit.directory;
    let required_path = evaluate_path_argument(call, function, UnitPlace::of(&unit), files)?;

    let diagnostic = match function {
        FileFunction::FindInParents => {
            check_find_in_parents(call, unit_directory, &required_path, files)?
        }
        FileFunction::ReadText => check_read_text(call, unit_directory, &required_path, files)?,
        FileFunction::ReadConfig => check_read_config(call, unit_directory, &required_path, files)?,
    };

    // An included or copied file runs in a different directory, where the path may exist. This is checked
    // last, since it searches the repository.
    if is_run(&unit, files) { Some(diagnostic) } else { None }
}

/// Returns the path of the file that a call needs, or `None` if it is not certain or there is a fallback.
fn evaluate_path_argument(
    call: AttributeCall<'_, '_>,
    function: FileFunction,
    place: UnitPlace<'_>,
    files: Files<'_>,
) -> Option<CertainText> {
    let arguments = &call.expression.args;
    if arguments.is_empty() && function == FileFunction::FindInParents {
        return Some(CertainText { text: UNIT_FILE.to_owned(), is_secret: false });
    }

    // `find_in_parent_folders` and `read_terragrunt_config` take a fallback for a missing file as their
    // second argument.
    if arguments.len() != 1 && function != FileFunction::ReadText {
        return None;
    }

    let tree = native_tree(call.attribute.node)?;
    CertainText::evaluate(&tree, arguments.get(0)?, call.attribute.path(), place, files)
}

/// Checks that the file exists whose text a function such as `file` reads.
fn check_read_text(
    call: AttributeCall<'_, '_>,
    unit_directory: &Path,
    required_path: &CertainText,
    files: Files<'_>,
) -> Option<Diagnostic> {
    // Secrets and keys are often kept outside of the repository, or written by a script.
    let is_in_repository = !required_path.text.starts_with('~')
        && absolute(unit_directory, required_path.text.as_ref())
            .starts_with(files.repository(unit_directory));
    if !is_in_repository {
        return None;
    }

    if !is_missing(unit_directory, &required_path.text, files) {
        return None;
    }
    Some(
        missing_file::missing(
            call.span,
            &missing_part(unit_directory, required_path.display_text(), files),
        )
        .likely_mistake(),
    )
}

/// Checks that the configuration exists that `read_terragrunt_config` reads.
fn check_read_config(
    call: AttributeCall<'_, '_>,
    unit_directory: &Path,
    required_path: &CertainText,
    files: Files<'_>,
) -> Option<Diagnostic> {
    if !is_missing(unit_directory, &required_path.text, files) {
        return None;
    }

    let severity = Severity::error_if(has_certain_root(call.attribute.path(), files));
    Some(
        invalid_source::not_found(
            call.span,
            &missing_part(unit_directory, required_path.display_text(), files),
        )
        .at_most(severity),
    )
}

/// Checks that the file for `find_in_parent_folders` is in a directory above the unit.
fn check_find_in_parents(
    call: AttributeCall<'_, '_>,
    unit_directory: &Path,
    required_path: &CertainText,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let name = required_path.text.as_str();
    let parents = || files.ancestors(unit_directory).skip(1);

    // If the project root is guessed, the file may be above it.
    if !has_certain_root(call.attribute.path(), files) {
        return None;
    }

    // If the unit is the project root, the whole search is outside of the project.
    let is_project_root = parents().next().is_none();
    if is_project_root {
        return None;
    }

    // Fast path: `is_missing` also finds an existing file, but may search the repository first.
    if parents().any(|directory| files.locate(directory, name.as_ref()).is_some()) {
        return None;
    }
    if !parents().all(|directory| is_missing(directory, name, files)) {
        return None;
    }

    // Only a missing configuration is an error, since other files may be kept outside of the repository.
    let is_configuration = call.attribute.top().name() == "include"
        || Path::new(name).extension().is_some_and(|extension| extension == "hcl");

    // If another directory has such a file, the unit may be an example that users copy below that file.
    let exists_elsewhere = files
        .tree(unit_directory)
        .files()
        .any(|entry| entry.path.ends_with(name) && parent(&entry.path) != unit_directory);

    let severity = Severity::error_if(is_configuration && !exists_elsewhere);
    let diagnostic = invalid_source::not_above(call.span, required_path.display_text());
    let is_renamed = name == UNIT_FILE && is_root_renamed(unit_directory, files);
    Some(
        diagnostic
            .help_if_any(is_renamed.then(|| invalid_source::PASS_ROOT_NAME.to_owned()))
            .at_most(severity),
    )
}
