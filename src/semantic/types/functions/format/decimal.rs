//! The decimal notations of `%f`, `%e` and `%g`. Each function writes a number without its sign.

use crate::semantic::eval::Number;

/// The lowest exponent for which `%g` writes no exponent.
const MIN_PLAIN_EXPONENT: i64 = -4;

/// Without a precision, the lowest positive exponent that `%g` writes.
const DEFAULT_EXPONENT_LIMIT: usize = 6;

/// Returns the notation of `%f`, such as `1234.50`, with `places` digits after the point.
pub(super) fn fixed(number: &Number, places: usize) -> Option<String> {
    let digits = number.scaled(i64::try_from(places).ok()?)?;
    Some(insert_point(&digits.to_string(), places))
}

/// Returns the notation of `%e`, such as `1.23e+03`, with `places` digits after the point.
pub(super) fn exponential(number: &Number, places: usize) -> Option<String> {
    let ScientificNumber { mantissa, exponent } = ScientificNumber::new(number, places)?;
    Some(format!("{mantissa}e{exponent:+03}"))
}

/// Returns the notation of `%g`, which only uses an exponent that is far from zero. `precision` is the maximum
/// number of significant digits.
pub(super) fn general(number: &Number, precision: Option<usize>) -> Option<String> {
    let significant_digits = number.text()?.replace(['-', '.'], "").trim_matches('0').len();
    let places = precision.unwrap_or(significant_digits).saturating_sub(1);
    let ScientificNumber { mantissa, exponent } = ScientificNumber::new(number, places)?;

    let exponent_limit = i64::try_from(precision.unwrap_or(DEFAULT_EXPONENT_LIMIT).max(1)).ok()?;
    if (MIN_PLAIN_EXPONENT..exponent_limit).contains(&exponent) {
        let rounded = Number::parse(&format!("{mantissa}e{exponent}"))?;
        return rounded.text();
    }

    let mantissa = mantissa.trim_end_matches('0').trim_end_matches('.');
    Some(format!("{mantissa}e{exponent:+03}"))
}

/// A number as a mantissa times a power of 10.
struct ScientificNumber {
    /// The digits, of which one is before the point.
    mantissa: String,
    exponent: i64,
}

impl ScientificNumber {
    /// Rounds a number so that its mantissa has `places` digits after the point.
    fn new(number: &Number, places: usize) -> Option<Self> {
        let mut exponent = exponent_of_first_digit(&number.text()?)?;
        let mut digits = number.scaled(i64::try_from(places).ok()? - exponent)?.to_string();

        // Rounding can add a digit, as when 9.99 becomes 10.0.
        if digits.len() > places + 1 {
            digits.truncate(places + 1);
            exponent += 1;
        }
        Some(Self { mantissa: insert_point(&digits, places), exponent })
    }
}

/// Returns the power of 10 for the first digit that is not 0: 2 for `123.4`, and -2 for `0.05`.
fn exponent_of_first_digit(decimal: &str) -> Option<i64> {
    let Some(first_digit) = decimal.find(|c| matches!(c, '1'..='9')) else { return Some(0) };
    let point = decimal.find('.').unwrap_or(decimal.len());

    let distance = i64::try_from(point.abs_diff(first_digit)).ok()?;
    Some(if first_digit < point { distance - 1 } else { -distance })
}

/// Puts a point before the last `places` digits, and adds the leading zeros for that: `5` becomes `0.05`.
fn insert_point(digits: &str, places: usize) -> String {
    let digits = format!("{digits:0>width$}", width = places + 1);
    if places == 0 {
        return digits;
    }

    let (whole, fraction) = digits.split_at(digits.len() - places);
    format!("{whole}.{fraction}")
}
