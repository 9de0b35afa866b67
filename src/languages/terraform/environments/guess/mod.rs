//! Guesses with which `*.tfvars` files a root module is run. It only looks at paths and at the names of
//! variables; the [values](crate::languages::terraform::evaluation::scenarios::variable_files) are read afterwards.
//!
//! ```text
//! terraform.tfvars     automatic: Terraform always loads it
//! env/common.tfvars    shared:    it is passed together with the file of each environment
//! env/dev.tfvars       selected:  the environment `dev`
//! env/prod.tfvars      selected:  the environment `prod`
//! ```

mod distant_files;

pub(crate) use distant_files::{files_of_module_above, find_stray_files};

use super::MAX_EVALUATIONS;
use super::candidates::CandidateFile;
use super::value_files::{hidden_value_files, value_files_below};
use crate::db::{Files, parent};
use crate::diagnostic::omission::{OmissionKind, Omissions};
use crate::id::DeclarationId;
use crate::languages::terraform::deployment::{Deployment, orchestrator};
use crate::languages::terraform::model::{Declaration, FileDefinitions, Module};
use crate::languages::terraform::purpose::{is_initialized_root, is_root_without_terragrunt};
use crate::source::file_types::{Role, is_loaded_automatically, load_order};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of environments.
pub(crate) const MAX_ENVIRONMENTS: usize = MAX_EVALUATIONS;

/// The variable files of a module, by the way in which they are used.
#[derive(Default)]
pub(crate) struct EnvironmentGuess {
    /// The files that Terraform loads by itself, such as `terraform.tfvars`, in the order of loading.
    pub(crate) automatic: Vec<PathBuf>,
    /// The files that `-var-file` selects together with others, such as `common.tfvars`.
    pub(crate) shared: Vec<PathBuf>,
    /// The files of which `-var-file` selects one for each run.
    pub(crate) selected: Vec<GuessedEnvironment>,
    /// Whether no environment was left out because of a limit.
    pub(crate) is_complete: bool,
    /// The broken variable files that were left out.
    pub(crate) omissions: Omissions,
    /// The variables that the shared files set.
    shared_variables: BTreeSet<DeclarationId>,
    /// For each file that is not shared, the variables that it sets.
    unshared_variables: BTreeSet<BTreeSet<DeclarationId>>,
}

/// A run with a file that `-var-file` selects, such as `prod.tfvars`.
pub(crate) struct GuessedEnvironment {
    pub(crate) path: PathBuf,
    /// Whether users copy the file and fill it in, so that its values are not the real ones.
    pub(crate) is_sample: bool,
    /// Whether it mostly sets names that the module lacks: it is stale, or meant for another module.
    pub(crate) is_doubtful: bool,
    /// The variables that the file sets.
    pub(crate) variables: BTreeSet<DeclarationId>,
}

impl EnvironmentGuess {
    /// Sorts the variable files in and below the directory of a module by their use.
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Self {
        let mut paths: Vec<PathBuf> = module
            .files
            .iter()
            .filter(|file| file.role == Role::Values)
            .map(|file| file.path.clone())
            .collect();
        let module_file_count = paths.len();
        paths.extend(hidden_value_files(&module.directory, files));
        paths.extend(value_files_below(&module.directory, files));

        let mut guess = Self::default();
        let mut candidates = Vec::new();
        for (position, path) in paths.into_iter().enumerate() {
            let file = files.get::<FileDefinitions>(&path);

            // A broken file of the module itself is kept, since the check of the module already lists it.
            let is_module_file = position < module_file_count;
            let is_left_out = file.is_broken() && !is_module_file;
            if is_left_out && let Some(broken_file) = file.why_broken(&path) {
                guess.omissions.add(OmissionKind::Values, broken_file, None);
            }

            if is_loaded_automatically(&path) && parent(&path) == module.directory {
                guess.automatic.push(path);
            } else if !is_left_out {
                candidates.extend(CandidateFile::new(path, &file, module));
            }
        }

        guess.automatic.sort_by(|a, b| load_order(a).cmp(&load_order(b)));
        guess.add_candidates(keep_plausible(candidates));
        guess
    }

    /// Sorts the candidates into environments and shared files.
    fn add_candidates(&mut self, candidates: Vec<CandidateFile>) {
        // Samples are only used if the repository has no real file for an environment.
        let (samples, mut used_files): (Vec<_>, Vec<_>) =
            candidates.into_iter().partition(|file| file.is_sample);
        let has_real_environment = used_files.iter().any(|file| !file.is_shared(&used_files));
        if !has_real_environment {
            used_files.extend(samples);
        }

        let (shared, unshared): (Vec<_>, Vec<_>) =
            used_files.iter().partition(|file| file.is_shared(&used_files));
        for file in &shared {
            self.shared_variables.extend(&file.variables);
            if !file.is_sample {
                self.shared.push(file.path.clone());
            }
        }
        self.unshared_variables.extend(unshared.iter().map(|file| file.variables.clone()));

        // If there are only shared files, each of them counts as an environment.
        let environments = if unshared.is_empty() { &shared } else { &unshared };
        self.is_complete = environments.len() <= MAX_ENVIRONMENTS;
        for file in environments.iter().take(MAX_ENVIRONMENTS) {
            self.selected.push(GuessedEnvironment {
                path: file.path.clone(),
                is_sample: file.is_sample,
                is_doubtful: !file.fits && !file.is_empty,
                variables: file.variables.clone(),
            });
        }
    }

    /// Returns the variables that other files may set in the run of an environment.
    pub(crate) fn variables_set_elsewhere(
        &self,
        environment: &GuessedEnvironment,
    ) -> BTreeSet<DeclarationId> {
        let from_shared_files = self.shared_variables.difference(&environment.variables);

        // A file that sets none of the variables of the environment may be passed in the same run.
        let from_other_files = self
            .unshared_variables
            .iter()
            .filter(|variables| variables.is_disjoint(&environment.variables))
            .flatten();
        from_shared_files.chain(from_other_files).copied().collect()
    }

    /// Returns the names of the required variables that no file of an environment sets. Without an environment,
    /// only the automatic and the shared files count.
    pub(crate) fn missing_variables<'m>(
        &self,
        environment: Option<&GuessedEnvironment>,
        module: &'m Module,
        files: Files<'_>,
    ) -> Vec<&'m str> {
        let automatic_files: Vec<_> =
            self.automatic.iter().map(|path| files.get::<FileDefinitions>(path)).collect();
        let automatic_names: BTreeSet<&str> = automatic_files
            .iter()
            .flat_map(|file| &file.values)
            .map(|value| &*value.name.name)
            .collect();

        let is_set = |variable: &Declaration| {
            automatic_names.contains(variable.symbol.name())
                || self.shared_variables.contains(&variable.id)
                || environment.is_some_and(|selected| selected.variables.contains(&variable.id))
        };
        module
            .required_variables()
            .filter(|variable| !is_set(variable))
            .map(|variable| variable.symbol.name())
            .collect()
    }

    /// Checks whether the guessed environments apply to a module. If it has all it needs to run, they apply even if
    /// other modules call it.
    pub(crate) fn can_run(&self, module: &Module, files: Files<'_>) -> bool {
        self.has_inputs()
            || is_initialized_root(module, files)
            || is_root_without_terragrunt(module, files)
    }

    /// Like [`Self::can_run`], unless the module is only run through a Terragrunt unit.
    pub(crate) fn can_run_without_unit(&self, module: &Module, files: Files<'_>) -> bool {
        let units = orchestrator(files).unexpanded_deployments_of(&module.directory, files);
        let stands_alone = module.has_backend() && self.has_inputs();

        // A module with a backend and inputs is also run directly, unless it is in the directory of the unit.
        let takes_over = |unit: &Arc<Deployment>| {
            unit.modules.contains(&module.directory)
                && (!stands_alone || unit.home() == module.directory)
        };
        self.can_run(module, files) && !units.iter().any(takes_over)
    }

    /// Checks whether the module has a file with real inputs.
    pub(crate) fn has_inputs(&self) -> bool {
        !self.automatic.is_empty()
            || !self.shared.is_empty()
            || self.selected.iter().any(|environment| !environment.is_sample)
    }

    /// Checks whether some run loads a file. A doubtful file does not count.
    fn loads(&self, path: &PathBuf) -> bool {
        self.automatic.contains(path)
            || self.shared.contains(path)
            || self.selected.iter().any(|selected| !selected.is_doubtful && selected.path == *path)
    }
}

/// Keeps the files that fit their module, and the files next to them. A file that is empty or mostly stale may still
/// be deployed if it is where the other environments are.
fn keep_plausible(mut candidates: Vec<CandidateFile>) -> Vec<CandidateFile> {
    let fitting_paths: Vec<_> = candidates
        .iter()
        .filter(|file| file.has_real_inputs())
        .map(|file| file.path.clone())
        .collect();

    candidates.retain(|file| {
        file.fits || fitting_paths.iter().any(|other| is_sibling(&file.path, other))
    });
    candidates
}

/// Checks for `env/dev.tfvars` and `env/prod.tfvars`, or for `dev/main.tfvars` and `prod/main.tfvars`.
fn is_sibling(a: &Path, b: &Path) -> bool {
    parent(a) == parent(b)
        || (a.file_name() == b.file_name() && parent(parent(a)) == parent(parent(b)))
}
