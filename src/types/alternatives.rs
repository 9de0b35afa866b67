//! One of the elements of a data file, such as the settings of a workspace that is not known.
//!
//! Something is only wrong with it if it is wrong for all of them. So as an object, it has the
//! attributes that any of them has.

use super::marks::Marks;
use super::unify::common;
use super::value::{Collection, Field, Shape, Type};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the value that is any one of `values`.
pub(super) fn any_of(values: &[&Type]) -> Type {
    if let [first, rest @ ..] = values
        && rest.iter().all(|other| other == first)
    {
        return (*first).clone();
    }
    let others = || values.iter().copied().filter(|value| !value.is_null());
    if others().next().is_none() || !others().all(|value| value.fields().is_some()) {
        return common(others());
    }
    let mut by_name: BTreeMap<&Arc<str>, Vec<&Type>> = BTreeMap::new();
    for field in others().flat_map(|value| value.fields().unwrap_or_default()) {
        by_name.entry(&field.name).or_default().push(&field.of);
    }
    let fields = by_name.into_iter().map(|(name, all)| Field::new(Arc::clone(name), any_of(&all)));
    Type::object(fields).or_null()
}

impl Type {
    /// Checks whether an index with an unknown key results in [`any_of`] its elements.
    pub(super) fn has_alternatives(&self) -> bool {
        self.marks().has(Marks::FROM_FILE) && self.length().is_some_and(|length| length > 0)
    }

    /// Forgets the attributes of a result of [`any_of`], for a use that needs all of them.
    pub(super) fn without_alternatives(self) -> Self {
        let is_object = matches!(self.shape(), Shape::Object(_));
        if is_object && !self.is_present() && self.marks().has(Marks::FROM_FILE) {
            return Self::collection(Collection::Mapping, Self::UNKNOWN).marked(self.marks());
        }
        self
    }
}
