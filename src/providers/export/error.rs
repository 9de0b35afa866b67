//! Why a text is not the output of `terraform providers schema -json`.

use thiserror::Error;

/// Reason why an export is rejected. A `message` is that of `serde_json`.
#[derive(Debug, Error)]
pub(crate) enum InvalidExport {
    /// The text is not JSON, or does not have the structure of an export.
    #[error("{message}")]
    Malformed { message: String },
    /// A string is in the place of another value. The message quotes that string.
    #[error("{message}")]
    UnexpectedString { message: String },
    #[error("unsupported `format_version` {version:?}")]
    UnsupportedVersion { version: String },
    #[error("missing field `provider_schemas`")]
    MissingSchemas,
    #[error("too many definitions for one file")]
    TooLarge,
}

impl From<serde_json::Error> for InvalidExport {
    fn from(error: serde_json::Error) -> Self {
        // Only its text shows whether an error of `serde_json` quotes the input. This is the only place that reads it.
        let message = error.to_string();
        if message.contains('"') {
            Self::UnexpectedString { message }
        } else {
            Self::Malformed { message }
        }
    }
}
