//! Reports paths to configurations, modules and other files that do not exist.

use crate::db::{Files, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{invalid_source, missing_file};
use crate::source::absolute;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::table_checker::{Call, Checker, Item};
use crate::terragrunt::evaluation::{CertainText, tree_of};
use crate::terragrunt::readers::{READ_CONFIG, is_template, own_unit, runs_in_place};
use crate::terragrunt::{Readers, Stacks, Unit};
use crate::types::constant_bool;
use hcl_edit::expr::Expression;
use std::path::Path;

/// The attributes whose values are paths.
const PATH_ATTRIBUTES: [&str; 4] =
    ["include.path", "dependencies.paths", "dependency.config_path", "terraform.source"];

/// Checks the attributes that are paths.
pub(super) fn check(checker: &mut Checker<'_>) {
    for attribute in PATH_ATTRIBUTES.iter().flat_map(|path| checker.unit.select(path)) {
        // The path of a block that may be disabled need not exist.
        let enabled = attribute.top().attribute("enabled");
        if enabled.is_some_and(|enabled| constant_bool(enabled.node) != Some(true)) {
            continue;
        }

        let Some(tree) = tree_of(attribute.node) else { continue };
        for expression in listed_paths(tree.expression()) {
            let Some(path) = find_missing_path(attribute, &tree, expression, checker.files) else {
                continue;
            };

            let severity = severity_of_missing_path(attribute, checker.files);
            let missing = invalid_source::not_found(tree.span_of(expression), path.last_name());
            checker.report(attribute, missing.at_most(severity));
        }
    }
}

/// Returns the severity for a missing path in one of the [`PATH_ATTRIBUTES`].
fn severity_of_missing_path(attribute: Item<'_>, files: Files<'_>) -> Severity {
    let file = attribute.path();

    // The paths in a shared file start at the units that include it, and not all of them may be known.
    if own_unit(file, files).is_none() {
        return Severity::Warning;
    }

    // These are only needed for a run: `terragrunt hcl validate` accepts a missing `config_path`.
    if matches!(attribute.name(), "config_path" | "source") {
        return Severity::Warning;
    }
    Severity::error_if(has_certain_root(file, files))
}

/// Returns the text of a path if it does not exist. In an included file, it has to be missing for all units.
fn find_missing_path(
    attribute: Item<'_>,
    tree: &ValueTree<'_>,
    expression: &Expression,
    files: Files<'_>,
) -> Option<CertainText> {
    let file = attribute.path();
    // A `source` can also be a remote address, or have a query such as `?ref=v1`. Neither is a plain path.
    let is_local = |path: &str| {
        attribute.name() != "source" || (path.starts_with(['.', '/']) && !path.contains('?'))
    };
    let missing_for = |unit: &Unit| {
        let path = CertainText::of(tree, expression, file, &unit.directory, files)?;
        if is_local(&path.text) && is_missing(&unit.directory, &path.text, files) {
            Some(path)
        } else {
            None
        }
    };

    // Fast path: if the path exists for the file's own unit, there is no need to search for other units.
    if let Some(unit) = own_unit(file, files)
        && missing_for(&unit).is_none()
    {
        return None;
    }

    let mut missing = None;
    for unit in Readers::around(file, files).units_using(file, files) {
        missing = Some(missing_for(&unit)?);

        // The path may exist where the template is copied to.
        if unit.configs.iter().any(|config| is_template(config, files)) {
            return None;
        }
    }
    missing
}

/// Checks whether nothing is at a path, and nothing suggests that it is created later.
pub(super) fn is_missing(unit: &Path, path: &str, files: Files<'_>) -> bool {
    let absolute_path = absolute(unit, path.as_ref());
    files.locate(unit, &absolute_path).is_none()
        && !path.contains(".terragrunt-stack")
        && !files.is_skipped(&absolute_path)
        && !Stacks::may_create(unit, &absolute_path, files)
        && !files.is_in_missing_submodule(unit, &absolute_path)
}

/// Checks whether the file at `path` is in a Git repository. Outside Git, the project root is guessed, so a
/// missing path is at most a warning.
pub(super) fn has_certain_root(path: &Path, files: Files<'_>) -> bool {
    files.is_git_root(&files.repository(parent(path)))
}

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

/// Checks a call that fails without a file, in the own configuration of a unit.
pub(super) fn check_call(call: Call<'_, '_>, files: Files<'_>) -> Option<Diagnostic> {
    let function = FileFunction::named(call.function())?;
    let path = call.attribute.path();
    let unit = &own_unit(path, files)?.directory;
    let name = required_file(call, function, unit, files)?;

    let diagnostic = match function {
        FileFunction::FindInParents => check_find_in_parents(call, unit, &name, files)?,
        FileFunction::ReadText => {
            // Secrets and keys are often kept outside of the repository, or written by a script.
            let is_in_repository = !name.text.starts_with('~')
                && absolute(unit, name.text.as_ref()).starts_with(files.repository(unit));
            if !is_in_repository || !is_missing(unit, &name.text, files) {
                return None;
            }
            missing_file::missing(call.span, name.last_name()).warning()
        }
        FileFunction::ReadConfig => {
            if !is_missing(unit, &name.text, files) {
                return None;
            }
            let severity = Severity::error_if(has_certain_root(path, files));
            invalid_source::not_found(call.span, name.last_name()).at_most(severity)
        }
    };

    // An included or copied file runs in a different directory, where the path may exist. This is checked
    // last, since it searches the repository.
    if runs_in_place(path, files) { Some(diagnostic) } else { None }
}

/// Returns the path of the file that a call needs, or `None` if it is not certain or there is a fallback.
fn required_file(
    call: Call<'_, '_>,
    function: FileFunction,
    unit: &Path,
    files: Files<'_>,
) -> Option<CertainText> {
    let arguments = &call.expression.args;
    if arguments.is_empty() && function == FileFunction::FindInParents {
        return Some(CertainText { text: "terragrunt.hcl".to_owned(), is_secret: false });
    }

    // `find_in_parent_folders` and `read_terragrunt_config` take a fallback for a missing file as their
    // second argument.
    if arguments.len() != 1 && function != FileFunction::ReadText {
        return None;
    }

    let tree = tree_of(call.attribute.node)?;
    CertainText::of(&tree, arguments.get(0)?, call.attribute.path(), unit, files)
}

/// Checks that a file with this name is in a directory above `unit`.
fn check_find_in_parents(
    call: Call<'_, '_>,
    unit: &Path,
    wanted: &CertainText,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let name = wanted.text.as_str();
    let parents = || files.ancestors(unit).skip(1);

    // The search may end above the project root, if that is guessed or is the unit itself.
    if !has_certain_root(call.attribute.path(), files) || parents().next().is_none() {
        return None;
    }

    // Fast path: `is_missing` also finds an existing file, but may search the repository first.
    if parents().any(|directory| files.locate(directory, name.as_ref()).is_some()) {
        return None;
    }
    if !parents().all(|directory| is_missing(directory, name, files)) {
        return None;
    }

    // Only a missing configuration is an error, since other files may be kept outside of the repository. If
    // the name exists elsewhere, the unit may be an example that users copy below that file.
    let is_elsewhere = files
        .tree(unit)
        .files()
        .any(|entry| entry.path.ends_with(name) && parent(&entry.path) != unit);
    let is_configuration = call.attribute.top().name() == "include"
        || Path::new(name).extension().is_some_and(|extension| extension == "hcl");
    let severity = Severity::error_if(is_configuration && !is_elsewhere);
    Some(invalid_source::not_above(call.span, wanted.display_text()).at_most(severity))
}

/// Returns the elements of a list that is written out, or else the value itself.
pub(super) fn listed_paths(value: &Expression) -> Vec<&Expression> {
    match unwrapped(value) {
        Expression::Array(list) => list.iter().collect(),
        _ => vec![value],
    }
}
