//! Finds the variables and environments that flags or `[[terraform.environments]]` tables name, but that no module has.
//!
//! A name may be meant for only some modules, so the check of a single module cannot tell that it is misspelled.

use super::missing_files::similar_file_name;
use super::tables::all_tables;
use super::{DeclaredEnvironments, FlagEnvironment};
use crate::config::terraform::{EnvironmentTable, InlineVariable};
use crate::config::{Config, Located};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionReason, UnusedSetting, VariableSetting};
use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::model::{Module, SymbolKind, has_configuration};
use crate::providers::is_misspelled;
use crate::suggest::similar_name;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns a reason for each unused name, with the path of its configuration. `units` are the directories of the
/// run.
pub(crate) fn find_unmatched_names(
    configs: &[Arc<Config>],
    units: &[&Path],
    files: Files<'_>,
) -> Vec<(PathBuf, OmissionReason)> {
    let mut unused = Vec::new();

    if let Some(FlagEnvironment(flags)) = files.option() {
        for source in flags.sources() {
            if let ValueSource::Variable(variable) = source
                && let Some(reason) = check_variable(variable, VariableSetting::Flag, units, files)
            {
                unused.push((PathBuf::from("."), reason));
            }
        }
    }

    for (table, directory) in all_tables(configs) {
        for reason in check_table_in_repository(table, directory, units, files) {
            unused.push((table.source.path.clone(), reason));
        }
    }
    unused
}

/// Returns a reason for each name in a table that no module in the repository of `directory` has.
fn check_table_in_repository(
    table: &EnvironmentTable,
    directory: &Path,
    units: &[&Path],
    files: Files<'_>,
) -> Vec<OmissionReason> {
    let is_matched =
        |module: &&Path| table.modules.matches(module) && has_configuration(module, files);

    let modules_in_run: Vec<&Path> = units.iter().copied().filter(is_matched).collect();
    if modules_in_run.is_empty() {
        return Vec::new();
    }

    // The repository is only searched if the modules of the run leave a name unused.
    if check_table(table, &modules_in_run, files).is_empty() {
        return Vec::new();
    }

    let tree = files.tree(directory);
    let mut modules: Vec<&Path> =
        tree.directories.iter().map(|(path, _)| path.as_path()).filter(is_matched).collect();
    modules.extend(modules_in_run);
    check_table(table, &modules, files)
}

/// Returns a reason for each variable and each environment in a table that none of the `modules` has.
fn check_table(
    table: &EnvironmentTable,
    modules: &[&Path],
    files: Files<'_>,
) -> Vec<OmissionReason> {
    let mut reasons = Vec::new();
    for variable in &table.variables {
        reasons.extend(check_variable(variable, VariableSetting::EnvironmentTable, modules, files));
    }

    let module_environments: Vec<_> = modules
        .iter()
        .filter_map(|module| DeclaredEnvironments::from_configuration(module, files))
        .collect();
    let present_names: HashSet<&String> = module_environments
        .iter()
        .flat_map(|environments| &environments.present)
        .map(|environment| &environment.name)
        .collect();

    for Located { value: name, .. } in &table.names {
        if present_names.contains(name) {
            continue;
        }

        if let Some(path) =
            module_environments.iter().find_map(|environments| environments.missing_file(name))
        {
            let missing_file = files.shown(path).to_owned();
            reasons.push(OmissionReason::Setting {
                setting: UnusedSetting::AbsentEnvironment { name: name.clone(), missing_file },
                suggestion: similar_file_name(path, files),
            });
        }
    }
    reasons
}

/// Returns a reason if none of the `modules` can have the variable that a `setting` sets.
fn check_variable(
    variable: &InlineVariable,
    setting: VariableSetting,
    modules: &[&Path],
    files: Files<'_>,
) -> Option<OmissionReason> {
    let name = variable.name.as_str();

    let mut searched_modules = Vec::new();
    for directory in modules {
        let module = files.get::<Module>(directory);
        if module.find_by_names(SymbolKind::Variable, &[name]).is_some() {
            return None;
        }

        // The variable may be declared in code that cannot be read.
        if module.may_hide(&[name]) {
            return None;
        }
        searched_modules.push(module);
    }

    let candidates: Vec<&str> = searched_modules
        .iter()
        .flat_map(|module| module.symbols(SymbolKind::Variable))
        .map(|declaration| declaration.symbol.name())
        .filter(|candidate| is_misspelled(name, candidate))
        .collect();
    Some(OmissionReason::Setting {
        setting: UnusedSetting::UnknownVariable { name: name.to_owned(), setting },
        suggestion: similar_name(name, &candidates).map(str::to_owned),
    })
}
