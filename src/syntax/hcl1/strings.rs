//! Finds strings and heredocs the way HCL 1 does.
//!
//! HCL 1 has no templates, so the lexer of HCL 2 can lose its way in them. It takes this `#` for a comment:
//!
//! ```hcl
//! args = ["sh", "-c", "echo ${PATH#/}"]
//! ```

use std::ops::Range;

/// Returns `text` with underscores for the characters in strings and heredocs that are only special in HCL 2. Returns
/// `None` if HCL 1 rejects one of the strings.
pub(super) fn with_plain_strings(text: &str) -> Option<String> {
    let mut plain = text.as_bytes().to_vec();
    let mut offset = 0;

    while offset < text.len() {
        offset = match &text.as_bytes()[offset..] {
            [b'#', ..] | [b'/', b'/', ..] => {
                text[offset..].find('\n').map_or(text.len(), |length| offset + length)
            }
            [b'/', b'*', ..] => offset + text[offset + 2..].find("*/")? + "/**/".len(),
            [b'"', ..] => {
                let content = string_content(text.as_bytes(), offset + 1)?;
                blank_out(&mut plain[content.clone()], b"$%\"\\\r\n");
                content.end + 1
            }
            [b'<', b'<', ..] => {
                let content = heredoc_content(text, offset)?;
                blank_out(&mut plain[content.clone()], b"$%\"\\");
                content.end
            }
            _ => offset + 1,
        };
    }
    String::from_utf8(plain).ok()
}

fn blank_out(content: &mut [u8], special: &[u8]) {
    for byte in content.iter_mut().filter(|byte| special.contains(byte)) {
        *byte = b'_';
    }
}

/// Returns the range from `start` to the closing quote. Inside `${…}`, neither a quote nor a newline ends the string.
fn string_content(text: &[u8], start: usize) -> Option<Range<usize>> {
    let mut open_braces = 0_usize;
    let mut offset = start;
    loop {
        match &text[offset..] {
            [] | [b'\0', ..] => return None,
            [b'\n', ..] if open_braces == 0 => return None,
            [b'"', ..] if open_braces == 0 => return Some(start..offset),
            [b'\\', escape @ ..] => offset += escape_length(escape)?,
            [b'$', b'{', ..] if open_braces == 0 => {
                open_braces = 1;
                offset += 1;
            }
            [b'{', ..] if open_braces > 0 => open_braces += 1,
            [b'}', ..] if open_braces > 0 => open_braces -= 1,
            _ => {}
        }
        offset += 1;
    }
}

/// Returns the length of the escape that follows a backslash, if it's valid. HCL 1 has Go's escapes.
fn escape_length(escape: &[u8]) -> Option<usize> {
    let (length, radix) = match escape.first()? {
        b'a' | b'b' | b'f' | b'n' | b'r' | b't' | b'v' | b'\\' | b'"' => return Some(1),
        b'0'..=b'7' => (3, 8),
        b'x' => (3, 16),
        b'u' => (5, 16),
        b'U' => (9, 16),
        _ => return None,
    };
    let digits = escape.get(1..length)?;
    digits.iter().all(|&digit| char::from(digit).is_digit(radix)).then_some(length)
}

/// Returns the lines between the markers of the heredoc whose `<<` is at `start`.
fn heredoc_content(text: &str, start: usize) -> Option<Range<usize>> {
    let mut lines = text[start..].split_inclusive('\n');
    let opening = lines.next()?;
    let marker = opening.trim_start_matches(['<', '-']).trim_end();

    let content_start = start + opening.len();
    let mut end = content_start;
    for line in lines {
        if line.trim() == marker {
            return Some(content_start..end);
        }
        end += line.len();
    }
    None
}
