//! Searches the scripts and workflows of a repository for variables that they set and files that they copy.
//!
//! Scripts are searched as plain text, and it is not known which module a script is for. So a match may only
//! withhold a diagnostic, a fix or a rename.

mod command;
mod copies;
mod copy_sources;
mod path_pattern;
mod script;
mod test_inputs;

pub(crate) use copies::find_copying_script;
pub(crate) use test_inputs::may_pass_to_tests;

use crate::db::{Derived, Files};
use crate::version::MinorRelease;
use script::{ScriptFacts, ScriptNames, ScriptTests};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the first script in the repository of `directory` that has `TF_VAR_name` or `-var name=…`.
pub(crate) fn find_passing_script(
    variable: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<PathBuf> {
    let scripts = RepositoryScripts::around(directory, files);
    scripts.find(&|names| names.passed_variables.contains(variable)).map(Path::to_owned)
}

/// The names and paths in all scripts of a repository.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct RepositoryScripts {
    /// The names in all scripts.
    names: ScriptNames,
    /// The scripts that have any names, for finding out where a name comes from.
    with_names: Vec<(PathBuf, Arc<ScriptFacts>)>,
    /// The names in the scripts that run tests.
    names_for_tests: ScriptNames,
    /// The variable files that scripts may pass to tests.
    files_for_tests: Vec<PathInScript>,
    /// The scripts that may copy Terraform files.
    copying: Vec<PathBuf>,
    /// The releases of Terraform or OpenTofu that scripts name, each with the path of its script.
    pub(crate) releases: Vec<(MinorRelease, PathBuf)>,
}

/// A path as a script writes it. It can have wildcards and variables.
#[derive(PartialEq, Eq)]
struct PathInScript {
    script: PathBuf,
    path: String,
}

impl Derived for RepositoryScripts {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut scripts = Self::default();
        let paths = files.scripts(root);
        for (path, facts) in paths.iter().zip(files.get_all::<ScriptFacts>(&paths)) {
            scripts.add(path, &facts);
        }
        scripts
    }
}

impl RepositoryScripts {
    /// Searches the repository that contains `directory`.
    pub(crate) fn around(directory: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(directory))
    }

    /// Adds what was found in the script at the path `script`.
    fn add(&mut self, script: &Path, facts: &Arc<ScriptFacts>) {
        let with_script =
            |path: &String| PathInScript { script: script.to_owned(), path: path.clone() };

        self.names.extend(&facts.names);
        if facts.names != ScriptNames::default() {
            self.with_names.push((script.to_owned(), Arc::clone(facts)));
        }
        if facts.may_copy {
            self.copying.push(script.to_owned());
        }

        if let Some(release) = facts.release {
            self.releases.push((release, script.to_owned()));
        }
        if let ScriptTests::Run { variable_files } = &facts.tests {
            self.names_for_tests.extend(&facts.names);
            self.files_for_tests.extend(variable_files.iter().map(with_script));
        }
    }

    /// Checks whether a script has `TF_VAR_name` or `-var name=…`.
    pub(crate) fn passes(&self, variable: &str) -> bool {
        self.names.passed_variables.contains(variable)
    }

    /// Like [`Self::passes`], but also if a script computes the names of the variables that it passes.
    pub(crate) fn may_pass(&self, variable: &str) -> bool {
        self.names.may_pass(variable)
    }

    /// Returns a script that may need the declaration of a variable. A computed name after `TF_VAR_` does
    /// not count, since Terraform ignores such an environment variable if the variable is not declared.
    pub(crate) fn find_setter(&self, variable: &str) -> Option<&Path> {
        self.find(&|names| {
            names.passed_variables.contains(variable)
                || names.computes_flag_names
                || names.assigned_names.contains(variable)
        })
    }

    /// Returns the scripts that have `-backend-config=name=…`.
    pub(crate) fn setting_backend(&self, name: &str) -> impl Iterator<Item = &Path> {
        let scripts = self.with_names.iter();
        scripts
            .filter(move |(_, facts)| facts.names.backend_settings.contains(name))
            .map(|(path, _)| &**path)
    }

    /// Returns a script or a template that contains an address such as `local.name`.
    pub(crate) fn find_mention(&self, address: &str) -> Option<&Path> {
        self.find(&|names| names.addresses.contains(address))
    }

    /// Returns the first script whose names `is_wanted` accepts.
    fn find(&self, is_wanted: &dyn Fn(&ScriptNames) -> bool) -> Option<&Path> {
        // Fast path: most names are in no script.
        if !is_wanted(&self.names) {
            return None;
        }

        let (script, _) = self.with_names.iter().find(|(_, facts)| is_wanted(&facts.names))?;
        Some(script)
    }
}
