//! Data structures to find spans that enclose or are inside of others. They avoid comparing all
//! pairs: a file can contain a million suppressions and as many diagnostics.

use crate::span::Span;

/// Returns the part of the span of a diagnostic that a suppression has to cover.
pub(super) fn first_byte(span: Span) -> Span {
    Span { start: span.start, end: span.end.min(span.start + 1) }
}

/// Set of spans that can be searched for one inside of another span.
///
/// A span is inside of `outer` if it starts no earlier and ends no later. So it is enough to know
/// the smallest end among the spans that start at `outer.start` or later.
pub(super) struct InnerSpans {
    /// The possible start offsets, in order.
    starts: Vec<u32>,
    /// A Fenwick tree of the smallest end offsets. It is indexed by [`Self::rank`], from 1.
    min_ends: Vec<u32>,
}

impl InnerSpans {
    /// Creates an empty set for spans that begin at these offsets.
    pub(super) fn with_starts(starts: impl Iterator<Item = u32>) -> Self {
        let mut starts: Vec<u32> = starts.collect();
        starts.sort_unstable();
        starts.dedup();

        let min_ends = vec![u32::MAX; starts.len() + 1];
        Self { starts, min_ends }
    }

    /// Creates the set of `spans`.
    pub(super) fn of(spans: &[Span]) -> Self {
        let mut set = Self::with_starts(spans.iter().map(|span| span.start));
        for span in spans {
            set.insert(*span);
        }
        set
    }

    /// Adds a span, which must begin at one of the possible offsets.
    pub(super) fn insert(&mut self, span: Span) {
        let mut node = self.rank(span.start);
        while node > 0 && node < self.min_ends.len() {
            self.min_ends[node] = self.min_ends[node].min(span.end);
            node += lowest_set_bit(node);
        }
    }

    /// Checks whether a span of the set is inside of `outer`.
    pub(super) fn any_inside(&self, outer: Span) -> bool {
        let mut node = self.rank(outer.start);
        while node > 0 {
            if self.min_ends[node] <= outer.end {
                return true;
            }
            node -= lowest_set_bit(node);
        }
        false
    }

    /// Returns the number of possible start offsets that are at least `start`.
    fn rank(&self, start: u32) -> usize {
        self.starts.len() - self.starts.partition_point(|possible| *possible < start)
    }
}

fn lowest_set_bit(number: usize) -> usize {
    number & number.wrapping_neg()
}

/// Set of spans that can be searched for one that encloses another span. Each span has an owner, a
/// number by which it can be left out of a search.
pub(super) struct OuterSpans {
    /// The start offsets, in order.
    starts: Vec<u32>,
    /// For each span, the two largest ends among it and the spans before it. The second is needed
    /// if the first is left out.
    largest_ends: Vec<[Option<End>; 2]>,
}

/// The end of a span in [`OuterSpans`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct End {
    offset: u32,
    owner: usize,
}

impl OuterSpans {
    /// Creates the set from spans and their owners. Each owner has at most one span.
    pub(super) fn of(spans: impl Iterator<Item = (Span, usize)>) -> Self {
        let mut spans: Vec<_> = spans.collect();
        spans.sort_unstable();

        let mut largest_ends = Vec::with_capacity(spans.len());
        let mut largest = None;
        let mut second_largest = None;
        for &(span, owner) in &spans {
            let end = Some(End { offset: span.end, owner });
            if end > largest {
                second_largest = largest;
                largest = end;
            } else if end > second_largest {
                second_largest = end;
            }
            largest_ends.push([largest, second_largest]);
        }

        let starts = spans.into_iter().map(|(span, _)| span.start).collect();
        Self { starts, largest_ends }
    }

    /// Checks whether a span encloses `inner`, apart from that of `ignored_owner`.
    pub(super) fn any_around(&self, inner: Span, ignored_owner: Option<usize>) -> bool {
        let candidates = self.starts.partition_point(|start| *start <= inner.start);
        let Some(ends) = self.largest_ends[..candidates].last() else { return false };

        ends.iter().flatten().any(|end| Some(end.owner) != ignored_owner && end.offset >= inner.end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn spans() -> impl Strategy<Value = Vec<Span>> {
        let span = (0_u32..20, 0_u32..8).prop_map(|(start, len)| Span { start, end: start + len });
        proptest::collection::vec(span, 0..12)
    }

    fn within(inner: Span, outer: Span) -> bool {
        outer.start <= inner.start && inner.end <= outer.end
    }

    proptest! {
        #[test]
        fn matches_the_quadratic_algorithm(places in spans(), asked in spans()) {
            let inside = InnerSpans::of(&places);
            let around = OuterSpans::of(places.iter().enumerate().map(|(at, span)| (*span, at)));
            for span in asked {
                prop_assert_eq!(inside.any_inside(span), places.iter().any(|p| within(*p, span)));
                prop_assert_eq!(around.any_around(span, None), places.iter().any(|p| within(span, *p)));
                for but in 0..places.len() {
                    let mut others = places.clone();
                    others.remove(but);
                    let expected = others.iter().any(|p| within(span, *p));
                    prop_assert_eq!(around.any_around(span, Some(but)), expected);
                }
            }
        }
    }
}
