//! Rules of the functions on numbers.

use super::rule::{Outcome, expect, integer, invalid, list, whole};
use crate::eval::Number;
use crate::types::constant::compare;
use crate::types::convert::convert;
use crate::types::unify::is_same;
use crate::types::value::{Collection, Type};

/// Maximum length of the result of `range` in HCL.
const MAX_RANGE: usize = 1024;

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    let are_constant = || arguments.iter().all(Type::is_constant);
    Ok(match (rule, arguments) {
        ("min", _) if are_constant() => arguments.iter().min_by(|a, b| compare(a, b)).cloned(),
        ("max", _) if are_constant() => arguments.iter().max_by(|a, b| compare(a, b)).cloned(),
        ("abs", [value]) => integer(value).map(|value| number(value.abs())),
        ("signum", [value]) => whole(0, value)?.map(|value| number(value.signum())),
        ("floor" | "ceil", [value]) => round(rule, value),
        ("sum", [items]) => sum(items)?,
        ("parseint", [text, base]) => parse_integer(text, base)?,
        ("range", _) => range(&arguments.iter().map(integer).collect::<Vec<_>>())?,
        _ => None,
    })
}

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

fn parse_integer(text: &Type, base: &Type) -> Outcome {
    expect(0, text, |of| is_same(of, &Type::STRING), "a string")?;
    let (text, base) = match (text.as_str(), whole(1, base)?) {
        (_, Some(..2 | 63..)) => return invalid(1, "expected a base from 2 to 62"),
        // `from_str_radix` supports no larger base.
        (Some(text), Some(base @ ..=36)) => (text, base.unsigned_abs() as u32),
        _ => return Ok(None),
    };

    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    if digits.is_empty() || !digits.chars().all(|digit| digit.is_digit(base)) {
        return invalid(0, "expected an integer in this base");
    }
    Ok(i64::from_str_radix(text, base).ok().map(number))
}

fn number(value: i64) -> Type {
    let size = Number::from(value.unsigned_abs());
    Type::number(if value < 0 { size.negated() } else { size })
}

/// Returns the result of `floor` or `ceil`, if it is known.
fn round(rule: &str, value: &Type) -> Option<Type> {
    let value = value.as_number()?;
    if value.is_whole() {
        return Some(Type::number(value.clone()));
    }

    // Dropping the fraction rounds towards zero, which for a negative number is one above the floor.
    let truncated: i32 = value.text()?.split('.').next()?.parse().ok()?;
    let floor = i64::from(truncated) - i64::from(value.is_negative());
    Some(number(if rule == "ceil" { floor + 1 } else { floor }))
}

/// Applies `range` to its arguments, each of which is `None` unless it is a known integer.
fn range(bounds: &[Option<i64>]) -> Outcome {
    let (start, end, step) = match *bounds {
        [Some(end)] => (0, end, None),
        [Some(start), Some(end)] => (start, end, None),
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
    Ok(Some(list(Type::NUMBER, values.take(length as usize).map(number))))
}
