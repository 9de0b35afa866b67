//! An index of the values that a repository assigns to variables, with the module that gets each value.
//!
//! It covers variable files, tests, and the calls whose `source` is not an existing local directory.

use super::owner::owning_module;
use crate::db::{Derived, Files, Listing};
use crate::languages::terraform::model::{
    CallDetails, CallingFiles, FileDefinitions, FileReferences, SymbolKind, VariableArgument,
    follow_module_step,
};
use crate::source::file_types::{Language, Role, Semantics};
use foldhash::HashMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The [`DirectoryAssignments`] of all directories of a repository.
#[derive(Default)]
pub(super) struct RepositoryAssignments {
    /// The assignments to each variable.
    pub(super) by_name: HashMap<Box<str>, Vec<Assignment>>,
    /// See [`DirectoryAssignments::unread`].
    pub(super) unread: Vec<PathBuf>,
}

impl Derived for RepositoryAssignments {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut merged = Self::default();
        for assignments in files.tree(root).get_all(files) {
            let DirectoryAssignments { variables, unread } = &*assignments;
            for (name, assignment) in variables {
                merged.by_name.entry(name.clone()).or_default().push(assignment.clone());
            }
            merged.unread.extend_from_slice(unread);
        }
        merged
    }
}

/// The file that sets a variable, and the module that gets the value.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Assignment {
    pub(super) file: Arc<Path>,
    pub(super) receiver: ValueReceiver,
}

/// The module that gets a value.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum ValueReceiver {
    /// The module in this directory.
    Module(PathBuf),
    /// The module at or above a variable file, if there is one. The file is probably meant for it.
    VariableFile { module: Option<PathBuf> },
    /// Any module whose directory has this name, in any letter case. It is used for a local `source` that does not exist, as in
    /// a template whose paths only work after it is copied.
    DirectoryName(OsString),
    /// Any module, because the `source` of the call is computed.
    Any,
}

impl ValueReceiver {
    /// Returns the receiver of the arguments of a call. Returns `None` for an existing local module, whose
    /// callers are asked directly, and for a remote source without a subdirectory.
    fn of_call(call: &CallDetails, directory: &Path, files: Files<'_>) -> Option<Self> {
        let Some(source) = &call.source else { return Some(Self::Any) };
        match source.local_path() {
            Some(path) if files.directory(directory, &*path).is_some() => None,
            Some(path) => Some(Self::DirectoryName(Path::new(&*path).file_name()?.to_owned())),
            // A remote source such as `git::…//modules/vpc` may be a copy of this repository.
            None => Some(Self::Module(files.repository(directory).join(source.subdirectory()?))),
        }
    }
}

/// The variables that the files in a directory set, besides the arguments of local calls.
#[derive(Default, PartialEq, Eq)]
struct DirectoryAssignments {
    /// The name of each variable that is set, with its assignment.
    variables: Vec<(Box<str>, Assignment)>,
    /// The files whose assignments are not read: stacks, and variable files or tests with syntax errors.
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
            if file_type.language() != Language::Terraform {
                continue;
            }

            if file_type.semantics() == Semantics::Terraform {
                assignments.add_values(&entry.path, files);
            } else {
                // The files of stacks count as Terraform, but are not analyzed.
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
                let receiver = ValueReceiver::VariableFile { module: owning_module(path, files) };
                self.add(
                    argument_names(&files.get::<FileDefinitions>(path).values),
                    path,
                    receiver,
                );
            }
            Role::Test => self.add_test(path, files),
        }
    }

    fn add(&mut self, names: impl Iterator<Item = Box<str>>, file: &Path, receiver: ValueReceiver) {
        let assignment = Assignment { file: file.into(), receiver };
        self.variables.extend(names.map(|name| (name, assignment.clone())));
    }

    /// Adds the calls whose source is computed, leads nowhere, or may be a remote copy of this repository.
    fn add_unresolved_calls(&mut self, directory: &Path, path: &Path, files: Files<'_>) {
        let file = files.get::<FileDefinitions>(path);
        for call in file.definitions.iter().filter_map(|definition| definition.call()) {
            if let Some(receiver) = ValueReceiver::of_call(call, directory, files) {
                self.add(argument_names(&call.arguments), path, receiver);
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
            self.add(
                variables.map(|symbol| symbol.name().into()),
                path,
                ValueReceiver::Module(module),
            );
        }
    }
}

pub(super) fn argument_names(arguments: &[VariableArgument]) -> impl Iterator<Item = Box<str>> {
    arguments.iter().map(|argument| argument.name.name.clone())
}
