//! Compares the inputs of a unit with the variables of its local module, and reports unknown inputs,
//! missing inputs and wrong types.

use super::read_inputs::misspelled_inputs;
use super::unit_module::UnitModule;
use super::{CHECKED_FILE, input_types, passed_outputs};
use crate::db::{Files, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedCall;
use crate::messages::{missing_argument, unknown_argument};
use crate::syntax::document::Document;
use crate::table_checker::{TableChecker, TableItem};
use crate::terraform::scripts::RepositoryScripts;
use crate::terragrunt::arguments::may_pass_variable;
use crate::terragrunt::known_inputs::UnitInputs;
use crate::terragrunt::placement::{is_template, runs_in_place};
use crate::terragrunt::reads::names_read_from;
use crate::terragrunt::settings::may_merge_deeply;
use crate::terragrunt::symbols::ModuleNames;
use crate::terragrunt::{ConfigReaders, TerragruntUnit};
use foldhash::HashSet;
use std::path::Path;

/// Checks the inputs in the own configuration of a unit.
pub(super) fn check(checker: &mut TableChecker<'_>, unit: &TerragruntUnit) {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];

    let Some(source) = unit.module() else { return };
    let module = files.get::<UnitModule>(&unit.directory);
    if !module.is_known() {
        return;
    }
    let Some(document) = checker.unit.parsed[CHECKED_FILE].document() else { return };

    let inputs = checker.unit.select("inputs").pop();
    let mut diagnostics = check_names(checker, unit, &module, document, inputs);

    // With a deep merge, an included file can add the attributes that an object lacks here.
    if let Some(inputs) = inputs
        && !may_merge_deeply(path, files)
    {
        diagnostics.extend(input_types::check(checker, inputs, unit, source));
        diagnostics.extend(passed_outputs::check(checker, inputs, source));
    }

    // An included or copied file runs with other files around it, so the diagnostics may not hold there.
    // This is checked last, since it searches the repository.
    if !diagnostics.is_empty() && runs_in_place(path, files) {
        checker.report_in(CHECKED_FILE, diagnostics);
    }
}

/// Returns the diagnostics for inputs without a variable, and for required variables without an input.
fn check_names<'a>(
    checker: &mut TableChecker<'a>,
    unit: &TerragruntUnit,
    module: &UnitModule,
    document: Document<'_>,
    inputs: Option<TableItem<'a>>,
) -> Vec<Diagnostic> {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];
    let mut diagnostics = Vec::new();
    let mut missing = missing_variables(unit, module, files);

    for input in ModuleNames::of_inputs(document, &unit.modules).occurrences {
        let name = &input.symbol.name;
        if module.variables.contains(name) || may_be_read(path, name, files) {
            continue;
        }

        let suggestion = checker
            .similar_name_budget
            .similar_name(name, module.variables.iter().map(String::as_str));
        diagnostics.push(unknown_argument::ignored(input.name, name, suggestion));

        // A misspelled input is reported in place of the variable that it leaves without a value.
        missing.retain(|variable| Some(*variable) != suggestion);
    }

    // If the misspelled input comes from a file that the unit reads, it is reported in that file instead.
    if !missing.is_empty() {
        for input in misspelled_inputs(unit, &missing, files) {
            missing.retain(|variable| *variable != input.variable);
        }
    }

    // A missing input is only a warning, since the environment or `-var-file` can set a variable.
    if !missing.is_empty()
        && let Some(item) = inputs.or(checker.unit.top_level().next())
    {
        diagnostics.push(missing_argument::missing(item.key().span, "input", &missing).warning());
    }
    diagnostics
}

/// Returns the required variables of the module that nothing sets. It is empty unless all inputs are known.
pub(super) fn missing_variables<'m>(
    unit: &TerragruntUnit,
    module: &'m UnitModule,
    files: Files<'_>,
) -> Vec<&'m str> {
    if !module.is_known() || module.required.is_empty() {
        return Vec::new();
    }

    let inputs = files.get::<UnitInputs>(&unit.directory);
    if !inputs.objects.iter().all(|object| object.is_complete) {
        return Vec::new();
    }

    let input_names: HashSet<&str> =
        inputs.objects.iter().flat_map(|object| &object.values).map(|input| &*input.name).collect();
    let mut missing: Vec<&str> = module.required.iter().map(String::as_str).collect();
    missing.retain(|name| !input_names.contains(name) && !module.set_by_tfvars.contains(*name));

    // These searches come last, since they take longer and are rarely needed.
    missing.retain(|name| !may_pass_variable(unit, name, files));
    missing.retain(|name| !RepositoryScripts::around(&unit.directory, files).may_pass(name));
    missing
}

/// Checks whether another configuration may read the input `name` of the configuration at `path`.
fn may_be_read(path: &Path, name: &str, files: Files<'_>) -> bool {
    for reader in ConfigReaders::around(path, files).readers_of(path) {
        let Some(read_names) = names_read_from("inputs", reader, files) else { return true };
        if read_names.iter().any(|read_name| read_name == name) {
            return true;
        }
    }
    false
}

/// Returns why the inputs of the unit with the configuration at `path` are not checked, if they are not.
pub(crate) fn reason_for_unchecked_inputs(path: &Path, files: Files<'_>) -> Option<UncheckedCall> {
    let unit = files.get::<TerragruntUnit>(parent(path));
    let reason = if files.file_type(path).is_json {
        UncheckedCall::UnitInJson
    } else if unit.module().is_none() {
        UncheckedCall::UnknownSourceOfUnit
    } else if !files.get::<UnitModule>(&unit.directory).is_known() {
        UncheckedCall::IncompleteModuleOfUnit
    } else if is_template(path, files) {
        UncheckedCall::CopiedUnit
    } else {
        return None;
    };

    // A file that other files include is not a unit.
    if ConfigReaders::around(path, files).is_included(path) { None } else { Some(reason) }
}
