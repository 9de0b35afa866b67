//! Misspelled names of optional attributes. HCL drops an attribute that the type does not declare, so
//! `{ prot = 80 }` converts to `object({ port = optional(number) })` without an error.

use super::convert::Key;
use super::value::{Field, Shape, Type};
use crate::suggest::similar_name;

/// Number of misspellings in one value after which the search stops.
const MAX_MISSPELLINGS: usize = 20;

/// Finds attributes that a conversion of `value` to `target` drops, and whose name is similar to
/// that of an optional attribute that is not set. Returns the path of each, and the suggested name.
pub(crate) fn misspelled_attributes(value: &Type, target: &Type) -> Vec<(Vec<Key>, String)> {
    let mut found = Vec::new();
    if target.is_primitive() || target.is_unknown() {
        return found;
    }

    for (at, part) in value.parts().enumerate() {
        let name = value.fields().map(|fields| &fields[at].name);
        let key = || name.map_or(Key::Index(at), |name| Key::Name(name.clone()));
        let declared = match target.shape() {
            Shape::Collection(_, elements) => Some(&elements.of),
            Shape::Tuple(types) => types.get(at),
            _ => name.and_then(|name| target.field(name)),
        };

        if let Some(declared) = declared {
            for (mut path, suggestion) in misspelled_attributes(part, declared) {
                path.insert(0, key());
                found.push((path, suggestion));
            }
        } else if let (Some(name), Some(fields)) = (name, target.fields()) {
            // Two fixes must not give two attributes the same name.
            let mut unset = unset_optional_names(value, fields);
            unset
                .retain(|name| !found.iter().any(|(path, taken)| path.len() == 1 && taken == name));
            if let Some(suggestion) = similar_name(name, &unset) {
                found.push((vec![key()], suggestion.to_owned()));
            }
        }

        if found.len() >= MAX_MISSPELLINGS {
            break;
        }
    }
    found
}

/// Returns the names of the optional `fields` that `value` does not have.
fn unset_optional_names<'f>(value: &Type, fields: &'f [Field]) -> Vec<&'f str> {
    let is_unset = |field: &&Field| field.default.is_some() && value.field(&field.name).is_none();
    fields.iter().filter(is_unset).map(|field| &*field.name).collect()
}
