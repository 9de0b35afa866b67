//! Rules of the functions that combine sets.

use super::rule::{Outcome, expect_type, list};
use super::sequences::{EXPECTED_SEQUENCE, is_list, unify_arguments};
use crate::sort;
use crate::types::constant::compare;
use crate::types::convert::convert;
use crate::types::value::{Collection, Type};

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match rule {
        "setunion" | "setintersection" | "setsubtract" => apply_set_operation(rule, arguments),
        "setproduct" => apply_set_product(arguments),
        _ => Ok(None),
    }
}

/// Applies `setunion`, `setintersection` or `setsubtract`.
fn apply_set_operation(rule: &str, sets: &[Type]) -> Outcome {
    // An empty set with an unknown element type does not affect the type of the result.
    let typed: Vec<&Type> =
        sets.iter().filter(|set| set.length() != Some(0) || !set.is_open()).collect();
    if typed.is_empty() {
        return Ok(sets.first().cloned());
    }
    let of = unify_arguments(&typed, 1)?;
    if of.is_unknown() {
        return Ok(None);
    }
    Ok(Some(combine_sets(rule, sets, &of).unwrap_or(of)))
}

fn apply_set_product(sets: &[Type]) -> Outcome {
    for (at, set) in sets.iter().enumerate() {
        expect_type(at, set, Type::is_sequence, EXPECTED_SEQUENCE)?;
    }
    if sets.iter().any(Type::is_unknown) {
        return Ok(None);
    }

    // The elements of a tuple can differ in their types, so a partly unknown common type is not used.
    let element_type = |set: &Type| {
        let element = set.element();
        let is_exact = set.kind().is_some_and(Collection::is_exact);
        if is_exact || !element.is_open() { element } else { Type::UNKNOWN }
    };
    let combination = Type::tuple(sets.iter().map(element_type)).erased();
    let kind = if sets.iter().all(is_list) { Collection::List } else { Collection::Set };
    Ok(Some(product(sets, kind).unwrap_or_else(|| Type::collection(kind, combination))))
}

/// Returns all combinations of the elements of known collections.
fn product(sets: &[Type], kind: Collection) -> Option<Type> {
    let any_list = Type::collection(Collection::List, Type::UNKNOWN);
    let to_list = |set| convert(set, &any_list).ok().filter(Type::is_present);
    let lists: Vec<_> = sets.iter().map(to_list).collect::<Option<_>>()?;
    let lengths: Vec<_> = lists.iter().map(Type::length).collect::<Option<_>>()?;
    let count = lengths.iter().copied().fold(1, usize::saturating_mul);
    if count.saturating_mul(sets.len()) > Type::MAX_WEIGHT {
        return Some(Type::TOO_LARGE);
    }

    // The last collection changes fastest.
    let combination = |number: usize| {
        let mut period = count;
        Type::tuple(lists.iter().filter_map(Type::items).map(|items| {
            period /= items.len();
            items[number / period % items.len()].clone()
        }))
    };
    let of = Type::tuple(lists.iter().map(Type::element)).erased();
    let all = list(of.clone(), (0..count).map(combination));
    if all.exceeds_limits() { Some(all) } else { convert(&all, &Type::collection(kind, of)).ok() }
}

/// Returns the union, the intersection or the difference of constant sets that convert to `of`.
fn combine_sets(rule: &str, sets: &[Type], of: &Type) -> Option<Type> {
    let to_constant = |set: &Type| convert(set, of).ok().filter(Type::is_constant);
    let sets: Vec<Type> = sets.iter().map(to_constant).collect::<Option<_>>()?;
    let (first, others) = sets.split_first()?;

    // A set of objects is not in the order of `compare`, which the binary search needs.
    let mut others: Vec<Vec<&Type>> = others.iter().map(|set| set.parts().collect()).collect();
    for elements in &mut others {
        sort::by(elements, |a, b| compare(a, b));
    }
    let has = |elements: &[&Type], item: &Type| {
        elements.binary_search_by(|other| compare(other, item)).is_ok()
    };

    let items: Vec<&Type> = match rule {
        "setunion" => sets.iter().flat_map(Type::parts).collect(),
        "setsubtract" => {
            first.parts().filter(|item| !others.iter().any(|set| has(set, item))).collect()
        }
        _ => first.parts().filter(|item| others.iter().all(|set| has(set, item))).collect(),
    };
    convert(&Type::tuple(items.into_iter().cloned()), of).ok()
}
