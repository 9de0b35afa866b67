//! The exact values of number literals.

use std::borrow::Cow;

/// The number of decimal digits that are certainly exact in HCL, whose numbers have 512 bits.
const MAX_EXACT_DIGITS: i64 = 150;

/// Parses the number literal `spelling` as `digits * 10^exponent`. The digits have no zeros at
/// either end, and are empty for zero. Returns `None` if it is not a number, or if the exponent
/// does not fit into 64 bits.
pub(crate) fn decimal(spelling: &str) -> Option<(String, i64)> {
    let (mantissa, exponent) = spelling.split_once(['e', 'E']).unwrap_or((spelling, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let all_digits = [whole, fraction].concat();
    if all_digits.is_empty() || !all_digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let leading_digits = all_digits.trim_end_matches('0');
    let digits = leading_digits.trim_start_matches('0');
    if digits.is_empty() {
        return Some((String::new(), 0));
    }

    // `1.50e3` is `150e1`, and then `15e2`.
    let exponent: i64 = exponent.parse().ok()?;
    let fraction_length = i64::try_from(fraction.len()).ok()?;
    let trailing_zeros = i64::try_from(all_digits.len() - leading_digits.len()).ok()?;
    Some((digits.to_owned(), exponent.checked_add(trailing_zeros - fraction_length)?))
}

/// Returns the string that HCL converts the number literal `spelling` to: its digits, without an
/// exponent. Returns `None` if it is not a number, or has so many digits that HCL may round it.
pub(crate) fn number_as_text(spelling: &str) -> Option<Cow<'_, str>> {
    // Most numbers are small integers, which stay as they are.
    let is_integer = spelling.bytes().all(|byte| byte.is_ascii_digit());
    if is_integer && !spelling.starts_with('0') && spelling.len() <= 18 {
        return Some(Cow::Borrowed(spelling));
    }

    let (digits, exponent) = decimal(spelling)?;
    if digits.is_empty() {
        return Some(Cow::Borrowed("0"));
    }

    let length = i64::try_from(digits.len()).ok()?;
    let exact_exponents = -MAX_EXACT_DIGITS..=MAX_EXACT_DIGITS - length;
    if length > MAX_EXACT_DIGITS || !exact_exponents.contains(&exponent) {
        return None;
    }

    let places = usize::try_from(exponent.unsigned_abs()).ok()?;
    let text = if exponent >= 0 {
        // 15e2 is 1500
        digits + &"0".repeat(places)
    } else if places < digits.len() {
        // 15e-1 is 1.5
        let (whole, fraction) = digits.split_at(digits.len() - places);
        format!("{whole}.{fraction}")
    } else {
        // 15e-3 is 0.015
        format!("0.{digits:0>places$}")
    };
    Some(Cow::Owned(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_converted_to_text() {
        for (spelling, text) in [
            ("0", Some("0")),
            ("12", Some("12")),
            ("007", Some("7")),
            ("1.50", Some("1.5")),
            ("1.e3", Some("1000")),
            ("12.5e-4", Some("0.00125")),
            ("125e-1", Some("12.5")),
            ("0.0e99", Some("0")),
            ("1e400", None),
            ("1e-400", None),
            ("1.2.3", None),
        ] {
            assert_eq!(number_as_text(spelling).as_deref(), text, "{spelling}");
        }
        assert!(number_as_text(&"1".repeat(150)).is_some());
        assert_eq!(number_as_text(&"1".repeat(151)), None);
    }
}
