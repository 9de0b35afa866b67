//! Finds the secret values in the files of a module, which diagnostics must not show.
//!
//! In a valid configuration file, type inference knows which values are secret. In a variable file, a test or a
//! file with syntax errors, the name of a value decides: see [`SecretNames`].

use super::CheckedModule;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::interface::FormatRun;
use crate::languages::terraform::deployment::deployed::with_added_files;
use crate::languages::terraform::environments::declared::find_file_users;
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::model::{
    Declaration, FileDefinitions, Module, is_backend_setting, module_directory,
};
use crate::languages::terraform::providers::{
    ModuleProviders, PROVIDER_BLOCK, find_secret_arguments,
};
use crate::languages::terraform::purpose::has_backend_settings;
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::secrets::names::SecretNames;
use crate::languages::terraform::typing::secrets::{find_secret_inputs, find_values_for_names};
use crate::providers::DefinitionKind;
use crate::schema::recover;
use crate::semantic::types::{Marks, secret_variables};
use crate::source::file_types::{FileType, Role, is_backend_file};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::named_values::{named_values, revealing_values_in_broken};
use crate::syntax::secret_names::{
    guess_secrets_from_names, is_named_like_secret, possible_defaults,
};
use crate::text::is_name_part;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::iter::zip;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the spans of the secret values in the file at `path`.
pub(super) fn secrets_in_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    let is_broken = files.get::<FileDefinitions>(path).is_broken();

    match Role::of_file(path) {
        Role::Values => {
            let mut spans = if is_broken {
                guess_secret_inputs(path, files)
            } else {
                find_secret_inputs(path, files)
            };
            if has_backend_settings(path, files) {
                spans.extend(find_backend_credentials(path, files));
            }
            spans
        }
        Role::Test if is_broken => {
            let names = SecretNames::for_users_of(path, files);
            let text = files.text(path).unwrap_or_default();
            let inputs = revealing_values_in_broken(&text, &|name| names.contains(name));
            [inputs, guess_secrets_from_names(&text)].concat()
        }
        Role::Test => [find_secret_inputs(path, files), find_secrets_in_test(path, files)].concat(),
        _ if is_broken => guess_secrets_from_names(&files.text(path).unwrap_or_default()),
        _ => find_inferred_secrets(path, files),
    }
}

/// Returns the secret values in a file whose name does not show that it is for Terraform. An environment can load
/// such a file as a variable file, and `init -backend-config` can read it.
pub(crate) fn secrets_in_other_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    if find_file_users(path, files).is_empty() {
        return find_backend_credentials(path, files);
    }

    let is_broken = files.get::<ParsedFile>(path).valid_document().is_none();
    if is_broken { guess_secret_inputs(path, files) } else { find_secret_inputs(path, files) }
}

/// Returns the credentials in a file if its path or most of its names show that it configures a backend.
fn find_backend_credentials(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let items = file.document().into_iter().flat_map(|document| document.top_level().iter());
    let (settings, other_items): (Vec<_>, Vec<_>) =
        items.partition(|item| item.value().is_some() && is_backend_setting(&item.name()));

    let relative_path = path.trim_prefix(files.repository(parent(path)));
    let configures_backend =
        settings.len() > other_items.len() || relative_path.to_string_lossy().contains("backend");
    if !configures_backend {
        return Vec::new();
    }

    // An unknown name in a `*.tfbackend` file may be a misspelled credential.
    let is_credential = |name: &str| {
        if is_backend_setting(name) { is_named_like_secret(name) } else { is_backend_file(path) }
    };
    if file.valid_document().is_none() {
        return revealing_values_in_broken(&file.text, &is_credential);
    }
    named_values(&file.text, is_credential).into_iter().map(|value| value.span).collect()
}

/// Like [`find_secret_inputs`], for a file with syntax errors.
fn guess_secret_inputs(path: &Path, files: Files<'_>) -> Vec<Span> {
    let names = SecretNames::for_users_of(path, files);
    let text = files.text(path).unwrap_or_default();

    // After a syntax error, it is not certain where a value ends, or which name it has. So one secret name hides all
    // values of a variable file.
    let mut words = text.split(|c| !is_name_part(c));
    let is_secret = |word: &str| names.contains(word.trim_prefix("TF_VAR_"));
    if Role::of_file(path) != Role::Test && words.any(is_secret) {
        return recover::values(&text, FileType::of(path).is_json);
    }
    find_values_for_names(path, &names, files)
}

/// Returns the values of the secret variables that a test declares itself, and the secret values for its providers
/// and mocks.
fn find_secrets_in_test(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return guess_secrets_from_names(&file.text) };

    let mut spans = Vec::new();
    let mut secret_names = BTreeSet::new();
    for variable in secret_variables(document) {
        secret_names.extend(variable.label().map(|label| label.text));
        spans.extend(possible_defaults(variable).map(Node::value_span));
    }

    let values =
        named_values(&file.text, |name| secret_names.contains(name) || is_named_like_secret(name));
    spans.extend(values.iter().filter(|value| value.is_revealing).map(|value| value.span));

    spans.extend(find_provider_secrets(document, path, files));
    spans
}

/// Returns the values that the schemas of providers call sensitive, in the `provider` blocks of a test.
fn find_provider_secrets(test: Document<'_>, path: &Path, files: Files<'_>) -> Vec<Span> {
    let Some(directory) = owning_module(path, files) else { return Vec::new() };
    let module = files.get::<Module>(&directory);
    let mut providers = ModuleProviders::new(&module, files);

    let mut spans = Vec::new();
    for block in test.top_level().blocks("provider", 1) {
        if let Some(name) = block.label()
            && let Ok(schema_fit) = providers.schema_fit(&name.text, DefinitionKind::Configuration)
            && let Some(definition) =
                schema_fit.provider.get(DefinitionKind::Configuration, PROVIDER_BLOCK)
        {
            let secrets = find_secret_arguments(block, Some(&definition));
            spans.extend(secrets.iter().map(|secret| secret.attribute.value_span()));
        }
    }
    spans
}

/// Returns the values that inference has found to be secret in a valid configuration file.
fn find_inferred_secrets(path: &Path, files: Files<'_>) -> Vec<Span> {
    InferredSecrets::around(path, files).spans_by_file.get(path).cloned().unwrap_or_default()
}

/// Returns the names of the declarations in the module of the file at `path` whose values may have a secret.
pub(super) fn names_of_secrets(path: &Path, files: Files<'_>) -> Vec<String> {
    InferredSecrets::around(path, files).names.clone()
}

/// The secrets of a module, which outlive its types. Unless a check has inferred those, they are inferred on demand.
pub(super) struct InferredSecrets {
    /// The secret values of each file that has any.
    spans_by_file: HashMap<PathBuf, Vec<Span>>,
    /// The names of the declarations whose values may have a secret.
    names: Vec<String>,
}

impl InferredSecrets {
    pub(super) fn of(typing: &Typing) -> Self {
        let module = &typing.interface.module;
        let spans_by_file = zip(&module.files, &typing.secrets)
            .filter(|(_, spans)| !spans.is_empty())
            .map(|(file, spans)| (file.path.clone(), spans.clone()))
            .collect();

        let has_secret = |declaration: &&Declaration| {
            let value = typing.declaration_values[declaration.id].as_ref();
            typing.interface.is_secret(declaration.id)
                || value.is_some_and(|value| value.all_marks().intersects(Marks::SECRET))
        };
        let declarations = module.declarations.iter().filter(has_secret);
        let names = declarations.map(|declaration| declaration.symbol.name().to_owned()).collect();
        Self { spans_by_file, names }
    }

    /// Returns the secrets of the module that has the file at `path`.
    fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        let directory = module_directory(path, files);
        if files.option::<FormatRun>().is_none()
            && let Some(secrets) = &files.get::<CheckedModule>(directory).secrets
        {
            return Arc::clone(secrets);
        }
        files.get(directory)
    }
}

impl Derived for InferredSecrets {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // A file that Terragrunt generates, or a module in the source map, can declare a value sensitive.
        let own = files.get::<Module>(directory);
        let mut module = with_added_files(&own, files).map_or(own, Arc::new);
        if !module.mapped_directories(files).is_empty() {
            Arc::make_mut(&mut module).uses_source_map = true;
        }

        let secrets = Self::of(&Typing::of(&module, files));
        module.release(files);
        secrets
    }
}
