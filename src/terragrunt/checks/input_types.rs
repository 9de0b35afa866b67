//! Checks the inputs of a unit against the types of the variables of its module.
//!
//! Inputs reach the module as text: strings as they are, and all other values as JSON. So a `string` variable
//! accepts a list, and a `list(number)` variable accepts the string `"[1, 2]"`.

use super::unit_module::UnitModule;
use crate::db::Files;
use crate::diagnostic::{Diagnostic, Severity};
use crate::table_checker::{TableChecker, TableItem};
use crate::terraform::model::module_paths;
use crate::terraform::typing::{ModuleInterface, ValueSite};
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::arguments::may_pass_variable;
use crate::types::{Type, TypeShape, convert, may_equal};
use foldhash::HashMap;
use std::borrow::Cow;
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
    let inputs_type = checker.type_of(inputs);

    let Some(whole_value) = inputs.value() else { return Vec::new() };
    let entries = inputs.node.entries().unwrap_or_default();
    let nodes_by_key: HashMap<_, _> =
        entries.into_iter().map(|(key, value)| (key.text, value)).collect();

    let mut diagnostics = Vec::new();
    for field in inputs_type.fields().unwrap_or_default() {
        let name = &*field.name;
        let Some(variable_type) = interface.variable_type(name) else { continue };
        let Some(value) = received_value(&field.value, variable_type) else { continue };
        let value = if interface.is_secret_variable(name) { value.hidden() } else { value };

        // An input without a literal key, such as one from `merge(…)`, is reported at the whole expression.
        let node = nodes_by_key.get(name).copied().unwrap_or(whole_value);
        let syntax = Some((inputs.node.document().text(), node));
        let argument = ValueSite { name: Cow::Borrowed(name), span: node.span(), syntax };

        for problem in argument.convert(&value, variable_type).problems {
            // A wrong type is only a warning if Terraform may never convert this input for this variable.
            let severity =
                Severity::warning_if(may_be_replaced(name, unit, module_directory, files));
            let is_evaluated = true;
            diagnostics.push(problem.into_diagnostic(is_evaluated).into_public().at_most(severity));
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
    if module_directory != unit.directory && !module_paths(&unit.directory, files).is_empty() {
        return true;
    }

    // A variable file or `extra_arguments` can replace the value.
    files.get::<UnitModule>(&unit.directory).variables_in_tfvars.contains(name)
        || may_pass_variable(unit, name, files)
}

/// Returns the value that Terraform converts to `variable_type` for an input, if that value is known.
pub(super) fn received_value(input: &Type, variable_type: &Type) -> Option<Type> {
    // A `string` variable takes the text as it is. The JSON for a list or an object is not computed here.
    let string = convert(input, &Type::STRING).ok();
    if matches!(variable_type.shape(), TypeShape::String(_)) {
        return string;
    }

    // For a variable of any other type, Terraform parses the text.
    match string {
        Some(string) if may_be_code(&string) => None,
        Some(string) if variable_type.is_primitive() => Some(string),
        _ => Some(input.clone()),
    }
}

/// Checks whether a string may be parsed as a list, an object or `null`, such as `"[1, 2]"`.
fn may_be_code(string: &Type) -> bool {
    if let Some(text) = string.as_str() {
        return text.contains(['[', '{']) || text == "null";
    }

    // A text that starts with a letter, such as `"vpc-${id}"`, is not a list or an object.
    let Some(partial_text) = string.text() else { return true };
    !partial_text.starts_with(char::is_alphabetic) || may_equal(partial_text, "null")
}
