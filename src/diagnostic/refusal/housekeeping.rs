//! The reasons why the lints for unused code, types and versions have no fix.

use crate::version::MinorRelease;
use thiserror::Error;

/// The reason why an unused definition is not removed.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum RemovalRefusal {
    #[error("an invalid reference may mean it")]
    InvalidReference,
    #[error("a reference in `{directory}` may mean it")]
    UsedBelow { directory: String },
    #[error("it has several definitions, or is in a test")]
    NotSingleDefinition,
    #[error("a script or a template mentions it")]
    MentionedInScript,
    #[error("`{script}` may copy files together that define and use it")]
    CopiedByScript { script: String },
    #[error("its value can fail, and so may be a check")]
    ValueCanFail,
    #[error("reading it may have an effect, or be a check")]
    DataSourceHasEffect,
    #[error("objects in the state may still need it")]
    NeededByState,
    #[error("its `validation` can reject inputs")]
    HasValidation,
    #[error("{0} may set it")]
    MayBeSet(VariableSetter),
    #[error("a README or a sample sets it")]
    SetInExample,
    #[error("it is in JSON, or is the only item of its block")]
    CannotBeCutOut,
}

/// The reason why a variable gets no type.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum TypeRefusal {
    #[error("not all of its uses can be read")]
    UnreadableUses,
    #[error("it has several definitions")]
    SeveralDefinitions,
    #[error("Terraform only has such types since 0.12")]
    OldTerraform,
    #[error("it has no use that shows its type")]
    NoUse,
    #[error("its uses do not all convert it to one type")]
    UsesDisagree,
    #[error("its uses do not all convert it to the type of its default")]
    UsesDisagreeWithDefault,
    #[error("a use may depend on another type than the type of its default")]
    UseNeedsOtherType,
    #[error("a test or generated code may use it")]
    UsedInUnreadCode,
    #[error("not all inputs of the module are known")]
    UnknownInputs,
    #[error("an input or an example may have another type")]
    InputOfOtherType,
    #[error("an empty string can mean \"not set\" for any type")]
    OnlyEmptyStrings,
}

/// The reason why no version constraint, or no source of a provider, is added.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum VersionRefusal {
    #[error("the lock file has mistakes")]
    BrokenLockFile,
    #[error("no lock file has its version")]
    NotLocked,
    #[error("the locked version is a pre-release")]
    LockedPreRelease,
    #[error("other code runs the module, with its own lock file")]
    OtherLockFile,
    #[error("the module has several `required_providers` blocks")]
    SeveralRequiredProviders,
    #[error("neither a version file nor the configuration has a version")]
    NoSelectedRelease,
    #[error("the module may also be run with another tool or an older release")]
    OtherToolOrRelease,
    #[error("`{script}` names the older release {release}")]
    OlderReleaseInScript { script: String, release: MinorRelease },
    #[error("Terraform only has sources since 0.13")]
    TooOldForSources,
    #[error("only entries of `required_providers` are rewritten, and not in override files")]
    NotInRequiredProviders,
    #[error("the namespace of the provider is not known")]
    UnknownNamespace,
    #[error("a caller has another source")]
    OtherSourceInCaller,
    #[error("the entry is in JSON, or is not a literal")]
    EntryNotLiteral,
}

/// Something in a repository that may set a variable.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum VariableSetter {
    #[error("a caller")]
    Caller,
    #[error("a variable file, a test or other code")]
    Code,
    #[error("a script")]
    Script,
    #[error("Terragrunt")]
    Terragrunt,
}

/// The evidence that other repositories call a module.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum PublicationSign {
    #[error("its README lists its inputs")]
    InputsInReadme,
    #[error("a README gives its remote source")]
    RemoteSourceInReadme,
    #[error("it is below `modules`, and nothing here deploys it")]
    BelowModules,
}
