//! Rules of the functions on maps and objects.

use super::rule::{Failure, Outcome, expect, invalid, list};
use super::sequences::is_list;
use crate::types::convert::convert;
use crate::types::marks::Marks;
use crate::types::unify::{common, is_same};
use crate::types::value::{Collection, Field, Type};
use std::sync::Arc;

const KEYED: &str = "a map or an object";

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("keys", [map]) => {
            expect((0, map), Type::is_keyed, KEYED)?;
            let name = |field: &Field| Type::string(Arc::clone(&field.name));
            Ok(Some(listed(map, || Type::STRING, name)))
        }
        ("values", [map]) => {
            expect((0, map), Type::is_keyed, KEYED)?;
            Ok(Some(listed(map, || map.element(), |field| field.of.clone())))
        }
        ("lookup", [map, key, default @ ..]) => lookup(map, key, default.first()),
        ("merge", _) => merge(arguments),
        ("zipmap", [keys, values]) => zipmap(keys, values),
        ("templatefile" | "templatestring", [_, values]) => {
            expect((1, values), Type::is_keyed, KEYED).map(|()| None)
        }
        _ => Ok(None),
    }
}

/// Returns a list for a map and a tuple for an object, with one item of type `of` for each entry.
fn listed(map: &Type, of: impl Fn() -> Type, item: impl Fn(&Field) -> Type) -> Type {
    match (map.kind(), map.fields()) {
        (Some(Collection::Map), Some(fields)) => list(of(), fields.iter().map(item)),
        (Some(Collection::Map), None) => Type::collection(Collection::List, of()),
        (_, Some(fields)) => Type::tuple(fields.iter().map(item)),
        (_, None) => Type::collection(Collection::Sequence, of()),
    }
}

fn lookup(map: &Type, key: &Type, default: Option<&Type>) -> Outcome {
    expect((0, map), Type::is_keyed, KEYED)?;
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
    Ok(match (key.as_str().filter(|_| map.fields().is_some()), default) {
        (Some(name), default) => match map.field(name).cloned().or(default) {
            None if is_map => return invalid(1, "the map has no such key"),
            None => return Err(Failure::Argument(1, "the object has no such attribute".into())),
            found if map.is_constant() => found,
            // The tool only computes the type unless it knows the whole map.
            Some(found) if found.is_constant() => Some(found.erased().marked(Marks::GUARD)),
            Some(found) => Some(found.erased().marked(found.marks())),
        },
        (None, Some(default)) if !is_map => {
            // The default is only converted if the value turns out to be a map.
            Some(map.element()).filter(|element| is_same(element, &default))
        }
        (None, _) => Some(map.element()),
    })
}

fn merge(arguments: &[Type]) -> Outcome {
    for (at, map) in arguments.iter().enumerate().filter(|(_, map)| !map.is_null()) {
        // After a `null` without a type, sets and empty lists are accepted.
        let is_tolerated = map.kind() == Some(Collection::Set) || map.length().unwrap_or(0) == 0;
        if map.is_sequence() && is_tolerated && arguments[..at].iter().any(Type::is_unknown) {
            return Ok(None);
        }
        expect((at, map), Type::is_keyed, KEYED)?;
    }
    let Some(first) = arguments.first() else { return Ok(Some(Type::object([]))) };
    let maps = arguments.iter().filter(|map| !map.is_null());
    if maps.clone().next().is_none() {
        return Ok(None);
    }
    let are_maps = arguments.iter().all(|map| map.kind() == Some(Collection::Map));
    let is_map = are_maps && arguments.iter().all(|map| is_same(first, map) && !map.is_open());
    if maps.clone().all(|map| map.fields().is_some()) && (is_map || !are_maps) {
        let fields = maps.clone().flat_map(|map| map.fields().unwrap_or_default());
        let merged = Type::object(fields.cloned());
        return Ok(Some(match maps.clone().all(Type::is_present) {
            true if is_map => Type::filled(Collection::Map, first.element(), merged),
            true => merged,
            // An argument that is `null` adds no attributes.
            false => merged.erased(),
        }));
    }
    if is_map {
        return Ok(Some(first.erased()));
    }
    let elements: Vec<Type> =
        maps.filter(|map| map.length() != Some(0)).map(Type::element).collect();
    Ok(Some(Type::collection(Collection::Mapping, common(&elements))))
}

fn zipmap(keys: &Type, values: &Type) -> Outcome {
    expect((1, values), is_list, "a list")?;
    if keys.length().zip(values.length()).is_some_and(|(keys, values)| keys != values) {
        return invalid(1, "expected as many values as keys");
    }
    let pairs = keys.parts().zip(values.parts());
    let fields = pairs.map(|(key, value)| Some(Field::new(key.as_str()?, value.clone())));
    let is_known = keys.is_constant() && values.is_present();
    let content = fields.collect::<Option<Vec<Field>>>().filter(|_| is_known).map(Type::object);
    let whole = match (content, values.kind() == Some(Collection::List)) {
        (Some(content), true) => Type::filled(Collection::Map, values.element(), content),
        (Some(content), false) => content,
        (None, true) => Type::collection(Collection::Map, values.element()),
        (None, false) => Type::collection(Collection::Mapping, values.element()),
    };
    Ok(Some(whole.marked(keys.all_marks().when(is_known))))
}
