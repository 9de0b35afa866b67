//! Checks and evaluates calls of the functions on numbers, such as `min`, `parseint` and `range`.
//!
//! The first parameter of [`invalid`], [`expect_type`] and [`expect_integer`] is the index of the argument
//! that a failure is reported at.

use super::rule::{Outcome, as_integer, expect_integer, expect_type, invalid, list};
use crate::eval::Number;
use crate::types::constant::compare;
use crate::types::convert::convert;
use crate::types::unify::is_same;
use crate::types::value::{Collection, Type};

/// Maximum length of the result of `range` in HCL.
const MAX_RANGE: usize = 1024;

/// The largest base that [`i64::from_str_radix`] supports.
const MAX_RADIX: u32 = 36;

/// Applies the function named `rule`. Returns `Ok(None)` if its result is unknown, or it is not in this file.
pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    let are_constant = || arguments.iter().all(Type::is_constant);
    Ok(match (rule, arguments) {
        ("min", _) if are_constant() => arguments.iter().min_by(|a, b| compare(a, b)).cloned(),
        ("max", _) if are_constant() => arguments.iter().max_by(|a, b| compare(a, b)).cloned(),
        ("abs", [value]) => as_integer(value).map(|value| integer_constant(value.abs())),
        ("signum", [value]) => {
            expect_integer(0, value)?.map(|value| integer_constant(value.signum()))
        }
        ("floor" | "ceil", [value]) => round(rule, value),
        ("sum", [items]) => sum(items)?,
        ("parseint", [text, base]) => parse_integer(text, base)?,
        ("range", _) => range(&arguments.iter().map(as_integer).collect::<Vec<_>>())?,
        _ => None,
    })
}

/// Applies `sum`, which needs a list with at least one number.
fn sum(items: &Type) -> Outcome {
    let numbers = match convert(items, &Type::collection(Collection::List, Type::NUMBER)) {
        Ok(numbers) => numbers,
        Err(mismatches) => return invalid(0, &mismatches[0].reason),
    };
    if items.length() == Some(0) {
        return invalid(0, "the list is empty");
    }
    if items.parts().any(Type::is_null) {
        return invalid(0, "the list contains `null`");
    }
    if !numbers.is_constant() {
        return Ok(None);
    }

    let total = numbers
        .parts()
        .try_fold(Number::from(0), |total, summand| total.add(summand.as_number()?).ok());
    Ok(total.map(Type::number))
}

/// Applies `parseint`.
fn parse_integer(text: &Type, base: &Type) -> Outcome {
    expect_type(0, text, |value| is_same(value, &Type::STRING), "a string")?;
    let Some(base) = expect_integer(1, base)? else { return Ok(None) };
    if !(2..=62).contains(&base) {
        return invalid(1, "expected a base from 2 to 62");
    }

    let Some(text) = text.as_str() else { return Ok(None) };
    let base = base.unsigned_abs() as u32;
    if base > MAX_RADIX {
        return Ok(None);
    }

    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    if digits.is_empty() || !digits.chars().all(|digit| digit.is_digit(base)) {
        return invalid(0, "expected an integer in this base");
    }
    Ok(i64::from_str_radix(text, base).ok().map(integer_constant))
}

/// Returns the constant with this value.
fn integer_constant(value: i64) -> Type {
    let size = Number::from(value.unsigned_abs());
    Type::number(if value < 0 { size.negated() } else { size })
}

/// Returns the result of `floor` or `ceil`, if it is known.
fn round(rule: &str, value: &Type) -> Option<Type> {
    let value = value.as_number()?;
    if value.is_whole() {
        return Some(Type::number(value.clone()));
    }

    // `Number` cannot round, so the digits before the point are parsed. Larger numbers stay unknown.
    let text = value.text()?;
    let (integer_part, _) = text.split_once('.')?;
    let truncated: i32 = integer_part.parse().ok()?;

    // Dropping the fraction rounds towards zero, which for a negative number is one above the floor.
    let floor = i64::from(truncated) - i64::from(value.is_negative());
    Some(integer_constant(if rule == "ceil" { floor + 1 } else { floor }))
}

/// Applies `range` to its arguments, each of which is `None` unless it is a known integer.
fn range(bounds: &[Option<i64>]) -> Outcome {
    let (start, end, step) = match *bounds {
        [Some(end)] => (0, end, None),
        [Some(start), Some(end)] => (start, end, None),
        // An empty range has no direction that the step could be checked against.
        [Some(start), Some(end), Some(step)] if start != end => (start, end, Some(step)),
        _ => return Ok(None),
    };

    let direction = if end < start { -1 } else { 1 };
    let step = step.unwrap_or(direction);
    if step.signum() != direction {
        return invalid(2, "the step does not lead to the end");
    }

    let length = start.abs_diff(end).div_ceil(step.unsigned_abs());
    if length > MAX_RANGE as u64 {
        return invalid(0, &format!("the result has more than {MAX_RANGE} elements"));
    }

    let values = std::iter::successors(Some(start), |value| value.checked_add(step));
    Ok(Some(list(Type::NUMBER, values.take(length as usize).map(integer_constant))))
}
