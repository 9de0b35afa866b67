//! Compares the inputs of a unit with the variables of its local module, and reports unknown inputs,
//! missing inputs and wrong types.

use super::CHECKED_FILE;
use super::passed_outputs;
use super::read_inputs::misspellings;
use super::unit_module::UnitModule;
use crate::db::{Files, parent};
use crate::diagnostic::omission::UncheckedCall;
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{missing_argument, unknown_argument};
use crate::syntax::document::Document;
use crate::table_checker::{Checker, Item};
use crate::terraform::model::module_paths;
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::{Interface, Written};
use crate::terragrunt::known_inputs::UnitInputs;
use crate::terragrunt::readers::{is_template, names_read_from, runs_in_place};
use crate::terragrunt::settings::{may_merge_deeply, may_pass_variable};
use crate::terragrunt::symbols::ModuleNames;
use crate::terragrunt::{Readers, Unit};
use crate::types::{Shape, Type, convert, may_equal};
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::path::Path;

/// Returns why the inputs of the unit with the configuration at `path` are not checked, if they are not.
pub(crate) fn reason_for_unchecked_inputs(path: &Path, files: Files<'_>) -> Option<UncheckedCall> {
    let unit = files.get::<Unit>(parent(path));
    let reason = if files.file_type(path).is_json {
        UncheckedCall::UnitInJson
    } else if unit.module().is_none() {
        UncheckedCall::UnknownSourceOfUnit
    } else if files.get::<UnitModule>(&unit.directory).outputs.is_none() {
        UncheckedCall::IncompleteModuleOfUnit
    } else if is_template(path, files) {
        UncheckedCall::CopiedUnit
    } else {
        return None;
    };

    // A file that others include is not a unit.
    if Readers::around(path, files).is_included(path) { None } else { Some(reason) }
}

/// Returns the required variables of the module that nothing sets. It is empty unless all inputs are known.
pub(super) fn missing_variables<'m>(
    unit: &Unit,
    module: &'m UnitModule,
    files: Files<'_>,
) -> Vec<&'m str> {
    if module.outputs.is_none() || module.required.is_empty() {
        return Vec::new();
    }

    let all_inputs = files.get::<UnitInputs>(&unit.directory);
    if !all_inputs.0.iter().all(|inputs| inputs.is_complete) {
        return Vec::new();
    }

    let inputs = all_inputs.0.iter().flat_map(|inputs| &inputs.values);
    let names: HashSet<&str> = inputs.map(|input| &*input.name).collect();
    let mut missing: Vec<&str> = module.required.iter().map(String::as_str).collect();
    missing.retain(|name| !names.contains(name) && !module.set_by_tfvars.contains(*name));

    // These searches take longer, and are rarely needed.
    if !missing.is_empty() {
        missing.retain(|name| !may_pass_variable(unit, name, files));
        missing.retain(|name| !Scripts::around(&unit.directory, files).may_pass(name));
    }
    missing
}

/// Checks the inputs in the own configuration of a unit.
pub(super) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];
    let module = files.get::<UnitModule>(&unit.directory);
    let Some(source) = unit.module() else { return };
    if module.outputs.is_none() {
        return;
    }

    let Some(document) = checker.unit.parsed[CHECKED_FILE].document() else { return };
    let inputs = checker.unit.select("inputs").pop();

    let mut diagnostics = check_names(checker, unit, &module, document, inputs);

    // With a deep merge, an included file can add the attributes that an object lacks here.
    if let Some(inputs) = inputs
        && !may_merge_deeply(path, files)
    {
        let severity = |name: &str| {
            // A wrong type is only a warning if the input may never meet this variable: a file of the unit
            // can replace the declaration, and `*.tfvars` or `extra_arguments` can replace the value.
            let has_own_files =
                source != unit.directory && !module_paths(&unit.directory, files).is_empty();
            let may_be_overridden =
                module.set_by_tfvars.contains(name) || may_pass_variable(unit, name, files);
            Severity::warning_if(has_own_files || may_be_overridden)
        };
        let interface = Interface::of(source, files);
        diagnostics.extend(check_types(inputs, &checker.type_of(inputs), &interface, severity));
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
    checker: &mut Checker<'a>,
    unit: &Unit,
    module: &UnitModule,
    document: Document<'_>,
    inputs: Option<Item<'a>>,
) -> Vec<Diagnostic> {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];
    let mut diagnostics = Vec::new();

    // A misspelled input is reported in place of the variable that it leaves without a value.
    let mut missing = missing_variables(unit, module, files);
    for input in ModuleNames::of_inputs(document, &unit.modules).found {
        let name = &input.symbol.name;
        if !module.variables.contains(name) && !may_be_read(path, name, files) {
            let suggestion =
                checker.searches.similar_name(name, module.variables.iter().map(String::as_str));
            diagnostics.push(unknown_argument::ignored(input.name, name, suggestion));
            missing.retain(|variable| Some(*variable) != suggestion);
        }
    }

    // If the misspelled input comes from a file that the unit reads, it is reported in that file instead.
    if !missing.is_empty() {
        let elsewhere = misspellings(unit, &missing, files);
        missing.retain(|variable| {
            elsewhere.iter().all(|misspelling| misspelling.variable != *variable)
        });
    }

    // A missing input is only a warning, since the environment or `-var-file` can set a variable.
    if !missing.is_empty()
        && let Some(item) = inputs.or(checker.unit.top_level().next())
    {
        diagnostics.push(missing_argument::missing(item.key().span, "input", &missing).warning());
    }
    diagnostics
}

/// Checks whether another configuration may read an input of the one at `path`.
fn may_be_read(path: &Path, name: &str, files: Files<'_>) -> bool {
    let may_read = |reader: &Path| {
        names_read_from("inputs", reader, files)
            .is_none_or(|names| names.iter().any(|read| read == name))
    };

    Readers::around(path, files).readers_of(path).into_iter().any(may_read)
}

/// Checks the inputs against the types of their variables.
fn check_types(
    inputs: Item<'_>,
    inputs_type: &Type,
    interface: &Interface,
    severity: impl Fn(&str) -> Severity,
) -> Vec<Diagnostic> {
    let Some(whole_value) = inputs.value() else { return Vec::new() };
    let entries = inputs.node.entries().unwrap_or_default();
    let values_by_key: HashMap<_, _> =
        entries.into_iter().map(|(key, value)| (key.text, value)).collect();

    let mut diagnostics = Vec::new();
    for field in inputs_type.fields().unwrap_or_default() {
        let Some(variable_type) = interface.variable_type(&field.name) else { continue };

        let Some(given) = as_received(&field.of, variable_type) else { continue };
        let given = if interface.is_secret_variable(&field.name) { given.hidden() } else { given };

        let value = values_by_key.get(&*field.name).copied().unwrap_or(whole_value);
        let syntax = Some((inputs.node.document().text(), value));
        let written = Written { name: Cow::Borrowed(&field.name), span: value.span(), syntax };
        for problem in written.convert(&given, variable_type).problems {
            let is_evaluated = true;
            diagnostics.push(
                problem.into_diagnostic(is_evaluated).into_public().at_most(severity(&field.name)),
            );
        }
    }
    diagnostics
}

/// Returns the value that Terraform converts to `variable_type` for an input, if that is known. Inputs reach
/// the module as text: strings as they are, and the rest as JSON.
pub(super) fn as_received(input: &Type, variable_type: &Type) -> Option<Type> {
    let text = convert(input, &Type::STRING).ok();
    if matches!(variable_type.shape(), Shape::String(_)) {
        return text;
    }

    match text {
        Some(text) if may_be_code(&text) => None,
        Some(text) if variable_type.is_primitive() => Some(text),
        _ => Some(input.clone()),
    }
}

/// Checks whether a string may be the source of a list, an object or `null`, such as `"[1, 2]"`.
fn may_be_code(string: &Type) -> bool {
    match (string.as_str(), string.text()) {
        (Some(text), _) => text.contains(['[', '{']) || text == "null",
        (None, Some(partial)) => {
            !partial.starts_with(char::is_alphabetic) || may_equal(partial, "null")
        }
        (None, None) => true,
    }
}
