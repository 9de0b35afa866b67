//! Fingerprints, by which tools recognize a diagnostic in later runs. They do not change if lines
//! are added above or the indentation changes, but other formatting can change them. They do not
//! depend on sensitive values, which could otherwise be guessed from them.

use super::redact::masked_part;
use crate::diagnostic::Diagnostic;
use crate::source::text::{LineIndex, ceil_char_boundary, floor_char_boundary};
use crate::span::{Span, overlapping};
use std::borrow::Cow;
use std::collections::HashMap;

/// Number of bytes before and after the diagnostic that are used of a long line.
const REACH: usize = 200;

/// Computes the fingerprints of the diagnostics of a file, which must be passed in order.
pub(super) struct Fingerprints<'t> {
    text: &'t str,
    /// The spans of sensitive values.
    hidden: &'t [Span],
    index: &'t LineIndex<'t>,
    /// How often each combination of lint, code and line has occurred.
    seen: HashMap<u128, u32>,
}

impl<'t> Fingerprints<'t> {
    /// Creates the fingerprints for a text with `hidden` spans.
    pub(super) fn new((text, hidden): (&'t str, &'t [Span]), index: &'t LineIndex<'t>) -> Self {
        Self { text, hidden, index, seen: HashMap::new() }
    }

    /// Returns the fingerprint of `diagnostic`: 32 hexadecimal digits, computed from its lint, code
    /// and line, and the number of equal diagnostics before it. `path` is included if it is not
    /// empty.
    pub(super) fn next(&mut self, path: &str, diagnostic: &Diagnostic) -> String {
        let mut hash = Fnv::default();
        for part in [path, diagnostic.lint, diagnostic.code.unwrap_or_default()] {
            hash.write(part);
        }
        for word in self.line(diagnostic).split_whitespace() {
            hash.write(word);
        }

        let count = self.seen.entry(hash.0).or_default();
        hash.write(&count.to_string());
        *count += 1;
        format!("{:032x}", hash.0)
    }

    /// Returns the line in which `diagnostic` begins, or a part of it if it is long.
    fn line(&self, diagnostic: &Diagnostic) -> Cow<'t, str> {
        let line = self.index.position(diagnostic.span.start).line;
        let Some(span) = self.index.line_span(line) else { return "".into() };
        let at = diagnostic.span.start as usize;
        let start = span.range().start.max(at.saturating_sub(REACH)).min(span.range().end);
        let end = span.range().end.min(at + REACH).max(start);
        let start = floor_char_boundary(self.text, start);
        let end = ceil_char_boundary(self.text, end);
        masked_part(self.text, overlapping(self.hidden, Span::new(start, end)), start..end)
    }
}

/// The 128-bit FNV-1a hash, which is the same in every build and on every machine.
struct Fnv(u128);

impl Default for Fnv {
    fn default() -> Self {
        Self(0x6c62_272e_07bb_0142_62b8_2175_6295_c58d)
    }
}

impl Fnv {
    /// Adds `part` and a separator, which is a byte that does not occur in UTF-8.
    fn write(&mut self, part: &str) {
        for byte in part.bytes().chain([0xff]) {
            self.0 = (self.0 ^ u128::from(byte)).wrapping_mul(0x0100_0000_0000_0000_0000_013b);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the fingerprints of diagnostics of `lint` at each `needle` in `text`.
    fn all(text: &str, lint: &'static str, needle: &str) -> Vec<String> {
        let index = LineIndex::new(text);
        let mut fingerprints = Fingerprints::new((text, &[]), &index);
        text.match_indices(needle)
            .map(|(at, _)| {
                fingerprints.next("a.hcl", &Diagnostic::new(lint, Span::new(at, at + 1), "x"))
            })
            .collect()
    }

    #[test]
    fn fingerprint_is_the_same_in_every_release() {
        // FNV-1a of "a.hcl", "one", "", "a", "=", "x" and "0", each followed by the byte 0xff.
        assert_eq!(all("a = x\n", "one", "x"), ["6c3350686677d728593f6f192f86d070"]);
    }

    #[test]
    fn fingerprint_does_not_depend_on_position_or_layout() {
        let before = all("a = x\n", "one", "x");
        assert_eq!(before, all("# more\n\n  a   =  x\r\n", "one", "x"));
        assert_ne!(before, all("b = x\n", "one", "x"));
        assert_ne!(before, all("a = x\n", "two", "x"));
        assert_eq!(before[0].len(), 32);
    }

    #[test]
    fn repeated_lines_have_different_fingerprints() {
        let found = all("a = x\na = x\nb = [x, x]\n", "one", "x");
        let mut apart = found.clone();
        apart.sort();
        apart.dedup();
        assert_eq!(apart.len(), 4);
        assert_eq!(found[0], all("a = x\n", "one", "x")[0]);
    }

    #[test]
    fn fingerprint_does_not_depend_on_sensitive_values() {
        let of = |text: &str, hidden: &[Span]| {
            let index = LineIndex::new(text);
            let diagnostic = Diagnostic::new("one", Span::new(0, 1), "x");
            Fingerprints::new((text, hidden), &index).next("", &diagnostic)
        };
        let short = "a = secret\n";
        let long = "a = other secret\n";
        assert_ne!(of(short, &[]), of(long, &[]));
        assert_eq!(of(short, &[Span::new(4, 10)]), of(long, &[Span::new(4, 16)]));
        let lines = "a = <<E\nsecret\nE\n";
        assert_eq!(of("a = 1\n", &[Span::new(4, 5)]), of(lines, &[Span::new(4, 16)]));
    }

    #[test]
    fn fingerprint_uses_only_a_part_of_long_lines() {
        let long = format!("{}{}x{}", "y".repeat(9_000), "é".repeat(300), "漢".repeat(900));
        let other = format!("z{long}");
        assert_eq!(all(&long, "one", "x"), all(&other, "one", "x"));
        assert_eq!(all("", "one", "x").len(), 0);
        let index = LineIndex::new("\u{feff}");
        let diagnostic = Diagnostic::new("one", Span::new(0, 3), "x");
        assert_eq!(Fingerprints::new(("\u{feff}", &[]), &index).next("", &diagnostic).len(), 32);
    }
}
