//! Finds the secret values in the files of a module, which diagnostics must not show.

use super::CheckedModule;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::{FileType, Semantics};
use crate::path::is_same_path;
use crate::providers::{DefinitionKind, is_misspelled};
use crate::schema::recover;
use crate::span::Span;
use crate::suggest::{MOST, SuggestionBudget};
use crate::syntax::document::{Document, Node};
use crate::syntax::named_values::named_values;
use crate::syntax::secret_names::is_named_like_secret;
use crate::terraform::editor::{nearest_module, owning_module};
use crate::terraform::environments::declared::{FlagEnvironment, users_of};
use crate::terraform::evaluation::request::EvalRequest;
use crate::terraform::grammar::is_backend_setting;
use crate::terraform::model::{
    FileDefinitions, Module, NameAbsence, Role, SymbolKind, module_directory,
};
use crate::terraform::providers::{ModuleProviders, secret_arguments};
use crate::terraform::purpose::has_backend_settings;
use crate::terraform::typing::secrets::{SECRET_FLAGS, has_secret_flag};
use crate::terraform::typing::{ModuleInterface, Typing};
use crate::text::find_word;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the spans of the secret values in the file at `path`.
pub(super) fn of_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    let is_broken = files.get::<FileDefinitions>(path).is_broken();

    match Role::of_file(path) {
        Role::Values => {
            let mut spans =
                if is_broken { in_broken_inputs(path, files) } else { in_inputs(path, files) };
            if has_backend_settings(path, files) {
                spans.extend(backend_credentials(path, files));
            }
            spans
        }
        Role::Test => [in_inputs(path, files), in_test(path, files)].concat(),
        _ if is_broken => in_broken_configuration(&files.text(path).unwrap_or_default()),
        _ => in_configuration(path, files),
    }
}

/// Returns the spans of the secret values in a file with any name, if an environment loads it as a variable file,
/// or if it is for `init -backend-config`.
pub(crate) fn in_other_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    if users_of(path, files).is_empty() {
        return backend_credentials(path, files);
    }

    let is_broken = files.get::<ParsedFile>(path).valid_document().is_none();
    if is_broken { in_broken_inputs(path, files) } else { in_inputs(path, files) }
}

/// Returns the secret values in a variable file that several modules load, through symlinks, flags or declarations.
pub(crate) fn in_shared_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    if let Some(target) = files.file(parent(path), path)
        && !is_same_path(&target, path)
    {
        return in_inputs(&target, files);
    }

    // `--var-file` can give a module the file of any other module, whose secrets stay secret.
    let has_flags = files.option::<FlagEnvironment>().is_some()
        || files.option::<EvalRequest>().is_some_and(|request| request.added.is_some());
    if has_flags && Role::of_file(path) == Role::Values {
        let owner = nearest_module(path, files);
        let names_of_owner = SecretNames::new(Vec::from_iter(owner), path, files);
        let text = files.text(path).unwrap_or_default();
        let values = named_values(&text, |name| names_of_owner.contains(name));
        return values.iter().map(|value| value.span).chain(in_inputs(path, files)).collect();
    }

    let users = users_of(path, files);
    let is_shared = match users.len() {
        0 => false,
        1 => owning_module(path, files).is_some_and(|owner| !users.contains(&owner)),
        _ => true,
    };
    if is_shared { in_inputs(path, files) } else { Vec::new() }
}

/// Returns the credentials in a file if its path or most of its names show that it configures a backend.
fn backend_credentials(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let items = file.document().into_iter().flat_map(|document| document.top_level().iter());
    let (settings, others): (Vec<_>, Vec<_>) =
        items.partition(|item| item.value().is_some() && is_backend_setting(&item.name()));

    let in_repository = path.strip_prefix(files.repository(parent(path))).unwrap_or(path);
    let configures_backend =
        settings.len() > others.len() || in_repository.to_string_lossy().contains("backend");
    if !configures_backend {
        return Vec::new();
    }

    let is_credential = |name: &str| is_backend_setting(name) && is_named_like_secret(name);
    named_values(&file.text, is_credential).into_iter().map(|value| value.span).collect()
}

/// Returns the values for secret variables in a variable file or a test.
fn in_inputs(path: &Path, files: Files<'_>) -> Vec<Span> {
    values_for_names(path, &SecretNames::for_users_of(path, files), files)
}

/// Like [`in_inputs`], for a file with syntax errors.
fn in_broken_inputs(path: &Path, files: Files<'_>) -> Vec<Span> {
    let names = SecretNames::for_users_of(path, files);
    let text = files.text(path).unwrap_or_default();

    // After a syntax error, it is not certain where a value ends, or which name it has. So one secret name hides all
    // values of a variable file.
    let mut words = text.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '-');
    if Role::of_file(path) != Role::Test && words.any(|word| names.contains(word)) {
        return recover::values(&text, FileType::of(path).is_json);
    }
    values_for_names(path, &names, files)
}

/// Returns the values in a variable file or a test that may be meant for one of the secret `names`.
fn values_for_names(path: &Path, names: &SecretNames<'_>, files: Files<'_>) -> Vec<Span> {
    let text = files.text(path).unwrap_or_default();
    let values = named_values(&text, |name| names.contains(name));

    // A value in a test can consist of references, such as `run.setup.token`, which reveal no secret.
    if Role::of_file(path) == Role::Test {
        return values.iter().filter(|value| value.has_literal).map(|value| value.span).collect();
    }

    let mut spans: Vec<Span> = values.iter().map(|value| value.span).collect();
    for (module, interface) in &names.modules {
        spans.extend(values_without_variable(path, module, interface, files));
    }
    spans
}

/// Returns the values in a variable file whose names the module lacks, if it may have a secret variable. Any of
/// these values can be meant for the secret variable, under an old or a misspelled name.
fn values_without_variable(
    path: &Path,
    module: &Module,
    interface: &ModuleInterface,
    files: Files<'_>,
) -> Vec<Span> {
    let is_unknown = |name: &str| module.named(SymbolKind::Variable, &[name]).is_none();
    let definitions = files.get::<FileDefinitions>(path);
    let has_unknown_name = definitions.values.iter().any(|value| is_unknown(&value.name.name));
    if !has_unknown_name || !may_have_secret_variable(module, interface) {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return Vec::new() };
    let attributes = document.top_level().iter();
    attributes.filter(|attribute| is_unknown(&attribute.name())).map(Node::value_span).collect()
}

/// Checks whether a module has a secret variable, or probably has one in a part that cannot be read.
fn may_have_secret_variable(module: &Module, interface: &ModuleInterface) -> bool {
    let mut variables = module.symbols(SymbolKind::Variable);
    variables.any(|variable| interface.is_secret_variable(variable.symbol.name()))
        || SECRET_FLAGS.iter().any(|flag| module.absence(flag) == NameAbsence::Unlikely)
}

/// Returns the values of the secret variables that a test declares itself, and those for its providers and mocks.
fn in_test(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return in_broken_configuration(&file.text) };

    let mut spans = Vec::new();
    let mut secret_names = BTreeSet::new();
    for variable in secret_variables(document) {
        secret_names.extend(variable.label().map(|label| label.text));
        spans.extend(variable.attribute("default").map(Node::value_span));
    }

    let values =
        named_values(&file.text, |name| secret_names.contains(name) || is_named_like_secret(name));
    spans.extend(values.iter().filter(|value| value.has_literal).map(|value| value.span));

    spans.extend(in_providers_of_test(document, path, files));
    spans
}

/// Returns the `variable` blocks of a document that are sensitive or ephemeral.
fn secret_variables(document: Document<'_>) -> impl Iterator<Item = Node<'_>> {
    document.top_level().blocks("variable", 1).filter(|variable| has_secret_flag(*variable))
}

/// Returns the values that the schemas of providers call sensitive, in the `provider` blocks of a test.
fn in_providers_of_test(test: Document<'_>, path: &Path, files: Files<'_>) -> Vec<Span> {
    let Some(directory) = owning_module(path, files) else { return Vec::new() };
    let module = files.get::<Module>(&directory);
    let mut providers = ModuleProviders::new(&module, files);

    let mut spans = Vec::new();
    for block in test.top_level().blocks("provider", 1) {
        if let Some(name) = block.label()
            && let Ok(schema_fit) = providers.schema_fit(&name.text, DefinitionKind::Configuration)
            && let Some(definition) = schema_fit.provider.get(DefinitionKind::Configuration, "")
        {
            let secrets = secret_arguments(block, Some(&definition));
            spans.extend(secrets.iter().map(|secret| secret.attribute.value_span()));
        }
    }
    spans
}

/// Guesses the secret values in a configuration file with syntax errors from their names.
fn in_broken_configuration(text: &str) -> Vec<Span> {
    let has_sensitive_variable = find_word(text, "sensitive").is_some();
    let is_secret =
        |name: &str| is_named_like_secret(name) || (name == "default" && has_sensitive_variable);

    let values = named_values(text, is_secret).into_iter();
    values.filter(|value| value.has_literal).map(|value| value.span).collect()
}

/// Returns the values that inference has found to be secret in a valid configuration file.
fn in_configuration(path: &Path, files: Files<'_>) -> Vec<Span> {
    let directory = module_directory(path, files);
    let checked = files.get::<CheckedModule>(directory);
    let Some(index) = checked.module.files.iter().position(|file| is_same_path(&file.path, path))
    else {
        return Vec::new();
    };

    match &checked.secrets {
        Some(secrets) => secrets[index].clone(),
        None => files.get::<InferredSecrets>(directory).0[index].clone(),
    }
}

/// The secrets in each file of a module that was checked without inference. They are inferred on demand.
struct InferredSecrets(Vec<Vec<Span>>);

impl Derived for InferredSecrets {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = &files.get::<CheckedModule>(directory).module;
        let secrets = Typing::of(module, files).secrets.clone();
        module.release(files);
        Self(secrets)
    }
}

/// The names of the variables for which a file can have secret values.
pub(crate) struct SecretNames<'a> {
    /// The modules that the file is known to be for.
    modules: Vec<(Arc<Module>, Arc<ModuleInterface>)>,
    repository: PathBuf,
    /// The sensitive variables of all modules in the repository, which are searched on demand.
    in_repository: OnceCell<Arc<SensitiveVariables>>,
    /// The limit on the searches for misspelled names.
    typo_budget: RefCell<SuggestionBudget>,
    files: Files<'a>,
}

impl<'a> SecretNames<'a> {
    /// Returns the names for the file at `path`, which has values for the modules in these directories.
    pub(crate) fn new(modules: Vec<PathBuf>, path: &Path, files: Files<'a>) -> Self {
        let read =
            |directory: PathBuf| (files.get(&directory), ModuleInterface::of(&directory, files));
        Self {
            modules: modules.into_iter().map(read).collect(),
            repository: files.repository(parent(path)),
            in_repository: OnceCell::new(),
            typo_budget: RefCell::default(),
            files,
        }
    }

    /// Returns the names for the modules that load the file at `path`, and for the module that it belongs to.
    fn for_users_of(path: &Path, files: Files<'a>) -> Self {
        let mut modules = Arc::unwrap_or_clone(users_of(path, files));
        modules.extend(owning_module(path, files));
        Self::new(Vec::from_iter(modules), path, files)
    }

    /// Returns the names of the secret variables of the known modules.
    pub(crate) fn declared(&self) -> impl Iterator<Item = &str> {
        self.modules.iter().flat_map(|(module, interface)| {
            let names = module.symbols(SymbolKind::Variable).map(|variable| variable.symbol.name());
            names.filter(|name| interface.is_secret_variable(name))
        })
    }

    /// Checks whether a name belongs to a secret variable. If the known modules do not declare the name, its
    /// value can be meant for any module of the repository, so the variables of all of them count.
    pub(crate) fn contains(&self, name: &str) -> bool {
        let mut is_declared = false;
        for (module, interface) in &self.modules {
            if interface.is_secret_variable(name) {
                return true;
            }
            is_declared |= module.named(SymbolKind::Variable, &[name]).is_some();
        }
        if is_declared {
            return false;
        }

        if is_named_like_secret(name) {
            return true;
        }

        let sensitive = &self.in_repository.get_or_init(|| self.files.get(&self.repository)).0;
        if sensitive.contains(name) {
            return true;
        }

        // A misspelling of a secret variable counts too: the diagnostic for the typo would show the value.
        self.typo_budget.borrow_mut().spend()
            && sensitive.iter().take(MOST).any(|secret| is_misspelled(name, secret))
    }
}

/// The names of the sensitive and ephemeral variables of all modules in a repository.
#[derive(PartialEq, Eq)]
struct SensitiveVariables(BTreeSet<Box<str>>);

impl Derived for SensitiveVariables {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut names = BTreeSet::new();
        for entry in files.tree(root).files() {
            let Some(file_type) = entry.file_type else { continue };
            if file_type.semantics() != Semantics::Terraform {
                continue;
            }
            // This search only avoids parsing the files that cannot have a secret variable.
            if !SECRET_FLAGS.iter().any(|flag| files.may_contain(&entry.path, flag)) {
                continue;
            }
            let Some(text) = files.text(&entry.path) else { continue };

            ParsedFile::read_once(text, file_type, |file| {
                let Some(document) = file.document() else { return };
                let labels = secret_variables(document).filter_map(Node::label);
                names.extend(labels.map(|label| label.text.into()));
            });
        }
        Self(names)
    }
}
