//! Why a module is not evaluated with some of the inputs that the repository gives it.

use super::OmissionReason;
use std::path::PathBuf;
use thiserror::Error;

/// Reason why the inputs from a variable file, a caller or a test are not checked.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedInputs {
    #[error("the module has too many different sets of inputs to evaluate them all")]
    TooManyScenarios,
    #[error("the inputs from the calling module `{caller}` are unknown: {cause}")]
    IncompleteCaller { caller: String, cause: Box<OmissionReason> },
    #[error(
        "`rf` cannot compute all keys in the `inputs` of a Terragrunt unit, so it does not know which variables keep their defaults"
    )]
    UnknownKeys,
    #[error("other modules have symlinks to these variables, and may use the variable files too")]
    LinkedVariables,

    // The module is not in the run.
    #[error("the values are passed to modules outside of the checked paths")]
    RecipientsOutsideRun,
    #[error("the values are only checked with their module, `./{module}`")]
    ModuleOutsideRun { module: PathBuf },

    // Tests.
    #[error("a test is only compared with its module if it is next to the module, or in `tests`")]
    TestWithoutModule,
    #[error("the values of a test or a query in JSON are not compared with its module")]
    TestInJson,
}

impl UncheckedInputs {
    pub(super) const fn remedy(&self) -> Option<&'static str> {
        match self {
            Self::LinkedVariables => Some("declare the environments in `rf-lint.toml`"),
            Self::RecipientsOutsideRun => Some("pass `--affected`"),
            Self::ModuleOutsideRun { .. } => Some("pass the directory of the module too"),
            _ => None,
        }
    }
}

/// Reason why the values of an environment are not checked. `rf environments` says more about each of these.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedEnvironment {
    #[error("the module has none of its declared environments")]
    NonePresent,
    #[error("`rf` cannot tell which module the variable file is for")]
    NoModule,
    #[error("`{path}` {cause}, so it may set any variable")]
    UnavailableFile { path: PathBuf, cause: FileUnavailability },
}

/// Reason why a variable file cannot be used. Its text continues a sentence whose subject is the file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum FileUnavailability {
    #[error("is missing")]
    Missing,
    #[error("is missing and ignored by Git")]
    Ignored,
    #[error("is not generated yet")]
    NotGenerated,
    #[error("is not copied by Terragrunt")]
    NotCopied,
    #[error("is not a file of the repository")]
    OutsideRepository,
    #[error("cannot be read as HCL")]
    Broken,
}

/// Reason why none of the inputs of one run of a module are known.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnknownRunInputs {
    /// The module lacks a variable file of a declared environment.
    #[error("`{path}` is missing")]
    MissingFile { path: PathBuf },
    #[error(transparent)]
    Unit(#[from] UnknownUnitInputs),
}

/// Reason why none of the inputs of a Terragrunt unit are known.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnknownUnitInputs {
    #[error("`rf` cannot compute all units of the stack")]
    Stack,
    #[error("the unit does not run a module of this repository")]
    UnknownModule,
    #[error("`rf` cannot tell whether a Terragrunt unit runs this module")]
    UncertainModule,
    #[error("a Terragrunt unit adds files that may override the `inputs`")]
    AddedFiles,
    #[error("a Terragrunt unit merges its inputs with a `merge_strategy` that is not known")]
    MergeStrategy,
    #[error("a Terragrunt unit has `extra_arguments` that may override the `inputs`")]
    ExtraArguments,
}
