//! Merges inputs for `merge_strategy = "deep"`.
//!
//! If the included file has `tags = { a = 1 }` and the unit has `tags = { b = 2 }`, the module gets
//! `tags = { a = 1, b = 2 }`. The included value is called the parent, and the value of the unit the child.

use crate::languages::terraform::deployment::InputsObject;
use crate::semantic::types::Type;

/// Merges each input in `objects` with the input of the same name in `included_objects`.
pub(crate) fn merge_included_values(
    objects: &mut [InputsObject],
    included_objects: &[InputsObject],
) {
    for input in objects.iter_mut().flat_map(|object| &mut object.values) {
        if let Some(included_value) = InputsObject::last_value(included_objects, &input.name) {
            input.value = merge_deeply(&included_value, &input.value);
        }
    }
}

/// Merges maps key by key, and joins lists. A primitive value of the child replaces the parent.
pub(crate) fn merge_deeply(parent: &Type, child: &Type) -> Type {
    if child.is_primitive() && child.is_present() {
        return child.clone();
    }

    let merged = merge_collections(parent, child).unwrap_or(Type::UNKNOWN);
    let marks = parent.marks() | child.marks();
    merged.marked(marks).due_to(child.first_cause()).due_to(parent.first_cause())
}

/// Merges two objects or two lists. Returns `None` for any other values.
fn merge_collections(parent: &Type, child: &Type) -> Option<Type> {
    if !parent.is_present() || !child.is_present() {
        return None;
    }

    if let Some(parent_fields) = parent.fields()
        && let Some(child_fields) = child.fields()
    {
        let merged_fields = child_fields.iter().map(|field| match parent.field(&field.name) {
            Some(parent_value) => field.with_value(merge_deeply(parent_value, &field.value)),
            None => field.clone(),
        });
        return Some(Type::object(parent_fields.iter().cloned().chain(merged_fields)));
    }

    if parent.is_sequence() && child.is_sequence() {
        return Some(Type::tuple(parent.parts().chain(child.parts()).cloned()));
    }
    None
}
