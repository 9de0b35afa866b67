//! Rules of the functions on lists, tuples and sets.
//!
//! A [rule](super::rule) checks the arguments of a call, and computes what is known of its result:
//!
//! ```hcl
//! reverse(["a", var.name]) # [var.name, "a"]: the argument is present, which means that its length is known
//! reverse(var.names)       # only the type of the elements is known
//! element([], 0)           # fails; the number in `invalid_value(0, …)` is the index of the argument
//! ```

use super::rule::{
    CallFailure, Rule, RuleResult, RuleTable, expect_integer, expect_type, invalid_argument,
    invalid_value, list_of,
};
use super::search::{SortedConstants, apply_contains, apply_index};
use super::strings::{characters, has_one_byte_per_character};
use crate::semantic::types::convert::convert;
use crate::semantic::types::unify::{common, is_same, unify};
use crate::semantic::types::value::constant::compare;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::partial::known_parts;
use crate::semantic::types::value::{CollectionKind, Type};

pub(super) const EXPECTED_SEQUENCE: &str = "a list or a set";

/// The rules of the functions on lists, tuples, and sets.
pub(super) const RULES: &RuleTable = &[
    ("length", Rule::Unary(apply_length)),
    ("element", Rule::Binary(apply_element)),
    ("slice", Rule::Ternary(apply_slice)),
    ("concat", Rule::Variadic(apply_concat)),
    ("coalesce", Rule::Variadic(apply_coalesce)),
    ("coalescelist", Rule::Variadic(apply_coalesce_list)),
    ("contains", Rule::Binary(apply_contains)),
    ("index", Rule::Binary(apply_index)),
    ("flatten", Rule::Unary(apply_flatten)),
    ("reverse", Rule::Unary(apply_reverse)),
    ("one", Rule::Unary(apply_one)),
    (
        "compact",
        Rule::Unary(|items| Ok(Some(with_selected_items(items, non_empty_strings(items))))),
    ),
    ("sort", Rule::Unary(|items| Ok(Some(with_selected_items(items, sorted_items(items)))))),
    ("distinct", Rule::Unary(|items| Ok(Some(with_selected_items(items, distinct_items(items)))))),
    ("alltrue", Rule::Unary(|items| Ok(apply_all_true(items)))),
    ("anytrue", Rule::Unary(|items| Ok(apply_any_true(items)))),
    ("chunklist", Rule::Binary(apply_chunk_list)),
    ("matchkeys", Rule::Ternary(apply_match_keys)),
];

fn apply_length(value: &Type) -> RuleResult {
    let has_length = |value: &Type| !value.is_primitive() || is_same(value, &Type::STRING);
    expect_type(0, value, has_length, "a string or a collection")?;

    let Some(text) = value.text() else { return Ok(value.length().map(Type::count)) };
    let can_count_bytes = has_one_byte_per_character(text);
    if value.is_constant() {
        let length = if can_count_bytes { text.len() } else { characters(text).count() };
        return Ok(Some(Type::count(length)));
    }
    if !can_count_bytes {
        return Ok(None);
    }

    // For a partly known string such as `"logs-${var.name}"`, the known parts give a lower bound.
    Ok(Some(Type::at_least(known_parts(text).map(str::len).sum())))
}

fn apply_reverse(items: &Type) -> RuleResult {
    expect_type(0, items, Type::is_sequence, EXPECTED_SEQUENCE)?;
    let reversed = items.items().map(|elements| elements.iter().rev().cloned().collect());
    Ok(Some(with_selected_items(items, reversed)))
}

fn apply_one(items: &Type) -> RuleResult {
    expect_type(0, items, Type::is_sequence, EXPECTED_SEQUENCE)?;

    let element = match items.items() {
        Some([]) if items.kind().is_none() => Type::NULL,
        Some([]) => items.element().null(),
        Some([only]) => only.clone(),
        Some([_, _, ..]) => return invalid_value(0, "expected at most one element"),
        // A sequence can turn out to be an empty tuple, which results in `null` without a type.
        _ if items.kind() == Some(CollectionKind::Sequence) => Type::UNKNOWN,
        _ => items.element(),
    };
    Ok(Some(element))
}

/// Returns the result of `alltrue`, if it is known. One `false` or `null` decides it.
fn apply_all_true(items: &Type) -> Option<Type> {
    let is_false_or_null = |item: &Type| item.is_constant() && item.as_bool() != Some(true);
    if items.is_present() && items.parts().any(is_false_or_null) {
        return Some(Type::bool(false));
    }
    if items.is_constant() { Some(Type::bool(true)) } else { None }
}

/// Returns the result of `anytrue`, if it is known. One `true` decides it.
fn apply_any_true(items: &Type) -> Option<Type> {
    let is_true = |item: &Type| item.is_constant() && item.as_bool() == Some(true);
    if items.is_present() && items.parts().any(is_true) {
        return Some(Type::bool(true));
    }
    if items.is_constant() { Some(Type::bool(false)) } else { None }
}

fn apply_chunk_list(items: &Type, size: &Type) -> RuleResult {
    let size = match expect_integer(1, size)? {
        Some(..0) => return invalid_value(1, "expected a size of at least 0"),
        Some(size) if items.is_present() => size.unsigned_abs() as usize,
        _ => return Ok(Some(Type::collection(CollectionKind::List, items.erased()))),
    };

    // The size 0 puts all elements into one chunk.
    let size = if size == 0 { usize::MAX } else { size };
    let chunks = items.items().unwrap_or_default().chunks(size);
    let lists = chunks.map(|chunk| list_of(items.element(), chunk.to_vec()));
    Ok(Some(list_of(items.erased(), lists)))
}

fn apply_match_keys(values: &Type, keys: &Type, wanted_keys: &Type) -> RuleResult {
    let key_list_type = unify_arguments(&[keys, wanted_keys], 2)?;
    if lengths_differ(values, keys) {
        return invalid_value(1, "expected as many keys as values");
    }

    let selected = matching_values(values, keys, wanted_keys, &key_list_type);
    Ok(Some(with_selected_items(values, selected)))
}

/// Returns the elements of the result of `matchkeys`, if they are known.
fn matching_values(
    values: &Type,
    keys: &Type,
    wanted_keys: &Type,
    key_list_type: &Type,
) -> Option<Vec<Type>> {
    if !values.is_present() || key_list_type.is_open() {
        return None;
    }

    let keys = convert(keys, key_list_type).ok().filter(Type::is_constant)?;
    let wanted_keys = convert(wanted_keys, key_list_type).ok().filter(Type::is_constant)?;
    let wanted_keys = SortedConstants::new(&wanted_keys);

    let matches = keys.parts().zip(values.parts()).filter(|(key, _)| wanted_keys.contains(key));
    Some(matches.map(|(_, value)| value.clone()).collect())
}

/// Returns the elements that `compact` keeps, if the list is constant.
fn non_empty_strings(items: &Type) -> Option<Vec<Type>> {
    let is_kept = |item: &&Type| item.as_str().is_some_and(|text| !text.is_empty());
    Some(constant_items(items)?.iter().filter(is_kept).cloned().collect())
}

/// Returns the elements of the result of `sort`, if they are known.
fn sorted_items(items: &Type) -> Option<Vec<Type>> {
    let elements = constant_items(items)?;
    if elements.iter().any(Type::is_null) {
        return None;
    }

    let mut sorted = elements.to_vec();
    sorted.sort_by(compare);
    Some(sorted)
}

/// Returns the elements of the result of `distinct`, if they are known.
fn distinct_items(items: &Type) -> Option<Vec<Type>> {
    let mut kept: Vec<(usize, &Type)> = constant_items(items)?.iter().enumerate().collect();

    // Sorting makes equal elements adjacent. The indexes then restore their order.
    kept.sort_by(|(_, a), (_, b)| compare(a, b));
    kept.dedup_by(|(_, a), (_, b)| compare(a, b).is_eq());
    kept.sort_by_key(|(index, _)| *index);
    Some(kept.into_iter().map(|(_, item)| item.clone()).collect())
}

fn apply_element(items: &Type, index: &Type) -> RuleResult {
    expect_type(0, items, Type::is_list_or_tuple, "a list")?;
    let index = expect_integer(1, index)?;

    let Some(elements) = items.items() else { return Ok(Some(items.element())) };
    if elements.is_empty() {
        return invalid_value(0, "the list is empty");
    }

    match index.and_then(|index| wrap_index(index, elements.len())) {
        Some(index) => Ok(Some(elements[index].clone())),
        None => Ok(Some(items.element())),
    }
}

/// Wraps an index around at both ends of a list, so that -1 is the last element.
fn wrap_index(index: i64, length: usize) -> Option<usize> {
    let length = i64::try_from(length).ok()?;
    usize::try_from(index.checked_rem_euclid(length)?).ok()
}

fn apply_slice(items: &Type, start: &Type, end: &Type) -> RuleResult {
    let start = expect_integer(1, start)?;
    let end = expect_integer(2, end)?;
    expect_type(0, items, Type::is_list_or_tuple, "a list")?;

    let start = expect_bound(1, start, items)?;
    let end = expect_bound(2, end, items)?;
    let (Some(start), Some(end)) = (start, end) else {
        return Ok(Some(with_selected_items(items, None)));
    };
    if start > end {
        return invalid_argument(1, "the start is after the end");
    }

    let part = items.items().map(|elements| elements[start..end].to_vec());
    Ok(Some(with_selected_items(items, part)))
}

/// Returns a bound of `slice` if it is known. Fails if it is outside of `items`.
fn expect_bound(
    argument: usize,
    bound: Option<i64>,
    items: &Type,
) -> Result<Option<usize>, CallFailure> {
    let Some(bound) = bound else { return Ok(None) };
    match usize::try_from(bound) {
        Ok(bound) if items.length().is_none_or(|length| bound <= length) => Ok(Some(bound)),
        _ => invalid_argument(argument, "the index is out of range"),
    }
}

fn apply_concat(lists: &[Type]) -> RuleResult {
    for (index, items) in lists.iter().enumerate() {
        expect_type(index, items, Type::is_list_or_tuple, "a list")?;
    }

    Ok(Some(concatenated(lists)))
}

/// Returns the result of `concat`: a list if all arguments are lists with a common type, and otherwise a tuple.
fn concatenated(lists: &[Type]) -> Type {
    let tuple = join_items(lists);
    let Some(list_type) = common_list_type(lists) else {
        return tuple.unwrap_or_else(|| sequence_of_any_element(lists));
    };
    if list_type.is_open() {
        return sequence_of_any_element(lists);
    }

    let list = tuple.and_then(|tuple| convert(&tuple, &list_type).ok());
    list.unwrap_or(list_type)
}

/// Returns the type to which all `values` convert, if they are lists and not tuples.
fn common_list_type(values: &[Type]) -> Option<Type> {
    if !values.iter().all(|value| value.kind() == Some(CollectionKind::List)) {
        return None;
    }
    unify(&values.iter().collect::<Vec<_>>())
}

/// Returns a sequence of unknown length whose elements come from any of the `lists`.
fn sequence_of_any_element(lists: &[Type]) -> Type {
    // An empty tuple has no element type.
    let is_typed = |items: &&Type| items.length() != Some(0) || items.kind().is_some();
    let elements: Vec<Type> = lists.iter().filter(is_typed).map(Type::element).collect();
    Type::collection(CollectionKind::Sequence, common(&elements))
}

/// Returns a tuple of the elements of all `lists`, if their number is known.
fn join_items(lists: &[Type]) -> Option<Type> {
    if lists.iter().any(|items| items.items().is_none()) {
        return None;
    }

    let joined = Type::tuple(lists.iter().flat_map(Type::parts).cloned());
    Some(if lists.iter().all(Type::is_present) { joined } else { joined.erased() })
}

fn apply_coalesce(values: &[Type]) -> RuleResult {
    let unified = unify_arguments(&values.iter().collect::<Vec<_>>(), 1)?;

    let may_be_returned = |value: &&Type| !value.is_null() && value.as_str() != Some("");
    let Some(first) = values.iter().find(may_be_returned) else {
        return invalid_value(0, "all arguments are `null` or empty");
    };
    if !first.is_present() {
        return Ok(Some(unified));
    }

    // In `coalesce(null, x)`, the `null` makes the unified type unknown, but `x` is returned unconverted.
    if unified.is_unknown() && values.iter().filter(|value| !value.is_null()).count() == 1 {
        return Ok(Some(first.clone()));
    }

    if unified.is_open() {
        return Ok(Some(unified));
    }
    Ok(Some(convert(first, &unified).unwrap_or(unified)))
}

fn apply_coalesce_list(lists: &[Type]) -> RuleResult {
    for (index, items) in lists.iter().enumerate() {
        if !items.is_unknown() && !items.is_list_or_tuple() {
            return invalid_value(index, &items.instead_of("a list"));
        }
    }

    match lists.iter().find(|items| !items.is_null() && items.length() != Some(0)) {
        Some(first) if lists.iter().all(Type::is_present) => Ok(Some(first.clone())),
        Some(_) => Ok(Some(common(lists))),
        None => invalid_value(0, "all lists are empty"),
    }
}

fn apply_flatten(items: &Type) -> RuleResult {
    expect_type(0, items, Type::is_sequence, EXPECTED_SEQUENCE)?;

    let mut leaves = Vec::new();
    let are_known = collect_leaves(items, Marks::empty(), &mut leaves);
    if are_known {
        return Ok(Some(Type::tuple(leaves)));
    }
    Ok(Some(Type::collection(CollectionKind::Sequence, common(&leaves))))
}

/// Collects the values in nested sequences, and returns whether all of them are known. `outer_marks` are
/// the marks of the sequences around `value`.
fn collect_leaves(value: &Type, outer_marks: Marks, leaves: &mut Vec<Type>) -> bool {
    if !value.is_sequence() {
        leaves.push(value.clone().marked(outer_marks));
        // The attributes of an object may be unknown, since `flatten` does not look into them.
        return value.is_constant() || (value.is_keyed() && value.is_present());
    }
    if !value.is_present() {
        // An arbitrary element still contributes its type.
        collect_leaves(&value.element(), outer_marks, leaves);
        return false;
    }

    let marks = outer_marks | value.marks();
    let mut are_known = true;
    for item in value.parts() {
        are_known &= collect_leaves(item, marks, leaves);
    }
    are_known
}

/// Returns the result of a function that selects or reorders the elements of `source`: a list for a
/// list or a set, and a tuple for a tuple. `items` are the resulting elements, if they are known.
fn with_selected_items(source: &Type, items: Option<Vec<Type>>) -> Type {
    let is_list_or_set = source.kind().is_some_and(CollectionKind::is_exact);

    let Some(items) = items else {
        let kind = if is_list_or_set { CollectionKind::List } else { CollectionKind::Sequence };
        return Type::collection(kind, source.element());
    };
    if is_list_or_set {
        return list_of(source.element(), items);
    }

    let tuple = Type::tuple(items);
    if source.is_present() { tuple } else { tuple.erased() }
}

/// Returns the elements of a sequence if all of them are known.
fn constant_items(sequence: &Type) -> Option<&[Type]> {
    if sequence.is_constant() { sequence.items() } else { None }
}

/// Unifies the types of arguments. A failure is reported at the argument with the index `argument`.
pub(super) fn unify_arguments(types: &[&Type], argument: usize) -> Result<Type, CallFailure> {
    unify(types).ok_or_else(|| {
        CallFailure::wrong_type(argument, "expected arguments of the same type".into())
    })
}

/// Checks whether the lengths of both values are known and different.
pub(super) fn lengths_differ(a: &Type, b: &Type) -> bool {
    matches!((a.length(), b.length()), (Some(a), Some(b)) if a != b)
}
