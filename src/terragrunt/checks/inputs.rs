//! The inputs of a unit, compared with the variables of its local module.

use super::read_inputs::misspellings;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{missing_argument, unknown_argument};
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use crate::table_checker::{Checker, Item, mismatches};
use crate::terraform::deployment::{Generated, UNKNOWN_NAME};
use crate::terraform::model::{
    FileDefinitions, Module, ModuleFile, SymbolKind, hidden_value_files, module_paths,
};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::Interface;
use crate::terragrunt::known_inputs::UnitInputs;
use crate::terragrunt::readers::{is_template, runs_in_place};
use crate::terragrunt::settings::{ExtraArguments, has_word_in_code, may_merge_deeply};
use crate::terragrunt::symbols::ModuleNames;
use crate::terragrunt::{Readers, Unit};
use crate::types::{Field, Shape, Type, convert};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::Path;

/// The module of the unit in a directory, with the files that the unit adds to it.
#[derive(Default)]
pub(super) struct UnitModule {
    /// The outputs as an object. `None` unless the whole module is known.
    pub(super) outputs: Option<Type>,
    pub(super) variables: BTreeSet<String>,
    /// The variables without a default.
    required: BTreeSet<String>,
    /// The variables that `*.tfvars` files set.
    values: HashSet<String>,
}

fn affects_interface(file: &FileDefinitions) -> bool {
    let is_in_interface = |kind| matches!(kind, SymbolKind::Variable | SymbolKind::Output);
    file.is_broken()
        || !file.values.is_empty()
        || file.definitions.iter().any(|definition| is_in_interface(definition.symbol.kind))
}

/// Like [`affects_interface`], without parsing the file. Most generated files only configure providers.
fn may_affect_interface(file: &Generated) -> bool {
    file.text.contains("variable")
        || file.text.contains("output")
        || file.text.lines().any(|line| line.starts_with(UNKNOWN_NAME))
        || file.name.to_string_lossy().contains(".tfvars")
}

impl Derived for UnitModule {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<Unit>(directory);
        let Some(source) = unit.module().filter(|_| !unit.is_partial) else {
            return Self::default();
        };
        let source = files.get::<Module>(source);
        let generated = unit.generated.iter().filter(|file| may_affect_interface(file));
        let mut added: Vec<_> = generated.map(|file| ModuleFile::generated(file, files)).collect();
        added.retain(|file| affects_interface(file));
        if source.directory != directory {
            added.extend(files.get::<Module>(directory).files.iter().map(ModuleFile::copied));
        }
        let extended = (!added.is_empty())
            .then(|| source.with_files(source.files.iter().cloned().chain(added).collect()));
        let module = extended.as_ref().unwrap_or(&source);
        let names = |kind| module.symbols(kind).map(|declaration| declaration.symbol.name());
        let is_known = source.is_complete
            && !module.files.iter().any(|file| file.is_broken())
            && !names(SymbolKind::Variable)
                .chain(names(SymbolKind::Output))
                .any(|name| name.contains(UNKNOWN_NAME));
        let required = module
            .symbols(SymbolKind::Variable)
            .filter(|found| found.variable().is_some_and(|variable| !variable.has_default));

        let names_in = |file: &FileDefinitions| -> Vec<String> {
            file.values.iter().map(|value| value.name.name.to_string()).collect()
        };
        let mut values: HashSet<String> =
            module.files.iter().flat_map(|file| names_in(file)).collect();
        for path in
            [directory, &source.directory].iter().flat_map(|at| hidden_value_files(at, files))
        {
            values.extend(names_in(&files.get(&path)));
        }

        // A file of the unit can replace an output.
        let interface =
            (is_known && extended.is_none()).then(|| Interface::of(&source.directory, files));
        let output = |name| {
            let of = interface.as_ref().and_then(|interface| interface.output_type(name));
            Field::new(name, of.map_or(Type::UNKNOWN, Type::outline))
        };

        Self {
            outputs: is_known.then(|| Type::object(names(SymbolKind::Output).map(output))),
            variables: names(SymbolKind::Variable).map(str::to_owned).collect(),
            required: required.map(|variable| variable.symbol.name().to_owned()).collect(),
            values,
        }
    }
}

/// Returns why the inputs of the unit with the configuration at `path` are not checked, if they are not.
pub(crate) fn unchecked_inputs(path: &Path, files: Files<'_>) -> Option<&'static str> {
    let unit = files.get::<Unit>(parent(path));
    let reason = if files.file_type(path).is_json {
        "the inputs in `terragrunt.hcl.json` are not compared with the module"
    } else if unit.module().is_none() {
        "the source of the unit is not one local module"
    } else if files.get::<UnitModule>(&unit.directory).outputs.is_none() {
        "a part of the module of the unit is not known"
    } else if is_template(path, files) {
        "the unit is copied to the place where it is run"
    } else {
        return None;
    };
    // A file that others include is not a unit.
    (!Readers::around(path, files).is_included(path)).then_some(reason)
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
    missing.retain(|name| !names.contains(name) && !module.values.contains(*name));

    // These searches take longer, and are rarely needed.
    if !missing.is_empty() {
        let arguments = ExtraArguments::of(unit, files);
        missing.retain(|name| !arguments.may_set(name));
        missing.retain(|name| !Scripts::around(&unit.directory, files).may_pass(name));
    }
    missing
}

/// Checks the inputs in the own configuration of a unit.
pub(super) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let files = checker.files;
    let path = &checker.unit.paths[0];
    let module = files.get::<UnitModule>(&unit.directory);
    let Some(source) = unit.module().filter(|_| module.outputs.is_some()) else { return };
    let Some(document) = checker.unit.parsed[0].document() else { return };
    let inputs = checker.unit.select("inputs").pop();

    // A misspelled input is reported in place of the variable that it leaves without a value.
    let mut found = Vec::new();
    let mut missing = missing_variables(unit, &module, files);
    for input in ModuleNames::of_inputs(document, &unit.modules).found {
        let name = &input.symbol.name;
        if !module.variables.contains(name) && !may_be_read(path, name, files) {
            let suggestion =
                checker.searches.similar_name(name, module.variables.iter().map(String::as_str));
            found.push(unknown_argument::ignored(input.name, name, suggestion));
            missing.retain(|variable| Some(*variable) != suggestion);
        }
    }
    if !missing.is_empty() {
        let elsewhere = misspellings(unit, &missing, files);
        missing.retain(|variable| elsewhere.iter().all(|found| found.variable != *variable));
    }
    if !missing.is_empty()
        && let Some(item) = inputs.or(checker.unit.top_level().next())
    {
        found.push(missing_argument::missing(item.key().span, "input", &missing).warning());
    }

    // A deep merge can complete an object.
    if let Some(inputs) = inputs.filter(|_| !may_merge_deeply(path, files)) {
        let severity = |name: &str| {
            // A file of the unit can replace one of the module.
            let has_own_files =
                source != unit.directory && !module_paths(&unit.directory, files).is_empty();
            let may_be_unused =
                module.values.contains(name) || ExtraArguments::of(unit, files).may_set(name);
            Severity::warning_if(has_own_files || may_be_unused)
        };
        found.extend(check_types(
            inputs,
            &checker.type_of(inputs),
            &Interface::of(source, files),
            severity,
        ));
    }

    if !found.is_empty() && runs_in_place(path, files) {
        checker.report_in(0, found);
    }
}

/// Checks whether another configuration may read an input of the one at `path`.
fn may_be_read(path: &Path, name: &str, files: Files<'_>) -> bool {
    let selects_inputs = |reader: &Path| {
        let file = files.get::<ParsedFile>(reader);
        let Some(Document::Native { text, tokens, .. }) = file.document() else { return true };
        tokens
            .windows(2)
            .any(|pair| pair[0].kind == TokenKind::Dot && pair[1].text(text) == "inputs")
    };

    let readers = Readers::around(path, files);
    readers
        .of(path)
        .iter()
        .any(|reader| has_word_in_code(reader, name, files) && selects_inputs(reader))
}

/// Checks the types of inputs. They reach the module as text: strings as they are, and the rest as JSON.
fn check_types(
    inputs: Item<'_>,
    of: &Type,
    module: &Interface,
    severity: impl Fn(&str) -> Severity,
) -> Vec<Diagnostic> {
    let Some(whole) = inputs.value() else { return Vec::new() };
    let entries = inputs.node.entries().unwrap_or_default();
    let written: HashMap<_, _> =
        entries.into_iter().map(|(key, value)| (key.text, value)).collect();
    let may_be_code =
        |text: &Type| text.as_str().is_none_or(|text| text.contains(['[', '{']) || text == "null");
    let mut found = Vec::new();
    for field in of.fields().unwrap_or_default() {
        let Some(target) = module.variable_type(&field.name) else { continue };
        let text = convert(&field.of, &Type::STRING).ok();
        if matches!(target.shape(), Shape::String(_)) || text.as_ref().is_some_and(may_be_code) {
            continue;
        }
        let given = text.as_ref().filter(|_| target.is_primitive()).unwrap_or(&field.of);
        let given = if module.is_secret_variable(&field.name) { &given.hidden() } else { given };
        let value = written.get(&*field.name).copied().unwrap_or(whole);
        let wrong = mismatches(inputs.node.document(), &field.name, value, given, target);
        found.extend(wrong.into_iter().map(|diagnostic| diagnostic.at_most(severity(&field.name))));
    }
    found
}
