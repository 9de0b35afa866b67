//! Rules of `format` and `formatlist`.

use super::rule::{Failure, Outcome, invalid, whole};
use crate::text::counted;
use crate::types::convert::convert;
use crate::types::partial::Concatenation;
use crate::types::value::Type;

pub(super) fn apply(format: &Type, values: &[Type], is_list: bool) -> Outcome {
    let Some(mut rest) = format.as_str() else { return Ok(None) };
    if is_list {
        let lists = || values.iter().filter(|value| value.is_sequence() || value.is_unknown());
        let lengths = || lists().filter_map(Type::length);
        if lengths().min() != lengths().max() {
            return invalid(1, "expected lists of the same length");
        }
        // Nothing is formatted for empty lists.
        if lists().any(|list| list.length().is_none_or(|length| length == 0)) {
            return Ok(None);
        }
    }
    let mut text = Concatenation::new();
    let mut next = 1_usize;
    let mut used = 0;

    while let Some((literal, after)) = rest.split_once('%') {
        text.push_str(literal);
        if let Some(after) = after.strip_prefix('%') {
            text.push_str("%");
            rest = after;
            continue;
        }
        rest = after.trim_start_matches(|c: char| c.is_ascii_digit() || "#-+ .".contains(c));
        let has_options = rest.len() < after.len();
        if let Some((index, after)) =
            rest.strip_prefix('[').and_then(|inside| inside.split_once(']'))
        {
            (next, rest) = (index.parse().unwrap_or(0), after);
        }
        let Some(verb) = rest.chars().next().filter(|letter| "vtbdoxXeEfgGsq".contains(*letter))
        else {
            return invalid(0, "expected a verb such as `%s` after `%`, or `%%`");
        };
        rest = &rest[1..];
        let Some(value) = next.checked_sub(1).and_then(|at| values.get(at)) else {
            let expected = counted(next, "value");
            return invalid(0, &format!("expected at least {expected}, found {}", values.len()));
        };
        if is_list && value.is_sequence() {
            value.parts().try_for_each(|item| formatted(verb, next, item).map(drop))?;
        } else {
            let part = formatted(verb, next, value)?;
            text.push(&if has_options { Type::STRING } else { part });
        }
        used = used.max(next);
        next += 1;
    }
    if used < values.len() {
        return invalid(used + 1, "the format does not use this value");
    }
    text.push_str(rest);
    Ok((!is_list).then(|| text.finish()))
}

/// Returns the text for the argument `at` and a verb without options.
fn formatted(verb: char, at: usize, value: &Type) -> Result<Type, Failure> {
    let target = match verb {
        'v' => return Ok(value.as_str().map_or(Type::STRING, Type::string)),
        't' => Type::BOOL,
        's' | 'q' => Type::STRING,
        _ => Type::NUMBER,
    };
    let Some(converted) = convert(value, &target).ok().filter(|_| !value.is_null()) else {
        return invalid(at, &value.instead_of(&format!("{} for `%{verb}`", target.noun())));
    };
    let integer = if "bdoxX".contains(verb) { whole(at, &converted)? } else { None };
    Ok(match (verb, integer) {
        ('s', _) => converted,
        ('d', Some(integer)) => Type::string(integer.to_string()),
        _ => Type::STRING,
    })
}
