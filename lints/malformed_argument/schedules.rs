//! The schedules of AWS. Each service accepts only some of these forms:
//!
//! ```hcl
//! schedule_expression = "cron(0 9 ? * MON *)"
//! schedule_expression = "rate(5 minutes)"
//! schedule_expression = "at(2030-01-01T09:00:00)"
//! recurrence          = "0 9 * * 1"
//! ```

use super::cron;
use crate::semantic::types::{Type, is_gap, known_parts};
use crate::text::{listed, spelled};

/// The units of a rate, in the singular.
const UNITS: [&str; 3] = ["minute", "hour", "day"];

/// The word before the parentheses of a schedule.
#[derive(Clone, Copy)]
enum ScheduleKind {
    Cron,
    Rate,
    At,
}

impl ScheduleKind {
    const fn name(self) -> &'static str {
        match self {
            Self::Cron => "cron",
            Self::Rate => "rate",
            Self::At => "at",
        }
    }
}

/// Checks the schedule of a rule of EventBridge, whose unit has to be singular exactly for a rate of 1.
pub(super) fn check_rule_schedule(value: &Type) -> Result<(), String> {
    match parse_schedule(value, &[ScheduleKind::Cron, ScheduleKind::Rate])? {
        Schedule::Cron(fields) => cron::check_aws_fields(fields),
        Schedule::Rate(rate) => {
            check_rate(rate)?;
            check_plural(rate)
        }
        Schedule::At | Schedule::Unknown => Ok(()),
    }
}

/// Checks a schedule of EventBridge Scheduler.
pub(super) fn check_scheduler_schedule(value: &Type) -> Result<(), String> {
    match parse_schedule(value, &[ScheduleKind::Cron, ScheduleKind::Rate, ScheduleKind::At])? {
        Schedule::Cron(fields) => cron::check_aws_fields(fields),
        Schedule::Rate(rate) => check_rate(rate),
        Schedule::At | Schedule::Unknown => Ok(()),
    }
}

/// Checks the schedule of a service that only accepts `cron(…)`.
pub(super) fn check_cron_only(value: &Type) -> Result<(), String> {
    match parse_schedule(value, &[ScheduleKind::Cron])? {
        Schedule::Cron(fields) => cron::check_aws_fields(fields),
        Schedule::Rate(_) | Schedule::At | Schedule::Unknown => Ok(()),
    }
}

/// Checks five fields without `cron(…)` around them.
pub(super) fn check_crontab(value: &Type) -> Result<(), String> {
    let Some(text) = value.text() else { return Ok(()) };
    if text.starts_with("cron(") {
        return Err("expected five fields without `cron(…)`".to_owned());
    }
    // A name such as `@daily` stands for all fields.
    if text.starts_with('@') {
        return Ok(());
    }
    cron::check_unix_fields(text)
}

/// A schedule such as `rate(5 minutes)`.
enum Schedule<'t> {
    /// The fields in `cron(…)`.
    Cron(&'t str),
    /// The number and the unit in `rate(…)`.
    Rate(&'t str),
    /// `at(…)`, whose time is not checked.
    At,
    /// An unknown part of the string may hold either of the parentheses.
    Unknown,
}

/// Parses a schedule, which must be of one of the `accepted` kinds.
fn parse_schedule<'t>(value: &'t Type, accepted: &[ScheduleKind]) -> Result<Schedule<'t>, String> {
    let Some(text) = value.text().map(str::trim) else { return Ok(Schedule::Unknown) };

    let known_start = known_parts(text).next().unwrap_or_default();
    let Some((name, _)) = known_start.split_once('(') else {
        let may_start_name = accepted.iter().any(|kind| kind.name().starts_with(known_start));
        if may_start_name && !value.is_constant() {
            return Ok(Schedule::Unknown);
        }
        return Err(expected_kinds(accepted));
    };
    let Some(&kind) = accepted.iter().find(|kind| kind.name() == name) else {
        return Err(expected_kinds(accepted));
    };

    let after_opening = &text[name.len() + 1..];
    match after_opening.strip_suffix(')') {
        Some(content) => Ok(match kind {
            ScheduleKind::Cron => Schedule::Cron(content),
            ScheduleKind::Rate => Schedule::Rate(content),
            ScheduleKind::At => Schedule::At,
        }),
        None if after_opening.ends_with(is_gap) => Ok(Schedule::Unknown),
        None => Err("missing `)` at the end".to_owned()),
    }
}

/// Returns a reason such as "expected `cron(…)` or `rate(…)`".
fn expected_kinds(accepted: &[ScheduleKind]) -> String {
    let forms: Vec<String> = accepted.iter().map(|kind| format!("{}(…)", kind.name())).collect();
    format!("expected {}", listed(&forms, "or"))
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
        && !UNITS.contains(&unit.trim_suffix('s'))
    {
        return Err(format!("expected minutes, hours or days, found `{}`", spelled(unit)));
    }
    Ok(())
}

/// Rejects `1 hours` and `5 minute`.
fn check_plural(rate: &str) -> Result<(), String> {
    if rate.contains(is_gap) {
        return Ok(());
    }

    let words: Vec<&str> = rate.split_whitespace().collect();
    match words[..] {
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
            let error = check_rule_schedule(&value).unwrap_err();
            assert!(error.contains(reason), "{text}: {error}");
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
