//! The reasons why the lints for unused code, types and versions have no fix.

use crate::diagnostic::omission::OmissionReason;
use crate::version::MinorRelease;
use thiserror::Error;

/// The reason why an unused definition is not removed.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum RemovalRefusal {
    #[error("a string spells this name without `${{…}}`, and may be meant as a reference to it")]
    SpelledInString,
    #[error("code in `{directory}` may be meant to use this definition")]
    UsedBelow { directory: String },
    #[error("the name is declared more than once, or in a test")]
    NotSingleDefinition,
    #[error("`{script}` mentions this name, and may use it")]
    MentionedInScript { script: String },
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
    #[error("{0} may set the variable; if it does, remove it there first")]
    MayBeSet(VariableSetter),
    #[error("the example in `{path}` sets the variable; remove it there first")]
    SetInExample { path: String },
}

/// The reason why a variable gets no type.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum TypeRefusal {
    // The code does not show one type.
    #[error("cannot infer the type from how the variable is used; choose it by hand")]
    CannotInfer,
    #[error(
        "cannot infer the type: the default suggests `{suggested}`, but the uses do not confirm it; choose it by hand"
    )]
    UnconfirmedDefault { suggested: String },
    #[error(
        "the only known value is `\"\"`, which can mean \"not set\" for any type; choose the type by hand"
    )]
    AlwaysEmpty,
    #[error(
        "`type = {suggested}` could reject or convert a value that is passed to the variable; check those values first"
    )]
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
    #[error("{0} may set or use the variable in a way that `rf` cannot read")]
    InUnreadText(VariableSetter),
    #[error("choose the type by hand, since `rf` cannot see all values of the variable: {0}")]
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
    #[error(
        "no `.terraform.lock.hcl` shows which version you use; in a root module, run `terraform init`"
    )]
    NotLocked,
    #[error("the locked version is a pre-release")]
    LockedPreRelease,
    #[error("the module is also called from code that has its own `.terraform.lock.hcl`")]
    OtherLockFile,
    #[error("the module has several `required_providers` blocks")]
    SeveralRequiredProviders,
    #[error(
        "no file such as `.terraform-version` shows which version you use; take it from `terraform version`"
    )]
    NoSelectedRelease,
    #[error("the module may also be run with another tool or an older release")]
    OtherToolOrRelease,
    #[error("`{script}` names the older release {release}")]
    OlderReleaseInScript { script: String, release: MinorRelease },
    #[error("`source` needs Terraform 0.13, and the module allows older releases")]
    TooOldForSources,
    #[error("`rf` does not rewrite `provider` blocks or override files; change the code by hand")]
    NotInRequiredProviders,
    #[error("`rf` cannot tell who publishes the provider")]
    UnknownNamespace,
    #[error("a calling module has another `source` for the provider")]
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
    #[error("a README shows its remote `source`")]
    RemoteSourceInReadme,
    #[error("it is below `modules/` and nothing in this repository deploys it")]
    BelowModules,
}
