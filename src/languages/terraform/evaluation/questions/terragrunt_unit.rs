//! The local values and the inputs of a Terragrunt unit, for a question that is asked in the directory of the unit.

use crate::db::{Files, ParsedFile};
use crate::languages::terraform::deployment::{InputsObject, UnitValues, ValueSource};
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::evaluation::scenarios::runs::ModuleRun;
use crate::languages::terraform::model::{Module, Reference, Symbol, SymbolKind};
use crate::languages::terraform::typing::secrets::names::SecretNames;
use crate::semantic::types::{CauseTable, Type, TypeShape, infer_constant};
use foldhash::HashMap;
use std::path::Path;

/// Returns the values of the `references` that the unit of a run defines and that its module lacks, by their addresses.
pub(super) fn values_of_unit(
    run: &ModuleRun,
    references: &[Reference],
    module: &Module,
    files: Files<'_>,
) -> HashMap<String, Type> {
    let causes = files.get_global::<CauseTable>();
    let secrets = SecretNames::new(Vec::new(), &module.directory.join("terragrunt.hcl"), files);

    let mut values = HashMap::default();
    for Reference { symbol, .. } in references {
        if module.symbol(&symbol.address).is_some() {
            continue;
        }
        let Some(value) = value_in_unit(symbol, run, module, files) else { continue };

        let value = without_named_secrets(symbol.name(), value, &secrets);
        let value = causes.explain(value, &|| {
            format!(
                "the unit has no known input for `{}`, and its module is not in the repository",
                symbol.address
            )
        });
        values.insert(symbol.address.to_string(), value);
    }
    values
}

/// Returns the value of `local.NAME` or `var.NAME` in the unit of a run, or `None` if the unit does not have it.
fn value_in_unit(
    symbol: &Symbol,
    run: &ModuleRun,
    module: &Module,
    files: Files<'_>,
) -> Option<Type> {
    // A unit that cannot be evaluated may have any name.
    let Some(unit) = &run.unit else { return Some(Type::UNKNOWN) };

    match symbol.kind {
        // `values.size` is written like the address of a resource.
        SymbolKind::Resource if symbol.type_name() == Some("values") => {
            let values = unit.stack_values.as_ref()?;
            Some(values.field(symbol.name())?.clone().marked(values.marks()))
        }
        SymbolKind::Local => {
            let local = unit.locals.iter().find(|local| local.name == symbol.name())?;
            Some(local.value.clone())
        }
        SymbolKind::Variable => {
            let input = unconverted_input(unit, symbol.name(), &module.directory, files);

            // The variables of a module that is not in the repository are not known, so it may have this variable.
            if input.is_none() && !module.has_variables() {
                return Some(Type::UNKNOWN);
            }
            input
        }
        _ => None,
    }
}

/// Returns the last value that a unit or the command line gives to a variable whose type is not known. The value
/// is returned as it is written, since there is no type to convert it to.
fn unconverted_input(
    unit: &UnitValues,
    name: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<Type> {
    let flags = files.option::<EvalRequest>().and_then(|request| request.flag_inputs.as_ref());
    let flag_sources = flags.iter().flat_map(|flags| &flags.sources);
    let last_source = unit
        .arguments
        .sources
        .iter()
        .chain(flag_sources)
        .rfind(|source| source.may_set(name, files));

    match last_source {
        Some(ValueSource::Variable(inline)) if !inline.is_expression => {
            Some(Type::string(&*inline.text))
        }
        Some(source) => value_in_file(&files.file(directory, source.path()?)?, name, files),
        None => InputsObject::last_value(&unit.inputs, name),
    }
}

/// Returns the value that a variable file gives to a name.
fn value_in_file(path: &Path, name: &str, files: Files<'_>) -> Option<Type> {
    let file = files.get::<ParsedFile>(path);
    let attribute = file.valid_document()?.top_level().find(name)?;

    let value = infer_constant(attribute).value;
    Some(if files.is_confidential(path) { value.hidden() } else { value })
}

/// Hides the parts of a value whose names suggest a secret, since no module says which parts are secret.
fn without_named_secrets(name: &str, value: Type, secrets: &SecretNames<'_>) -> Type {
    if secrets.contains(name) {
        return value.hidden();
    }
    if !value.is_present() {
        return value;
    }

    let hide_secrets = |name: &str, part: &Type| without_named_secrets(name, part.clone(), secrets);
    match value.shape() {
        TypeShape::Object(fields) => {
            let fields = fields
                .iter()
                .map(|field| field.with_value(hide_secrets(&field.name, &field.value)));
            Type::object(fields).marked(value.marks())
        }
        TypeShape::Tuple(items) => {
            Type::tuple(items.iter().map(|item| hide_secrets(name, item))).marked(value.marks())
        }
        _ => value,
    }
}
