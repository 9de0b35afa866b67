//! The reasons why the lints for unused code, types and versions have no fix.

use crate::diagnostic::omission::OmissionReason;
use crate::version::MinorRelease;
use thiserror::Error;

/// The reason why an unused definition is not removed.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum RemovalRefusal {
    #[error("this name appears in a string that might be missing its `${{…}}`")]
    SpelledInString,
    #[error("code in `{directory}` might need this definition")]
    UsedElsewhere { directory: String },
    #[error("the name is declared more than once, or in a test")]
    NotSingleDefinition,
    #[error("`{script}` mentions this name and might use it")]
    MentionedInScript { script: String },
    #[error("`{script}` might copy in a file that uses this definition")]
    CopiedByScript { script: String },
    #[error("this local can fail, so it might be a deliberate input check")]
    ValueCanFail,
    #[error("this data source might be an existence check or have a side effect")]
    DataSourceHasEffect,
    #[error("resources in the state may still need this provider configuration")]
    NeededByState,
    #[error("this variable's `validation` might be a deliberate input check")]
    HasValidation,
    #[error("this variable is deprecated, so callers elsewhere might still set it")]
    Deprecated,
    #[error("`{call}` lacks a required argument with this name, so it might need this value")]
    MissingInCall { call: String },
    #[error("other code reads the variable with the same name, and might mean this local instead")]
    VariableReadInstead,
    #[error("{0} might still set this variable; remove it there first")]
    MayBeSet(VariableSetter),
    #[error("the example in `{path}` sets the variable; remove it there first")]
    SetInExample { path: String },
}

/// The reason why a variable gets no type.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum TypeRefusal {
    // The code does not show one type.
    #[error("cannot infer the type from its uses")]
    CannotInfer,
    #[error("the default suggests `{suggested}`, but other types might also work")]
    UnconfirmedDefault { suggested: String },
    #[error("the only known value is `\"\"`, which can mean \"not set\" for any type")]
    AlwaysEmpty,
    #[error("`type = {suggested}` might reject or convert an existing input")]
    MayChangeInput { suggested: String },

    // Some uses or inputs are not known.
    #[error("the module is too large for `rf` to follow all uses of the variable")]
    TooLarge,
    #[error(
        "`{path}` uses variables in JSON or in a very large value, where `rf` cannot follow them"
    )]
    UnparsedUses { path: String },
    #[error("the test `{path}` uses the variable, and `rf` does not infer types from tests")]
    UsedInTest { path: String },
    #[error("{0} might set or use this variable, so its type is uncertain")]
    InUnreadText(VariableSetter),
    #[error("cannot verify the type because {0}")]
    UnknownInputs(Box<OmissionReason>),

    #[error("the variable is declared more than once")]
    SeveralDefinitions,
    #[error("the module allows Terraform 0.11, which has no such types")]
    OldTerraform,
}

/// The reason why no version constraint, or no source of a provider, is added.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum VersionRefusal {
    #[error("`.terraform.lock.hcl` has errors")]
    BrokenLockFile,
    #[error("this provider has no locked version")]
    NotLocked,
    #[error("the locked version is a pre-release")]
    LockedPreRelease,
    #[error("the module is also called from code that has its own `.terraform.lock.hcl`")]
    OtherLockFile,
    #[error("the module has several `required_providers` blocks")]
    SeveralRequiredProviders,
    #[error(
        "your Terraform version is unknown; add `required_version = \">= X\"`, where X is the number that `terraform version` prints"
    )]
    NoSelectedRelease,
    #[error("the module may also be run with another tool or an older release")]
    OtherToolOrRelease,
    #[error("`{script}` mentions the older version {release}")]
    OlderReleaseInScript { script: String, release: MinorRelease },
    #[error("`source` needs Terraform 0.13, and the module allows older releases")]
    TooOldForSources,
    #[error("`rf` does not rewrite `provider` blocks or override files; change the code by hand")]
    NotInRequiredProviders,
    #[error("`rf` cannot tell who publishes the provider")]
    UnknownNamespace,
    #[error("a calling module uses a different `source` for the provider")]
    OtherSourceInCaller,
}

/// Something in a repository that may set a variable.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum VariableSetter {
    #[error("the calling module in `{directory}`")]
    Caller { directory: String },
    /// A variable file, a test, a script, or a configuration of Terragrunt.
    #[error("`{path}`")]
    File { path: String },
    #[error("the code in a Terragrunt `generate` block")]
    GeneratedCode,
    #[error("an environment in `rf-lint.toml` or on the command line")]
    Environment,
}

/// The evidence that other repositories call a module.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum PublicationSign {
    #[error("its README lists its inputs")]
    InputsInReadme,
    #[error("a README shows how to call it remotely")]
    RemoteSourceInReadme,
    #[error("it is in `modules/` and is not deployed from this repository")]
    BelowModules,
    #[error("it has examples, and nothing else in this repository calls it")]
    OnlyExamples,
}
