//! The common type of several values, either as they are ([`common`]) or after the conversion that
//! HCL applies to the branches of a conditional ([`unify`]).
//!
//! | Values             | [`common`]             | [`unify`]            |
//! |--------------------|------------------------|----------------------|
//! | `1`, `"a"`         | unknown                | a string             |
//! | `["a"]`, `[]`      | a sequence of strings  | a list of strings    |
//! | `["a"]`, `"a"`     | unknown                | none: the tool fails |
//!
//! A type is *open* if a part of it is unknown. It is *keyed* if it is an object or a map.

use super::convert::convert;
use super::value::marks::Marks;
use super::value::{CollectionKind, ObjectField, Type, TypeShape};
use std::mem::discriminant;
use std::sync::Arc;

/// Maximum number of types for [`unify_by_conversion`], which tries to convert each of them to every other.
const MAX_CANDIDATES: usize = 8;

/// Checks whether two types have the same outermost level: kind, length and attribute names.
#[inline]
pub(super) fn is_alike(a: &Type, b: &Type) -> bool {
    match (a.shape(), b.shape()) {
        (TypeShape::Tuple(a), TypeShape::Tuple(b)) => a.len() == b.len(),
        (TypeShape::Object(a), TypeShape::Object(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| a.name == b.name)
        }
        (TypeShape::Collection(a, _), TypeShape::Collection(b, _)) => a == b,
        (a, b) => discriminant(a) == discriminant(b),
    }
}

/// Checks whether two types are the same, whatever their values are.
pub(super) fn is_same(a: &Type, b: &Type) -> bool {
    match (a.shape(), b.shape()) {
        (TypeShape::Object(a), TypeShape::Object(b)) if Arc::ptr_eq(a, b) => true,
        (TypeShape::Collection(a_kind, a), TypeShape::Collection(b_kind, b)) => {
            a_kind == b_kind && is_same(&a.element_type, &b.element_type)
        }
        _ if a.is_primitive() => is_alike(a, b),
        _ => is_alike(a, b) && a.parts().zip(b.parts()).all(|(a, b)| is_same(a, b)),
    }
}

/// Returns the type of a value that is any one of `types`, without conversion.
pub(crate) fn common<'t>(types: impl IntoIterator<Item = &'t Type>) -> Type {
    let mut types = types.into_iter();
    let first = types.next().map_or(Type::UNKNOWN, Type::erased);

    // Types that are the same as the first add nothing, so skipping them saves work.
    let others = types.skip_while(|next| is_same(&first, next));
    others.fold(first.clone(), |combined, next| either(&combined, next)).marked(Marks::DEFERRED)
}

/// Returns the type of a value that is `a` or `b`, without conversion.
fn either(a: &Type, b: &Type) -> Type {
    if is_same(a, b) {
        return a.erased();
    }
    if let (TypeShape::Object(a_fields), TypeShape::Object(b_fields)) = (a.shape(), b.shape())
        && is_alike(a, b)
    {
        let pairs = a_fields.iter().zip(b_fields.iter());
        let fields = pairs.map(|(a, b)| a.with_value(either(&a.value, &b.value)));
        return Type::object_of_sorted(&fields.collect()).or_null();
    }

    let kind = if a.is_list_or_tuple() && b.is_list_or_tuple() {
        CollectionKind::Sequence
    } else if a.is_keyed() && b.is_keyed() {
        CollectionKind::Mapping
    } else {
        return Type::UNKNOWN;
    };

    // An empty value does not contribute to the type of the elements.
    let element = match (a.length(), b.length()) {
        (Some(0), _) => b.element(),
        (_, Some(0)) => a.element(),
        _ => either(&a.element(), &b.element()),
    };
    Type::collection(kind, element)
}

/// Returns the type to which HCL converts all of `types`, or `None` if there is certainly none.
pub(super) fn unify(types: &[&Type]) -> Option<Type> {
    let Some((&first, rest)) = types.split_first() else { return Some(Type::UNKNOWN) };
    if rest.iter().all(|value| is_same(first, value)) {
        return Some(first.erased());
    }
    if types.iter().any(|value| value.is_unknown()) {
        return Some(unify_with_unknown(types));
    }

    // Different primitive types only unify if one is a string.
    if types.iter().all(|value| value.is_primitive()) {
        let has_string = types.iter().any(|value| is_same(value, &Type::STRING));
        return if has_string { Some(Type::STRING) } else { None };
    }

    // A sequence never unifies with a map or an object, and neither of them with a primitive type.
    let are_all_keyed = types.iter().all(|value| value.is_keyed());
    if !are_all_keyed && !types.iter().all(|value| value.is_sequence()) {
        return None;
    }

    // Tuples and objects with the same structure keep it.
    if first.kind().is_none() && rest.iter().all(|value| is_alike(first, value)) {
        return unify_parts(first, types);
    }
    unify_collections(first, types)
}

/// Unifies types of which some are unknown, which includes a literal `null`.
fn unify_with_unknown(types: &[&Type]) -> Type {
    let known_types: Vec<&Type> =
        types.iter().copied().filter(|value| !value.is_unknown()).collect();
    if !known_types.iter().all(|value| value.is_primitive()) {
        return Type::UNKNOWN;
    }

    let are_unknowns_null = types.iter().all(|value| !value.is_unknown() || value.is_null());
    match unify(&known_types) {
        Some(unified) if are_unknowns_null => unified,
        // HCL prefers a string to every other type, whatever the unknown types turn out to be.
        Some(unified) if is_same(&unified, &Type::STRING) => unified.marked(Marks::DEFERRED),
        _ => Type::UNKNOWN,
    }
}

/// Unifies tuples of the same length, or objects with the same attributes as `first`.
fn unify_parts(first: &Type, types: &[&Type]) -> Option<Type> {
    // Each call unifies the next part of all types.
    let mut remaining: Vec<_> = types.iter().map(|value| value.parts()).collect();
    let mut unify_next = || {
        let parts: Vec<&Type> = remaining.iter_mut().filter_map(Iterator::next).collect();
        unify(&parts)
    };

    let whole = if let Some(fields) = first.fields() {
        let fields: Option<Vec<ObjectField>> =
            fields.iter().map(|field| Some(field.with_value(unify_next()?))).collect();
        Type::object(fields?)
    } else {
        let items: Option<Vec<Type>> = first.parts().map(|_| unify_next()).collect();
        Type::tuple(items?)
    };
    Some(whole.or_null())
}

/// Unifies types that are all sequences or all keyed, like `first`, by the types of their elements.
fn unify_collections(first: &Type, types: &[&Type]) -> Option<Type> {
    let has_kind = |kind| types.iter().any(|value| value.kind() == Some(kind));
    let has_set = has_kind(CollectionKind::Set);

    let elements = element_types(types);
    let are_elements_same = elements.array_windows().all(|&[a, b]| is_same(a, b));

    // A sequence or a mapping can be a tuple or an object, so a mismatch is never certain.
    if has_kind(CollectionKind::Sequence) || has_kind(CollectionKind::Mapping) {
        if has_set {
            return Some(Type::UNKNOWN);
        }
        let kind =
            if first.is_keyed() { CollectionKind::Mapping } else { CollectionKind::Sequence };
        let element = if are_elements_same { elements[0].erased() } else { Type::UNKNOWN };
        return Some(Type::collection(kind, element));
    }

    // If sets are mixed with other sequences, the result depends on which conversions succeed. That cannot
    // be decided while parts of the types are unknown.
    let are_all_sets = types.iter().all(|value| value.kind() == Some(CollectionKind::Set));
    if has_set && !are_all_sets {
        if !are_elements_same && types.iter().any(|value| value.is_open()) {
            return Some(Type::UNKNOWN);
        }
        return unify_by_conversion(types);
    }

    let Some(element) = unify(&elements) else { return unify_by_conversion(types) };
    let kind = if are_all_sets {
        CollectionKind::Set
    } else if !first.is_keyed() {
        CollectionKind::List
    } else if element.is_open() && !are_elements_same && has_kind(CollectionKind::Map) {
        // Depending on the unknown types, the result can also be an object, so its kind stays open.
        CollectionKind::Mapping
    } else {
        CollectionKind::Map
    };
    Some(Type::collection(kind, element))
}

/// Returns the element type of each collection, and the parts of each tuple or object.
fn element_types<'t>(types: &[&'t Type]) -> Vec<&'t Type> {
    let mut element_types = Vec::new();
    for value in types {
        match value.shape() {
            TypeShape::Collection(_, elements) => element_types.push(&elements.element_type),
            _ => element_types.extend(value.parts()),
        }
    }
    element_types
}

/// Unifies types of different kinds, for which HCL tries to convert all of them to one of the types.
fn unify_by_conversion(types: &[&Type]) -> Option<Type> {
    // Types of one kind only get here if their elements do not unify.
    if types.iter().all(|value| value.kind() == types[0].kind()) {
        return None;
    }
    if types.len() > MAX_CANDIDATES {
        return Some(Type::UNKNOWN);
    }

    // Lists and maps are tried first.
    let mut candidates: Vec<Type> = types.iter().map(|value| value.erased()).collect();
    candidates.sort_by_key(|value| {
        !matches!(value.kind(), Some(CollectionKind::List | CollectionKind::Map))
    });

    let accepts_all =
        |target: &&Type| candidates.iter().all(|value| convert(value, target).is_ok());
    candidates.iter().find(accepts_all).cloned()
}
