//! Checks and evaluates calls of the functions on numbers, such as `min`, `parseint` and `range`.
//!
//! The first parameter of [`invalid`], [`expect_type`] and [`expect_integer`] is the index of the argument
//! that a failure is reported at.

use super::rule::{Outcome, expect_integer, expect_type, integer_constant, invalid, list};
use crate::eval::Number;
use crate::types::constant::compare;
use crate::types::convert::convert;
use crate::types::unify::is_same;
use crate::types::value::{Collection, Type};
use std::cmp::Ordering;

/// Maximum length of the result of `range` in HCL.
const MAX_RANGE: usize = 1024;

/// Applies the function named `rule`. Returns `Ok(None)` if its result is unknown, or it is not in this file.
pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    let are_constant = || arguments.iter().all(Type::is_constant);
    Ok(match (rule, arguments) {
        ("min", _) if are_constant() => arguments.iter().min_by(|a, b| compare(a, b)).cloned(),
        ("max", _) if are_constant() => arguments.iter().max_by(|a, b| compare(a, b)).cloned(),
        ("abs", [value]) => {
            value.as_number().map(|value| Type::number(value.clone().negated().max(value.clone())))
        }
        ("signum", [value]) => {
            expect_integer(0, value)?.map(|value| integer_constant(value.signum()))
        }
        ("floor" | "ceil", [value]) => round(rule, value),
        ("sum", [items]) => sum(items)?,
        ("parseint", [text, base]) => parse_integer(text, base)?,
        ("range", _) => range(&arguments.iter().map(Type::as_number).collect::<Vec<_>>())?,
        ("log" | "pow", [a, b]) => {
            as_float(a).zip(as_float(b)).map_or(Ok(None), |(a, b)| with_floats(rule, a, b))?
        }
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

    // Above base 36, the capital letters follow the small ones.
    let value_of = |digit: char| {
        Some(digit.to_digit(36)? + if base > 36 && digit.is_uppercase() { 26 } else { 0 })
    };
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let digits = unsigned.chars().map(|digit| value_of(digit).filter(|value| *value < base));
    let Some(digits) = digits.collect::<Option<Vec<_>>>().filter(|digits| !digits.is_empty())
    else {
        return invalid(0, "expected an integer in this base");
    };

    // Beyond 64 bits, the tool computes with as many bits as the number has.
    let size = digits
        .iter()
        .try_fold(0_u64, |size, digit| size.checked_mul(base.into())?.checked_add((*digit).into()));
    Ok(size.map(Number::from).map(|size| {
        Type::number(if text.starts_with('-') && !size.is_zero() { size.negated() } else { size })
    }))
}

/// Returns the result of `floor` or `ceil`, if it is known.
fn round(rule: &str, value: &Type) -> Option<Type> {
    let value = value.approximation()?;
    let truncated = value.truncated();
    let rounded = match (rule, truncated.cmp(value)) {
        ("ceil", Ordering::Less) => truncated.add(&1.into()),
        ("floor", Ordering::Greater) => truncated.subtract(&1.into()),
        _ => truncated.add(&0.into()),
    };
    rounded.ok().map(Type::number)
}

fn as_float(value: &Type) -> Option<f64> {
    value.as_number()?.text()?.parse().ok()
}

/// Applies `log` or `pow`. The last bits of a rounded result depend on the library, but `ceil` does not need them.
fn with_floats(rule: &str, a: f64, b: f64) -> Outcome {
    let result = if rule == "log" { a.ln() / b.ln() } else { a.powf(b) };
    if result.is_nan() {
        return invalid(0, "the result is not a number");
    }

    let is_short = |number: f64| (number * 1024.0).fract() == 0.0 && number.abs() < 9e15;
    let is_exact = is_short(result)
        && if rule == "log" { [2.0, 10.0].contains(&b) } else { is_short(a) && is_short(b) };
    let is_between_integers = (result - result.round()).abs() > 1e-9 * result.abs();
    Ok(match Number::parse(&result.to_string()) {
        Some(number) if is_exact => Some(Type::number(number)),
        number => number.filter(|_| is_between_integers).map(Type::about),
    })
}

/// Applies `range` to its arguments, each of which is `None` unless it is known.
fn range(bounds: &[Option<&Number>]) -> Outcome {
    let (zero, one) = (Number::from(0), Number::from(1));
    let (start, end, step) = match *bounds {
        [Some(end)] => (&zero, end, None),
        [Some(start), Some(end)] => (start, end, None),
        [Some(start), Some(end), Some(step)] => (start, end, Some(step.clone())),
        _ => return Ok(None),
    };

    let step = step.unwrap_or(if end < start { one.negated() } else { one });
    if start != end && step.cmp(&zero) != end.cmp(start) {
        return invalid(2, "the step does not lead to the end");
    }

    let all = std::iter::successors(Some(start.clone()), |value| value.add(&step).ok());
    let before_end = all.take_while(|value| value != end && end.cmp(value) == end.cmp(start));
    let values: Vec<_> = before_end.take(MAX_RANGE + 1).map(Type::number).collect();
    if values.len() > MAX_RANGE {
        return invalid(0, &format!("the result has more than {MAX_RANGE} elements"));
    }
    Ok(Some(list(Type::NUMBER, values)))
}
