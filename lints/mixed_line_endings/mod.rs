//! `mixed-line-endings`: both `\n` and `\r\n` as line endings in one file.

use crate::analysis::TextPass;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::span::Span;
use memchr::memchr;

declare_lint! {
    name: "mixed-line-endings",
    group: Style,
    summary: "file with both `\\n` and `\\r\\n` line endings",
    languages: [All],
    fix: Safe,
    passes: [TextPass(check)],
}

/// Reports line endings that differ from the first one of `text`, in a single diagnostic.
///
/// Line endings that start in one of the `protected` spans (sorted, not overlapping) are part of a
/// value: they are neither counted nor changed. A `\r` without a `\n` after it is not a line
/// ending.
pub fn check(text: &str, protected: &[Span], out: &mut Vec<Diagnostic>) {
    if memchr(b'\r', text.as_bytes()).is_none() {
        return;
    }
    let mut first = None;
    let mut same = 0_usize;
    let mut different = Vec::new();
    for span in breaks(text, protected) {
        if is_lf(span) == is_lf(*first.get_or_insert(span)) {
            same += 1;
        } else {
            different.push(span);
        }
    }
    let (Some(first), Some(place)) = (first, different.first().copied()) else { return };
    let (kept, kept_name, changed_name) =
        if is_lf(first) { ("\n", "LF", "CRLF") } else { ("\r\n", "CRLF", "LF") };
    let message =
        format!("mixed line endings: {same} {kept_name} and {} {changed_name}", different.len());
    let edits: Vec<Edit> = different.into_iter().map(|span| Edit::replace(span, kept)).collect();
    out.push(
        Diagnostic::new(NAME, place, message)
            .label(format!("first {changed_name}"))
            .fix(Fix::safe(format!("use {kept_name} for all lines"), edits)),
    );
}

/// Checks whether a line ending is `\n`.
fn is_lf(span: Span) -> bool {
    span.len() == 1
}

/// Returns the line endings of `text` that do not start in a protected span. Each one includes all
/// `\r` directly before the `\n`: if some were left, a fix to `\n` would produce `\r\n` again.
fn breaks<'a>(text: &'a str, protected: &'a [Span]) -> impl Iterator<Item = Span> + 'a {
    let bytes = text.as_bytes();
    let mut rest = protected;
    bytes.iter().enumerate().filter(|(_, byte)| **byte == b'\n').filter_map(move |(at, _)| {
        let returns = bytes[..at].iter().rev().take_while(|byte| **byte == b'\r').count();
        let start = at - returns;
        while let [span, others @ ..] = rest
            && span.range().end <= start
        {
            rest = others;
        }
        let inside = rest.first().is_some_and(|span| span.range().contains(&start));
        (!inside).then(|| Span::new(start, at + 1))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;

    fn found(text: &str, protected: &[Span]) -> Option<Diagnostic> {
        let mut out = Vec::new();
        check(text, protected, &mut out);
        assert!(out.len() <= 1);
        out.pop()
    }

    fn fixed(text: &str, protected: &[Span]) -> String {
        let fix = found(text, protected).unwrap().fix.unwrap();
        let fixed = apply(text, &fix.edits).unwrap();
        assert_eq!(found(&fixed, protected_after(text, &fixed, protected)), None);
        fixed
    }

    /// Returns the protected spans if they are still valid, that is, if no text before them has
    /// changed.
    fn protected_after<'a>(text: &str, fixed: &str, protected: &'a [Span]) -> &'a [Span] {
        let kept =
            protected.iter().all(|s| text.get(..s.range().end) == fixed.get(..s.range().end));
        if kept { protected } else { &[] }
    }

    #[test]
    fn first_line_ending_is_kept() {
        assert_eq!(fixed("a\r\nb\nc\nd", &[]), "a\r\nb\r\nc\r\nd");
        assert_eq!(fixed("\nb\r\nc\r\n", &[]), "\nb\nc\n");
        assert_eq!(fixed("\nb\r\r\nc\r\n", &[]), "\nb\nc\n");
        assert_eq!(fixed("a\r\r\nb\n", &[]), "a\r\r\nb\r\n");
    }

    #[test]
    fn message_contains_counts_and_position() {
        let diagnostic = found("a\nb\r\nc\r\nd\n", &[]).unwrap();
        assert_eq!(diagnostic.span, Span::new(3, 5));
        assert_eq!(diagnostic.message, "mixed line endings: 2 LF and 2 CRLF");
    }

    #[test]
    fn uniform_line_endings_are_not_reported() {
        for text in ["", "a", "a\n", "a\r\nb\r\n", "a\rb\n", "a\r\r\nb\r\n"] {
            assert_eq!(found(text, &[]), None, "{text:?}");
        }
    }

    #[test]
    fn line_endings_in_heredocs_are_ignored() {
        // The text of a heredoc is a value, so its line endings are not changed.
        let text = "a\nb = <<E\nx\r\ny\nE\nc\r\n";
        let value = Span::new(10, 15);
        assert_eq!(fixed(text, &[value]), "a\nb = <<E\nx\r\ny\nE\nc\n");
        // The only different line endings are in a protected span.
        assert_eq!(found("a = <<E\r\nx\ny\nE\r\n", &[Span::new(9, 13)]), None);
        // The first line ending outside protected spans determines the style.
        assert_eq!(found("<\n>\r\n\r\n", &[Span::new(0, 3)]), None);
    }
}
