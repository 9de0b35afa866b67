//! Byte ranges of a source text.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::ops::Range;

/// A half-open range of byte offsets in a text, starting at 0.
///
/// Offsets are `u32`: no source is larger than 1 GiB.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Span {
    /// Offset of the first byte.
    pub start: u32,
    /// Offset after the last byte.
    pub end: u32,
}

impl Span {
    /// Creates the span from byte `start` up to byte `end`, which must both fit in 32 bits.
    pub(crate) const fn new(start: usize, end: usize) -> Self {
        Self { start: start as u32, end: end as u32 }
    }

    /// Creates the empty span at byte `offset`.
    pub(crate) const fn at(offset: usize) -> Self {
        Self::new(offset, offset)
    }

    /// Returns the span as a range that can index a `str`.
    pub const fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// Converts a span in a part of a text, which begins at byte `start`, to a span in the whole
    /// text.
    #[must_use]
    pub(crate) const fn shifted(self, start: u32) -> Self {
        Self { start: self.start + start, end: self.end + start }
    }

    /// Returns the length in bytes.
    pub(crate) const fn len(self) -> usize {
        (self.end - self.start) as usize
    }

    /// Checks whether the span is empty.
    pub(crate) const fn is_empty(self) -> bool {
        self.start == self.end
    }

    /// Returns the smallest span that covers both.
    #[must_use]
    #[inline]
    pub(crate) fn to(self, other: Self) -> Self {
        Self { start: self.start.min(other.start), end: self.end.max(other.end) }
    }

    /// Checks whether a cursor at `offset` is in the span or at its end.
    pub(crate) fn reaches(self, offset: usize) -> bool {
        self.covers(Self::at(offset))
    }

    /// Checks whether the byte at `offset` is in the span.
    pub(crate) fn contains(self, offset: usize) -> bool {
        self.range().contains(&offset)
    }

    /// Checks whether all of `other` is in the span.
    pub(crate) fn covers(self, other: Self) -> bool {
        self.start <= other.start && other.end <= self.end
    }

    /// Checks whether the spans have a byte in common.
    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.start < other.end && other.start < self.end
    }

    /// Checks whether two spans overlap or are adjacent.
    pub(crate) fn touches(self, other: Self) -> bool {
        self.start <= other.end && other.start <= self.end
    }
}

impl From<Range<usize>> for Span {
    fn from(range: Range<usize>) -> Self {
        Self::new(range.start, range.end)
    }
}

/// Sorts spans, and joins the spans that overlap.
pub(crate) fn merged(mut spans: Vec<Span>) -> Vec<Span> {
    spans.sort_unstable();
    spans.dedup_by(|next, previous| {
        let overlaps = next.start < previous.end;
        if overlaps {
            previous.end = previous.end.max(next.end);
        }
        overlaps
    });
    spans
}

/// Returns the `spans` that overlap `span`, or contain it if it is empty. They must be [`merged`].
pub(crate) fn overlapping(spans: &[Span], span: Span) -> &[Span] {
    let first = spans.partition_point(|other| other.end <= span.start);
    let end = spans.partition_point(|other| other.start < span.end.max(span.start + 1));
    &spans[first..end.max(first)]
}

/// Set of spans that can be searched for a span that encloses another span. Two spans of the set are
/// either disjoint or nested.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Areas(Vec<Span>);

impl Areas {
    /// Creates the set of these spans.
    pub(crate) fn of(mut spans: Vec<Span>) -> Self {
        // Only the outermost spans are kept. In this order, each comes before the spans that it encloses.
        spans.sort_by_key(|span| (span.start, Reverse(span.end)));
        spans.dedup_by(|span, outer| span.end <= outer.end);
        Self(spans)
    }

    /// Returns the outermost span of the set that encloses `span`.
    pub(crate) fn around(&self, span: Span) -> Option<Span> {
        let first_after = self.0.partition_point(|area| area.start <= span.start);
        let area = *self.0[..first_after].last()?;
        if span.end <= area.end { Some(area) } else { None }
    }
}

/// A name in a source text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Name<'t> {
    /// The name.
    pub(crate) text: Cow<'t, str>,
    /// Its span.
    pub(crate) span: Span,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_surrounding_area() {
        let span = |start, end| Span { start, end };
        let areas = Areas::of(vec![span(20, 30), span(2, 9), span(3, 5), span(2, 4)]);
        for (inner, around) in [
            (span(2, 9), Some(span(2, 9))),
            (span(4, 8), Some(span(2, 9))),
            (span(9, 9), Some(span(2, 9))),
            (span(9, 10), None),
            (span(8, 10), None),
            (span(0, 1), None),
            (span(30, 30), Some(span(20, 30))),
            (span(19, 25), None),
        ] {
            assert_eq!(areas.around(inner), around, "{inner:?}");
        }
        assert_eq!(Areas::of(Vec::new()).around(span(0, 0)), None);
    }
}
