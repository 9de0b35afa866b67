//! Applies edits as an editor does.

use rf_lint::edit::Edit;
use std::ops::Range;

/// Returns `text` with each range replaced, or `None` if the ranges overlap or do not fit.
pub(crate) fn replace_ranges(text: &str, mut edits: Vec<(Range<usize>, &str)>) -> Option<String> {
    edits.sort_by_key(|(range, _)| (range.start, range.end));

    let (mut result, mut end) = (String::new(), 0);
    for (range, replacement) in edits {
        result.extend([text.get(end..range.start)?, replacement]);
        end = range.end;
    }
    Some(result + text.get(end..)?)
}

/// Returns `text` after the `edits` of a fix.
pub(crate) fn apply(text: &str, edits: &[Edit]) -> Option<String> {
    replace_ranges(text, edits.iter().map(|edit| (edit.span.range(), &*edit.text)).collect())
}
