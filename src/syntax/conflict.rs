//! Merge conflicts that Git has left in a text.

use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error;
use crate::span::Span;

/// The starts of the lines before, between and after the two sides of a conflict.
const MARKERS: [&str; 3] = ["<<<<<<<", "=======", ">>>>>>>"];

/// Returns the span of the first marker of each complete conflict.
pub(crate) fn find(text: &str) -> Vec<Span> {
    let mut conflicts = Vec::new();
    let mut first_marker = Span::default();
    let mut expected = 0;
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        if line.starts_with(MARKERS[expected]) {
            if expected == 0 {
                first_marker = Span::new(offset, offset + line.trim_end().len());
            } else if expected == MARKERS.len() - 1 {
                conflicts.push(first_marker);
            }
            expected = (expected + 1) % MARKERS.len();
        }
        offset += line.len();
    }
    conflicts
}

/// Replaces the syntax `errors` of a text that has conflicts with one error for each conflict.
pub(super) fn explain(text: &str, errors: Vec<Diagnostic>) -> Vec<Diagnostic> {
    // In a valid text, the markers are part of a heredoc or a comment.
    let conflicts = if errors.is_empty() { Vec::new() } else { find(text) };
    if conflicts.is_empty() {
        return errors;
    }
    conflicts.into_iter().map(syntax_error::merge_conflict).collect()
}
