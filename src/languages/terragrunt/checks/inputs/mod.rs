//! Compares the inputs of a unit with the variables of its module, and reports unknown inputs,
//! missing inputs and wrong types.

mod decoding;
pub(super) mod input_override;
mod input_types;
pub(super) mod passed_outputs;
pub(super) mod shared_inputs;
mod unset_variables;

use super::CHECKED_FILE;
use crate::db::{Files, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionReason, UncheckedCall};
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terraform::model::copies::ModuleLocation;
use crate::languages::terragrunt::input_keys::InputKeys;
use crate::languages::terragrunt::known_inputs::UnitInputs;
use crate::languages::terragrunt::model::placement::{is_run, may_run_in_copy};
use crate::languages::terragrunt::model::possible_names::names_read_from;
use crate::languages::terragrunt::model::stacks::StackIndex;
use crate::languages::terragrunt::model::unit_module::{UnitModule, reason_for_unknown_module};
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::unknown_argument;
use crate::syntax::document::Document;
use crate::text::PathText;
use foldhash::HashSet;
use shared_inputs::find_shared_typos;
use std::path::Path;
use unset_variables::{diagnose_unset, find_unset_variables};

/// Checks the inputs in a unit file.
pub(super) fn check(checker: &mut TableChecker<'_>, unit: &TerragruntUnit) {
    let files = checker.files;

    let Ok(ModuleLocation { directory: module_directory, .. }) = &unit.locate_module(files) else {
        return;
    };
    let module = files.get::<UnitModule>(&unit.directory);
    if !module.is_known() {
        return;
    }
    let Some(document) = checker.unit.parsed[CHECKED_FILE].document() else { return };

    let inputs = checker.unit.select("inputs").pop();
    let mut diagnostics = check_names(checker, unit, &module, module_directory, document, inputs);

    // With a deep merge, an included file can add the attributes that an object lacks here.
    if let Some(inputs) = inputs
        && !unit.may_merge_deeply
    {
        diagnostics.extend(input_types::check(checker, inputs, unit, module_directory));
    }

    // An included or copied file runs with other files around it, so the diagnostics may not hold there.
    // This is checked last, since it searches the repository.
    if !diagnostics.is_empty() && is_run(unit, files) {
        checker.report_in(
            CHECKED_FILE,
            diagnostics.into_iter().map(|diagnostic| module.qualify(diagnostic)),
        );
    }
}

/// Returns the diagnostics for inputs without a variable, and for required variables without an input.
fn check_names<'a>(
    checker: &mut TableChecker<'a>,
    unit: &TerragruntUnit,
    module: &UnitModule,
    module_directory: &Path,
    document: Document<'_>,
    inputs: Option<TableItem<'a>>,
) -> Vec<Diagnostic> {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];
    let mut diagnostics = Vec::new();
    let mut unset_variables = find_unset_variables(unit, module, files);

    // Suggesting a name that is already set would lead to a duplicate key.
    let keys = InputKeys::collect(document).literal_keys;
    let written_names: HashSet<&str> = keys.iter().map(|key| key.name.as_str()).collect();
    let variables = module.variables.iter().map(String::as_str);
    let candidates: Vec<&str> = variables.filter(|name| !written_names.contains(name)).collect();

    for key in &keys {
        let name = &key.name;
        if module.variables.contains(name) {
            continue;
        }

        // The input may only exist for another configuration, which reads `.inputs.NAME`.
        if may_be_read(path, name, files) {
            continue;
        }

        let suggestion = checker.similar_name_budget.similar_name(name, candidates.iter().copied());
        let mut diagnostic = unknown_argument::ignored_input(key.span, name, suggestion);

        // Renaming the key would replace the value from an include or a merged local.
        if suggestion.is_some_and(|variable| is_input(variable, unit, files)) {
            diagnostic.replace_fix_with_help();
        }
        let module_path = files.shown_with_dots(module_directory).with_slashes();
        diagnostics.push(diagnostic.label(unknown_argument::ignored_by(&module_path)));

        // A misspelled input is reported in place of the variable that it leaves without a value.
        unset_variables.retain(|variable| Some(*variable) != suggestion);
    }

    // If the misspelled input comes from a file that the unit reads or includes, it is reported in that file instead.
    if !unset_variables.is_empty() {
        for typo in find_shared_typos(unit, files) {
            unset_variables.retain(|variable| *variable != typo.variable);
        }
    }

    if !unset_variables.is_empty()
        && let Some(item) = inputs.or(checker.unit.top_level().next())
    {
        diagnostics.push(diagnose_unset(item.key().span, &unset_variables, unit, files));
    }
    diagnostics
}

/// Checks whether any of the objects that a unit merges into its inputs has the key `name`.
fn is_input(name: &str, unit: &TerragruntUnit, files: Files<'_>) -> bool {
    let inputs = files.get::<UnitInputs>(&unit.directory);
    inputs.objects.iter().flat_map(|object| &object.values).any(|input| *input.name == *name)
}

/// Checks whether another configuration may read the input `name` of the configuration at `path`.
fn may_be_read(path: &Path, name: &str, files: Files<'_>) -> bool {
    let readers = ConfigReaders::around(path, files);
    readers
        .readers_of(path)
        .into_iter()
        .any(|reader| names_read_from("inputs", reader, files).may_contain(name))
}

/// Returns the reason why the inputs in the unit file at `path` are not checked, so that the run can say so.
/// Returns `None` if they are checked, if the file is not run as a unit, or if stacks answer for its instances.
pub(crate) fn reason_for_unchecked_inputs(path: &Path, files: Files<'_>) -> Option<OmissionReason> {
    let unit = files.get::<TerragruntUnit>(parent(path));
    let stacks = StackIndex::around(path, files);
    if !stacks.instances_of(path).is_empty() {
        return None;
    }

    let reason = if files.file_type(path).is_json {
        UncheckedCall::UnitInJson.into()
    } else if may_run_in_copy(path, files) {
        // This comes first, since no copy of its module would get such a unit checked.
        stacks.why_without_instance(path, UncheckedCall::CopiedUnit).into()
    } else {
        reason_for_unknown_module(&unit, files)?
    };

    // A file that other files include is not a unit.
    if ConfigReaders::around(path, files).is_included(path) { None } else { Some(reason) }
}
