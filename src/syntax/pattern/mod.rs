//! Conversion of patterns from RE2 syntax to the syntax of the `regex` crate. In the crate, `\d`,
//! `\w` and `\s` match Unicode characters, classes can be nested and have operators, `\Q…\E` and
//! octal escapes are not supported, and literal braces must be escaped. Patterns that RE2 rejects
//! are rejected even if the crate accepts them.

mod error;

pub(crate) use error::PatternError;

use regex::{Regex, RegexBuilder};
use std::fmt::Write as _;

/// Maximum repetition count in RE2.
const MAX_COUNT: u32 = 1000;

/// Maximum size of a compiled pattern in bytes. A schema can contain many patterns, and large ones
/// are slow to compile.
pub(crate) const MAX_SIZE: usize = 2 << 20;

/// Compiles the pattern `source`.
pub(crate) fn compile(source: &str) -> Result<Regex, PatternError> {
    compile_within(source, MAX_SIZE)
}

/// Like [`compile`], and fails if the result needs more than `size` bytes.
pub(crate) fn compile_within(source: &str, size: usize) -> Result<Regex, PatternError> {
    build(&Translation::of(source)?.out, size)
}

/// Capture groups of a pattern.
#[derive(Default)]
pub(crate) struct Groups<'s> {
    pub(crate) named: Vec<&'s str>,
    pub(crate) unnamed: usize,
}

/// Returns the groups of a pattern without compiling it. Fails if RE2 certainly rejects the pattern,
/// and returns `None` if only the crate may reject it.
pub(crate) fn groups(source: &str) -> Result<Option<Groups<'_>>, PatternError> {
    let translation = Translation::of(source)?;
    match build(&translation.out, 0) {
        // The size is only checked after the syntax.
        Ok(_) | Err(PatternError::TooLarge { .. }) => Ok(Some(translation.groups)),
        // RE2 accepts a repetition after flags.
        Err(PatternError::NothingToRepeat { .. }) if source.contains("(?") => Ok(None),
        Err(PatternError::Unsupported { .. }) => Ok(None),
        Err(error) => Err(error),
    }
}

fn build(translated: &str, size: usize) -> Result<Regex, PatternError> {
    RegexBuilder::new(translated)
        .size_limit(size)
        .build()
        .map_err(|error| PatternError::from_regex(&error, size))
}

/// State of the conversion of a pattern.
struct Translation<'s> {
    out: String,
    rest: &'s str,
    groups: Groups<'s>,
}

impl<'s> Translation<'s> {
    fn of(source: &'s str) -> Result<Self, PatternError> {
        let mut of = Self {
            out: String::with_capacity(source.len()),
            rest: source,
            groups: Groups::default(),
        };

        let mut repeated = false;
        while let Some(c) = of.rest.chars().next() {
            let repeats = match c {
                '*' | '+' | '?' => {
                    of.keep(1);
                    true
                }
                '{' => of.count()?,
                '\\' => {
                    of.escape(false)?;
                    false
                }
                '[' => {
                    of.class()?;
                    false
                }
                '(' => {
                    of.group()?;
                    false
                }
                c => {
                    of.keep(c.len_utf8());
                    false
                }
            };

            if repeats {
                if repeated {
                    return Err(PatternError::DoubleRepetition);
                }
                // A question mark after a repetition makes it lazy.
                if of.rest.starts_with('?') {
                    of.keep(1);
                }
            }
            repeated = repeats;
        }
        Ok(of)
    }

    /// Copies the next `length` bytes to the output.
    fn keep(&mut self, length: usize) {
        let (kept, rest) = self.rest.split_at(length);
        self.out.push_str(kept);
        self.rest = rest;
    }

    /// Skips `length` bytes of the input.
    fn skip(&mut self, length: usize) {
        self.rest = self.rest.get(length..).unwrap_or_default();
    }

    /// Converts a repetition such as `{2,4}`, or escapes the brace if it is a literal. Returns
    /// whether it is a repetition.
    fn count(&mut self) -> Result<bool, PatternError> {
        let inside = self.rest.find('}').map_or("", |end| &self.rest[1..end]);
        let (least, most) = inside.split_once(',').unwrap_or((inside, inside));
        let digits = |text: &str| text.bytes().all(|b| b.is_ascii_digit());
        if least.is_empty() || !digits(least) || !digits(most) {
            self.out.push_str("\\{");
            self.skip(1);
            return Ok(false);
        }

        let number = |text: &str| text.parse().unwrap_or(u32::MAX);
        if number(least) > MAX_COUNT || (!most.is_empty() && number(most) > MAX_COUNT) {
            return Err(PatternError::TooManyRepetitions { limit: MAX_COUNT });
        }
        self.keep(inside.len() + 2);
        Ok(true)
    }

    /// Converts the start of a group, and checks its flags.
    fn group(&mut self) -> Result<(), PatternError> {
        let flags = self.rest.strip_prefix("(?").unwrap_or_default();
        let name =
            flags.trim_start_matches('P').strip_prefix('<').and_then(|rest| rest.split_once('>'));
        self.groups.named.extend(name.map(|(name, _)| name));
        self.groups.unnamed += usize::from(flags.is_empty());

        let known = |c: &char| matches!(c, 'i' | 'm' | 's' | 'U' | '-');
        let length: usize = flags.chars().take_while(known).map(char::len_utf8).sum();
        match flags[length..].chars().next() {
            Some(c) if c.is_ascii_alphabetic() && !(length == 0 && c == 'P') => {
                Err(PatternError::UnknownFlag { flag: c })
            }
            _ => {
                self.keep(1);
                if !flags.is_empty() {
                    self.keep(1);
                }
                Ok(())
            }
        }
    }

    /// Converts a character class, including its closing bracket.
    fn class(&mut self) -> Result<(), PatternError> {
        self.keep(1);
        if self.rest.starts_with('^') {
            self.keep(1);
        }

        let mut first = true;
        while let Some(c) = self.rest.chars().next() {
            // A closing bracket at the start of a class is a literal.
            if c == ']' && !first {
                self.keep(1);
                return Ok(());
            }
            first = false;

            if self.rest.starts_with("[:")
                && let Some(end) = self.rest.find(":]")
            {
                self.keep(end + 2);
                continue;
            }

            let is_class =
                matches!(self.rest.as_bytes(), [b'\\', kind, ..] if b"dDwWsSpP".contains(kind));
            self.class_character()?;
            // A dash is a literal at the end of a class, and after a class such as `\w`.
            let range = !is_class && self.rest.starts_with('-') && !self.rest.starts_with("-]");
            if range && self.rest.len() > 1 {
                self.keep(1);
                self.class_character()?;
            }
        }
        Ok(())
    }

    /// Converts a single character or escape in a class.
    fn class_character(&mut self) -> Result<(), PatternError> {
        match self.rest.chars().next() {
            Some('\\') => self.escape(true),
            Some(c) => {
                // Some of these characters are class operators in the crate.
                if matches!(c, '[' | ']' | '&' | '~' | '-' | '^') {
                    self.out.push('\\');
                }
                self.keep(c.len_utf8());
                Ok(())
            }
            None => Ok(()),
        }
    }

    /// Converts an escape.
    fn escape(&mut self, in_class: bool) -> Result<(), PatternError> {
        let Some(kind) = self.rest[1..].chars().next() else {
            return Err(PatternError::TrailingBackslash);
        };

        match kind {
            'd' | 'D' => self.ascii_class(kind, "0-9", in_class),
            'w' | 'W' => self.ascii_class(kind, "0-9A-Za-z_", in_class),
            's' | 'S' => self.ascii_class(kind, "\\t\\n\\f\\r ", in_class),
            'b' if !in_class => {
                self.out.push_str("(?-u:\\b)");
                self.skip(2);
            }
            'Q' => {
                let quoted = &self.rest[2..];
                let end = quoted.find("\\E");
                self.out.push_str(&regex::escape(&quoted[..end.unwrap_or(quoted.len())]));
                self.skip(end.map_or(self.rest.len(), |end| 2 + end + 2));
            }
            '0'..='7' => return self.octal(),
            'p' | 'P' => {
                // RE2 also accepts `\p{^Greek}` for `\P{Greek}`.
                let other = if kind == 'p' { 'P' } else { 'p' };
                if let Some(rest) = self.rest[2..].strip_prefix("{^") {
                    self.out.extend(['\\', other, '{']);
                    self.rest = rest;
                } else {
                    self.keep(2);
                }
                self.rest_of_name();
            }
            'B' | 'A' | 'z' if !in_class => self.keep(2),
            'a' | 'f' | 't' | 'n' | 'r' | 'v' | 'x' => {
                self.keep(2);
                if kind == 'x' {
                    self.rest_of_name();
                }
            }
            // Escaped punctuation characters are literals.
            c if c.is_ascii() && !c.is_ascii_alphanumeric() => {
                self.out.push_str(&regex::escape(&self.rest[1..=c.len_utf8()]));
                self.skip(2);
            }
            character => return Err(PatternError::UnknownEscape { character }),
        }
        Ok(())
    }

    /// Converts a class such as `\d` or `\D` to the ranges `inside`, since RE2 only matches ASCII with it.
    fn ascii_class(&mut self, kind: char, inside: &str, in_class: bool) {
        self.skip(2);
        let negated = kind.is_ascii_uppercase();
        match (in_class, negated) {
            (true, false) => self.out.push_str(inside),
            (_, true) => self.out.extend(["[^", inside, "]"]),
            (false, false) => self.out.extend(["[", inside, "]"]),
        }
    }

    /// Copies the name or number in braces after an escape, so that its braces are not converted.
    /// The opening brace may have been copied already.
    fn rest_of_name(&mut self) {
        if (self.rest.starts_with('{') || self.out.ends_with('{'))
            && let Some(end) = self.rest.find('}')
        {
            self.keep(end + 1);
        }
    }

    /// Converts an octal escape such as `\0`, `\012` or `\123`. A single digit other than 0 would
    /// be a backreference.
    fn octal(&mut self) -> Result<(), PatternError> {
        let digits = self.rest[1..].bytes().take(3).take_while(|b| matches!(b, b'0'..=b'7'));
        let digits: usize = digits.count();
        let spelled = &self.rest[1..=digits];
        if digits == 1 && !spelled.starts_with('0') {
            return Err(PatternError::Backreference);
        }

        let number = u32::from_str_radix(spelled, 8).unwrap_or_default();
        // Writing to a string cannot fail.
        let _ = write!(self.out, "\\x{{{number:x}}}");
        self.skip(1 + digits);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn matches(pattern: &str, text: &str) -> bool {
        compile(pattern).expect(pattern).is_match(text)
    }

    #[test]
    fn character_classes_match_re2() {
        assert!(matches(r"^\d+$", "12") && !matches(r"^\d+$", "\u{663}"));
        assert!(matches(r"^\w+$", "a_1") && !matches(r"^\w+$", "é"));
        assert!(matches(r"^[\w.-]+$", "a.b-c") && !matches(r"^[\w.-]+$", "a b"));
        assert!(matches(r"^[^\s]+$", "ab") && !matches(r"^[^\s]+$", "a b"));
        assert!(matches(r"^[\D]$", "x") && !matches(r"^[\D]$", "1"));
        assert!(matches(r"^[[:alpha:]]+$", "ab") && !matches(r"^[[:alpha:]]+$", "a1"));
        assert!(matches(r"^[a[]+$", "a[") && matches(r"^[]a]+$", "]a"));
        assert!(matches(r"^[^]a]+$", "b") && !matches(r"^[^]a]+$", "]"));
        assert!(matches(r"^[a&&b]+$", "a&b"));
        assert!(matches(r"^[a~~b]+$", "a~b"));
        assert!(matches(r"^[+--]+$", "+,-") && !matches(r"^[+--]+$", "."));
        assert!(matches(r"^[a-c-]+$", "b-") && matches(r"^[-a]+$", "-a"));
        assert!(matches(r"^[a\-z]+$", "a-z") && !matches(r"^[a\-z]+$", "b"));
        assert!(matches(r"^[\w-.\ ]+$", "a-. ") && !matches(r"^[\d-z]$", "a"));
        assert!(matches(r"^[a^]+$", "^a"));
        assert!(matches(r"^[\Qa-]\E]+$", "a-]"));
        assert!(matches(r"^[\p{Greek}]+$", "\u{3b1}") && !matches(r"^\p{^Greek}$", "\u{3b1}"));
        assert!(matches("^é.$", "éé"));
        assert!(matches(r"^\p{L}{2}$", "éa") && !matches(r"^\p{L}$", "1"));
        assert!(matches(r"^\P{L}+$", "12") && matches(r"^\pN+$", "12"));
        assert!(matches(r"^\p{Greek}{1,2}$", "\u{3b1}") && matches(r"^[\p{L}{]+$", "a{"));
        assert!(matches(r"^\P{^Greek}$", "\u{3b1}") && matches(r"^\p{^L}{x}$", "1{x}"));
        assert!(matches(r"^\x{1F600}\x{41}{2}$", "\u{1f600}AA"));
    }

    #[test]
    fn escapes_and_braces_match_re2() {
        assert!(matches(r"^\Qa.b\E$", "a.b") && !matches(r"^\Qa.b\E$", "axb"));
        assert!(matches(r"^\101\x42\x{43}$", "ABC") && matches(r"^\0$", "\0"));
        assert!(matches(r"^{{a}}$", "{{a}}") && matches(r"^a{,2}$", "a{,2}"));
        assert!(matches(r"^a{2,}$", "aaa") && !matches(r"^a{2,}$", "a"));
        assert!(matches(r"^\$\{x\}$", "${x}") && matches(r"^\_\-\/$", "_-/"));
        assert!(matches(r"\Aab\z", "ab") && matches(r"a\b", "a b"));
        assert!(matches(r"^(?i)ab$", "AB") && matches(r"^(?i:a)b$", "Ab"));
        assert!(matches(r"^(?P<n>a)+?$", "aa") && matches(r"^(?:a*?)(?s).$", "a\n"));
    }

    #[test]
    fn invalid_pattern_has_a_reason() {
        assert_eq!(compile("(a").unwrap_err().to_string(), "unclosed group");
        for bad in [
            "a{1,1000}{1,1000}",
            "(?=a)",
            "(?<!a)",
            "a**",
            "a+*",
            "a{2}{3}",
            "a{1001}",
            "a{2,1}",
            r"\1",
            r"\8",
            r"\Z",
            r"\é",
            r"\y",
            r"a\",
            "(?x) a",
            "(?u)a",
            r"\p{Nothing}",
            r"\x{zz}",
            r"\p{L",
            r"\x{41",
            "[b-a]",
            "[a",
            "*a",
            ")",
        ] {
            assert!(compile(bad).is_err(), "{bad}");
        }
    }
}
