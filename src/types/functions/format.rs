//! Rules of `format` and `formatlist`, which check the verbs of the format against the values.

use super::rule::{Failure, Outcome, expect_integer, invalid};
use crate::text::counted;
use crate::types::convert::convert;
use crate::types::partial::Concatenation;
use crate::types::value::Type;

/// The letters that can end a verb.
const VERBS: &str = "vtbdoxXeEfgGsq";

/// The verbs that need a whole number.
const INTEGER_VERBS: &str = "bdoxX";

/// A placeholder in a format, such as `%s` or `%05[2]d`.
struct Verb {
    letter: char,
    /// Whether it has flags, a width or a precision.
    has_options: bool,
    /// The explicit position of its value, such as 2 in `%[2]d`. It starts at 1.
    position: Option<usize>,
}

impl Verb {
    /// Parses the text after a `%`. Returns the verb and the text after it.
    fn parse(text: &str) -> Option<(Self, &str)> {
        let mut rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || "#-+ .".contains(c));
        let has_options = rest.len() < text.len();

        let mut position = None;
        if let Some(inside) = rest.strip_prefix('[')
            && let Some((digits, after)) = inside.split_once(']')
        {
            position = Some(digits.parse().ok().filter(|position| *position > 0)?);
            rest = after;
        }

        let letter = rest.chars().next().filter(|letter| VERBS.contains(*letter))?;
        Some((Self { letter, has_options, position }, &rest[1..]))
    }
}

pub(super) fn apply(rule: &str, format: &Type, values: &[Type]) -> Outcome {
    let Some(format) = format.as_str() else { return Ok(None) };

    let is_list = rule == "formatlist";
    if is_list {
        let lists = || values.iter().filter(|value| value.is_sequence() || value.is_unknown());
        let lengths = || lists().filter_map(Type::length);
        if lengths().min() != lengths().max() {
            return invalid(1, "expected lists of the same length");
        }
        // Nothing is formatted if a list is empty, which a list of unknown length can be too.
        if lists().any(|list| matches!(list.length(), None | Some(0))) {
            return Ok(None);
        }
    }

    render(format, values, is_list)
}

/// Checks each verb of `format` against its value, and returns the resulting text. For `formatlist`
/// (`is_list`), each element of a list is checked, and the result is not computed.
fn render(format: &str, values: &[Type], is_list: bool) -> Outcome {
    let mut rest = format;
    // Positions start at 1, so they are also the indexes of the arguments of the call.
    let mut position = 1_usize;
    let mut last_used = 0;
    let mut text = Concatenation::default();
    while let Some((literal, after)) = rest.split_once('%') {
        text.push_str(literal);
        if let Some(after) = after.strip_prefix('%') {
            text.push_str("%");
            rest = after;
            continue;
        }

        let Some((verb, after)) = Verb::parse(after) else {
            return invalid(0, "expected a verb such as `%s` after `%`, or `%%`");
        };
        rest = after;
        position = verb.position.unwrap_or(position);
        let Some(value) = values.get(position - 1) else {
            let expected = counted(position, "value");
            return invalid(0, &format!("expected at least {expected}, found {}", values.len()));
        };

        if is_list && value.is_sequence() {
            for item in value.parts() {
                format_value(verb.letter, position, item)?;
            }
        } else {
            let part = format_value(verb.letter, position, value)?;
            // Options such as a width are not evaluated, so they make this part of the text unknown.
            text.push(&if verb.has_options { Type::STRING } else { part });
        }
        last_used = last_used.max(position);
        position += 1;
    }

    if last_used < values.len() {
        return invalid(last_used + 1, "the format does not use this value");
    }
    text.push_str(rest);
    Ok(if is_list { None } else { Some(text.finish()) })
}

/// Returns the text for the argument `at` and a verb without options.
fn format_value(verb: char, at: usize, value: &Type) -> Result<Type, Failure> {
    let target = match verb {
        'v' => return Ok(value.as_str().map_or(Type::STRING, Type::string)),
        't' => Type::BOOL,
        's' | 'q' => Type::STRING,
        _ => Type::NUMBER,
    };
    let converted = match convert(value, &target) {
        Ok(converted) if !value.is_null() => converted,
        _ => return invalid(at, &value.instead_of(&format!("{} for `%{verb}`", target.noun()))),
    };

    let integer = if INTEGER_VERBS.contains(verb) { expect_integer(at, &converted)? } else { None };
    Ok(match (verb, integer) {
        ('s', _) => converted,
        ('d', Some(integer)) => Type::string(integer.to_string()),
        _ => Type::STRING,
    })
}
