//! Finds the entries for a lint in the configuration that a later entry for its group cancels.
//!
//! ```toml
//! [lints]
//! byte-order-mark = "allow" # has no effect, since the lint is in the group `style`
//! style = "deny"
//! ```

use super::level::{level_in_group, refers_to};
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
    let level_override = find_override(entry, later_entries, |entry| entry.level, level_in_group);
    let fix_override = find_override(entry, later_entries, LintSetting::fix, |_, later| later);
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

/// Returns the last entry that changes one setting of `entry`, unless the setting ends up as it was. `combine` returns
/// the value after a later entry.
fn find_override<'a, T: Copy + PartialEq>(
    entry: &LintSetting,
    later_entries: &'a [LintSetting],
    read_setting: fn(&LintSetting) -> Option<T>,
    combine: fn(T, T) -> T,
) -> Option<&'a LintSetting> {
    let own_value = read_setting(entry)?;
    let (mut value, mut last) = (own_value, None);

    // `warnings` does not count: it builds on the earlier levels, and does not replace them.
    for later in later_entries.iter().filter(|it| refers_to(&it.name.value, &entry.name.value)) {
        if let Some(later_value) = read_setting(later) {
            (value, last) = (combine(value, later_value), Some(later));
        }
    }
    last.filter(|_| value != own_value)
}
