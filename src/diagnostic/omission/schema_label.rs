//! The name of the schema of a provider in omissions and messages.

use crate::text::PathText;
use crate::version::Version;
use std::fmt;
use std::path::PathBuf;

/// Address of the provider that is a part of Terraform.
pub(crate) const CORE: &str = "terraform.io/builtin/terraform";

/// The name of a schema, such as `hashicorp/aws 6.46.0`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SchemaLabel {
    /// The address of the provider that the schema describes. `google-beta` has the schema of `hashicorp/google`.
    pub(crate) address: String,
    pub(crate) source: SchemaSource,
}

impl SchemaLabel {
    /// Returns the label with `Terraform` in place of the address of the provider that is a part of it.
    pub(crate) fn name_in_message(&self) -> String {
        if self.address == CORE { format!("Terraform {}", self.source) } else { self.to_string() }
    }
}

impl fmt::Display for SchemaLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.address, self.source)
    }
}

/// The place that the definitions of a schema come from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum SchemaSource {
    /// Built-in or saved releases, starting with the oldest.
    Releases { versions: Vec<Version> },
    /// The output of `terraform providers schema -json`, which contains no version.
    Export { path: PathBuf },
}

impl fmt::Display for SchemaSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Releases { versions } => {
                let versions: Vec<String> = versions.iter().map(Version::to_string).collect();
                match &versions[..] {
                    [leading @ .., last] if leading.len() > 1 => {
                        write!(f, "{}, and {last}", leading.join(", "))
                    }
                    _ => f.write_str(&versions.join(" and ")),
                }
            }
            Self::Export { path } => write!(f, "in {}", path.with_slashes()),
        }
    }
}
