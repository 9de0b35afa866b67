//! `mixed-line-endings`: both `\n` and `\r\n` as line endings in one file.
//!
//! ```text
//! name = "web"\n
//! port = 80\r\n
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::interface::TextPass;
use crate::lint::declare_lint;
use crate::source::text::LineEnding;
use crate::span::Span;
use memchr::{memchr, memchr_iter};

declare_lint! {
    name: "mixed-line-endings",
    group: Style,
    summary: "file that mixes LF and CRLF line endings",
    languages: [All],
    fix: Safe,
    passes: [TextPass(check)],
}

/// Reports line endings that differ from the first one of `text`, in a single diagnostic.
///
/// Line endings that start in one of the `protected` spans (sorted, not overlapping) are part of a
/// value: they are neither counted nor changed. A `\r` without a `\n` after it is not a line
/// ending.
pub(crate) fn check(text: &str, protected: &[Span], out: &mut Vec<Diagnostic>) {
    // Fast path: without any `\r`, all line endings are `\n`.
    if memchr(b'\r', text.as_bytes()).is_none() {
        return;
    }

    let mut endings = line_ending_spans(text).filter(|&ending| !starts_in(ending, protected));
    let Some(kept_style) = endings.next().map(style_of) else { return };

    let mut kept_count = 1_usize;
    let mut different = Vec::new();
    for ending in endings {
        if style_of(ending) == kept_style {
            kept_count += 1;
        } else {
            different.push(ending);
        }
    }
    let Some(&first_different) = different.first() else { return };

    let kept_name = name_of(kept_style);
    let changed_name = name_of(style_of(first_different));
    let changed_count = different.len();
    let message =
        format!("mixed line endings: {kept_count} {kept_name} and {changed_count} {changed_name}");

    let edits: Vec<Edit> =
        different.into_iter().map(|ending| Edit::replace(ending, kept_style.as_str())).collect();
    out.push(
        Diagnostic::new(NAME, first_different, message)
            .label(format!("first {changed_name}"))
            .fix(Fix::safe(format!("use {kept_name} for all lines"), edits)),
    );
}

/// Returns the spans of the line endings in `text`. A span includes every `\r` directly before the `\n`: if one were
/// left, a fix to `\n` would produce `\r\n` again.
fn line_ending_spans(text: &str) -> impl Iterator<Item = Span> {
    memchr_iter(b'\n', text.as_bytes()).map(|line_feed| {
        let start = text[..line_feed].trim_end_matches('\r').len();
        Span::new(start, line_feed + 1)
    })
}

/// Checks whether a line ending starts in one of the sorted `spans`.
fn starts_in(ending: Span, spans: &[Span]) -> bool {
    let next = spans.partition_point(|span| span.end <= ending.start);
    spans.get(next).is_some_and(|span| span.start <= ending.start)
}

fn style_of(ending: Span) -> LineEnding {
    if ending.len() == 1 { LineEnding::Lf } else { LineEnding::CrLf }
}

fn name_of(style: LineEnding) -> &'static str {
    match style {
        LineEnding::Lf => "LF",
        LineEnding::CrLf => "CRLF",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;

    fn diagnose(text: &str, protected: &[Span]) -> Option<Diagnostic> {
        let mut out = Vec::new();
        check(text, protected, &mut out);
        assert!(out.len() <= 1);
        out.pop()
    }

    fn fixed(text: &str, protected: &[Span]) -> String {
        let fix = diagnose(text, protected).unwrap().fix.unwrap();
        let fixed = apply(text, &fix.edits).unwrap();
        assert_eq!(diagnose(&fixed, protected_after(text, &fixed, protected)), None);
        fixed
    }

    /// Returns the protected spans if they are still valid, that is, if no text before them has
    /// changed.
    fn protected_after<'a>(text: &str, fixed: &str, protected: &'a [Span]) -> &'a [Span] {
        let is_unchanged_up_to = |end: usize| text.get(..end) == fixed.get(..end);
        if protected.iter().all(|span| is_unchanged_up_to(span.range().end)) {
            protected
        } else {
            &[]
        }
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
        let diagnostic = diagnose("a\nb\r\nc\r\nd\n", &[]).unwrap();
        assert_eq!(diagnostic.span, Span::new(3, 5));
        assert_eq!(diagnostic.message, "mixed line endings: 2 LF and 2 CRLF");
    }

    #[test]
    fn uniform_line_endings_are_not_reported() {
        for text in ["", "a", "a\n", "a\r\nb\r\n", "a\rb\n", "a\r\r\nb\r\n"] {
            assert_eq!(diagnose(text, &[]), None, "{text:?}");
        }
    }

    #[test]
    fn line_endings_in_heredocs_are_ignored() {
        // The text of a heredoc is a value, so its line endings are not changed.
        let text = "a\nb = <<E\nx\r\ny\nE\nc\r\n";
        let value = Span::new(10, 15);
        assert_eq!(fixed(text, &[value]), "a\nb = <<E\nx\r\ny\nE\nc\n");
        // The only different line endings are in a protected span.
        assert_eq!(diagnose("a = <<E\r\nx\ny\nE\r\n", &[Span::new(9, 13)]), None);
        // The first line ending outside protected spans determines the style.
        assert_eq!(diagnose("<\n>\r\n\r\n", &[Span::new(0, 3)]), None);
    }
}
