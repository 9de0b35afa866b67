//! Hiding sensitive values in texts.

use crate::diagnostic::HIDDEN;
use crate::span::Span;
use std::borrow::Cow;
use std::ops::Range;

/// Returns `text` with each of the `sensitive` values, which are in order, replaced by a
/// placeholder. Line breaks are preserved, so that line numbers do not change.
pub(crate) fn masked<'t>(text: &'t str, sensitive: &[Span]) -> Cow<'t, str> {
    masked_part(text, sensitive, 0..text.len())
}

/// Returns the `part` of `text`, with sensitive values replaced as in [`masked`].
pub(super) fn masked_part<'t>(text: &'t str, hidden: &[Span], part: Range<usize>) -> Cow<'t, str> {
    let is_in_part = |span: &&Span| span.range().start < part.end && span.range().end > part.start;
    let mut spans = hidden.iter().filter(is_in_part).peekable();
    if spans.peek().is_none() {
        return Cow::Borrowed(text.get(part).unwrap_or_default());
    }

    let mut out = String::with_capacity(part.len());
    let mut written_end = part.start;
    for span in spans {
        let start = span.range().start.max(part.start);
        let end = span.range().end.min(part.end);

        // Values can be nested or begin at the same position, so a part of this value may be hidden already.
        let remaining = text.get(start.max(written_end)..end).unwrap_or_default();
        if remaining.is_empty() {
            continue;
        }

        if start >= written_end {
            out.push_str(text.get(written_end..start).unwrap_or_default());
            out.push_str(HIDDEN);
        }
        out.extend(remaining.matches('\n'));
        written_end = end;
    }

    out.push_str(text.get(written_end..part.end).unwrap_or_default());
    Cow::Owned(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redaction_keeps_line_breaks() {
        let text = "a = \"secret\"\nb = <<E\nx\nE\nc = 1\n";
        let spans = [Span::new(4, 12), Span::new(5, 7), Span::new(17, 24)];
        let out = masked(text, &spans);
        assert_eq!(out, format!("a = {HIDDEN}\nb = {HIDDEN}\n\n\nc = 1\n"));
        assert_eq!(out.lines().count(), text.lines().count());
    }
}
