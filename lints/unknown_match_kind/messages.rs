//! The name and the code of `unknown-match-kind`. Its diagnostics have the message of `invalid-value`.

pub(crate) use super::NAME;

/// Rootform's diagnostic code for this problem.
pub(crate) const CODE: &str = "MATCH_KIND_UNKNOWN";
