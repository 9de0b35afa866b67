//! One of the known elements of a collection, such as the settings of a workspace that is not known.
//!
//! What all of them have in common is known of it. With the elements of a data file, something is only
//! wrong if it is wrong for all of them, so an object has the attributes that any of them has.

use super::marks::Marks;
use super::unify::{common, is_alike};
use super::value::{Collection, Field, Shape, Type};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the value that is any one of `values`.
pub(super) fn any_of(values: &[&Type], is_from_file: bool) -> Type {
    if let [first, rest @ ..] = values
        && rest.iter().all(|other| other == first)
    {
        return (*first).clone();
    }
    let others = || values.iter().copied().filter(|value| !value.is_null());
    let is_object = |value: &Type| matches!(value.shape(), Shape::Object(_));
    let can_combine = others().next().is_some_and(|first| {
        others().all(|value| is_object(value) && (is_from_file || is_alike(value, first)))
    });
    if !can_combine {
        return common(others());
    }
    let mut by_name: BTreeMap<&Arc<str>, Vec<&Type>> = BTreeMap::new();
    for field in others().flat_map(|value| value.fields().unwrap_or_default()) {
        by_name.entry(&field.name).or_default().push(&field.of);
    }
    let fields = by_name
        .into_iter()
        .map(|(name, all)| Field::new(Arc::clone(name), any_of(&all, is_from_file)));
    Type::object(fields).or_null()
}

impl Type {
    /// Checks whether an index with an unknown key results in [`Self::any_element`].
    pub(super) fn has_alternatives(&self) -> bool {
        (self.is_constant() || self.marks().has(Marks::FROM_FILE))
            && self.length().is_some_and(|length| length > 0)
    }

    pub(super) fn any_element(&self) -> Self {
        let elements: Vec<&Self> = self.parts().collect();
        any_of(&elements, self.marks().has(Marks::FROM_FILE)).marked(Marks::DEFERRED)
    }

    /// Forgets the attributes of an element of a data file, for a use that needs all of them.
    pub(super) fn without_alternatives(self) -> Self {
        let is_object = matches!(self.shape(), Shape::Object(_));
        if is_object && !self.is_present() && self.marks().has(Marks::FROM_FILE) {
            return Self::collection(Collection::Mapping, Self::UNKNOWN).marked(self.marks());
        }
        self
    }
}
