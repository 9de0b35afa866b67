//! The type of an arbitrary element of a known collection, as in `local.settings[var.stage]`.
//!
//! Usually, the result has only the parts that all elements have in common. The objects in a data file can
//! differ in their attributes, so an access is only reported if it fails for every element. For a data file,
//! the result therefore has the attributes of all elements together.

use super::marks::Marks;
use super::unify::{common, is_alike, is_same};
use super::value::{Collection, Field, Shape, Type};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the type of a value that can be any one of `values`. If they come from a data file, objects
/// with different attributes are combined too.
pub(super) fn any_of(values: &[&Type], is_from_file: bool) -> Type {
    if let [first, rest @ ..] = values
        && rest.iter().all(|other| other == first)
    {
        return (*first).clone();
    }

    let non_null = || values.iter().copied().filter(|value| !value.is_null());
    let Some(first) = non_null().next() else { return common([]) };

    // Maps are only combined key by key if none of the values is `null`.
    if first.is_present()
        && first.kind() == Some(Collection::Map)
        && values.len() == non_null().count()
    {
        return any_map_of(values, is_from_file);
    }

    let is_object = |value: &Type| matches!(value.shape(), Shape::Object(_));
    if !non_null().all(|value| is_object(value) && (is_from_file || is_alike(value, first))) {
        return common(non_null());
    }

    // Objects are combined attribute by attribute, which keeps the values on which they agree.
    let mut by_name: BTreeMap<&Arc<str>, Vec<&Type>> = BTreeMap::new();
    for field in non_null().flat_map(|value| value.fields().unwrap_or_default()) {
        by_name.entry(&field.name).or_default().push(&field.of);
    }

    let fields = by_name
        .into_iter()
        .map(|(name, all)| Field::new(Arc::clone(name), any_of(&all, is_from_file)));
    Type::object(fields).or_null()
}

/// Combines maps key by key, if all have the same keys.
fn any_map_of(maps: &[&Type], is_from_file: bool) -> Type {
    let first = maps[0];
    let has_same_keys =
        |map: &&Type| is_same(map, first) && map.is_present() && map.names() == first.names();
    let Some(fields) = first.fields().filter(|_| maps.iter().all(has_same_keys)) else {
        return common(maps.iter().copied());
    };

    let combined = fields.iter().map(|field| {
        let elements: Vec<&Type> = maps.iter().filter_map(|map| map.field(&field.name)).collect();
        field.with(any_of(&elements, is_from_file))
    });
    let marks = maps.iter().fold(Marks::DEFERRED, |marks, map| marks | map.marks());
    Type::filled(Collection::Map, first.element(), Type::object(combined)).marked(marks)
}

impl Type {
    /// Checks whether an index with an unknown key results in [`Self::any_element`].
    pub(super) fn has_alternatives(&self) -> bool {
        (self.is_constant() || self.marks().has(Marks::FROM_FILE))
            && self.length().is_some_and(|length| length > 0)
    }

    /// Returns the type of a value that can be any one of the known elements.
    pub(super) fn any_element(&self) -> Self {
        let elements: Vec<&Self> = self.parts().collect();
        any_of(&elements, self.marks().has(Marks::FROM_FILE)).marked(Marks::DEFERRED)
    }

    /// Replaces an arbitrary element of a data file by an object with unknown attributes. Such an
    /// element lists the attributes of all elements, which is wrong wherever the object is used as
    /// a whole.
    pub(super) fn without_alternatives(self) -> Self {
        let is_object = matches!(self.shape(), Shape::Object(_));
        if is_object && !self.is_present() && self.marks().has(Marks::FROM_FILE) {
            return Self::collection(Collection::Mapping, Self::UNKNOWN).marked(self.marks());
        }
        self
    }
}
