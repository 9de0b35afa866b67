//! The parts of the type of an instance that do not come from a provider schema.

use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::semantic::types::{CollectionKind, Marks, ObjectField, Type, ValueReference};

thread_local! {
    /// Object with unknown attributes. Each thread has its own copy, since every use changes its reference count.
    static OPEN_OBJECT: Type = Type::collection(CollectionKind::Mapping, Type::UNKNOWN).unmarked(Marks::DEFERRED);
}

/// Returns the type of an object with unknown attributes.
pub(crate) fn open_object() -> Type {
    OPEN_OBJECT.with(Type::clone)
}

/// The attributes of the `random` provider that are only known after the apply, besides `id`.
const RANDOM_RESULTS: [&str; 5] = ["result", "hex", "dec", "b64_std", "b64_url"];

/// Marks the parts of an instance that are only known after the apply, if the plan creates the instance. Data
/// sources and ephemeral resources stay as they are.
pub(super) fn mark_as_created(
    instance: Type,
    resource: &Declaration,
    reference: &ValueReference<'_>,
) -> Type {
    if resource.symbol.kind != SymbolKind::Resource {
        return instance;
    }

    let address = &resource.symbol.address;
    if address.starts_with("random_") && selects_random_result(reference) {
        instance.marked(Marks::LATE)
    } else if address.starts_with("terraform_data.")
        && let Some(fields) = instance.fields()
    {
        // Unlike providers, Terraform knows that the `id` will not be `null`.
        let id = ObjectField::new("id", Type::some_string());
        Type::object(fields.iter().cloned().chain([id]))
            .or_null()
            .marked(instance.marks() | Marks::CREATED)
    } else {
        instance.marked(Marks::CREATED)
    }
}

/// Checks whether the last name in a reference is one of [`RANDOM_RESULTS`], as in `random_id.a.hex`.
fn selects_random_result(reference: &ValueReference<'_>) -> bool {
    let mut names = (1..reference.steps.len()).filter_map(|step| reference.name(step));
    names.next_back().is_some_and(|name| RANDOM_RESULTS.contains(&name))
}
