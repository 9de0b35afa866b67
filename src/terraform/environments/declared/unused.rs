//! Finds the names in flags and in `[[terraform.environments]]` that apply to no module. Each of them may be meant for
//! only some modules, so a single module cannot tell that it is misspelled.

use super::tables::{all_tables, similar_file};
use super::{Environments, Flags, ValueSource};
use crate::config::LoadedConfig;
use crate::config::terraform::{EnvironmentTable, InlineVariable};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionReason, UnusedSetting, VariableSetting};
use crate::providers::is_misspelled;
use crate::suggest::similar_name;
use crate::terraform::model::{Module, SymbolKind, has_configuration};
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns a reason for each unused name, with the path of its configuration. `units` are the directories of the
/// run.
pub(crate) fn unused_names(
    configs: &[Arc<LoadedConfig>],
    units: &[&Path],
    files: Files<'_>,
) -> Vec<(PathBuf, OmissionReason)> {
    let mut unused = Vec::new();
    if let Some(Flags(flags)) = files.option() {
        for source in flags.sources() {
            if let ValueSource::Variable(inline) = source {
                let reason = unknown_variable(inline, VariableSetting::Flag, units, files);
                unused.extend(reason.map(|reason| (PathBuf::from("."), reason)));
            }
        }
    }

    for (table, directory) in all_tables(configs) {
        let is_module = |directory: &&Path| {
            table.modules.matches(directory) && has_configuration(directory, files)
        };

        // The repository is only searched if the modules of the run leave a name unused.
        let in_run: Vec<&Path> = units.iter().copied().filter(is_module).collect();
        if in_run.is_empty() || unused_in_table(table, &in_run, files).is_empty() {
            continue;
        }
        let tree = files.tree(directory);
        let all: Vec<&Path> = tree
            .directories
            .iter()
            .map(|(path, _)| &**path)
            .filter(is_module)
            .chain(in_run)
            .collect();
        let reasons = unused_in_table(table, &all, files);
        unused.extend(reasons.into_iter().map(|reason| (table.source.path.clone(), reason)));
    }
    unused
}

/// Returns a reason for each name in a table that none of its `modules` has.
fn unused_in_table(
    table: &EnvironmentTable,
    modules: &[&Path],
    files: Files<'_>,
) -> Vec<OmissionReason> {
    let variables = table.variables.iter();
    let mut reasons: Vec<_> = variables
        .filter_map(|inline| {
            unknown_variable(inline, VariableSetting::EnvironmentTable, modules, files)
        })
        .collect();

    let of_module = |module: &&Path| Environments::configured(module, files);
    let all: Vec<_> = modules.iter().filter_map(of_module).collect();
    let present: HashSet<&String> =
        all.iter().flat_map(|found| &found.present).map(|environment| &environment.name).collect();

    for name in table.names.iter().map(|name| &name.value).filter(|name| !present.contains(name)) {
        let mut absent = all.iter().flat_map(|found| &found.absent);
        if let Some((_, path)) = absent.find(|(absent, _)| absent == name) {
            let missing_file = files.shown(path).to_owned();
            reasons.push(OmissionReason::Setting {
                setting: UnusedSetting::AbsentEnvironment { name: name.clone(), missing_file },
                suggestion: similar_file(path, files),
            });
        }
    }
    reasons
}

/// Returns a reason if none of the `modules` can have the variable that a `setting` sets.
fn unknown_variable(
    inline: &InlineVariable,
    setting: VariableSetting,
    modules: &[&Path],
    files: Files<'_>,
) -> Option<OmissionReason> {
    let name = inline.name.as_str();
    let all = || modules.iter().map(|directory| files.get::<Module>(directory));
    if all().any(|module| {
        module.named(SymbolKind::Variable, &[name]).is_some() || module.may_hide(&[name])
    }) {
        return None;
    }

    let all: Vec<_> = all().collect();
    let variables = all.iter().flat_map(|module| module.symbols(SymbolKind::Variable));
    let near: Vec<&str> = variables
        .map(|variable| variable.symbol.name())
        .filter(|known| is_misspelled(name, known))
        .collect();
    Some(OmissionReason::Setting {
        setting: UnusedSetting::UnknownVariable { name: name.to_owned(), setting },
        suggestion: similar_name(name, &near).map(str::to_owned),
    })
}
