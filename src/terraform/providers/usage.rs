//! Whether anything uses a `provider` block. Terraform does not evaluate the others.

use crate::db::Files;
use crate::terraform::model::{
    Declaration, Definition, Module, References, local_calls, reachable,
};

/// Checks whether the `provider` block with this definition is known to be used.
pub(crate) fn is_used(provider: &Definition, module: &Module, files: Files<'_>) -> bool {
    let symbol = &provider.symbol;
    let has_alias = symbol.type_name().is_some();
    if has_alias {
        let references = References::of(module, files);
        return references.all().any(|(file, reference)| {
            reference.symbol == *symbol && module.files[file].role.is_configuration()
        });
    }
    let uses_it = |declaration: &Declaration| {
        declaration.resource().is_some_and(|resource| resource.provider.is_none())
            && declaration.provider_name() == Some(symbol.name())
    };
    let inherits = |called: &Module| {
        called.declarations.iter().any(uses_it) && called.symbol(&symbol.address).is_none()
    };
    let below = || reachable(&module.directory, |caller| local_calls(caller, files)).split_off(1);
    module.declarations.iter().any(uses_it)
        || below().iter().any(|directory| inherits(&files.get(directory)))
}
