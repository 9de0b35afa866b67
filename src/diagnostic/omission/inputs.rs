//! Why a module is not evaluated with some of the inputs that the repository gives it.

use super::OmissionReason;
use std::path::PathBuf;
use thiserror::Error;

/// Reason why the inputs from a variable file, a caller or a test are not checked.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedInputs {
    #[error("the module has too many input combinations to evaluate")]
    TooManyScenarios,
    #[error("the inputs from the calling module `{caller}` are unknown: {cause}")]
    IncompleteCaller { caller: String, cause: Box<OmissionReason> },
    #[error("some keys in the unit's `inputs` are unknown and might override defaults")]
    UnknownKeys,
    #[error("other modules symlink these variables and might share the variable files")]
    LinkedVariables,

    // The module is not in the run.
    #[error("only modules in the given paths are evaluated")]
    RecipientsOutsideRun,
    #[error("the values are only checked with their module, `./{module}`")]
    ModuleOutsideRun { module: PathBuf },

    // Tests.
    #[error("tests must be in their module's directory or in `tests` to be checked against it")]
    TestWithoutModule,
    #[error("JSON tests and queries are not checked against their module")]
    TestInJson,
}

impl UncheckedInputs {
    pub(super) const fn remedy(&self) -> Option<&'static str> {
        match self {
            Self::LinkedVariables => Some("declare the environments in `rf-lint.toml`"),
            Self::RecipientsOutsideRun => Some("pass `--affected` to check them too"),
            Self::ModuleOutsideRun { .. } => Some("also pass the module's directory"),
            _ => None,
        }
    }
}

/// Reason why the values of an environment are not checked. `rf environments` says more about each of these.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedEnvironment {
    #[error("none of the declared environments exist for this module")]
    NonePresent,
    #[error("no matching module was found")]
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
    #[error("is missing, and has a sample beside it")]
    HasSample,
    #[error("is not generated yet")]
    NotGenerated,
    #[error("is not copied by Terragrunt")]
    NotCopied,
    #[error("is not in the repository")]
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
    #[error("some of the stack's units could not be resolved")]
    Stack,
    #[error("the unit has no module in this repository")]
    UnknownModule,
    #[error("`rf` cannot tell whether a Terragrunt unit runs this module")]
    UncertainModule,
    #[error("a Terragrunt unit adds files that might override its `inputs`")]
    AddedFiles,
    #[error("a Terragrunt unit merges its inputs with an unknown `merge_strategy`")]
    MergeStrategy,
    #[error("a Terragrunt unit has `extra_arguments` that might override its `inputs`")]
    ExtraArguments,
}
