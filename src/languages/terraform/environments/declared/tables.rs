//! Applies the `[[terraform.environments]]` tables of the configuration to a module.
//!
//! The paths in a table can have placeholders, as in `{module}/common.tfvars`. They decide what a missing file means.

use super::DeclaredEnvironments;
use crate::config::terraform::{
    EnvironmentTable, InlineVariable, NAME_PLACEHOLDER, has_placeholder,
};
use crate::config::{Config, Located};
use crate::db::{Derived, EntryKind, Files, parent};
use crate::diagnostic::Location;
use crate::diagnostic::omission::FileUnavailability;
use crate::languages::terraform::deployment::{DeclaredEnvironment, ValueSource};
use crate::languages::terraform::model::missing_generated_files;
use crate::source::file_types::Role;
use crate::source::{absolute, is_outside};
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns each table with the directory of a configuration that has it. A table that several `configs` inherit is
/// only returned once.
pub(crate) fn all_tables(
    configs: &[Arc<Config>],
) -> impl Iterator<Item = (&EnvironmentTable, &Path)> {
    let mut tables_by_location = BTreeMap::new();
    for config in configs {
        for table in &config.settings.terraform.environments {
            tables_by_location
                .insert((&table.source.path, table.span), (&**table, &*config.directory));
        }
    }
    tables_by_location.into_values()
}

impl Derived for DeclaredEnvironments {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let config = files.config_in(directory);

        // A later table replaces an environment with the same name.
        let mut tables_by_name = IndexMap::new();
        for table in &config.settings.terraform.environments {
            if table.modules.matches(directory) {
                tables_by_name.extend(table.names.iter().map(|name| (&name.value, (table, name))));
            }
        }

        let mut environments = Self::default();
        for (table, name) in tables_by_name.into_values() {
            match resolve_environment(table, name, directory, files) {
                Ok(environment) => environments.present.push(environment.into()),
                Err(missing_file) => environments.absent.push((name.value.clone(), missing_file)),
            }
        }
        environments
    }
}

/// Returns the environment `name` of the module in a directory. If the module does not have that environment, the
/// error is the missing file that shows it.
fn resolve_environment(
    table: &EnvironmentTable,
    name: &Located<String>,
    directory: &Path,
    files: Files<'_>,
) -> Result<DeclaredEnvironment, PathBuf> {
    let expand = |text: &str| table.expand(text, directory, &name.value);

    let mut sources = Vec::new();
    for Located { value: pattern, .. } in &table.var_files {
        let path = absolute(table.directory(), expand(pattern).as_ref());
        match find_variable_file(&path, directory, files) {
            Some(source) => sources.push(source),
            // The file is for this environment alone, so the module does not have the environment.
            None if pattern.contains(NAME_PLACEHOLDER) => return Err(path),
            // A file such as `{module}/common.tfvars` only has to exist for some modules.
            None if has_placeholder(pattern) => {}
            // A missing file without a placeholder is an error in the configuration. An editor still
            // checks the module.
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

    Ok(DeclaredEnvironment {
        name: name.value.clone(),
        location: Some(Location { file: Some(Arc::clone(&table.source)), span: name.span }),
        sources,
        workspace: table.workspace.as_deref().map(expand),
        has_secret_variables: !table.variables.is_empty() && is_private(table, directory, files),
    })
}

/// Checks whether a table is in a confidential file, or outside of the repository of `directory`.
fn is_private(table: &EnvironmentTable, directory: &Path, files: Files<'_>) -> bool {
    let config_path = files.absolute(&table.source.path);
    is_outside(&config_path, &files.repository(directory)) || files.is_confidential(&config_path)
}

/// Looks for a variable file in the repository of a `directory`. Returns `None` if the file is really missing.
///
/// A file that is only missing in this checkout, such as an ignored file, is [`ValueSource::Unavailable`].
pub(super) fn find_variable_file(
    path: &Path,
    directory: &Path,
    files: Files<'_>,
) -> Option<ValueSource> {
    let name = path.file_name()?;
    let is_generated = || {
        missing_generated_files(parent(path), files)
            .iter()
            .flatten()
            .any(|file| file.name_glob.matches(name.as_ref()))
    };

    let cause = match files.locate(directory, path) {
        // A link to a variable file is checked under its own name.
        Some((_, EntryKind::File)) if Role::of_file(path) == Role::Values => {
            return Some(ValueSource::File(files.real_path(parent(path)).join(name)));
        }
        Some((target, EntryKind::File)) => return Some(ValueSource::File(target)),
        Some((_, EntryKind::Unreadable)) => FileUnavailability::OutsideRepository,
        None if files.is_ignored(path, EntryKind::File) => FileUnavailability::Ignored,
        None if files.has_sample(directory, path) => FileUnavailability::HasSample,
        None if is_generated() => FileUnavailability::NotGenerated,
        Some((_, EntryKind::Directory)) | None => return None,
    };
    Some(ValueSource::Unavailable { path: path.to_owned(), cause })
}
