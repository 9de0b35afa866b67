//! The values of the `inputs` of a unit, merged with the `inputs` of the files that it includes.

use super::TerragruntUnit;
use super::evaluation::{UnitConfig, UnitEvaluator, local_attributes, tree_of};
use super::objects::merged_parts;
use super::secrets::secret_spans;
use super::settings::{MergeStrategy, merge_strategies};
use crate::db::{Derived, Files, ParsedFile};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::keys;
use crate::terraform::deployment::{Deployment, InputEntry, InputsObject};
use crate::types::Type;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The inputs of the unit in a directory.
pub(super) struct UnitInputs {
    /// The objects that are merged. A later object takes precedence.
    pub(super) objects: Arc<[InputsObject]>,
}

impl Derived for UnitInputs {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        Self { objects: read_inputs(&unit, &UnitEvaluator::new(files)).into() }
    }
}

/// Evaluates the inputs of a unit.
pub(super) fn read_inputs(unit: &Deployment, evaluator: &UnitEvaluator<'_>) -> Vec<InputsObject> {
    let Some((own_config, included)) = unit.configs.split_first() else { return Vec::new() };
    let mut objects = input_objects(evaluator.config(own_config, &unit.directory));

    // The counts can differ if an included file was not found, and in JSON.
    let strategies = merge_strategies(own_config, evaluator.files);
    let has_strategy_for_each = strategies.len() == included.len();

    // Terragrunt merges the unit with its last include first.
    for (position, path) in included.iter().enumerate().rev() {
        let strategy =
            if has_strategy_for_each { strategies[position] } else { MergeStrategy::Unknown };
        if strategy == MergeStrategy::NoMerge {
            continue;
        }

        let included_objects = input_objects(evaluator.config(path, &unit.directory));
        if strategy == MergeStrategy::Deep {
            for input in objects.iter_mut().flat_map(|object| &mut object.values) {
                if let Some(included_value) =
                    InputsObject::last_value(&included_objects, &input.name)
                {
                    input.value = merge_deeply(&included_value, &input.value);
                }
            }
        }
        objects.splice(..0, included_objects);
    }
    objects
}

/// Merges maps key by key, and joins lists. A primitive value of the child replaces that of the parent.
fn merge_deeply(parent: &Type, child: &Type) -> Type {
    if child.is_primitive() && child.is_present() {
        return child.clone();
    }

    let merged = merge_collections(parent, child).unwrap_or(Type::UNKNOWN);
    let marks = parent.marks() | child.marks();
    merged.marked(marks).due_to(child.first_cause()).due_to(parent.first_cause())
}

/// Merges two objects or two lists. Returns `None` for any other values.
fn merge_collections(parent: &Type, child: &Type) -> Option<Type> {
    if !parent.is_present() || !child.is_present() {
        return None;
    }

    if let Some(parent_fields) = parent.fields()
        && let Some(child_fields) = child.fields()
    {
        let merged_fields = child_fields.iter().map(|field| match parent.field(&field.name) {
            Some(parent_value) => field.with_value(merge_deeply(parent_value, &field.value)),
            None => field.clone(),
        });
        return Some(Type::object(parent_fields.iter().cloned().chain(merged_fields)));
    }

    if parent.is_sequence() && child.is_sequence() {
        return Some(Type::tuple(parent.parts().chain(child.parts()).cloned()));
    }
    None
}

/// Returns the objects in the `inputs` of a file. Each argument of a `merge` is an object, so that in
/// `merge(local.unknown, { a = 1 })` the value of `a` is still known.
fn input_objects(config: UnitConfig<'_>) -> Vec<InputsObject> {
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
    merged_parts(tree.expression())
        .into_iter()
        .map(|part| evaluate_object(config, &tree, part))
        .collect()
}

fn known_object(path: PathBuf, values: Vec<InputEntry>) -> InputsObject {
    InputsObject { path, values, is_complete: true, other: Type::UNKNOWN }
}

/// Returns an object whose keys are not known, so that it may set any variable.
fn unknown_object(config: UnitConfig<'_>, object: &Type) -> InputsObject {
    let other = Type::UNKNOWN.due_to(object.first_cause());
    InputsObject { path: config.file.to_owned(), values: Vec::new(), is_complete: false, other }
}

/// Evaluates an expression, and returns its attributes as inputs.
fn evaluate_object(
    config: UnitConfig<'_>,
    tree: &ValueTree<'_>,
    part: &Expression,
) -> InputsObject {
    let object = config.value(tree, part);
    let fields = match object.fields() {
        Some(fields) if object.is_present() => fields,
        _ => return unknown_object(config, &object),
    };

    let KeyPlaces { path, spans_by_name } = KeyPlaces::find(config, tree, part, &object);
    let whole_span = tree.span_of(part);

    // An input can be secret for the module of another unit. Lints do without the search for such inputs.
    let secrets = if config.evaluator.is_answering() {
        secret_spans(&path, config.files)
    } else {
        Vec::new()
    };

    let mut inputs = Vec::with_capacity(fields.len());
    for field in fields {
        // An input is shown where its key is written, or else at the whole expression.
        let InputSpans { name_span, value_span } = match spans_by_name.get(&*field.name) {
            Some(spans) => *spans,
            None => InputSpans { name_span: whole_span, value_span: whole_span },
        };

        let value = field.value.clone().marked(object.marks());
        let is_secret = config.files.is_confidential(&path)
            || secrets.iter().any(|secret| secret.covers(value_span));
        let value = if is_secret { value.hidden() } else { value };
        inputs.push(InputEntry { name: field.name.clone(), value, name_span, value_span });
    }
    known_object(path, inputs)
}

/// The places where the keys of an object are written.
struct KeyPlaces {
    path: PathBuf,
    spans_by_name: HashMap<String, InputSpans>,
}

impl KeyPlaces {
    /// Finds the keys of `object`, which is the value of the expression `part`.
    fn find(
        config: UnitConfig<'_>,
        tree: &ValueTree<'_>,
        part: &Expression,
        object: &Type,
    ) -> Self {
        // For `read_terragrunt_config(…).locals`, the keys are written in the file that is read.
        if !part.is_object()
            && let Some(path) = config.evaluator.file_with_locals(object)
        {
            return Self { spans_by_name: spans_of_locals(&path, config.files), path };
        }
        Self { path: config.file.to_owned(), spans_by_name: spans_of_keys(tree, part) }
    }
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
        let spans = InputSpans {
            name_span: tree.span_in_file(key.span),
            value_span: tree.span_of(key.value),
        };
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
