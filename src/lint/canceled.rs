//! Finds the entries for a lint in the configuration that a later entry for its group cancels.
//!
//! ```toml
//! [lints]
//! byte-order-mark = "allow" # has no effect, since the lint is in the group `style`
//! style = "deny"
//! ```

use super::level::refers_to;
use crate::config::LintSetting;
use crate::diagnostic::omission::CanceledPart;

/// An entry with a setting that has no effect.
pub(crate) struct CanceledEntry<'a> {
    pub(crate) name: &'a str,
    /// Whether the level, the `fix` or the whole entry has no effect.
    pub(crate) part: CanceledPart,
    /// The name of the later entry, which is a group.
    pub(crate) group: &'a str,
}

/// Returns the entries of one table whose level or `fix` a later entry replaces with a different one.
pub(crate) fn canceled_entries(table: &[LintSetting]) -> Vec<CanceledEntry<'_>> {
    let mut canceled = Vec::new();
    for (index, entry) in table.iter().enumerate() {
        canceled.extend(check_entry(entry, &table[index + 1..]));
    }
    canceled
}

fn check_entry<'a>(
    entry: &'a LintSetting,
    later_entries: &'a [LintSetting],
) -> Option<CanceledEntry<'a>> {
    let level_override = find_override(entry, later_entries, |entry| entry.level);
    let fix_override = find_override(entry, later_entries, LintSetting::fix);
    let group = level_override.or(fix_override)?;

    let keeps_level = entry.level.is_some() && level_override.is_none();
    let keeps_fix = entry.fix().is_some() && fix_override.is_none();
    let part = if keeps_fix {
        CanceledPart::Level
    } else if keeps_level {
        CanceledPart::Fix
    } else {
        CanceledPart::Everything
    };

    Some(CanceledEntry { name: &entry.name.value, part, group: &group.name.value })
}

/// Returns the last entry that also decides one setting of `entry`, if it changes the value.
fn find_override<'a, T: PartialEq>(
    entry: &LintSetting,
    later_entries: &'a [LintSetting],
    read_setting: fn(&LintSetting) -> Option<T>,
) -> Option<&'a LintSetting> {
    let value = read_setting(entry)?;

    // `warnings` does not count: it builds on the earlier levels, and does not replace them.
    let last = later_entries.iter().rfind(|later| {
        refers_to(&later.name.value, &entry.name.value) && read_setting(later).is_some()
    })?;

    if read_setting(last) == Some(value) { None } else { Some(last) }
}
