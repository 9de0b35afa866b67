//! Checks the inputs that are written in a unit file against the types of the variables of its module.
//!
//! [`crate::languages::terragrunt::checks::handover::rejected_inputs`] checks the values that come from other files. Inputs that are written in an included
//! file, or are merged deeply, are checked when the module is evaluated, and by [`super::passed_outputs`].

use super::input_override::InputOverride;
use crate::db::Files;
use crate::diagnostic::facts::InstanceKey;
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::model::module_paths;
use crate::languages::terraform::typing::unit_inputs::received_value;
use crate::languages::terraform::typing::{ModuleInterface, ValueSite};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::arguments::may_pass_variable;
use crate::languages::terragrunt::model::unit_module::UnitModule;
use foldhash::HashMap;
use std::borrow::Cow;
use std::iter::once;
use std::path::Path;

/// Returns the diagnostics for the inputs that do not fit the variables of the unit's module.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    inputs: TableItem<'a>,
    unit: &TerragruntUnit,
    module_directory: &Path,
) -> Vec<Diagnostic> {
    let files = checker.files;
    let interface = ModuleInterface::of(module_directory, files);
    let module = files.get::<UnitModule>(&unit.directory);
    let copy = UnitFiles { unit, module: module_directory, files };
    let inputs_type = checker.type_of(inputs);

    let Some(whole_value) = inputs.value() else { return Vec::new() };
    let entries = inputs.node.entries().unwrap_or_default();
    let nodes_by_key: HashMap<_, _> =
        entries.into_iter().map(|(key, value)| (key.text, value)).collect();

    let mut diagnostics = Vec::new();
    for field in inputs_type
        .fields()
        .unwrap_or_default()
        .iter()
        .filter(|field| module.keeps_variable(&field.name))
    {
        let name = &*field.name;
        let Some(variable_type) = interface.variable_type(name) else { continue };
        let Some(value) = received_value(name, &field.value, &interface) else { continue };
        let value = interface.hide_secret_input(name, value);

        // An input without a literal key, such as one from `merge(…)`, is reported at the whole expression.
        let node = nodes_by_key.get(name).copied().unwrap_or(whole_value);
        let syntax = Some((inputs.node.document().text(), node));
        let argument = ValueSite { name: Cow::Borrowed(name), span: node.span(), syntax };

        for problem in argument.convert(&value, variable_type).problems {
            if matches!(
                InputOverride::of(name, copy),
                InputOverride::Always | InputOverride::ByArgument
            ) {
                break;
            }

            // A wrong type is only a warning if Terraform may never convert this input for this variable.
            let severity =
                Severity::likely_mistake_if(may_be_replaced(name, unit, module_directory, files));
            let is_evaluated = true;
            let mut diagnostic = problem.into_diagnostic(is_evaluated).at_most(severity);

            // All mistakes in a computed value have its span, so only the first is reported.
            if diagnostic.span == node.span() {
                let part = diagnostic.subjects().map(|name| InstanceKey::Named(name.into()));
                let path: Vec<_> = once(InstanceKey::Named(name.into())).chain(part).collect();
                diagnostic.nest_in_instance(&path);
            }
            diagnostics.push(diagnostic);
        }
    }
    diagnostics
}

/// Checks whether something may replace the variable `name` of the unit's module, or the input for it.
fn may_be_replaced(
    name: &str,
    unit: &TerragruntUnit,
    module_directory: &Path,
    files: Files<'_>,
) -> bool {
    // A file that is copied from the unit can replace the declaration.
    let copies_files =
        module_directory != unit.home() && !module_paths(unit.home(), files).is_empty();
    copies_files
        || files.get::<UnitModule>(&unit.directory).variables_in_tfvars.contains(name)
        || may_pass_variable(unit, name, files)
}
