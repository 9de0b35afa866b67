//! Misspelled names of optional attributes. HCL drops an attribute that the type does not declare, so
//! `{ prot = 80 }` converts to `object({ port = optional(number) })` without an error.

use super::convert::PathKey;
use super::value::{ObjectField, Type, TypeShape};
use crate::suggest::similar_name;

/// Number of misspellings in one value after which the search stops.
const MAX_MISSPELLINGS: usize = 20;

/// Finds attributes that a conversion of `value` to `target` drops, and whose name is similar to the name of an
/// optional attribute that is not set. Returns the path of each attribute, and the suggested name.
pub(crate) fn misspelled_attributes(value: &Type, target: &Type) -> Vec<(Vec<PathKey>, String)> {
    let mut misspellings = Vec::new();
    if target.is_primitive() || target.is_unknown() {
        return misspellings;
    }

    for (index, part) in value.parts().enumerate() {
        let name = value.fields().map(|fields| &fields[index].name);
        let key = || match name {
            Some(name) => PathKey::Name(name.clone()),
            None => PathKey::Index(index),
        };
        let declared_type = match target.shape() {
            TypeShape::Collection(_, elements) => Some(&elements.element_type),
            TypeShape::Tuple(item_types) => item_types.get(index),
            _ => name.and_then(|name| target.field(name)),
        };

        if let Some(declared_type) = declared_type {
            for (mut path, suggestion) in misspelled_attributes(part, declared_type) {
                path.insert(0, key());
                misspellings.push((path, suggestion));
            }
        } else if let Some(name) = name
            && let Some(declared_fields) = target.fields()
        {
            let mut candidates = unset_optional_names(value, declared_fields);
            // Two fixes must not give two attributes the same name.
            candidates.retain(|candidate| !is_suggested(candidate, &misspellings));

            if let Some(suggestion) = similar_name(name, &candidates) {
                misspellings.push((vec![key()], suggestion.to_owned()));
            }
        }

        if misspellings.len() >= MAX_MISSPELLINGS {
            break;
        }
    }
    misspellings
}

/// Returns the names of the optional `fields` that `value` does not have.
fn unset_optional_names<'f>(value: &Type, fields: &'f [ObjectField]) -> Vec<&'f str> {
    let is_unset =
        |field: &&ObjectField| field.default.is_some() && value.field(&field.name).is_none();
    fields.iter().filter(is_unset).map(|field| &*field.name).collect()
}

/// Checks whether `name` is already suggested for an attribute of the object itself, and not of a nested object.
fn is_suggested(name: &str, misspellings: &[(Vec<PathKey>, String)]) -> bool {
    misspellings.iter().any(|(path, suggestion)| path.len() == 1 && suggestion == name)
}
