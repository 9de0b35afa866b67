//! The files and inputs that Terragrunt adds to the modules that it runs.
//!
//! The code for Terraform must not import that for Terragrunt, so the engine passes it in as an
//! [`Orchestrator`].

use super::editor::UseSearch;
use crate::db::Files;
use crate::span::Span;
use crate::types::Type;
use smol_str::SmolStr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The identifier that replaces unknown parts of generated files.
pub(crate) const UNKNOWN_NAME: &str = "__unknown__";

/// A directory from which a module is run with further files: a unit of Terragrunt.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Deployment {
    pub(crate) directory: PathBuf,
    /// Its own configuration, followed by those that it includes. Empty if the directory is not a unit.
    pub(crate) configs: Vec<PathBuf>,
    /// The directories of the local modules that it runs; several if that depends on a condition.
    pub(crate) modules: Vec<PathBuf>,
    pub(crate) generated: Vec<Generated>,
    /// Whether it may generate further files.
    pub(crate) is_partial: bool,
    /// The files whose text it reads.
    pub(crate) templates: Vec<PathBuf>,
}

/// A Terraform file that a deployment generates.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Generated {
    /// The configuration with the `generate` block.
    pub(crate) origin: PathBuf,
    /// The span of the header of that block.
    pub(crate) header: Span,
    pub(crate) name: PathBuf,
    pub(crate) text: Arc<str>,
}

/// An object that is merged into the `inputs` of a deployment.
pub(crate) struct Inputs {
    /// The file in which its keys are written.
    pub(crate) path: PathBuf,
    pub(crate) values: Vec<Input>,
    /// Whether it sets no other variables.
    pub(crate) is_complete: bool,
}

/// An entry of `inputs`, which sets a variable.
pub(crate) struct Input {
    pub(crate) name: SmolStr,
    pub(crate) value: Type,
    pub(crate) name_span: Span,
    pub(crate) value_span: Span,
}

/// A program that runs Terraform modules. Terragrunt is the only one.
pub(crate) trait Orchestrator: Sync {
    /// Returns the deployment in a directory, which is empty if there is none.
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment>;

    /// Checks whether a directory has a unit or a stack that is planned in place. Searches the repository.
    fn plans(&self, directory: &Path, files: Files<'_>) -> bool;

    /// Returns the deployments that run or may run a module. Searches the repository.
    fn deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>>;

    /// Checks whether a deployment reads the text of a file. Searches the repository.
    fn is_template(&self, path: &Path, files: Files<'_>) -> bool;

    /// Checks whether the inputs or the arguments of a deployment may set the variable `name` of a module.
    /// Searches the repository.
    fn may_set_variable(&self, module: &Path, name: &str, files: Files<'_>) -> bool;

    /// Returns the generated files that are added to a module, or may call it. Searches the repository.
    fn generated_texts(&self, module: &Path, files: Files<'_>) -> Vec<Arc<str>>;

    /// Returns the objects that are merged into the inputs of a deployment. Later ones take precedence.
    ///
    /// Fails with the reason if something unknown may replace any of the inputs.
    fn inputs_of(
        &self,
        deployment: &Deployment,
        files: Files<'_>,
    ) -> Result<Arc<[Inputs]>, &'static str>;

    /// Refuses a rename if a deployment may use the symbol in a way that cannot be changed.
    fn check_rename(&self, search: &UseSearch<'_>) -> Result<(), String>;
}

/// Returns the orchestrator that the engine has passed to the workspace.
pub(crate) fn orchestrator(files: Files<'_>) -> &'static dyn Orchestrator {
    *files.option().expect("a project gives its workspace the orchestrator")
}
