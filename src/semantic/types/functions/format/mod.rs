//! Rules of `format` and `formatlist`, which check the verbs of the format against the values.

mod decimal;
mod verb;

use super::rule::{CallFailure, RuleResult, expect_integer, invalid_value, list_of};
use crate::semantic::types::convert::convert;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::partial::Concatenation;
use crate::text::counted;
use verb::FormatVerb;

/// The least width or precision whose result counts as too large.
pub(super) const MAX_WIDTH: usize = 4096;

pub(super) fn apply_format(format: &Type, values: &[Type]) -> RuleResult {
    let Some(format) = format.as_str() else { return Ok(None) };
    render(format, values).map(Some)
}

/// Applies `formatlist`, which formats one row for each element of its lists, and repeats its other values.
///
/// ```hcl
/// formatlist("%s-%s", "web", ["a", "b"]) # ["web-a", "web-b"]
/// ```
pub(super) fn apply_format_list(format: &Type, values: &[Type]) -> RuleResult {
    let Some(format) = format.as_str() else { return Ok(None) };
    let Some(row_count) = count_rows(values)? else { return Ok(None) };

    let mut texts = Vec::new();
    let mut weight = 0;
    for index in 0..row_count {
        let row: Vec<Type> =
            values.iter().map(|value| value_in_row(value, index).clone()).collect();
        let text = render(format, &row)?;

        weight += text.weight();
        if weight > Type::MAX_WEIGHT {
            return Ok(Some(Type::TOO_LARGE));
        }
        texts.push(text);
    }
    Ok(Some(list_of(Type::STRING, texts)))
}

/// Returns the number of rows of `formatlist`, if it is known. Fails if its lists differ in their lengths.
fn count_rows(values: &[Type]) -> Result<Option<usize>, CallFailure> {
    let lists = values.iter().filter(|value| may_be_list(value));

    let mut lengths = lists.clone().filter_map(Type::length);
    let row_count = lengths.next().unwrap_or(1);
    if lengths.any(|length| length != row_count) {
        return invalid_value(1, "expected lists of the same length");
    }

    // A list of unknown length can be empty, and then nothing is formatted.
    if lists.clone().any(|list| list.length().is_none()) {
        return Ok(None);
    }
    Ok(Some(row_count))
}

fn value_in_row(value: &Type, index: usize) -> &Type {
    match value.items() {
        Some(items) if may_be_list(value) => &items[index],
        _ => value,
    }
}

fn may_be_list(value: &Type) -> bool {
    !value.is_null() && (value.is_sequence() || value.is_unknown())
}

/// Checks each verb of `format` against its value, and returns the resulting text.
fn render(format: &str, values: &[Type]) -> Result<Type, CallFailure> {
    let mut text = Concatenation::default();
    let mut rest = format;

    // Positions start at 1, so they are also the indexes of the arguments of the call.
    let mut position = 1_usize;
    let mut highest_position = 0;

    while let Some((literal, after_percent)) = rest.split_once('%') {
        text.push_str(literal);
        if let Some(after_escape) = after_percent.strip_prefix('%') {
            text.push_str("%");
            rest = after_escape;
            continue;
        }

        let Some((verb, after_verb)) = FormatVerb::parse(after_percent) else {
            return invalid_value(0, "expected a verb such as `%s` after `%`, or `%%`");
        };
        rest = after_verb;

        position = verb.position.unwrap_or(position);
        let Some(value) = values.get(position - 1) else {
            let expected = counted(position, "value");
            return invalid_value(
                0,
                &format!("expected at least {expected}, found {}", values.len()),
            );
        };

        if verb.is_too_wide() || text.is_full() {
            return Ok(Type::TOO_LARGE);
        }
        text.push(&format_value(&verb, position, value)?);

        highest_position = highest_position.max(position);
        position += 1;
    }

    if highest_position < values.len() {
        return invalid_value(highest_position + 1, "the format does not use this value");
    }

    text.push_str(rest);
    Ok(text.finish())
}

/// Returns the text for the `value` of the argument with the index `argument`.
fn format_value(verb: &FormatVerb<'_>, argument: usize, value: &Type) -> Result<Type, CallFailure> {
    let target = verb.value_type();
    let converted = match convert(value, &target) {
        Ok(converted) if !value.is_null() || verb.accepts_null() => converted,
        _ => {
            let expected = format!("{} for `%{}`", target.noun(), verb.letter);
            return invalid_value(argument, &value.instead_of(&expected));
        }
    };
    if verb.needs_integer() {
        expect_integer(argument, &converted)?;
    }

    // A string that is inserted as it is keeps its known parts.
    if verb.keeps_strings() && converted.text().is_some() {
        return Ok(converted);
    }

    match verb.format(&converted) {
        Some(text) => Ok(Type::string(text)),
        None => Ok(Type::STRING),
    }
}
