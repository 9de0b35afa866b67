//! Finds the values that callers, environments, and Terragrunt units may give to a variable with `const = true`.
//!
//! Such a variable can select a module's source, so this has to work before any call is resolved, and only reads syntax.
//! If it's unclear whether an assignment is for this module, it counts.

use super::SourceKind;
use crate::config::terraform::InlineVariable;
use crate::db::{Files, Listing, ParsedFile, parent};
use crate::semantic::types::{NoScope, Type, infer_constant, infer_tree};
use crate::source::file_types::{FileType, Language, Role};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::named_values::named_values;
use std::path::{Path, PathBuf};

/// The option with the `--var` and `--var-file` of a run.
#[derive(Default)]
pub(crate) struct FlagInputs {
    pub(crate) variables: Vec<InlineVariable>,
    pub(crate) files: Vec<PathBuf>,
}

/// Returns the values for the variable `name` of the module in `directory`. Searches the repository.
pub(super) fn given_values(directory: &Path, name: &str, files: Files<'_>) -> Vec<Type> {
    let config = files.config_in(directory);
    let tables = &config.settings.terraform.environments;
    let flags = files.option::<FlagInputs>();

    let inline = tables.iter().flat_map(|table| &table.variables);
    let inline = inline.chain(flags.iter().flat_map(|flags| &flags.variables));
    let mut values: Vec<Type> = inline.filter(|it| it.name == name).map(inline_value).collect();
    for path in flags.iter().flat_map(|flags| &flags.files) {
        values.extend(top_level_value(path, name, files));
    }

    let tree = files.tree(directory);
    let is_terragrunt = |file_type: Option<FileType>| {
        file_type.is_some_and(|it| matches!(it.language(), Language::Terragrunt | Language::Hcl))
    };
    let module_name = directory.file_name().unwrap_or_default().to_string_lossy();
    let may_have_unit = tree.files().filter(|entry| is_terragrunt(entry.file_type)).any(|entry| {
        parent(&entry.path) == directory || files.may_contain(&entry.path, &module_name)
    });

    for entry in tree.files().filter(|entry| files.may_contain(&entry.path, name)) {
        let path = &entry.path;
        if is_terragrunt(entry.file_type) {
            values.extend(
                may_have_unit.then(|| values_at_any_depth(path, name, files)).into_iter().flatten(),
            );
            continue;
        }

        match Role::of_file(path) {
            Role::Values if parent(path) == directory || !has_module(parent(path), files) => {
                values.extend(top_level_value(path, name, files));
            }
            Role::Values | Role::Test => {}
            _ => values.extend(arguments_of_calls(path, directory, name, files)),
        }
    }
    values
}

fn has_module(directory: &Path, files: Files<'_>) -> bool {
    let listing = files.get::<Listing>(directory);
    listing.entries.iter().any(|entry| Role::of_file(&entry.path).is_configuration())
}

fn inline_value(variable: &InlineVariable) -> Type {
    if variable.is_expression { evaluate(&variable.text) } else { Type::string(&*variable.text) }
}

fn evaluate(source: &str) -> Type {
    ValueTree::of_text(source).map_or(Type::UNKNOWN, |tree| infer_tree(&mut NoScope, &tree).value)
}

fn top_level_value(path: &Path, name: &str, files: Files<'_>) -> Option<Type> {
    let file = files.get::<ParsedFile>(path);
    Some(infer_constant(file.document()?.top_level().attribute(name)?).value)
}

/// Returns all values with this name in a Terragrunt configuration, since any object can be merged into `inputs`.
fn values_at_any_depth(path: &Path, name: &str, files: Files<'_>) -> Vec<Type> {
    let text = files.text(path).unwrap_or_default();
    let values = named_values(&text, |key| key == name);
    values.iter().map(|value| evaluate(&text[value.span.range()])).collect()
}

/// Returns the arguments with this name in the calls of a file that may run the module in `directory`.
fn arguments_of_calls(path: &Path, directory: &Path, name: &str, files: Files<'_>) -> Vec<Type> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return Vec::new() };

    let mut values = Vec::new();
    for call in document.top_level().blocks("module", 1) {
        let may_run_module = match call.attribute("source").and_then(Node::literal) {
            Some(source) if SourceKind::of(&source.text) == SourceKind::Local => files
                .directory(parent(path), &*source.text)
                .is_some_and(|target| target == directory),
            // An installed module is a copy, which only its own call runs.
            Some(_) => super::copies::is_downloaded_module(directory),
            None => parent(path) != directory,
        };
        if may_run_module && let Some(argument) = call.attribute(name) {
            values.push(infer_constant(argument).value);
        }
    }
    values
}
