//! Finds the places in a repository that can set the variables of a module: calls, Terragrunt units,
//! stacks, tests, scripts and variable files. In doubt, a variable counts as set.

use super::deployment::orchestrator;
use super::editor::{follow_module_step, owning_module};
use super::environments::declared::DeclaredEnvironments;
use super::environments::value_files::hidden_value_files;
use super::model::{
    CallDetails, CallingFiles, FileDefinitions, FileReferences, Module, Role, SymbolKind,
    VariableArgument, callers,
};
use super::scripts::RepositoryScripts;
use crate::db::{Derived, Files, Listing};
use crate::diagnostic::refusal::VariableSetter;
use crate::languages::{FileType, Semantics};
use crate::syntax::comments::without_comments;
use crate::text::find_word;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The places that set variables of one module.
pub(crate) struct VariableSetters<'a> {
    directory: &'a Path,
    files: Files<'a>,
    /// Whether another module of the repository calls the module.
    is_called: bool,
    arguments: Arc<ReceivedArguments>,
    /// The files whose assignments are not read, so that any word in them may be a variable that is set.
    unread_texts: Vec<Arc<str>>,
    /// The assignments in variable files, in tests, and in calls that are not resolved locally.
    assignments: Arc<RepositoryAssignments>,
    scripts: Arc<RepositoryScripts>,
}

impl<'a> VariableSetters<'a> {
    /// Finds the setters for the module in `directory`. Searches the repository.
    pub(crate) fn of(directory: &'a Path, files: Files<'a>) -> Self {
        let is_called = !callers(directory, files).is_empty();
        let arguments = files.get(directory);
        let assignments = files.get::<RepositoryAssignments>(&files.repository(directory));

        let mut unread_texts = orchestrator(files).generated_texts(directory, files);
        let hidden_files = hidden_value_files(directory, files);
        let unread_paths = assignments.unread.iter().chain(&hidden_files);
        unread_texts.extend(unread_paths.filter_map(|path| files.text(path)));

        let scripts = RepositoryScripts::around(directory, files);
        Self { directory, files, is_called, arguments, unread_texts, assignments, scripts }
    }

    /// Returns what in the repository may set the variable `name`.
    pub(crate) fn setter_of(&self, name: &str) -> Option<VariableSetter> {
        if self.arguments.0.contains(name) {
            Some(VariableSetter::Caller)
        } else if self.may_set_in_code(name) {
            Some(VariableSetter::Code)
        } else if self.scripts.may_need(name) {
            Some(VariableSetter::Script)
        } else if self.may_terragrunt_set(name) {
            Some(VariableSetter::Terragrunt)
        } else {
            None
        }
    }

    /// Checks whether a call, a test or a variable file may set a variable.
    pub(crate) fn may_set_in_code(&self, name: &str) -> bool {
        self.arguments.0.contains(name)
            || self.receivers(name).next().is_some()
            || self.is_in_unread_text(name)
            || self.is_set_by_environment(name)
    }

    /// Like [`Self::may_set_in_code`], without the local calls of the module and the given variable files.
    pub(crate) fn may_set_outside(&self, name: &str, value_files: &BTreeSet<PathBuf>) -> bool {
        let is_outside = |receiver: &ValueReceiver| match receiver {
            ValueReceiver::Nearest { file, .. } => !value_files.contains(&**file),
            _ => true,
        };
        self.receivers(name).any(is_outside) || self.is_in_unread_text(name)
    }

    /// Checks whether a script, or a variable file outside of the module, may set a variable.
    pub(crate) fn may_set_from_outside(&self, name: &str) -> bool {
        let is_other_file = |receiver: &ValueReceiver| match receiver {
            ValueReceiver::Nearest { module, .. } => module.as_deref() != Some(self.directory),
            _ => false,
        };
        self.receivers(name).any(is_other_file) || self.scripts.passes(name)
    }

    /// Checks whether a script or Terragrunt may set a variable. They pass all values as text.
    pub(crate) fn may_set_as_text(&self, name: &str) -> bool {
        self.scripts.may_pass(name) || self.may_terragrunt_set(name)
    }

    /// Checks whether a file whose assignments are not read has the word `name` outside of its comments.
    pub(crate) fn is_in_unread_text(&self, name: &str) -> bool {
        let has_name = |text: &str| {
            find_word(text, name).is_some() || text.contains(&format!("TF_VAR_{name}"))
        };

        // The first search is a fast path that avoids removing the comments.
        self.unread_texts.iter().any(|text| has_name(text) && has_name(&without_comments(text)))
    }

    fn may_terragrunt_set(&self, name: &str) -> bool {
        orchestrator(self.files).may_set_variable(self.directory, name, self.files)
    }

    /// Checks whether a declared environment of the module may set a variable.
    fn is_set_by_environment(&self, name: &str) -> bool {
        let Self { directory, files, .. } = *self;
        let configured = DeclaredEnvironments::configured(directory, files);
        let in_this_run = DeclaredEnvironments::of(&files.get(directory), files);

        configured
            .iter()
            .chain(&in_this_run)
            .flat_map(|environments| environments.sources())
            .any(|source| source.may_set(name, files))
    }

    /// Returns the receivers of the assignments to `name` that may reach this module.
    fn receivers(&self, name: &str) -> impl Iterator<Item = &ValueReceiver> {
        let receivers = self.assignments.by_name.get(name).into_iter().flatten();
        receivers.filter(move |receiver| self.may_receive(receiver, name))
    }

    /// Checks whether a value that is assigned to the variable `name` of `receiver` may reach this module.
    fn may_receive(&self, receiver: &ValueReceiver, name: &str) -> bool {
        let has_variable = |directory: &PathBuf| {
            self.files.get::<Module>(directory).named(SymbolKind::Variable, &[name]).is_some()
        };

        match receiver {
            ValueReceiver::Any => true,
            ValueReceiver::Module(directory) => directory == self.directory,
            ValueReceiver::Named(directory_name) => self.directory.ends_with(directory_name),
            ValueReceiver::Nearest { module: Some(directory), .. }
                if directory == self.directory =>
            {
                true
            }
            // With `-var-file`, a root module can be given any variable file. The value is assumed to be
            // meant for this module, unless the module nearest to the file declares the variable.
            ValueReceiver::Nearest { module, .. } => {
                !self.is_called && !module.as_ref().is_some_and(has_variable)
            }
        }
    }
}

fn argument_names(arguments: &[VariableArgument]) -> impl Iterator<Item = Box<str>> {
    arguments.iter().map(|argument| argument.name.name.clone())
}

/// The names of the arguments in the local calls of a module.
struct ReceivedArguments(HashSet<Box<str>>);

impl Derived for ReceivedArguments {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut names = HashSet::default();
        for caller in callers(directory, files).iter() {
            let passed = files.get::<PassedArguments>(caller);
            if let Some(arguments) = passed.0.get(directory) {
                names.extend(arguments.iter().cloned());
            }
        }
        Self(names)
    }
}

/// The names of the arguments that a module passes, by the directory of the called module. They are a
/// query of their own, so that most edits of a caller do not invalidate [`ReceivedArguments`].
#[derive(PartialEq, Eq)]
struct PassedArguments(HashMap<PathBuf, HashSet<Box<str>>>);

impl Derived for PassedArguments {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let mut passed: HashMap<PathBuf, HashSet<_>> = HashMap::default();
        for block in module.call_blocks() {
            if let Ok(target) = module.target(block.merged, files) {
                passed.entry(target).or_default().extend(argument_names(&block.call.arguments));
            }
        }
        Self(passed)
    }
}

/// The module that gets a value.
#[derive(Clone, PartialEq, Eq)]
enum ValueReceiver {
    /// The module in this directory.
    Module(PathBuf),
    /// The module at or above a variable file, if there is one. The file is probably meant for it.
    Nearest { file: Arc<Path>, module: Option<PathBuf> },
    /// Any module whose directory has this name. It is used for a local `source` that does not exist, as in
    /// a template whose paths only work after it is copied.
    Named(OsString),
    /// Any module, because the `source` of the call is computed.
    Any,
}

impl ValueReceiver {
    /// Returns the receiver of the arguments of a call. Returns `None` for an existing local module, which
    /// [`ReceivedArguments`] covers, and for a remote source without a subdirectory.
    fn of_call(call: &CallDetails, directory: &Path, files: Files<'_>) -> Option<Self> {
        let Some(source) = &call.source else { return Some(Self::Any) };
        match source.local_path() {
            Some(path) if files.directory(directory, &*path).is_some() => None,
            Some(path) => Some(Self::Named(Path::new(&*path).file_name()?.to_owned())),
            // A remote source such as `git::…//modules/vpc` may be a copy of this repository.
            None => Some(Self::Module(files.repository(directory).join(source.subdirectory()?))),
        }
    }
}

/// The variables that the files in a directory set, besides the arguments of local calls.
#[derive(Default, PartialEq, Eq)]
struct DirectoryAssignments {
    /// The name of each variable that is set, with the module that gets its value.
    named: Vec<(Box<str>, ValueReceiver)>,
    /// The files whose assignments are not read: stacks, and values or tests with syntax errors.
    unread: Vec<PathBuf>,
}

impl Derived for DirectoryAssignments {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut assignments = Self::default();
        for path in &files.get::<CallingFiles>(directory).0 {
            if Role::of_file(path).is_configuration() {
                assignments.add_unresolved_calls(directory, path, files);
            }
        }

        for entry in &files.get::<Listing>(directory).entries {
            let Some(file_type) = entry.file_type else { continue };
            if file_type.language.name != FileType::TERRAFORM.language.name {
                continue;
            }

            if file_type.semantics() == Semantics::Terraform {
                assignments.add_values(&entry.path, files);
            } else {
                assignments.unread.push(entry.path.clone());
            }
        }
        assignments
    }
}

impl DirectoryAssignments {
    /// Adds the assignments in a variable file or a test.
    fn add_values(&mut self, path: &Path, files: Files<'_>) {
        match Role::of_file(path) {
            Role::Terraform | Role::OpenTofu | Role::Override => {}
            Role::Values | Role::Test if files.get::<FileDefinitions>(path).is_broken() => {
                self.unread.push(path.to_owned());
            }
            Role::Values => {
                let receiver = ValueReceiver::Nearest {
                    file: path.into(),
                    module: owning_module(path, files),
                };
                self.add(argument_names(&files.get::<FileDefinitions>(path).values), &receiver);
            }
            Role::Test => self.add_test(path, files),
        }
    }

    fn add(&mut self, names: impl Iterator<Item = Box<str>>, receiver: &ValueReceiver) {
        self.named.extend(names.map(|name| (name, receiver.clone())));
    }

    /// Adds the calls whose source is computed, leads nowhere, or may be a remote copy of this repository.
    fn add_unresolved_calls(&mut self, directory: &Path, path: &Path, files: Files<'_>) {
        let file = files.get::<FileDefinitions>(path);
        for call in file.definitions.iter().filter_map(|definition| definition.call()) {
            if let Some(receiver) = ValueReceiver::of_call(call, directory, files) {
                self.add(argument_names(&call.arguments), &receiver);
            }
        }
    }

    /// Adds the variables of a test, for each module that it runs.
    fn add_test(&mut self, path: &Path, files: Files<'_>) {
        let Some(owner) = owning_module(path, files) else { return };
        let references = files.get::<FileReferences>(path);

        let other_modules =
            references.runs.iter().filter_map(|run| follow_module_step(&owner, &run.source, files));
        for module in other_modules.chain([owner.clone()]) {
            let symbols = references.mentions.iter().map(|mention| &mention.symbol);
            let variables = symbols.filter(|symbol| symbol.kind == SymbolKind::Variable);
            self.add(variables.map(|symbol| symbol.name().into()), &ValueReceiver::Module(module));
        }
    }
}

/// The [`DirectoryAssignments`] of all directories of a repository.
#[derive(Default)]
struct RepositoryAssignments {
    by_name: HashMap<Box<str>, Vec<ValueReceiver>>,
    unread: Vec<PathBuf>,
}

impl Derived for RepositoryAssignments {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut merged = Self::default();
        for assignments in files.tree(root).get_all(files) {
            let DirectoryAssignments { named, unread } = &*assignments;
            for (name, receiver) in named {
                merged.by_name.entry(name.clone()).or_default().push(receiver.clone());
            }
            merged.unread.extend_from_slice(unread);
        }
        merged
    }
}
