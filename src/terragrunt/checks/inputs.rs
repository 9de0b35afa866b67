//! The inputs of a unit, compared with the variables of its local module.

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{missing_argument, unknown_argument};
use crate::table_checker::{Checker, Item, mismatches};
use crate::terraform::deployment::{Generated, UNKNOWN_NAME};
use crate::terraform::model::{
    FileDefinitions, Module, ModuleFile, SymbolKind, hidden_value_files, module_paths,
};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::Interface;
use crate::terragrunt::readers::{is_template, runs_in_place};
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
    variables: BTreeSet<String>,
    /// The variables without a default.
    required: BTreeSet<String>,
    /// The variables that `*.tfvars` files set.
    values: HashSet<String>,
}

/// Most generated files only configure providers.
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

/// The ways in which the configurations of a unit set variables.
#[derive(Default)]
struct Settings {
    /// The keys of all `inputs`.
    inputs: HashSet<String>,
    /// Whether there may be further keys.
    has_computed_inputs: bool,
    /// The text of the `terraform` blocks, which has the arguments and the environment of Terraform.
    arguments: String,
}

impl Settings {
    /// Checks whether a variable may be set on the command line or in the environment.
    fn may_pass(&self, name: &str) -> bool {
        ["var_files", "-var", &format!("TF_VAR_{name}")]
            .iter()
            .any(|sign| self.arguments.contains(sign))
    }

    fn may_set_any(&self) -> bool {
        let is_computed =
            |after_name: &str| !after_name.trim_start_matches([' ', '=']).starts_with('{');
        self.has_computed_inputs
            || self.arguments.contains("TF_VAR_$")
            || self.arguments.split("env_vars").skip(1).any(is_computed)
    }
}

pub(super) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let files = checker.files;
    let path = &checker.unit.paths[0];
    let module = files.get::<UnitModule>(&unit.directory);
    let Some(source) = unit.module().filter(|_| module.outputs.is_some()) else { return };
    let inputs = checker.unit.select("inputs").pop();
    let inputs_type = inputs.map_or(Type::UNKNOWN, |inputs| checker.type_of(inputs));
    let mut settings = Settings {
        inputs: inputs_type.names().into_iter().map(str::to_owned).collect(),
        ..Settings::default()
    };
    let mut found = Vec::new();
    for config in &unit.configs {
        let file = files.get::<ParsedFile>(config);
        let Some(document) = file.document() else { return };
        let is_own = config == path;
        let names = ModuleNames::of_inputs(document, &unit.modules);
        settings.has_computed_inputs |=
            names.computed_inputs.is_some() && !(is_own && inputs_type.fields().is_some());
        settings.arguments.extend(
            document.top_level().blocks("terraform", 0).map(|block| block.text(block.extent())),
        );
        for input in names.found {
            let name = input.symbol.name;
            if is_own && !module.variables.contains(&name) && !may_be_read(path, &name, files) {
                let suggestion = checker
                    .searches
                    .similar_name(&name, module.variables.iter().map(String::as_str));
                found.push(unknown_argument::ignored(input.name, &name, suggestion));
                settings.inputs.extend(suggestion.map(str::to_owned));
            }
            settings.inputs.insert(name);
        }
    }
    let is_passed = |name: &str| settings.may_pass(name) || module.values.contains(name);
    let required = module.required.iter().map(String::as_str);
    let mut missing: Vec<_> =
        required.filter(|name| !settings.inputs.contains(*name) && !is_passed(name)).collect();
    missing.retain(|name| !Scripts::around(&unit.directory, files).may_pass(name));
    if !missing.is_empty()
        && !settings.may_set_any()
        && let Some(item) = inputs.or(checker.unit.top_level().next())
    {
        found.push(missing_argument::missing(item.key().span, "input", &missing).warning());
    }
    // A deep merge can complete an object.
    if let Some(inputs) = inputs.filter(|inputs| !inputs.node.document().may_hold("\"deep")) {
        // A file of the unit can replace one of the module.
        let may_be_replaced =
            source != unit.directory && !module_paths(&unit.directory, files).is_empty();
        let severity = |name: &str| Severity::warning_if(may_be_replaced || is_passed(name));
        found.extend(check_types(inputs, &inputs_type, &Interface::of(source, files), severity));
    }
    if !found.is_empty() && runs_in_place(path, files) {
        checker.report_in(0, found);
    }
}

/// Checks whether another configuration may read an input of the one at `path`.
fn may_be_read(path: &Path, name: &str, files: Files<'_>) -> bool {
    let readers = Readers::around(path, files);
    readers
        .of(path)
        .iter()
        .any(|reader| files.may_contain(reader, ".inputs") && files.may_contain(reader, name))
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
