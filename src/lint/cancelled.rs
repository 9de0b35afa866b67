//! Finds the entries for a lint in the configuration that a later entry for its group cancels.

use super::level::refers_to;
use crate::config::LintSetting;
use crate::diagnostic::omission::CancelledPart;

/// An entry with a setting that has no effect.
pub(crate) struct CancelledEntry<'a> {
    pub(crate) name: &'a str,
    pub(crate) part: CancelledPart,
    /// The name of the later entry, which is a group.
    pub(crate) group: &'a str,
}

/// Returns the entries of one table whose level or `fix` a later entry replaces with a different one.
pub(crate) fn cancelled_entries(table: &[LintSetting]) -> Vec<CancelledEntry<'_>> {
    let mut cancelled = Vec::new();
    for (index, entry) in table.iter().enumerate() {
        let name = &entry.name.value;

        // `warnings` builds on the earlier levels, and does not replace them.
        let later =
            || table[index + 1..].iter().rev().filter(|other| refers_to(&other.name.value, name));
        let last_level = later().find(|other| other.level.is_some());
        let last_fix = later().find(|other| other.fix().is_some());

        let replaces_level = last_level.filter(|other| differ(entry.level, other.level));
        let replaces_fix = last_fix.filter(|other| differ(entry.fix(), other.fix()));
        let (part, group) = match (replaces_level, replaces_fix) {
            (None, None) => continue,
            (Some(group), None) if entry.fix().is_some() => (CancelledPart::Level, group),
            (None, Some(group)) if entry.level.is_some() => (CancelledPart::Fix, group),
            (Some(group), _) | (None, Some(group)) => (CancelledPart::Everything, group),
        };
        cancelled.push(CancelledEntry { name, part, group: &group.name.value });
    }
    cancelled
}

/// Checks whether an earlier entry has a setting, and a later one has a different value for it.
fn differ<T: PartialEq + Copy>(earlier: Option<T>, later: Option<T>) -> bool {
    earlier.is_some() && earlier != later
}
