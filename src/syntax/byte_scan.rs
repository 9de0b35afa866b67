//! Finds the end of runs of similar bytes, eight bytes at a time.
//!
//! Each test takes a word of eight bytes and sets the high bit of every byte that passes. The
//! lowest of these is the end of the run. The last bytes of a text, fewer than eight, are tested
//! one by one.

const LOW: u64 = 0x0101_0101_0101_0101;
const HIGH: u64 = 0x8080_8080_8080_8080;

/// Returns the eight bytes that start at `at`. The first one is the lowest.
#[inline]
fn word(bytes: &[u8], at: usize) -> Option<u64> {
    bytes.get(at..)?.first_chunk().map(|chunk| u64::from_le_bytes(*chunk))
}

/// Marks the bytes from `from` to `to` in a word whose bytes are all below 0x80.
const fn within(word: u64, from: u8, to: u8) -> u64 {
    let at_least = word + LOW * (0x80 - from) as u64;
    let above = word + LOW * (0x7f - to) as u64;
    at_least & !above & HIGH
}

/// Marks the bytes that equal `byte`. Marks above the lowest one may be wrong.
const fn equal(word: u64, byte: u8) -> u64 {
    let difference = word ^ (LOW * byte as u64);
    difference.wrapping_sub(LOW) & !difference & HIGH
}

/// Marks the bytes that can continue an ASCII identifier: letters, digits, `_` and `-`.
const fn in_identifier(word: u64) -> u64 {
    let ascii = word & !HIGH;
    // Upper and lower case letters differ in this bit. It does not turn any other byte into a
    // letter.
    let lower = ascii | (LOW * 0x20);
    let letters = within(lower, b'a', b'z');
    let digits = within(ascii, b'0', b'9');
    let signs = within(ascii, b'_', b'_') | within(ascii, b'-', b'-');
    (letters | digits | signs) & !word
}

/// Marks the bytes that may end plain text in quotes: `"`, `\`, `$`, `%` and line feeds. Marks
/// above the lowest one may be wrong.
const fn stops_quoted(word: u64) -> u64 {
    equal(word, b'"')
        | equal(word, b'\\')
        | equal(word, b'$')
        | equal(word, b'%')
        | equal(word, b'\n')
}

/// Marks the bytes that require a check of plain text in quotes: `\`, and line breaks, which are
/// not allowed there. Marks above the lowest one may be wrong.
const fn needs_look(word: u64) -> u64 {
    equal(word, b'\\') | equal(word, b'\n') | equal(word, b'\r')
}

/// Returns the position of the first byte marked by `marks`, starting at `at`, or the end. The
/// lowest mark in a word must be right.
#[inline]
fn first_marked(bytes: &[u8], mut at: usize, marks: impl Fn(u64) -> u64) -> usize {
    while let Some(word) = word(bytes, at) {
        let marked = marks(word);
        if marked != 0 {
            return at + (marked.trailing_zeros() / 8) as usize;
        }
        at += 8;
    }

    while let Some(&byte) = bytes.get(at) {
        // The mark of the lowest byte of a word is never wrong.
        if marks(u64::from(byte)) & 0x80 != 0 {
            break;
        }
        at += 1;
    }
    at
}

/// Returns the end of the bytes of an ASCII identifier that continue at `at`.
#[inline]
pub(crate) fn identifier_bytes(bytes: &[u8], at: usize) -> usize {
    first_marked(bytes, at, |word| !in_identifier(word) & HIGH)
}

/// Returns the end of the spaces that start at `at`.
#[inline]
pub(crate) fn spaces(bytes: &[u8], at: usize) -> usize {
    first_marked(bytes, at, |word| {
        let difference = word ^ (LOW * u64::from(b' '));
        (((difference & !HIGH) + !HIGH) | difference) & HIGH
    })
}

/// Returns the end of the plain text of a quoted template that starts at `at`. The byte there may
/// still be text, such as a `$` without `{`.
#[inline]
pub(crate) fn quoted_bytes(bytes: &[u8], at: usize) -> usize {
    first_marked(bytes, at, stops_quoted)
}

/// Checks whether this range of `bytes` contains a `\`, `\n` or `\r`.
#[inline]
pub(crate) fn has_escape_or_line_break(bytes: &[u8], range: std::ops::Range<usize>) -> bool {
    // The bytes after the range fill the last word.
    let end = bytes.len().min(range.start + range.len().next_multiple_of(8));
    first_marked(&bytes[..end], range.start, needs_look) < range.end
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Tests each byte at each position of a word, and after the last full word.
    fn agrees(run: fn(&[u8], usize) -> usize, inside: u8, goes_on: fn(u8) -> bool) {
        for byte in 0..=u8::MAX {
            for place in 0..20 {
                let mut bytes = [inside; 20];
                bytes[place] = byte;
                // A second byte of the same kind must not be found instead of the first.
                bytes[19] = if place < 19 { byte.wrapping_add(1) } else { byte };
                let expected = bytes.iter().position(|b| !goes_on(*b)).unwrap_or(bytes.len());
                assert_eq!(run(&bytes, 0), expected, "byte {byte:#x} at {place}");
            }
        }
    }

    #[test]
    fn matches_a_scan_of_each_byte() {
        agrees(identifier_bytes, b'k', |b| b.is_ascii_alphanumeric() || b"_-".contains(&b));
        agrees(spaces, b' ', |b| b == b' ');
        agrees(quoted_bytes, b'k', |b| !b"\"\\$%\n".contains(&b));
        agrees(|bytes, at| first_marked(bytes, at, needs_look), b'k', |b| !b"\\\n\r".contains(&b));
    }
}
