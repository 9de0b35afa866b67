//! Rules of the functions on maps and objects.

use super::rule::{Failure, Outcome, expect_type, invalid, list};
use super::sequences::{is_list, lengths_differ};
use crate::types::convert::convert;
use crate::types::marks::Marks;
use crate::types::unify::{common, is_same};
use crate::types::value::{Collection, Field, Type};
use std::collections::BTreeMap;

const KEYED: &str = "a map or an object";

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("keys", [map]) => {
            expect_type(0, map, Type::is_keyed, KEYED)?;
            let name = |field: &Field| Type::string(field.name.clone());
            Ok(Some(list_entries(map, || Type::STRING, name)))
        }
        ("values", [map]) => {
            expect_type(0, map, Type::is_keyed, KEYED)?;
            Ok(Some(list_entries(map, || map.element(), |field| field.of.clone())))
        }
        ("lookup", [map, key, default @ ..]) => lookup(map, key, default.first()),
        ("merge", _) => merge(arguments),
        ("transpose", [map]) => Ok(transpose(map)),
        ("zipmap", [keys, values]) => zipmap(keys, values),
        ("templatefile" | "templatestring", [_, values]) => {
            expect_type(1, values, Type::is_keyed, KEYED).map(|()| None)
        }
        _ => Ok(None),
    }
}

/// Returns a list for a map and a tuple for an object, with one item of type `of` for each entry.
fn list_entries(map: &Type, of: impl Fn() -> Type, item: impl Fn(&Field) -> Type) -> Type {
    match (map.kind(), map.fields()) {
        (Some(Collection::Map), Some(fields)) => list(of(), fields.iter().map(item)),
        (Some(Collection::Map), None) => Type::collection(Collection::List, of()),
        (_, Some(fields)) => Type::tuple(fields.iter().map(item)),
        (_, None) => Type::collection(Collection::Sequence, of()),
    }
}

fn lookup(map: &Type, key: &Type, default: Option<&Type>) -> Outcome {
    expect_type(0, map, Type::is_keyed, KEYED)?;

    // For a map, but not for an object, the default is converted to the type of the elements.
    let is_map = map.kind() == Some(Collection::Map);
    let default = match default {
        Some(default) if is_map => {
            let element = map.element();
            let converted = convert(default, &element)
                .map_err(|mut all| Failure::Type(2, all.swap_remove(0).reason))?;
            Some(if element.is_open() { element } else { converted })
        }
        default => default.cloned(),
    };

    if let Some(name) = key.as_str()
        && map.fields().is_some()
    {
        return match map.field(name).cloned().or(default) {
            None if is_map => invalid(1, "the map has no such key"),
            None => Err(Failure::Argument(1, "the object has no such attribute".into())),
            found if map.is_constant() => Ok(found),
            // While a part of the map is unknown, the tool only computes the type of the result. It learns
            // the constant later, so as a condition, the result may be a guard.
            Some(found) if found.is_constant() => Ok(Some(found.erased().marked(Marks::GUARD))),
            Some(found) => Ok(Some(found.erased().marked(found.marks()))),
        };
    }

    let element = map.element();
    match default {
        // The default is only converted if the value turns out to be a map.
        Some(default) if !is_map && !is_same(&element, &default) => Ok(None),
        _ => Ok(Some(element)),
    }
}

fn merge(arguments: &[Type]) -> Outcome {
    for (at, map) in arguments.iter().enumerate().filter(|(_, map)| !map.is_null()) {
        // After an argument without a type, such as a literal `null`, the tool accepts sets and empty lists.
        // A list of unknown length can be empty too.
        let is_tolerated = map.kind() == Some(Collection::Set) || map.length().unwrap_or(0) == 0;
        if map.is_sequence() && is_tolerated && arguments[..at].iter().any(Type::is_unknown) {
            return Ok(None);
        }
        expect_type(at, map, Type::is_keyed, KEYED)?;
    }

    Ok(merged(arguments))
}

/// Returns the result of `merge` for valid arguments, or `None` if all of them are `null`.
fn merged(arguments: &[Type]) -> Option<Type> {
    let Some(first) = arguments.first() else { return Some(Type::object([])) };
    let maps = arguments.iter().filter(|map| !map.is_null());
    if arguments.iter().all(Type::is_null) {
        return None;
    }

    // The result is only known to be a map if all arguments are maps of the same type.
    let are_maps = arguments.iter().all(|map| map.kind() == Some(Collection::Map));
    let is_map = are_maps
        && arguments.iter().all(|map| is_same(first, map) && (!map.is_open() || map.is_constant()));

    // Maps whose types differ or are partly unknown can result in a map or an object, so their keys are not
    // used.
    let are_keys_known = maps.clone().all(|map| map.fields().is_some());
    if are_keys_known && (is_map || !are_maps || arguments.iter().all(Type::is_constant)) {
        let fields = maps.clone().flat_map(|map| map.fields().unwrap_or_default());
        let object = Type::object(fields.cloned());

        // An argument that turns out to be `null` adds no attributes.
        if !maps.clone().all(Type::is_present) {
            return Some(object.erased());
        }
        if is_map {
            return Some(Type::filled(Collection::Map, first.element(), object));
        }
        return Some(object);
    }

    if is_map {
        return Some(first.erased());
    }
    let elements: Vec<Type> =
        maps.filter(|map| map.length() != Some(0)).map(Type::element).collect();
    Some(Type::collection(Collection::Mapping, common(&elements)))
}

fn transpose(map: &Type) -> Option<Type> {
    let mut keys: BTreeMap<&str, Vec<Type>> = BTreeMap::new();
    for field in map.fields()? {
        for value in field.of.items()? {
            keys.entry(value.as_str()?).or_default().push(Type::string(field.name.clone()));
        }
    }
    let fields = keys.into_iter().map(|(value, keys)| Field::new(value, list(Type::STRING, keys)));
    Some(Type::filled(Collection::Map, map.element(), Type::object(fields)))
}

fn zipmap(keys: &Type, values: &Type) -> Outcome {
    expect_type(1, values, is_list, "a list")?;
    if lengths_differ(keys, values) {
        return invalid(1, "expected as many values as keys");
    }

    let pairs = keys.parts().zip(values.parts());
    let fields = pairs.map(|(key, value)| Some(Field::new(key.as_str()?, value.clone())));
    let is_known = keys.is_constant() && values.is_present();
    let fields: Option<Vec<Field>> = if is_known { fields.collect() } else { None };

    // A list of values results in a map, and a tuple in an object.
    let is_map = values.kind() == Some(Collection::List);
    let whole = match fields {
        Some(fields) if is_map => {
            Type::filled(Collection::Map, values.element(), Type::object(fields))
        }
        Some(fields) => Type::object(fields),
        None if is_map => Type::collection(Collection::Map, values.element()),
        None => Type::collection(Collection::Mapping, values.element()),
    };
    Ok(Some(whole.marked(keys.all_marks().when(is_known))))
}
