//! Conversion of numbers from and to decimal text, as in HCL. Arithmetic is in [`super::number`].

#![expect(
    clippy::cast_possible_wrap,
    clippy::cast_sign_loss,
    reason = "counts of bits and digits that stay far below 63 bits"
)]

use super::number::{Magnitude, Number, PRECISION, Sign};
use num_bigint::BigUint;
use std::iter::repeat_n;

/// Maximum distance of the leading bit from the binary point for which a number is converted to
/// text. Larger and smaller numbers would have more than about 20,000 digits.
const WRITABLE_BITS: i64 = 1 << 16;

/// Maximum number of significant digits that are parsed. Of the remaining digits, it only matters
/// whether they are all zero.
const READ_DIGITS: usize = 4096;

/// Precision in bits of large powers of five.
const POWER_BITS: u64 = PRECISION + 64;

impl Number {
    /// Parses a decimal number: an optional sign, digits with an optional decimal point, and an
    /// optional exponent (of ten after `e`, of two after `p`). `inf` and `Inf` are also accepted.
    /// Returns `None` for any other text, and for exponents that do not fit in 32 bits.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (sign, unsigned) = match text.as_bytes().first()? {
            b'-' => (Sign::Negative, &text[1..]),
            b'+' => (Sign::Positive, &text[1..]),
            _ => (Sign::Positive, text),
        };

        if let Some(integer) = parse_small_integer(unsigned) {
            return Some(Self::rounded(sign, BigUint::from(integer), 0));
        }
        if matches!(unsigned, "Inf" | "inf") {
            return Some(Self::infinity(sign));
        }
        DecimalLiteral::parse(unsigned)?.into_number(sign)
    }

    /// Checks whether [`text`](Self::text) can convert the number.
    pub(crate) fn has_text(&self) -> bool {
        match &self.magnitude {
            Magnitude::Finite { mantissa, exponent } => {
                (exponent + mantissa.bits() as i64).abs() <= WRITABLE_BITS
            }
            Magnitude::Infinite => true,
        }
    }

    /// Returns the number as HCL formats it: without an exponent, and with the fewest digits that
    /// are parsed as the same number. Infinities are `+Inf` and `-Inf`. Returns `None` for numbers
    /// with more than about 20,000 digits.
    pub(crate) fn text(&self) -> Option<String> {
        let Magnitude::Finite { mantissa, exponent } = &self.magnitude else {
            let infinity = if self.is_negative() { "-Inf" } else { "+Inf" };
            return Some(infinity.to_owned());
        };

        let sign = if self.is_negative() { "-" } else { "" };
        if self.is_zero() {
            return Some(format!("{sign}0"));
        }
        if let Some(integer) = self.as_index() {
            return Some(integer.to_string());
        }
        if !self.has_text() {
            return None;
        }

        let mut text = String::from(sign);
        DecimalDigits::shortest(mantissa, *exponent).write_to(&mut text);
        Some(text)
    }
}

/// Parses an integer with at most 18 digits. This is the fast path for most numbers.
fn parse_small_integer(text: &str) -> Option<u64> {
    const MAX_DIGITS: usize = 18;

    if text.len() > MAX_DIGITS || !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    text.parse().ok()
}

/// A number without a sign as it is written: `mantissa * 10^decimal_exponent * 2^binary_exponent`.
struct DecimalLiteral {
    mantissa: BigUint,
    decimal_exponent: i64,
    binary_exponent: i64,
}

impl DecimalLiteral {
    /// Parses a text such as `1.5`, `1.5e3` or `1.5p-2`.
    fn parse(text: &str) -> Option<Self> {
        let digits_end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let (digits, exponent) = text.split_at(digits_end);

        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        if fraction.contains('.') || (whole.is_empty() && fraction.is_empty()) {
            return None;
        }

        // `i64::from_str` accepts only an optional sign and digits.
        let mut decimal_exponent: i64 = 0;
        let mut binary_exponent: i64 = 0;
        match exponent.as_bytes().first() {
            Some(b'e' | b'E') => decimal_exponent = exponent[1..].parse().ok()?,
            Some(b'p' | b'P') => binary_exponent = exponent[1..].parse().ok()?,
            Some(_) => return None,
            None => {}
        }

        // The mantissa has no decimal point: `1.5` is read as `15e-1`.
        let mut significant_digits: Vec<u8> =
            whole.bytes().chain(fraction.bytes()).skip_while(|digit| *digit == b'0').collect();
        decimal_exponent = decimal_exponent.checked_sub(i64::try_from(fraction.len()).ok()?)?;
        decimal_exponent += drop_excess_digits(&mut significant_digits);

        let mantissa = BigUint::parse_bytes(&significant_digits, 10).unwrap_or_default();
        Some(Self { mantissa, decimal_exponent, binary_exponent })
    }

    /// Returns the nearest number, or `None` if an exponent does not fit in 32 bits.
    fn into_number(self, sign: Sign) -> Option<Number> {
        let Self { mantissa, decimal_exponent, binary_exponent } = self;
        if mantissa.bits() == 0 {
            return Some(Number::zero(sign));
        }

        // `10^n` is `2^n * 5^n`.
        let exponent = binary_exponent.checked_add(decimal_exponent)?;
        let leading_bit = exponent.checked_add(mantissa.bits() as i64)?;
        if i32::try_from(leading_bit).is_err() || i32::try_from(decimal_exponent).is_err() {
            return None;
        }

        let power = PowerOfFive::new(decimal_exponent.unsigned_abs());
        Some(if decimal_exponent >= 0 {
            Number::rounded(sign, mantissa * power.mantissa, exponent + power.exponent)
        } else {
            Number::rounded_quotient(sign, &mantissa, &power.mantissa, exponent - power.exponent)
        })
    }
}

/// Removes the digits after the first [`READ_DIGITS`], and puts a single `1` in their place unless all of
/// them are zero. Returns by how many digits this has shortened the number.
fn drop_excess_digits(digits: &mut Vec<u8>) -> i64 {
    let length = digits.len();
    if length <= READ_DIGITS {
        return 0;
    }

    let is_inexact = digits[READ_DIGITS..].iter().any(|digit| *digit != b'0');
    digits.truncate(READ_DIGITS);
    if is_inexact {
        digits.push(b'1');
    }
    (length - digits.len()) as i64
}

/// A power of five as `mantissa * 2^exponent`. The mantissa is truncated to [`POWER_BITS`].
struct PowerOfFive {
    mantissa: BigUint,
    exponent: i64,
}

impl PowerOfFive {
    /// Computes `5^n` by repeated squaring.
    fn new(mut n: u64) -> Self {
        let mut power = Self { mantissa: BigUint::from(1u8), exponent: 0 };
        let mut square = Self { mantissa: BigUint::from(5u8), exponent: 0 };
        while n > 0 {
            if n & 1 == 1 {
                power = power.times(&square);
            }
            square = square.times(&square);
            n >>= 1;
        }
        power
    }

    fn times(&self, other: &Self) -> Self {
        let product = &self.mantissa * &other.mantissa;
        let excess_bits = product.bits().saturating_sub(POWER_BITS);
        Self {
            mantissa: product >> excess_bits as usize,
            exponent: self.exponent + other.exponent + excess_bits as i64,
        }
    }
}

/// The decimal form of a positive number.
struct DecimalDigits {
    /// The ASCII digits, without leading and trailing zeros.
    digits: Vec<u8>,
    /// The number of digits before the decimal point. A negative number means zeros after the point.
    point: i64,
}

impl DecimalDigits {
    /// Returns the fewest digits that identify the number `mantissa * 2^exponent`.
    ///
    /// Like the reference implementation, it compares the digits of the number with those of the
    /// numbers half a unit in the last place below and above.
    fn shortest(mantissa: &BigUint, exponent: i64) -> Self {
        // With one bit more than the precision, the last bit is half a unit in the last place.
        let padding = PRECISION + 1 - mantissa.bits();
        let half_units = mantissa << padding as usize;
        let exponent = exponent - padding as i64;

        let exact = Self::exact(&half_units, exponent);
        let lower = Self::exact(&(&half_units - 1u8), exponent);
        let upper = Self::exact(&(&half_units + 1u8), exponent);
        // Ties are rounded to even, so the bounds themselves only identify an even mantissa.
        let includes_bounds = !half_units.bit(1);

        for (index, &digit) in exact.digits.iter().enumerate() {
            let length = index + 1;
            let lower_digit = lower.digit(index);
            let upper_digit = upper.digit(index);

            let can_round_down =
                digit != lower_digit || (includes_bounds && length == lower.digits.len());
            let can_round_up = digit != upper_digit
                && (includes_bounds || digit + 1 < upper_digit || length < upper.digits.len());

            if can_round_up && (!can_round_down || exact.is_nearer_above(length)) {
                return exact.rounded_up(length);
            }
            if can_round_down {
                return exact.rounded_down(length);
            }
        }
        exact
    }

    /// Returns all digits of `mantissa * 2^exponent`.
    fn exact(mantissa: &BigUint, exponent: i64) -> Self {
        // `2^-n` is `5^n * 10^-n`.
        let shift = exponent.unsigned_abs() as usize;
        let integer = if exponent >= 0 {
            mantissa << shift
        } else {
            mantissa * BigUint::from(5u8).pow(shift as u32)
        };

        let digits = integer.to_str_radix(10).into_bytes();
        let point = digits.len() as i64 + exponent.min(0);
        let mut decimal = Self { digits, point };
        decimal.remove_trailing(b'0');
        decimal
    }

    fn digit(&self, index: usize) -> u8 {
        self.digits.get(index).copied().unwrap_or(b'0')
    }

    /// Checks whether the number rounds up if only the first `length` digits are kept. Ties are rounded
    /// to even.
    fn is_nearer_above(&self, length: usize) -> bool {
        let next_digit = self.digit(length);
        let is_tie = next_digit == b'5' && length + 1 == self.digits.len();
        if is_tie { (self.digit(length - 1) - b'0') % 2 == 1 } else { next_digit >= b'5' }
    }

    fn rounded_down(mut self, length: usize) -> Self {
        self.digits.truncate(length);
        self.remove_trailing(b'0');
        self
    }

    fn rounded_up(mut self, length: usize) -> Self {
        self.digits.truncate(length);
        self.remove_trailing(b'9');

        if let Some(last) = self.digits.last_mut() {
            *last += 1;
        } else {
            // `99.9` becomes `100`.
            self.digits.push(b'1');
            self.point += 1;
        }
        self
    }

    fn remove_trailing(&mut self, digit: u8) {
        while self.digits.last() == Some(&digit) {
            self.digits.pop();
        }
    }

    /// Appends the number without an exponent.
    fn write_to(&self, text: &mut String) {
        let length = self.digits.len() as i64;
        let (whole, fraction) = self.digits.split_at(self.point.clamp(0, length) as usize);

        if whole.is_empty() {
            text.push('0');
        }
        text.extend(whole.iter().copied().map(char::from));

        if fraction.is_empty() {
            text.extend(repeat_n('0', (self.point - length).max(0) as usize));
        } else {
            text.push('.');
            text.extend(repeat_n('0', (-self.point).max(0) as usize));
            text.extend(fraction.iter().copied().map(char::from));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(source: &str) -> Option<String> {
        Number::parse(source).and_then(|number| number.text())
    }

    #[test]
    fn numbers_are_printed_without_an_exponent() {
        for (source, expected) in [
            ("1.50", "1.5"),
            ("1e3", "1000"),
            ("1e-3", "0.001"),
            ("1e22", "10000000000000000000000"),
            ("0.1", "0.1"),
            ("-0", "-0"),
            ("+007", "7"),
            (".5", "0.5"),
            ("5.", "5"),
            ("1p-3", "0.125"),
            ("1.5p2", "6"),
            ("-Inf", "-Inf"),
            ("9.99", "9.99"),
            ("9007199254740993", "9007199254740993"),
        ] {
            assert_eq!(text(source).as_deref(), Some(expected), "{source}");
        }
    }

    #[test]
    fn other_text_is_not_a_number() {
        for source in ["", " 1", "1 ", "0x1", "1_0", "--1", ".", "-", "1e", "1.2.3", "NaN", "INF"] {
            assert!(Number::parse(source).is_none(), "{source}");
        }
    }

    #[test]
    fn huge_exponents_are_fast() {
        assert!(Number::parse("1e1000000000").is_some_and(|n| n.is_infinite()));
        assert!(Number::parse("1e-1000000000").is_some_and(|n| n.is_zero()));
        assert!(Number::parse("1e2147483647").is_none());
        assert!(Number::parse("1e99999999999999999999").is_none());
        assert_eq!(Number::parse("1e600000000").map(|n| n.text()), Some(None));
        assert_eq!(text("0e2147483648").as_deref(), Some("0"));
    }
}
