//! Types that several values have in common, with and without conversion.

use super::convert::convert;
use super::marks::Marks;
use super::value::{Collection, Field, Shape, Type};
use std::mem::discriminant;
use std::sync::Arc;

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
pub(super) fn common<'t>(types: impl IntoIterator<Item = &'t Type>) -> Type {
    let mut types = types.into_iter();
    let first = types.next().map_or(Type::UNKNOWN, Type::erased);
    types.fold(first, |all, next| either(&all, next)).marked(Marks::DEFERRED)
}

fn either(a: &Type, b: &Type) -> Type {
    let loose = |kind| {
        let element = match (a.length(), b.length()) {
            (Some(0), _) => b.element(),
            (_, Some(0)) => a.element(),
            _ => either(&a.element(), &b.element()),
        };
        Type::collection(kind, element)
    };
    let is_list = |of: &Type| of.is_sequence() && of.kind() != Some(Collection::Set);
    match a.shape() {
        _ if is_same(a, b) => a.erased(),
        Shape::Object(fields) if is_alike(a, b) => {
            let pairs = fields.iter().zip(b.parts());
            Type::object(pairs.map(|(a, b)| a.with(either(&a.of, b)))).or_null()
        }
        _ if is_list(a) && is_list(b) => loose(Collection::Sequence),
        _ if a.is_keyed() && b.is_keyed() => loose(Collection::Mapping),
        _ => Type::UNKNOWN,
    }
}

/// Returns the type to which HCL converts all of `types`, or `None` if there is certainly none.
pub(super) fn unify(types: &[&Type]) -> Option<Type> {
    let Some((&first, rest)) = types.split_first() else { return Some(Type::UNKNOWN) };
    if rest.iter().all(|of| is_same(first, of)) {
        return Some(first.erased());
    }
    if types.iter().any(|of| of.is_unknown()) {
        let others: Vec<&Type> = types.iter().copied().filter(|of| !of.is_unknown()).collect();
        let are_nulls = types.iter().all(|of| !of.is_unknown() || of.is_null());
        let are_primitive = others.iter().all(|of| of.is_primitive());
        return Some(match are_primitive.then(|| unify(&others)).flatten() {
            Some(of) if are_nulls => of,
            // Nothing is preferred to a string.
            Some(of) if is_same(&of, &Type::STRING) => of.marked(Marks::DEFERRED),
            _ => Type::UNKNOWN,
        });
    }
    if types.iter().all(|of| of.is_primitive()) {
        return types.iter().any(|of| is_same(of, &Type::STRING)).then_some(Type::STRING);
    }
    if !types.iter().all(|of| of.is_keyed()) && !types.iter().all(|of| of.is_sequence()) {
        return None;
    }
    if first.kind().is_none() && rest.iter().all(|of| is_alike(first, of)) {
        return unify_parts(first, types);
    }
    unify_collections(first.is_keyed(), types)
}

/// Unifies tuples of the same length, or objects with the same attributes as `first`.
fn unify_parts(first: &Type, types: &[&Type]) -> Option<Type> {
    let mut rows: Vec<_> = types.iter().map(|of| of.parts()).collect();
    let mut column = || unify(&rows.iter_mut().filter_map(Iterator::next).collect::<Vec<_>>());
    let whole = match first.fields() {
        Some(fields) => Type::object(
            fields
                .iter()
                .map(|field| Some(field.with(column()?)))
                .collect::<Option<Vec<Field>>>()?,
        ),
        None => Type::tuple(first.parts().map(|_| column()).collect::<Option<Vec<Type>>>()?),
    };
    Some(whole.or_null())
}

fn unify_collections(is_keyed: bool, types: &[&Type]) -> Option<Type> {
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
    if has(Collection::Sequence) || has(Collection::Mapping) {
        let kind = if is_keyed { Collection::Mapping } else { Collection::Sequence };
        let element = if are_same { elements[0].erased() } else { Type::UNKNOWN };
        return Some(if has_set { Type::UNKNOWN } else { Type::collection(kind, element) });
    }
    let are_sets = types.iter().all(|of| of.kind() == Some(Collection::Set));
    if has_set && !are_sets && !are_same && types.iter().any(|of| of.is_open()) {
        return Some(Type::UNKNOWN);
    }
    if (are_sets || !has_set)
        && let Some(element) = unify(&elements)
    {
        let kind = match (is_keyed, are_sets) {
            // The map can also be converted to the object.
            (true, _) if element.is_open() && !are_same && has(Collection::Map) => {
                Collection::Mapping
            }
            (true, _) => Collection::Map,
            (false, true) => Collection::Set,
            (false, false) => Collection::List,
        };
        return Some(Type::collection(kind, element));
    }
    // For values of different kinds, HCL tries to convert all of them to the type of one.
    if types.iter().all(|of| of.kind() == types[0].kind()) {
        return None;
    }
    if types.len() > 8 {
        return Some(Type::UNKNOWN);
    }
    let mut bare: Vec<Type> = types.iter().map(|of| of.erased()).collect();
    bare.sort_by_key(|of| !matches!(of.kind(), Some(Collection::List | Collection::Map)));
    let fits = |of, target| convert(of, target).is_ok();
    bare.iter().find(|target| bare.iter().all(|of| fits(of, target))).cloned()
}
