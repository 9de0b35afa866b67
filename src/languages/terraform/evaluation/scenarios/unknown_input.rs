//! Why a run gives a variable no known value.

use serde::{Serialize, Serializer};
use std::path::PathBuf;
use thiserror::Error;

/// Reason why a variable, or `terraform.workspace`, has no known value in a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Error)]
pub(crate) enum UnknownInputReason {
    // Something sets the variable, or may set it.
    #[error("the value is invalid, computed, too large or a placeholder")]
    UnusableValue,
    #[error(
        "the file is a sample, is broken, mostly sets other names, or may be combined with another"
    )]
    DoubtfulFile,
    #[error("`{path}` cannot be read")]
    UnreadableFile { path: PathBuf },
    #[error("some keys of `inputs` are not known")]
    UnknownKeys,

    // Nothing sets the variable.
    #[error("not set, and no default")]
    NoDefault,
    #[error("the default is null, empty or a placeholder")]
    PlaceholderDefault,
    #[error("a script may replace the default")]
    PassedByScript,

    #[error("not declared")]
    UndeclaredWorkspace,
}

impl Serialize for UnknownInputReason {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
