//! Data structures to find spans that enclose or are inside of others. They avoid comparing all
//! pairs: a file can contain a million suppressions and as many diagnostics.

use crate::span::Span;

/// Returns the part of the span of a diagnostic that a suppression has to cover.
pub(super) fn first_byte(span: Span) -> Span {
    Span { start: span.start, end: span.end.min(span.start + 1) }
}

/// Set of spans that can be searched for a span inside of another span.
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
            node += node.isolate_lowest_one();
        }
    }

    /// Checks whether a span of the set is inside of `outer`.
    pub(super) fn any_inside(&self, outer: Span) -> bool {
        let mut node = self.rank(outer.start);
        while node > 0 {
            if self.min_ends[node] <= outer.end {
                return true;
            }
            node -= node.isolate_lowest_one();
        }
        false
    }

    /// Returns the number of possible start offsets that are at least `start`.
    fn rank(&self, start: u32) -> usize {
        self.starts.len() - self.starts.partition_point(|possible| *possible < start)
    }
}

/// Set of spans that can be searched for a span that encloses another span. A span can have an owner, a
/// number by which it can be left out of a search.
pub(super) struct OuterSpans {
    /// The start offsets, in order.
    starts: Vec<u32>,
    /// For each span, the two largest ends among it and the spans before it. The second is needed
    /// if the first is left out.
    largest_ends: Vec<[Option<SpanEnd>; 2]>,
}

/// The end of a span in [`OuterSpans`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SpanEnd {
    offset: u32,
    owner: usize,
}

impl OuterSpans {
    /// Creates the set of `spans`, for searches that leave none out.
    pub(super) fn of(spans: impl IntoIterator<Item = Span>) -> Self {
        Self::with_owners(spans.into_iter().zip(0..).collect())
    }

    /// Creates the set from spans and their owners. Each owner has at most one span.
    pub(super) fn with_owners(mut spans: Vec<(Span, usize)>) -> Self {
        spans.sort_unstable();

        let mut largest_ends = Vec::with_capacity(spans.len());
        let mut largest = None;
        let mut second_largest = None;
        for &(span, owner) in &spans {
            let end = Some(SpanEnd { offset: span.end, owner });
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

    /// Checks whether a span of the set encloses `inner`.
    pub(super) fn any_around(&self, inner: Span) -> bool {
        self.largest_ends_by(inner.start).any(|end| end.offset >= inner.end)
    }

    /// Like [`Self::any_around`], but leaves out the span of `owner`.
    pub(super) fn any_other_around(&self, inner: Span, owner: usize) -> bool {
        self.largest_ends_by(inner.start).any(|end| end.owner != owner && end.offset >= inner.end)
    }

    /// Returns the two largest ends among the spans that start at `offset` or earlier.
    fn largest_ends_by(&self, offset: u32) -> impl Iterator<Item = &SpanEnd> {
        let count = self.starts.partition_point(|start| *start <= offset);
        self.largest_ends[..count].last().into_iter().flatten().flatten()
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

    proptest! {
        #[test]
        fn matches_the_quadratic_algorithm(members in spans(), queries in spans()) {
            let inner = InnerSpans::of(&members);
            let outer = OuterSpans::with_owners(members.iter().copied().zip(0..).collect());

            for query in queries {
                let is_inside = |member: &Span| query.covers(*member);
                prop_assert_eq!(inner.any_inside(query), members.iter().any(is_inside));

                let is_around = |member: &Span| member.covers(query);
                prop_assert_eq!(outer.any_around(query), members.iter().any(is_around));

                for ignored in 0..members.len() {
                    let mut others = members.clone();
                    others.remove(ignored);
                    let expected = others.iter().any(is_around);
                    prop_assert_eq!(outer.any_other_around(query, ignored), expected);
                }
            }
        }
    }
}
