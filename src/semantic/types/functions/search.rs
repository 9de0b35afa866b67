//! Searches for a value in a sequence, as `contains` and `index` do.

use super::rule::{RuleResult, invalid_value};
use super::sequences::EXPECTED_SEQUENCE;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::constant::{compare, equals};

pub(super) fn apply_contains(items: &Type, value: &Type) -> RuleResult {
    if !items.is_unknown() && !items.is_sequence() {
        return invalid_value(0, &items.instead_of(EXPECTED_SEQUENCE));
    }

    Ok(match find_element(items, value) {
        ElementSearch::Found(_) => Some(Type::bool(true)),
        ElementSearch::Absent => Some(Type::bool(false)),
        ElementSearch::Unknown => None,
    })
}

pub(super) fn apply_index(items: &Type, value: &Type) -> RuleResult {
    if !items.is_unknown() && !items.is_list_or_tuple() {
        return invalid_value(0, &items.instead_of("a list"));
    }

    match find_element(items, value) {
        ElementSearch::Found(index) => Ok(Some(Type::count(index))),
        ElementSearch::Absent => invalid_value(1, "the list has no such element"),
        ElementSearch::Unknown => Ok(None),
    }
}

/// Result of a search for a value in a sequence.
enum ElementSearch {
    /// The index of the first element that equals the value.
    Found(usize),
    Absent,
    Unknown,
}

/// Searches the elements in order. The search ends at the first element that may or may not equal `value`.
fn find_element(items: &Type, value: &Type) -> ElementSearch {
    if !items.is_present() || value.is_null() {
        return ElementSearch::Unknown;
    }

    for (index, item) in items.parts().enumerate() {
        match equals(item, value) {
            Some(true) => return ElementSearch::Found(index),
            Some(false) => {}
            None => return ElementSearch::Unknown,
        }
    }
    ElementSearch::Absent
}

/// The elements of a constant collection, sorted for many searches.
///
/// Even a set has to be sorted, since a set of objects is not in the order of [`compare`].
pub(super) struct SortedConstants<'t>(Vec<&'t Type>);

impl<'t> SortedConstants<'t> {
    pub(super) fn new(collection: &'t Type) -> Self {
        let mut elements: Vec<&Type> = collection.parts().collect();
        elements.sort_by(|a, b| compare(a, b));
        Self(elements)
    }

    pub(super) fn contains(&self, value: &Type) -> bool {
        self.0.binary_search_by(|element| compare(element, value)).is_ok()
    }
}
