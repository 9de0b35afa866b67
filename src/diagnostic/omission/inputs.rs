//! Why a module is not evaluated with some of the inputs that the repository gives it.

use std::path::PathBuf;
use thiserror::Error;

/// Reason why the inputs from a variable file, a caller or a test are not checked.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedInputs {
    #[error("the repository has more inputs for the module than are evaluated")]
    TooManyScenarios,
    #[error("a caller or its inputs cannot be read completely")]
    IncompleteCaller,
    #[error("some keys of the `inputs` of a unit are not known, so the unit may set any variable")]
    UnknownKeys,
    #[error(
        "other modules link to these variables, but are not checked with the variable files; declare their environments"
    )]
    LinkedVariables,

    // The module is not in the run.
    #[error("the modules that get its values are not a part of the run; pass `--affected`")]
    RecipientsOutsideRun,
    #[error("its values are only checked with their module; pass `./{module}` too")]
    ModuleOutsideRun { module: PathBuf },

    // Tests.
    #[error("a test is only compared with its module if it is next to the module, or in `tests`")]
    TestWithoutModule,
    #[error("the values of a test or a query in JSON are not compared with its module")]
    TestInJson,
}

impl UncheckedInputs {
    pub(super) fn short_cause(&self) -> String {
        match self {
            Self::LinkedVariables => {
                "other modules link to these variables, but are not checked with the variable files"
                    .to_owned()
            }
            Self::RecipientsOutsideRun => {
                "the modules that get its values are not a part of the run".to_owned()
            }
            Self::ModuleOutsideRun { .. } => {
                "its values are only checked with their module".to_owned()
            }
            _ => self.to_string(),
        }
    }
}

/// Reason why the values of an environment are not checked. `rf environments` says more about each of these.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedEnvironment {
    #[error("the module has none of its declared environments")]
    NonePresent,
    #[error("there is no module in this directory whose variables they could be compared with")]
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
    #[error("it is a stack with units that are not known")]
    Stack,
    #[error("it runs no known module of this repository")]
    UnknownModule,
    #[error("it is not known whether a Terragrunt unit runs the module with its inputs")]
    UncertainModule,
    #[error("a Terragrunt unit adds files that may replace its inputs")]
    AddedFiles,
    #[error("a Terragrunt unit merges its inputs with a `merge_strategy` that is not known")]
    MergeStrategy,
    #[error("a Terragrunt unit has `extra_arguments` that may replace its inputs")]
    ExtraArguments,
}
