//! Completion, hover and definitions for `values.NAME`, from the blocks of the stacks that copy a file.

use crate::db::ParsedFile;
use crate::languages::interface::editor::{EditorCursor, EditorTarget};
use crate::languages::table_checker::uniform_object;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::editor::ValueList;
use crate::languages::terragrunt::STACK_FILE;
use crate::languages::terragrunt::model::evaluation::UnitEvaluator;
use crate::languages::terragrunt::model::stacks::{ReadValues, StackIndex};
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::quoting::code_span;
use crate::semantic::types::Type;
use crate::source::file_types::UNIT_FILE;
use crate::span::{Name, Span};
use crate::syntax::selections::Selections;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Maximum number of instances that are evaluated for one request.
const MAX_INSTANCES: usize = 200;

/// Returns an object with the names that can follow `values` and these `steps`.
pub(super) fn names_after(cursor: &EditorCursor<'_>, steps: &[&str]) -> Type {
    let mut names = BTreeSet::new();
    if steps.is_empty() {
        // The name that is being typed is read too, but is no suggestion.
        names = ReadValues::of(&cursor.path, cursor.files).names;
        if let Some(typed) = name_at(cursor) {
            names.remove(&*typed.text);
        }
    }

    for (_, values) in values_of_instances(cursor) {
        let object = steps.iter().try_fold(&values, |object, name| {
            object.field(name).filter(|_| object.mask().is_none())
        });
        let fields = object.filter(|object| object.mask().is_none()).and_then(Type::fields);
        names.extend(fields.into_iter().flatten().map(|field| field.name.to_string()));
    }
    uniform_object(&names.iter().map(String::as_str).collect::<Vec<_>>(), &Type::UNKNOWN)
}

/// Lists what each instance gives to the value whose name is at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let name = name_at(cursor)?;

    let mut list = ValueList::default();
    for (instance, values) in values_of_instances(cursor) {
        if let Some(value) = values.field(&name.text) {
            let value = value.clone().marked(values.marks());
            list.add(value.written(), &code_span(&instance.name(cursor.files)));
        }
    }
    Some((list.markdown()?, name.span))
}

/// Returns the first key in a stack that sets the value whose name is at the cursor.
pub(super) fn definition(cursor: &EditorCursor<'_>) -> Option<EditorTarget> {
    let name = name_at(cursor)?;
    instances(cursor).iter().find_map(|instance| {
        let written = instance.written_value(&name.text)?;
        Some(EditorTarget { path: written.stack_file.clone(), span: written.name_span })
    })
}

/// Returns `region` in `values.region`, if the cursor is in it.
fn name_at(cursor: &EditorCursor<'_>) -> Option<Name<'static>> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let chains = Selections::with_name(file.document()?, "values").chains;

    let mut names = chains.iter().filter_map(|chain| chain.root_named("values").and(chain.step(0)));
    names.find(|name| name.span.reaches(cursor.offset)).cloned()
}

/// Returns the instances whose values the file sees. An included file sees those of the unit next to it.
fn instances(EditorCursor { path, files, .. }: &EditorCursor<'_>) -> Vec<Arc<StackInstance>> {
    let config =
        if path.ends_with(STACK_FILE) { path.clone() } else { path.with_file_name(UNIT_FILE) };
    StackIndex::around(path, *files)
        .instances_of(&config)
        .iter()
        .take(MAX_INSTANCES)
        .cloned()
        .collect()
}

/// Returns the `values` of each instance, with their secrets hidden.
fn values_of_instances(cursor: &EditorCursor<'_>) -> Vec<(Arc<StackInstance>, Type)> {
    let with_values = |instance: Arc<StackInstance>| {
        let evaluator = UnitEvaluator::for_messages(cursor.files);
        let values =
            evaluator.config(&instance.config, UnitPlace::of_instance(&instance)).values()?;
        Some((instance, values))
    };
    instances(cursor).into_iter().filter_map(with_values).collect()
}
