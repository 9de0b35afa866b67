//! Applies `[[terraform.environments]]` to a module, and decides what a missing file means.

use super::{DeclaredEnvironment, DeclaredEnvironments, ValueSource};
use crate::config::terraform::{
    EnvironmentTable, InlineVariable, NAME_PLACEHOLDER, has_placeholder,
};
use crate::config::{ConfigError, LoadedConfig, Located};
use crate::db::{AllEntries, Derived, EntryKind, Files, parent};
use crate::diagnostic::Location;
use crate::diagnostic::omission::FileUnavailability;
use crate::source::{absolute, is_outside};
use crate::suggest::{did_you_mean, similar_name};
use crate::terraform::model::{Role, missing_generated_files};
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns each table once, with the directory of one of the `configs` that has or inherits it.
pub(crate) fn all_tables(
    configs: &[Arc<LoadedConfig>],
) -> impl Iterator<Item = (&EnvironmentTable, &Path)> {
    let mut by_place = BTreeMap::new();
    for config in configs {
        for table in &config.more.terraform.environments {
            by_place.insert((&table.source.path, table.span), (&**table, &*config.directory));
        }
    }
    by_place.into_values()
}

impl Derived for DeclaredEnvironments {
    fn derive(module: &Path, files: Files<'_>) -> Self {
        let config = files.config_in(module);

        // A later table replaces an environment with the same name.
        let mut by_name = IndexMap::new();
        for table in &config.more.terraform.environments {
            if table.modules.matches(module) {
                by_name.extend(table.names.iter().map(|name| (&name.value, (table, name))));
            }
        }

        let mut environments = Self::default();
        for (table, name) in by_name.into_values() {
            match resolve_environment(table, name, module, files) {
                Ok(environment) => environments.present.push(environment.into()),
                Err(missing_file) => environments.absent.push((name.value.clone(), missing_file)),
            }
        }
        environments
    }
}

/// Returns an environment of a module, or the missing file that shows that the module does not have it.
fn resolve_environment(
    table: &EnvironmentTable,
    name: &Located<String>,
    module: &Path,
    files: Files<'_>,
) -> Result<DeclaredEnvironment, PathBuf> {
    let expand = |text: &str| table.expand(text, module, &name.value);

    let mut sources = Vec::new();
    for Located { value: pattern, .. } in &table.var_files {
        let path = absolute(table.directory(), expand(pattern).as_ref());
        match find_file(&path, module, files) {
            Some(source) => sources.push(source),
            // The file is for this environment alone, so the module does not have the environment.
            None if pattern.contains(NAME_PLACEHOLDER) => return Err(path),
            // A file such as `{module}/common.tfvars` only has to exist for some modules.
            None if has_placeholder(pattern) => {}
            // An editor goes on in spite of this error of the configuration.
            None => {
                sources.push(ValueSource::Unavailable { path, cause: FileUnavailability::Missing });
            }
        }
    }

    for variable in &table.variables {
        sources.push(ValueSource::Variable(InlineVariable {
            text: expand(&variable.text),
            ..variable.clone()
        }));
    }

    let config = files.absolute(&table.source.path);
    let has_secret_variables = !table.variables.is_empty()
        && (is_outside(&config, &files.repository(module)) || files.is_confidential(&config));

    Ok(DeclaredEnvironment {
        name: name.value.clone(),
        location: Some(Location { file: Some(Arc::clone(&table.source)), span: name.span }),
        sources,
        workspace: table.workspace.as_deref().map(expand),
        has_secret_variables,
    })
}

/// Looks for a file in the repository of the directory `from`. Returns `None` if no real run has it either.
fn find_file(path: &Path, from: &Path, files: Files<'_>) -> Option<ValueSource> {
    let name = path.file_name()?;
    let is_generated = || {
        missing_generated_files(parent(path), files)
            .iter()
            .flatten()
            .any(|file| file.name_glob.matches(name.as_ref()))
    };

    let cause = match files.locate(from, path) {
        // A link to a variable file is checked under its own name.
        Some((_, EntryKind::File)) if Role::of_file(path) == Role::Values => {
            return Some(ValueSource::File(files.real_path(parent(path)).join(name)));
        }
        Some((target, EntryKind::File)) => return Some(ValueSource::File(target)),
        Some((_, EntryKind::Unreadable)) => FileUnavailability::OutsideRepository,
        None if files.is_ignored(path, EntryKind::File) => FileUnavailability::Ignored,
        None if is_generated() => FileUnavailability::NotGenerated,
        Some((_, EntryKind::Directory)) | None => return None,
    };
    Some(ValueSource::Unavailable { path: path.to_owned(), cause })
}

/// Returns an error for each missing file without a placeholder, for the configuration in `directory`.
pub(crate) fn missing_file_errors(
    table: &EnvironmentTable,
    directory: &Path,
    files: Files<'_>,
) -> Vec<ConfigError> {
    let source = &table.source;

    let mut errors = Vec::new();
    for Located { value: pattern, span } in &table.var_files {
        if has_placeholder(pattern) {
            continue;
        }

        // Before a project is reloaded, only the disk knows of a new file.
        let path = absolute(table.directory(), pattern.as_ref());
        if find_file(&path, directory, files).is_some() || path.is_file() {
            continue;
        }

        let message = format!("cannot find the file `{pattern}`");
        let error = ConfigError::new(&source.path, &source.text.as_str().into(), *span, message);
        if is_outside(&files.absolute(&source.path), &files.repository(directory)) {
            errors.push(error.without_source());
        } else {
            errors.push(error.help(help_for_missing(&path, files)));
        }
    }
    errors
}

fn help_for_missing(path: &Path, files: Files<'_>) -> String {
    match similar_file(path, files) {
        Some(name) => did_you_mean(&name),
        None => {
            "paths start at this file; for a file of each module, start with `{module}/`".to_owned()
        }
    }
}

/// Returns the name of an existing file, if the name of a missing file is a misspelling of it.
pub(super) fn similar_file(path: &Path, files: Files<'_>) -> Option<String> {
    let entries = files.get::<AllEntries>(parent(path));
    let names: Vec<&str> = entries
        .0
        .iter()
        .filter(|(_, kind)| **kind == EntryKind::File)
        .filter_map(|(name, _)| name.to_str())
        .collect();

    similar_name(&path.file_name()?.to_string_lossy(), &names).map(str::to_owned)
}
