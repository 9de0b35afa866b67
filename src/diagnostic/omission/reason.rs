//! The reason of an omission. Each subject with many reasons has an enum of its own, in a file next to this one.

use super::{
    GapReasons, SchemaLimit, SkipCause, UncheckedCall, UncheckedEnvironment, UncheckedExample,
    UncheckedInputs, UncheckedUpgradeStep, UncheckedValues, UndecidedCondition, UnknownTarget,
    UnknownUnitInputs, UnusedSetting,
};
use crate::suggest::did_you_mean;
use thiserror::Error;

/// Reason why something was not checked.
///
/// Omissions of a unit are merged if their kinds and reasons are equal. So a variant only has the fields that its
/// sentence shows.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum OmissionReason {
    // Files.
    #[error("it {cause}")]
    SkippedFile { cause: SkipCause },
    #[error("`{name}` cannot be read as HCL")]
    BrokenFile { name: String },
    #[error("only the syntax of Terraform Stacks is checked")]
    TerraformStack,
    #[error(
        "it is hidden; to check it, add `include = [\"{pattern}\"]` to `[files]` in `rf-lint.toml`"
    )]
    HiddenDirectory { pattern: String },

    // Files that are checked together.
    #[error("one of its files cannot be read as HCL")]
    BrokenUnit,
    #[error("it is hidden, so it is not read with the other files of its directory")]
    HiddenFile,
    #[error("the other files of its source root or template are not known")]
    UnknownUnit,
    #[error("it is removed, so its module is not known; run `rf lint` without `--affected`")]
    RemovedTerragruntFile,
    #[error("Terragrunt copies its files into other modules")]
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
    #[error("there is no schema for the settings of this plugin")]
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
    #[error("its `blocks` match no block that the language of any checked file has")]
    UnmatchedCustomLint,
}

impl OmissionReason {
    /// Returns a hint with the setting that removes the omission, if there is such a setting.
    pub(crate) fn setting_to_add(&self) -> Option<String> {
        match self {
            Self::HiddenDirectory { pattern } => {
                Some(format!("`include = [\"{pattern}\"]` in `[files]` checks `{pattern}`"))
            }
            Self::Target(UnknownTarget::OwnRemote { entry }) => Some(format!(
                "`{entry}` in `[terraform.source-map]` checks the calls of this repository"
            )),
            _ => None,
        }
    }

    /// Returns the reason without its details and its advice. A summary counts the omissions under this text.
    pub(crate) fn short_cause(&self) -> String {
        match self {
            Self::SkippedFile { cause: SkipCause::LfsPointer } => {
                "it is a Git LFS pointer".to_owned()
            }
            Self::HiddenDirectory { .. } => "it is hidden".to_owned(),
            Self::RemovedTerragruntFile => "it is removed, so its module is not known".to_owned(),
            Self::IncompleteModule { gaps } => gaps.short_cause(),
            Self::Dialect(reason) => reason.short_cause(),
            Self::Target(reason) => reason.short_cause(),
            Self::Call(reason) => reason.short_cause(),
            Self::Schema(reason) => reason.short_cause(),
            Self::Upgrade(reason) => reason.short_cause(),
            Self::Values(reason) => reason.short_cause(),
            Self::Inputs(reason) => reason.short_cause(),
            Self::Setting { setting, .. } => setting.short_cause(),
            _ => self.to_string(),
        }
    }
}

impl From<UnusedSetting> for OmissionReason {
    fn from(setting: UnusedSetting) -> Self {
        Self::Setting { setting, suggestion: None }
    }
}

fn hint(suggestion: Option<&str>) -> String {
    suggestion.map(|name| format!("; {}", did_you_mean(name))).unwrap_or_default()
}

/// Reason why a Rootform dialect, or a part of it, is not known.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnknownDialect {
    #[error("it is not in the repository; add its directory to `[link] dialects`")]
    NotInRepository,
    #[error("`rootform.lock` excludes or replaces it; add its directory to `[link] dialects`")]
    Deselected,
    #[error("{release} does not have it; a later release may have it")]
    NotInRelease { release: &'static str },
    #[error("the links of its rules are not known; add a copy of it to `[link] dialects`")]
    UnknownLinks,
    #[error("`rootform.lock` cannot be read; unless it excludes this dialect, rules overlap")]
    UnreadableLock,
    #[error("one of its rules matches the same type, with a `where` that is not known")]
    UnknownCondition,
    #[error(
        "only a dialect that `rf` cannot read may decide the policy; add its directory to `[link] dialects`"
    )]
    MayAnswerQuery,
    #[error("`rootform.lock` cannot be read, and may select a dialect that decides the policy")]
    UnknownSelection,
}

impl UnknownDialect {
    fn short_cause(self) -> String {
        match self {
            Self::NotInRepository => "it is not in the repository".to_owned(),
            Self::Deselected => "`rootform.lock` excludes or replaces it".to_owned(),
            Self::NotInRelease { release } => format!("{release} does not have it"),
            Self::UnknownLinks => "the links of its rules are not known".to_owned(),
            Self::UnreadableLock | Self::UnknownSelection => {
                "`rootform.lock` cannot be read".to_owned()
            }
            Self::MayAnswerQuery => {
                "only a dialect that `rf` cannot read may decide the policy".to_owned()
            }
            Self::UnknownCondition => self.to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::omission::{
        CanceledPart, GapReason, NoSchema, SchemaLabel, SchemaSource,
    };

    #[test]
    fn a_short_cause_is_the_first_clause_of_its_reason() {
        let provider = || "hashicorp/aws".to_owned();
        let schema = || SchemaLabel {
            address: provider(),
            source: SchemaSource::Export { path: "a.json".into() },
        };
        let gaps = |reasons: &[GapReason]| GapReasons(reasons.iter().cloned().collect());
        let canceled = UnusedSetting::CanceledEntry {
            name: "a".to_owned(),
            part: CanceledPart::Level,
            group: "all".to_owned(),
        };
        let absent = UnusedSetting::AbsentEnvironment {
            name: "prd".to_owned(),
            missing_file: "prd.tfvars".into(),
        };

        for reason in [
            OmissionReason::SkippedFile { cause: SkipCause::LfsPointer },
            OmissionReason::HiddenDirectory { pattern: ".ci".to_owned() },
            OmissionReason::RemovedTerragruntFile,
            OmissionReason::IncompleteModule { gaps: gaps(&[GapReason::StandardInput]) },
            OmissionReason::IncompleteModule {
                gaps: gaps(&[GapReason::Fragment, GapReason::CopiedByUnit]),
            },
            OmissionReason::Setting { setting: canceled, suggestion: None },
            OmissionReason::Setting { setting: absent, suggestion: Some("prod.tfvars".to_owned()) },
            UnknownDialect::Deselected.into(),
            UnknownDialect::NotInRelease { release: "Rootform 0.2.0" }.into(),
            UnknownDialect::UnknownLinks.into(),
            UnknownDialect::UnreadableLock.into(),
            UnknownDialect::NotInRepository.into(),
            UnknownTarget::MissingSubmodule.into(),
            UnknownTarget::NotInstalled.into(),
            UnknownTarget::MissingManifest.into(),
            UnknownTarget::NotCached.into(),
            UnknownTarget::OutdatedCache.into(),
            UnknownTarget::OwnRemote { entry: String::new() }.into(),
            UnknownTarget::MappedOutside.into(),
            UncheckedCall::IncompleteModule { gaps: gaps(&[]) }.into(),
            UncheckedValues::MissingSubmodule.into(),
            UncheckedInputs::LinkedVariables.into(),
            UncheckedInputs::RecipientsOutsideRun.into(),
            UncheckedInputs::ModuleOutsideRun { module: "app".into() }.into(),
            SchemaLimit::NoSchema { provider: provider(), cause: NoSchema::Disabled }.into(),
            SchemaLimit::ExportWithoutRules { provider: provider() }.into(),
            SchemaLimit::MajorWithoutRules { schema: schema() }.into(),
            SchemaLimit::Damaged { schema: schema() }.into(),
            UncheckedUpgradeStep::NoMigrations { provider: provider(), major: 6 }.into(),
            UncheckedUpgradeStep::AlreadyLocked { provider: provider(), major: 6 }.into(),
        ] {
            let sentence = reason.to_string();
            let (first_clause, _) = sentence.split_once([':', ';']).expect(&sentence);
            assert_eq!(reason.short_cause(), first_clause);
        }
    }

    #[test]
    fn a_short_cause_keeps_the_whole_name_of_a_file() {
        let reason = OmissionReason::BrokenFile { name: "a; b.tfvars".to_owned() };
        assert_eq!(reason.short_cause(), "`a; b.tfvars` cannot be read as HCL");
    }
}
