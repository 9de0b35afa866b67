//! The type of an arbitrary element of a known collection, as in `local.settings[var.stage]`.
//!
//! Usually, the result has only the parts that all elements have in common. The objects in a data file often
//! differ in their attributes, so they are merged: for `{ a = 1 }` and `{ b = 2 }`, the result has both `a`
//! and `b`. An access is then only reported if it fails for every element.

use super::marks::Marks;
use super::{CollectionKind, ObjectField, Type, TypeShape};
use crate::semantic::types::unify::{common, is_alike, is_same};
use smol_str::SmolStr;
use std::collections::BTreeMap;

/// The objects that [`any_of`] combines attribute by attribute.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MergedObjects {
    /// Only objects with the same attributes.
    Alike,
    /// Objects with any attributes, as in a data file.
    All,
}

/// Returns the type of a value that can be any one of `values`.
pub(crate) fn any_of(values: &[&Type], merged: MergedObjects) -> Type {
    if let [first, rest @ ..] = values
        && rest.iter().all(|other| other == first)
    {
        return (*first).clone();
    }

    let non_null = || values.iter().copied().filter(|value| !value.is_null());
    let Some(first) = non_null().next() else { return Type::UNKNOWN.marked(Marks::DEFERRED) };

    let has_null = values.iter().any(|value| value.is_null());
    if first.is_present() && first.kind() == Some(CollectionKind::Map) && !has_null {
        return any_map_of(values, merged);
    }

    let can_merge = |value: &Type| {
        let is_object = matches!(value.shape(), TypeShape::Object(_));
        is_object && (merged == MergedObjects::All || is_alike(value, first))
    };
    if !non_null().all(can_merge) {
        return common(non_null());
    }

    // Objects are combined attribute by attribute, which keeps the values on which they agree.
    let mut values_by_name: BTreeMap<&SmolStr, Vec<&Type>> = BTreeMap::new();
    for field in non_null().flat_map(|value| value.fields().unwrap_or_default()) {
        values_by_name.entry(&field.name).or_default().push(&field.value);
    }
    let fields = values_by_name
        .into_iter()
        .map(|(name, values)| ObjectField::new(name.clone(), any_of(&values, merged)));

    // An object that is read from a file is never `null`, so `Type::is_merged_element` can recognize a merged
    // object by this.
    Type::object(fields).or_null()
}

/// Combines maps key by key, if all have the same keys.
fn any_map_of(maps: &[&Type], merged: MergedObjects) -> Type {
    let first = maps[0];
    let has_same_keys =
        |map: &&Type| is_same(map, first) && map.is_present() && map.names() == first.names();
    let fields = match first.fields() {
        Some(fields) if maps.iter().all(has_same_keys) => fields,
        _ => return common(maps.iter().copied()),
    };

    let combined = fields.iter().map(|field| {
        let elements: Vec<&Type> = maps.iter().filter_map(|map| map.field(&field.name)).collect();
        field.with_value(any_of(&elements, merged))
    });
    let marks = maps.iter().fold(Marks::DEFERRED, |marks, map| marks | map.marks());
    Type::filled(CollectionKind::Map, first.element(), Type::object(combined)).marked(marks)
}

impl Type {
    /// Checks whether an index with an unknown key results in [`Self::any_element`].
    pub(crate) fn has_alternatives(&self) -> bool {
        (self.is_constant() || self.marks().intersects(Marks::FROM_FILE))
            && self.length().is_some_and(|length| length > 0)
    }

    /// Returns the type of a value that can be any one of the known elements.
    pub(crate) fn any_element(&self) -> Self {
        let is_from_file = self.marks().intersects(Marks::FROM_FILE);
        let merged = if is_from_file { MergedObjects::All } else { MergedObjects::Alike };

        let elements: Vec<&Self> = self.parts().collect();
        any_of(&elements, merged).marked(Marks::DEFERRED)
    }

    /// Checks whether this is an object into which [`any_of`] has merged the objects of a data file.
    fn is_merged_element(&self) -> bool {
        let is_object = matches!(self.shape(), TypeShape::Object(_));
        let may_be_null = !self.is_present();
        is_object && may_be_null && self.marks().intersects(Marks::FROM_FILE)
    }

    /// Replaces a merged element by an object with unknown attributes. A merged element lists the
    /// attributes of all elements, which is wrong wherever the object is used as a whole.
    pub(crate) fn without_alternatives(self) -> Self {
        if self.is_merged_element() {
            return Self::collection(CollectionKind::Mapping, Self::UNKNOWN).marked(self.marks());
        }
        self
    }
}
