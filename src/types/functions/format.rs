//! Rules of `format` and `formatlist`, which check the verbs of the format against the values.

use super::encodings::encode_json;
use super::rule::{Failure, Outcome, expect_integer, invalid, list};
use super::strings::characters;
use crate::eval::Number;
use crate::text::counted;
use crate::types::convert::convert;
use crate::types::partial::Concatenation;
use crate::types::value::Type;

/// The letters that can end a verb.
const VERBS: &str = "vtbdoxXeEfgGsq";

/// The verbs that need a whole number.
const INTEGER_VERBS: &str = "bdoxX";

/// The least width or precision whose result counts as too large.
pub(super) const MAX_WIDTH: usize = 4096;

/// A placeholder in a format, such as `%s` or `%05[2]d`.
struct Verb<'t> {
    letter: char,
    flags: &'t str,
    width: usize,
    precision: Option<usize>,
    /// The explicit position of its value, such as 2 in `%[2]d`. It starts at 1.
    position: Option<usize>,
}

impl<'t> Verb<'t> {
    /// Parses the text after a `%`. Returns the verb and the text after it.
    fn parse(text: &'t str) -> Option<(Self, &'t str)> {
        let mut rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || "#-+ .".contains(c));
        let options = &text[..text.len() - rest.len()];
        let sizes = options.trim_start_matches(['0', '#', '-', '+', ' ']);
        let flags = &options[..options.len() - sizes.len()];
        let mut sizes = sizes.splitn(2, '.').map(|digits| format!("0{digits}").parse());
        let (width, precision) = (sizes.next()?.ok()?, sizes.next().transpose().ok()?);

        let mut position = None;
        if let Some(inside) = rest.strip_prefix('[')
            && let Some((digits, after)) = inside.split_once(']')
        {
            position = Some(digits.parse().ok().filter(|position| *position > 0)?);
            rest = after;
        }

        let letter = rest.chars().next().filter(|letter| VERBS.contains(*letter))?;
        Some((Self { letter, flags, width, precision, position }, &rest[1..]))
    }

    /// Returns the text for a value of the right type, if that is known.
    fn text(&self, value: &Type) -> Option<String> {
        let limit = self.precision.filter(|most| *most > 0).unwrap_or(usize::MAX);
        let shortened = || Some(characters(value.as_str()?).take(limit).collect::<String>());
        let text = match (self.letter, value.as_number()) {
            ('t', _) => return encode_json(value),
            ('s', _) => shortened()?,
            ('q', _) => encode_json(&Type::string(shortened()?))?,
            ('v', _) if self.flags.contains('#') => encode_json(value)?,
            ('v', Some(number)) => {
                (if number.is_negative() { "-" } else { "" }).to_owned() + &general(number, None)?
            }
            ('v', None) => value.as_str().map(str::to_owned).or_else(|| encode_json(value))?,
            (_, number) => return self.number(number.filter(|number| number.has_text())?),
        };
        Some(self.padded("", &text, self.flags.contains('0')))
    }

    fn number(&self, number: &Number) -> Option<String> {
        let least = self.precision.unwrap_or(1);
        let places = self.precision.unwrap_or(6);
        let integer = |base| {
            Some(format!("{:0>least$}", number.scaled(0).filter(|_| least > 0)?.to_str_radix(base)))
        };
        let (prefix, digits) = match self.letter.to_ascii_lowercase() {
            'b' => ("0b", integer(2)?),
            'o' => ("0", integer(8)?),
            'd' => ("", integer(10)?),
            'x' => ("0x", integer(16)?),
            'e' => {
                let (digits, exponent) = scientific(number, places)?;
                ("", format!("{digits}e{exponent:+03}"))
            }
            'f' => ("", with_point(&number.scaled(places.try_into().ok()?)?.to_string(), places)),
            _ => ("", general(number, self.precision)?),
        };

        let is_integer = INTEGER_VERBS.contains(self.letter);
        let is_negative = number.is_negative() && !(is_integer && number.is_zero());
        let sign = if is_negative {
            Some("-")
        } else {
            ["+", " "].into_iter().find(|sign| self.flags.contains(sign))
        };
        let start =
            [sign.unwrap_or_default(), if self.flags.contains('#') { prefix } else { "" }].concat();
        // Releases of Go differ in which of these flags wins.
        if self.flags.contains('-') && self.flags.contains('0') {
            return None;
        }

        let has_zeros = self.flags.contains('0') && !(is_integer && self.precision.is_some());
        let text = self.padded(&start, &digits, has_zeros);
        Some(if self.letter.is_uppercase() { text.to_uppercase() } else { text })
    }

    fn padded(&self, sign: &str, text: &str, has_zeros: bool) -> String {
        let missing =
            self.width.saturating_sub(sign.len() + characters(text).take(self.width).count());
        let padding = &*(if has_zeros { "0" } else { " " }).repeat(missing);
        match (self.flags.contains('-'), has_zeros) {
            (true, _) => [sign, text, padding].concat(),
            (false, true) => [sign, padding, text].concat(),
            (false, false) => [padding, sign, text].concat(),
        }
    }
}

/// Puts a point before the last digits.
fn with_point(digits: &str, places: usize) -> String {
    let digits = format!("{digits:0>least$}", least = places + 1);
    let (whole, fraction) = digits.split_at(digits.len() - places);
    [whole, if places > 0 { "." } else { "" }, fraction].concat()
}

/// Returns the size of a number with one digit before the point, and its exponent.
fn scientific(number: &Number, places: usize) -> Option<(String, i64)> {
    let text = number.text()?;
    let point = i64::try_from(text.find('.').unwrap_or(text.len())).ok()?;
    let first =
        text.find(|c| matches!(c, '1'..='9')).map_or(Some(point - 1), |at| at.try_into().ok())?;
    let exponent = point - first - i64::from(first < point);

    // Rounding can add a digit.
    let digits = number.scaled(i64::try_from(places).ok()? - exponent)?.to_string();
    let mantissa = with_point(&digits[..digits.len().min(places + 1)], places);
    Some((mantissa, exponent + i64::from(digits.len() > places + 1)))
}

/// Returns the size of a number for `%g`, which only uses an exponent that is far from zero.
fn general(number: &Number, precision: Option<usize>) -> Option<String> {
    let needed = number.text()?.replace(['-', '.'], "").trim_matches('0').len();
    let (digits, exponent) = scientific(number, precision.unwrap_or(needed).max(1) - 1)?;
    if (-4..precision.unwrap_or(6).max(1).try_into().ok()?).contains(&exponent) {
        return Number::parse(&format!("{digits}e{exponent}"))?.text();
    }
    Some(format!("{}e{exponent:+03}", digits.trim_end_matches('0').trim_end_matches('.')))
}

pub(super) fn apply(rule: &str, format: &Type, values: &[Type]) -> Outcome {
    let Some(format) = format.as_str() else { return Ok(None) };

    if rule == "format" {
        return render(format, values).map(Some);
    }

    let is_list = |value: &&Type| !value.is_null() && (value.is_sequence() || value.is_unknown());
    let lengths = || values.iter().filter(is_list).map(Type::length);
    if lengths().flatten().min() != lengths().flatten().max() {
        return invalid(1, "expected lists of the same length");
    }

    // A list of unknown length can be empty, and then nothing is formatted.
    let Some(length) = lengths().min().unwrap_or(Some(1)) else { return Ok(None) };
    let mut texts = Vec::new();
    let mut weight = 0;
    for at in 0..length {
        let in_row = |value: &Type| {
            value.items().filter(|_| is_list(&value)).map_or(value, |items| &items[at]).clone()
        };
        let row: Vec<_> = values.iter().map(in_row).collect();
        texts.push(render(format, &row)?);
        weight += texts[at].weight();
        if weight > Type::MAX_WEIGHT {
            return Ok(Some(Type::TOO_LARGE));
        }
    }
    Ok(Some(list(Type::STRING, texts)))
}

/// Checks each verb of `format` against its value, and returns the resulting text.
fn render(format: &str, values: &[Type]) -> Result<Type, Failure> {
    let mut rest = format;
    // Positions start at 1, so they are also the indexes of the arguments of the call.
    let mut position = 1_usize;
    let mut last_used = 0;
    let mut text = Concatenation::default();
    while let Some((literal, after)) = rest.split_once('%') {
        text.push_str(literal);
        if let Some(after) = after.strip_prefix('%') {
            text.push_str("%");
            rest = after;
            continue;
        }

        let Some((verb, after)) = Verb::parse(after) else {
            return invalid(0, "expected a verb such as `%s` after `%`, or `%%`");
        };
        rest = after;
        position = verb.position.unwrap_or(position);
        let Some(value) = values.get(position - 1) else {
            let expected = counted(position, "value");
            return invalid(0, &format!("expected at least {expected}, found {}", values.len()));
        };

        if verb.width.max(verb.precision.unwrap_or(0)) >= MAX_WIDTH || text.is_full() {
            return Ok(Type::TOO_LARGE);
        }
        text.push(&format_value(&verb, position, value)?);

        last_used = last_used.max(position);
        position += 1;
    }

    if last_used < values.len() {
        return invalid(last_used + 1, "the format does not use this value");
    }
    text.push_str(rest);
    Ok(text.finish())
}

/// Returns the text for the argument `at`.
fn format_value(verb: &Verb<'_>, at: usize, value: &Type) -> Result<Type, Failure> {
    let letter = verb.letter;
    let target = match letter {
        'v' => Type::UNKNOWN,
        't' => Type::BOOL,
        's' | 'q' => Type::STRING,
        _ => Type::NUMBER,
    };
    let converted = match convert(value, &target) {
        Ok(converted) if !value.is_null() || letter == 'v' => converted,
        _ => return invalid(at, &value.instead_of(&format!("{} for `%{letter}`", target.noun()))),
    };
    if INTEGER_VERBS.contains(letter) {
        expect_integer(at, &converted)?;
    }

    // Without options, a string keeps its known parts.
    let is_plain = matches!(letter, 's' | 'v')
        && verb.flags.is_empty()
        && verb.width == 0
        && verb.precision.is_none();
    Ok(if is_plain && converted.text().is_some() {
        converted
    } else {
        verb.text(&converted).map_or(Type::STRING, Type::string)
    })
}
