//! The names of scenarios and of their files, for messages and baselines.

use super::layers::InputLayer;
use super::scenario::Scenario;
use crate::db::{Files, parent};
use crate::diagnostic::facts::{EnvironmentKind, FailingEnvironment};
use crate::languages::terraform::model::Declaration;
use crate::quoting::code_span;
use crate::text::PathText;
use std::path::{Path, PathBuf};

impl Scenario {
    /// Returns the declared name of its environment, or the path of its variable file or Terragrunt unit. If the
    /// root module has none of these, a child module uses the directory of the root module.
    pub(crate) fn environment_name(&self, files: Files<'_>) -> Option<String> {
        let name = self.spell_environment(&|path| from_repository(path, files).to_owned())?;
        (!name.is_empty()).then_some(name)
    }

    /// Returns its environment for a diagnostic that these `variables` cause, or the workspace if it `uses_workspace`.
    pub(crate) fn failing_environment(
        &self,
        variables: &[&Declaration],
        uses_workspace: bool,
        files: Files<'_>,
    ) -> Option<FailingEnvironment> {
        let from_here = |path: &Path| {
            files
                .path_from_current_directory(path)
                .unwrap_or_else(|| from_repository(path, files).to_owned())
        };

        if let Some(declared) = &self.declared_environment {
            let named = |kind| Some(FailingEnvironment::named(declared.name.clone(), kind));
            if declared.location.is_some() {
                return named(EnvironmentKind::Declared);
            }

            // The command line is named after the flag that gives the value, or else after its last file.
            let layers = || variables.iter().filter_map(|it| Some(self.input(it.id)?.layer));
            if layers().any(InputLayer::is_inline) {
                return named(EnvironmentKind::Flag("--var"));
            }
            if declared.sources.iter().all(|source| source.path().is_none()) {
                if uses_workspace {
                    return named(EnvironmentKind::Flag("--workspace"));
                }

                // The value is in a file that Terraform loads by itself.
                let path = &layers().find(|layer| layer.call.is_none())?.path;
                return Some(FailingEnvironment {
                    name: from_repository(path, files).with_slashes(),
                    name_from_here: from_here(path).with_slashes(),
                    kind: EnvironmentKind::File,
                });
            }
        }

        let is_caller = self.declared_environment.is_none()
            && self.instance.is_none()
            && self.environment_path.is_none();
        Some(FailingEnvironment {
            name: self.environment_name(files)?,
            name_from_here: self.spell_environment(&from_here)?,
            kind: if is_caller { EnvironmentKind::Caller } else { EnvironmentKind::File },
        })
    }

    /// Returns the name of its environment. `shorten` makes a path in the name relative.
    fn spell_environment(&self, shorten: &dyn Fn(&Path) -> PathBuf) -> Option<String> {
        if let Some(declared) = &self.declared_environment {
            // The command line has no name, but usually a file.
            if declared.location.is_none()
                && let Some(path) = declared.sources.iter().rev().find_map(|source| source.path())
            {
                return Some(shorten(path).with_slashes());
            }
            return Some(declared.name.clone());
        }

        if let Some(instance) = &self.instance {
            return Some(instance.spell_name(shorten));
        }

        let path = self.environment_path.as_ref().or(self.callers.first())?;
        Some(shorten(path).with_slashes())
    }

    /// Returns the name of this run of the root module in `directory`. Baselines store it, so it must not change.
    pub(super) fn name_in_baseline(&self, directory: &Path, files: Files<'_>) -> String {
        let root = from_repository(directory, files).with_slashes();
        let root = if root.is_empty() { ".".to_owned() } else { root };

        // Only an environment in the configuration file has a location.
        let is_configured =
            self.declared_environment.as_ref().is_some_and(|declared| declared.location.is_some());
        match self.environment_name(files) {
            // Many root modules can have an environment that is called `prod`.
            Some(name) if is_configured => format!("{root} ({name})"),
            Some(path) => path,
            None => root,
        }
    }

    /// Returns its variable file, its Terragrunt unit or its instance of a stack, in backticks.
    pub(crate) fn quoted_environment(&self, files: Files<'_>) -> Option<String> {
        match &self.instance {
            Some(instance) => Some(code_span(&instance.name(files))),
            None => Some(quoted_path(self.environment_path.as_ref()?, files)),
        }
    }

    /// Returns the name for messages, such as `module.db` with `prod.tfvars`.
    pub(crate) fn name(&self, files: Files<'_>) -> String {
        let environment = match &self.declared_environment {
            Some(declared) => Some(format!("environment {}", code_span(&declared.name))),
            None => self.quoted_environment(files),
        };
        let last_layer = match self.layers.last() {
            Some(layer) if !layer.is_inline() => layer,
            _ => return environment.unwrap_or_else(|| "the defaults".to_owned()),
        };

        let file = quoted_path(&last_layer.path, files);
        let Some(call) = &last_layer.call else { return environment.unwrap_or(file) };

        let address = code_span(&call.block().symbol.address);
        match environment {
            Some(environment) => format!("{address} in {file} with {environment}"),
            None => format!("{address} in {file}"),
        }
    }
}

/// Returns a path in backticks, relative to the top of its repository.
pub(super) fn quoted_path(path: &Path, files: Files<'_>) -> String {
    code_span(&from_repository(path, files).with_slashes())
}

/// Returns a path relative to the top of its repository.
pub(crate) fn from_repository<'p>(path: &'p Path, files: Files<'_>) -> &'p Path {
    let directory = if files.directory(path, "").is_some() { path } else { parent(path) };
    path.trim_prefix(files.repository(directory))
}
