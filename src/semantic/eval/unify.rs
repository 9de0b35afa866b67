//! Unification of types: finds the type to which HCL converts both branches of a conditional.

use super::value::ConstantType;
use std::collections::BTreeMap;

impl ConstantType {
    /// Checks whether any part of the type is unknown.
    pub(crate) fn is_open(&self) -> bool {
        match self {
            Self::Dynamic => true,
            Self::Bool | Self::Number | Self::String => false,
            Self::Tuple(elements) => elements.iter().any(Self::is_open),
            Self::Object(attributes) => attributes.values().any(Self::is_open),
            Self::List(element) | Self::Map(element) => element.is_open(),
        }
    }

    const fn is_primitive(&self) -> bool {
        matches!(self, Self::Bool | Self::Number | Self::String)
    }
}

/// Returns the type to which all `types` can be converted, or `None` if there is none.
///
/// Strings unify with numbers and Booleans. Tuples of the same length and objects with the same
/// keys are unified element by element, and others become a list or a map. [`ConstantType::Dynamic`]
/// unifies with primitive types; with all others, the result is [`ConstantType::Dynamic`].
pub(crate) fn unify(types: &[ConstantType]) -> Option<ConstantType> {
    let known_types: Vec<&ConstantType> =
        types.iter().filter(|&input| *input != ConstantType::Dynamic).collect();
    let Some((&first, others)) = known_types.split_first() else {
        return Some(ConstantType::Dynamic);
    };

    let are_primitive = known_types.iter().all(|known_type| known_type.is_primitive());
    if are_primitive && known_types.contains(&&ConstantType::String) {
        return Some(ConstantType::String);
    }

    let are_equal = others.iter().all(|&other| other == first);
    let has_dynamic = known_types.len() < types.len();
    if are_equal && (are_primitive || !has_dynamic) {
        return Some(first.clone());
    }
    if has_dynamic {
        return Some(ConstantType::Dynamic);
    }
    unify_sequences(&known_types).or_else(|| unify_objects(&known_types))
}

/// Unifies tuples and lists. Returns `None` if there is any other type.
fn unify_sequences(types: &[&ConstantType]) -> Option<ConstantType> {
    let mut element_types = Vec::new();
    let mut tuples: Vec<&[ConstantType]> = Vec::new();
    for sequence in types {
        match sequence {
            ConstantType::Tuple(elements) => {
                tuples.push(elements);
                element_types.extend(elements.iter().cloned());
            }
            ConstantType::List(element) => element_types.push((**element).clone()),
            _ => return None,
        }
    }

    let length = tuples.first().map_or(0, |tuple| tuple.len());
    let have_same_shape =
        tuples.len() == types.len() && tuples.iter().all(|tuple| tuple.len() == length);
    if !have_same_shape {
        return Some(ConstantType::List(Box::new(unify(&element_types)?)));
    }

    let mut unified = Vec::new();
    for index in 0..length {
        let candidates: Vec<ConstantType> =
            tuples.iter().map(|tuple| tuple[index].clone()).collect();
        unified.push(unify(&candidates)?);
    }
    Some(ConstantType::Tuple(unified))
}

/// Unifies objects and maps. Returns `None` if there is any other type.
fn unify_objects(types: &[&ConstantType]) -> Option<ConstantType> {
    let mut element_types = Vec::new();
    let mut objects: Vec<&BTreeMap<String, ConstantType>> = Vec::new();
    for object in types {
        match object {
            ConstantType::Object(attributes) => {
                objects.push(attributes);
                element_types.extend(attributes.values().cloned());
            }
            ConstantType::Map(element) => element_types.push((**element).clone()),
            _ => return None,
        }
    }

    let have_same_shape = objects.len() == types.len()
        && objects.iter().all(|object| object.keys().eq(objects[0].keys()));
    if !have_same_shape {
        return Some(ConstantType::Map(Box::new(unify(&element_types)?)));
    }

    let mut unified = BTreeMap::new();
    for name in objects.first()?.keys() {
        let candidates: Vec<ConstantType> =
            objects.iter().map(|object| object[name].clone()).collect();
        unified.insert(name.clone(), unify(&candidates)?);
    }
    Some(ConstantType::Object(unified))
}

/// Checks whether the type of a branch can be converted to `target`, the result of [`unify`] for
/// both branches.
pub(super) fn is_convertible(branch: &ConstantType, target: &ConstantType) -> bool {
    match (branch, target) {
        (ConstantType::Tuple(elements), ConstantType::Tuple(targets)) => {
            elements.iter().zip(targets).all(|(element, target)| is_convertible(element, target))
        }
        (ConstantType::Object(attributes), ConstantType::Object(targets)) => attributes
            .values()
            .zip(targets.values())
            .all(|(attribute, target)| is_convertible(attribute, target)),
        (ConstantType::Tuple(elements), ConstantType::List(target)) => {
            is_convertible_to_list(elements, target)
        }
        (ConstantType::Object(attributes), ConstantType::Map(target)) => {
            is_convertible_to_map(attributes, target)
        }
        _ => true,
    }
}

fn is_convertible_to_list(elements: &[ConstantType], element_target: &ConstantType) -> bool {
    if !elements.iter().all(|element| is_convertible(element, element_target)) {
        return false;
    }

    // If the target is not fully known, the elements must have the same type, or unify to a known type.
    !element_target.is_open()
        || elements.iter().all(|element| *element == elements[0])
        || unify(elements).is_some_and(|unified| !unified.is_open())
}

fn is_convertible_to_map(
    attributes: &BTreeMap<String, ConstantType>,
    element_target: &ConstantType,
) -> bool {
    let elements: Vec<ConstantType> = attributes.values().cloned().collect();
    if !elements.iter().all(|element| is_convertible(element, element_target)) {
        return false;
    }

    // If the target is not fully known, the elements must unify with each other.
    !element_target.is_open() || unify(&elements).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ConstantType::{Bool, Dynamic, List, Number, String as Text, Tuple};

    #[test]
    fn primitive_types_unify_only_to_string() {
        assert_eq!(unify(&[Number, Text]), Some(Text));
        assert_eq!(unify(&[Bool, Text, Number]), Some(Text));
        assert_eq!(unify(&[Bool, Number]), None);
        assert_eq!(unify(&[Bool, Number, Dynamic]), Some(Dynamic));
        assert_eq!(unify(&[Number, Dynamic]), Some(Number));
    }

    #[test]
    fn tuples_unify_by_element_or_to_a_list() {
        assert_eq!(unify(&[Tuple(vec![Number]), Tuple(vec![Text])]), Some(Tuple(vec![Text])));
        assert_eq!(unify(&[Tuple(vec![Number]), Tuple(vec![])]), Some(List(Box::new(Number))));
        assert_eq!(unify(&[Tuple(vec![Number]), Tuple(vec![Bool])]), None);
        assert_eq!(unify(&[Tuple(vec![Number]), Dynamic]), Some(Dynamic));
        let map = |element| ConstantType::Map(Box::new(element));
        assert_eq!(unify(&[map(Number), map(Text)]), Some(map(Text)));
        assert_eq!(unify(&[List(Box::new(Bool)), Tuple(vec![Text])]), Some(List(Box::new(Text))));
    }
}
