//! Finds the secret values in the files of a module, which diagnostics must not show.

use super::CheckedModule;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::{FileType, Semantics};
use crate::path::is_same_path;
use crate::providers::{Kind, is_misspelled};
use crate::schema::recover;
use crate::span::Span;
use crate::suggest::{Budget, MOST};
use crate::syntax::document::{Document, Node};
use crate::syntax::named_values::named_values;
use crate::syntax::secret_names::is_named_like_secret;
use crate::terraform::editor::{nearest_module, owning_module};
use crate::terraform::environments::declared::{Flags, users_of};
use crate::terraform::evaluation::request::Request;
use crate::terraform::grammar::is_backend_setting;
use crate::terraform::model::{
    Absence, Declaration, FileDefinitions, Module, Role, SymbolKind, module_directory,
};
use crate::terraform::providers::{Providers, secret_arguments};
use crate::terraform::purpose::has_backend_settings;
use crate::terraform::typing::secrets::{SECRET_FLAGS, has_secret_flag};
use crate::terraform::typing::{Interface, Typing};
use crate::text::find_word;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the spans of the secret values in the file at `path`.
pub(super) fn of_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    let is_broken = files.get::<FileDefinitions>(path).is_broken();
    match Role::of_file(path) {
        Role::Values if has_backend_settings(path, files) => {
            [in_inputs(path, is_broken, files), backend_credentials(path, files)].concat()
        }
        Role::Values => in_inputs(path, is_broken, files),
        Role::Test => [in_inputs(path, is_broken, files), in_test(path, files)].concat(),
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
    in_inputs(path, files.get::<ParsedFile>(path).valid_document().is_none(), files)
}

/// Returns the secret values in a variable file that several modules load, through symlinks, flags or declarations.
pub(crate) fn in_shared_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    if let Some(target) = files.file(parent(path), path)
        && !is_same_path(&target, path)
    {
        return in_inputs(&target, false, files);
    }

    // `--var-file` can give a module the file of any other.
    let has_flags = files.option::<Flags>().is_some()
        || files.option::<Request>().is_some_and(|request| request.added.is_some());
    if has_flags && Role::of_file(path) == Role::Values {
        let without_flags =
            SecretNames::new(Vec::from_iter(nearest_module(path, files)), path, files);
        let text = files.text(path).unwrap_or_default();
        let values = named_values(&text, |name| without_flags.contains(name));
        let spans = values.into_iter().map(|value| value.span);
        return spans.chain(in_inputs(path, false, files)).collect();
    }

    let users = users_of(path, files);
    let has_other_owner =
        || owning_module(path, files).is_some_and(|owner| !users.contains(&owner));
    if users.is_empty() || (users.len() == 1 && !has_other_owner()) {
        return Vec::new();
    }
    in_inputs(path, false, files)
}

/// Returns the credentials in a file if its path or most of its names show that it configures a backend.
fn backend_credentials(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let items = file.document().into_iter().flat_map(|document| document.top_level().iter());
    let (settings, others): (Vec<_>, Vec<_>) =
        items.partition(|item| item.value().is_some() && is_backend_setting(&item.name()));

    let in_repository = path.strip_prefix(files.repository(parent(path))).unwrap_or(path);
    if settings.len() <= others.len() && !in_repository.to_string_lossy().contains("backend") {
        return Vec::new();
    }

    let is_credential = |name: &str| is_backend_setting(name) && is_named_like_secret(name);
    named_values(&file.text, is_credential).into_iter().map(|value| value.span).collect()
}

/// Returns the values for secret variables in a file of values or a test.
fn in_inputs(path: &Path, is_broken: bool, files: Files<'_>) -> Vec<Span> {
    let text = files.text(path).unwrap_or_default();
    let mut modules = Arc::unwrap_or_clone(users_of(path, files));
    modules.extend(owning_module(path, files));
    let names = SecretNames::new(Vec::from_iter(modules), path, files);
    let is_test = Role::of_file(path) == Role::Test;

    // After a syntax error, it is not certain where a value ends, or which name it has.
    let mut words = text.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '-');
    if is_broken && !is_test && words.any(|word| names.contains(word)) {
        return recover::values(&text, FileType::of(path).is_json);
    }

    // A value in a test can consist of references, such as `run.setup.token`, which reveal no secret.
    let values = named_values(&text, |name| names.contains(name)).into_iter();
    let mut spans: Vec<Span> =
        values.filter(|value| value.has_literal || !is_test).map(|value| value.span).collect();
    for (module, interface) in names.modules.iter().filter(|_| !is_test) {
        spans.extend(values_without_variable(path, module, interface, files));
    }

    spans
}

/// Returns the values of the secret variables that a test declares itself, and those for its providers and mocks.
fn in_test(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return in_broken_configuration(&file.text) };

    let variables = document.top_level().blocks("variable", 1);
    let secret: Vec<Node<'_>> = variables.filter(|variable| has_secret_flag(*variable)).collect();
    let names: BTreeSet<_> =
        secret.iter().filter_map(|variable| Some(variable.label()?.text)).collect();

    let defaults = secret.iter().filter_map(|variable| variable.attribute("default"));
    let values =
        named_values(&file.text, |name| names.contains(name) || is_named_like_secret(name));
    let literals = values.iter().filter(|value| value.has_literal).map(|value| value.span);
    let in_providers = in_providers_of_test(document, path, files);
    defaults.map(Node::value_span).chain(literals).chain(in_providers).collect()
}

/// Returns the values that the schemas of providers call sensitive, in the `provider` blocks of a test.
fn in_providers_of_test(test: Document<'_>, path: &Path, files: Files<'_>) -> Vec<Span> {
    let Some(directory) = owning_module(path, files) else { return Vec::new() };
    let module = files.get::<Module>(&directory);
    let mut providers = Providers::new(&module, files);

    let mut spans = Vec::new();
    for block in test.top_level().blocks("provider", 1) {
        if let Some(name) = block.label()
            && let Ok(schema_fit) = providers.schema_fit(&name.text, Kind::Configuration)
            && let Some(definition) = schema_fit.provider.get(Kind::Configuration, "")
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
    modules: Vec<(Arc<Module>, Arc<Interface>)>,
    repository: PathBuf,
    /// The sensitive variables of all modules in the repository, which are searched on demand.
    in_repository: OnceCell<Arc<SensitiveVariables>>,
    /// The limit on the searches for misspelled names.
    typo_budget: RefCell<Budget>,
    files: Files<'a>,
}

impl<'a> SecretNames<'a> {
    /// Returns the names for the file at `path`, which has values for the modules in these directories.
    pub(crate) fn new(modules: Vec<PathBuf>, path: &Path, files: Files<'a>) -> Self {
        let read = |directory: PathBuf| (files.get(&directory), Interface::of(&directory, files));
        Self {
            modules: modules.into_iter().map(read).collect(),
            repository: files.repository(parent(path)),
            in_repository: OnceCell::new(),
            typo_budget: RefCell::default(),
            files,
        }
    }

    /// Returns the names of the secret variables of the known modules.
    pub(crate) fn declared(&self) -> impl Iterator<Item = &str> {
        self.modules.iter().flat_map(|(module, interface)| {
            let names = module.symbols(SymbolKind::Variable).map(|variable| variable.symbol.name());
            names.filter(|name| interface.is_secret_variable(name))
        })
    }

    /// Checks whether a name is that of a secret variable. If the known modules do not declare the name, its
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
            && sensitive.iter().take(MOST).any(|known| is_misspelled(name, known))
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
            let may_have_any = file_type.semantics() == Semantics::Terraform
                && SECRET_FLAGS.iter().any(|flag| files.may_contain(&entry.path, flag));
            let Some(text) = files.text(&entry.path).filter(|_| may_have_any) else { continue };

            ParsedFile::read_once(text, file_type, |file| {
                let Some(document) = file.document() else { return };
                let variables = document.top_level().blocks("variable", 1);
                let secret = variables.filter(|variable| has_secret_flag(*variable));
                names.extend(secret.filter_map(Node::label).map(|name| name.text.into()));
            });
        }
        Self(names)
    }
}

/// Returns the values in a `*.tfvars` file whose names the module lacks, if it may have a secret variable. Any of
/// them can be meant for that, under an old or a misspelled name.
fn values_without_variable(
    path: &Path,
    module: &Module,
    interface: &Interface,
    files: Files<'_>,
) -> Vec<Span> {
    let is_unknown = |name: &str| module.named(SymbolKind::Variable, &[name]).is_none();
    let is_secret = |variable: &Declaration| interface.is_secret_variable(variable.symbol.name());
    let is_in_gap = |flag| module.absence(flag) == Absence::Unlikely;
    let has_unknown =
        files.get::<FileDefinitions>(path).values.iter().any(|value| is_unknown(&value.name.name));
    if !has_unknown
        || !(module.symbols(SymbolKind::Variable).any(is_secret)
            || SECRET_FLAGS.into_iter().any(is_in_gap))
    {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    let attributes = file.document().into_iter().flat_map(|document| document.top_level().iter());
    attributes.filter(|attribute| is_unknown(&attribute.name())).map(Node::value_span).collect()
}
