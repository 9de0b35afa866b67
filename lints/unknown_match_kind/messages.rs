//! Names of `unknown-match-kind`. Unknown words are reported with the message of `invalid-value`.

pub(crate) use super::NAME;
/// Rootform's code.
pub(crate) const CODE: &str = "MATCH_KIND_UNKNOWN";
