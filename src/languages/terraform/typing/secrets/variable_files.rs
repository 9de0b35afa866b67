//! Finds the secret values in a variable file, by the variables of the modules that can load it.

use super::names::{SecretNames, TargetModule};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::environments::declared::{FlagEnvironment, find_file_users};
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::model::FileDefinitions;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::named_values::named_values;
use std::path::Path;

/// Returns the secret values in a variable file that modules other than its own can load.
pub(crate) fn secrets_in_shared_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    // A symlink has the secrets of its target.
    if let Some(target) = files.file(parent(path), path)
        && target != path
    {
        return find_secret_inputs(&target, files);
    }

    // `--var-file` can give a module the file of any other module, whose secrets have to stay secret.
    if has_input_flags(files) && Role::of_file(path) == Role::Values {
        let mut spans = find_secrets_of_nearest_module(path, files);
        spans.extend(find_secret_inputs(path, files));
        return spans;
    }

    if !is_loaded_by_other_module(path, files) {
        return Vec::new();
    }
    files.get::<SharedSecrets>(path).spans.clone()
}

/// The secret values in a shared variable file. They are cached, since each module that loads the file asks for
/// them, and finding them reads all of these modules.
struct SharedSecrets {
    spans: Vec<Span>,
}

impl Derived for SharedSecrets {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self { spans: find_secret_inputs(path, files) }
    }
}

/// Checks whether the command line adds variables or variable files.
fn has_input_flags(files: Files<'_>) -> bool {
    files.option::<FlagEnvironment>().is_some()
        || files.option::<EvalRequest>().is_some_and(|request| request.flag_inputs.is_some())
}

/// Checks whether an environment loads a variable file for a module that does not own the file.
fn is_loaded_by_other_module(path: &Path, files: Files<'_>) -> bool {
    let users = find_file_users(path, files);
    match users.len() {
        0 => false,
        1 => owning_module(path, files).is_some_and(|owner| !users.contains(&owner)),
        _ => true,
    }
}

/// Returns the values in a variable file that are secret for the nearest module at or above the file.
fn find_secrets_of_nearest_module(path: &Path, files: Files<'_>) -> Vec<Span> {
    let names = SecretNames::new(Vec::from_iter(nearest_module(path, files)), path, files);
    let text = files.text(path).unwrap_or_default();
    named_values(&text, |name| names.contains(name)).iter().map(|value| value.span).collect()
}

/// Returns the values for secret variables in a variable file or a test.
pub(crate) fn find_secret_inputs(path: &Path, files: Files<'_>) -> Vec<Span> {
    find_values_for_names(path, &SecretNames::for_users_of(path, files), files)
}

/// Returns the values in a variable file or a test that may be meant for one of the secret `names`.
pub(crate) fn find_values_for_names(
    path: &Path,
    names: &SecretNames<'_>,
    files: Files<'_>,
) -> Vec<Span> {
    let text = files.text(path).unwrap_or_default();
    let values = named_values(&text, |name| names.contains(name));

    // A value in a test can consist of references, such as `run.setup.token`, which reveal no secret.
    if Role::of_file(path) == Role::Test {
        return values.iter().filter(|value| value.is_revealing).map(|value| value.span).collect();
    }

    let mut spans: Vec<Span> = values.iter().flat_map(|it| names.spans_in(&text, it)).collect();
    spans.extend(find_secret_blocks(path, names, files));
    for module in &names.modules {
        spans.extend(find_undeclared_values(path, module, files));
    }
    spans
}

/// Returns the values in a variable file whose names the module lacks, if it may have a secret variable. Any of
/// these values can be meant for the secret variable, under an old or a misspelled name.
fn find_undeclared_values(path: &Path, module: &TargetModule, files: Files<'_>) -> Vec<Span> {
    let is_unknown = |name: &str| !module.declares_variable(name);
    let definitions = files.get::<FileDefinitions>(path);
    let has_unknown_name = definitions.values.iter().any(|value| is_unknown(&value.name.name));
    if !has_unknown_name || !module.may_have_secret_variable() {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return Vec::new() };
    let items = document.top_level().iter();
    items.filter(|item| is_unknown(&item.name())).flat_map(values_in_item).collect()
}

/// Returns the value of an attribute, or all values in a block. Its type and labels explain the error about it.
fn values_in_item(item: Node<'_>) -> Vec<Span> {
    if item.value().is_some() {
        return vec![item.value_span()];
    }
    item.items().iter().flat_map(values_in_item).collect()
}

/// Returns the labels and bodies of the blocks in a variable file whose types are secret `names`, as in
/// `password "abc" {}`.
fn find_secret_blocks(path: &Path, names: &SecretNames<'_>, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let items = file.document().into_iter().flat_map(|document| document.top_level().iter());

    let mut spans = Vec::new();
    for block in items.filter(|item| item.value().is_none() && names.contains(&item.name())) {
        spans.extend(block.labels().iter().map(|label| label.span));
        spans.extend(values_in_item(block));
    }
    spans
}
