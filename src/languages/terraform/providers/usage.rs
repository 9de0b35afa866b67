//! Finds out whether a `provider` block is used. Terraform does not evaluate unused ones.

use crate::db::Files;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleReferences, WrittenDefinition, local_calls, reachable_directories,
};

/// Checks whether the `provider` block with this definition is known to be used.
pub(crate) fn is_provider_used(
    provider: &WrittenDefinition,
    module: &Module,
    files: Files<'_>,
) -> bool {
    let symbol = &provider.symbol;

    // A configuration with an alias is only used through a reference, such as `provider = aws.west`.
    let has_alias = symbol.type_name().is_some();
    if has_alias {
        let references = ModuleReferences::of(module, files);
        return references.all().any(|(file, reference)| {
            reference.symbol == *symbol && module.files[file].role.is_configuration()
        });
    }

    // The default configuration is used by the resources that do not select one.
    let uses_default = |declaration: &Declaration| {
        declaration.resource().is_some_and(|resource| resource.provider.is_none())
            && declaration.provider_name() == Some(symbol.name())
    };
    if module.declarations.iter().any(uses_default) {
        return true;
    }

    // A child module inherits the default configuration, unless it has a `provider` block of its own. The
    // search starts with `module` itself, which is skipped.
    let directories = reachable_directories(&module.directory, |caller| local_calls(caller, files));
    directories.skip(1).any(|directory| {
        let child = files.get::<Module>(&directory);
        child.declarations.iter().any(uses_default) && child.symbol(&symbol.address).is_none()
    })
}
