//! Fingerprints, by which tools recognize a diagnostic in later runs. They do not change if lines
//! are added above or the indentation changes, but other formatting can change them. They do not
//! depend on sensitive values, which could otherwise be guessed from them.

use super::redact::masked_part;
use crate::diagnostic::Diagnostic;
use crate::source::text::LineIndex;
use crate::span::{Span, overlapping};
use std::borrow::Cow;
use std::collections::HashMap;

/// Number of bytes before and after the start of a diagnostic that are used of a long line.
const MAX_CONTEXT: usize = 200;

/// The state that computes the fingerprints in one file. Its diagnostics must be passed in order.
pub(super) struct Fingerprinter<'t> {
    index: &'t LineIndex<'t>,
    /// The spans of sensitive values.
    hidden: &'t [Span],
    /// The number of diagnostics so far with each hash of lint, code and line.
    occurrences: HashMap<u128, u32>,
}

impl<'t> Fingerprinter<'t> {
    pub(super) fn new(index: &'t LineIndex<'t>, hidden: &'t [Span]) -> Self {
        Self { index, hidden, occurrences: HashMap::new() }
    }

    /// Returns the fingerprint of the next `diagnostic`: 32 hexadecimal digits, computed from `path`, which may be
    /// empty, from its lint, code and line, and from the number of equal diagnostics before it.
    pub(super) fn fingerprint(&mut self, path: &str, diagnostic: &Diagnostic) -> String {
        let mut hash = Fnv128::default();
        hash.write(path);
        hash.write(diagnostic.lint);
        hash.write(diagnostic.code.unwrap_or_default());
        for word in self.masked_line(diagnostic).split_whitespace() {
            hash.write(word);
        }

        let count = self.occurrences.entry(hash.0).or_default();
        hash.write(&count.to_string());
        *count += 1;
        format!("{:032x}", hash.0)
    }

    /// Returns the line in which `diagnostic` begins, or a part of a long line, without sensitive values.
    fn masked_line(&self, diagnostic: &Diagnostic) -> Cow<'t, str> {
        let line_number = self.index.position(diagnostic.span.start).line;
        let Some(line) = self.index.line_span(line_number).map(Span::range) else {
            return Cow::Borrowed("");
        };

        let offset = diagnostic.span.start as usize;
        let start = offset.saturating_sub(MAX_CONTEXT).max(line.start).min(line.end);
        let end = (offset + MAX_CONTEXT).min(line.end).max(start);

        let text = self.index.text();
        let part = text.floor_char_boundary(start)..text.ceil_char_boundary(end);
        masked_part(text, overlapping(self.hidden, Span::from(part.clone())), part)
    }
}

/// The 128-bit FNV-1a hash, which is the same in every build and on every machine.
struct Fnv128(u128);

impl Default for Fnv128 {
    fn default() -> Self {
        Self(Self::OFFSET_BASIS)
    }
}

impl Fnv128 {
    const OFFSET_BASIS: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    const PRIME: u128 = 0x0100_0000_0000_0000_0000_013b;

    /// Adds `part` and a separator, which is a byte that does not occur in UTF-8.
    fn write(&mut self, part: &str) {
        for byte in part.bytes().chain([0xff]) {
            self.0 = (self.0 ^ u128::from(byte)).wrapping_mul(Self::PRIME);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the fingerprints of diagnostics of `lint` at each `needle` in `text`.
    fn fingerprints(text: &str, lint: &'static str, needle: &str) -> Vec<String> {
        let index = LineIndex::new(text);
        let mut fingerprinter = Fingerprinter::new(&index, &[]);
        text.match_indices(needle)
            .map(|(offset, _)| Diagnostic::new(lint, Span::new(offset, offset + 1), "x"))
            .map(|diagnostic| fingerprinter.fingerprint("a.hcl", &diagnostic))
            .collect()
    }

    #[test]
    fn fingerprint_is_the_same_in_every_release() {
        // FNV-1a of "a.hcl", "one", "", "a", "=", "x" and "0", each followed by the byte 0xff.
        assert_eq!(fingerprints("a = x\n", "one", "x"), ["6c3350686677d728593f6f192f86d070"]);
    }

    #[test]
    fn fingerprint_does_not_depend_on_position_or_layout() {
        let before = fingerprints("a = x\n", "one", "x");
        assert_eq!(before, fingerprints("# more\n\n  a   =  x\r\n", "one", "x"));
        assert_ne!(before, fingerprints("b = x\n", "one", "x"));
        assert_ne!(before, fingerprints("a = x\n", "two", "x"));
        assert_eq!(before[0].len(), 32);
    }

    #[test]
    fn repeated_lines_have_different_fingerprints() {
        let repeated = fingerprints("a = x\na = x\nb = [x, x]\n", "one", "x");
        let mut distinct = repeated.clone();
        distinct.sort();
        distinct.dedup();
        assert_eq!(distinct.len(), 4);
        assert_eq!(repeated[0], fingerprints("a = x\n", "one", "x")[0]);
    }

    #[test]
    fn fingerprint_does_not_depend_on_sensitive_values() {
        let fingerprint = |text: &str, hidden: &[Span]| {
            let index = LineIndex::new(text);
            let diagnostic = Diagnostic::new("one", Span::new(0, 1), "x");
            Fingerprinter::new(&index, hidden).fingerprint("", &diagnostic)
        };
        let short = "a = secret\n";
        let long = "a = other secret\n";
        assert_ne!(fingerprint(short, &[]), fingerprint(long, &[]));
        assert_eq!(fingerprint(short, &[Span::new(4, 10)]), fingerprint(long, &[Span::new(4, 16)]));
        let lines = "a = <<E\nsecret\nE\n";
        assert_eq!(
            fingerprint("a = 1\n", &[Span::new(4, 5)]),
            fingerprint(lines, &[Span::new(4, 16)])
        );
    }

    #[test]
    fn fingerprint_uses_only_a_part_of_long_lines() {
        let long = format!("{}{}x{}", "y".repeat(9_000), "é".repeat(300), "漢".repeat(900));
        let other = format!("z{long}");
        assert_eq!(fingerprints(&long, "one", "x"), fingerprints(&other, "one", "x"));
        assert_eq!(fingerprints("", "one", "x").len(), 0);
        let index = LineIndex::new("\u{feff}");
        let diagnostic = Diagnostic::new("one", Span::new(0, 3), "x");
        assert_eq!(Fingerprinter::new(&index, &[]).fingerprint("", &diagnostic).len(), 32);
    }
}
