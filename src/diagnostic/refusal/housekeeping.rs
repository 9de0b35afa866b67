//! The reasons why the lints for unused code, types and versions have no fix.

use crate::version::MinorRelease;
use thiserror::Error;

/// The reason why an unused definition is not removed.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum RemovalRefusal {
    #[error("an unknown name elsewhere in the module may be a typo of this name")]
    InvalidReference,
    #[error("code in `{directory}` may be meant to use this definition")]
    UsedBelow { directory: String },
    #[error("the name is declared more than once, or in a test")]
    NotSingleDefinition,
    #[error("a script or a template mentions this name")]
    MentionedInScript,
    #[error("`{script}` may copy in a file that uses this definition")]
    CopiedByScript { script: String },
    #[error("the local value may be there to fail the plan on bad input")]
    ValueCanFail,
    #[error("the data source may be there to check that something exists, or for a side effect")]
    DataSourceHasEffect,
    #[error("resources in the state may still need this provider configuration")]
    NeededByState,
    #[error("the `validation` of the variable may be there to reject bad input")]
    HasValidation,
    #[error("removing the variable could break {0}")]
    MayBeSet(VariableSetter),
    #[error("a README or a sample file sets the variable")]
    SetInExample,
}

/// The reason why a variable gets no type.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum TypeRefusal {
    #[error("cannot infer the type from how the variable is used")]
    CannotInfer,
    #[error("the variable may hold values of more than one type")]
    SeveralTypes,
    #[error("`rf` cannot read all code that sets or uses the variable")]
    UnreadCode,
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
    #[error("no `.terraform.lock.hcl` shows which version you use")]
    NotLocked,
    #[error("the locked version is a pre-release")]
    LockedPreRelease,
    #[error("the module is also called from code that has its own `.terraform.lock.hcl`")]
    OtherLockFile,
    #[error("the module has several `required_providers` blocks")]
    SeveralRequiredProviders,
    #[error("no file such as `.terraform-version` shows which version you use")]
    NoSelectedRelease,
    #[error("the module may also be run with another tool or an older release")]
    OtherToolOrRelease,
    #[error("`{script}` names the older release {release}")]
    OlderReleaseInScript { script: String, release: MinorRelease },
    #[error("`source` needs Terraform 0.13, and the module allows older releases")]
    TooOldForSources,
    #[error("only entries of `required_providers` are rewritten, and not in override files")]
    NotInRequiredProviders,
    #[error("`rf` cannot tell who publishes the provider")]
    UnknownNamespace,
    #[error("a calling module has another `source` for the provider")]
    OtherSourceInCaller,
}

/// Something in a repository that may set a variable.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum VariableSetter {
    #[error("a calling module that sets it")]
    Caller,
    #[error("a variable file, a test or other code that sets it")]
    Code,
    #[error("a script that sets it")]
    Script,
    #[error("a Terragrunt unit that sets it")]
    Terragrunt,
}

/// The evidence that other repositories call a module.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum PublicationSign {
    #[error("its README lists its inputs")]
    InputsInReadme,
    #[error("a README shows its remote `source`")]
    RemoteSourceInReadme,
    #[error("it is in `modules` and nothing here deploys it")]
    BelowModules,
}
