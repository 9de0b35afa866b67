//! Translates a pattern from RE2 syntax to the syntax of the `regex` crate, in one pass.

use super::{CaptureGroups, PatternError};
use std::fmt::Write as _;

/// Maximum repetition count in RE2.
const MAX_REPETITIONS: u32 = 1000;

/// A pattern in the syntax of the `regex` crate.
pub(super) struct TranslatedPattern<'s> {
    pub(super) pattern: String,
    pub(super) groups: CaptureGroups<'s>,
}

/// Translates `source`. Fails for mistakes that RE2 rejects and the crate may accept.
pub(super) fn translate(source: &str) -> Result<TranslatedPattern<'_>, PatternError> {
    let mut translator = PatternTranslator {
        rest: source,
        output: String::with_capacity(source.len()),
        groups: CaptureGroups::default(),
    };
    translator.translate_all()?;
    Ok(TranslatedPattern { pattern: translator.output, groups: translator.groups })
}

struct PatternTranslator<'s> {
    /// The part of the source that has not been read yet.
    rest: &'s str,
    output: String,
    groups: CaptureGroups<'s>,
}

/// Where an escape is. Some escapes have another meaning inside of `[…]`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EscapeContext {
    InClass,
    OutsideClass,
}

impl PatternTranslator<'_> {
    fn translate_all(&mut self) -> Result<(), PatternError> {
        let mut follows_repetition = false;
        while let Some(next) = self.rest.chars().next() {
            let Some(operator_length) = repetition_length(self.rest)? else {
                self.translate_element(next)?;
                follows_repetition = false;
                continue;
            };
            if follows_repetition {
                return Err(PatternError::DoubleRepetition);
            }

            self.copy(operator_length);
            // A question mark after a repetition makes it lazy.
            if self.rest.starts_with('?') {
                self.copy(1);
            }
            follows_repetition = true;
        }
        Ok(())
    }

    /// Translates the element that starts with `first`, which is not a repetition operator.
    fn translate_element(&mut self, first: char) -> Result<(), PatternError> {
        match first {
            '\\' => self.translate_escape(EscapeContext::OutsideClass)?,
            '[' => self.translate_class()?,
            '(' => self.translate_group_start()?,
            '{' => self.replace(1, "\\{"),
            _ => self.copy(first.len_utf8()),
        }
        Ok(())
    }

    /// Translates the `(` or `(?` of a group, records the group, and checks its flags.
    fn translate_group_start(&mut self) -> Result<(), PatternError> {
        let options = self.rest.strip_prefix("(?").unwrap_or_default();
        if options.is_empty() {
            self.groups.unnamed += 1;
            self.copy(1);
            return Ok(());
        }

        // `(?P<name>…)` or `(?<name>…)`
        if let Some(after_bracket) = options.trim_start_matches('P').strip_prefix('<')
            && let Some((name, _)) = after_bracket.split_once('>')
        {
            self.groups.named.push(name);
        }

        // The crate has more flags than RE2, such as `(?x)`.
        let after_flags = options.trim_start_matches(['i', 'm', 's', 'U', '-']);
        if !options.starts_with('P')
            && let Some(flag) = after_flags.chars().next()
            && flag.is_ascii_alphabetic()
        {
            return Err(PatternError::UnknownFlag { flag });
        }

        self.copy("(?".len());
        Ok(())
    }

    /// Translates a character class, including its closing bracket.
    fn translate_class(&mut self) -> Result<(), PatternError> {
        self.copy(1);
        if self.rest.starts_with('^') {
            self.copy(1);
        }

        // A closing bracket at the start of a class is a literal.
        self.translate_class_item()?;
        while !self.rest.is_empty() {
            if self.rest.starts_with(']') {
                self.copy(1);
                break;
            }
            self.translate_class_item()?;
        }
        Ok(())
    }

    /// Translates an item in a class, such as `a`, `a-z`, `\w` or `[:alpha:]`.
    fn translate_class_item(&mut self) -> Result<(), PatternError> {
        if self.rest.starts_with("[:")
            && let Some(end) = self.rest.find(":]")
        {
            self.copy(end + ":]".len());
            return Ok(());
        }

        let is_class_escape =
            matches!(self.rest.as_bytes(), [b'\\', letter, ..] if b"dDwWsSpP".contains(letter));
        self.translate_class_character()?;

        // A dash is a literal at the end of a class, and after a class such as `\w`.
        let has_range_end = matches!(self.rest.as_bytes(), [b'-', end, ..] if *end != b']');
        if has_range_end && !is_class_escape {
            self.copy(1);
            self.translate_class_character()?;
        }
        Ok(())
    }

    /// Translates a single character or escape in a class.
    fn translate_class_character(&mut self) -> Result<(), PatternError> {
        let Some(character) = self.rest.chars().next() else { return Ok(()) };
        if character == '\\' {
            return self.translate_escape(EscapeContext::InClass);
        }

        // Some of these characters are class operators in the crate.
        if matches!(character, '[' | ']' | '&' | '~' | '-' | '^') {
            self.output.push('\\');
        }
        self.copy(character.len_utf8());
        Ok(())
    }

    /// Translates a backslash and the characters that belong to it.
    fn translate_escape(&mut self, context: EscapeContext) -> Result<(), PatternError> {
        let Some(character) = self.rest[1..].chars().next() else {
            return Err(PatternError::TrailingBackslash);
        };

        let is_outside_class = context == EscapeContext::OutsideClass;
        match character {
            'd' | 'D' => self.translate_ascii_class(character, "0-9", context),
            'w' | 'W' => self.translate_ascii_class(character, "0-9A-Za-z_", context),
            's' | 'S' => self.translate_ascii_class(character, "\\t\\n\\f\\r ", context),
            'p' | 'P' => self.translate_unicode_class(character),
            'Q' => self.translate_quoted_text(),
            '0'..='7' => self.translate_octal_escape()?,
            'b' if is_outside_class => self.replace(2, "(?-u:\\b)"),
            'B' | 'A' | 'z' if is_outside_class => self.copy(2),
            'a' | 'f' | 't' | 'n' | 'r' | 'v' => self.copy(2),
            'x' => {
                self.copy(2);
                self.copy_braces();
            }
            // Escaped punctuation characters are literals.
            _ if character.is_ascii() && !character.is_ascii_alphanumeric() => {
                self.replace(2, &regex::escape(&self.rest[1..2]));
            }
            _ => return Err(PatternError::UnknownEscape { character }),
        }
        Ok(())
    }

    /// Replaces a class such as `\d` or `\D` with its `ranges`, since RE2 only matches ASCII with it.
    fn translate_ascii_class(&mut self, letter: char, ranges: &str, context: EscapeContext) {
        self.skip(2);

        let is_negated = letter.is_ascii_uppercase();
        if is_negated {
            self.output.extend(["[^", ranges, "]"]);
        } else if context == EscapeContext::InClass {
            self.output.push_str(ranges);
        } else {
            self.output.extend(["[", ranges, "]"]);
        }
    }

    /// Translates `\pL`, `\p{Greek}` or `\P{Greek}`.
    fn translate_unicode_class(&mut self, letter: char) {
        // RE2 also accepts `\p{^Greek}` for `\P{Greek}`.
        if self.rest[2..].starts_with("{^") {
            let negated = if letter == 'p' { "\\P{" } else { "\\p{" };
            self.replace("\\p{^".len(), negated);
            self.copy_through_closing_brace();
        } else {
            self.copy(2);
            self.copy_braces();
        }
    }

    /// Translates `\Q…\E`, whose text is literal. Without `\E`, it takes the rest of the pattern.
    fn translate_quoted_text(&mut self) {
        let after_start = &self.rest[2..];
        let (literal, rest) = after_start.split_once("\\E").unwrap_or((after_start, ""));
        self.output.push_str(&regex::escape(literal));
        self.rest = rest;
    }

    /// Translates an octal escape such as `\0`, `\012` or `\123`. A single digit other than 0 would
    /// be a backreference.
    fn translate_octal_escape(&mut self) -> Result<(), PatternError> {
        let is_octal = |byte: &u8| matches!(byte, b'0'..=b'7');
        let digit_count = self.rest[1..].bytes().take(3).take_while(is_octal).count();
        let digits = &self.rest[1..=digit_count];
        if digit_count == 1 && digits != "0" {
            return Err(PatternError::Backreference);
        }

        let code = u32::from_str_radix(digits, 8).unwrap_or_default();
        // Writing to a string cannot fail.
        let _ = write!(self.output, "\\x{{{code:x}}}");
        self.skip(1 + digit_count);
        Ok(())
    }

    /// Copies the braces in `\x{41}` or `\p{Greek}`, so that they are not read as a repetition or a
    /// literal.
    fn copy_braces(&mut self) {
        if self.rest.starts_with('{') {
            self.copy_through_closing_brace();
        }
    }

    fn copy_through_closing_brace(&mut self) {
        if let Some(brace) = self.rest.find('}') {
            self.copy(brace + 1);
        }
    }

    /// Copies the next `length` bytes to the output.
    fn copy(&mut self, length: usize) {
        let (copied, rest) = self.rest.split_at(length);
        self.output.push_str(copied);
        self.rest = rest;
    }

    /// Writes `replacement` in place of the next `length` bytes.
    fn replace(&mut self, length: usize, replacement: &str) {
        self.output.push_str(replacement);
        self.skip(length);
    }

    fn skip(&mut self, length: usize) {
        self.rest = self.rest.get(length..).unwrap_or_default();
    }
}

/// Returns the length of the operator `*`, `+`, `?`, `{2}`, `{2,}` or `{2,4}` at the start of `source`.
/// Any other brace is a literal.
fn repetition_length(source: &str) -> Result<Option<usize>, PatternError> {
    if source.starts_with(['*', '+', '?']) {
        return Ok(Some(1));
    }

    let Some(after_brace) = source.strip_prefix('{') else { return Ok(None) };
    let Some((bounds, _)) = after_brace.split_once('}') else { return Ok(None) };
    let (min, max) = bounds.split_once(',').unwrap_or((bounds, ""));
    if min.is_empty() || !is_all_digits(min) || !is_all_digits(max) {
        return Ok(None);
    }

    if exceeds_limit(min) || (!max.is_empty() && exceeds_limit(max)) {
        return Err(PatternError::TooManyRepetitions { limit: MAX_REPETITIONS });
    }
    Ok(Some(bounds.len() + "{}".len()))
}

fn is_all_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

fn exceeds_limit(count: &str) -> bool {
    count.parse().unwrap_or(u32::MAX) > MAX_REPETITIONS
}
