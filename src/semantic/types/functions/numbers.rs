//! Checks and evaluates calls of the functions on numbers, such as `min`, `parseint` and `range`.

use super::rule::{
    Rule, RuleResult, RuleTable, expect_integer, expect_type, integer_constant, invalid_value,
    list_of,
};
use crate::semantic::eval::Number;
use crate::semantic::types::convert::convert;
use crate::semantic::types::unify::is_same;
use crate::semantic::types::value::constant::compare;
use crate::semantic::types::value::{CollectionKind, Type};

/// Maximum length of the result of `range` in HCL.
const MAX_RANGE: usize = 1024;

/// The functions that the tool computes with 64-bit floats.
#[derive(Clone, Copy)]
enum FloatFunction {
    Log,
    Pow,
}

/// The rules of the functions on numbers.
pub(super) const RULES: &RuleTable = &[
    (
        "min",
        Rule::Variadic(|numbers| Ok(if_constant(numbers).min_by(|a, b| compare(a, b)).cloned())),
    ),
    (
        "max",
        Rule::Variadic(|numbers| Ok(if_constant(numbers).max_by(|a, b| compare(a, b)).cloned())),
    ),
    ("abs", Rule::Unary(|value| Ok(apply_abs(value)))),
    ("signum", Rule::Unary(apply_signum)),
    ("floor", Rule::Unary(|value| Ok(apply_floor(value)))),
    ("ceil", Rule::Unary(|value| Ok(apply_ceil(value)))),
    ("sum", Rule::Unary(apply_sum)),
    ("parseint", Rule::Binary(apply_parse_int)),
    ("range", Rule::Variadic(apply_range)),
    ("log", Rule::Binary(|number, base| apply_float_function(FloatFunction::Log, number, base))),
    ("pow", Rule::Binary(|number, power| apply_float_function(FloatFunction::Pow, number, power))),
];

/// Returns the `numbers` if all of them are constant, and otherwise none.
fn if_constant(numbers: &[Type]) -> impl Iterator<Item = &Type> {
    if numbers.iter().all(Type::is_constant) { numbers.iter() } else { [].iter() }
}

fn apply_abs(value: &Type) -> Option<Type> {
    let number = value.as_number()?;
    let negated = number.clone().negated();
    Some(Type::number(negated.max(number.clone())))
}

fn apply_signum(value: &Type) -> RuleResult {
    let Some(integer) = expect_integer(0, value)? else { return Ok(None) };
    Ok(Some(integer_constant(integer.signum())))
}

fn apply_floor(value: &Type) -> Option<Type> {
    let number = value.approximation()?;
    let mut floor = truncate(number)?;
    if floor > *number {
        floor = floor.subtract(&Number::from(1)).ok()?;
    }
    Some(Type::number(floor))
}

fn apply_ceil(value: &Type) -> Option<Type> {
    let number = value.approximation()?;
    let mut ceiling = truncate(number)?;
    if ceiling < *number {
        ceiling = ceiling.add(&Number::from(1)).ok()?;
    }
    Some(Type::number(ceiling))
}

/// Rounds a number toward zero. Adding 0 removes the sign of a negative zero.
fn truncate(number: &Number) -> Option<Number> {
    number.truncated().add(&Number::from(0)).ok()
}

/// Applies `sum`, which needs a list with at least one number.
fn apply_sum(items: &Type) -> RuleResult {
    let numbers = match convert(items, &Type::collection(CollectionKind::List, Type::NUMBER)) {
        Ok(numbers) => numbers,
        Err(mismatches) => return invalid_value(0, &mismatches[0].reason),
    };
    if items.length() == Some(0) {
        return invalid_value(0, "the list is empty");
    }
    if items.parts().any(Type::is_null) {
        return invalid_value(0, "the list contains `null`");
    }
    if !numbers.is_constant() {
        return Ok(None);
    }

    let total = numbers
        .parts()
        .try_fold(Number::from(0), |total, summand| total.add(summand.as_number()?).ok());
    Ok(total.map(Type::number))
}

fn apply_parse_int(text: &Type, base: &Type) -> RuleResult {
    expect_type(0, text, |value| is_same(value, &Type::STRING), "a string")?;
    let Some(base) = expect_integer(1, base)? else { return Ok(None) };
    if !(2..=62).contains(&base) {
        return invalid_value(1, "expected a base from 2 to 62");
    }
    let base = base.unsigned_abs() as u32;

    let Some(text) = text.as_str() else { return Ok(None) };
    let unsigned = text.trim_prefix(['+', '-']);
    let Some(digits) = parse_digits(unsigned, base) else {
        return invalid_value(0, "expected an integer in this base");
    };

    // Beyond 64 bits, the tool computes with as many bits as the number has, so the result is left unknown.
    let Some(magnitude) = value_of_digits(&digits, base) else { return Ok(None) };

    let is_negative = text.starts_with('-') && magnitude > 0;
    let magnitude = Number::from(magnitude);
    Ok(Some(Type::number(if is_negative { magnitude.negated() } else { magnitude })))
}

/// Returns the value of each digit, or `None` unless `text` consists of at least one digit of this `base`.
fn parse_digits(text: &str, base: u32) -> Option<Vec<u32>> {
    if text.is_empty() {
        return None;
    }
    text.chars().map(|digit| parse_digit(digit, base)).collect()
}

fn parse_digit(digit: char, base: u32) -> Option<u32> {
    let mut value = digit.to_digit(36)?;

    // Above base 36, the capital letters follow the small letters.
    if base > 36 && digit.is_uppercase() {
        value += 26;
    }
    if value < base { Some(value) } else { None }
}

/// Returns the number with these digits, if it fits 64 bits.
fn value_of_digits(digits: &[u32], base: u32) -> Option<u64> {
    let mut value = 0_u64;
    for &digit in digits {
        value = value.checked_mul(base.into())?.checked_add(digit.into())?;
    }
    Some(value)
}

/// Applies `log` or `pow`. The last bits of a rounded result depend on the library, but `ceil` does not need them.
fn apply_float_function(function: FloatFunction, first: &Type, second: &Type) -> RuleResult {
    let (Some(first), Some(second)) = (as_float(first), as_float(second)) else { return Ok(None) };

    let result = match function {
        FloatFunction::Log => first.ln() / second.ln(),
        FloatFunction::Pow => first.powf(second),
    };
    if result.is_nan() {
        return invalid_value(0, "the result is not a number");
    }
    let Some(number) = Number::parse(&result.to_string()) else { return Ok(None) };

    let has_exact_arguments = match function {
        FloatFunction::Log => [2.0, 10.0].contains(&second),
        FloatFunction::Pow => is_short_float(first) && is_short_float(second),
    };
    if has_exact_arguments && is_short_float(result) {
        return Ok(Some(Type::number(number)));
    }

    // Close to an integer, the last bits decide the result of `ceil`.
    let is_between_integers = (result - result.round()).abs() > 1e-9 * result.abs();
    Ok(if is_between_integers { Some(Type::approximately(number)) } else { None })
}

fn as_float(value: &Type) -> Option<f64> {
    value.as_number()?.text()?.parse().ok()
}

/// Checks whether a float has at most 10 bits after the point, and is in the range in which all integers are exact.
fn is_short_float(number: f64) -> bool {
    (number * 1024.0).fract() == 0.0 && number.abs() < 9e15
}

/// Applies `range(end)`, `range(start, end)` or `range(start, end, step)`.
fn apply_range(arguments: &[Type]) -> RuleResult {
    let zero = Number::from(0);
    let numbers: Vec<Option<&Number>> = arguments.iter().map(Type::as_number).collect();
    let (start, end, step) = match numbers[..] {
        [Some(end)] => (&zero, end, default_step(&zero, end)),
        [Some(start), Some(end)] => (start, end, default_step(start, end)),
        [Some(start), Some(end), Some(step)] => (start, end, step.clone()),
        _ => return Ok(None),
    };

    let direction = end.cmp(start);
    if start != end && step.cmp(&zero) != direction {
        return invalid_value(2, "the step does not lead to the end");
    }

    let values: Vec<Type> =
        std::iter::successors(Some(start.clone()), |value| value.add(&step).ok())
            .take_while(|value| value != end && end.cmp(value) == direction)
            .take(MAX_RANGE + 1)
            .map(Type::number)
            .collect();
    if values.len() > MAX_RANGE {
        return invalid_value(0, &format!("the result has more than {MAX_RANGE} elements"));
    }
    Ok(Some(list_of(Type::NUMBER, values)))
}

fn default_step(start: &Number, end: &Number) -> Number {
    let one = Number::from(1);
    if end < start { one.negated() } else { one }
}
