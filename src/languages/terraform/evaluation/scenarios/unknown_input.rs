//! Why a run gives a variable no known value.

use serde::{Serialize, Serializer};
use std::path::PathBuf;
use thiserror::Error;

/// Reason why a variable, or `terraform.workspace`, has no known value in a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Error)]
pub(crate) enum UnknownInputReason {
    // Something sets the variable, or may set it.
    #[error("set to a placeholder or a value that cannot be evaluated")]
    UnusableValue,
    #[error("the variable file might be incomplete or only a sample")]
    DoubtfulFile,
    #[error("`{path}` cannot be read")]
    UnreadableFile { path: PathBuf },
    #[error("`inputs` has keys that cannot be evaluated")]
    UnknownKeys,

    // Nothing sets the variable.
    #[error("required but not set")]
    NoDefault,
    #[error("the default is null, empty, or a placeholder")]
    PlaceholderDefault,
    #[error("a script might override the default")]
    PassedByScript,

    #[error("no workspace is declared")]
    UndeclaredWorkspace,
}

impl Serialize for UnknownInputReason {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
