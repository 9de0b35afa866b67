//! The values of the `inputs` of a unit, merged with the `inputs` of the files that it includes.

mod locations;

use super::TerragruntUnit;
use super::model::deep_merge::merge_included_values;
use super::model::evaluation::{UnitConfig, UnitEvaluator, native_tree};
use super::model::experiments::{VARIABLES_BLOCK, find_block};
use super::model::merge_strategy::{MergeStrategy, MergedFile};
use super::model::objects::merged_parts;
use super::model::secrets::secret_spans;
use super::model::stacks::forwarded_values;
use super::model::unit::UnitPlace;
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terraform::deployment::stack_instance::WrittenValue;
use crate::languages::terraform::deployment::{InputEntry, InputsObject};
use crate::semantic::types::Type;
use crate::syntax::document::ValueTree;
use hcl_edit::expr::Expression;
use locations::{InputSpans, KeyLocations};
use std::collections::BTreeMap;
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
pub(super) fn read_inputs(
    unit: &TerragruntUnit,
    evaluator: &UnitEvaluator<'_>,
) -> Vec<InputsObject> {
    let Some(unit_file) = unit.configs.first() else { return Vec::new() };
    let mut objects = input_objects(evaluator.config(unit_file, UnitPlace::of(unit)));
    let own_count = objects.len();

    // Terragrunt merges the unit with its last include first.
    for MergedFile { path, strategy, .. } in unit.merged_includes() {
        let included_objects = input_objects(evaluator.config(path, UnitPlace::of(unit)));
        if *strategy == MergeStrategy::Deep {
            merge_included_values(&mut objects, &included_objects);
        }

        // The included objects go to the front, since a later object takes precedence.
        objects.splice(..0, included_objects);
    }

    // Without the strategies, it is not known which values the module gets.
    if unit.has_known_merge() {
        let included_count = objects.len() - own_count;
        for (position, object) in objects.iter_mut().enumerate() {
            object.needs_type_check =
                unit.may_merge_deeply || unit.instance.is_some() || position < included_count;
        }
    }
    objects
}

/// Returns the objects in the `inputs` of a file. Each argument of a `merge` is an object, so that in
/// `merge(local.unknown, { a = 1 })` the value of `a` is still known.
fn input_objects(config: UnitConfig<'_>) -> Vec<InputsObject> {
    let file = config.files.get::<ParsedFile>(config.file);
    let Some(document) = file.valid_document() else {
        return vec![unknown_object(config, &Type::UNKNOWN)];
    };
    if find_block(document, VARIABLES_BLOCK).is_some() {
        return vec![unknown_object(config, &Type::UNKNOWN)];
    }

    // A file without `inputs` gives an empty object, so that its module is still evaluated for the unit.
    let Some(attribute) = document.top_level().find("inputs") else {
        return vec![known_object(config.file.to_owned(), Vec::new())];
    };
    let Some(tree) = native_tree(attribute) else {
        return vec![unknown_object(config, &Type::UNKNOWN)];
    };
    let instance = config.place.instance.filter(|instance| instance.config == config.file);

    let mut objects = Vec::new();
    for part in merged_parts(tree.expression()) {
        let mut object = evaluate_object(config, &tree, part);
        if let Some(instance) = instance {
            objects.extend(take_stack_values(&mut object, forwarded_values(part, instance)));
        }
        objects.push(object);
    }
    objects
}

/// Moves the inputs that are `written` in stacks out of an `object`, so that diagnostics point at these stacks.
fn take_stack_values(object: &mut InputsObject, written: Vec<WrittenValue>) -> Vec<InputsObject> {
    let mut inputs_by_file: BTreeMap<PathBuf, Vec<InputEntry>> = BTreeMap::new();
    for WrittenValue { name, stack_file, name_span, value_span } in written.into_iter().rev() {
        if let Some(position) = object.values.iter().position(|input| input.name == name) {
            let input = InputEntry { name_span, value_span, ..object.values.remove(position) };
            inputs_by_file.entry(stack_file).or_default().push(input);
        }
    }
    inputs_by_file.into_iter().map(|(path, inputs)| known_object(path, inputs)).collect()
}

/// Returns an object that sets no other variables than its `values`.
fn known_object(path: PathBuf, values: Vec<InputEntry>) -> InputsObject {
    InputsObject {
        path,
        values,
        is_complete: true,
        fallback_value: Type::UNKNOWN,
        needs_type_check: false,
    }
}

/// Returns an object whose keys are not known, so that it may set any variable.
fn unknown_object(config: UnitConfig<'_>, object: &Type) -> InputsObject {
    let other = Type::UNKNOWN.due_to(object.first_cause());
    InputsObject {
        path: config.file.to_owned(),
        values: Vec::new(),
        is_complete: false,
        fallback_value: other,
        needs_type_check: false,
    }
}

/// Evaluates an expression, and returns its attributes as inputs.
fn evaluate_object(
    config: UnitConfig<'_>,
    tree: &ValueTree<'_>,
    part: &Expression,
) -> InputsObject {
    let object = config.evaluate(tree, part);
    let fields = match object.fields() {
        Some(fields) if object.is_present() => fields,
        _ => return unknown_object(config, &object),
    };

    let KeyLocations { path, spans_by_name } = KeyLocations::find(config, tree, part, &object);
    let whole_span = tree.span_of(part);

    // An input can be secret for the module of another unit. Only a command that prints values, such as
    // `rf eval`, pays for the search for such inputs.
    let secrets = if config.evaluator.hides_secrets() {
        secret_spans(&path, config.files)
    } else {
        Arc::default()
    };

    let mut inputs = Vec::with_capacity(fields.len());
    for field in fields {
        // An input is shown where its key is written, or else at the whole expression.
        let InputSpans { name_span, value_span } = match spans_by_name.get(&*field.name) {
            Some(spans) => *spans,
            None => InputSpans { name_span: whole_span, value_span: whole_span },
        };

        let value = field.value.clone().marked(object.marks());
        let is_secret = config.files.is_confidential_cached(&path)
            || secrets.iter().any(|secret| secret.covers(value_span));
        let value = if is_secret { value.hidden() } else { value };
        inputs.push(InputEntry { name: field.name.clone(), value, name_span, value_span });
    }
    known_object(path, inputs)
}
