//! Checks one string or number against the rules of its provider for its range, length, characters, format and
//! pattern.
//!
//! The diagnostics have `Span::default()`. Finding the real span is slow, so [`super::value_rules`] only does so
//! for the diagnostics that it reports.

use super::size_limit::USER_DATA;
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_value, out_of_bounds, pattern_mismatch};
use crate::providers::{MemberRules, StringFormat};
use crate::semantic::types::{known_parts, may_equal};
use crate::span::Span;
use crate::text::{ByteSet, spelled};

/// A string or a number in the value of an argument, with the rules that apply to it.
pub(super) struct PrimitivePart<'a> {
    /// The name of the argument or attribute that contains the value.
    pub(crate) name: &'a str,
    pub(super) rules: &'a MemberRules,
    /// The text of the value. Unless the value is constant, a marker replaces each unknown part, such as
    /// `${var.env}` in `"app-${var.env}"`. [`known_parts`] splits the text at these markers.
    pub(crate) text: &'a str,
    pub(crate) is_constant: bool,
    pub(crate) is_secret: bool,
}

impl PrimitivePart<'_> {
    /// Returns the text for a message, with `…` for its unknown parts, or `None` if it is a secret.
    pub(super) fn display_text(&self) -> Option<String> {
        if self.is_secret {
            return None;
        }
        if self.text.is_empty() {
            return Some("\"\"".to_owned());
        }

        let parts: Vec<&str> = known_parts(self.text).collect();
        Some(spelled(&parts.join("…")))
    }

    /// Checks whether the value is `allowed`, or can be once its unknown parts are known.
    pub(super) fn may_be(&self, allowed: &str) -> bool {
        let ignores_case = self.rules.any_case;
        if self.is_constant {
            allowed == self.text || (ignores_case && allowed.eq_ignore_ascii_case(self.text))
        } else if ignores_case {
            may_equal(&self.text.to_lowercase(), &allowed.to_lowercase())
        } else {
            may_equal(self.text, allowed)
        }
    }

    /// Checks whether the rules for the length and the characters apply. The rules for a name do not apply
    /// if the value is an ARN or a path.
    fn name_rules_apply(&self) -> bool {
        !self.rules.is_name || !self.text.contains([':', '/'])
    }

    /// Checks a number against its minimum and maximum.
    pub(super) fn check_range(&self) -> Option<Diagnostic> {
        let limit = self.rules.range.broken_by(self.text.parse().ok()?)?;
        let shown_text = self.display_text();
        Some(out_of_bounds::out_of_bounds(
            Span::default(),
            self.name,
            &limit,
            None,
            shown_text.as_deref(),
        ))
    }

    /// Checks a string against its minimum and maximum length.
    pub(super) fn check_length(&self) -> Option<Diagnostic> {
        if !self.name_rules_apply() {
            return None;
        }

        // The lint `limit-exceeded` already checks the size of `user_data`, for all versions of the provider.
        let limits = self.rules.length;
        if self.name == "user_data" && limits.max == Some(as_float(USER_DATA.max)) {
            return None;
        }

        // Fast path: some values are whole documents, whose characters take long to count.
        let size = as_float(self.text.len());
        if limits.max.is_none_or(|max| size <= max) && limits.min.is_none_or(|min| size >= min) {
            return None;
        }

        // If the unit is not known, the value has to break the limit both in bytes and in characters.
        // Unknown parts can only make it longer.
        let bytes: usize = known_parts(self.text).map(str::len).sum();
        let characters: usize = known_parts(self.text).map(|part| part.chars().count()).sum();
        let length = if self.rules.in_bytes { bytes } else { characters };
        let is_too_long = limits.max.is_some_and(|max| as_float(length) > max);
        let is_too_short = self.is_constant && limits.min.is_some_and(|min| as_float(bytes) < min);
        if !is_too_long && !is_too_short {
            return None;
        }

        let limit = limits.broken_by(as_float(length))?;
        let length_text =
            if self.is_constant { length.to_string() } else { format!("at least {length}") };
        let shown_length = if self.is_secret { None } else { Some(length_text.as_str()) };
        let unit = if self.rules.in_bytes && bytes != characters { "byte" } else { "character" };
        Some(out_of_bounds::out_of_bounds(
            Span::default(),
            self.name,
            &limit,
            Some(unit),
            shown_length,
        ))
    }

    /// Checks that a string has no forbidden character.
    pub(super) fn check_characters(&self) -> Option<Diagnostic> {
        if self.rules.forbidden.is_empty() || !self.name_rules_apply() {
            return None;
        }

        // In the rules, `A` stands for all capital letters.
        let character_class = |c: char| if c.is_ascii_uppercase() { 'A' } else { c };
        let forbidden_bytes: ByteSet = self.rules.forbidden.bytes().collect();
        let is_forbidden = |c: &char| {
            if c.is_ascii() {
                forbidden_bytes.contains(*c as u8)
            } else {
                self.rules.forbidden.contains(*c)
            }
        };
        let forbidden_character = self.text.chars().map(character_class).find(is_forbidden)?;

        let expected = match forbidden_character {
            _ if self.is_secret => "a name with other characters".to_owned(),
            'A' => "a name without capital letters".to_owned(),
            ' ' => "a name without spaces".to_owned(),
            other => format!("a name without `{other}`"),
        };
        Some(invalid_value::expected(Span::default(), self.name, &expected))
    }

    /// Checks that a constant string has the required format.
    pub(super) fn check_format(&self) -> Option<Diagnostic> {
        if !self.is_constant {
            return None;
        }

        let format = self.rules.format?.violated_by(self.text)?;
        let expected = match self.display_text() {
            Some(text) if !matches!(format, StringFormat::Json | StringFormat::NotEmpty) => {
                format!("{}, found `{text}`", format.noun())
            }
            _ => format.noun().to_owned(),
        };
        Some(invalid_value::expected(Span::default(), self.name, &expected))
    }

    /// Checks that a constant string matches the required regular expression.
    pub(super) fn check_pattern(&self) -> Option<Diagnostic> {
        let pattern = self.rules.pattern.as_ref()?;
        if !self.is_constant || self.rules.regex()?.is_match(self.text) {
            return None;
        }

        let shown_text = self.display_text();
        Some(pattern_mismatch::mismatch(Span::default(), self.name, pattern, shown_text.as_deref()))
    }
}

/// Converts a length to the type that the limits in rules have.
pub(super) fn as_float(length: usize) -> f64 {
    f64::from(length as u32)
}
