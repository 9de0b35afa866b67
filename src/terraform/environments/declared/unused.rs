//! Finds the names in flags and in `[[terraform.environments]]` that apply to no module. Each of them may be meant for
//! only some modules, so a single module cannot tell that it is misspelled.

use super::tables::{all_tables, similar_file};
use super::{Environments, Flags, ValueSource};
use crate::config::LoadedConfig;
use crate::config::terraform::{EnvironmentTable, InlineVariable};
use crate::db::Files;
use crate::providers::is_misspelled;
use crate::suggest::{did_you_mean, similar_name};
use crate::terraform::model::{Module, SymbolKind, has_configuration};
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns a message for each unused name, with the path of its configuration. `units` are the directories of the
/// run.
pub(crate) fn unused_names(
    configs: &[Arc<LoadedConfig>],
    units: &[&Path],
    files: Files<'_>,
) -> Vec<(PathBuf, String)> {
    let mut found = Vec::new();
    if let Some(Flags(flags)) = files.option() {
        for source in flags.sources() {
            if let ValueSource::Variable(inline) = source {
                let message = unknown_variable(inline, "`--var`", units, files);
                found.extend(message.map(|message| (PathBuf::from("."), message)));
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
        let messages = unused_in_table(table, &all, files);
        found.extend(messages.into_iter().map(|message| (table.source.path.clone(), message)));
    }
    found
}

/// Returns a message for each name in a table that none of its `modules` has.
fn unused_in_table(table: &EnvironmentTable, modules: &[&Path], files: Files<'_>) -> Vec<String> {
    let variables = table.variables.iter();
    let mut messages: Vec<_> = variables
        .filter_map(|inline| unknown_variable(inline, "`variables`", modules, files))
        .collect();

    let of_module = |module: &&Path| Environments::configured(module, files);
    let all: Vec<_> = modules.iter().filter_map(of_module).collect();
    let present: HashSet<&String> =
        all.iter().flat_map(|found| &found.present).map(|environment| &environment.name).collect();

    for name in table.names.iter().map(|name| &name.value).filter(|name| !present.contains(name)) {
        let mut absent = all.iter().flat_map(|found| &found.absent);
        if let Some((_, path)) = absent.find(|(absent, _)| absent == name) {
            let (shown, help) =
                (files.shown(path).display(), hint(similar_file(path, files).as_deref()));
            messages.push(format!(
                "no module has the environment `{name}`, since `{shown}` is missing{help}"
            ));
        }
    }
    messages
}

/// Returns a message if none of the `modules` can have a variable. `place` says what sets it.
fn unknown_variable(
    inline: &InlineVariable,
    place: &str,
    modules: &[&Path],
    files: Files<'_>,
) -> Option<String> {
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
    let help = hint(similar_name(name, &near));
    Some(format!(
        "{place} sets `{name}`, but none of the modules that it applies to has this variable{help}"
    ))
}

fn hint(similar: Option<&str>) -> String {
    similar.map(|name| format!("; {}", did_you_mean(name))).unwrap_or_default()
}
