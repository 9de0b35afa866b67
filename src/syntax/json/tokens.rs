//! Tokens of a JSON text. The parser and the formatter use them.

use super::{MAX_DEPTH, error};
use crate::diagnostic::Diagnostic;
use crate::messages::nesting_too_deep;
use crate::span::Span;
use crate::syntax::lexer::BYTE_ORDER_MARK;
use crate::syntax::{byte_scan, conflict};
use memchr::memchr2;
use serde::de::IgnoredAny;

/// Calls `visit` with the span of each token of `text`. Returns the first error, if there is one: a
/// `syntax-error`, or `nesting-too-deep` if there are more than [`MAX_DEPTH`] open brackets.
pub(crate) fn visit_tokens(text: &str, mut visit: impl FnMut(Span)) -> Result<(), Vec<Diagnostic>> {
    let json = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
    let mark = text.len() - json.len();
    if let Err(error) = serde_json::from_str::<IgnoredAny>(json) {
        return Err(conflict::explain(text, vec![error::diagnostic(text, mark, &error)]));
    }

    let bytes = text.as_bytes();
    let mut start = mark;
    let mut depth = 0;
    while let Some(first) = bytes.get(start) {
        let end = match first {
            b' ' | b'\n' | b'\r' | b'\t' => {
                start = byte_scan::spaces(bytes, start + 1);
                continue;
            }
            b'"' => string_end(bytes, start),
            b'{' | b'[' | b'}' | b']' | b',' | b':' => start + 1,
            _ => {
                let in_scalar = |b: &u8| b.is_ascii_alphanumeric() || b"+-.".contains(b);
                start + bytes[start..].iter().take_while(|b| in_scalar(b)).count()
            }
        };

        let span = Span::new(start, end);
        match first {
            b'{' | b'[' if depth == MAX_DEPTH => {
                return Err(vec![nesting_too_deep::too_deep(span, MAX_DEPTH)]);
            }
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth -= 1,
            _ => {}
        }
        visit(span);
        start = end;
    }
    Ok(())
}

/// Returns the end of the string that starts at `start`.
fn string_end(bytes: &[u8], start: usize) -> usize {
    let mut end = start + 1;
    while let Some(len) = memchr2(b'"', b'\\', &bytes[end..]) {
        end += len + 1;
        if bytes[end - 1] == b'"' {
            return end;
        }
        end += 1;
    }
    bytes.len()
}
