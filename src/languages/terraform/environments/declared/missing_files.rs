//! Reports the variable files that a `[[terraform.environments]]` table names, but that do not exist.

use super::tables::find_variable_file;
use crate::config::terraform::{EnvironmentTable, has_placeholder};
use crate::config::{ConfigError, Located};
use crate::db::{AllEntries, EntryKind, Files, parent};
use crate::source::{absolute, is_outside};
use crate::suggest::{did_you_mean, similar_name};
use std::path::Path;

/// Returns an error for each missing file in a table of the configuration in `directory`.
pub(crate) fn missing_file_errors(
    table: &EnvironmentTable,
    directory: &Path,
    files: Files<'_>,
) -> Vec<ConfigError> {
    let source = &table.source;

    let mut errors = Vec::new();
    for Located { value: pattern, span } in &table.var_files {
        // A path with a placeholder does not have to exist for every module and environment.
        if has_placeholder(pattern) {
            continue;
        }

        let path = absolute(table.directory(), pattern.as_ref());
        if find_variable_file(&path, directory, files).is_some() {
            continue;
        }

        // A file that was just created is on the disk, but unknown to `files` until the project is reloaded.
        if path.is_file() {
            continue;
        }

        let message = format!("cannot find the file `{pattern}`");
        let error = ConfigError::new(&source.path, &source.text.as_str().into(), *span, message);
        if is_outside(&files.absolute(&source.path), &files.repository(directory)) {
            errors.push(error.without_source());
        } else {
            errors.push(error.help(missing_file_help(&path, files)));
        }
    }
    errors
}

fn missing_file_help(path: &Path, files: Files<'_>) -> String {
    match similar_file_name(path, files) {
        Some(name) => did_you_mean(&name),
        None => {
            "paths are relative to this file; prefix per-module files with `{module}/`".to_owned()
        }
    }
}

/// Returns the name of an existing file, if the name of a missing file is a misspelling of it.
pub(super) fn similar_file_name(path: &Path, files: Files<'_>) -> Option<String> {
    let AllEntries(entries) = &*files.get::<AllEntries>(parent(path));
    let names: Vec<&str> = entries
        .iter()
        .filter(|(_, kind)| **kind == EntryKind::File)
        .filter_map(|(name, _)| name.to_str())
        .collect();

    similar_name(&path.file_name()?.to_string_lossy(), &names).map(str::to_owned)
}
