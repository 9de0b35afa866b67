//! Rules of the functions on timestamps and durations.

use super::rule::{Failure, Outcome, integer_constant, invalid};
use crate::types::Type;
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

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("formatdate", [pattern, time]) => {
            // The pattern is checked even if the time is not known.
            let time = expect_time(1, time)?;
            let time_or_epoch = time.unwrap_or(OffsetDateTime::UNIX_EPOCH);
            match pattern.as_str().map(|pattern| format(pattern, time_or_epoch)) {
                Some(None) => invalid(0, "unknown sequence of letters"),
                text => Ok(time.and(text.flatten()).map(Type::string)),
            }
        }
        ("timecmp", [a, b]) => Ok(expect_time(0, a)?
            .zip(expect_time(1, b)?)
            .map(|(a, b)| integer_constant(a.cmp(&b) as i64))),
        ("timeadd", [time, duration]) => {
            match (expect_time(0, time)?, duration.as_str().map(parse_duration)) {
                (_, Some(None)) => invalid(1, "expected a duration such as `1h30m`"),
                (Some(time), Some(Some(duration))) => {
                    Ok(time.checked_add(duration).and_then(timestamp))
                }
                _ => Ok(None),
            }
        }
        _ => Ok(None),
    }
}

fn expect_time(at: usize, value: &Type) -> Result<Option<OffsetDateTime>, Failure> {
    match value.as_str().map(parse_time) {
        Some(None) => invalid(at, "expected a time such as `2030-01-31T12:00:00Z`"),
        time => Ok(time.flatten()),
    }
}

/// Parses RFC 3339 as Go does: in upper case, and without leap seconds.
pub(super) fn parse_time(text: &str) -> Option<OffsetDateTime> {
    OffsetDateTime::parse(text, &Rfc3339)
        .ok()
        .filter(|_| text.contains('T') && !text.contains('z') && !text.contains(":60"))
}

pub(super) fn timestamp(time: OffsetDateTime) -> Option<Type> {
    format("YYYY-MM-DD'T'hh:mm:ssZ", time).filter(|_| time.year() >= 0).map(Type::string)
}

/// Parses `0`, or a sequence of numbers with units such as `1h30m`.
fn parse_duration(text: &str) -> Option<Duration> {
    let is_digit = |c: char| c.is_ascii_digit() || c == '.';
    let mut rest = match text.strip_prefix(['+', '-']).unwrap_or(text) {
        "" => return None,
        "0" => "",
        rest => rest,
    };

    let mut total = 0_i128;
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(|c| !is_digit(c))?);
        let (unit, after) = after.split_at(after.find(is_digit).unwrap_or(after.len()));
        let (_, size) = UNITS.iter().find(|(name, _)| *name == unit)?;

        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let fraction = fraction.get(..18).unwrap_or(fraction);
        let scaled = [whole, fraction].concat().parse::<i128>().ok()?.checked_mul(*size)?;
        total = total.checked_add(scaled / 10_i128.pow(fraction.len() as u32))?;
        rest = after;
    }
    let signed = if text.starts_with('-') { -total } else { total };
    Some(Duration::nanoseconds(signed.try_into().ok()?))
}

/// Applies `formatdate`. Text in single quotes is literal, and two of them stand for one.
fn format(pattern: &str, time: OffsetDateTime) -> Option<String> {
    let characters: Vec<char> = pattern.chars().collect();
    let (mut text, mut is_quoted) = (String::new(), false);
    for run in characters.chunk_by(char::eq) {
        match run[0] {
            '\'' => {
                text.extend(&run[..run.len() / 2]);
                is_quoted ^= run.len() % 2 == 1;
            }
            letter if letter.is_ascii_alphabetic() && !is_quoted => {
                text += &component(letter, run.len(), time)?;
            }
            _ => text.extend(run),
        }
    }
    (!is_quoted).then_some(text)
}

/// Returns the text for a letter that is repeated `width` times.
fn component(letter: char, width: usize, time: OffsetDateTime) -> Option<String> {
    let padded = |number: u8| format!("{number:0width$}");
    let name = |name: String| if width == 3 { name[..3].to_owned() } else { name };
    let offset = time.offset().to_string()[.."+00:00".len()].to_owned();

    Some(match (letter, width) {
        ('Y', 2 | 4) => format!("{:0width$}", time.year() % 10_i32.pow(width as u32)),
        ('M', 1 | 2) => padded(time.month().into()),
        ('M', 3 | 4) => name(time.month().to_string()),
        ('E', 3 | 4) => name(time.weekday().to_string()),
        ('D', 1 | 2) => padded(time.day()),
        ('h', 1 | 2) => padded(time.hour()),
        ('H', 1 | 2) => padded((time.hour() + 11) % 12 + 1),
        ('m', 1 | 2) => padded(time.minute()),
        ('s', 1 | 2) => padded(time.second()),
        ('A', 2) => if time.hour() < 12 { "AM" } else { "PM" }.to_owned(),
        ('a', 2) => component('A', 2, time)?.to_lowercase(),
        ('Z', 1) if time.offset().is_utc() => "Z".to_owned(),
        ('Z', 3) if time.offset().is_utc() => "UTC".to_owned(),
        ('Z', 1 | 5) => offset,
        ('Z', 3 | 4) => offset.replace(':', ""),
        _ => return None,
    })
}
