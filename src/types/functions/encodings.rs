//! Rules of the functions that decode JSON, YAML, Base64, timestamps and durations.

use super::rule::{Failure, Outcome, invalid};
use super::yaml;
use crate::syntax::json;
use crate::syntax::recent::Recent;
use crate::types::source::infer_json;
use crate::types::value::Type;

/// The units of a duration. Microseconds can be written with the micro sign (U+00B5) or with the Greek letter
/// mu (U+03BC), which look the same.
const DURATION_UNITS: [&str; 8] = ["ns", "us", "\u{b5}s", "\u{3bc}s", "ms", "s", "m", "h"];

/// Applies the function named `rule`. Only JSON and YAML are decoded. The other functions have their
/// arguments checked, and their result stays unknown.
pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("jsondecode", [text]) => decode_json(text),
        ("yamldecode", [text]) => decode_yaml(text),
        _ => {
            check_arguments(rule, arguments)?;
            Ok(None)
        }
    }
}

/// Fails if a constant argument does not have the form that the function expects.
fn check_arguments(rule: &str, arguments: &[Type]) -> Result<(), Failure> {
    let text = |at: usize| arguments.get(at).and_then(Type::as_str);
    let check = |at: usize, is_valid: fn(&str) -> bool, reason: &str| match text(at) {
        Some(text) if !is_valid(text) => invalid(at, reason),
        _ => Ok(()),
    };
    let check_timestamp =
        |at| check(at, is_timestamp, "expected a time such as `2030-01-31T12:00:00Z`");

    match rule {
        "base64decode" | "textdecodebase64" | "base64gunzip" => {
            check(0, is_base64, "expected valid Base64")
        }
        "formatdate" => {
            check_timestamp(1)?;
            check(0, is_date_format, "unknown sequence of letters")
        }
        "timecmp" => {
            check_timestamp(0)?;
            check_timestamp(1)
        }
        "timeadd" => {
            check_timestamp(0)?;
            check(1, is_duration, "expected a duration such as `1h30m`")
        }
        _ => Ok(()),
    }
}

fn decode_json(text: &Type) -> Outcome {
    let Some(text) = text.as_str() else { return Ok(None) };
    if text.starts_with('\u{feff}') {
        return invalid(0, "expected JSON without a byte order mark");
    }

    match json::parse(text) {
        Ok(document) => Ok(Some(infer_json(None, text, &document.value).of)),
        Err(_) => invalid(0, "expected valid JSON"),
    }
}

fn decode_yaml(text: &Type) -> Outcome {
    // Many modules and scenarios decode the same file.
    static DECODED: Recent<Type> = Recent::new();

    let Some(text) = text.as_str() else { return Ok(None) };
    if let Some(value) = DECODED.get(text, yaml::decode) {
        return Ok(Some(value));
    }

    match yaml::find_error(text) {
        Some(reason) => invalid(0, &reason),
        None => Ok(None),
    }
}

fn is_base64(text: &str) -> bool {
    let text = text.replace(['\r', '\n'], "");
    let is_digit = |c: char| c.is_ascii_alphanumeric() || c == '+' || c == '/';
    let digits = text.trim_end_matches('=');
    text.len().is_multiple_of(4) && text.len() - digits.len() <= 2 && digits.chars().all(is_digit)
}

/// Checks the form of an RFC 3339 timestamp up to its time zone.
fn is_timestamp(text: &str) -> bool {
    // Each `0` stands for a digit.
    let form = "0000-00-00T00:00:00";
    let fits = |(c, model): (u8, u8)| c == model || (model == b'0' && c.is_ascii_digit());
    text.len() > form.len() && text.bytes().zip(form.bytes()).all(fits)
}

/// Returns whether a text is `0` or a sequence of numbers with units, such as `1h30m`.
fn is_duration(text: &str) -> bool {
    let text = text.strip_prefix(['+', '-']).unwrap_or(text);
    if text == "0" {
        return true;
    }

    let is_digit = |c: char| c.is_ascii_digit() || c == '.';
    let mut units = text.split(is_digit).filter(|unit| !unit.is_empty());
    text.starts_with(is_digit)
        && !text.ends_with(is_digit)
        && units.all(|unit| DURATION_UNITS.contains(&unit))
}

/// Returns whether `formatdate` knows each run of equal letters in a format, such as `YYYY`. Text
/// in single quotes is literal.
fn is_date_format(text: &str) -> bool {
    let outside_of_quotes = text.split('\'').step_by(2);
    let mut runs = outside_of_quotes.flat_map(|part| part.as_bytes().chunk_by(u8::eq));
    runs.all(|run| match (run[0], run.len()) {
        (b'Y', 2 | 4)
        | (b'M', 1..=4)
        | (b'D' | b'h' | b'H' | b'm' | b's', 1 | 2)
        | (b'E', 3 | 4)
        | (b'A' | b'a', 2)
        | (b'Z', 1 | 3..=5) => true,
        (other, _) => !other.is_ascii_alphabetic(),
    })
}
