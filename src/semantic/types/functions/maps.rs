//! Rules of the functions on maps and objects.
//!
//! A [rule](super::rule) checks the arguments of a call, and computes what is known of its result. The elements of a
//! map share one type, whereas each attribute of an object has its own. So `values` returns a list for a map, and a
//! tuple for an object.

use super::rule::{
    CallFailure, Rule, RuleResult, RuleTable, expect_type, invalid_argument, invalid_value, list_of,
};
use super::sequences::lengths_differ;
use crate::semantic::types::convert::convert;
use crate::semantic::types::unify::{common, is_same};
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, ObjectField, Type};
use std::collections::BTreeMap;

const EXPECTED_MAP: &str = "a map or an object";

/// The rules of the functions on maps and objects.
pub(super) const RULES: &RuleTable = &[
    ("keys", Rule::Unary(apply_keys)),
    ("values", Rule::Unary(apply_values)),
    (
        "lookup",
        Rule::Variadic(|arguments| match arguments {
            [map, key, default @ ..] => apply_lookup(map, key, default.first()),
            _ => Ok(None),
        }),
    ),
    ("merge", Rule::Variadic(apply_merge)),
    ("transpose", Rule::Unary(|map| Ok(apply_transpose(map)))),
    ("zipmap", Rule::Binary(apply_zipmap)),
    ("templatefile", Rule::Binary(check_template_variables)),
    ("templatestring", Rule::Binary(check_template_variables)),
];

fn apply_keys(map: &Type) -> RuleResult {
    expect_type(0, map, Type::is_keyed, EXPECTED_MAP)?;
    let name = |field: &ObjectField| Type::string(field.name.clone());
    Ok(Some(list_entries(map, || Type::STRING, name)))
}

fn apply_values(map: &Type) -> RuleResult {
    expect_type(0, map, Type::is_keyed, EXPECTED_MAP)?;
    Ok(Some(list_entries(map, || map.element(), |field| field.value.clone())))
}

fn check_template_variables(_template: &Type, variables: &Type) -> RuleResult {
    expect_type(1, variables, Type::is_keyed, EXPECTED_MAP)?;
    Ok(None)
}

/// Returns a list for a map and a tuple for an object, with one item for each entry.
fn list_entries(
    map: &Type,
    item_type: impl Fn() -> Type,
    to_item: impl Fn(&ObjectField) -> Type,
) -> Type {
    match (map.kind(), map.fields()) {
        (Some(CollectionKind::Map), Some(fields)) => {
            list_of(item_type(), fields.iter().map(to_item))
        }
        (Some(CollectionKind::Map), None) => Type::collection(CollectionKind::List, item_type()),
        (_, Some(fields)) => Type::tuple(fields.iter().map(to_item)),
        (_, None) => Type::collection(CollectionKind::Sequence, item_type()),
    }
}

fn apply_lookup(map: &Type, key: &Type, default: Option<&Type>) -> RuleResult {
    expect_type(0, map, Type::is_keyed, EXPECTED_MAP)?;

    let is_map = map.kind() == Some(CollectionKind::Map);
    let default = match default {
        Some(default) if is_map => Some(convert_default(default, map)?),
        default => default.cloned(),
    };

    if let Some(name) = key.as_str()
        && map.fields().is_some()
    {
        return match map.field(name).cloned().or(default) {
            Some(value) if map.is_constant() => Ok(Some(value)),
            Some(value) => Ok(Some(element_of_partial_map(&value))),
            None if is_map => invalid_value(1, "the map has no such key"),
            None => invalid_argument(1, "the object has no such attribute"),
        };
    }

    let element = map.element();
    match default {
        // The default is only converted if the value turns out to be a map.
        Some(default) if !is_map && !is_same(&element, &default) => Ok(None),
        // What every element guarantees, like an attribute that is never `null`, needn't hold for the default.
        Some(_) if element.has_guaranteed_part() => {
            Ok(Some(element.erased().marked(element.marks())))
        }
        _ => Ok(Some(element)),
    }
}

/// Converts the default of `lookup` to the type of the elements, as the tool does for a map but not for an object.
fn convert_default(default: &Type, map: &Type) -> Result<Type, CallFailure> {
    let element = map.element();
    let converted =
        convert(default, &element).map_err(|mismatches| CallFailure::mismatch(2, mismatches))?;
    Ok(if element.is_open() { element } else { converted })
}

/// Returns the result of a call such as `lookup({ a = true, b = var.on }, "a")`. While a part of the map is
/// unknown, the tool only computes the type of the `element`.
fn element_of_partial_map(element: &Type) -> Type {
    // The tool learns a constant later, so as a condition, the result may prevent a failure.
    let marks = if element.is_constant() { Marks::GUARD } else { element.marks() };
    element.erased().marked(marks)
}

fn apply_merge(arguments: &[Type]) -> RuleResult {
    for (index, map) in arguments.iter().enumerate() {
        if map.is_null() {
            continue;
        }

        // After an argument without a type, such as a literal `null`, the tool accepts sets and empty lists.
        // A list of unknown length can be empty too.
        let is_tolerated =
            map.kind() == Some(CollectionKind::Set) || map.length().unwrap_or(0) == 0;
        if map.is_sequence() && is_tolerated && arguments[..index].iter().any(Type::is_unknown) {
            return Ok(None);
        }
        expect_type(index, map, Type::is_keyed, EXPECTED_MAP)?;
    }

    Ok(merged(arguments))
}

/// Returns the result of `merge` for valid arguments, or `None` if all of them are `null`.
fn merged(arguments: &[Type]) -> Option<Type> {
    let Some(first) = arguments.first() else { return Some(Type::object([])) };
    if arguments.iter().all(Type::is_null) {
        return None;
    }
    let maps = arguments.iter().filter(|map| !map.is_null());

    // The result is only known to be a map if all arguments are maps of the same type.
    let has_only_maps = arguments.iter().all(|map| map.kind() == Some(CollectionKind::Map));
    let has_type_of_first =
        |map: &Type| is_same(first, map) && (!map.is_open() || map.is_constant());
    let is_map = has_only_maps && arguments.iter().all(has_type_of_first);

    // Maps whose types differ or are partly unknown can result in a map or an object, so their keys are not
    // used.
    let is_kind_known = is_map || !has_only_maps || arguments.iter().all(Type::is_constant);
    let are_keys_known = maps.clone().all(|map| map.fields().is_some());
    if are_keys_known && is_kind_known {
        let fields = maps.clone().flat_map(|map| map.fields().unwrap_or_default());
        let object = Type::object(fields.cloned());

        // An argument that turns out to be `null` adds no attributes.
        if !maps.clone().all(Type::is_present) {
            return Some(object.erased());
        }
        if is_map {
            return Some(Type::filled(CollectionKind::Map, first.element(), object));
        }
        return Some(object);
    }

    if is_map {
        return Some(first.erased());
    }
    let elements: Vec<Type> =
        maps.filter(|map| map.length() != Some(0)).map(Type::element).collect();
    Some(Type::collection(CollectionKind::Mapping, common(&elements)))
}

/// Returns the result of `transpose`, which turns `{ a = ["x"], b = ["x"] }` into `{ x = ["a", "b"] }`.
fn apply_transpose(map: &Type) -> Option<Type> {
    let mut keys_by_value: BTreeMap<&str, Vec<Type>> = BTreeMap::new();
    for field in map.fields()? {
        for value in field.value.items()? {
            let keys = keys_by_value.entry(value.as_str()?).or_default();
            keys.push(Type::string(field.name.clone()));
        }
    }

    let fields = keys_by_value
        .into_iter()
        .map(|(value, keys)| ObjectField::new(value, list_of(Type::STRING, keys)));
    Some(Type::filled(CollectionKind::Map, map.element(), Type::object(fields)))
}

fn apply_zipmap(keys: &Type, values: &Type) -> RuleResult {
    expect_type(1, values, Type::is_list_or_tuple, "a list")?;
    if lengths_differ(keys, values) {
        return invalid_value(1, "expected as many values as keys");
    }

    let are_entries_known = keys.is_constant() && values.is_present();
    let object = if are_entries_known { zip_to_object(keys, values) } else { None };

    // A list of values results in a map, and a tuple in an object.
    let is_map = values.kind() == Some(CollectionKind::List);
    let result = match object {
        Some(object) if is_map => Type::filled(CollectionKind::Map, values.element(), object),
        Some(object) => object,
        None if is_map => Type::collection(CollectionKind::Map, values.element()),
        None => Type::collection(CollectionKind::Mapping, values.element()),
    };
    Ok(Some(result.marked(keys.all_marks().when(are_entries_known))))
}

/// Pairs constant keys with values. Returns `None` if a key is `null`.
fn zip_to_object(keys: &Type, values: &Type) -> Option<Type> {
    let mut fields = Vec::new();
    for (key, value) in keys.parts().zip(values.parts()) {
        fields.push(ObjectField::new(key.as_str()?, value.clone()));
    }
    Some(Type::object(fields))
}
