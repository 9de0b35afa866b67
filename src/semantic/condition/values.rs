//! Sets of values of evidence: integers, strings and Booleans, stored separately.

use super::Integers;

/// Set of integers, strings and Booleans.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Values<'e> {
    /// Integers in the set.
    pub(crate) integers: Integers,
    /// Strings in the set.
    pub(crate) strings: Strings<'e>,
    /// Booleans in the set.
    pub(crate) booleans: Booleans,
}

/// Finite set of strings, or the complement of one.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Strings<'e> {
    /// Listed strings, sorted and without duplicates.
    listed: Vec<&'e str>,
    /// Whether the set contains all strings except the listed strings.
    is_complement: bool,
}

/// Set of Booleans.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Booleans {
    /// Whether the set contains `true`.
    pub(crate) yes: bool,
    /// Whether the set contains `false`.
    pub(crate) no: bool,
}

impl<'e> Strings<'e> {
    /// Returns the set that contains only `string`.
    pub(crate) fn only(string: &'e str) -> Self {
        Self { listed: vec![string], is_complement: false }
    }

    /// Returns the set of all strings except `string`.
    pub(crate) fn all_but(string: &'e str) -> Self {
        Self { listed: vec![string], is_complement: true }
    }

    /// Checks whether the set is empty.
    pub(crate) fn is_empty(&self) -> bool {
        !self.is_complement && self.listed.is_empty()
    }

    /// Checks whether the set contains `string`.
    pub(crate) fn contains(&self, string: &str) -> bool {
        self.listed.binary_search(&string).is_ok() != self.is_complement
    }

    /// Returns the intersection of both sets.
    #[must_use]
    pub(crate) fn intersection(&self, other: &Self) -> Self {
        self.combine(other, |in_self, in_other| in_self && in_other)
    }

    /// Returns the union of both sets.
    #[must_use]
    pub(crate) fn union(&self, other: &Self) -> Self {
        self.combine(other, |in_self, in_other| in_self || in_other)
    }

    /// Combines two sets. `is_included` gets whether a string is in each of them, and decides whether the
    /// string is in the result.
    fn combine(&self, other: &Self, is_included: impl Fn(bool, bool) -> bool) -> Self {
        // All strings that neither set lists behave alike, so only listed strings can be exceptions.
        let is_complement = is_included(self.is_complement, other.is_complement);
        let is_exception = |string: &&str| {
            is_included(self.contains(string), other.contains(string)) != is_complement
        };

        let mut listed: Vec<&str> =
            self.listed.iter().chain(&other.listed).copied().filter(is_exception).collect();
        listed.sort_unstable();
        listed.dedup();
        Self { listed, is_complement }
    }
}

impl Booleans {
    /// Returns the set that contains only `value`.
    pub(crate) const fn only(value: bool) -> Self {
        Self { yes: value, no: !value }
    }
}

impl<'e> Values<'e> {
    /// Returns a set that contains only integers.
    pub(crate) fn integers(integers: Integers) -> Self {
        Self { integers, ..Self::default() }
    }

    /// Returns a set that contains only strings.
    pub(crate) fn strings(strings: Strings<'e>) -> Self {
        Self { strings, ..Self::default() }
    }

    /// Returns the set that contains only the Boolean `value`.
    pub(crate) fn boolean(value: bool) -> Self {
        Self { booleans: Booleans::only(value), ..Self::default() }
    }

    /// Checks whether the set is empty.
    pub(crate) fn is_empty(&self) -> bool {
        self.integers.is_empty() && self.strings.is_empty() && self.booleans == Booleans::default()
    }

    /// Returns the intersection of both sets.
    #[must_use]
    pub(crate) fn intersection(&self, other: &Self) -> Self {
        Self {
            integers: self.integers.intersection(&other.integers),
            strings: self.strings.intersection(&other.strings),
            booleans: Booleans {
                yes: self.booleans.yes && other.booleans.yes,
                no: self.booleans.no && other.booleans.no,
            },
        }
    }

    /// Returns the union of both sets.
    #[must_use]
    pub(crate) fn union(&self, other: &Self) -> Self {
        Self {
            integers: self.integers.union(&other.integers),
            strings: self.strings.union(&other.strings),
            booleans: Booleans {
                yes: self.booleans.yes || other.booleans.yes,
                no: self.booleans.no || other.booleans.no,
            },
        }
    }

    /// Checks whether the set is a subset of `other`.
    pub(crate) fn is_within(&self, other: &Self) -> bool {
        self.intersection(other) == *self
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn set() -> impl Strategy<Value = Strings<'static>> {
        let listed = prop::sample::subsequence(vec!["a", "b", "c"], 0..=3);
        (listed, any::<bool>())
            .prop_map(|(listed, is_complement)| Strings { listed, is_complement })
    }

    proptest! {
        #[test]
        fn sets_of_strings_support_exclusion(a in set(), b in set()) {
            for name in ["a", "b", "c", "d"] {
                let in_a = a.contains(name);
                let in_b = b.contains(name);
                prop_assert_eq!(a.intersection(&b).contains(name), in_a && in_b);
                prop_assert_eq!(a.union(&b).contains(name), in_a || in_b);
            }
            prop_assert_eq!(a.union(&b), b.union(&a));

            let intersection = a.intersection(&b);
            let contains_any = ["a", "b", "c", "d"].iter().any(|name| intersection.contains(name));
            prop_assert_eq!(intersection.is_empty(), !contains_any);
        }
    }

    #[test]
    fn values_of_different_types_are_disjoint() {
        let number = Values::integers(Integers::interval(1, 1));
        let string = Values::strings(Strings::only("1"));
        let yes = Values::boolean(true);
        for (a, b) in [(&number, &string), (&string, &yes), (&yes, &number)] {
            assert!(a.intersection(b).is_empty() && !a.union(b).is_empty());
            assert!(a.is_within(&a.union(b)) && !a.union(b).is_within(a));
        }
    }
}
