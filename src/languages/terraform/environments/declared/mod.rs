//! The environments that users declare, in the configuration or with flags such as `--var-file`.
//!
//! In the configuration, each `[[terraform.environments]]` *table* declares environments for the modules that it matches.

mod missing_files;
mod tables;
mod unused;
mod users;

pub(crate) use missing_files::missing_file_errors;
pub(crate) use tables::all_tables;
pub(crate) use unused::find_unmatched_names;
pub(crate) use users::{find_all_file_users, find_file_users};

use crate::db::Files;
use crate::languages::terraform::deployment::{DeclaredEnvironment, ValueSource};
use crate::languages::terraform::model::{FlagInputs, Module};
use crate::languages::terraform::purpose::may_be_root;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The declared environments of one module.
#[derive(Default)]
pub(crate) struct DeclaredEnvironments {
    /// The environments that the module has.
    pub(crate) present: Vec<Arc<DeclaredEnvironment>>,
    /// The names of the environments that the module does not have, each with the file that is missing.
    pub(crate) absent: Vec<(String, PathBuf)>,
}

/// The environment that the command line declares, as an option of the workspace.
pub(crate) struct FlagEnvironment(pub(crate) Arc<DeclaredEnvironments>);

impl FlagEnvironment {
    /// Creates the option from an environment whose paths are as the user has typed them.
    pub(crate) fn new(
        mut environment: DeclaredEnvironment,
        to_absolute: impl Fn(&Path) -> PathBuf,
    ) -> Self {
        for source in &mut environment.sources {
            if let ValueSource::File(path) = source {
                *path = to_absolute(path);
            }
        }

        let present = vec![Arc::new(environment)];
        Self(Arc::new(DeclaredEnvironments { present, absent: Vec::new() }))
    }

    /// Returns the same values in the form that a module's model reads.
    pub(crate) fn inputs(&self) -> FlagInputs {
        let mut inputs = FlagInputs::default();
        for source in self.0.present.iter().flat_map(|environment| &environment.sources) {
            match source {
                ValueSource::File(path) => inputs.files.push(path.clone()),
                ValueSource::Variable(variable) => inputs.variables.push(variable.clone()),
                ValueSource::Unavailable { .. } => {}
            }
        }
        inputs
    }
}

impl DeclaredEnvironments {
    /// Returns the environments of a module in this run, or `None` if they have to be guessed.
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Option<Arc<Self>> {
        let configured = Self::from_configuration(&module.directory, files);

        // The command line replaces the configuration. It does not apply to a module that only its callers run.
        if let Some(FlagEnvironment(flags)) = files.option()
            && (configured.is_some() || may_be_root(module, files))
        {
            return Some(Arc::clone(flags));
        }
        configured
    }

    /// Returns the environments that the configuration declares for a module, or `None` if no table matches it.
    pub(crate) fn from_configuration(directory: &Path, files: Files<'_>) -> Option<Arc<Self>> {
        if files.config_in(directory).settings.terraform.environments.is_empty() {
            return None;
        }

        // A table that matches adds at least one environment, which is either present or absent.
        let environments = files.get::<Self>(directory);
        if environments.present.is_empty() && environments.absent.is_empty() {
            return None;
        }
        Some(environments)
    }

    /// Returns the sources of all environments that the module has.
    pub(crate) fn sources(&self) -> impl Iterator<Item = &ValueSource> {
        self.present.iter().flat_map(|environment| &environment.sources)
    }

    /// Returns the file whose absence shows that the module does not have the environment `name`.
    fn missing_file(&self, name: &str) -> Option<&Path> {
        let (_, path) = self.absent.iter().find(|(absent_name, _)| absent_name == name)?;
        Some(path)
    }

    /// Checks whether the value that the file at `path` gives to a variable may never be used: the file is loaded, but
    /// every environment that loads it has a later source that may set the variable too.
    pub(crate) fn may_replace_value(&self, path: &Path, variable: &str, files: Files<'_>) -> bool {
        let mut is_loaded = false;
        for environment in &self.present {
            let Some(later_sources) = environment.sources_after(path) else { continue };
            if !later_sources.iter().any(|source| source.may_set(variable, files)) {
                return false;
            }
            is_loaded = true;
        }
        is_loaded
    }
}

/// Checks whether runs of a module can differ: it has variables, or an environment may declare its workspace.
pub(crate) fn takes_inputs(module: &Module, files: Files<'_>) -> bool {
    module.has_variables() || has_declarations(&module.directory, files)
}

/// Checks whether the command line or the configuration of a directory declares any environment.
fn has_declarations(directory: &Path, files: Files<'_>) -> bool {
    files.option::<FlagEnvironment>().is_some()
        || !files.config_in(directory).settings.terraform.environments.is_empty()
}
