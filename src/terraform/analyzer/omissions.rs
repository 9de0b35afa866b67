//! The names, values and calls of a module that could not be checked.

use crate::omission::{OmissionKind, Omissions};
use crate::terraform::{Absence, LocalModules, Module, ModuleFiles, SymbolKind};
use std::collections::BTreeSet;

/// Adds the references that a gap of the module may define.
pub(crate) fn add_names(unit: &ModuleFiles, module: &Module<'_>, omissions: &mut Omissions) {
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
}

/// Adds the files with values that the parser rejects, or that set the variables of an unknown module.
pub(crate) fn add_values(unit: &ModuleFiles, omissions: &mut Omissions) {
    let is_module = unit.configuration().next().is_some();
    for file in unit.files.iter().filter(|file| !file.is_generated && !file.index.names.incomplete)
    {
        let names = &file.index.names;
        let reason = if names.has_unread_values {
            "the parser rejects a value, such as an object with a repeated key"
        } else if !is_module && !names.values.is_empty() {
            "there is no module in this directory whose variables they could be compared with"
        } else {
            continue;
        };
        let name = file.path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        omissions.add(OmissionKind::Values, reason, [name]);
    }
}

/// Adds the calls of local modules with gaps.
pub(crate) fn add_calls(module: &Module<'_>, local: LocalModules<'_>, omissions: &mut Omissions) {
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
