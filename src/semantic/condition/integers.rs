//! Sets of 64-bit integers, stored as intervals.

use super::expr::Operator;

/// Set of integers.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Integers {
    /// Inclusive bounds of each interval, in ascending order. Adjacent intervals are merged, so
    /// that equal sets have equal representations.
    intervals: Vec<(i64, i64)>,
}

impl Integers {
    /// Returns the integers from `first` to `last`, both included. The set is empty if `first` is
    /// greater than `last`.
    pub(crate) fn interval(first: i64, last: i64) -> Self {
        Self { intervals: if first <= last { vec![(first, last)] } else { Vec::new() } }
    }

    /// Returns the integers `x >= floor` for which `x operator number` is true. The set is empty
    /// for logical operators.
    pub(crate) fn satisfying(operator: Operator, number: i64, floor: i64) -> Self {
        match operator {
            Operator::Equal => Self::interval(number.max(floor), number),
            Operator::NotEqual => {
                let equal = Self::satisfying(Operator::Equal, number, floor);
                Self::interval(floor, i64::MAX).without(&equal)
            }
            Operator::Less if number == i64::MIN => Self::default(),
            Operator::Less => Self::interval(floor, number - 1),
            Operator::LessEqual => Self::interval(floor, number),
            Operator::Greater if number == i64::MAX => Self::default(),
            Operator::Greater => Self::interval((number + 1).max(floor), i64::MAX),
            Operator::GreaterEqual => Self::interval(number.max(floor), i64::MAX),
            Operator::And | Operator::Or => Self::default(),
        }
    }

    /// Checks whether the set is empty.
    pub(crate) fn is_empty(&self) -> bool {
        self.intervals.is_empty()
    }

    /// Returns the least and the greatest integer, unless the set is empty.
    pub(crate) fn bounds(&self) -> Option<(i64, i64)> {
        Some((self.intervals.first()?.0, self.intervals.last()?.1))
    }

    /// Checks whether both sets have an integer in common.
    pub(crate) fn intersects(&self, other: &Self) -> bool {
        !self.intersection(other).is_empty()
    }

    /// Checks whether the set contains `number`.
    #[cfg(test)]
    fn contains(&self, number: i64) -> bool {
        let index = self.intervals.partition_point(|(_, last)| *last < number);
        self.intervals.get(index).is_some_and(|(first, _)| *first <= number)
    }

    /// Returns the intersection of both sets.
    #[must_use]
    pub(crate) fn intersection(&self, other: &Self) -> Self {
        let mut intervals = Vec::new();
        let mut left = self.intervals.iter().peekable();
        let mut right = other.intervals.iter().peekable();

        while let Some(&&(left_first, left_last)) = left.peek()
            && let Some(&&(right_first, right_last)) = right.peek()
        {
            let first = left_first.max(right_first);
            let last = left_last.min(right_last);
            if first <= last {
                intervals.push((first, last));
            }

            // The interval that ends first cannot overlap a later interval of the other set.
            if left_last <= right_last {
                left.next();
            } else {
                right.next();
            }
        }
        Self { intervals }
    }

    /// Returns the union of both sets.
    #[must_use]
    pub(crate) fn union(&self, other: &Self) -> Self {
        let mut sorted = [self.intervals.as_slice(), &other.intervals].concat();
        sorted.sort_unstable();

        let mut intervals: Vec<(i64, i64)> = Vec::with_capacity(sorted.len());
        for (first, last) in sorted {
            match intervals.last_mut() {
                // Adjacent intervals are merged too.
                Some((_, end)) if first <= end.saturating_add(1) => *end = last.max(*end),
                _ => intervals.push((first, last)),
            }
        }
        Self { intervals }
    }

    /// Returns the integers that are in this set but not in `other`.
    #[must_use]
    pub(crate) fn without(&self, other: &Self) -> Self {
        self.intersection(&other.complement())
    }

    /// Returns the integers that are not in this set.
    fn complement(&self) -> Self {
        let mut gaps = Vec::with_capacity(self.intervals.len() + 1);
        let mut gap_start = i64::MIN;

        for &(first, last) in &self.intervals {
            if gap_start < first {
                gaps.push((gap_start, first - 1));
            }
            if last == i64::MAX {
                return Self { intervals: gaps };
            }
            gap_start = last + 1;
        }

        gaps.push((gap_start, i64::MAX));
        Self { intervals: gaps }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const OPERATORS: [Operator; 6] = [
        Operator::Equal,
        Operator::NotEqual,
        Operator::Less,
        Operator::LessEqual,
        Operator::Greater,
        Operator::GreaterEqual,
    ];

    /// Generates small integers, and integers at both ends of the range.
    fn number() -> impl Strategy<Value = i64> {
        prop_oneof![4 => -3..8_i64, 1 => Just(i64::MIN), 1 => Just(i64::MAX), 1 => Just(i64::MAX - 1)]
    }

    fn set() -> impl Strategy<Value = Integers> {
        let interval = (number(), number()).prop_map(|(a, b)| Integers::interval(a, b));
        prop::collection::vec(interval, 0..4)
            .prop_map(|sets| sets.iter().fold(Integers::default(), |union, set| union.union(set)))
    }

    const SAMPLES: [i64; 17] =
        [i64::MIN, i64::MIN + 1, -4, -3, -2, -1, 0, 1, 2, 3, 4, 5, 6, 7, 8, i64::MAX - 1, i64::MAX];

    proptest! {
        #[test]
        fn integer_sets_follow_set_algebra(a in set(), b in set()) {
            for n in SAMPLES {
                let in_a = a.contains(n);
                let in_b = b.contains(n);
                prop_assert_eq!(a.intersection(&b).contains(n), in_a && in_b);
                prop_assert_eq!(a.union(&b).contains(n), in_a || in_b);
                prop_assert_eq!(a.without(&b).contains(n), in_a && !in_b);
            }
            // Equal sets have equal representations.
            prop_assert_eq!(a.union(&b), b.union(&a));
            prop_assert_eq!(a.without(&b).union(&a.intersection(&b)), a.clone());
            prop_assert_eq!(a.without(&a), Integers::default());
        }

        #[test]
        fn comparisons_are_converted_to_sets(
            operator in prop::sample::select(OPERATORS.to_vec()),
            bound in number(),
            floor in prop_oneof![Just(0), Just(i64::MIN)],
        ) {
            let set = Integers::satisfying(operator, bound, floor);
            for n in SAMPLES {
                let is_expected = n >= floor && operator.holds(n.cmp(&bound)).unwrap();
                prop_assert_eq!(set.contains(n), is_expected, "{}", n);
            }
        }
    }
}
