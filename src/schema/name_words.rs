//! What the name of an item says about its value: the unit of `timeout_ms`, or the negation in `skip_verify`.

use std::collections::BTreeSet;

/// The spellings of each unit. A word also matches with a trailing `s`.
const UNITS: [&[&str]; 28] = [
    &["ns", "nsec", "nano", "nanosecond"],
    &["us", "usec", "micro", "microsecond"],
    &["ms", "msec", "milli", "millisecond"],
    &["s", "sec", "second"],
    &["min", "minute"],
    &["h", "hr", "hour"],
    &["d", "day"],
    &["week"],
    &["month"],
    &["year"],
    &["bit"],
    &["byte"],
    &["kb", "kilobyte"],
    &["mb", "megabyte"],
    &["gb", "gigabyte"],
    &["tb", "terabyte"],
    &["kib"],
    &["mib"],
    &["gib"],
    &["tib"],
    &["bps"],
    &["kbps"],
    &["mbps"],
    &["gbps"],
    &["mhz"],
    &["millicore"],
    &["pct", "percent", "percentage"],
    &["ratio", "fraction"],
];

/// The spellings that only mean a unit at the end of a name: `delay_min`, but not `min_delay`.
const AMBIGUOUS: [&str; 7] = ["ns", "us", "s", "second", "min", "h", "d"];

/// The words that turn a setting into its opposite.
const NEGATIONS: [&str; 18] = [
    "deny", "disable", "disabled", "disallow", "dont", "exclude", "excluded", "hide", "ignore",
    "insecure", "no", "non", "not", "off", "omit", "skip", "unsafe", "without",
];

/// Checks whether only one of two names is negated, like `disable_tls` and `enable_tls`.
pub(super) fn suggest_opposites(old_name: &str, new_name: &str) -> bool {
    let is_negated =
        |name| snake_case(name).split(['_', '-']).any(|word| NEGATIONS.contains(&word));
    is_negated(old_name) != is_negated(new_name)
}

/// Checks whether a value might need converting between two attributes, judging by their names.
pub(super) fn suggest_different_units(old_name: &str, new_name: &str) -> bool {
    units_in(old_name) != units_in(new_name)
}

/// Returns the indexes of the [`UNITS`] in a name.
fn units_in(name: &str) -> BTreeSet<usize> {
    let name = snake_case(name);
    let words = name.rsplit(['_', '-']).enumerate();
    words
        .filter(|(from_end, word)| *from_end == 0 || !AMBIGUOUS.contains(word))
        .filter_map(|(_, word)| {
            let singular = word.trim_suffix('s');
            UNITS.iter().position(|unit| unit.contains(&word) || unit.contains(&singular))
        })
        .collect()
}

/// Converts `timeoutMs` to `timeout_ms`.
fn snake_case(name: &str) -> String {
    let mut words = String::new();
    for character in name.chars() {
        if character.is_uppercase() && words.ends_with(char::is_lowercase) {
            words.push('_');
        }
        words.push(character);
    }
    words.to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn added_dropped_or_changed_unit_is_a_difference() {
        for (old, new) in [
            ("timeout_ms", "timeout"),
            ("ttl", "ttl_hours"),
            ("size_mb", "size_gb"),
            ("waitMs", "wait"),
        ] {
            assert!(suggest_different_units(old, new), "{old}");
        }
    }

    #[test]
    fn spelling_and_position_of_a_unit_do_not_matter() {
        for (old, new) in [
            ("days_to_keep", "retention_in_days"),
            ("wait_secs", "wait_s"),
            ("min_size", "minimum"),
        ] {
            assert!(!suggest_different_units(old, new), "{old}");
        }
    }
}
