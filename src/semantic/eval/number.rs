//! Arithmetic of HCL numbers: binary floating-point numbers with a 512-bit mantissa, rounded half
//! to even, with signed zeros and infinities. Conversion from and to text is in [`super::decimal`].
//!
//! Neither exact decimals nor `f64` would give the same results: in HCL, `1 / 3 * 3 == 1` is true,
//! `1 / 3` has 154 digits, and `0.1 + 0.2 == 0.3` is true. As in the reference implementation,
//! exponents have 32 bits. Larger numbers become infinite and smaller ones zero.

#![expect(
    clippy::cast_possible_wrap,
    clippy::cast_sign_loss,
    reason = "counts of bits that stay far below 63 bits"
)]

use num_bigint::BigUint;
use std::cmp::Ordering;

/// Number of bits of a mantissa.
pub(super) const PRECISION: u64 = 512;

/// HCL number: `± mantissa * 2^exponent`, or infinity. Numbers are compared by value, so `-0 == 0`.
#[derive(Clone, Debug)]
pub(crate) struct Number {
    pub(super) sign: Sign,
    pub(super) magnitude: Magnitude,
}

/// Sign of a [`Number`]. Zeros have one too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sign {
    Positive,
    Negative,
}

impl Sign {
    /// Returns the sign of a product or a quotient.
    fn times(self, other: Self) -> Self {
        if self == other { Self::Positive } else { Self::Negative }
    }
}

/// Absolute value of a [`Number`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Magnitude {
    /// `mantissa * 2^exponent`. The mantissa is odd, or zero with an exponent of zero.
    Finite {
        mantissa: BigUint,
        exponent: i64,
    },
    Infinite,
}

/// The parts of a [`Number`] that is not infinite.
#[derive(Clone, Copy)]
struct FiniteNumber<'a> {
    sign: Sign,
    mantissa: &'a BigUint,
    exponent: i64,
}

/// Reason why an operation has no result, as a phrase that follows "cannot".
pub(super) type UndefinedOperation = &'static str;

impl Number {
    /// Returns `± mantissa * 2^exponent`, rounded to the precision.
    pub(super) fn rounded(sign: Sign, mut mantissa: BigUint, mut exponent: i64) -> Self {
        let excess_bits = mantissa.bits().saturating_sub(PRECISION);
        if excess_bits > 0 {
            let rounds_up = rounds_up_without(&mantissa, excess_bits);
            mantissa >>= excess_bits;
            exponent = exponent.saturating_add(excess_bits as i64);
            if rounds_up {
                mantissa += 1u8;
            }
        }

        // Make the mantissa odd.
        let Some(zeros) = mantissa.trailing_zeros() else {
            return Self::zero(sign);
        };
        mantissa >>= zeros;
        exponent = exponent.saturating_add(zeros as i64);

        let leading_bit = exponent.saturating_add(mantissa.bits() as i64);
        if leading_bit > i64::from(i32::MAX) {
            return Self::infinity(sign);
        }
        if leading_bit < i64::from(i32::MIN) {
            return Self::zero(sign);
        }
        Self { sign, magnitude: Magnitude::Finite { mantissa, exponent } }
    }

    /// Returns `± dividend / divisor * 2^exponent`, rounded to the precision.
    pub(super) fn rounded_quotient(
        sign: Sign,
        dividend: &BigUint,
        divisor: &BigUint,
        exponent: i64,
    ) -> Self {
        // The quotient gets at least two bits more than the precision.
        let shift = (PRECISION + 2 + divisor.bits()).saturating_sub(dividend.bits());
        let dividend = dividend << shift as usize;
        let mut quotient = &dividend / divisor;

        // The last of these bits stands for the remainder, so that an inexact quotient is never a tie.
        if &quotient * divisor != dividend {
            quotient.set_bit(0, true);
        }
        Self::rounded(sign, quotient, exponent - shift as i64)
    }

    pub(super) fn zero(sign: Sign) -> Self {
        Self { sign, magnitude: Magnitude::Finite { mantissa: BigUint::ZERO, exponent: 0 } }
    }

    pub(super) const fn infinity(sign: Sign) -> Self {
        Self { sign, magnitude: Magnitude::Infinite }
    }

    const fn as_finite(&self) -> Option<FiniteNumber<'_>> {
        match &self.magnitude {
            Magnitude::Finite { mantissa, exponent } => {
                Some(FiniteNumber { sign: self.sign, mantissa, exponent: *exponent })
            }
            Magnitude::Infinite => None,
        }
    }

    /// Returns the number as an index, or `None` if it is negative, not an integer, or too large.
    pub(crate) fn as_index(&self) -> Option<usize> {
        if self.is_zero() {
            return Some(0);
        }

        let FiniteNumber { sign, mantissa, exponent } = self.as_finite()?;
        if sign == Sign::Negative || !(0..64).contains(&exponent) {
            return None;
        }
        usize::try_from(mantissa << exponent as usize).ok()
    }

    /// Checks whether the number is a finite integer.
    pub(crate) fn is_whole(&self) -> bool {
        matches!(&self.magnitude, Magnitude::Finite { exponent, .. } if *exponent >= 0)
    }

    /// Checks whether the number is zero, of either sign.
    pub(crate) fn is_zero(&self) -> bool {
        matches!(&self.magnitude, Magnitude::Finite { mantissa, .. } if mantissa.bits() == 0)
    }

    /// Checks whether the sign is negative, which is also true for a negative zero.
    pub(crate) const fn is_negative(&self) -> bool {
        matches!(self.sign, Sign::Negative)
    }

    /// Checks whether the number is infinite, of either sign.
    pub(crate) const fn is_infinite(&self) -> bool {
        matches!(self.magnitude, Magnitude::Infinite)
    }

    pub(crate) fn negated(mut self) -> Self {
        self.sign = self.sign.times(Sign::Negative);
        self
    }

    pub(crate) fn add(&self, other: &Self) -> Result<Self, UndefinedOperation> {
        let Some(left) = self.as_finite() else {
            if other.is_infinite() && self.sign != other.sign {
                return Err("add two opposite infinities");
            }
            return Ok(self.clone());
        };
        let Some(right) = other.as_finite() else {
            return Ok(other.clone());
        };

        if self.is_zero() && other.is_zero() {
            // Only `-0 + -0` is a negative zero.
            let sign = if self.sign == other.sign { self.sign } else { Sign::Positive };
            return Ok(Self::zero(sign));
        }
        if self.is_zero() {
            return Ok(other.clone());
        }
        if other.is_zero() {
            return Ok(self.clone());
        }

        if left.exponent >= right.exponent {
            Ok(Self::sum(left, right))
        } else {
            Ok(Self::sum(right, left))
        }
    }

    /// Adds two numbers that are not zero. The exponent of `high` is at least that of `low`.
    fn sum(high: FiniteNumber<'_>, low: FiniteNumber<'_>) -> Self {
        // Shift both to the same exponent. If the exponents are far apart, the lower number only
        // affects the rounding and is replaced by a small one.
        let distance = high.exponent - low.exponent;
        let is_far = distance > 3 * PRECISION as i64;
        let shift = if is_far { 2 * PRECISION as i64 } else { distance };
        let high_mantissa = high.mantissa << shift as usize;
        let low_mantissa = if is_far { BigUint::from(1u8) } else { low.mantissa.clone() };
        let exponent = high.exponent - shift;

        if high.sign == low.sign {
            return Self::rounded(high.sign, high_mantissa + low_mantissa, exponent);
        }
        match high_mantissa.cmp(&low_mantissa) {
            Ordering::Equal => Self::zero(Sign::Positive),
            Ordering::Greater => Self::rounded(high.sign, high_mantissa - low_mantissa, exponent),
            Ordering::Less => Self::rounded(low.sign, low_mantissa - high_mantissa, exponent),
        }
    }

    pub(crate) fn subtract(&self, other: &Self) -> Result<Self, UndefinedOperation> {
        self.add(&other.clone().negated()).map_err(|_| "subtract infinity from itself")
    }

    pub(crate) fn multiply(&self, other: &Self) -> Result<Self, UndefinedOperation> {
        let sign = self.sign.times(other.sign);
        if let Some(left) = self.as_finite()
            && let Some(right) = other.as_finite()
        {
            let mantissa = left.mantissa * right.mantissa;
            return Ok(Self::rounded(sign, mantissa, left.exponent + right.exponent));
        }

        if self.is_zero() || other.is_zero() {
            return Err("multiply zero by infinity");
        }
        Ok(Self::infinity(sign))
    }

    pub(crate) fn divide(&self, other: &Self) -> Result<Self, UndefinedOperation> {
        if self.is_infinite() && other.is_infinite() {
            return Err("divide infinity by infinity");
        }
        if self.is_zero() && other.is_zero() {
            return Err("divide zero by zero");
        }

        let sign = self.sign.times(other.sign);
        let Some(dividend) = self.as_finite() else { return Ok(Self::infinity(sign)) };
        let Some(divisor) = other.as_finite() else { return Ok(Self::zero(sign)) };
        if other.is_zero() {
            return Ok(Self::infinity(sign));
        }

        let exponent = dividend.exponent - divisor.exponent;
        Ok(Self::rounded_quotient(sign, dividend.mantissa, divisor.mantissa, exponent))
    }

    /// Returns the remainder of the truncated division. Like the reference implementation, it uses
    /// the rounded quotient, and returns the dividend if the divisor is zero.
    pub(crate) fn remainder(&self, other: &Self) -> Result<Self, UndefinedOperation> {
        if other.is_zero() {
            return Ok(self.clone());
        }
        if self.is_infinite() || other.is_infinite() {
            return Err("take a remainder with infinity");
        }

        let quotient = self.divide(other)?.truncated();
        self.subtract(&other.multiply(&quotient)?)
    }

    /// Returns the absolute value times `10^places`, rounded half to even, or `None` for an infinity.
    pub(crate) fn scaled(&self, places: i64) -> Option<BigUint> {
        let FiniteNumber { mantissa, exponent, .. } = self.as_finite()?;

        // Powers with a negative exponent go into the divisor.
        let factor =
            |tens: i64, twos: i64| BigUint::from(10u8).pow(tens.max(0) as u32) << twos.max(0);
        let dividend = mantissa * factor(places, exponent);
        let divisor = factor(-places, -exponent);

        let quotient = &dividend / &divisor;
        let twice_remainder = (dividend % &divisor) << 1;
        let rounds_up =
            twice_remainder > divisor || (twice_remainder == divisor && quotient.bit(0));
        Some(quotient + u8::from(rounds_up))
    }

    /// Returns the number without its fractional part.
    pub(crate) fn truncated(&self) -> Self {
        match &self.magnitude {
            Magnitude::Finite { mantissa, exponent } if *exponent < 0 => {
                let fraction_bits = exponent.unsigned_abs();
                if fraction_bits >= mantissa.bits() {
                    return Self::zero(Sign::Positive);
                }
                Self::rounded(self.sign, mantissa >> fraction_bits as usize, 0)
            }
            _ => self.clone(),
        }
    }

    fn compare_magnitudes(&self, other: &Self) -> Ordering {
        match (self.as_finite(), other.as_finite()) {
            (None, None) => Ordering::Equal,
            (None, Some(_)) => Ordering::Greater,
            (Some(_), None) => Ordering::Less,
            (Some(left), Some(right)) if self.is_zero() || other.is_zero() => {
                left.mantissa.bits().cmp(&right.mantissa.bits())
            }
            (Some(left), Some(right)) => {
                // If the leading bits are equal, the exponents differ by less than the precision.
                left.leading_bit().cmp(&right.leading_bit()).then_with(|| {
                    let exponent = left.exponent.min(right.exponent);
                    left.mantissa_for(exponent).cmp(&right.mantissa_for(exponent))
                })
            }
        }
    }
}

impl FiniteNumber<'_> {
    /// Returns the distance of the leading bit from the binary point.
    fn leading_bit(self) -> i64 {
        self.exponent + self.mantissa.bits() as i64
    }

    /// Returns the mantissa that gives the same number with a lower exponent.
    fn mantissa_for(self, exponent: i64) -> BigUint {
        self.mantissa << (self.exponent - exponent) as usize
    }
}

/// Checks whether a mantissa rounds up if its last `dropped_bits` are removed. Ties are rounded to even.
fn rounds_up_without(mantissa: &BigUint, dropped_bits: u64) -> bool {
    let half_bit = dropped_bits - 1;
    if !mantissa.bit(half_bit) {
        return false;
    }

    let is_tie = mantissa.trailing_zeros() == Some(half_bit);
    !is_tie || mantissa.bit(dropped_bits)
}

impl From<u64> for Number {
    fn from(value: u64) -> Self {
        Self::rounded(Sign::Positive, BigUint::from(value), 0)
    }
}

impl PartialEq for Number {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Number {}

impl PartialOrd for Number {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Number {
    fn cmp(&self, other: &Self) -> Ordering {
        if self.is_zero() && other.is_zero() {
            return Ordering::Equal;
        }

        match (self.sign, other.sign) {
            (Sign::Positive, Sign::Negative) => Ordering::Greater,
            (Sign::Negative, Sign::Positive) => Ordering::Less,
            (Sign::Positive, Sign::Positive) => self.compare_magnitudes(other),
            (Sign::Negative, Sign::Negative) => other.compare_magnitudes(self),
        }
    }
}
