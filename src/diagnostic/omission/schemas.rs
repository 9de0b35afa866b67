//! Why code is not checked against the schema of its provider.

use super::SchemaLabel;
use crate::version::Version;
use std::path::PathBuf;
use thiserror::Error;

/// Reason why the schema of a provider cannot judge some code.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum SchemaLimit {
    // There is no schema.
    #[error("{provider}: {cause}")]
    NoSchema { provider: String, cause: NoSchema },
    #[error("the saved schema of {schema} is damaged; save it again")]
    Damaged { schema: SchemaLabel },
    #[error("`{name}` is broken, so the versions of the providers are not known")]
    BrokenLockFile { name: &'static str },

    // The schema has no rules for values.
    #[error("{provider}: unlike the built-in schema, an export has no rules for values")]
    ExportWithoutRules { provider: String },
    #[error("{schema}: no rules for values are known for this major version")]
    MajorWithoutRules { schema: SchemaLabel },

    // The version in use may differ from the schema.
    /// The schema lacks an argument, an attribute, a type or a function.
    #[error("it is not in {}, but another version may be in use", .schema.name_in_message())]
    UnknownName { schema: SchemaLabel },
    /// Like [`Self::UnknownName`], for a schema of the right version that is only known from bindings.
    #[error("it is not in the bindings of {}, which are incomplete", .schema.name_in_message())]
    UnknownNameInBindings { schema: SchemaLabel },
    #[error("it is in {schema}, but the version in use is older and may lack it")]
    MaybeTooNew { schema: SchemaLabel },
    #[error("the bindings of {schema} do not show whether it can be written as a block")]
    UncertainBlockSyntax { schema: SchemaLabel },
    #[error("{schema} requires other items here, but the provider in use is only a variant of it")]
    RequirementInVariant { schema: SchemaLabel },
    #[error("{schema} deprecates it, but the version in use may lack its replacement")]
    UncertainDeprecation { schema: SchemaLabel },
    #[error("a rule of {schema} is broken, but the version in use may accept it")]
    UncertainRule { schema: SchemaLabel },
    #[error("only the first {limit} versions of providers are checked one by one")]
    TooManyVersions { limit: usize },

    // The rules of a Rootform dialect.
    #[error("a newer version of the provider may have this type")]
    UnknownTypeInRule,
    #[error("the schema lacks this path or value, but a newer version of the provider may have it")]
    UnknownPathInRule,
}

impl SchemaLimit {
    pub(super) fn short_cause(&self) -> String {
        match self {
            Self::NoSchema { provider, .. } | Self::ExportWithoutRules { provider } => {
                provider.clone()
            }
            Self::MajorWithoutRules { schema } => schema.to_string(),
            Self::Damaged { schema } => format!("the saved schema of {schema} is damaged"),
            _ => self.to_string(),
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
    #[error("the built-in schemas are turned off")]
    Disabled,
    #[error("an export cannot be read")]
    BrokenExport,
    /// The saved schema cannot be read.
    #[error("`{path}` is damaged; save it again")]
    BrokenFile { path: PathBuf },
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
