//! Why a call of a module is not compared with that module.

use super::reason::CHECK_OUT_SUBMODULES;
use super::{GapReason, GapReasons, UnknownUnitFiles};
use crate::diagnostic::program::CommandAdvice;
use thiserror::Error;

/// Reason why the directory of the module that a call runs is not known.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnknownTarget {
    #[error("`source` or `version` is not a constant")]
    ComputedSource,
    #[error("`source` is invalid")]
    InvalidSource,
    #[error("the `source` directory `{path}` is missing or outside the repository")]
    MissingDirectory { path: String },
    #[error("a Git submodule is not checked out")]
    MissingSubmodule,
    #[error("the module is not installed")]
    NotInstalled,
    #[error(
        "modules were downloaded, but `modules.json` is missing, probably because a module call failed"
    )]
    MissingManifest,

    // Terragrunt.
    #[error("this module version is not in `.terragrunt-cache`")]
    NotCached,
    #[error("a Terragrunt unit adds code to the child module")]
    ChangedByUnit,

    // The source map.
    #[error("the source is this repository, but the source map has no entry `{entry}`")]
    OwnRemote { entry: String },
    #[error("the source map only has a working copy, which may differ from the pinned release")]
    OnlyWorkingCopy,
    #[error("the module is not where the source map points")]
    MissingInCheckout,
    #[error("the source map in `rf-lint.toml` cannot point outside the repository")]
    MappedOutside,
}

impl UnknownTarget {
    pub(super) const fn remedy(&self) -> Option<&'static str> {
        match self {
            Self::MissingSubmodule => Some(CHECK_OUT_SUBMODULES),
            Self::NotCached => Some("run `terragrunt init` in each unit"),
            Self::OwnRemote { .. } => Some("add this repository to `[terraform.source-map]`"),
            Self::MissingInCheckout => Some("correct the path in the source map"),
            Self::MappedOutside => Some("pass `--source-map`"),
            _ => None,
        }
    }

    pub(super) fn command(&self) -> Option<CommandAdvice> {
        match self {
            Self::NotInstalled => Some(CommandAdvice::new("run", "get", " in each root module")),
            Self::MissingManifest => {
                Some(CommandAdvice::new("fix the errors that", "get", " prints"))
            }
            _ => None,
        }
    }
}

/// Reason why the arguments of a `module` block, or the inputs of a Terragrunt unit, are not checked.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedCall {
    // `module` blocks.
    #[error("the child modules call each other in a cycle")]
    EndlessCalls,
    #[error("the module calls are nested more than {limit} levels deep")]
    DeepCalls { limit: usize },
    #[error("the module could only be partially read: {gaps}")]
    IncompleteModule { gaps: GapReasons },

    // Terragrunt.
    #[error("the stack's `source` is not a unit or stack in this repository")]
    UnknownSourceOfStack,
    #[error("the stack uses a remote `source`")]
    RemoteUnit,
    #[error("the stack's `source` depends on an unknown value")]
    ComputedSource,
    #[error("the stack's `path` is unknown or outside its directory")]
    ComputedPath,
    #[error("the stack's `path` already contains another unit or stack")]
    OccupiedPath,
    #[error("`rf` does not follow `{name}` in a stack")]
    StackSetting { name: &'static str },
    #[error("the stack has a syntax error")]
    BrokenStack,
    #[error("the stack includes itself or generates too many units")]
    EndlessStack,
    #[error("the stack needs `values`, and no other stack in the repository uses it")]
    UnusedTemplate,
    #[error("the unit's `terraform.source` cannot be evaluated or points to a missing directory")]
    UnknownSourceOfUnit,
    #[error("the unit's inputs were skipped because {gap}{}", .gap.advice())]
    IncompleteModuleOfUnit { gap: GapReason },
    #[error("{cause}, so the inputs were not checked")]
    UnknownFilesOfUnit { cause: UnknownUnitFiles },
    #[error("the inputs in `terragrunt.hcl.json` are not compared with the module")]
    UnitInJson,
    #[error("the unit is a template, and no stack in the repository uses it")]
    CopiedUnit,
    #[error("a stack may copy this template, but `rf` cannot follow that stack")]
    CopiedByUnfollowedStack,
}

/// Reason why a `module` block in Markdown is not checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedExample {
    #[error("judging by its path, this page describes an old version")]
    OldVersion,
    #[error("the example is not in a fenced block with a language such as `hcl`")]
    NotFenced,
    #[error("the example is not valid HCL")]
    InvalidSyntax,
    #[error("`source` is not a module in this repository")]
    UnknownSource,
    #[error("the example has a nested block, but a module call only has arguments")]
    NestedBlock,
}
