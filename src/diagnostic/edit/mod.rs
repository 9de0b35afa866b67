//! Changes to a text as byte-range edits, and how they are applied. A [`Fix`] consists of such edits.

mod fix;

pub use fix::{Fix, Safety};
pub(crate) use fix::{FixPurpose, OtherFileEdits, ProviderRelease};

use crate::span::Span;

/// The replacement of one span of a text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Edit {
    /// The span to replace; empty for an insertion.
    pub span: Span,
    /// The new text.
    pub text: String,
}

impl Edit {
    /// Creates an edit that replaces `span` with `text`.
    pub(crate) fn replace(span: Span, text: impl Into<String>) -> Self {
        Self { span, text: text.into() }
    }

    /// Creates an edit that inserts `text` before the byte at `offset`.
    pub(crate) fn insert(offset: usize, text: impl Into<String>) -> Self {
        Self::replace(Span::at(offset), text)
    }

    /// Creates the edits that insert texts before and after `span`.
    pub(crate) fn around(
        span: Span,
        before: impl Into<String>,
        after: impl Into<String>,
    ) -> [Self; 2] {
        [Self::insert(span.start as usize, before), Self::insert(span.end as usize, after)]
    }

    /// Creates an edit that deletes `span`.
    pub(crate) fn delete(span: Span) -> Self {
        Self::replace(span, "")
    }
}

/// Applies `edits` to `text`. Returns `None` if two of them overlap or one is out of bounds.
///
/// Edits can be in any order. Insertions at the same offset keep their order, and an insertion at
/// the start of a replaced span comes before the replacement.
pub(crate) fn apply(text: &str, edits: &[Edit]) -> Option<String> {
    apply_from(text, 0, edits.iter().collect())
}

/// Like [`apply`], for the `code` that a file has at `span`. The `edits` are those of the whole file, and any outside
/// the span are dropped.
pub(crate) fn apply_within(code: &str, span: Span, edits: &[Edit]) -> Option<String> {
    apply_from(code, span.start, edits.iter().filter(|edit| span.covers(edit.span)).collect())
}

/// Applies `edits` to a `text` that has the offset `start` in their file.
fn apply_from(text: &str, start: u32, mut edits: Vec<&Edit>) -> Option<String> {
    edits.sort_by_key(|edit| edit.span);

    let mut output = String::with_capacity(text.len());
    let mut last_end = 0;
    for edit in edits {
        output.push_str(text.get(last_end..(edit.span.start - start) as usize)?);
        output.push_str(&edit.text);
        last_end = (edit.span.end - start) as usize;
    }

    output.push_str(text.get(last_end..)?);
    Some(output)
}

/// Checks whether edits can be [applied](apply) together.
pub(crate) fn are_disjoint(edits: &[Edit]) -> bool {
    let mut spans: Vec<Span> = edits.iter().map(|edit| edit.span).collect();
    spans.sort_unstable();
    spans.array_windows().all(|[span, next]| span.end <= next.start)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_are_applied_in_order() {
        let edits = [
            Edit::replace(Span::new(4, 5), "two"),
            Edit::insert(0, "# "),
            Edit::insert(0, "x "),
            Edit::delete(Span::new(5, 6)),
        ];
        assert_eq!(apply("a = 1;", &edits).unwrap(), "# x a = two");
    }

    #[test]
    fn a_part_only_gets_the_edits_inside_it() {
        let edits = [Edit::insert(0, "# "), Edit::replace(Span::new(5, 6), "two")];
        assert_eq!(apply_within("[1]", Span::new(4, 7), &edits).unwrap(), "[two]");
    }

    #[test]
    fn overlapping_edits_are_rejected() {
        let edits = [Edit::delete(Span::new(0, 3)), Edit::delete(Span::new(2, 4))];
        assert_eq!(apply("a = 1", &edits), None);
    }

    #[test]
    fn edits_outside_character_boundaries_are_rejected() {
        assert_eq!(apply("a", &[Edit::insert(2, "x")]), None);
        assert_eq!(apply("é", &[Edit::insert(1, "x")]), None);
    }
}
