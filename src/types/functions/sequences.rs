//! Rules of the functions on lists, tuples and sets.

use super::rule::{Failure, Outcome, expect, invalid, list, whole};
use crate::types::constant::{compare, equals};
use crate::types::convert::convert;
use crate::types::marks::Marks;
use crate::types::partial::known_parts;
use crate::types::unify::{common, is_same, unify};
use crate::types::value::{Collection, Type};

const SEQUENCE: &str = "a list or a set";

/// Checks whether a value is a list or a tuple.
pub(super) fn is_list(value: &Type) -> bool {
    value.is_sequence() && value.kind() != Some(Collection::Set)
}

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    let list_of = |of| Type::collection(Collection::List, of);
    Ok(match (rule, arguments) {
        ("length", [value]) => {
            let has_length = |of: &Type| !of.is_primitive() || is_same(of, &Type::STRING);
            expect((0, value), has_length, "a string or a collection")?;
            match value.text().filter(|text| text.is_ascii() && !text.contains('\r')) {
                Some(text) if value.is_constant() => Some(Type::count(text.len())),
                Some(text) => Some(Type::at_least(known_parts(text).map(str::len).sum())),
                None => value.length().map(Type::count),
            }
        }
        ("element", [items, index]) => element(items, index)?,
        ("slice", [items, start, end]) => slice(items, whole(1, start)?, whole(2, end)?)?,
        ("concat", _) => concat(arguments)?,
        ("coalesce", _) => coalesce(arguments)?,
        ("coalescelist", _) => coalesce_list(arguments)?,
        ("contains" | "index", [items, value]) => search(items, value, rule == "index")?,
        ("flatten", [items]) => {
            expect((0, items), Type::is_sequence, SEQUENCE)?;
            let mut leaves = Vec::new();
            Some(if flatten(items, Marks::NONE, &mut leaves) {
                Type::tuple(leaves)
            } else {
                Type::collection(Collection::Sequence, common(&leaves))
            })
        }
        ("reverse", [items]) => {
            expect((0, items), Type::is_sequence, SEQUENCE)?;
            Some(rearranged(items, items.items().map(|all| all.iter().rev().cloned().collect())))
        }
        ("one", [items]) => {
            expect((0, items), Type::is_sequence, SEQUENCE)?;
            Some(match items.items() {
                Some([]) if items.kind().is_none() => Type::NULL,
                Some([only]) => only.clone(),
                Some([_, _, ..]) => return invalid(0, "expected at most one element"),
                // An empty tuple results in `null` without a type.
                _ if items.kind() == Some(Collection::Sequence) => Type::UNKNOWN,
                _ => items.element(),
            })
        }
        ("compact" | "sort" | "distinct", [items]) => Some(rearranged(items, select(rule, items))),
        ("alltrue" | "anytrue", [items]) => {
            let decisive = rule == "anytrue";
            let is_decisive =
                |item: &Type| item.is_constant() && (item.as_bool() == Some(true)) == decisive;
            if items.is_present() && items.parts().any(is_decisive) {
                Some(Type::bool(decisive))
            } else {
                items.is_constant().then(|| Type::bool(!decisive))
            }
        }
        ("chunklist", [items, size]) => match whole(1, size)? {
            Some(..0) => return invalid(1, "expected a size of at least 0"),
            _ => Some(list_of(items.erased())),
        },
        ("matchkeys", [values, keys, wanted]) => {
            unified(&[keys, wanted], 2)?;
            if values.length().zip(keys.length()).is_some_and(|(a, b)| a != b) {
                return invalid(1, "expected as many keys as values");
            }
            Some(values.erased())
        }
        ("setunion" | "setintersection" | "setsubtract", _) => {
            let typed = arguments.iter().filter(|set| set.length() != Some(0) || !set.is_open());
            let of = Some(unified(&typed.collect::<Vec<_>>(), 1)?).filter(|set| !set.is_unknown());
            of.map(|of| combine_sets(rule, arguments, &of).unwrap_or(of))
        }
        ("setproduct", _) => {
            let mut sets = arguments.iter().enumerate();
            sets.try_for_each(|set| expect(set, Type::is_sequence, SEQUENCE))?;
            let element = |set: &Type| match set.kind() {
                Some(kind) if kind.is_exact() => set.element(),
                _ => Some(set.element()).filter(|of| !of.is_open()).unwrap_or(Type::UNKNOWN),
            };
            let pair = Type::tuple(arguments.iter().map(element)).erased();
            let kind =
                if arguments.iter().all(is_list) { Collection::List } else { Collection::Set };
            (!arguments.iter().any(Type::is_unknown)).then(|| Type::collection(kind, pair))
        }
        _ => None,
    })
}

/// Unifies the types of arguments, or fails for the one with the index `at`.
fn unified(types: &[&Type], at: usize) -> Result<Type, Failure> {
    unify(types).ok_or_else(|| Failure::Type(at, "expected arguments of the same type".into()))
}

/// Returns a list or tuple with elements of `source`, which are `items` if they are known.
fn rearranged(source: &Type, items: Option<Vec<Type>>) -> Type {
    match (source.kind().is_some_and(Collection::is_exact), items) {
        (true, Some(items)) => list(source.element(), items),
        (true, None) => Type::collection(Collection::List, source.element()),
        (false, Some(items)) if source.is_present() => Type::tuple(items),
        (false, Some(items)) => Type::tuple(items).erased(),
        (false, None) => Type::collection(Collection::Sequence, source.element()),
    }
}

/// Returns the elements of the result of `compact`, `sort` or `distinct` for a constant list.
fn select(rule: &str, items: &Type) -> Option<Vec<Type>> {
    let items = items.items().filter(|_| items.is_constant())?;
    let mut kept: Vec<(usize, &Type)> = items.iter().enumerate().collect();
    if rule == "compact" {
        kept.retain(|(_, item)| item.as_str().is_some_and(|text| !text.is_empty()));
    } else if items.iter().any(Type::is_null) {
        return None;
    } else {
        kept.sort_by(|a, b| compare(a.1, b.1));
    }
    if rule == "distinct" {
        kept.dedup_by(|a, b| compare(a.1, b.1).is_eq());
        kept.sort_by_key(|(at, _)| *at);
    }
    Some(kept.into_iter().map(|(_, item)| item.clone()).collect())
}

/// Returns the union, the intersection or the difference of constant sets that convert to `of`.
fn combine_sets(rule: &str, sets: &[Type], of: &Type) -> Option<Type> {
    let constant = |set: &Type| convert(set, of).ok().filter(Type::is_constant);
    let sets: Vec<Type> = sets.iter().map(constant).collect::<Option<_>>()?;
    let (first, others) = sets.split_first()?;

    // A set of objects has another order.
    let mut others: Vec<Vec<&Type>> = others.iter().map(|set| set.parts().collect()).collect();
    for elements in &mut others {
        elements.sort_by(|a, b| compare(a, b));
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

fn element(items: &Type, index: &Type) -> Outcome {
    expect((0, items), is_list, "a list")?;
    Ok(match (items.items(), whole(1, index)?.and_then(|at| usize::try_from(at).ok())) {
        (Some([]), _) => return invalid(0, "the list is empty"),
        (Some(all), Some(at)) => Some(all[at % all.len()].clone()),
        _ => Some(items.element()),
    })
}

fn slice(items: &Type, start: Option<i64>, end: Option<i64>) -> Outcome {
    expect((0, items), is_list, "a list")?;
    let bound = |at: usize, index: Option<i64>| match index.map(usize::try_from) {
        Some(Ok(index)) if items.length().is_none_or(|length| index <= length) => Ok(Some(index)),
        Some(_) => Err(Failure::Argument(at, "the index is out of range".into())),
        None => Ok(None),
    };
    let range = bound(1, start)?.zip(bound(2, end)?);
    if range.is_some_and(|(start, end)| start > end) {
        return Err(Failure::Argument(1, "the start is after the end".into()));
    }
    let part = items.items().zip(range).map(|(all, (start, end))| all[start..end].to_vec());
    Ok(Some(rearranged(items, part)))
}

fn concat(lists: &[Type]) -> Outcome {
    lists.iter().enumerate().try_for_each(|items| expect(items, is_list, "a list"))?;
    let joined = lists.iter().all(|items| items.items().is_some()).then(|| {
        let joined = Type::tuple(lists.iter().flat_map(Type::parts).cloned());
        if lists.iter().all(Type::is_present) { joined } else { joined.erased() }
    });
    let are_lists = lists.iter().all(|items| items.kind() == Some(Collection::List));
    match are_lists.then(|| unify(&lists.iter().collect::<Vec<_>>())).flatten() {
        Some(of) if !of.is_open() => {
            return Ok(joined.and_then(|joined| convert(&joined, &of).ok()).or(Some(of)));
        }
        None if joined.is_some() => return Ok(joined),
        _ => {}
    }
    let is_typed = |items: &&Type| items.length() != Some(0) || items.kind().is_some();
    let elements: Vec<Type> = lists.iter().filter(is_typed).map(Type::element).collect();
    Ok(Some(Type::collection(Collection::Sequence, common(&elements))))
}

fn coalesce(values: &[Type]) -> Outcome {
    let of = unified(&values.iter().collect::<Vec<_>>(), 1)?;
    let Some(first) = values.iter().find(|value| !value.is_null() && value.as_str() != Some(""))
    else {
        return invalid(0, "all arguments are `null` or empty");
    };
    // `null` without a type does not convert the only other argument.
    if of.is_unknown()
        && first.is_present()
        && values.iter().filter(|value| !value.is_null()).count() == 1
    {
        return Ok(Some(first.clone()));
    }
    let is_known = first.is_present() && !of.is_open();
    Ok(is_known.then(|| convert(first, &of).ok()).flatten().or(Some(of)))
}

fn coalesce_list(lists: &[Type]) -> Outcome {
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

/// Applies `index` or `contains`.
fn search(items: &Type, value: &Type, is_index: bool) -> Outcome {
    if !(items.is_unknown() || is_list(items) || (items.is_sequence() && !is_index)) {
        return invalid(0, &items.instead_of(if is_index { "a list" } else { SEQUENCE }));
    }
    if !items.is_present() || value.is_null() {
        return Ok(None);
    }
    for (at, item) in items.parts().enumerate() {
        match equals(item, value) {
            Some(true) => {
                return Ok(Some(if is_index { Type::count(at) } else { Type::bool(true) }));
            }
            Some(false) => {}
            None => return Ok(None),
        }
    }
    if is_index { invalid(1, "the list has no such element") } else { Ok(Some(Type::bool(false))) }
}

/// Collects the values in nested sequences, and returns whether their number is known.
fn flatten(value: &Type, outer: Marks, leaves: &mut Vec<Type>) -> bool {
    if !value.is_sequence() {
        leaves.push(value.clone().marked(outer));
        return value.is_constant();
    }
    if !value.is_present() {
        flatten(&value.element(), outer, leaves);
        return false;
    }
    let marks = outer | value.marks();
    value.parts().filter(|item| !flatten(item, marks, leaves)).count() == 0
}
