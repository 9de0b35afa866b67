//! The reason of an omission. Each subject with many reasons has an enum of its own, in a file next to this one.

use super::{
    BrokenFile, GapReason, GapReasons, SchemaLimit, SkipCause, UncheckedCall, UncheckedEnvironment,
    UncheckedExample, UncheckedInputs, UncheckedUpgradeStep, UncheckedValues, UndecidedCondition,
    UnknownTarget, UnknownUnitInputs, UnusedSetting,
};
use crate::diagnostic::program::{CommandAdvice, TerraformTool};
use crate::quoting::toml_array;
use crate::suggest::did_you_mean;
use std::borrow::Cow;
use thiserror::Error;

/// Reason why something was not checked. Its text is the cause, which [`Self::with_remedy`] completes.
///
/// Omissions of a unit are merged if their kinds and reasons are equal. So a variant only has the fields that its
/// sentence shows.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum OmissionReason {
    /// Takes the place of another reason that quotes a credential.
    #[error("{0}")]
    Redacted(String),

    // Files.
    #[error("the file {cause}")]
    SkippedFile { cause: SkipCause },
    #[error(transparent)]
    BrokenFile(#[from] BrokenFile),
    #[error("only the syntax of Terraform Stacks is checked")]
    TerraformStack,
    #[error("the lock has a `format_version` that this release of `rf` does not know")]
    UnknownLockFormat,
    #[error(
        "its `job` block has no `group`, `datacenters`, or `task` with a `driver`, so only the syntax is checked; if it is a Nomad job, name it `*.nomad.hcl`"
    )]
    UncertainJob,
    #[error(
        "it is a job template of a Nomad pack; check the output of `nomad-pack render` instead"
    )]
    PackTemplate,
    #[error(
        "the directory is hidden; to check it, add `include = {}` to `[files]` in `rf-lint.toml`",
        toml_array(&[.pattern])
    )]
    HiddenDirectory { pattern: String },
    #[error(
        "the file is hidden; to check it, add `include = {}` to `[files]` in `rf-lint.toml`",
        toml_array(&[.pattern])
    )]
    UnlistedHiddenFile { pattern: String },
    /// The run has a `schema` that no file uses. `link` is its path from a file without a schema.
    ///
    /// The program that reads the file may reject `__schema`, and a hook wouldn't pass `--schema`.
    #[error(
        "no file uses `{schema}`; to link it, add `# rf-lint: schema({link})` at the top of the file, or a `[[schema]]` table to `rf-lint.toml`"
    )]
    UnlinkedSchema { schema: String, link: String },
    /// Like `UnlinkedSchema`, for a JSON file.
    #[error("no file uses `{schema}`; to link it, add a `[[schema]]` table to `rf-lint.toml`")]
    UnlinkedSchemaOfJson { schema: String },
    #[error(
        "standard input was read as plain HCL; pass `--stdin-filename` to set its language, or `--schema`"
    )]
    PlainStdin,

    // Files that are checked together.
    #[error("one of the files cannot be read as HCL; fix its errors first")]
    BrokenUnit,
    #[error("`{name}` cannot be read as HCL, so the resources of its module are unknown")]
    UnknownResources { name: String },
    #[error("the file is hidden, so it is not loaded with the rest of its directory")]
    HiddenFile,
    #[error("no `dialect` or `policy_pack` block was found")]
    NoManifest,
    #[error("the template's other files are unknown")]
    UnknownUnit,
    #[error("the file was deleted, so its module is unknown")]
    RemovedTerragruntFile,
    #[error("Terragrunt copies these files into other modules, which may define these names")]
    CopiedIntoOtherModules,
    #[error("{gaps}")]
    IncompleteModule { gaps: GapReasons },
    #[error(transparent)]
    Dialect(#[from] UnknownDialect),

    // Module calls.
    #[error(transparent)]
    Target(#[from] UnknownTarget),
    #[error(transparent)]
    Call(#[from] UncheckedCall),
    #[error(transparent)]
    Example(#[from] UncheckedExample),

    // Providers.
    #[error(transparent)]
    Schema(#[from] SchemaLimit),
    #[error(transparent)]
    Upgrade(#[from] UncheckedUpgradeStep),
    #[error("`rf` has no schema for this plugin")]
    Plugin,

    // Values.
    #[error(transparent)]
    Values(#[from] UncheckedValues),
    #[error(transparent)]
    Inputs(#[from] UncheckedInputs),
    #[error(transparent)]
    Environment(#[from] UncheckedEnvironment),
    #[error(transparent)]
    UnitInputs(#[from] UnknownUnitInputs),
    #[error(transparent)]
    Condition(#[from] UndecidedCondition),

    // The configuration.
    #[error("{setting}{}", hint(.suggestion.as_deref()))]
    Setting {
        setting: UnusedSetting,
        /// The name that is probably meant.
        suggestion: Option<String>,
    },
    #[error("the lint's `blocks` cannot occur in any checked file")]
    UnmatchedCustomLint,
}

/// The remedy for the modules and for the data files in a submodule.
pub(super) const CHECK_OUT_SUBMODULES: &str = "run `git submodule update --init`";

impl OmissionReason {
    /// Returns what the user can do to have the code checked.
    ///
    /// The summary of a run counts the omissions with the same remedy in one line, without their causes. So advice
    /// that needs details is a part of the cause.
    fn remedy(&self) -> Option<&'static str> {
        match self {
            Self::SkippedFile { cause: SkipCause::Lookalike } => {
                Some("to check HCL with an unusual name, add it to `include` in `rf-lint.toml`")
            }
            Self::SkippedFile { cause: SkipCause::Embedded } => Some(
                "to format embedded files anyway, add them to `include` in `rf-lint.toml`, or allow `skipped-file` to accept this",
            ),
            Self::Environment(UncheckedEnvironment::NoModule) => {
                Some("list variable files under `[[terraform.environments]]` in `rf-lint.toml`")
            }
            Self::RemovedTerragruntFile => Some("run `rf lint` without `--affected`"),
            Self::IncompleteModule { gaps } if gaps.0.contains(&GapReason::StandardInput) => {
                Some("pass `--stdin-filename`")
            }
            Self::Call(UncheckedCall::RemoteUnit) => {
                Some("add the stack sources to `[terraform.source-map]`")
            }
            Self::Schema(SchemaLimit::NoSchema { .. }) => {
                Some("run `rf providers` to see which schemas to add")
            }
            Self::Environment(
                UncheckedEnvironment::NonePresent | UncheckedEnvironment::UnavailableFile { .. },
            ) => Some("run `rf environments` to see which variable files are used"),
            Self::Dialect(reason) => reason.remedy(),
            Self::Target(reason) => reason.remedy(),
            Self::Values(reason) => reason.remedy(),
            Self::Inputs(reason) => reason.remedy(),
            _ => None,
        }
    }

    /// Like [`Self::remedy`], for a command of Terraform or OpenTofu.
    pub(crate) fn command(&self) -> Option<CommandAdvice> {
        match self {
            Self::Schema(reason) => reason.command(),
            Self::Target(reason) => reason.command(),
            _ => None,
        }
    }

    /// See [`Omission::summary`](super::Omission::summary).
    pub(super) fn summary(&self, program: TerraformTool) -> Option<Cow<'static, str>> {
        match self {
            Self::HiddenDirectory { .. } => {
                Some("list hidden directories under `[files] include` in `rf-lint.toml`".into())
            }
            Self::UnlistedHiddenFile { .. } => {
                Some("list hidden files under `[files] include` in `rf-lint.toml`".into())
            }
            Self::UnlinkedSchema { .. }
            | Self::UnlinkedSchemaOfJson { .. }
            | Self::PlainStdin
            | Self::UnknownLockFormat
            | Self::NoManifest => Some(self.to_string().into()),
            Self::Values(UncheckedValues::UnknownRelease) => Some(self.with_remedy(program).into()),
            Self::IncompleteModule { gaps } if gaps.is_fragment() => {
                Some("is `variables.tf` missing?".into())
            }
            Self::SkippedFile { cause: SkipCause::Placeholders } => {
                Some("variable files with `${…}` placeholders are left alone".into())
            }
            Self::IncompleteModule { gaps } if gaps.are_syntax_errors() => {
                Some("fix the syntax errors first".into())
            }
            Self::Target(reason) if reason.remedy().is_none() => {
                Some(reason.command()?.text(program).into())
            }
            _ => self.remedy().map(Cow::from),
        }
    }

    /// Returns the cause, followed by the [remedy](Self::remedy) if there is one.
    pub(super) fn with_remedy(&self, program: TerraformTool) -> String {
        let command = self.command().map(|command| command.text(program));
        match command.as_deref().or(self.remedy()) {
            Some(remedy) => format!("{self}; {remedy}"),
            None => self.to_string(),
        }
    }
}

impl From<UnusedSetting> for OmissionReason {
    fn from(setting: UnusedSetting) -> Self {
        Self::Setting { setting, suggestion: None }
    }
}

fn hint(suggestion: Option<&str>) -> String {
    suggestion.map_or_default(|name| format!("; {}", did_you_mean(name)))
}

/// Reason why a Rootform dialect, or a part of it, is not known.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnknownDialect {
    #[error("the dialect is not in the repository")]
    NotInRepository,
    #[error("`rootform.lock` excludes the dialect")]
    Excluded,
    #[error("`rootform.lock` selects the dialect from a registry or another checkout")]
    NotVendored,
    #[error("the dialect is not at the path that `rootform.lock` has for it")]
    Misplaced,
    #[error("`rootform.lock` cannot be read, so `rf` does not know which dialects are selected")]
    UnreadableLock,
    #[error("a built-in rule matches the same type, with a `where` that `rf` does not know")]
    UnknownCondition,
    #[error("the policy's result depends on a dialect that `rf` cannot read")]
    MayAnswerQuery,
}

impl UnknownDialect {
    const fn remedy(self) -> Option<&'static str> {
        match self {
            Self::NotInRepository | Self::Excluded | Self::MayAnswerQuery => {
                Some("add a copy of the dialect to `[link] dialects`")
            }
            Self::NotVendored => {
                Some("run `rootform vendor`, or add a copy of the dialect to `[link] dialects`")
            }
            Self::Misplaced => Some("record its path with `rootform update`"),
            Self::UnreadableLock | Self::UnknownCondition => None,
        }
    }
}
