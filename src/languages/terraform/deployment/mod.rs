//! The files and inputs that Terragrunt adds to the modules that it runs.
//!
//! The code for Terraform must not import the code for Terragrunt, so the engine passes Terragrunt in as an
//! [`Orchestrator`].

mod declared_environment;
pub(crate) mod deployed;
pub(super) mod evaluation_purpose;
pub(crate) mod overlay;
pub(crate) mod stack_instance;
pub(crate) mod unit_files;

pub(crate) use declared_environment::{DeclaredEnvironment, ValueSource};

use super::model::GeneratedSource;
use super::model::copies::ModuleLocation;
use crate::db::Files;
use crate::diagnostic::omission::UnknownUnitFiles;
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::languages::interface::symbols::{RenameError, SymbolRename};
use crate::semantic::types::{ObjectField, Type};
use crate::span::Span;
use evaluation_purpose::EvaluationPurpose;
use foldhash::HashMap;
use smol_str::SmolStr;
use stack_instance::StackInstance;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A directory from which a module is run with further files: a unit of Terragrunt.
#[derive(Default, PartialEq)]
pub(crate) struct Deployment {
    /// The directory in which it runs. For an instance of a stack, it need not exist.
    pub(crate) directory: PathBuf,
    /// The unit or the nested stack that a stack generates in the directory.
    pub(crate) instance: Option<Arc<StackInstance>>,
    /// The unit's own configuration file, followed by the files that it includes. Empty if the directory is not a unit.
    pub(crate) configs: Vec<PathBuf>,
    /// The directories of the local modules that the unit runs. There are several if `source` has a condition.
    pub(crate) modules: Vec<PathBuf>,
    /// The blocks that write or remove any file.
    pub(crate) generators: Vec<FileGenerator>,
    /// The first reason why the unit may add files that none of the `generators` accounts for.
    pub(crate) unknown_files: Option<UnknownUnitFiles>,
    pub(crate) copy: CopySettings,
}

impl Deployment {
    /// Returns the directory that has the files of the unit. For an instance of a stack, that is its source.
    pub(crate) fn home(&self) -> &Path {
        self.instance.as_ref().map_or(&self.directory, |instance| instance.source())
    }

    /// Returns the files of the stacks that generate the unit.
    pub(crate) fn stack_files(&self) -> impl Iterator<Item = &PathBuf> {
        self.instance.iter().flat_map(|instance| instance.stack_files())
    }

    /// Checks whether the unit may run the Terraform files in its own directory.
    pub(crate) fn runs_own_files(&self) -> bool {
        self.modules.iter().any(|module| module == self.home())
    }

    /// Checks whether the directory has a unit at all.
    pub(crate) const fn is_unit(&self) -> bool {
        !self.configs.is_empty()
    }

    /// Returns the Terraform files that the `generate` blocks of the unit write. The first call renders them.
    pub(crate) fn generated(&self, files: Files<'_>) -> Vec<Arc<GeneratedSource>> {
        orchestrator(files).generated_by(self, files).sources.clone()
    }
}

/// The result of rendering the `contents` of a unit's `generate` blocks.
#[derive(Default, PartialEq)]
pub(crate) struct GeneratedFiles {
    /// The Terraform files, once for each possible path and text.
    pub(crate) sources: Vec<Arc<GeneratedSource>>,
    /// The file and the header of each block whose contents come from `sensitive`.
    pub(crate) sensitive_blocks: Vec<(PathBuf, Span)>,
    /// The files whose text the contents read.
    pub(crate) templates: Vec<PathBuf>,
}

/// What a unit says about the files that are copied.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct CopySettings {
    /// The directory that the first step copies, if it is known and local.
    pub(crate) root: Option<PathBuf>,
    /// Whether `no_dot_terragrunt_cache` may turn the copy off.
    pub(crate) is_turned_off: bool,
    /// Whether some releases of Terragrunt copy the whole repository instead.
    pub(crate) may_copy_repository: bool,
    /// Whether a hook runs a script before Terraform, which may do anything to the copy.
    pub(crate) runs_script: bool,
    /// The globs in `include_in_copy`, which add hidden files.
    pub(crate) included: Vec<CopyGlob>,
    /// The globs in `exclude_from_copy`, which take precedence.
    pub(crate) excluded: Vec<CopyGlob>,
}

/// A glob that starts at the root of a copied directory.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct CopyGlob {
    pub(crate) text: String,
    /// Whether it certainly applies. The glob `**` stands for a list that is not known.
    pub(crate) is_certain: bool,
}

/// A `generate` block, or the `generate` of `remote_state`.
#[derive(Clone, PartialEq)]
pub(crate) struct FileGenerator {
    /// The configuration with the block.
    pub(crate) origin: PathBuf,
    pub(crate) header: Span,
    /// The path of the file, from the module.
    pub(crate) path: PathBuf,
    pub(crate) action: GeneratorAction,
    /// Whether its path and its action are known, and no block with the same path may run after it.
    pub(crate) is_certain: bool,
    /// Whether it writes the `backend` block for `remote_state`.
    pub(crate) writes_backend: bool,
    pub(crate) flaw: Option<GeneratorFlaw>,
}

/// A reason why the settings of a [`FileGenerator`] do not work, whatever files are there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum GeneratorFlaw {
    /// Terragrunt starts the file with a comment, which JSON does not have.
    SignedJson,
    /// The `comment_prefix` does not start a comment in a Terraform file.
    WrongCommentPrefix,
    /// The `path` comes from `sensitive`. For the `contents`, see [`GeneratedFiles::sensitive_blocks`].
    SensitiveSetting,
}

/// What a [`FileGenerator`] does if its file is already there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum GeneratorAction {
    Overwrite,
    /// It replaces a file with the signature of Terragrunt, and stops the run at any other file.
    OverwriteSigned,
    Skip,
    Stop,
    /// It is disabled, and removes the file.
    Remove,
    /// Like [`Self::Remove`], but it stops the run at a file without the signature.
    RemoveSigned,
    /// Its `if_exists` is not known.
    Unknown,
}

impl GeneratorAction {
    pub(crate) const fn removes(self) -> bool {
        matches!(self, Self::Remove | Self::RemoveSigned)
    }
}

/// The inputs and other values of a Terragrunt unit.
#[derive(Default)]
pub(crate) struct UnitValues {
    /// The objects that are merged into `inputs`. Later objects take precedence.
    pub(crate) inputs: Arc<[InputsObject]>,
    /// The variables in the `env_vars` of the unit. They take precedence over the inputs, but not over any file.
    pub(crate) environment: DeclaredEnvironment,
    /// The variable files and the variables that the unit passes on the command line. They take precedence
    /// over all other values.
    pub(crate) arguments: DeclaredEnvironment,
    /// The local values of the unit. They are only collected to answer a question, as `rf eval` does.
    pub(crate) locals: Vec<ObjectField>,
    /// The `values` that a stack gives to the unit. They are collected like `locals`.
    pub(crate) stack_values: Option<Type>,
    /// A note for each value that `rf eval` assumes and does not know, by the address of the value.
    pub(crate) assumptions: HashMap<String, String>,
}

/// An object that is merged into the `inputs` of a deployment.
pub(crate) struct InputsObject {
    /// The file in which the keys of the object are written.
    pub(crate) path: PathBuf,
    /// The entries whose names are known.
    pub(crate) values: Vec<InputEntry>,
    /// Whether the object sets no variables besides `values`.
    pub(crate) is_complete: bool,
    /// The value of any other variable that an incomplete object may set. The value can carry the reason why
    /// it is unknown.
    pub(crate) fallback_value: Type,
    /// Whether the evaluation of the module has to report values of the wrong type. The check of a unit only
    /// reports them in its own `inputs`, and only if they are not merged deeply or come from a stack.
    pub(crate) needs_type_check: bool,
}

impl InputsObject {
    /// Returns the value that a variable gets when `objects` are merged, or `None` if none of them can set it.
    pub(crate) fn last_value(objects: &[Self], name: &str) -> Option<Type> {
        for object in objects.iter().rev() {
            if let Some(input) = object.values.iter().find(|input| input.name == name) {
                return Some(input.value.clone());
            }
            if !object.is_complete {
                return Some(object.fallback_value.clone());
            }
        }
        None
    }
}

/// An entry of `inputs`, which sets a variable.
pub(crate) struct InputEntry {
    pub(crate) name: SmolStr,
    pub(crate) value: Type,
    pub(crate) name_span: Span,
    pub(crate) value_span: Span,
}

/// The copy of the remote module that a unit runs.
pub(crate) struct UnitModule {
    pub(crate) location: ModuleLocation,
    pub(crate) source: String,
    /// The span in the unit's own file that stands for the module: its `source`, unless that is in an included file.
    pub(crate) span: Span,
}

/// A program that runs Terraform modules. Terragrunt is the only one.
pub(crate) trait Orchestrator: Sync {
    /// Returns the deployment in a directory, which is empty if there is none.
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment>;

    /// Returns the contents of the files that a deployment generates.
    fn generated_by(&self, deployment: &Deployment, files: Files<'_>) -> Arc<GeneratedFiles>;

    /// Returns the files whose text a deployment reads, as with `file("provider.tf")`.
    fn templates_of(&self, deployment: &Deployment, files: Files<'_>) -> Vec<PathBuf>;

    /// Returns the copy of the remote module that the unit in a directory runs, if there is one.
    fn remote_module_of(&self, directory: &Path, files: Files<'_>) -> Option<UnitModule>;

    /// Returns the units that the stack in a directory generates, and whether they are all of its units.
    fn units_of_stack(&self, directory: &Path, files: Files<'_>) -> (Vec<Arc<Deployment>>, bool);

    /// Returns the copies that stacks make of the unit in a directory. Searches the repository.
    fn instances_of_unit(&self, directory: &Path, files: Files<'_>) -> Vec<Arc<Deployment>>;

    /// Checks whether a directory has a unit or a stack that is planned in place. Searches the repository.
    fn is_planned_in_place(&self, directory: &Path, files: Files<'_>) -> bool;

    /// Checks whether the repository around `directory` has any deployment. Searches the repository.
    fn has_deployments(&self, directory: &Path, files: Files<'_>) -> bool;

    /// Returns the deployments that run or may run a module. Searches the repository.
    fn deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>>;

    /// Like [`Self::deployments_of`], as if no stack were expanded and each unit ran in its own directory. The list of
    /// roots uses these, so that a path which CI plans does not come or go with the values of a stack.
    fn unexpanded_deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>>;

    /// Checks whether a deployment reads the text of a file. Searches the repository.
    fn is_template(&self, path: &Path, files: Files<'_>) -> bool;

    /// Checks whether a deployment gives a variable file to its module. Searches the repository.
    fn uses_variable_file(&self, path: &Path, files: Files<'_>) -> bool;

    /// Returns a configuration whose inputs or arguments may set the variable `name` of a module.
    /// Searches the repository.
    fn find_setter(&self, module: &Path, name: &str, files: Files<'_>) -> Option<PathBuf>;

    /// Returns the generated files that are added to a module, or may call it. Searches the repository.
    fn generated_texts(&self, module: &Path, files: Files<'_>) -> Vec<Arc<str>>;

    /// Returns the values of a deployment. Fails if something that cannot be known may replace any input.
    fn values_of(
        &self,
        deployment: &Deployment,
        purpose: EvaluationPurpose,
        files: Files<'_>,
    ) -> Result<UnitValues, UnknownUnitInputs>;

    /// Refuses a rename if a deployment may use the symbol of a `module` in a way that cannot be changed.
    fn check_rename(
        &self,
        rename: &SymbolRename<'_>,
        module: &Path,
        files: Files<'_>,
    ) -> Result<(), RenameError>;
}

/// Returns the orchestrator that the engine has passed to the workspace.
pub(crate) fn orchestrator(files: Files<'_>) -> &'static dyn Orchestrator {
    *files.service()
}
