//! The reasons why a fix is unsafe although the same fix is safe elsewhere.

use crate::diagnostic::edit::Safety;
use thiserror::Error;

/// The case in which a fix changes the meaning. The sentence follows "unless" in the title of the fix.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum FixHazard {
    #[error("the value can be `null`")]
    Null,
    #[error("the result is compared with `null` before its value is known")]
    UnknownNullTest,
    #[error("`...` is missing after this list of lists")]
    MissingExpansion,
    #[error("an interpolated value can contain `%`")]
    InterpolatedVerb,
    #[error("the plan relies on the call's dependencies or unknown result")]
    NeedsDependencies,
    #[error("a sensitive element has to make the whole result sensitive")]
    SensitivePart,
    #[error("the value's type turns out to be different during a plan")]
    UnsettledType,
    #[error("you rely on them to get a Boolean that is not `null`")]
    NeedsNegation,
    #[error("you rely on the conversion to a string")]
    NeedsString,
    #[error("you rely on the conversion to the type of the other result")]
    NeedsCommonType,
    #[error("the file is a template or is read as HCL 1")]
    NeedsQuotes,
    #[error("it is an index in an object key, which would become ambiguous")]
    AmbiguousKey,
    #[error("`try` or `can` relies on `lookup` failing")]
    CaughtError,
    #[error("the key is sensitive or the value is not a map or object")]
    UnusualLookup,
    #[error("the module still runs on Terraform 0.12, which `required_version` allows")]
    NoProviderSources,
}

impl FixHazard {
    /// Returns the `title` of a fix, with this case if the fix is unsafe.
    pub(crate) fn qualify(self, title: &str, safety: Safety) -> String {
        match safety {
            Safety::Safe => title.to_owned(),
            Safety::Unsafe => format!("{title}, unless {self}"),
        }
    }

    /// Returns the title and the safety of a fix that is safe unless it has a `hazard`.
    pub(crate) fn qualify_if(hazard: Option<Self>, title: &str) -> (String, Safety) {
        match hazard {
            Some(hazard) => (hazard.qualify(title, Safety::Unsafe), Safety::Unsafe),
            None => (title.to_owned(), Safety::Safe),
        }
    }
}

/// What keeps a fix from being safe in this place. The sentence follows "unsafe because" in a note.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnsafeReason {
    #[error("this module might still run on Terraform 0.11: a variable has a `type` in quotes")]
    OldTerraform,
    #[error(
        "it drops a reference or call, which can affect the result's type, sensitivity, and dependencies"
    )]
    DropsReference,
    #[error("the other branch can change the result's type, or has an error")]
    DropsOtherBranch,
    #[error("the condition might be meant to test something else")]
    MayBeMistake,
    #[error("it moves a comment, which might then seem to describe other code")]
    MovesComment,
    #[error("the schema only names the replacement in a message, and not with `replaced_by`")]
    GuessedReplacement,
    #[error("`{name}` has another type")]
    OtherType { name: String },
    #[error("`{name}` has other labels")]
    OtherLabels { name: String },
    #[error("`{item}` is not set, and has another default in `{name}`")]
    OtherDefault { name: String, item: String },
    #[error("a sensitive value would no longer be `sensitive` in `{name}`")]
    NotSensitive { name: String },
    #[error("`{name}` might use a different unit")]
    DifferentUnit { name: String },
    #[error("`{name}` might mean the opposite")]
    Opposite { name: String },
    #[error("`{name}` also replaces `{other}`, which is set too")]
    SharedReplacement { name: String, other: String },
    #[error("the value at `{path}:{line}` might refer to `{name}`")]
    Mentioned { name: String, path: String, line: u32 },
}
