//! The durations and the IAM members of Google Cloud.

use crate::semantic::types::{Type, TypeShape, known_parts};
use crate::suggest::similar_name;

/// The members that have no prefix.
const SPECIAL_MEMBERS: [&str; 5] =
    ["allAuthenticatedUsers", "allUsers", "projectOwners", "projectReaders", "projectWriters"];

/// The common prefixes of members. There are more, so only a misspelling of these prefixes is reported.
const PREFIXES: [&str; 6] =
    ["domain", "group", "principal", "principalSet", "serviceAccount", "user"];

/// Checks a duration, which is a number of seconds followed by `s`.
pub(super) fn check_duration(value: &Type) -> Result<(), String> {
    if !may_be_duration(value) {
        return Err("expected seconds that end in `s`, such as `3600s`".to_owned());
    }
    Ok(())
}

fn may_be_duration(value: &Type) -> bool {
    // Any unknown string can be a duration, but a number lacks the `s`.
    let Some(text) = value.text() else { return matches!(value.shape(), TypeShape::String(_)) };

    // In `"60${var.unit}"`, the unknown end can supply the `s`.
    let has_unknown_end = !value.is_constant() && known_parts(text).next_back() == Some("");
    let number = match text.strip_suffix('s') {
        Some(number) if !number.is_empty() => number,
        _ if has_unknown_end => text,
        _ => return false,
    };

    // Before an unknown end, the `s` may already be there.
    let is_in_number = |c: char| c.is_ascii_digit() || matches!(c, '-' | '.');
    known_parts(number).all(|part| part.trim_end_matches('s').chars().all(is_in_number))
}

/// Checks an IAM member, such as `user:jane@example.com` or `allUsers`.
pub(super) fn check_member(value: &Type) -> Result<(), String> {
    let known_start = value.text().and_then(|text| known_parts(text).next()).unwrap_or_default();
    let Some((prefix, _)) = known_start.split_once(':') else {
        // In a string that is not constant, an unknown part can supply the prefix.
        if value.as_str().is_none_or(|text| SPECIAL_MEMBERS.contains(&text)) {
            return Ok(());
        }
        return Err("missing a prefix such as `user:` or `serviceAccount:`".to_owned());
    };

    match similar_name(prefix, &PREFIXES) {
        Some(intended) if !intended.eq_ignore_ascii_case(prefix) => {
            Err(format!("expected the prefix `{intended}:`, found `{prefix}:`"))
        }
        _ => Ok(()),
    }
}
