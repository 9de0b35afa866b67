//! Turns the inputs of a Terragrunt unit into a scenario.

use super::declared::{has_type, parse_value};
use super::request::Request;
use super::runs::Run;
use super::scenario::{Layer, Scenario, Unset};
use super::value_files::ValueReader;
use crate::db::{Files, ParsedFile};
use crate::terraform::analyzer::SecretNames;
use crate::terraform::deployment::{Inputs, UnitValues};
use crate::terraform::environments::declared::ValueSource;
use crate::terraform::model::{Module, Reference, Sources, Symbol, SymbolKind};
use crate::terraform::typing::Written;
use crate::terraform::typing::inputs::Given;
use crate::types::{Causes, Marks, Shape, Type, convert, infer_constant};
use foldhash::HashMap;
use std::borrow::Cow;
use std::path::Path;

/// Returns the scenario of a Terragrunt unit, from the `inputs` of its configurations.
pub(crate) fn scenario_of_unit(
    unit: &UnitValues,
    automatic: &[Layer],
    reader: &mut ValueReader<'_>,
) -> Scenario {
    let mut scenario = Scenario { unset: Unset::RealDefault, ..Scenario::default() };
    for inputs in unit.inputs.iter() {
        // Inputs with unknown keys can set any variable, so the earlier layers are no longer certain.
        if !inputs.is_complete {
            scenario.layers.clear();
            scenario.unset = Unset::Unknown;
        }
        if inputs.other.has_cause() {
            let variables = reader.typing.interface.module.symbols(SymbolKind::Variable);
            let given = variables.map(|variable| Given {
                value: inputs.other.clone(),
                ..Given::unknown(variable.id)
            });
            scenario.layers.push(Layer::new(inputs.path.clone(), given.collect(), reader.files));
        }
        scenario.layers.push(layer_of(inputs, reader));
    }

    // Inputs are environment variables, over which the files that Terraform loads take precedence.
    scenario.layers.extend_from_slice(automatic);
    scenario.layers.extend(reader.read_sources(&unit.arguments, false));
    scenario
}

/// Returns the values that the variables of the module get from one object of Terragrunt inputs.
fn layer_of(inputs: &Inputs, reader: &ValueReader<'_>) -> Layer {
    let ValueReader { typing, files, ref budget, .. } = *reader;
    let interface = &typing.interface;
    let sources = Sources::new(&interface.module, files);
    let is_confidential = files.is_confidential(&inputs.path);

    let mut given = Vec::new();
    for input in &inputs.values {
        let Some(variable) = interface.find(SymbolKind::Variable, &input.name) else { continue };
        let Some(target) = interface.input(variable) else { continue };

        // A variable without a type gets the text of the environment variable as it is.
        let is_untyped = target.constraint.is_unknown() && !has_type(variable, &sources);
        let constraint = if is_untyped { &Type::STRING } else { &target.constraint };

        let value = convert_environment_value(&input.value, constraint)
            .unwrap_or_else(|| Type::UNKNOWN.due_to(input.value.first_cause()));
        let is_secret = is_confidential || interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };

        let (name_span, value_span) = (input.name_span, input.value_span);
        let mut passed = Given { name_span, value_span, ..Given::unknown(variable) };
        if value.is_unknown() {
            passed.value = value;
        } else {
            let written =
                Written { name: Cow::Borrowed(&input.name), span: value_span, syntax: None };
            passed = passed.with(target.check(&written, &value, budget));
        }
        given.push(passed);
    }
    Layer::new(inputs.path.clone(), given, files)
}

/// Returns what a variable gets from `TF_VAR_name`, if that is known and has the right type. Terraform
/// takes the text as it is for a primitive type, and parses it for the others.
fn convert_environment_value(value: &Type, constraint: &Type) -> Option<Type> {
    let passed = match value.shape() {
        _ if !value.is_present() => return None,
        Shape::String(_) if !constraint.is_primitive() => parse_value(value.as_str()?)?,
        _ => return convert(value, constraint).ok(),
    };
    convert(&if value.marks().has(Marks::SECRET) { passed.hidden() } else { passed }, constraint)
        .ok()
}

/// Returns the values of those `references` of a question that the unit of a run has, and its module lacks.
pub(super) fn values_of_unit(
    run: &Run,
    references: &[Reference],
    module: &Module,
    files: Files<'_>,
) -> HashMap<String, Type> {
    let is_remote = !module.has_variables();
    let value_of = |symbol: &Symbol| {
        let Some(unit) = &run.unit else { return Some(Type::UNKNOWN) };
        match symbol.kind {
            SymbolKind::Local => {
                let local = unit.locals.iter().find(|local| local.name == symbol.name())?;
                Some(local.of.clone())
            }
            SymbolKind::Variable => {
                unconverted_input(unit, symbol.name(), &module.directory, files)
                    .or(is_remote.then_some(Type::UNKNOWN))
            }
            _ => None,
        }
    };

    let causes = files.get::<Causes>(Path::new(""));
    let secrets = SecretNames::new(Vec::new(), &module.directory.join("terragrunt.hcl"), files);
    let symbols = references.iter().map(|reference| &reference.symbol);
    let missing = symbols.filter(|symbol| module.symbol(&symbol.address).is_none());
    let entry = |symbol: &Symbol| {
        let reason = || {
            format!(
                "the unit has no known input for `{}`, and its module is not in the repository",
                symbol.address
            )
        };
        let value = without_named_secrets(symbol.name(), value_of(symbol)?, &secrets);
        Some((symbol.address.to_string(), causes.explain(value, &reason)))
    };
    missing.filter_map(entry).collect()
}

/// Returns the last value that a unit or the command line gives to a variable whose type is not known.
fn unconverted_input(
    unit: &UnitValues,
    name: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<Type> {
    let added = files.option::<Request>().and_then(|request| request.added.as_ref());
    let mut sources =
        unit.arguments.sources.iter().chain(added.iter().flat_map(|added| &added.sources));
    let value = match sources.rfind(|source| source.may_set(name, files)) {
        Some(ValueSource::Variable(inline)) if !inline.is_expression => Type::string(&*inline.text),
        Some(source) => {
            let path = files.file(directory, source.path()?)?;
            let file = files.get::<ParsedFile>(&path);
            let value = infer_constant(file.valid_document()?.top_level().find(name)?).of;
            if files.is_confidential(&path) { value.hidden() } else { value }
        }
        None => Inputs::last_value(&unit.inputs, name)?,
    };
    Some(value)
}

/// Hides the parts of a value whose names suggest a secret, since no module says which are.
fn without_named_secrets(name: &str, value: Type, names: &SecretNames<'_>) -> Type {
    let inner = |name: &str, part: &Type| without_named_secrets(name, part.clone(), names);
    match value.shape() {
        _ if names.contains(name) => value.hidden(),
        Shape::Object(fields) if value.is_present() => {
            Type::object(fields.iter().map(|field| field.with(inner(&field.name, &field.of))))
                .marked(value.marks())
        }
        Shape::Tuple(items) if value.is_present() => {
            Type::tuple(items.iter().map(|item| inner(name, item))).marked(value.marks())
        }
        _ => value,
    }
}
