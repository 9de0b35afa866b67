//! Decides whether the name of an input, such as `db_password = "…"` in a variable file, belongs to a secret.

use super::Secrecy;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::terraform::environments::declared::find_file_users;
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::model::{Module, NameAbsence, SymbolKind};
use crate::languages::terraform::typing::ModuleInterface;
use crate::providers::is_misspelled;
use crate::semantic::types::{SECRET_FLAGS, secret_variables};
use crate::source::file_types::{FileType, Semantics};
use crate::span::Span;
use crate::suggest;
use crate::syntax::document::Node;
use crate::syntax::named_values::NamedValue;
use crate::syntax::secret_names::is_named_like_secret;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of secret variables that a name is compared with, in the search for a misspelling. It keeps
/// the cost linear in the number of names.
const MAX_TYPO_CANDIDATES: usize = suggest::MOST;

/// The names of the variables for which a file can have secret values.
pub(crate) struct SecretNames<'a> {
    /// The modules that the file is known to be for.
    pub(crate) modules: Vec<TargetModule>,
    repository: PathBuf,
    /// The secret variables of all modules in the repository, which are searched on demand.
    repository_secrets: OnceCell<Arc<RepositorySecretVariables>>,
    files: Files<'a>,
}

impl<'a> SecretNames<'a> {
    /// Returns the names for the file at `path`, which has values for the modules in these directories.
    pub(crate) fn new(directories: Vec<PathBuf>, path: &Path, files: Files<'a>) -> Self {
        Self {
            modules: directories
                .into_iter()
                .map(|directory| TargetModule::read(&directory, files))
                .collect(),
            repository: files.repository(parent(path)),
            repository_secrets: OnceCell::new(),
            files,
        }
    }

    /// Returns the names for the modules that load the file at `path`, and for the module that it belongs to.
    pub(crate) fn for_users_of(path: &Path, files: Files<'a>) -> Self {
        let mut modules = Arc::unwrap_or_clone(find_file_users(path, files));
        modules.extend(owning_module(path, files));
        Self::new(Vec::from_iter(modules), path, files)
    }

    /// Returns the names of the secret variables of the known modules.
    pub(crate) fn declared_secrets(&self) -> impl Iterator<Item = &str> {
        self.modules.iter().flat_map(TargetModule::secret_variable_names)
    }

    /// Checks whether a name belongs to a secret variable.
    pub(crate) fn contains(&self, name: &str) -> bool {
        if self.modules.iter().any(|module| module.interface.is_secret_variable(name)) {
            return true;
        }
        if self.modules.iter().any(|module| module.declares_variable(name)) {
            return false;
        }

        // No known module declares the name, so its value can be meant for any module of the repository.
        is_named_like_secret(name) || self.is_secret_in_repository(name)
    }

    /// Returns the parts to hide of a `value` in a `text` whose name is [secret](Self::contains).
    pub(crate) fn spans_in(&self, text: &str, value: &NamedValue<'_>) -> Vec<Span> {
        let mut reasons =
            self.modules.iter().filter_map(|it| it.interface.secrecy_of_variable(value.name));

        let mut secrecy = reasons.next().unwrap_or(Secrecy::Whole);
        reasons.for_each(|other| secrecy.add(&other));
        secrecy.spans_in(text, value.span)
    }

    /// Checks whether any module of the repository has a secret variable with this name, or with a similar name.
    fn is_secret_in_repository(&self, name: &str) -> bool {
        let secret_names =
            &self.repository_secrets.get_or_init(|| self.files.get(&self.repository)).names;
        if secret_names.contains(name) {
            return true;
        }

        // A misspelling of a secret variable counts too: the diagnostic for the typo would show the value.
        secret_names.iter().take(MAX_TYPO_CANDIDATES).any(|secret| is_misspelled(name, secret))
    }
}

/// A module that gets the values of a file.
pub(crate) struct TargetModule {
    module: Arc<Module>,
    interface: Arc<ModuleInterface>,
}

impl TargetModule {
    fn read(directory: &Path, files: Files<'_>) -> Self {
        Self { module: files.get(directory), interface: ModuleInterface::of(directory, files) }
    }

    pub(crate) fn declares_variable(&self, name: &str) -> bool {
        self.module.find_by_names(SymbolKind::Variable, &[name]).is_some()
    }

    /// Checks whether the module has a secret variable, or probably has one in a part that cannot be read.
    pub(crate) fn may_have_secret_variable(&self) -> bool {
        self.secret_variable_names().next().is_some()
            || SECRET_FLAGS.iter().any(|flag| self.module.absence(flag) == NameAbsence::Unlikely)
    }

    fn secret_variable_names(&self) -> impl Iterator<Item = &str> {
        let names =
            self.module.symbols(SymbolKind::Variable).map(|variable| variable.symbol.name());
        names.filter(|name| self.interface.is_secret_variable(name))
    }
}

/// The names of the sensitive and ephemeral variables in a file. Most edits leave them as they are, so the repository
/// isn't searched again.
#[derive(Default, PartialEq, Eq)]
struct FileSecretVariables {
    names: Vec<Box<str>>,
}

impl Derived for FileSecretVariables {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        // This search only avoids parsing the files that cannot have a secret variable.
        if !files.may_contain_any(path, &SECRET_FLAGS) {
            return Self::default();
        }
        let Some(text) = files.text(path) else { return Self::default() };

        ParsedFile::read_once(text, FileType::of(path), |file| {
            let variables = file.document().into_iter().flat_map(secret_variables);
            let labels = variables.filter_map(Node::label);
            Self { names: labels.map(|label| label.text.into()).collect() }
        })
    }
}

/// The names of the sensitive and ephemeral variables of all modules in a repository.
#[derive(PartialEq, Eq)]
struct RepositorySecretVariables {
    names: BTreeSet<Box<str>>,
}

impl Derived for RepositorySecretVariables {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut names = BTreeSet::new();
        for entry in files.tree(root).files() {
            if entry.file_type.is_some_and(|it| it.semantics() == Semantics::Terraform) {
                names.extend(files.get::<FileSecretVariables>(&entry.path).names.iter().cloned());
            }
        }
        Self { names }
    }
}
