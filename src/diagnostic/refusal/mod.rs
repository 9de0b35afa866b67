//! The reasons why a diagnostic has no fix.
//!
//! Each sentence follows "no automatic fix:". It states the result and not the analysis, so reasons that leave the user
//! with the same task share one variant. It may contain names, but never a value, which could be secret.

mod hazard;
mod housekeeping;
mod migration;

pub(crate) use hazard::{FixHazard, UnsafeReason};
pub(crate) use housekeeping::{
    PublicationSign, RemovalRefusal, TypeRefusal, VariableSetter, VersionRefusal,
};
pub(crate) use migration::{
    ItemProblem, MigrationRefusal, NewForm, TemplateProblem, TestProblem, UpgradeRefusal,
    WaitReason,
};

use super::program::CommandAdvice;
use crate::diagnostic::omission::GapReason;
use crate::quoting::path_for_shell;
use thiserror::Error;

/// The result of a step towards a fix.
pub(crate) type OrRefusal<T> = Result<T, Refusal>;

/// The reason why a diagnostic has no fix.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum Refusal {
    // The file must not change.
    #[error("the file has syntax errors")]
    SyntaxErrors,
    #[error("the file is marked as generated")]
    MarkedAsGenerated,
    #[error("`rf` does not rewrite generated files or JSON")]
    NotWrittenByHand,
    #[error("the file is pinned by its hash")]
    PinnedByHash,
    #[error(
        "other code embeds this file in a plan; to fix it anyway, pass its path or add it to `include`"
    )]
    Embedded,
    #[error("the file has placeholders in `${{…}}`")]
    Placeholders,
    #[error("the file overrides or replaces other files")]
    OverrideFile,
    #[error("other modules share the file through a symlink or a Terragrunt copy")]
    SharedFile,
    #[error("the fix would be wrong for another module that shares the file")]
    WrongForSomeModules,
    #[error("examples in Markdown are not fixed")]
    MarkdownExample,

    // The run does not allow the change.
    #[error("the configuration has `fix = false`")]
    TurnedOff,
    #[error("this path is not one of the files to fix")]
    PathNotRequested,
    #[error("the file is a symlink that leaves the checked directories")]
    SymlinkToOutside,
    #[error("the file is excluded or ignored; add it to the paths")]
    ExcludedFile,
    #[error("the file is not in the run; add `{}` to the paths", path_for_shell(.directory))]
    DirectoryNotRequested { directory: String },
    #[error("`{path}` has to change with it, and is not one of the files to fix")]
    OtherFileNotRequested { path: String },
    #[error("the changes would show a secret; `--fix` can still apply them")]
    ShowsSecret,

    // The fix is not known to be right.
    #[error("this case needs a manual edit")]
    NoKnownEdit,
    #[error("the suggested name might refer to something else")]
    DoubtfulSuggestion,
    #[error("the fix would cause an error: {error}")]
    CausesError { error: String },
    #[error("the fix would not resolve this")]
    Ineffective,
    #[error("{gap}, so `rf` cannot see {hidden}{}", .gap.advice())]
    Gap { gap: GapReason, hidden: HiddenCode },
    #[error(
        "`{path}` has an invalid reference; fix that first, in case it was meant to use this name"
    )]
    WrongReference { path: String },
    #[error("the code is JSON or has a form that `rf` cannot rewrite")]
    UnusualLayout,
    #[error("other repositories might depend on this module because {0}")]
    Published(PublicationSign),
    #[error("the result would merge with the code around it; rewrite it by hand")]
    MergesWithSurroundings,
    #[error(
        "the block would not be a valid `{name}`; fix its errors first, starting on line {line}"
    )]
    InvalidAsReplacement { name: String, line: u32 },
    #[error("`{item}` on line {line} would not be valid in `{name}`")]
    InvalidInReplacement { name: String, item: String, line: u32 },
    #[error("`{name}` requires `{item}` in the block on line {line}")]
    MissingInReplacement { name: String, item: String, line: u32 },
    #[error("`{name}` needs different labels")]
    InvalidLabelsOfReplacement { name: String },
    #[error("`{name}` does not accept this value")]
    InvalidValueOfReplacement { name: String },
    #[error("`{name}` might use a different unit; check the value when you rename it")]
    DifferentUnit { name: String },
    #[error("the result would be an object literal, which Nomad sends to the driver as a list")]
    ObjectInDriverConfig,
    #[error("the value might be `null`, empty, or a list already, so it cannot go into a list")]
    NotListElement,
    #[error("a shallow clone needs a plain name, which could select another tag or branch")]
    QualifiedRevision,
    #[error("the policy would never fail")]
    PolicyNeverFails,
    #[error("the replacement needs {release}, and `required_version` allows older releases")]
    OlderReleaseAllowed { release: String },
    #[error("`{name}` is already set")]
    ReplacementIsSet { name: String },
    #[error("there would be too many `{name}` blocks; the schema allows {max}")]
    TooManyReplacements { name: String, max: usize },
    #[error("another `{name}` block would have the same labels")]
    ReplacementHasLabels { name: String },
    #[error("line {line} refers to `{name}`; rename the block and its references by hand")]
    ReferencedInSameFile { name: String, line: u32 },
    #[error("`{path}:{line}` refers to `{name}`; rename the block and its references by hand")]
    ReferencedInOtherFile { name: String, path: String, line: u32 },
    #[error("the reference on line {line} is in a loop that has its own `{name}`")]
    CapturedByLoop { name: String, line: u32 },
    #[error("`{name}` has to move with it, and is not in this block")]
    CompanionIsElsewhere { name: String },

    #[error("adding parentheses is not enough to stay clear of the limit")]
    ParenthesesAreNotEnough,
    /// The lint has not given a reason for this diagnostic, so the `no_fix` of its declaration applies.
    #[error("{0}")]
    UsualForLint(&'static str),

    #[error(transparent)]
    Removal(#[from] RemovalRefusal),
    #[error(transparent)]
    Type(#[from] TypeRefusal),
    #[error(transparent)]
    Version(#[from] VersionRefusal),
    #[error(transparent)]
    Migration(#[from] MigrationRefusal),
    #[error(transparent)]
    Upgrade(#[from] UpgradeRefusal),
}

impl Refusal {
    /// Returns the command that removes the reason.
    pub(crate) fn command(&self) -> Option<CommandAdvice> {
        let lacks_lock_file = *self == Self::Version(VersionRefusal::NotLocked);
        lacks_lock_file.then(|| CommandAdvice::new("run", "init", " in the root module"))
    }

    /// Checks whether the reason tells the user more than that there is no fix.
    pub(crate) const fn is_worth_a_note(&self) -> bool {
        !matches!(
            self,
            Self::Migration(MigrationRefusal::NeedsDecision | MigrationRefusal::Unknown)
                | Self::Type(TypeRefusal::CannotInfer | TypeRefusal::UnconfirmedDefault { .. })
        )
    }
}

/// The code that a fix has to know in full.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum HiddenCode {
    #[error("all uses of this name")]
    Uses,
    #[error("all `terraform` blocks")]
    Settings,
}

/// Ends the attempt at a fix if there is a `gap` that may contain the `hidden` code.
pub(crate) fn refuse_for_gap(gap: Option<GapReason>, hidden: HiddenCode) -> OrRefusal<()> {
    gap.map_or(Ok(()), |gap| Err(Refusal::Gap { gap, hidden }))
}

/// Ends the attempt at a fix if there is an obstacle.
pub(crate) fn refuse_if(has_obstacle: bool, refusal: impl Into<Refusal>) -> OrRefusal<()> {
    if has_obstacle { Err(refusal.into()) } else { Ok(()) }
}
