//! How `rf` knows of an environment.

use serde::{Serialize, Serializer};
use std::fmt;

/// The source of an environment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum EnvironmentOrigin {
    /// The configuration or the command line declares it.
    Declared,
    /// It is guessed from the variable files of the module.
    Guessed,
    /// It is a Terragrunt unit.
    Terragrunt,
}

impl fmt::Display for EnvironmentOrigin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Declared => "declared",
            Self::Guessed => "guessed",
            Self::Terragrunt => "terragrunt",
        })
    }
}

impl Serialize for EnvironmentOrigin {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
