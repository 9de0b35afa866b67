//! Finds the places in a repository that can set the variables of a module: calls, Terragrunt units,
//! stacks, tests, scripts and variable files. In doubt, a variable counts as set.

use super::assignments::{Assignment, RepositoryAssignments, ValueReceiver, argument_names};
use super::declared::DeclaredEnvironments;
use super::value_files::hidden_value_files;
use crate::db::{Derived, Files};
use crate::diagnostic::refusal::VariableSetter;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{Module, SymbolKind, callers, has_callers};
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::source::spelling::is_same_ignoring_case;
use crate::syntax::comments::without_comments;
use crate::text::find_word;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The places that set variables of one module.
pub(crate) struct VariableSetters<'a> {
    directory: &'a Path,
    files: Files<'a>,
    /// Whether another module of the repository calls the module.
    is_called: bool,
    /// The arguments in the local calls of the module.
    arguments: Arc<ReceivedArguments>,
    /// The files whose assignments are not read, so that any word in them may be a variable that is set.
    unread_texts: Vec<UnreadText>,
    /// The assignments in variable files, in tests, and in calls that are not resolved locally.
    assignments: Arc<RepositoryAssignments>,
    scripts: Arc<RepositoryScripts>,
}

/// The text of a file whose assignments are not read.
struct UnreadText {
    /// `None` for the code in a `generate` block.
    path: Option<PathBuf>,
    text: Arc<str>,
}

impl<'a> VariableSetters<'a> {
    /// Finds the setters for the module in `directory`. Searches the repository.
    pub(crate) fn of(directory: &'a Path, files: Files<'a>) -> Self {
        let is_called = has_callers(directory, files);
        let arguments = files.get(directory);
        let assignments = files.get::<RepositoryAssignments>(&files.repository(directory));

        let generated_texts = orchestrator(files).generated_texts(directory, files);
        let mut unread_texts: Vec<_> =
            generated_texts.into_iter().map(|text| UnreadText { path: None, text }).collect();
        let hidden_files = hidden_value_files(directory, files);
        let unread_paths = assignments.unread.iter().chain(&hidden_files);
        for path in unread_paths {
            unread_texts
                .extend(files.text(path).map(|text| UnreadText { path: Some(path.clone()), text }));
        }

        let scripts = RepositoryScripts::around(directory, files);
        Self { directory, files, is_called, arguments, unread_texts, assignments, scripts }
    }

    /// Returns what in the repository may set the variable `name`.
    pub(crate) fn find_setter(&self, name: &str) -> Option<VariableSetter> {
        if let Some(setter) = self.find_in_code(name) {
            return Some(setter);
        }

        let script = self.scripts.find_setter(name).map(Path::to_owned);
        Some(self.setter_at(&script.or_else(|| self.find_in_terragrunt(name))?))
    }

    /// Returns a call, a test or a variable file that may set a variable.
    pub(crate) fn find_in_code(&self, name: &str) -> Option<VariableSetter> {
        if let Some(caller) = self.arguments.caller_by_name.get(name) {
            return Some(VariableSetter::Caller { directory: self.files.shown_name(caller) });
        }
        if let Some(assignment) = self.assignments_to(name).next() {
            return Some(self.setter_at(&assignment.file));
        }
        self.find_in_unread_text(name)
            .or_else(|| self.is_set_by_environment(name).then_some(VariableSetter::Environment))
    }

    /// Checks whether a test, an unresolved call or a variable file may set a variable. The local calls of the
    /// module and the variable files in `ignored_files` do not count.
    pub(crate) fn may_set_except_in(&self, name: &str, ignored_files: &BTreeSet<PathBuf>) -> bool {
        let is_outside = |Assignment { file, receiver }: &Assignment| match receiver {
            ValueReceiver::VariableFile { .. } => !ignored_files.contains(&**file),
            _ => true,
        };
        self.assignments_to(name).any(is_outside) || self.find_in_unread_text(name).is_some()
    }

    /// Checks whether a script, or a variable file outside of the module, may set a variable.
    pub(crate) fn may_set_from_other_directory(&self, name: &str) -> bool {
        let is_other_file = |assignment: &Assignment| match &assignment.receiver {
            ValueReceiver::VariableFile { module } => module.as_deref() != Some(self.directory),
            _ => false,
        };
        self.assignments_to(name).any(is_other_file) || self.scripts.passes(name)
    }

    /// Checks whether a script or Terragrunt may set a variable. They pass all values as text.
    pub(crate) fn may_set_as_text(&self, name: &str) -> bool {
        self.scripts.may_pass(name) || self.find_in_terragrunt(name).is_some()
    }

    /// Returns a file whose assignments are not read, and that has the word `name` outside its comments.
    pub(crate) fn find_in_unread_text(&self, name: &str) -> Option<VariableSetter> {
        let has_name = |text: &str| {
            find_word(text, name).is_some() || text.contains(&format!("TF_VAR_{name}"))
        };

        // The first search is a fast path that avoids removing the comments.
        let UnreadText { path, .. } = self
            .unread_texts
            .iter()
            .find(|unread| has_name(&unread.text) && has_name(&without_comments(&unread.text)))?;
        Some(path.as_ref().map_or(VariableSetter::GeneratedCode, |path| self.setter_at(path)))
    }

    fn find_in_terragrunt(&self, name: &str) -> Option<PathBuf> {
        orchestrator(self.files).find_setter(self.directory, name, self.files)
    }

    fn setter_at(&self, path: &Path) -> VariableSetter {
        VariableSetter::File { path: self.files.shown_name(path) }
    }

    /// Checks whether a declared environment of the module may set a variable.
    fn is_set_by_environment(&self, name: &str) -> bool {
        let Self { directory, files, .. } = *self;

        // Flags on the command line can replace the environments of the configuration, so both count.
        let configured_environments = DeclaredEnvironments::from_configuration(directory, files);
        let active_environments = DeclaredEnvironments::of(&files.get(directory), files);

        configured_environments
            .iter()
            .chain(&active_environments)
            .flat_map(|environments| environments.sources())
            .any(|source| source.may_set(name, files))
    }

    /// Returns the assignments to `name` that may reach this module.
    fn assignments_to(&self, name: &str) -> impl Iterator<Item = &Assignment> {
        let assignments = self.assignments.by_name.get(name).into_iter().flatten();
        assignments.filter(move |assignment| self.may_receive(&assignment.receiver, name))
    }

    /// Checks whether a value that is assigned to the variable `name` of `receiver` may reach this module.
    fn may_receive(&self, receiver: &ValueReceiver, name: &str) -> bool {
        let has_variable =
            |directory: &PathBuf| self.files.get::<VariableNames>(directory).0.contains(name);

        match receiver {
            ValueReceiver::Any => true,
            ValueReceiver::Module(directory) => directory == self.directory,
            ValueReceiver::DirectoryName(directory_name) => self
                .directory
                .file_name()
                .is_some_and(|name| is_same_ignoring_case(name, directory_name)),
            ValueReceiver::VariableFile { module: Some(directory) }
                if directory == self.directory =>
            {
                true
            }
            // With `-var-file`, a root module can be given any variable file. The value is assumed to be
            // meant for this module, unless the module nearest to the file declares the variable.
            ValueReceiver::VariableFile { module } => {
                !self.is_called && !module.as_ref().is_some_and(has_variable)
            }
        }
    }
}

/// The names of the variables of a module. Unlike the module itself, they survive most of its changes, and so do the
/// results of the unrelated modules that ask for them.
#[derive(PartialEq, Eq)]
struct VariableNames(HashSet<Box<str>>);

impl Derived for VariableNames {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let variables = module.symbols(SymbolKind::Variable);
        Self(variables.map(|variable| variable.symbol.name().into()).collect())
    }
}

/// The names of the arguments in the local calls of a module.
struct ReceivedArguments {
    /// The directory of the first module that passes each argument.
    caller_by_name: HashMap<Box<str>, PathBuf>,
}

impl Derived for ReceivedArguments {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut caller_by_name = HashMap::default();
        for caller in callers(directory, files).iter() {
            let passed = files.get::<PassedArguments>(caller);
            for name in passed.names_by_module.get(directory).into_iter().flatten() {
                caller_by_name.entry(name.clone()).or_insert_with(|| caller.clone());
            }
        }
        Self { caller_by_name }
    }
}

/// The names of the arguments that a module passes, by the directory of the called module. They are a
/// query of their own, so that most edits of a caller do not invalidate [`ReceivedArguments`].
#[derive(PartialEq, Eq)]
struct PassedArguments {
    names_by_module: HashMap<PathBuf, HashSet<Box<str>>>,
}

impl Derived for PassedArguments {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let mut names_by_module: HashMap<PathBuf, HashSet<_>> = HashMap::default();
        for block in module.call_blocks() {
            if let Ok(target) = module.call_directory(block.merged, files) {
                names_by_module
                    .entry(target)
                    .or_default()
                    .extend(argument_names(&block.call.arguments));
            }
        }
        Self { names_by_module }
    }
}
