//! The names, values and calls of a module that could not be checked.

use crate::diagnostic::omission::{
    GapReasons, OmissionKind, OmissionReason, Omissions, UncheckedCall, UncheckedEnvironment,
    UncheckedInputs, UncheckedValues,
};
use crate::sort;
use crate::terraform::environments::declared::{Environments, users_of};
use crate::terraform::evaluation::add_declared_omissions;
use crate::terraform::model::{Absence, Module, References, Role, SymbolKind};
use crate::terraform::pass::ModuleQueries;
use crate::terraform::purpose::has_backend_settings;
use foldhash::HashSet;
use std::collections::BTreeSet;

/// Adds everything in a module that goes unchecked to `omissions`.
pub(super) fn add_all(module: &Module, queries: &dyn ModuleQueries, omissions: &mut Omissions) {
    add_names(module, queries.references(), omissions);
    add_values(module, queries, omissions);
    add_calls(module, queries, omissions);
}

/// Adds the parts of the module that cannot be read, with the undefined names that they may define.
fn add_names(module: &Module, references: &References, omissions: &mut Omissions) {
    if module.is_complete && module.gaps.is_empty() {
        return;
    }

    let own = references.undefined(module).filter(|(file, _)| module.files[*file].is_own());
    let undefined: BTreeSet<_> =
        own.map(|(_, reference)| (&*reference.symbol.address, reference.symbol.name())).collect();

    // Names that are certainly or probably undefined are reported, and so do not count as unchecked.
    let mut addresses = Vec::new();
    for (address, name) in undefined {
        if matches!(module.absence(name), Absence::Possible | Absence::Unlikely) {
            addresses.push(address.to_owned());
        }
    }
    if !addresses.is_empty() || (!module.is_complete && !module.gaps.is_empty()) {
        let reason = OmissionReason::IncompleteModule { gaps: gap_reasons(module) };
        omissions.add(OmissionKind::Names, reason, addresses);
    }
}

/// Adds the files with values that the parser rejects, or that set the variables of an unknown module.
fn add_values(module: &Module, queries: &dyn ModuleQueries, omissions: &mut Omissions) {
    let files = queries.analysis().files;
    let is_module = module.configuration().next().is_some();
    let mut seen_users = HashSet::default();

    for (file, references) in module.files.iter().zip(&queries.references().files) {
        // A broken configuration file is a gap of the module.
        if file.is_broken() && !file.role.is_configuration() {
            omissions.add_unreadable(&file.path);
        }
        if !file.is_own() || file.is_broken() {
            continue;
        }

        // A value is not checked if a file that cannot be read may replace it.
        if file.role == Role::Values {
            let users = users_of(&file.path, files);
            let new_users = users.iter().filter(|user| seen_users.insert((*user).clone()));
            for declared in new_users.filter_map(|user| Environments::configured(user, files)) {
                add_declared_omissions(&declared, omissions, files);
            }
        }

        let reason = if !references.unread.is_empty() {
            OmissionReason::Values(UncheckedValues::RejectedByParser)
        } else if !is_module && !file.values.is_empty() && queries.module_of_values(file).is_none()
        {
            if has_backend_settings(&file.path, files) {
                continue;
            }
            OmissionReason::Environment(UncheckedEnvironment::NoModule)
        } else if file.role == Role::Test && !is_module {
            OmissionReason::Inputs(UncheckedInputs::TestWithoutModule)
        } else if file.role == Role::Test && file.is_json() {
            OmissionReason::Inputs(UncheckedInputs::TestInJson)
        } else {
            continue;
        };
        omissions.add(OmissionKind::Values, reason, [file.name()]);
    }
}

/// Adds the calls of modules that cannot be read completely.
fn add_calls(module: &Module, queries: &dyn ModuleQueries, omissions: &mut Omissions) {
    let mut calls: Vec<_> = module.symbols(SymbolKind::Module).collect();
    sort::by_key(&mut calls, |call| &call.symbol.address);

    for call in calls {
        if let Some(called) = queries.called(call)
            && !called.is_complete
        {
            let reason = UncheckedCall::IncompleteModule { gaps: gap_reasons(&called) };
            omissions.add(OmissionKind::ModuleCall, reason, [call.symbol.address.to_string()]);
        }
    }
}

/// Returns the reasons why parts of a module are not known.
fn gap_reasons(module: &Module) -> GapReasons {
    GapReasons(module.gaps.iter().map(|gap| gap.reason.clone()).collect())
}
