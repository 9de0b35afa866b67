//! Whether anything uses a `provider` block. Terraform does not evaluate the others.

use super::local_name;
use super::versions::reachable;
use crate::db::Files;
use crate::terraform::{Calls, Definition, Details, ModuleFiles, SymbolKind};

/// Checks whether the `provider` block with this definition is known to be used.
pub(in crate::terraform) fn is_used(
    provider: &Definition,
    module: &ModuleFiles,
    files: Files<'_>,
) -> bool {
    let symbol = &provider.symbol;
    if symbol.type_name().is_some() {
        let mut references = module.configuration().flat_map(|names| &names.references);
        return references.any(|reference| reference.symbol == *symbol);
    }
    let has_resource = |module: &ModuleFiles| {
        module.configuration().flat_map(|names| &names.definitions).any(|definition| {
            matches!(definition.details, Details::Resource { provider: None, .. })
                && local_name(definition) == Some(symbol.name())
        })
    };
    let inherits = |module: &ModuleFiles| {
        let mut definitions = module.configuration().flat_map(|names| &names.definitions);
        has_resource(module)
            && !definitions
                .any(|own| own.symbol.kind == SymbolKind::Provider && own.symbol == *symbol)
    };
    let called = || reachable(&module.directory, |caller| files.get::<Calls>(caller).0.clone());
    has_resource(module) || called()[1..].iter().any(|directory| inherits(&files.get(directory)))
}
