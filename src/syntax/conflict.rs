//! Merge conflicts that Git has left in a text.

use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error;
use crate::span::Span;

/// The part of a text that a line is in.
#[derive(Clone, Copy)]
enum ConflictSide {
    Outside,
    /// After `<<<<<<<`.
    Ours,
    /// After `=======`, and before `>>>>>>>`.
    Theirs,
}

/// Returns the span of the first marker of each complete conflict.
pub(crate) fn find(text: &str) -> Vec<Span> {
    let mut conflicts = Vec::new();
    let mut side = ConflictSide::Outside;
    let mut first_marker = Span::default();
    let mut offset = 0;

    for line in text.split_inclusive('\n') {
        match side {
            ConflictSide::Outside if line.starts_with("<<<<<<<") => {
                first_marker = Span::new(offset, offset + line.trim_end().len());
                side = ConflictSide::Ours;
            }
            ConflictSide::Ours if line.starts_with("=======") => side = ConflictSide::Theirs,
            ConflictSide::Theirs if line.starts_with(">>>>>>>") => {
                conflicts.push(first_marker);
                side = ConflictSide::Outside;
            }
            _ => {}
        }
        offset += line.len();
    }
    conflicts
}

/// Returns one error for each conflict, if the text has any. They replace its other syntax errors.
pub(super) fn errors(text: &str) -> Option<Vec<Diagnostic>> {
    let conflicts = find(text);
    if conflicts.is_empty() {
        return None;
    }
    Some(conflicts.into_iter().map(syntax_error::merge_conflict).collect())
}
