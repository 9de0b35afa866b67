//! The values of the `inputs` of a unit, with which its module is evaluated.

use super::Unit;
use super::evaluation::{Config, Evaluator, local_attributes, tree_of};
use super::readers::is_template;
use super::secrets;
use super::settings::{merge_strategies, value_sources};
use super::unit::merged_parts;
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::keys;
use crate::terraform::deployment::{Deployment, Generated, Input, Inputs, UnitValues};
use crate::terraform::environments::declared::Environment;
use crate::terraform::evaluation::Purpose;
use crate::terraform::model::{ModuleFile, Role, module_paths};
use crate::types::{Field, Type};
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The objects that are merged into the inputs of the unit in a directory. A later one takes precedence.
pub(super) struct UnitInputs(pub(super) Arc<[Inputs]>);

impl Derived for UnitInputs {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(read_inputs(&files.get::<Unit>(directory), &Evaluator::new(files)).into())
    }
}

/// Evaluates the inputs of a unit. Terragrunt merges it with its last include first.
fn read_inputs(unit: &Deployment, evaluator: &Evaluator<'_>) -> Vec<Inputs> {
    let read = |path| objects_in(evaluator.config(path, &unit.directory));
    let Some((own_config, included)) = unit.configs.split_first() else { return Vec::new() };

    let mut merged = read(own_config);
    let strategies = merge_strategies(own_config, evaluator.files);
    for (at, path) in included.iter().enumerate().rev() {
        let has_one_each = strategies.len() == included.len();
        let strategy = strategies.get(at).and_then(Type::as_str).filter(|_| has_one_each);
        let parent = if strategy == Some("no_merge") { Vec::new() } else { read(path) };

        for input in merged
            .iter_mut()
            .flat_map(|inputs| &mut inputs.values)
            .filter(|_| strategy == Some("deep"))
        {
            if let Some(earlier) = Inputs::last_value(&parent, &input.name) {
                input.value = merge_deeply(&earlier, &input.value);
            }
        }
        merged.splice(..0, parent);
    }
    merged
}

/// Merges maps key by key, and joins lists.
fn merge_deeply(parent: &Type, child: &Type) -> Type {
    let merged = match (parent.fields(), child.fields()) {
        _ if child.is_primitive() && child.is_present() => return child.clone(),
        _ if !parent.is_present() || !child.is_present() => Type::UNKNOWN,
        (Some(outer), Some(inner)) => {
            let combine = |field: &Field| {
                parent
                    .field(&field.name)
                    .map_or(field.clone(), |earlier| field.with(merge_deeply(earlier, &field.of)))
            };
            Type::object(outer.iter().cloned().chain(inner.iter().map(combine)))
        }
        _ if parent.is_sequence() && child.is_sequence() => {
            Type::tuple(parent.parts().chain(child.parts()).cloned())
        }
        _ => Type::UNKNOWN,
    };
    let marks = parent.marks() | child.marks();
    merged.marked(marks).due_to(child.first_cause()).due_to(parent.first_cause())
}

/// Returns the values of a unit, or the reason why something else may replace any of its inputs.
pub(super) fn unit_values(
    unit: &Deployment,
    purpose: Purpose,
    files: Files<'_>,
) -> Result<UnitValues, UnknownUnitInputs> {
    let own_config = unit.configs.first().ok_or(UnknownUnitInputs::Stack)?;
    let is_answer = purpose == Purpose::Answer;
    let evaluator =
        if is_answer { Evaluator::for_answer(true, files) } else { Evaluator::new(files) };
    let is_known =
        |strategy: &Type| matches!(strategy.as_str(), Some("shallow" | "deep" | "no_merge"));

    if unit.modules.is_empty() && !is_answer {
        return Err(UnknownUnitInputs::UnknownModule);
    } else if unit.modules.len() > 1 || (!is_answer && is_template(own_config, files)) {
        return Err(UnknownUnitInputs::UncertainModule);
    } else if unit.is_partial
        || replaces_code(unit, files)
        || unit.generated.iter().any(|file| affects_variables(file, files))
    {
        return Err(UnknownUnitInputs::AddedFiles);
    } else if !merge_strategies(own_config, files).iter().all(is_known) {
        return Err(UnknownUnitInputs::MergeStrategy);
    }

    let sources = value_sources(unit, &evaluator).ok_or(UnknownUnitInputs::ExtraArguments)?;
    let arguments =
        Environment { sources, has_secret_variables: !is_answer, ..Environment::default() };
    let values = if is_answer {
        values_for_answer(unit, &evaluator)
    } else {
        UnitValues {
            inputs: Arc::clone(&files.get::<UnitInputs>(&unit.directory).0),
            ..UnitValues::default()
        }
    };
    Ok(UnitValues { arguments, ..values })
}

/// Evaluates a unit with the defaults of `get_env`, and again without them to see which values depend on those.
fn values_for_answer(unit: &Deployment, with_defaults: &Evaluator<'_>) -> UnitValues {
    let [mut assumed, certain] =
        [with_defaults, &Evaluator::for_answer(false, with_defaults.files)].map(|evaluator| {
            UnitValues {
                inputs: read_inputs(unit, evaluator).into(),
                locals: evaluator.config(&unit.configs[0], &unit.directory).locals(),
                ..UnitValues::default()
            }
        });

    let uncertain = assumed.locals.iter().filter(|local| !certain.locals.contains(local));
    let locals = uncertain.map(|local| format!("local.{}", local.name));
    let differs = |name: &&str| {
        Inputs::last_value(&assumed.inputs, name) != Inputs::last_value(&certain.inputs, name)
    };
    let values = assumed.inputs.iter().flat_map(|inputs| &inputs.values);
    let inputs = values.map(|input| &*input.name).filter(differs);
    for address in locals.chain(inputs.map(|name| format!("var.{name}"))) {
        let note = format!(
            "`{address}` uses the default of `get_env`, which an environment variable can replace"
        );
        assumed.assumptions.insert(address, note);
    }
    assumed
}

/// Checks whether a file that Terragrunt copies from the unit replaces or overrides one of its module.
fn replaces_code(unit: &Deployment, files: Files<'_>) -> bool {
    let Some(module) = unit.modules.first().filter(|module| **module != unit.directory) else {
        return false;
    };
    module_paths(&unit.directory, files).iter().any(|path| {
        Role::of_file(path) == Role::Override
            || files.file(module, path.file_name().unwrap_or_default()).is_some()
    })
}

/// Checks whether a generated file sets variables, or overrides their definitions.
fn affects_variables(generated: &Generated, files: Files<'_>) -> bool {
    match Role::of_file(&generated.name) {
        Role::Values => true,
        Role::Override => {
            let file = ModuleFile::generated(generated, files);
            file.is_broken()
                || file.definitions.iter().any(|definition| definition.variable().is_some())
        }
        _ => false,
    }
}

/// Returns the objects in the `inputs` of a file. Each argument of a `merge` is one, so that in
/// `merge(local.unknown, { a = 1 })` the value of `a` is still known.
fn objects_in(config: Config<'_>) -> Vec<Inputs> {
    let file = config.files.get::<ParsedFile>(config.file);
    let Some(document) = file.valid_document() else {
        return vec![unknown_object(config, &Type::UNKNOWN)];
    };

    // A unit without inputs is a scenario too.
    let Some(attribute) = document.top_level().find("inputs") else {
        return vec![known_object(config.file.to_owned(), Vec::new())];
    };
    let Some(tree) = tree_of(attribute) else {
        return vec![unknown_object(config, &Type::UNKNOWN)];
    };
    let parts = merged_parts(tree.expression());
    parts.into_iter().map(|part| evaluate_object(config, &tree, part)).collect()
}

fn known_object(path: PathBuf, values: Vec<Input>) -> Inputs {
    Inputs { path, values, is_complete: true, other: Type::UNKNOWN }
}

/// Returns an object whose keys are not known, so that it may set any variable.
fn unknown_object(config: Config<'_>, object: &Type) -> Inputs {
    let other = Type::UNKNOWN.due_to(object.first_cause());
    Inputs { path: config.file.to_owned(), values: Vec::new(), is_complete: false, other }
}

/// Evaluates an expression, and returns its attributes as inputs.
fn evaluate_object(config: Config<'_>, tree: &ValueTree<'_>, part: &Expression) -> Inputs {
    let value = config.value(tree, part);
    let fields = match value.fields() {
        Some(fields) if value.is_present() => fields,
        _ => return unknown_object(config, &value),
    };

    // An input is shown where its key is written, or else at the whole expression. For
    // `read_terragrunt_config(…).locals`, the keys are written in the file that is read.
    let locals_file =
        if part.is_object() { None } else { config.evaluator.file_with_locals(&value) };
    let (path, spans_by_name) = match locals_file {
        Some(path) => {
            let spans_by_name = spans_of_locals(&path, config.files);
            (path, spans_by_name)
        }
        None => (config.file.to_owned(), spans_of_keys(tree, part)),
    };

    // An input can be secret for the module of another unit. Lints do without the search for those.
    let secrets = if config.evaluator.is_answering() {
        secrets::of_file(&path, config.files)
    } else {
        Vec::new()
    };

    let whole_span = tree.span_of(part);
    let fallback = InputSpans { name_span: whole_span, value_span: whole_span };
    let input = |field: &Field| {
        let InputSpans { name_span, value_span } =
            spans_by_name.get(&*field.name).copied().unwrap_or(fallback);
        let value = field.of.clone().marked(value.marks());
        let is_secret = config.files.is_confidential(&path)
            || secrets.iter().any(|secret| secret.covers(value_span));
        let value = if is_secret { value.hidden() } else { value };
        Input { name: field.name.clone(), value, name_span, value_span }
    };
    let values = fields.iter().map(input).collect();
    known_object(path, values)
}

/// The place where an input is written.
#[derive(Clone, Copy)]
struct InputSpans {
    name_span: Span,
    value_span: Span,
}

/// Returns the spans for each key of an object that is written out.
fn spans_of_keys(tree: &ValueTree<'_>, object: &Expression) -> HashMap<String, InputSpans> {
    let entries = keys(object).map(|key| {
        let spans =
            InputSpans { name_span: tree.place(key.span), value_span: tree.span_of(key.value) };
        (key.name.to_owned(), spans)
    });
    entries.collect()
}

/// Returns the spans for each local value of the file at `path`.
fn spans_of_locals(path: &Path, files: Files<'_>) -> HashMap<String, InputSpans> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return HashMap::default() };

    let entries = local_attributes(document).map(|local| {
        let spans = InputSpans { name_span: local.name_span(), value_span: local.value_span() };
        (local.name().into_owned(), spans)
    });
    entries.collect()
}
