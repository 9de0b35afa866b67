//! Rules of the functions on lists, tuples and sets.

use super::rule::{Failure, Outcome, expect_integer, expect_type, invalid, list};
use super::strings::{characters, has_one_byte_per_character};
use crate::sort;
use crate::types::constant::{compare, equals};
use crate::types::convert::convert;
use crate::types::marks::Marks;
use crate::types::partial::known_parts;
use crate::types::unify::{common, is_same, unify};
use crate::types::value::{Collection, Type};

pub(super) const EXPECTED_SEQUENCE: &str = "a list or a set";

/// Checks whether a value is a list or a tuple.
pub(super) fn is_list(value: &Type) -> bool {
    value.is_sequence() && value.kind() != Some(Collection::Set)
}

/// Returns whether the lengths of both values are known and different.
pub(super) fn lengths_differ(a: &Type, b: &Type) -> bool {
    matches!((a.length(), b.length()), (Some(a), Some(b)) if a != b)
}

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("length", [value]) => apply_length(value),
        ("element", [items, index]) => apply_element(items, index),
        ("slice", [items, start, end]) => {
            apply_slice(items, expect_integer(1, start)?, expect_integer(2, end)?)
        }
        ("concat", _) => apply_concat(arguments),
        ("coalesce", _) => apply_coalesce(arguments),
        ("coalescelist", _) => apply_coalesce_list(arguments),
        ("contains", [items, value]) => apply_contains(items, value),
        ("index", [items, value]) => apply_index(items, value),
        ("flatten", [items]) => apply_flatten(items),
        ("reverse", [items]) => apply_reverse(items),
        ("one", [items]) => apply_one(items),
        ("compact", [items]) => Ok(Some(with_selected_items(items, non_empty_strings(items)))),
        ("sort", [items]) => Ok(Some(with_selected_items(items, sorted_items(items)))),
        ("distinct", [items]) => Ok(Some(with_selected_items(items, distinct_items(items)))),
        ("alltrue" | "anytrue", [items]) => Ok(apply_all_or_any(rule, items)),
        ("chunklist", [items, size]) => apply_chunk_list(items, size),
        ("matchkeys", [values, keys, wanted]) => apply_match_keys(values, keys, wanted),
        _ => Ok(None),
    }
}

fn apply_length(value: &Type) -> Outcome {
    let has_length = |of: &Type| !of.is_primitive() || is_same(of, &Type::STRING);
    expect_type(0, value, has_length, "a string or a collection")?;

    let Some(text) = value.text() else { return Ok(value.length().map(Type::count)) };
    if !has_one_byte_per_character(text) {
        return Ok(value.is_constant().then(|| Type::count(characters(text).count())));
    }
    if value.is_constant() {
        return Ok(Some(Type::count(text.len())));
    }

    // For a partly known string such as `"logs-${var.name}"`, the known parts give a lower bound.
    Ok(Some(Type::at_least(known_parts(text).map(str::len).sum())))
}

fn apply_reverse(items: &Type) -> Outcome {
    expect_type(0, items, Type::is_sequence, EXPECTED_SEQUENCE)?;
    let reversed = items.items().map(|elements| elements.iter().rev().cloned().collect());
    Ok(Some(with_selected_items(items, reversed)))
}

fn apply_one(items: &Type) -> Outcome {
    expect_type(0, items, Type::is_sequence, EXPECTED_SEQUENCE)?;
    Ok(Some(match items.items() {
        Some([]) if items.kind().is_none() => Type::NULL,
        Some([]) => items.element().null(),
        Some([only]) => only.clone(),
        Some([_, _, ..]) => return invalid(0, "expected at most one element"),
        // A sequence can turn out to be an empty tuple, which results in `null` without a type.
        _ if items.kind() == Some(Collection::Sequence) => Type::UNKNOWN,
        _ => items.element(),
    }))
}

/// Returns the result of `alltrue` or `anytrue`, if it is known.
fn apply_all_or_any(rule: &str, items: &Type) -> Option<Type> {
    // One `true` decides `anytrue`, and one `false` or `null` decides `alltrue`.
    let decisive = rule == "anytrue";
    let is_decisive =
        |item: &Type| item.is_constant() && (item.as_bool() == Some(true)) == decisive;

    if items.is_present() && items.parts().any(is_decisive) {
        Some(Type::bool(decisive))
    } else if items.is_constant() {
        Some(Type::bool(!decisive))
    } else {
        None
    }
}

fn apply_chunk_list(items: &Type, size: &Type) -> Outcome {
    match expect_integer(1, size)? {
        Some(..0) => invalid(1, "expected a size of at least 0"),
        Some(size) if items.is_present() => {
            let size = if size == 0 { usize::MAX } else { size.unsigned_abs() as usize };
            let chunks = items.items().unwrap_or_default().chunks(size);
            let lists = chunks.map(|chunk| list(items.element(), chunk.to_vec()));
            Ok(Some(list(items.erased(), lists)))
        }
        _ => Ok(Some(Type::collection(Collection::List, items.erased()))),
    }
}

fn apply_match_keys(values: &Type, keys: &Type, wanted: &Type) -> Outcome {
    let of = unify_arguments(&[keys, wanted], 2)?;
    if lengths_differ(values, keys) {
        return invalid(1, "expected as many keys as values");
    }

    let is_known = |items: &Type| items.is_constant() && values.is_present() && !of.is_open();
    let known = |items| convert(items, &of).ok().filter(is_known);
    let selected = known(keys).zip(known(wanted)).map(|(keys, wanted)| {
        let mut wanted: Vec<_> = wanted.parts().collect();
        sort::by(&mut wanted, |a, b| compare(a, b));
        let is_wanted = |key: &Type| wanted.binary_search_by(|other| compare(other, key)).is_ok();
        let pairs = keys.parts().zip(values.parts());
        pairs.filter(|(key, _)| is_wanted(key)).map(|(_, value)| value.clone()).collect()
    });
    Ok(Some(with_selected_items(values, selected)))
}

/// Unifies the types of arguments, or fails for the one with the index `at`.
pub(super) fn unify_arguments(types: &[&Type], at: usize) -> Result<Type, Failure> {
    unify(types).ok_or_else(|| Failure::Type(at, "expected arguments of the same type".into()))
}

/// Returns the result of a function that selects or reorders the elements of `source`: a list for a
/// list or a set, and a tuple for a tuple. `items` are the resulting elements, if they are known.
fn with_selected_items(source: &Type, items: Option<Vec<Type>>) -> Type {
    match (source.kind().is_some_and(Collection::is_exact), items) {
        (true, Some(items)) => list(source.element(), items),
        (true, None) => Type::collection(Collection::List, source.element()),
        (false, Some(items)) if source.is_present() => Type::tuple(items),
        (false, Some(items)) => Type::tuple(items).erased(),
        (false, None) => Type::collection(Collection::Sequence, source.element()),
    }
}

/// Returns the elements that `compact` keeps, if the list is constant.
fn non_empty_strings(items: &Type) -> Option<Vec<Type>> {
    if !items.is_constant() {
        return None;
    }

    let is_kept = |item: &&Type| item.as_str().is_some_and(|text| !text.is_empty());
    Some(items.items()?.iter().filter(is_kept).cloned().collect())
}

/// Returns the elements of the result of `sort`, if they are known.
fn sorted_items(items: &Type) -> Option<Vec<Type>> {
    let mut sorted =
        items.items().filter(|all| items.is_constant() && !all.iter().any(Type::is_null))?.to_vec();
    sort::by(&mut sorted, compare);
    Some(sorted)
}

/// Returns the elements of the result of `distinct`, if they are known.
fn distinct_items(items: &Type) -> Option<Vec<Type>> {
    let mut kept: Vec<(usize, &Type)> =
        items.items().filter(|_| items.is_constant())?.iter().enumerate().collect();

    // Sorting makes equal elements adjacent. The indexes then restore their order.
    sort::by(&mut kept, |(_, a), (_, b)| compare(a, b));
    kept.dedup_by(|(_, a), (_, b)| compare(a, b).is_eq());
    sort::by_key(&mut kept, |(at, _)| *at);
    Some(kept.into_iter().map(|(_, item)| item.clone()).collect())
}

fn apply_element(items: &Type, index: &Type) -> Outcome {
    expect_type(0, items, is_list, "a list")?;
    // An index wraps around at both ends.
    let wrapped =
        |at: i64| usize::try_from(at.checked_rem_euclid(items.length()?.try_into().ok()?)?).ok();
    let index = expect_integer(1, index)?.and_then(wrapped);
    match (items.items(), index) {
        (Some([]), _) => invalid(0, "the list is empty"),
        (Some(elements), Some(at)) => Ok(Some(elements[at].clone())),
        _ => Ok(Some(items.element())),
    }
}

fn apply_slice(items: &Type, start: Option<i64>, end: Option<i64>) -> Outcome {
    expect_type(0, items, is_list, "a list")?;

    let check_bound = |at: usize, index: Option<i64>| match index.map(usize::try_from) {
        Some(Ok(index)) if items.length().is_none_or(|length| index <= length) => Ok(Some(index)),
        Some(_) => Err(Failure::Argument(at, "the index is out of range".into())),
        None => Ok(None),
    };
    let (Some(start), Some(end)) = (check_bound(1, start)?, check_bound(2, end)?) else {
        return Ok(Some(with_selected_items(items, None)));
    };
    if start > end {
        return Err(Failure::Argument(1, "the start is after the end".into()));
    }

    let part = items.items().map(|elements| elements[start..end].to_vec());
    Ok(Some(with_selected_items(items, part)))
}

fn apply_concat(lists: &[Type]) -> Outcome {
    for (at, items) in lists.iter().enumerate() {
        expect_type(at, items, is_list, "a list")?;
    }

    // The result is a list if all arguments are lists with a common type, and otherwise a tuple.
    let joined = join_items(lists);
    let are_lists = lists.iter().all(|items| items.kind() == Some(Collection::List));
    let list_type = if are_lists { unify(&lists.iter().collect::<Vec<_>>()) } else { None };
    match list_type {
        Some(of) if !of.is_open() => {
            let converted = joined.and_then(|joined| convert(&joined, &of).ok());
            return Ok(Some(converted.unwrap_or(of)));
        }
        None if joined.is_some() => return Ok(joined),
        // The common type or the number of elements is unknown.
        _ => {}
    }

    // An empty tuple has no element type.
    let is_typed = |items: &&Type| items.length() != Some(0) || items.kind().is_some();
    let elements: Vec<Type> = lists.iter().filter(is_typed).map(Type::element).collect();
    Ok(Some(Type::collection(Collection::Sequence, common(&elements))))
}

/// Returns a tuple of the elements of all `lists`, if their number is known.
fn join_items(lists: &[Type]) -> Option<Type> {
    if lists.iter().any(|items| items.items().is_none()) {
        return None;
    }

    let joined = Type::tuple(lists.iter().flat_map(Type::parts).cloned());
    Some(if lists.iter().all(Type::is_present) { joined } else { joined.erased() })
}

fn apply_coalesce(values: &[Type]) -> Outcome {
    let of = unify_arguments(&values.iter().collect::<Vec<_>>(), 1)?;
    let Some(first) = values.iter().find(|value| !value.is_null() && value.as_str() != Some(""))
    else {
        return invalid(0, "all arguments are `null` or empty");
    };

    // In `coalesce(null, x)`, the `null` makes the unified type unknown, but `x` is returned unconverted.
    if of.is_unknown()
        && first.is_present()
        && values.iter().filter(|value| !value.is_null()).count() == 1
    {
        return Ok(Some(first.clone()));
    }

    if first.is_present()
        && !of.is_open()
        && let Ok(converted) = convert(first, &of)
    {
        return Ok(Some(converted));
    }
    Ok(Some(of))
}

fn apply_coalesce_list(lists: &[Type]) -> Outcome {
    for (at, items) in lists.iter().enumerate() {
        if !items.is_unknown() && !is_list(items) {
            return invalid(at, &items.instead_of("a list"));
        }
    }

    match lists.iter().find(|items| !items.is_null() && items.length() != Some(0)) {
        Some(first) if lists.iter().all(Type::is_present) => Ok(Some(first.clone())),
        Some(_) => Ok(Some(common(lists))),
        None => invalid(0, "all lists are empty"),
    }
}

fn apply_contains(items: &Type, value: &Type) -> Outcome {
    if !items.is_unknown() && !items.is_sequence() {
        return invalid(0, &items.instead_of(EXPECTED_SEQUENCE));
    }

    Ok(match find_element(items, value) {
        SearchResult::Found(_) => Some(Type::bool(true)),
        SearchResult::Absent => Some(Type::bool(false)),
        SearchResult::Unknown => None,
    })
}

fn apply_index(items: &Type, value: &Type) -> Outcome {
    if !items.is_unknown() && !is_list(items) {
        return invalid(0, &items.instead_of("a list"));
    }

    match find_element(items, value) {
        SearchResult::Found(at) => Ok(Some(Type::count(at))),
        SearchResult::Absent => invalid(1, "the list has no such element"),
        SearchResult::Unknown => Ok(None),
    }
}

/// Result of a search for a value in a sequence.
enum SearchResult {
    /// The index of the first element that equals the value.
    Found(usize),
    Absent,
    Unknown,
}

fn find_element(items: &Type, value: &Type) -> SearchResult {
    if !items.is_present() || value.is_null() {
        return SearchResult::Unknown;
    }

    for (at, item) in items.parts().enumerate() {
        match equals(item, value) {
            Some(true) => return SearchResult::Found(at),
            Some(false) => {}
            None => return SearchResult::Unknown,
        }
    }
    SearchResult::Absent
}

fn apply_flatten(items: &Type) -> Outcome {
    expect_type(0, items, Type::is_sequence, EXPECTED_SEQUENCE)?;

    let mut leaves = Vec::new();
    if collect_leaves(items, Marks::NONE, &mut leaves) {
        return Ok(Some(Type::tuple(leaves)));
    }
    Ok(Some(Type::collection(Collection::Sequence, common(&leaves))))
}

/// Collects the values in nested sequences, and returns whether all of them are known. `outer` has
/// the marks of the sequences around `value`.
fn collect_leaves(value: &Type, outer: Marks, leaves: &mut Vec<Type>) -> bool {
    if !value.is_sequence() {
        leaves.push(value.clone().marked(outer));
        return value.is_constant() || (value.is_keyed() && value.is_present());
    }
    if !value.is_present() {
        collect_leaves(&value.element(), outer, leaves);
        return false;
    }

    let marks = outer | value.marks();
    let mut are_known = true;
    for item in value.parts() {
        are_known &= collect_leaves(item, marks, leaves);
    }
    are_known
}
