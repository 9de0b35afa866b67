//! Why code is not checked against the schema of its provider.

use super::{CORE, SchemaLabel, SchemaSource};
use crate::diagnostic::program::CommandAdvice;
use crate::version::Version;
use std::path::PathBuf;
use thiserror::Error;

/// Reason why the schema of a provider cannot judge some code.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum SchemaLimit {
    // There is no schema.
    #[error("{}", .cause.describe(.provider))]
    NoSchema { provider: String, cause: NoSchema },
    #[error("the saved schema of {schema} is damaged; save it again")]
    Damaged { schema: SchemaLabel },
    #[error("`{name}` is broken, so the provider versions are unknown")]
    BrokenLockFile { name: &'static str },

    // The schema has no rules for values.
    #[error("{provider}: exported schemas do not list allowed values")]
    ExportWithoutRules { provider: String },
    #[error(
        "`rf` only knows the rules for argument values of {provider} from version {first_major}"
    )]
    MajorWithoutRules { provider: String, first_major: u64 },

    // The version in use may differ from the schema.
    /// The schema lacks an argument, an attribute, a type or a function.
    #[error(
        "not found in {}, but {} might support it",
        list_releases(.schema),
        .variant.as_deref().unwrap_or("your version")
    )]
    UnknownName {
        schema: SchemaLabel,
        /// The address of the provider in use, if it is a variant such as `google-beta`.
        variant: Option<String>,
    },
    /// Like [`Self::UnknownName`], for a schema of the right version that is only known from bindings.
    #[error("not found in {}, whose built-in schema is incomplete", list_releases(.schema))]
    UnknownNameInBindings { schema: SchemaLabel },
    #[error("valid in {}, but possibly not in your version", list_releases(.schema))]
    MaybeTooNew { schema: SchemaLabel },
    #[error("the schema of {schema} does not show whether this can be written as a block")]
    UncertainBlockSyntax { schema: SchemaLabel },
    #[error("{schema} requires other arguments here, but you use a variant of that provider")]
    RequirementInVariant { schema: SchemaLabel },
    #[error("deprecated in {schema}, but your version might not have the replacement yet")]
    UncertainDeprecation { schema: SchemaLabel },
    #[error("{} rejects this, but your version may accept it", list_releases(.schema))]
    UncertainRule { schema: SchemaLabel },
    #[error("only the first {limit} provider versions are checked individually")]
    TooManyVersions { limit: usize },

    // The rules of a Rootform dialect.
    /// `count` rules match types of a provider that `rf` has no schema for. The `usual` one has the same types.
    #[error(
        "{}{}",
        NoSchema::Provider.describe(.provider),
        .usual.map_or_default(|usual| format!(", although `{usual}` has these types"))
    )]
    RulesWithoutSchema { provider: String, usual: Option<&'static str>, count: usize },
    #[error("a newer provider version might have this type")]
    UnknownTypeInRule,
    #[error("the built-in schema lacks this type, but your older version might have it")]
    FormerTypeInRule,
    #[error("the schema lacks this path or value, but a newer provider version might have it")]
    UnknownPathInRule,
}

impl SchemaLimit {
    /// Returns the command that checks the code, or that lets `rf` check it.
    pub(super) fn command(&self) -> Option<CommandAdvice> {
        match self {
            Self::NoSchema { cause: NoSchema::Provider, .. } | Self::RulesWithoutSchema { .. } => {
                Some(CommandAdvice::new("add it with", CommandAdvice::SAVE_SCHEMAS, ""))
            }
            Self::MajorWithoutRules { .. } | Self::UncertainRule { .. } => {
                Some(CommandAdvice::new("run", "validate", ""))
            }
            Self::UnknownName { schema, .. } if schema.address == CORE => None,
            Self::UnknownName { .. }
            | Self::UnknownNameInBindings { .. }
            | Self::MaybeTooNew { .. }
            | Self::FormerTypeInRule
            | Self::UncertainBlockSyntax { .. }
            | Self::UncertainDeprecation { .. } => {
                let advice = "to check, save your version's schema with";
                Some(CommandAdvice::new(advice, CommandAdvice::SAVE_SCHEMAS, ""))
            }
            _ => None,
        }
    }
}

/// Reason why a provider has no schema.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum NoSchema {
    #[error("no built-in schema for this provider")]
    Provider,
    /// Only the `known` versions are built in or saved.
    #[error("no built-in schema for this version, only for {}", list_versions(.known))]
    Version { known: Vec<Version> },
    #[error("`rf` cannot compute its version constraint; commit a lock file")]
    ComputedVersion,
    #[error("the built-in schemas are turned off")]
    Disabled,
    #[error("an exported schema cannot be read")]
    BrokenExport,
    /// The saved schema cannot be read.
    #[error("`{path}` is damaged; save it again")]
    BrokenFile { path: PathBuf },
}

impl NoSchema {
    /// Returns the reason as a sentence that names the `provider`.
    fn describe(&self, provider: &str) -> String {
        match self {
            Self::Provider => format!("no schema for `{provider}`"),
            _ => format!("{provider}: {self}"),
        }
    }
}

/// Returns the name of a schema. Messages join all versions with "and", and have to stay as they are.
fn list_releases(schema: &SchemaLabel) -> String {
    match &schema.source {
        SchemaSource::Releases { versions } if schema.address != CORE => {
            format!("{} {}", schema.address, list_versions(versions))
        }
        _ => schema.name_in_message(),
    }
}

/// Lists versions, as in `4.67.0, 5.100.0 and 6.46.0`.
fn list_versions(versions: &[Version]) -> String {
    let versions: Vec<String> = versions.iter().map(Version::to_string).collect();
    match &versions[..] {
        [] => String::new(),
        [only] => only.clone(),
        [others @ .., last] => format!("{} and {last}", others.join(", ")),
    }
}
