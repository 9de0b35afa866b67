//! Rules of the functions that decode JSON, YAML, Base64, timestamps and durations.

use super::rule::{Outcome, invalid};
use super::yaml;
use crate::syntax::json;
use crate::types::source::infer_json;
use crate::types::value::Type;

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    let text = |at: usize| arguments.get(at).and_then(Type::as_str);
    let check = |at: usize, is_valid: fn(&str) -> bool, reason: &str| match text(at) {
        Some(text) if !is_valid(text) => invalid(at, reason),
        _ => Ok(None),
    };
    let timestamp = |at| check(at, is_timestamp, "expected a time such as `2030-01-31T12:00:00Z`");

    match rule {
        "jsondecode" => match text(0) {
            Some(text) => decode_json(text),
            None => Ok(None),
        },
        "yamldecode" => Ok(text(0).and_then(yaml::decode)),
        "base64decode" | "textdecodebase64" | "base64gunzip" => {
            check(0, is_base64, "expected valid Base64")
        }
        "formatdate" => timestamp(1).and(check(0, is_date_format, "unknown sequence of letters")),
        "timecmp" => timestamp(0).and(timestamp(1)),
        "timeadd" => timestamp(0).and(check(1, is_duration, "expected a duration such as `1h30m`")),
        _ => Ok(None),
    }
}

fn decode_json(text: &str) -> Outcome {
    if text.starts_with('\u{feff}') {
        return invalid(0, "expected JSON without a byte order mark");
    }

    match json::parse(text) {
        Ok(document) => Ok(Some(infer_json(None, text, &document.value).of)),
        Err(_) => invalid(0, "expected valid JSON"),
    }
}

fn is_base64(text: &str) -> bool {
    let text = text.replace(['\r', '\n'], "");
    let is_digit = |c: char| c.is_ascii_alphanumeric() || c == '+' || c == '/';
    text.len().is_multiple_of(4) && text.trim_end_matches('=').chars().all(is_digit)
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
    let is_digit = |c: char| c.is_ascii_digit() || c == '.';
    let is_unit = |unit| matches!(unit, "" | "ns" | "us" | "µs" | "μs" | "ms" | "s" | "m" | "h");

    text == "0"
        || (text.starts_with(is_digit)
            && !text.ends_with(is_digit)
            && text.split(is_digit).all(is_unit))
}

/// Returns whether `formatdate` knows each run of equal letters in a format, such as `YYYY`. Text
/// in single quotes is literal.
fn is_date_format(text: &str) -> bool {
    let mut runs = text.split('\'').step_by(2).flat_map(|part| part.as_bytes().chunk_by(u8::eq));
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
