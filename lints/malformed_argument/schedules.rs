//! The schedules of AWS: `cron(…)`, `rate(…)` and `at(…)`.
//!
//! An unknown part of a string can hold any number of fields. So only the fields before the first unknown part,
//! and after the last one, are checked.

use crate::text::{listed, spelled};
use crate::types::{Type, is_gap, known_parts};
use std::ops::RangeInclusive;

/// A field of a cron expression.
struct Field {
    noun: &'static str,
    range: RangeInclusive<u32>,
    /// The names that stand for numbers.
    names: &'static [&'static str],
}

const MONTHS: [&str; 12] =
    ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];
const WEEKDAYS: [&str; 7] = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"];

const MINUTE: Field = Field { noun: "minute", range: 0..=59, names: &[] };
const HOUR: Field = Field { noun: "hour", range: 0..=23, names: &[] };
const DAY: Field = Field { noun: "day of the month", range: 1..=31, names: &[] };
const MONTH: Field = Field { noun: "month", range: 1..=12, names: &MONTHS };
const WEEKDAY: Field = Field { noun: "day of the week", range: 1..=7, names: &WEEKDAYS };
/// The documentation ends at 2199, but schedules in use have years such as 2999 for "never".
const YEAR: Field = Field { noun: "year", range: 1970..=9999, names: &[] };

/// The fields in `cron(…)`.
const CRON: [Field; 6] = [MINUTE, HOUR, DAY, MONTH, WEEKDAY, YEAR];
/// The fields of Unix, where both 0 and 7 are Sunday.
const CRONTAB: [Field; 5] = [MINUTE, HOUR, DAY, MONTH, Field { range: 0..=7, ..WEEKDAY }];

const UNITS: [&str; 3] = ["minute", "hour", "day"];

/// Checks the schedule of a rule of EventBridge, whose unit has to be singular exactly for a rate of 1.
pub(super) fn check_rule_schedule(value: &Type) -> Result<(), String> {
    match split_call(value, &["cron", "rate"])? {
        Some(("cron", fields)) => check_cron(fields),
        Some((_, rate)) => check_rate(rate).and_then(|()| check_plural(rate)),
        None => Ok(()),
    }
}

pub(super) fn check_scheduler_schedule(value: &Type) -> Result<(), String> {
    match split_call(value, &["cron", "rate", "at"])? {
        Some(("cron", fields)) => check_cron(fields),
        Some(("rate", rate)) => check_rate(rate),
        _ => Ok(()),
    }
}

pub(super) fn check_cron_only(value: &Type) -> Result<(), String> {
    match split_call(value, &["cron"])? {
        Some((_, fields)) => check_cron(fields),
        None => Ok(()),
    }
}

/// Checks five fields without `cron(…)` around them.
pub(super) fn check_crontab(value: &Type) -> Result<(), String> {
    match value.text() {
        Some(text) if text.starts_with("cron(") => {
            Err("expected five fields without `cron(…)`".to_owned())
        }
        // A name such as `@daily` stands for all fields.
        Some(text) if !text.starts_with('@') => check_fields(text, &CRONTAB).map(drop),
        _ => Ok(()),
    }
}

/// Splits `rate(5 minutes)` into the function and the text in its parentheses. Returns `None` if an unknown
/// part may hold either of the parentheses.
fn split_call<'t>(
    value: &'t Type,
    functions: &[&str],
) -> Result<Option<(&'t str, &'t str)>, String> {
    let Some(text) = value.text().map(str::trim) else { return Ok(None) };
    let expected = || {
        let calls: Vec<String> = functions.iter().map(|name| format!("{name}(…)")).collect();
        format!("expected {}", listed(&calls, "or"))
    };

    let start = known_parts(text).next().unwrap_or_default();
    let Some((function, _)) = start.split_once('(') else {
        let may_become_call = functions.iter().any(|name| name.starts_with(start));
        return if may_become_call && !value.is_constant() { Ok(None) } else { Err(expected()) };
    };
    if !functions.contains(&function) {
        return Err(expected());
    }

    let rest = &text[function.len() + 1..];
    match rest.strip_suffix(')') {
        Some(inside) => Ok(Some((function, inside))),
        None if rest.ends_with(is_gap) => Ok(None),
        None => Err("missing `)` at the end".to_owned()),
    }
}

fn check_cron(text: &str) -> Result<(), String> {
    if let [_, _, Some(day), _, Some(weekday), _] = check_fields(text, &CRON)?[..]
        && (day == "?") == (weekday == "?")
    {
        return Err("exactly one of the days of the month and of the week has to be `?`".to_owned());
    }
    Ok(())
}

/// Checks the words of a text against `fields`. Returns the word for each field, where it is known.
fn check_fields<'t>(text: &'t str, fields: &[Field]) -> Result<Vec<Option<&'t str>>, String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let is_known = |word: &&&str| !word.contains(is_gap);

    let least = words.iter().filter(|word| !word.chars().all(is_gap)).count();
    if least > fields.len() || (least < fields.len() && !text.contains(is_gap)) {
        return Err(format!("expected {} fields, found {least}", fields.len()));
    }

    let mut known = vec![None; fields.len()];
    for (slot, word) in known.iter_mut().zip(words.iter().take_while(is_known)) {
        *slot = Some(*word);
    }
    for (slot, word) in known.iter_mut().rev().zip(words.iter().rev().take_while(is_known)) {
        *slot = Some(*word);
    }

    for (field, word) in fields.iter().zip(&known) {
        if let Some(wrong) = word.and_then(|word| word.split(',').find(|item| !field.allows(item)))
        {
            let (least, most) = (field.range.start(), field.range.end());
            let found = spelled(wrong);
            return Err(format!(
                "expected {least} to {most} for the {}, found `{found}`",
                field.noun
            ));
        }
    }
    Ok(known)
}

impl Field {
    /// Checks the numbers and names in an item of a list, such as `8-17/2`, `15W` or `FRI#3`.
    fn allows(&self, item: &str) -> bool {
        let values = item.split(['/', '#']).next().unwrap_or(item);
        let has_step = item.contains('/');

        // `L-2` counts from the last day, and a step can start at 0 in any field.
        values.starts_with("L-")
            || (has_step && matches!(values, "" | "0"))
            || values.split('-').all(|value| self.allows_value(value))
    }

    fn allows_value(&self, value: &str) -> bool {
        let starts_with_name =
            |name: &&str| value.get(..3).is_some_and(|start| start.eq_ignore_ascii_case(name));
        if matches!(value, "*" | "?") || self.names.iter().any(starts_with_name) {
            return true;
        }

        // `L` is the last day, and `W` the nearest weekday.
        let number = value.trim_end_matches(['L', 'W', 'l', 'w']);
        match number.parse() {
            Ok(number) => self.range.contains(&number),
            Err(_) => number.is_empty() && !value.is_empty(),
        }
    }
}

/// Checks a text such as `5 minutes`.
fn check_rate(text: &str) -> Result<(), String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    if words.len() != 2 && !text.contains(is_gap) {
        return Err("expected a number and a unit, such as `rate(5 minutes)`".to_owned());
    }

    if let Some(number) = words.first().filter(|word| !word.contains(is_gap))
        && !number.parse::<u64>().is_ok_and(|number| number > 0)
    {
        return Err(format!("expected a whole number above 0, found `{}`", spelled(number)));
    }
    if let Some(unit) = words.last().filter(|word| !word.contains(is_gap))
        && !UNITS.contains(&unit.strip_suffix('s').unwrap_or(unit))
    {
        return Err(format!("expected minutes, hours or days, found `{}`", spelled(unit)));
    }
    Ok(())
}

fn check_plural(rate: &str) -> Result<(), String> {
    let words: Vec<&str> = rate.split_whitespace().collect();
    match words[..] {
        _ if rate.contains(is_gap) => Ok(()),
        ["1", unit] if unit.ends_with('s') => Err("the unit of a rate of 1 is singular".to_owned()),
        [number, unit] if number != "1" && !unit.ends_with('s') => {
            Err("the unit of a rate above 1 is plural".to_owned())
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::sample::{Index, select};

    const VALID: [&str; 9] = [
        "cron(0/15 8-17 L * ? *)",
        "cron(0 9 ? JAN,JUL 6#3 2030-2040)",
        "cron(0 9 15W * ? *)",
        "cron(0 22-2 ? * mon-fri *)",
        "cron(0 0 L-2 * ? *)",
        "cron(*/5 0 ? * 6L *)",
        "cron(0 0 LW 1/3 ? *)",
        "rate(1 minute)",
        "rate(12 hours)",
    ];

    #[test]
    fn invalid_schedules_have_a_reason() {
        for (text, reason) in [
            ("0 9 * * ? *", "expected `cron(…)` or `rate(…)`"),
            ("cron(0 9 * * ? *", "missing `)`"),
            ("cron(0 9 * * ?)", "expected 6 fields, found 5"),
            ("cron(0 9 * * * *)", "exactly one"),
            ("cron(0 9 ? * ? *)", "exactly one"),
            ("cron(0 9 ? * 0 *)", "for the day of the week"),
            ("cron(0 9 1 MON ? *)", "for the month"),
            ("cron(60 \0)", "for the minute"),
            ("cron(\0 * * MON *)", "exactly one"),
            ("cron(0 0 \0 1 * ? * *)", "found 7"),
            ("rate(0 days)", "above 0"),
            ("rate(5minutes)", "a number and a unit"),
            ("rate(\0 weeks)", "minutes, hours or days"),
            ("rate(1 hours)", "singular"),
            ("rate(5 minute)", "plural"),
        ] {
            let value = if text.contains('\0') { Type::partial(text) } else { Type::string(text) };
            let found = check_rule_schedule(&value).unwrap_err();
            assert!(found.contains(reason), "{text}: {found}");
        }
    }

    proptest! {
        #[test]
        fn a_valid_schedule_stays_valid_if_a_part_is_unknown(text in select(&VALID[..]), from: Index, to: Index) {
            let mut ends = [from, to].map(|end| end.index(text.len() + 1));
            ends.sort_unstable();
            let partial = format!("{}\0{}", &text[..ends[0]], &text[ends[1]..]);
            prop_assert_eq!(check_rule_schedule(&Type::string(text)), Ok(()));
            prop_assert_eq!(check_rule_schedule(&Type::partial(&partial)), Ok(()), "{:?}", partial);
        }
    }
}
