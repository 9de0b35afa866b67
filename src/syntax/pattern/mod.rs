//! Conversion of patterns from RE2 syntax to the syntax of the `regex` crate. In the crate, `\d`,
//! `\w` and `\s` match Unicode characters, classes can be nested and have operators, `\Q…\E` and
//! octal escapes are not supported, and literal braces must be escaped. Patterns that RE2 rejects
//! are rejected even if the crate accepts them.

mod error;
mod translate;

pub(crate) use error::PatternError;

use regex::{Regex, RegexBuilder};
use translate::translate;

/// Maximum size of a compiled pattern in bytes. A schema can contain many patterns, and large ones
/// are slow to compile.
pub(crate) const MAX_SIZE: usize = 2 << 20;

/// Compiles the pattern `source`.
pub(crate) fn compile(source: &str) -> Result<Regex, PatternError> {
    compile_within(source, MAX_SIZE)
}

/// Like [`compile`], and fails if the result needs more than `size` bytes.
pub(crate) fn compile_within(source: &str, size: usize) -> Result<Regex, PatternError> {
    build(&translate(source)?.pattern, size)
}

/// Capture groups of a pattern.
#[derive(Default)]
pub(crate) struct CaptureGroups<'s> {
    /// The names of the groups such as `(?P<name>…)`.
    pub(crate) named: Vec<&'s str>,
    /// The number of groups without a name.
    pub(crate) unnamed: usize,
}

/// Returns the groups of a pattern without compiling it. Fails if RE2 certainly rejects the pattern,
/// and returns `None` if only the crate may reject it.
pub(crate) fn groups(source: &str) -> Result<Option<CaptureGroups<'_>>, PatternError> {
    let translation = translate(source)?;

    // The size is only checked after the syntax, so a limit of zero saves the compilation.
    match build(&translation.pattern, 0) {
        Ok(_) | Err(PatternError::TooLarge { .. }) => Ok(Some(translation.groups)),
        // RE2 accepts a repetition after flags, as in `a(?i)*`.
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
