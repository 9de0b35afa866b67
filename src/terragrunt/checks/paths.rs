//! Paths to other configurations and to modules.

use crate::db::{Files, Listing, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{invalid_source, missing_file};
use crate::source::absolute;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::table_checker::{Call, Checker, Item};
use crate::terragrunt::evaluation::{CertainText, tree_of};
use crate::terragrunt::readers::{READ_CONFIG, is_template, own_unit, runs_in_place};
use crate::terragrunt::{Readers, Stacks, Unit};
use hcl_edit::expr::Expression;
use std::path::Path;

/// The attributes whose values are paths.
const PATH_ATTRIBUTES: [&str; 4] =
    ["include.path", "dependencies.paths", "dependency.config_path", "terraform.source"];

/// Checks whether nothing is at a path, and nothing suggests that it is created later.
pub(super) fn is_missing(unit: &Path, path: &str, files: Files<'_>) -> bool {
    let whole = absolute(unit, path.as_ref());
    // A submodule that is not checked out is an empty directory.
    let is_in_submodule = || {
        let existing = whole.ancestors().find_map(|above| files.directory(unit, above));
        files.file(&files.repository(unit), ".gitmodules").is_some()
            && existing.is_some_and(|existing| files.get::<Listing>(&existing).entries.is_empty())
    };
    files.locate(unit, &whole).is_none()
        && !path.contains(".terragrunt-stack")
        && !files.is_skipped(&whole)
        && !Stacks::may_create(unit, &whole, files)
        && !is_in_submodule()
}

/// Checks whether the file at `path` is in a Git repository. The root of any other is a guess.
pub(super) fn has_certain_root(path: &Path, files: Files<'_>) -> bool {
    files.is_git_root(&files.repository(parent(path)))
}

/// Checks a call that fails without a file, in the own configuration of a unit.
pub(super) fn check_call(call: Call<'_, '_>, files: Files<'_>) -> Option<Diagnostic> {
    let is_search = call.function() == "find_in_parent_folders";
    let is_text =
        matches!(call.function(), "file" | "filebase64" | "sops_decrypt_file" | "templatefile");
    if !is_search && !is_text && call.function() != READ_CONFIG {
        return None;
    }
    let path = call.attribute.path();
    let unit = &own_unit(path, files)?.directory;
    let arguments = &call.expression.args;
    // The second argument is the fallback for a missing file.
    let name = match arguments.len() {
        0 if is_search => CertainText { text: "terragrunt.hcl".to_owned(), is_secret: false },
        count if count == 1 || is_text => {
            CertainText::of(&tree_of(call.attribute.node)?, arguments.get(0)?, path, unit, files)?
        }
        _ => return None,
    };
    let found = if is_search {
        check_search(call, unit, &name, files)
    } else if is_text {
        // Secrets and keys are often kept outside of the repository, or written by a script.
        let is_in_repository = !name.text.starts_with('~')
            && absolute(unit, name.text.as_ref()).starts_with(files.repository(unit));
        (is_in_repository && is_missing(unit, &name.text, files))
            .then(|| missing_file::missing(call.span, name.last_name()).warning())
    } else {
        let severity = || Severity::error_if(has_certain_root(path, files));
        is_missing(unit, &name.text, files)
            .then(|| invalid_source::not_found(call.span, name.last_name()).at_most(severity()))
    };
    found.filter(|_| runs_in_place(path, files))
}

/// Checks that a file with this name is in a directory above `unit`.
fn check_search(
    call: Call<'_, '_>,
    unit: &Path,
    wanted: &CertainText,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let name = wanted.text.as_str();
    let above = || files.ancestors(unit).skip(1);
    let is_absent = has_certain_root(call.attribute.path(), files)
        && above().next().is_some()
        && above().all(|directory| files.locate(directory, name.as_ref()).is_none())
        && above().all(|directory| is_missing(directory, name, files));
    if !is_absent {
        return None;
    }
    // The unit may be an example that is copied next to such a file.
    let is_elsewhere = files
        .tree(unit)
        .files()
        .any(|entry| entry.path.ends_with(name) && parent(&entry.path) != unit);
    let is_configuration = call.attribute.top().name() == "include"
        || Path::new(name).extension().is_some_and(|extension| extension == "hcl");
    Some(
        invalid_source::not_above(call.span, wanted.shown())
            .at_most(Severity::error_if(is_configuration && !is_elsewhere)),
    )
}

/// Returns the elements of a list that is written out, or else the value itself.
pub(super) fn listed_paths(value: &Expression) -> Vec<&Expression> {
    match unwrapped(value) {
        Expression::Array(list) => list.iter().collect(),
        _ => vec![value],
    }
}

/// Checks the attributes that are paths.
pub(super) fn check(checker: &mut Checker<'_>) {
    let attributes = PATH_ATTRIBUTES.iter().flat_map(|path| checker.unit.select(path));
    for attribute in attributes.filter(|attribute| attribute.top().attribute("enabled").is_none()) {
        let Some(tree) = tree_of(attribute.node) else { continue };
        for expression in listed_paths(tree.expression()) {
            let Some(path) = missing_path(attribute, &tree, expression, checker.files) else {
                continue;
            };
            let file = attribute.path();
            let is_certain = own_unit(file, checker.files).is_some()
                && !matches!(attribute.name(), "config_path" | "source")
                && has_certain_root(file, checker.files);
            let missing = invalid_source::not_found(tree.span_of(expression), path.last_name());
            checker.report(attribute, missing.at_most(Severity::error_if(is_certain)));
        }
    }
}

/// Returns the text of a path at which nothing is. In an included file, it has to be wrong for all units.
fn missing_path(
    attribute: Item<'_>,
    tree: &ValueTree<'_>,
    expression: &Expression,
    files: Files<'_>,
) -> Option<CertainText> {
    let file = attribute.path();
    let is_local = |path: &str| {
        attribute.name() != "source" || (path.starts_with(['.', '/']) && !path.contains('?'))
    };
    let missing_for = |unit: &Unit| {
        CertainText::of(tree, expression, file, &unit.directory, files)
            .filter(|path| is_local(&path.text) && is_missing(&unit.directory, &path.text, files))
    };
    // Most paths are right, which the unit shows without a search of the repository.
    if let Some(own) = own_unit(file, files) {
        missing_for(&own)?;
    }
    let mut missing = None;
    for unit in Readers::around(file, files).units(file, files) {
        let runs_here = || !unit.configs.iter().any(|config| is_template(config, files));
        missing = Some(missing_for(&unit).filter(|_| runs_here())?);
    }
    missing
}
