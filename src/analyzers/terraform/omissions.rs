//! The names of a module that could not be checked.

use crate::omission::{OmissionKind, Omissions};
use crate::terraform::{Absence, LocalModules, Module, ModuleFiles, SymbolKind};
use std::collections::BTreeSet;

/// Adds the references that a gap of the module may define.
pub(super) fn add_names(unit: &ModuleFiles, module: &Module<'_>, omissions: &mut Omissions) {
    let own = module.undefined().filter(|(file, _)| !unit.files[*file].is_generated);
    let undefined: BTreeSet<_> =
        own.map(|(_, found)| (&*found.symbol.address, found.symbol.name())).collect();
    let mut open = undefined
        .into_iter()
        .filter(|(_, name)| matches!(module.absence(name), Absence::Possible | Absence::Unlikely))
        .peekable();
    if open.peek().is_some() {
        omissions.add(
            OmissionKind::Names,
            &reasons(module),
            open.map(|(address, _)| address.to_owned()),
        );
    }
    let unread =
        unit.files.iter().filter(|file| file.index.names.has_unread_values && !file.is_generated);
    for file in unread.filter(|file| !file.index.names.incomplete) {
        let name = file.path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        omissions.add(
            OmissionKind::Values,
            "the parser rejects a value, such as an object with a repeated key",
            [name],
        );
    }
}

/// Adds the calls of local modules with gaps.
pub(super) fn add_calls(module: &Module<'_>, local: LocalModules<'_>, omissions: &mut Omissions) {
    let mut calls: Vec<_> = module.symbols(SymbolKind::Module).collect();
    calls.sort_by_key(|call| &call.first.symbol.address);
    for call in calls {
        if let Some(called) = call.path().and_then(local).filter(|called| !called.is_complete) {
            let reason = format!("a part of the module is not known: {}", reasons(called));
            omissions.add(
                OmissionKind::ModuleCall,
                &reason,
                [call.first.symbol.address.to_string()],
            );
        }
    }
}

fn reasons(module: &Module<'_>) -> String {
    let reasons: BTreeSet<&str> = module.gaps.iter().map(|gap| &*gap.reason).collect();
    if reasons.is_empty() {
        return "the directory has no `*.tf` files".to_owned();
    }
    Vec::from_iter(reasons).join("; ")
}
