//! The names, values and calls of a module that could not be checked.
//!
//! An *omission* is a note in the report about such a part. A *gap* is a part of a module that cannot be read, such
//! as a file with a syntax error.

use crate::db::Files;
use crate::diagnostic::omission::{
    GapReason, GapReasons, OmissionKind, OmissionReason, Omissions, UncheckedCall,
    UncheckedEnvironment, UncheckedInputs, UncheckedValues,
};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::environments::declared::FlagEnvironment;
use crate::languages::terraform::environments::declared::{DeclaredEnvironments, find_file_users};
use crate::languages::terraform::evaluation::add_declared_omissions;
use crate::languages::terraform::model::{
    FileReferences, Module, ModuleFile, ModuleReferences, NameAbsence, SymbolKind,
};
use crate::languages::terraform::pass::ModuleQueries;
use crate::languages::terraform::purpose::has_backend_settings;
use crate::source::file_types::Role;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Adds everything in a module that goes unchecked to `omissions`.
pub(super) fn add_module_omissions(
    module: &Module,
    queries: &dyn ModuleQueries,
    omissions: &mut Omissions,
) {
    add_unchecked_names(module, queries.references(), omissions);
    add_unchecked_values(module, queries, omissions);
    add_unchecked_calls(module, queries, omissions);
}

/// Adds the parts of the module that cannot be read, with the undefined names that they may define.
fn add_unchecked_names(module: &Module, references: &ModuleReferences, omissions: &mut Omissions) {
    if module.is_complete && module.gaps.is_empty() {
        return;
    }

    let undefined: BTreeSet<_> = references
        .undefined_references(module)
        .filter(|(file, _)| module.files[*file].is_own())
        .map(|(_, reference)| (&*reference.symbol.address, reference.symbol.name()))
        .collect();

    // Names that are certainly or probably undefined are reported, and so do not count as unchecked.
    let mut addresses = Vec::new();
    for (address, name) in undefined {
        if matches!(module.absence(name), NameAbsence::Possible | NameAbsence::Unlikely) {
            addresses.push(address.to_owned());
        }
    }

    let has_unread_parts = !module.is_complete && !module.gaps.is_empty();
    if has_unread_parts || !addresses.is_empty() {
        let reason = OmissionReason::IncompleteModule { gaps: gap_reasons(module) };
        omissions.add(OmissionKind::Names, reason, addresses);
    }
}

/// Adds the files with values that the parser rejects, or that set the variables of an unknown module.
fn add_unchecked_values(module: &Module, queries: &dyn ModuleQueries, omissions: &mut Omissions) {
    let files = queries.analysis().files;
    let mut seen_users = HashSet::default();

    for (file, references) in module.files.iter().zip(&queries.references().files) {
        // A broken configuration file is a gap of the module, which `add_unchecked_names` covers.
        if let Some(broken_file) = file.why_broken(&file.path)
            && !file.role.is_configuration()
        {
            // A variable file neither defines nor uses names, but a test can use them.
            let kind =
                if file.role == Role::Values { OmissionKind::Values } else { OmissionKind::Names };
            omissions.add(kind, broken_file, None);
        }
        if !file.is_own() || file.is_broken() {
            continue;
        }

        if file.role == Role::Values {
            add_omissions_of_users(&file.path, &mut seen_users, omissions, files);
        }

        if let Some(reason) = why_values_are_unchecked(file, references, module, queries) {
            let is_unused = reason == UncheckedEnvironment::NoModule.into();
            let kind = if is_unused { OmissionKind::VariableFile } else { OmissionKind::Values };
            omissions.add(kind, reason, [file.name()]);
        }
    }
}

/// Adds the omissions in the environments of the modules that load a variable file. A value in the file is not
/// checked if another file of an environment cannot be read, since that file may replace the value.
fn add_omissions_of_users(
    variable_file: &Path,
    seen_users: &mut HashSet<PathBuf>,
    omissions: &mut Omissions,
    files: Files<'_>,
) {
    for user in find_file_users(variable_file, files).iter() {
        if seen_users.insert(user.clone())
            && let Some(environments) = DeclaredEnvironments::from_configuration(user, files)
        {
            add_declared_omissions(&environments, omissions, files);
        }
    }
}

/// Returns why the values in a valid file of the `module` are not checked, or `None` if they are.
fn why_values_are_unchecked(
    file: &ModuleFile,
    references: &FileReferences,
    module: &Module,
    queries: &dyn ModuleQueries,
) -> Option<OmissionReason> {
    if !references.unparsed_values.is_empty() {
        return Some(OmissionReason::Values(UncheckedValues::TooLarge));
    }

    let has_configuration = || module.configuration_files().next().is_some();
    let owns_values = || has_configuration() && !module.has_only_settings();
    if !file.values.is_empty() && !owns_values() && queries.module_of_values(file).is_none() {
        // A file for `init -backend-config` sets no variables, and a unit has its own module.
        let files = queries.analysis().files;
        if has_backend_settings(&file.path, files)
            || orchestrator(files).uses_variable_file(&file.path, files)
        {
            return None;
        }

        // The flags pick one environment of the module, and leave out the others on purpose.
        if files.option::<FlagEnvironment>().is_some()
            && nearest_module(&file.path, files).is_some()
        {
            return None;
        }
        return Some(OmissionReason::Environment(UncheckedEnvironment::NoModule));
    }

    match file.role {
        Role::Test if !has_configuration() => {
            Some(OmissionReason::Inputs(UncheckedInputs::TestWithoutModule))
        }
        Role::Test if file.is_json() => Some(OmissionReason::Inputs(UncheckedInputs::TestInJson)),
        _ => None,
    }
}

/// Adds the calls of modules that cannot be read completely.
fn add_unchecked_calls(module: &Module, queries: &dyn ModuleQueries, omissions: &mut Omissions) {
    let mut calls: Vec<_> = module.symbols(SymbolKind::Module).collect();
    calls.sort_by_key(|call| &call.symbol.address);

    for call in calls {
        if let Some(child) = queries.child_module_of(call)
            && !child.is_complete
        {
            let reason = UncheckedCall::IncompleteModule { gaps: gap_reasons(&child) };
            omissions.add(OmissionKind::ModuleCall, reason, [call.symbol.address.to_string()]);
        }
    }
}

/// Returns the reasons why parts of a module are not known.
fn gap_reasons(module: &Module) -> GapReasons {
    if module.gaps.is_empty() {
        return GapReasons([GapReason::NoConfiguration].into());
    }
    GapReasons(module.gaps.iter().map(|gap| gap.reason.clone()).collect())
}
