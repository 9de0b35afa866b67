//! Misspelled sizes in the names of machine types.
//!
//! Clouds add families and sizes all the time. So a name is never compared with a list of types: it is only
//! reported if a word in it is one typo away from a known word.

use crate::semantic::types::Type;
use crate::text::spelled;

/// The sizes of AWS, without the number in front of `xlarge`.
const AWS_SIZES: [&str; 7] = ["large", "medium", "metal", "micro", "nano", "small", "xlarge"];

/// The words after the family in Google Cloud.
const GOOGLE_CLASSES: [&str; 13] = [
    "custom", "highcpu", "highgpu", "highmem", "hypermem", "medium", "megagpu", "megamem", "micro",
    "small", "standard", "ultragpu", "ultramem",
];

/// Checks a name such as `m5.2xlarge` or `db.t3.micro`.
pub(super) fn check_aws(value: &Type) -> Result<(), String> {
    let Some(name) = value.as_str() else { return Ok(()) };

    if let Some((_, size)) = name.rsplit_once('.') {
        return check_word(size.trim_start_matches(|c: char| c.is_ascii_digit()), &AWS_SIZES);
    }
    // As in `t3-micro`.
    if AWS_SIZES.iter().any(|size| name.ends_with(size)) {
        return Err("expected a `.` between the family and the size".to_owned());
    }
    Ok(())
}

/// Checks a name such as `n2-standard-4`.
pub(super) fn check_google(value: &Type) -> Result<(), String> {
    // A URL has the name at its end.
    let name = value.as_str().and_then(|text| text.rsplit('/').next());
    match name.and_then(|name| name.split('-').nth(1)) {
        Some(class) => check_word(class, &GOOGLE_CLASSES),
        None => Ok(()),
    }
}

/// Checks a name such as `Standard_D2s_v5`, in which Azure ignores the case.
pub(super) fn check_azure(value: &Type) -> Result<(), String> {
    match value.as_str().and_then(|name| name.split_once('_')) {
        Some((tier, _)) if !tier.eq_ignore_ascii_case("Standard") => {
            check_word(tier, &["Standard"])
        }
        _ => Ok(()),
    }
}

/// Rejects a `word` that is a misspelling of one of the `candidates`. Any other word may be new.
fn check_word(word: &str, candidates: &[&str]) -> Result<(), String> {
    if candidates.contains(&word) {
        return Ok(());
    }

    match candidates.iter().find(|candidate| is_typo_of(word, candidate)) {
        Some(intended) => Err(format!("expected `{intended}`, found `{}`", spelled(word))),
        None => Ok(()),
    }
}

/// Checks whether two different words only differ in their case, or by one edit.
fn is_typo_of(word: &str, intended: &str) -> bool {
    if word.eq_ignore_ascii_case(intended) {
        return true;
    }
    word.len().abs_diff(intended.len()) <= 1 && strsim::damerau_levenshtein(word, intended) == 1
}
