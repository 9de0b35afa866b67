//! Lists the resources that a module may deploy, for the checks of other languages.

use crate::db::Files;
use crate::diagnostic::omission::OmissionReason;
use crate::languages::interface::DeclaredResource;
use crate::languages::terraform::model::{
    ConstantScope, Declaration, Module, ModuleSources, SymbolKind, module_paths,
};
use crate::languages::terraform::purpose::{is_example, is_test_fixture};
use std::path::Path;

/// Returns the resources and data sources with one of the `type_names` in the module in `directory`. Examples, test
/// fixtures, and blocks without instances deploy nothing.
pub(super) fn deployed_resources(
    directory: &Path,
    type_names: &[&str],
    files: Files<'_>,
) -> Result<Vec<DeclaredResource>, OmissionReason> {
    if is_example(directory, files) || is_test_fixture(directory, files) {
        return Ok(Vec::new());
    }

    // Fast path: skip parsing if no file mentions any of the types.
    if !module_paths(directory, files).iter().any(|path| files.may_contain_any(path, type_names)) {
        return Ok(Vec::new());
    }

    // A syntax error in any file can hide a resource, its `count`, or the `source` of its provider.
    let module = files.get::<Module>(directory);
    if let Some((_, file)) = module.configuration_files().find(|(_, file)| file.is_broken()) {
        return Err(OmissionReason::UnknownResources { name: files.shown_name(&file.path) });
    }

    let sources = ModuleSources::new(&module, files);
    let mut constants = ConstantScope::new(&sources);
    let describe = |declaration: &Declaration| {
        let symbol = &declaration.symbol;
        let type_name = symbol.type_name().filter(|name| type_names.contains(name))?;

        let file = &module.files[declaration.file];
        if !file.is_primary() || files.is_excluded(&file.path) {
            return None;
        }
        if sources.is_disabled(declaration, |argument| constants.value_of(argument)) {
            return None;
        }

        Some(DeclaredResource {
            block_type: symbol.kind.block_type(),
            type_name: type_name.to_owned(),
            address: symbol.address.to_string(),
            provider: module.requirements.known_address(declaration.provider_name()?)?,
            path: file.path.clone(),
            header: declaration.header,
        })
    };

    let declarations = module.symbols(SymbolKind::Resource).chain(module.symbols(SymbolKind::Data));
    Ok(declarations.filter_map(describe).collect())
}
