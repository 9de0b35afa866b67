//! Why a call of a module is not compared with that module.

use super::GapReasons;
use thiserror::Error;

/// Reason why the directory of the module that a call runs is not known.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnknownTarget {
    #[error("the source is not a constant")]
    ComputedSource,
    #[error("the version is not a constant")]
    ComputedVersion,
    #[error("the source is not a directory of the repository")]
    MissingDirectory,
    #[error("its Git submodule is not checked out; run `git submodule update --init`")]
    MissingSubmodule,
    #[error("the module is not installed; run `terraform get`")]
    NotInstalled,
    #[error(
        "modules were downloaded, but `modules.json` is missing; \
         `terraform get` does not write that file if a call has an error, so fix the errors that it prints"
    )]
    MissingManifest,

    // Terragrunt.
    #[error("the module of the unit is not in `.terragrunt-cache`; run `terragrunt init`")]
    NotCached,
    #[error("`.terragrunt-cache` has another version of the module; run `terragrunt init`")]
    OutdatedCache,
    #[error("a Terragrunt unit adds code to the child module")]
    ChangedByUnit,

    // The source map.
    #[error(
        "the source names this repository; add `{entry}` to `[terraform.source-map]` in `rf-lint.toml`"
    )]
    OwnRemote { entry: String },
    #[error("the directory in the source map does not have the module")]
    MissingInCheckout,
    #[error(
        "the source map in a configuration must point into the repository; pass `--source-map`"
    )]
    MappedOutside,
}

impl UnknownTarget {
    pub(super) fn short_cause(&self) -> String {
        let cause = match self {
            Self::MissingSubmodule => "its Git submodule is not checked out",
            Self::NotInstalled => "the module is not installed",
            Self::MissingManifest => "modules were downloaded, but `modules.json` is missing",
            Self::NotCached => "the module of the unit is not in `.terragrunt-cache`",
            Self::OutdatedCache => "`.terragrunt-cache` has another version of the module",
            Self::OwnRemote { .. } => "the source names this repository",
            Self::MappedOutside => {
                "the source map in a configuration must point into the repository"
            }
            _ => return self.to_string(),
        };
        cause.to_owned()
    }
}

/// Reason why the arguments of a `module` block, or the inputs of a Terragrunt unit, are not checked.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedCall {
    // `module` blocks.
    #[error("the calls below the module do not end")]
    EndlessCalls,
    #[error("a part of the module is not known: {gaps}")]
    IncompleteModule { gaps: GapReasons },

    // Terragrunt.
    #[error("the source in the stack has no configuration in this repository")]
    UnknownSourceOfStack,
    #[error("the source in the stack is remote; add it to `[terraform.source-map]`")]
    RemoteUnit,
    #[error("the `source` in the stack is computed from a value that is not known")]
    ComputedSource,
    #[error("the `path` in the stack is not a known directory below the stack")]
    ComputedPath,
    #[error("another configuration is at the `path` in the stack")]
    OccupiedPath,
    #[error("`rf` does not follow `{name}` in a stack")]
    StackSetting { name: &'static str },
    #[error("the stack has a syntax error")]
    BrokenStack,
    #[error("the stack includes itself, or generates too many units")]
    EndlessStack,
    #[error("the stack is a template without a known copy; use it in another stack")]
    UnusedTemplate,
    #[error("the source of the unit is not one known module")]
    UnknownSourceOfUnit,
    #[error("a part of the module of the unit is not known")]
    IncompleteModuleOfUnit,
    #[error("the inputs in `terragrunt.hcl.json` are not compared with the module")]
    UnitInJson,
    #[error("the unit is copied to the place where it is run, and no copy is known")]
    CopiedUnit,
}

impl UncheckedCall {
    pub(super) fn short_cause(&self) -> String {
        match self {
            Self::IncompleteModule { .. } => "a part of the module is not known".to_owned(),
            _ => self.to_string(),
        }
    }
}

/// Reason why a `module` block in Markdown is not checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedExample {
    #[error("the path of its file suggests that it shows an old version")]
    OldVersion,
    #[error("it is not in a fenced block with a language such as `hcl`")]
    NotFenced,
    #[error("it is not valid HCL")]
    InvalidSyntax,
    #[error("its `source` does not lead to a module of this repository")]
    UnknownSource,
    #[error("it has a block where a call can only have arguments")]
    NestedBlock,
}
