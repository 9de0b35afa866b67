//! Rules of the functions on timestamps and durations.

use super::rule::{CallFailure, Rule, RuleResult, RuleTable, integer_constant, invalid_value};
use crate::semantic::types::Type;
use time::format_description::well_known::Rfc3339;
use time::{Duration, OffsetDateTime};

/// The units of a duration, in nanoseconds. The micro sign (U+00B5) and the Greek letter mu (U+03BC) look the same.
const UNITS: [(&str, i128); 8] = [
    ("ns", 1),
    ("us", 1_000),
    ("\u{b5}s", 1_000),
    ("\u{3bc}s", 1_000),
    ("ms", 1_000_000),
    ("s", 1_000_000_000),
    ("m", 60_000_000_000),
    ("h", 3_600_000_000_000),
];

/// Number of digits after the point that are read in a duration.
const MAX_FRACTION_DIGITS: usize = 18;

/// The rules of the functions on times.
pub(super) const RULES: &RuleTable = &[
    ("formatdate", Rule::Binary(apply_format_date)),
    ("timecmp", Rule::Binary(apply_time_compare)),
    ("timeadd", Rule::Binary(apply_time_add)),
];

fn apply_format_date(pattern: &Type, time: &Type) -> RuleResult {
    let time = expect_time(1, time)?;
    let Some(pattern) = pattern.as_str() else { return Ok(None) };

    // The pattern is checked even if the time is not known.
    let Some(text) = format_time(pattern, time.unwrap_or(OffsetDateTime::UNIX_EPOCH)) else {
        return invalid_value(0, "unknown sequence of letters");
    };
    if time.is_none() {
        return Ok(None);
    }
    Ok(Some(Type::string(text)))
}

fn apply_time_compare(first: &Type, second: &Type) -> RuleResult {
    let first = expect_time(0, first)?;
    let second = expect_time(1, second)?;

    let (Some(first), Some(second)) = (first, second) else { return Ok(None) };
    Ok(Some(integer_constant(first.cmp(&second) as i64)))
}

fn apply_time_add(time: &Type, duration: &Type) -> RuleResult {
    let time = expect_time(0, time)?;

    let Some(duration) = duration.as_str() else { return Ok(None) };
    let Some(duration) = parse_duration(duration) else {
        return invalid_value(1, "expected a duration such as `1h30m`");
    };

    let Some(time) = time else { return Ok(None) };
    Ok(time.checked_add(duration).and_then(timestamp))
}

/// Returns the time in an argument, if it is known. Fails if it is invalid.
fn expect_time(argument: usize, value: &Type) -> Result<Option<OffsetDateTime>, CallFailure> {
    let Some(text) = value.as_str() else { return Ok(None) };
    match parse_time(text) {
        Some(time) => Ok(Some(time)),
        None => invalid_value(argument, "expected a time such as `2030-01-31T12:00:00Z`"),
    }
}

/// Parses RFC 3339 as Go does: in upper case, and without leap seconds.
pub(super) fn parse_time(text: &str) -> Option<OffsetDateTime> {
    let time = OffsetDateTime::parse(text, &Rfc3339).ok()?;

    let is_upper_case = text.contains('T') && !text.contains('z');
    let has_leap_second = text.contains(":60");
    if is_upper_case && !has_leap_second { Some(time) } else { None }
}

/// Returns a time as a string in the format of RFC 3339, which has no years before 0.
pub(super) fn timestamp(time: OffsetDateTime) -> Option<Type> {
    if time.year() < 0 {
        return None;
    }
    format_time("YYYY-MM-DD'T'hh:mm:ssZ", time).map(Type::string)
}

/// Parses `0`, or a sequence of numbers with units such as `1h30m`.
fn parse_duration(text: &str) -> Option<Duration> {
    let is_in_number = |c: char| c.is_ascii_digit() || c == '.';

    let mut rest = match text.trim_prefix(['+', '-']) {
        "" => return None,
        "0" => return Some(Duration::ZERO),
        unsigned => unsigned,
    };

    let mut total = 0_i128;
    while !rest.is_empty() {
        let (number, after_number) = rest.split_at(rest.find(|c| !is_in_number(c))?);
        let unit_length = after_number.find(is_in_number).unwrap_or(after_number.len());
        let (unit, after_unit) = after_number.split_at(unit_length);

        total = total.checked_add(to_nanoseconds(number, unit)?)?;
        rest = after_unit;
    }

    let signed = if text.starts_with('-') { -total } else { total };
    Some(Duration::nanoseconds(signed.try_into().ok()?))
}

/// Converts one part of a duration, such as `1.5` with the unit `h`.
fn to_nanoseconds(number: &str, unit: &str) -> Option<i128> {
    let (_, unit_size) = UNITS.iter().find(|(name, _)| *name == unit)?;

    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let fraction = fraction.get(..MAX_FRACTION_DIGITS).unwrap_or(fraction);

    // Dividing last keeps the fraction exact: `1.5h` is 15 hours divided by 10.
    let without_point: i128 = [whole, fraction].concat().parse().ok()?;
    let divisor = 10_i128.pow(fraction.len() as u32);
    Some(without_point.checked_mul(*unit_size)? / divisor)
}

/// Formats a time with a pattern of `formatdate`, such as `DD MMM 'at' hh:mm`. Returns `None` if the pattern
/// is invalid.
fn format_time(pattern: &str, time: OffsetDateTime) -> Option<String> {
    let characters: Vec<char> = pattern.chars().collect();
    let mut text = String::new();
    let mut is_quoted = false;

    for run in characters.chunk_by(char::eq) {
        match run[0] {
            // Two quotes stand for one quote. A single quote starts or ends literal text.
            '\'' => {
                text.extend(&run[..run.len() / 2]);
                if run.len() % 2 == 1 {
                    is_quoted = !is_quoted;
                }
            }
            letter if letter.is_ascii_alphabetic() && !is_quoted => {
                text += &format_component(letter, run.len(), time)?;
            }
            _ => text.extend(run),
        }
    }

    if is_quoted { None } else { Some(text) }
}

/// Returns the text for a letter that is repeated `width` times.
fn format_component(letter: char, width: usize, time: OffsetDateTime) -> Option<String> {
    let padded = |number: u8| format!("{number:0width$}");
    let abbreviated = |name: String| if width == 3 { name[..3].to_owned() } else { name };
    let half_of_day = if time.hour() < 12 { "AM" } else { "PM" };
    let offset = time.offset().to_string()[.."+00:00".len()].to_owned();

    let text = match (letter, width) {
        ('Y', 2 | 4) => format!("{:0width$}", time.year() % 10_i32.pow(width as u32)),
        ('M', 1 | 2) => padded(time.month().into()),
        ('M', 3 | 4) => abbreviated(time.month().to_string()),
        ('E', 3 | 4) => abbreviated(time.weekday().to_string()),
        ('D', 1 | 2) => padded(time.day()),
        ('h', 1 | 2) => padded(time.hour()),
        ('H', 1 | 2) => padded((time.hour() + 11) % 12 + 1),
        ('m', 1 | 2) => padded(time.minute()),
        ('s', 1 | 2) => padded(time.second()),
        ('A', 2) => half_of_day.to_owned(),
        ('a', 2) => half_of_day.to_lowercase(),
        ('Z', 1) if time.offset().is_utc() => "Z".to_owned(),
        ('Z', 3) if time.offset().is_utc() => "UTC".to_owned(),
        ('Z', 1 | 5) => offset,
        ('Z', 3 | 4) => offset.replace(':', ""),
        _ => return None,
    };
    Some(text)
}
