//! Why code is not checked against the schema of its provider.

use super::{CORE, SchemaLabel, SchemaSource};
use crate::version::Version;
use std::path::PathBuf;
use thiserror::Error;

/// The action that replaces a nearby release with the version in use.
const SAVE_SCHEMA: &str = "; to check it, commit `.terraform.lock.hcl` and run `terraform providers schema -json | rf providers --save -`";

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
    #[error("{provider}: an exported schema does not say which values the provider accepts")]
    ExportWithoutRules { provider: String },
    #[error(
        "allowed values are only known for {provider} {first_major} and later; run `terraform validate`"
    )]
    MajorWithoutRules { provider: String, first_major: u64 },

    // The version in use may differ from the schema.
    /// The schema lacks an argument, an attribute, a type or a function.
    #[error(
        "not in the schema of {}, but {} may have it{}",
        list_releases(.schema),
        .variant.as_deref().unwrap_or("your version"),
        if .schema.address == CORE { "" } else { SAVE_SCHEMA }
    )]
    UnknownName {
        schema: SchemaLabel,
        /// The address of the provider in use, if it is a variant such as `google-beta`.
        variant: Option<String>,
    },
    /// Like [`Self::UnknownName`], for a schema of the right version that is only known from bindings.
    #[error("not in the schema of {}, but that schema is incomplete{SAVE_SCHEMA}", list_releases(.schema))]
    UnknownNameInBindings { schema: SchemaLabel },
    #[error("{} has this, but your older version may not{SAVE_SCHEMA}", list_releases(.schema))]
    MaybeTooNew { schema: SchemaLabel },
    #[error(
        "the schema of {schema} does not show whether this can be written as a block{SAVE_SCHEMA}"
    )]
    UncertainBlockSyntax { schema: SchemaLabel },
    #[error("{schema} requires other arguments here, but you use a variant of that provider")]
    RequirementInVariant { schema: SchemaLabel },
    #[error("deprecated in {schema}, but your older version may lack the replacement{SAVE_SCHEMA}")]
    UncertainDeprecation { schema: SchemaLabel },
    #[error("{} rejects this, but your version may accept it; run `terraform validate`", list_releases(.schema))]
    UncertainRule { schema: SchemaLabel },
    #[error("only the first {limit} versions of providers are checked one by one")]
    TooManyVersions { limit: usize },

    // The rules of a Rootform dialect.
    #[error("a newer version of the provider may have this type")]
    UnknownTypeInRule,
    #[error("the schema lacks this path or value, but a newer version of the provider may have it")]
    UnknownPathInRule,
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
