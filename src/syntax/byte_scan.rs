//! Finds the end of runs of similar bytes, eight bytes at a time.
//!
//! Each `mark_*` function takes a word of eight bytes, and sets the high bit of every byte that
//! passes its test. The lowest mark is the end of the run. The last bytes of a text, fewer than
//! eight, are tested one by one.

use std::ops::Range;

/// The lowest bit of each byte. Multiplying a byte with this constant repeats the byte eight times.
const LOW_BITS: u64 = 0x0101_0101_0101_0101;

/// The highest bit of each byte.
const HIGH_BITS: u64 = 0x8080_8080_8080_8080;

/// Returns the end of the ASCII letters, digits, `_` and `-` at `start`.
#[inline]
pub(super) fn ascii_identifier_end(bytes: &[u8], start: usize) -> usize {
    find_marked(bytes, start, |word| !mark_identifier_bytes(word) & HIGH_BITS)
}

/// Returns the end of the spaces at `start`.
#[inline]
pub(super) fn spaces_end(bytes: &[u8], start: usize) -> usize {
    find_marked(bytes, start, |word| mark_unequal(word, b' '))
}

/// Returns the end of the plain text at `start` in a quoted template. The byte there may still be
/// text, such as a `$` without `{`.
#[inline]
pub(super) fn quoted_text_end(bytes: &[u8], start: usize) -> usize {
    find_marked(bytes, start, mark_ends_of_quoted_text)
}

/// Checks whether this range of `bytes` contains a `\`, `\n` or `\r`.
#[inline]
pub(super) fn has_escape_or_line_break(bytes: &[u8], range: Range<usize>) -> bool {
    // The bytes after the range fill the last word.
    let end = bytes.len().min(range.start + range.len().next_multiple_of(8));
    find_marked(&bytes[..end], range.start, mark_escapes_and_line_breaks) < range.end
}

/// Returns the offset of the first byte from `offset` on that `mark` marks, or the end of `bytes`.
/// Only the lowest mark in a word has to be right.
#[inline]
fn find_marked(bytes: &[u8], mut offset: usize, mark: impl Fn(u64) -> u64) -> usize {
    while let Some(word) = word_at(bytes, offset) {
        let marks = mark(word);
        if marks != 0 {
            return offset + (marks.trailing_zeros() / 8) as usize;
        }
        offset += 8;
    }

    while let Some(&byte) = bytes.get(offset) {
        // The mark of the lowest byte of a word is never wrong.
        if mark(u64::from(byte)) & 0x80 != 0 {
            break;
        }
        offset += 1;
    }
    offset
}

/// Returns the eight bytes at `offset`, with the first byte as the lowest.
#[inline]
fn word_at(bytes: &[u8], offset: usize) -> Option<u64> {
    let chunk = bytes.get(offset..)?.first_chunk()?;
    Some(u64::from_le_bytes(*chunk))
}

/// Marks the bytes that can continue an ASCII identifier: letters, digits, `_` and `-`.
const fn mark_identifier_bytes(word: u64) -> u64 {
    let ascii = word & !HIGH_BITS;
    // Upper and lower case letters differ in this bit. It does not turn any other byte into a
    // letter.
    let lower_case = ascii | (LOW_BITS * 0x20);

    let letters = mark_range(lower_case, b'a', b'z');
    let digits = mark_range(ascii, b'0', b'9');
    let signs = mark_range(ascii, b'_', b'_') | mark_range(ascii, b'-', b'-');

    // A byte whose high bit was set is not ASCII.
    (letters | digits | signs) & !word
}

/// Marks the bytes that may end plain text in quotes: `"`, `\`, `$`, `%` and line feeds. Marks
/// above the lowest one may be wrong.
const fn mark_ends_of_quoted_text(word: u64) -> u64 {
    mark_equal(word, b'"')
        | mark_equal(word, b'\\')
        | mark_equal(word, b'$')
        | mark_equal(word, b'%')
        | mark_equal(word, b'\n')
}

/// Marks `\`, `\n` and `\r`. Marks above the lowest one may be wrong.
const fn mark_escapes_and_line_breaks(word: u64) -> u64 {
    mark_equal(word, b'\\') | mark_equal(word, b'\n') | mark_equal(word, b'\r')
}

/// Marks the bytes from `first` to `last` in a word whose bytes are all below 0x80.
const fn mark_range(word: u64, first: u8, last: u8) -> u64 {
    let at_least_first = word + LOW_BITS * (0x80 - first) as u64;
    let above_last = word + LOW_BITS * (0x7f - last) as u64;
    at_least_first & !above_last & HIGH_BITS
}

/// Marks the bytes that equal `byte`. Marks above the lowest one may be wrong.
const fn mark_equal(word: u64, byte: u8) -> u64 {
    let difference = word ^ (LOW_BITS * byte as u64);
    difference.wrapping_sub(LOW_BITS) & !difference & HIGH_BITS
}

/// Marks the bytes that differ from `byte`.
#[inline]
const fn mark_unequal(word: u64, byte: u8) -> u64 {
    let difference = word ^ (LOW_BITS * byte as u64);
    // Adding 0x7f carries into the high bit if any of the seven lower bits is set.
    let carries = (difference & !HIGH_BITS) + !HIGH_BITS;
    (carries | difference) & HIGH_BITS
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Tests each byte at each position of a word, and after the last full word.
    fn assert_finds_end(scan: fn(&[u8], usize) -> usize, filler: u8, is_in_run: fn(u8) -> bool) {
        for byte in 0..=u8::MAX {
            for position in 0..20 {
                let mut bytes = [filler; 20];
                bytes[position] = byte;
                // A second byte of the same kind must not be found instead of the first.
                bytes[19] = if position < 19 { byte.wrapping_add(1) } else { byte };

                let expected = bytes.iter().take_while(|byte| is_in_run(**byte)).count();
                assert_eq!(scan(&bytes, 0), expected, "byte {byte:#x} at {position}");
            }
        }
    }

    #[test]
    fn matches_a_scan_of_each_byte() {
        assert_finds_end(ascii_identifier_end, b'k', |byte| {
            byte.is_ascii_alphanumeric() || b"_-".contains(&byte)
        });
        assert_finds_end(spaces_end, b' ', |byte| byte == b' ');
        assert_finds_end(quoted_text_end, b'k', |byte| !b"\"\\$%\n".contains(&byte));
        assert_finds_end(
            |bytes, start| find_marked(bytes, start, mark_escapes_and_line_breaks),
            b'k',
            |byte| !b"\\\n\r".contains(&byte),
        );
    }
}
