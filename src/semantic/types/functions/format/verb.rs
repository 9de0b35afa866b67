//! The verbs of a format, such as `%s` and `%05d`, which follow the package `fmt` of Go.

use super::{MAX_WIDTH, decimal};
use crate::semantic::eval::Number;
use crate::semantic::types::functions::encode_json;
use crate::semantic::types::functions::strings::characters;
use crate::semantic::types::value::Type;

/// The letters that can end a verb.
const VERB_LETTERS: &str = "vtbdoxXeEfgGsq";

/// The letters of the verbs that need a whole number.
const INTEGER_LETTERS: &str = "bdoxX";

/// Number of digits after the point for `%e` and `%f` without a precision.
const DEFAULT_PLACES: usize = 6;

/// Selects JSON for `%v`, and a prefix such as `0x` for an integer.
const ALTERNATE_FLAG: char = '#';
/// Puts the padding after the text.
const LEFT_FLAG: char = '-';
/// Puts `+` before a number that is not negative.
const PLUS_FLAG: char = '+';
/// Puts a space before a number that is not negative.
const SPACE_FLAG: char = ' ';
/// Pads with zeros instead of spaces.
const ZERO_FLAG: char = '0';

const FLAGS: [char; 5] = [ALTERNATE_FLAG, LEFT_FLAG, PLUS_FLAG, SPACE_FLAG, ZERO_FLAG];

/// A placeholder in a format: `%`, flags, a width, a precision, a position and a letter, as in `%+08.2[3]f`.
pub(super) struct FormatVerb<'t> {
    pub(super) letter: char,
    flags: &'t str,
    /// Minimum number of characters.
    width: usize,
    precision: Option<usize>,
    /// The explicit position of its value, such as 2 in `%[2]d`. It starts at 1.
    pub(super) position: Option<usize>,
}

/// The character that fills a text up to the width of its verb.
#[derive(Clone, Copy)]
enum VerbPadding {
    Spaces,
    Zeros,
}

impl<'t> FormatVerb<'t> {
    /// Parses the text after a `%`. Returns the verb and the text after it.
    pub(super) fn parse(text: &'t str) -> Option<(Self, &'t str)> {
        let (flags, rest) = split_prefix(text, |c| FLAGS.contains(&c));

        let (width, mut rest) = parse_size(rest)?;
        let mut precision = None;
        if let Some(after_point) = rest.strip_prefix('.') {
            let (size, after_size) = parse_size(after_point)?;
            precision = Some(size);
            rest = after_size;
        }

        let mut position = None;
        if let Some(after_bracket) = rest.strip_prefix('[') {
            let (digits, after_position) = after_bracket.split_once(']')?;
            position = Some(digits.parse().ok().filter(|position| *position > 0)?);
            rest = after_position;
        }

        let letter = rest.chars().next().filter(|letter| VERB_LETTERS.contains(*letter))?;
        Some((Self { letter, flags, width, precision, position }, &rest[1..]))
    }

    /// Returns the type to which the value is converted.
    pub(super) const fn value_type(&self) -> Type {
        match self.letter {
            'v' => Type::UNKNOWN,
            't' => Type::BOOL,
            's' | 'q' => Type::STRING,
            _ => Type::NUMBER,
        }
    }

    pub(super) const fn accepts_null(&self) -> bool {
        self.letter == 'v'
    }

    pub(super) fn needs_integer(&self) -> bool {
        INTEGER_LETTERS.contains(self.letter)
    }

    /// Checks whether this is `%s` or `%v` without options, which insert a string as it is.
    pub(super) const fn keeps_strings(&self) -> bool {
        let has_options = !self.flags.is_empty() || self.width > 0 || self.precision.is_some();
        matches!(self.letter, 's' | 'v') && !has_options
    }

    pub(super) fn is_too_wide(&self) -> bool {
        self.width >= MAX_WIDTH || self.precision.is_some_and(|precision| precision >= MAX_WIDTH)
    }

    /// Returns the text for a value of the [right type](Self::value_type), if that text is known.
    pub(super) fn format(&self, value: &Type) -> Option<String> {
        let text = match self.letter {
            // The width does not apply to a boolean.
            't' => return encode_json(value),
            's' => self.truncate(value.as_str()?),
            'q' => encode_json(&Type::string(self.truncate(value.as_str()?)))?,
            'v' if self.has_flag(ALTERNATE_FLAG) => encode_json(value)?,
            'v' => default_format(value)?,
            _ => return self.format_number(value.as_number()?),
        };

        let padding =
            if self.has_flag(ZERO_FLAG) { VerbPadding::Zeros } else { VerbPadding::Spaces };
        Some(self.pad("", &text, padding))
    }

    /// Limits a string to as many characters as the precision says. The precision 0 is no limit.
    fn truncate(&self, text: &str) -> String {
        let limit = match self.precision {
            None | Some(0) => usize::MAX,
            Some(precision) => precision,
        };
        characters(text).take(limit).collect()
    }

    fn format_number(&self, number: &Number) -> Option<String> {
        if !number.has_text() {
            return None;
        }
        // Releases of Go differ in which of these flags wins.
        if self.has_flag(LEFT_FLAG) && self.has_flag(ZERO_FLAG) {
            return None;
        }

        let prefix = [self.sign(number), self.base_prefix()].concat();
        let digits = self.digits(number)?;

        // The precision of an integer is its number of digits, and overrides the flag for zeros.
        let has_digit_count = self.needs_integer() && self.precision.is_some();
        let padding = if self.has_flag(ZERO_FLAG) && !has_digit_count {
            VerbPadding::Zeros
        } else {
            VerbPadding::Spaces
        };

        let text = self.pad(&prefix, &digits, padding);
        Some(if self.letter.is_uppercase() { text.to_uppercase() } else { text })
    }

    fn sign(&self, number: &Number) -> &'static str {
        // An integer has no negative zero.
        let is_integer_zero = self.needs_integer() && number.is_zero();

        if number.is_negative() && !is_integer_zero {
            "-"
        } else if self.has_flag(PLUS_FLAG) {
            "+"
        } else if self.has_flag(SPACE_FLAG) {
            " "
        } else {
            ""
        }
    }

    fn base_prefix(&self) -> &'static str {
        if !self.has_flag(ALTERNATE_FLAG) {
            return "";
        }
        match self.letter {
            'b' => "0b",
            'o' => "0",
            'x' | 'X' => "0x",
            _ => "",
        }
    }

    /// Returns a number without its sign, in lower case.
    fn digits(&self, number: &Number) -> Option<String> {
        let places = self.precision.unwrap_or(DEFAULT_PLACES);

        match self.letter.to_ascii_lowercase() {
            'b' => self.integer_digits(number, 2),
            'o' => self.integer_digits(number, 8),
            'd' => self.integer_digits(number, 10),
            'x' => self.integer_digits(number, 16),
            'e' => decimal::exponential(number, places),
            'f' => decimal::fixed(number, places),
            _ => decimal::general(number, self.precision),
        }
    }

    /// Returns the digits of an integer. The result for the precision 0 is left unknown.
    fn integer_digits(&self, number: &Number, base: u32) -> Option<String> {
        let min_digits = self.precision.unwrap_or(1);
        if min_digits == 0 {
            return None;
        }

        let digits = number.scaled(0)?.to_str_radix(base);
        Some(format!("{digits:0>min_digits$}"))
    }

    /// Fills `prefix` and `text` up to the width. Zeros go between the two, as in `-007`.
    fn pad(&self, prefix: &str, text: &str, padding: VerbPadding) -> String {
        let length = prefix.len() + characters(text).take(self.width).count();
        let missing = self.width.saturating_sub(length);
        let filler = match padding {
            VerbPadding::Spaces => " ".repeat(missing),
            VerbPadding::Zeros => "0".repeat(missing),
        };

        if self.has_flag(LEFT_FLAG) {
            return [prefix, text, &filler].concat();
        }
        match padding {
            VerbPadding::Spaces => [&filler, prefix, text].concat(),
            VerbPadding::Zeros => [prefix, &filler, text].concat(),
        }
    }

    fn has_flag(&self, flag: char) -> bool {
        self.flags.contains(flag)
    }
}

/// Returns the text of a value for `%v`: a string as it is, a number as for `%g`, and anything else as JSON.
fn default_format(value: &Type) -> Option<String> {
    if let Some(text) = value.as_str() {
        return Some(text.to_owned());
    }
    let Some(number) = value.as_number() else { return encode_json(value) };

    let sign = if number.is_negative() { "-" } else { "" };
    Some(format!("{sign}{}", decimal::general(number, None)?))
}

/// Parses the width or the precision at the start of `text`, which is 0 without digits. Returns it with the
/// text after it, or `None` if it is too large.
fn parse_size(text: &str) -> Option<(usize, &str)> {
    let (digits, rest) = split_prefix(text, |c| c.is_ascii_digit());
    let size = if digits.is_empty() { 0 } else { digits.parse().ok()? };
    Some((size, rest))
}

/// Splits `text` before the first character that is not `is_in_prefix`.
fn split_prefix(text: &str, is_in_prefix: fn(char) -> bool) -> (&str, &str) {
    let end = text.find(|c| !is_in_prefix(c)).unwrap_or(text.len());
    text.split_at(end)
}
