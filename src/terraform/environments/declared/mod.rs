//! The environments that users declare, in the configuration or with flags such as `--var-file`.

mod tables;
mod unused;
mod users;

pub(crate) use tables::{all_tables, missing_file_errors};
pub(crate) use unused::unused_names;
pub(crate) use users::{all_users_of, users_of};

use super::value_files::is_loaded_automatically;
use crate::config::terraform::InlineVariable;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Location;
use crate::diagnostic::omission::FileUnavailability;
use crate::terraform::model::{Module, Role, callers};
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

/// One way to run a root module.
#[derive(Default)]
pub(crate) struct DeclaredEnvironment {
    pub(crate) name: String,
    /// The place of the name in a configuration. `None` for the command line.
    pub(crate) location: Option<Location>,
    /// The variable files and the inline values. A later source takes precedence.
    pub(crate) sources: Vec<ValueSource>,
    pub(crate) workspace: Option<String>,
    /// Whether the values of [`ValueSource::Variable`] are secret.
    pub(crate) has_secret_variables: bool,
}

/// Something that gives values to variables in an [`DeclaredEnvironment`].
pub(crate) enum ValueSource {
    /// A variable file, as in `--var-file prod.tfvars`.
    File(PathBuf),
    /// A file that is not available here, and so may set any variable.
    Unavailable { path: PathBuf, cause: FileUnavailability },
    /// A single value, as in `--var size=2`.
    Variable(InlineVariable),
}

/// The environment that the command line declares, as an option of the workspace.
pub(crate) struct FlagEnvironment(pub(crate) Arc<DeclaredEnvironments>);

impl FlagEnvironment {
    /// Returns the option for an environment whose paths are as they were given. `key` makes a path absolute.
    pub(crate) fn new(
        mut environment: DeclaredEnvironment,
        key: impl Fn(&Path) -> PathBuf,
    ) -> Self {
        for source in &mut environment.sources {
            if let ValueSource::File(path) = source {
                *path = key(path);
            }
        }
        Self(DeclaredEnvironments { present: vec![environment.into()], absent: Vec::new() }.into())
    }
}

impl DeclaredEnvironments {
    /// Returns the environments of a module in this run, or `None` if they have to be guessed.
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Option<Arc<Self>> {
        let configured = Self::configured(&module.directory, files);
        match files.option() {
            Some(FlagEnvironment(flags)) if configured.is_some() || is_root(module, files) => {
                Some(Arc::clone(flags))
            }
            _ => configured,
        }
    }

    /// Like [`Self::of`], without the command line.
    pub(crate) fn configured(directory: &Path, files: Files<'_>) -> Option<Arc<Self>> {
        if files.config_in(directory).more.terraform.environments.is_empty() {
            return None;
        }

        // Each table has a name, so a module without any environment is matched by no table.
        let environments = files.get::<Self>(directory);
        if environments.present.is_empty() && environments.absent.is_empty() {
            return None;
        }
        Some(environments)
    }

    pub(crate) fn sources(&self) -> impl Iterator<Item = &ValueSource> {
        self.present.iter().flat_map(|environment| &environment.sources)
    }

    /// Returns the file whose absence shows that the module does not have the environment `name`.
    fn missing_file(&self, name: &str) -> Option<&Path> {
        let (_, path) = self.absent.iter().find(|(absent_name, _)| absent_name == name)?;
        Some(path)
    }

    /// Checks whether some environments load the file at `path`, and each of them may replace its value for a variable.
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

impl DeclaredEnvironment {
    /// Returns the sources that take precedence over a file, if it is loaded.
    fn sources_after(&self, path: &Path) -> Option<&[ValueSource]> {
        match self.sources.iter().rposition(|source| source.path() == Some(path)) {
            Some(position) => Some(&self.sources[position + 1..]),
            None if is_loaded_automatically(path) => Some(&self.sources),
            None => None,
        }
    }
}

impl ValueSource {
    pub(crate) fn path(&self) -> Option<&Path> {
        match self {
            Self::File(path) | Self::Unavailable { path, .. } => Some(path),
            Self::Variable(_) => None,
        }
    }

    /// Checks whether it sets a variable. A file that cannot be read may set any variable.
    pub(crate) fn may_set(&self, variable: &str, files: Files<'_>) -> bool {
        match self {
            Self::File(path) => {
                let file = files.get::<ParsedFile>(path);
                file.valid_document()
                    .is_none_or(|document| document.top_level().find(variable).is_some())
            }
            Self::Unavailable { .. } => true,
            Self::Variable(inline) => inline.name == variable,
        }
    }
}

/// Checks whether the command line applies to a module. Callers below it are its examples and tests.
fn is_root(module: &Module, files: Files<'_>) -> bool {
    let directory = &module.directory;
    module.has_backend()
        || module.files.iter().any(|file| file.role == Role::Values)
        || callers(directory, files).iter().all(|caller| caller.starts_with(directory))
}

/// Checks whether a scenario can give anything to a module: variables, or a declared workspace.
pub(crate) fn takes_inputs(module: &Module, files: Files<'_>) -> bool {
    module.has_variables() || has_declarations(&module.directory, files)
}

/// Checks whether the command line or the configuration of a directory declares any environment.
fn has_declarations(directory: &Path, files: Files<'_>) -> bool {
    files.option::<FlagEnvironment>().is_some()
        || !files.config_in(directory).more.terraform.environments.is_empty()
}
