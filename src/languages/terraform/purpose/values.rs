//! The purpose of a variable file: to be used as it is, to be copied and filled in, or to configure a backend.

use crate::db::{Files, ParsedFile, parent};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::{
    FileDefinitions, Module, ModuleFile, SymbolKind, is_backend_setting,
};
use crate::source::file_types::{has_variable_file_name, is_loaded_automatically};
use crate::source::path::strip_directory;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use crate::text::PathText;
use std::path::Path;

/// Words in the path of a file that users copy and fill in.
const SAMPLE_WORDS: [&str; 11] = [
    "dist",
    "example",
    "examples",
    "sample",
    "samples",
    "skel",
    "skeleton",
    "template",
    "templates",
    "tmpl",
    "tpl",
];

/// The purpose of a `*.tfvars` file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum VariableFilePurpose {
    /// The module is run with its values.
    Inputs,
    /// It shows which variables users have to set. Its values are blanks or examples.
    Sample,
    /// It is for `init -backend-config`, so it does not set variables.
    BackendSettings,
}

impl VariableFilePurpose {
    /// Returns the purpose of a variable `file` of a `module`.
    pub(crate) fn of_file(file: &ModuleFile, module: &Module) -> Self {
        let names: Vec<&str> = file.values.iter().map(|value| &*value.name.name).collect();
        Self::of(&file.path, &names, module)
    }

    /// Returns the purpose of the file at `path`, which is in or below the directory of `module` and sets
    /// these `names`.
    pub(crate) fn of(path: &Path, names: &[&str], module: &Module) -> Self {
        // Terraform uses such a file as inputs, whatever its name and its contents suggest.
        if is_loaded_automatically(path) && path.parent() == Some(&module.directory) {
            return Self::Inputs;
        }

        if configures_backend(path, names, module) {
            Self::BackendSettings
        } else if path_has_word(path, &module.directory, &SAMPLE_WORDS) {
            Self::Sample
        } else {
            Self::Inputs
        }
    }
}

/// Checks whether a variable file is for `init -backend-config`, and so has no variables.
pub(crate) fn has_backend_settings(path: &Path, files: Files<'_>) -> bool {
    let file = files.get::<FileDefinitions>(path);
    let directory = match nearest_module(path, files) {
        Some(directory) => directory,
        None if file.stem.contains("backend") => parent(path).to_owned(),
        None => return false,
    };

    let names: Vec<&str> = file.values.iter().map(|value| &*value.name.name).collect();
    VariableFilePurpose::of(path, &names, &files.get(&directory))
        == VariableFilePurpose::BackendSettings
}

/// Checks whether a file that sets `names` configures a backend.
///
/// The names alone do not decide this, since a name such as `region` can be both a setting and a variable.
fn configures_backend(path: &Path, names: &[&str], module: &Module) -> bool {
    let is_variable = |name: &&str| module.find_by_names(SymbolKind::Variable, &[name]).is_some();
    let (settings, other_names): (Vec<&str>, Vec<&str>) =
        names.iter().partition(|name| is_backend_setting(name));
    if settings.len() <= other_names.len() {
        return false;
    }

    // A variable that is not a backend setting shows that the file has inputs.
    if other_names.iter().any(is_variable) {
        return false;
    }

    // `backend.tfvars` or `backend/prod.tfvars`
    if path_has_word(path, &module.directory, &["backend"]) {
        return true;
    }

    // Settings that are not variables are evidence for a backend. A module without a `backend` block can
    // still get a generated one, but then two such settings are needed: a single name may just be a stale input.
    let min_undeclared_settings = if module.has_backend() { 1 } else { 2 };
    settings.iter().filter(|name| !is_variable(name)).count() >= min_undeclared_settings
}

/// Checks whether one of the `words` is in the part of `path` below a directory.
fn path_has_word(path: &Path, directory: &Path, words: &[&str]) -> bool {
    let relative_path = strip_directory(path, directory).unwrap_or(path);
    let text = relative_path.to_slash_lossy().to_lowercase();
    text.split(|c: char| !c.is_alphabetic()).any(|word| words.contains(&word))
}

/// Checks for a name such as `terraform.tfvars.sample`, in lower case. Terraform cannot read such a file.
pub(crate) fn is_sample_name(name: &str) -> bool {
    name.contains("tfvars") && !name.ends_with("tfvars") && !name.ends_with("tfvars.json")
}

/// Returns the name that a copy of a sample gets: `terraform.tfvars` for `terraform.tfvars.example` or
/// `example.tfvars`. Returns `None` for any other file.
pub(super) fn name_of_copy(sample: &str) -> Option<String> {
    let (stem, suffix) = sample.rsplit_once(".tfvars")?;
    let words: Vec<&str> = stem.split('.').filter(|word| !SAMPLE_WORDS.contains(word)).collect();
    let new_stem = if words.is_empty() { "terraform".to_owned() } else { words.join(".") };
    let extension = if suffix.starts_with(".json") { "tfvars.json" } else { "tfvars" };

    (is_sample_name(sample) || new_stem != stem).then(|| format!("{new_stem}.{extension}"))
}

/// How certain it is that a variable file with a string such as `"${PROJECT}"` is a template. Terraform allows no
/// references in a variable file, so another program has to replace them first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum VariableFileTemplate {
    /// The path of the file also says that it is a template.
    Certain,
    /// The reference may also be a mistake.
    Possible,
}

impl VariableFileTemplate {
    /// Returns `None` if a file is not a variable file, or has no such string.
    pub(crate) fn of(path: &Path, file: &ParsedFile, files: Files<'_>) -> Option<Self> {
        if !has_variable_file_name(path) {
            return None;
        }
        if !file.valid_document()?.top_level().iter().any(has_interpolated_reference) {
            return None;
        }

        let has_sample_path = path_has_word(path, &files.repository(parent(path)), &SAMPLE_WORDS);
        Some(if has_sample_path { Self::Certain } else { Self::Possible })
    }
}

/// Checks for a value that has an interpolation and is not a constant, as in `project = "${PROJECT}"`.
pub(crate) fn has_interpolated_reference(attribute: Node<'_>) -> bool {
    let Some(value @ ValueRef::Native(tokens)) = attribute.value() else { return false };
    tokens.iter().any(|token| token.kind == TokenKind::OpenInterpolation)
        && find_non_constant(attribute.document(), "", value).is_some()
}
