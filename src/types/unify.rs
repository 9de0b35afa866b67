//! The common type of several values, either as they are ([`common`]) or after the conversion that
//! HCL applies to the branches of a conditional ([`unify`]).

use super::convert::convert;
use super::marks::Marks;
use super::value::{Collection, Field, Shape, Type};
use crate::sort;
use std::mem::discriminant;
use std::sync::Arc;

/// Maximum number of types for [`unify_by_conversion`], which tries to convert each of them to every other.
const MAX_CANDIDATES: usize = 8;

/// Checks whether two types have the same outermost level: kind, length and attribute names.
pub(super) fn is_alike(a: &Type, b: &Type) -> bool {
    match (a.shape(), b.shape()) {
        (Shape::Tuple(a), Shape::Tuple(b)) => a.len() == b.len(),
        (Shape::Object(a), Shape::Object(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| a.name == b.name)
        }
        (Shape::Collection(a, _), Shape::Collection(b, _)) => a == b,
        (a, b) => discriminant(a) == discriminant(b),
    }
}

/// Checks whether two types are the same, whatever their values are.
pub(super) fn is_same(a: &Type, b: &Type) -> bool {
    match (a.shape(), b.shape()) {
        (Shape::Object(a), Shape::Object(b)) if Arc::ptr_eq(a, b) => true,
        (Shape::Collection(x, a), Shape::Collection(y, b)) => x == y && is_same(&a.of, &b.of),
        _ if a.is_primitive() => is_alike(a, b),
        _ => is_alike(a, b) && a.parts().zip(b.parts()).all(|(a, b)| is_same(a, b)),
    }
}

/// Returns the type of a value that is any one of `types`, without conversion.
pub(crate) fn common<'t>(types: impl IntoIterator<Item = &'t Type>) -> Type {
    let mut types = types.into_iter();
    let first = types.next().map_or(Type::UNKNOWN, Type::erased);
    let others = types.skip_while(|next| is_same(&first, next));
    others.fold(first.clone(), |all, next| either(&all, next)).marked(Marks::DEFERRED)
}

/// Returns the type of a value that is `a` or `b`, without conversion.
fn either(a: &Type, b: &Type) -> Type {
    if is_same(a, b) {
        return a.erased();
    }
    if let Shape::Object(fields) = a.shape()
        && is_alike(a, b)
    {
        let pairs = fields.iter().zip(b.parts());
        return Type::object(pairs.map(|(a, b)| a.with(either(&a.of, b)))).or_null();
    }

    let is_list = |of: &Type| of.is_sequence() && of.kind() != Some(Collection::Set);
    let kind = if is_list(a) && is_list(b) {
        Collection::Sequence
    } else if a.is_keyed() && b.is_keyed() {
        Collection::Mapping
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
    if rest.iter().all(|of| is_same(first, of)) {
        return Some(first.erased());
    }
    if types.iter().any(|of| of.is_unknown()) {
        return Some(unify_with_unknown(types));
    }

    // Different primitive types only unify if one is a string.
    if types.iter().all(|of| of.is_primitive()) {
        let has_string = types.iter().any(|of| is_same(of, &Type::STRING));
        return has_string.then_some(Type::STRING);
    }

    if !types.iter().all(|of| of.is_keyed()) && !types.iter().all(|of| of.is_sequence()) {
        return None;
    }
    if first.kind().is_none() && rest.iter().all(|of| is_alike(first, of)) {
        return unify_parts(first, types);
    }
    unify_collections(first, types)
}

/// Unifies types of which some are unknown, which includes a literal `null`.
fn unify_with_unknown(types: &[&Type]) -> Type {
    let known: Vec<&Type> = types.iter().copied().filter(|of| !of.is_unknown()).collect();
    if !known.iter().all(|of| of.is_primitive()) {
        return Type::UNKNOWN;
    }

    let are_unknowns_null = types.iter().all(|of| !of.is_unknown() || of.is_null());
    match unify(&known) {
        Some(of) if are_unknowns_null => of,
        // HCL prefers a string to every other type, whatever the unknown ones turn out to be.
        Some(of) if is_same(&of, &Type::STRING) => of.marked(Marks::DEFERRED),
        _ => Type::UNKNOWN,
    }
}

/// Unifies tuples of the same length, or objects with the same attributes as `first`.
fn unify_parts(first: &Type, types: &[&Type]) -> Option<Type> {
    // Each call unifies the next part of all types.
    let mut remaining: Vec<_> = types.iter().map(|of| of.parts()).collect();
    let mut unify_next = || {
        let parts: Vec<&Type> = remaining.iter_mut().filter_map(Iterator::next).collect();
        unify(&parts)
    };

    let whole = if let Some(fields) = first.fields() {
        let fields: Option<Vec<Field>> =
            fields.iter().map(|field| Some(field.with(unify_next()?))).collect();
        Type::object(fields?)
    } else {
        let items: Option<Vec<Type>> = first.parts().map(|_| unify_next()).collect();
        Type::tuple(items?)
    };
    Some(whole.or_null())
}

/// Unifies types that are all sequences or all keyed, like `first`, by the types of their elements.
fn unify_collections(first: &Type, types: &[&Type]) -> Option<Type> {
    let is_keyed = first.is_keyed();
    let has = |kind| types.iter().any(|of| of.kind() == Some(kind));

    let mut elements = Vec::new();
    for of in types {
        match of.shape() {
            Shape::Collection(_, all) => elements.push(&all.of),
            _ => elements.extend(of.parts()),
        }
    }
    let are_same = elements.windows(2).all(|pair| is_same(pair[0], pair[1]));
    let has_set = has(Collection::Set);

    // A sequence or a mapping can be a tuple or an object, so a mismatch is never certain.
    if has(Collection::Sequence) || has(Collection::Mapping) {
        let kind = if is_keyed { Collection::Mapping } else { Collection::Sequence };
        let element = if are_same { elements[0].erased() } else { Type::UNKNOWN };
        return Some(if has_set { Type::UNKNOWN } else { Type::collection(kind, element) });
    }

    let are_sets = types.iter().all(|of| of.kind() == Some(Collection::Set));
    // If sets are mixed with other sequences, the result depends on which conversions succeed. That cannot
    // be decided while parts of the types are unknown.
    if has_set && !are_sets && !are_same && types.iter().any(|of| of.is_open()) {
        return Some(Type::UNKNOWN);
    }

    if (are_sets || !has_set)
        && let Some(element) = unify(&elements)
    {
        let kind = match (is_keyed, are_sets) {
            // Depending on the unknown types, the result can also be an object, so its kind stays open.
            (true, _) if element.is_open() && !are_same && has(Collection::Map) => {
                Collection::Mapping
            }
            (true, _) => Collection::Map,
            (false, true) => Collection::Set,
            (false, false) => Collection::List,
        };
        return Some(Type::collection(kind, element));
    }

    unify_by_conversion(types)
}

/// Unifies types of different kinds, for which HCL tries to convert all of them to the type of one.
fn unify_by_conversion(types: &[&Type]) -> Option<Type> {
    if types.iter().all(|of| of.kind() == types[0].kind()) {
        return None;
    }
    if types.len() > MAX_CANDIDATES {
        return Some(Type::UNKNOWN);
    }

    // Lists and maps are tried first.
    let mut candidates: Vec<Type> = types.iter().map(|of| of.erased()).collect();
    sort::by_key(&mut candidates, |of| {
        !matches!(of.kind(), Some(Collection::List | Collection::Map))
    });
    let fits = |of, target| convert(of, target).is_ok();
    candidates.iter().find(|target| candidates.iter().all(|of| fits(of, target))).cloned()
}
