//! Rules of the functions that combine sets.

use super::rule::{Rule, RuleResult, RuleTable, expect_type, list_of};
use super::search::SortedConstants;
use super::sequences::{EXPECTED_SEQUENCE, unify_arguments};
use crate::semantic::types::convert::convert;
use crate::semantic::types::value::{CollectionKind, Type};

#[derive(Clone, Copy)]
enum SetOperation {
    Union,
    Intersection,
    Difference,
}

/// The rules of the functions on sets.
pub(super) const RULES: &RuleTable = &[
    ("setunion", Rule::Variadic(|sets| apply_set_operation(SetOperation::Union, sets))),
    (
        "setintersection",
        Rule::Variadic(|sets| apply_set_operation(SetOperation::Intersection, sets)),
    ),
    ("setsubtract", Rule::Variadic(|sets| apply_set_operation(SetOperation::Difference, sets))),
    ("setproduct", Rule::Variadic(apply_set_product)),
];

fn apply_set_operation(operation: SetOperation, sets: &[Type]) -> RuleResult {
    // An empty set with an unknown element type does not affect the type of the result.
    let typed_sets: Vec<&Type> =
        sets.iter().filter(|set| set.length() != Some(0) || !set.is_open()).collect();
    if typed_sets.is_empty() {
        return Ok(sets.first().cloned());
    }

    let set_type = unify_arguments(&typed_sets, 1)?;
    if set_type.is_unknown() {
        return Ok(None);
    }
    Ok(Some(combine_sets(operation, sets, &set_type).unwrap_or(set_type)))
}

/// Returns the result of an operation, if all `sets` convert to constants of `set_type`.
fn combine_sets(operation: SetOperation, sets: &[Type], set_type: &Type) -> Option<Type> {
    let to_constant = |set: &Type| convert(set, set_type).ok().filter(Type::is_constant);
    let sets: Vec<Type> = sets.iter().map(to_constant).collect::<Option<_>>()?;

    let (first, others) = sets.split_first()?;
    let others: Vec<SortedConstants<'_>> = others.iter().map(SortedConstants::new).collect();
    let is_in_all_others = |item: &&Type| others.iter().all(|set| set.contains(item));
    let is_in_no_other = |item: &&Type| !others.iter().any(|set| set.contains(item));

    let items: Vec<&Type> = match operation {
        SetOperation::Union => sets.iter().flat_map(Type::parts).collect(),
        SetOperation::Intersection => first.parts().filter(is_in_all_others).collect(),
        SetOperation::Difference => first.parts().filter(is_in_no_other).collect(),
    };

    // The conversion to a set sorts the items and removes duplicates.
    convert(&Type::tuple(items.into_iter().cloned()), set_type).ok()
}

fn apply_set_product(sets: &[Type]) -> RuleResult {
    for (index, set) in sets.iter().enumerate() {
        expect_type(index, set, Type::is_sequence, EXPECTED_SEQUENCE)?;
    }
    if sets.iter().any(Type::is_unknown) {
        return Ok(None);
    }

    let has_only_lists = sets.iter().all(Type::is_list_or_tuple);
    let kind = if has_only_lists { CollectionKind::List } else { CollectionKind::Set };
    if let Some(product) = known_product(sets, kind) {
        return Ok(Some(product));
    }

    let combination_type = Type::tuple(sets.iter().map(element_type_in_product)).erased();
    Ok(Some(Type::collection(kind, combination_type)))
}

/// Returns the type that the elements of an argument of `setproduct` have in the result.
fn element_type_in_product(set: &Type) -> Type {
    let element = set.element();

    // The elements of a tuple can differ in their types, so a partly unknown common type is not used.
    let is_exact = set.kind().is_some_and(CollectionKind::is_exact);
    if is_exact || !element.is_open() { element } else { Type::UNKNOWN }
}

/// Returns all combinations of the elements of `sets`, if the elements are known.
fn known_product(sets: &[Type], kind: CollectionKind) -> Option<Type> {
    let any_list = Type::collection(CollectionKind::List, Type::UNKNOWN);
    let to_list = |set| convert(set, &any_list).ok().filter(Type::is_present);
    let lists: Vec<Type> = sets.iter().map(to_list).collect::<Option<_>>()?;

    let mut count = 1_usize;
    for list in &lists {
        count = count.saturating_mul(list.length()?);
    }
    if count.saturating_mul(sets.len()) > Type::MAX_WEIGHT {
        return Some(Type::TOO_LARGE);
    }

    let combination_type = Type::tuple(lists.iter().map(Type::element)).erased();
    let combinations = (0..count).map(|index| combination(&lists, index, count));
    let product = list_of(combination_type.clone(), combinations);
    if product.exceeds_limits() {
        return Some(product);
    }
    convert(&product, &Type::collection(kind, combination_type)).ok()
}

/// Returns the combination with this `index` among all `count` combinations. The last list changes fastest.
fn combination(lists: &[Type], index: usize, count: usize) -> Type {
    // The number of consecutive combinations that have the same element of the current list.
    let mut period = count;

    Type::tuple(lists.iter().filter_map(Type::items).map(|items| {
        period /= items.len();
        items[index / period % items.len()].clone()
    }))
}
