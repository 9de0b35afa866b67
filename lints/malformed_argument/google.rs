//! The durations and the IAM members of Google Cloud.

use crate::suggest::similar_name;
use crate::types::{Shape, Type, known_parts};

/// The members that have no prefix.
const SPECIAL_MEMBERS: [&str; 5] =
    ["allAuthenticatedUsers", "allUsers", "projectOwners", "projectReaders", "projectWriters"];

/// The common prefixes of members. There are more, so only a misspelling of these is reported.
const PREFIXES: [&str; 6] =
    ["domain", "group", "principal", "principalSet", "serviceAccount", "user"];

/// Checks a duration, which is a number of seconds followed by `s`.
pub(super) fn check_duration(value: &Type) -> Result<(), String> {
    let is_in_number = |character: char| character.is_ascii_digit() || "-.".contains(character);
    let is_valid = match (value.shape(), value.text()) {
        (Shape::String(_), None) => true,
        (_, None) => false,
        (_, Some(text)) => {
            let has_unknown_end = !value.is_constant() && known_parts(text).next_back() == Some("");
            let number = text.strip_suffix('s').filter(|number| !number.is_empty());
            number.or(has_unknown_end.then_some(text)).is_some_and(|number| {
                // Before an unknown end, the `s` may already be there.
                known_parts(number).all(|part| part.trim_end_matches('s').chars().all(is_in_number))
            })
        }
    };
    if is_valid {
        Ok(())
    } else {
        Err("expected seconds that end in `s`, such as `3600s`".to_owned())
    }
}

pub(super) fn check_member(value: &Type) -> Result<(), String> {
    let start = value.text().and_then(|text| known_parts(text).next()).unwrap_or_default();
    let Some((prefix, _)) = start.split_once(':') else {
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
