//! The fields of a cron expression, such as `0/15 8-17 ? * MON-FRI *`.
//!
//! An unknown part of a string can hold any number of fields. So only the fields before the first unknown part,
//! and after the last unknown part, are checked. In the text, a *gap* character stands for each unknown part.

use crate::semantic::types::is_gap;
use crate::text::spelled;
use std::ops::RangeInclusive;

/// A field of a cron expression.
struct CronField {
    noun: &'static str,
    range: RangeInclusive<u32>,
    /// The names that stand for numbers.
    names: &'static [&'static str],
}

const MONTHS: [&str; 12] =
    ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];
const WEEKDAYS: [&str; 7] = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"];

const MINUTE: CronField = CronField { noun: "minute", range: 0..=59, names: &[] };
const HOUR: CronField = CronField { noun: "hour", range: 0..=23, names: &[] };
const DAY: CronField = CronField { noun: "day of the month", range: 1..=31, names: &[] };
const MONTH: CronField = CronField { noun: "month", range: 1..=12, names: &MONTHS };
const WEEKDAY: CronField = CronField { noun: "day of the week", range: 1..=7, names: &WEEKDAYS };
/// The documentation ends at 2199, but schedules in use have years such as 2999 for "never".
const YEAR: CronField = CronField { noun: "year", range: 1970..=9999, names: &[] };

/// The fields in `cron(…)`.
const CRON: [CronField; 6] = [MINUTE, HOUR, DAY, MONTH, WEEKDAY, YEAR];
/// The fields of Unix, where both 0 and 7 are Sunday.
const CRONTAB: [CronField; 5] = [MINUTE, HOUR, DAY, MONTH, CronField { range: 0..=7, ..WEEKDAY }];

/// Checks the six fields between the parentheses of `cron(…)`.
pub(super) fn check_aws_fields(text: &str) -> Result<(), String> {
    let words = split_fields(text, CRON.len())?;
    check_words(&words, &CRON)?;

    if let [_minute, _hour, Some(day), _month, Some(weekday), _year] = words[..]
        && (day == "?") == (weekday == "?")
    {
        return Err("exactly one of the days of the month and of the week has to be `?`".to_owned());
    }
    Ok(())
}

/// Checks the five fields of a crontab in Unix.
pub(super) fn check_unix_fields(text: &str) -> Result<(), String> {
    let words = split_fields(text, CRONTAB.len())?;
    check_words(&words, &CRONTAB)
}

/// Checks each known word against the field at its position.
fn check_words(words: &[Option<&str>], fields: &[CronField]) -> Result<(), String> {
    for (field, word) in fields.iter().zip(words) {
        if let Some(word) = word {
            field.check(word)?;
        }
    }
    Ok(())
}

/// Splits a text into `count` fields. A field is `None` if an unknown part hides its word.
fn split_fields(text: &str, count: usize) -> Result<Vec<Option<&str>>, String> {
    let words: Vec<&str> = text.split_whitespace().collect();

    // A word without a known character can turn out to be empty.
    let min_count = words.iter().filter(|word| !word.chars().all(is_gap)).count();
    if min_count > count || (min_count < count && !text.contains(is_gap)) {
        return Err(format!("expected {count} fields, found {min_count}"));
    }

    let from_start = words.iter().take_while(|word| !word.contains(is_gap));
    let from_end = words.iter().rev().take_while(|word| !word.contains(is_gap));

    let mut fields = vec![None; count];
    for (field, word) in fields.iter_mut().zip(from_start) {
        *field = Some(*word);
    }
    for (field, word) in fields.iter_mut().rev().zip(from_end) {
        *field = Some(*word);
    }
    Ok(fields)
}

impl CronField {
    /// Checks the word for this field, which is a list such as `1,15` or `JAN-MAR,DEC`.
    fn check(&self, word: &str) -> Result<(), String> {
        let Some(invalid) = word.split(',').find(|item| !self.allows(item)) else { return Ok(()) };

        let min = self.range.start();
        let max = self.range.end();
        Err(format!("expected {min} to {max} for the {}, found `{}`", self.noun, spelled(invalid)))
    }

    /// Checks the numbers and names in an item of a list, such as `8-17/2`, `15W` or `FRI#3`.
    fn allows(&self, item: &str) -> bool {
        let values = item.split(['/', '#']).next().unwrap_or(item);
        let has_step = item.contains('/');

        // `L-2` counts from the last day, and a step can start at 0 in any field.
        values.starts_with("L-")
            || (has_step && matches!(values, "" | "0"))
            || values.split('-').all(|value| self.allows_value(value))
    }

    /// Checks a single value, or one end of a range.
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
