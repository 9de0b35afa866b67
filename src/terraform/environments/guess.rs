//! Guesses with which `*.tfvars` files a root module is run. It only looks at paths and at the names of
//! variables; the [values](crate::terraform::evaluation::value_files) are read afterwards.

use super::declared::all_users_of;
use super::value_files::{hidden_value_files, is_loaded_automatically};
use crate::db::{EntryKind, Files, Listing, parent};
use crate::diagnostic::omission::Omissions;
use crate::id::DeclarationId;
use crate::languages::FileType;
use crate::sort;
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::editor::nearest_module;
use crate::terraform::evaluation::MAX_EVALUATIONS;
use crate::terraform::model::{
    Declaration, FileDefinitions, Module, Role, SymbolKind, callers, has_configuration,
};
use crate::terraform::providers::LOCK_FILE;
use crate::terraform::purpose::Purpose;
use crate::terraform::typing::inputs::load_order;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of environments.
pub(crate) const MAX_ENVIRONMENTS: usize = MAX_EVALUATIONS;

/// Maximum number of directories between a module and a file of values for it.
const MAX_DEPTH: usize = 3;

/// The directories whose files can be invalid on purpose.
const TEST_DIRECTORIES: [&str; 3] = ["tests", "testdata", "fixtures"];

/// The first words in the names of files that are used together with others, which can override them.
const SHARED_FILES: [&str; 5] = ["common", "base", "default", "global", "shared"];

/// The files of values of a module, by the way in which they are used.
#[derive(Default)]
pub(crate) struct Guess {
    /// The files that Terraform loads by itself, such as `terraform.tfvars`, in the order of loading.
    pub(crate) automatic: Vec<PathBuf>,
    /// The files that `-var-file` selects together with others, such as `common.tfvars`.
    pub(crate) shared: Vec<PathBuf>,
    pub(crate) selected: Vec<GuessedEnvironment>,
    /// Whether no environment was left out because of a limit.
    pub(crate) is_complete: bool,
    pub(crate) omissions: Omissions,
    /// The variables that the shared files set.
    shared_variables: BTreeSet<DeclarationId>,
    /// The variables of each other file.
    unshared_variables: BTreeSet<BTreeSet<DeclarationId>>,
}

/// A run with a file that `-var-file` selects, such as `prod.tfvars`.
pub(crate) struct GuessedEnvironment {
    pub(crate) path: PathBuf,
    /// Whether users copy the file and fill it in, so that its values are not the real ones.
    pub(crate) is_sample: bool,
    /// Whether it mostly sets names that the module lacks: it is stale, or meant for another module.
    pub(crate) is_doubtful: bool,
    pub(super) variables: BTreeSet<DeclarationId>,
}

/// A file that `-var-file` may select.
struct Candidate {
    path: PathBuf,
    variables: BTreeSet<DeclarationId>,
    is_sample: bool,
    is_empty: bool,
    /// Whether most of its names are meant for variables of the module.
    fits: bool,
}

impl Guess {
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Self {
        let own = module.files.iter().filter(|file| file.role == Role::Values);
        let mut paths: Vec<PathBuf> = own.map(|file| file.path.clone()).collect();
        let own_count = paths.len();
        paths.extend(hidden_value_files(&module.directory, files));
        collect_files_below(&module.directory, MAX_DEPTH, &mut paths, files);

        let mut found = Self::default();
        let mut candidates = Vec::new();
        for (position, path) in paths.into_iter().enumerate() {
            // The check of the module lists its own broken files.
            let file = files.get::<FileDefinitions>(&path);
            let is_left_out = file.is_broken() && position >= own_count;
            if is_left_out {
                found.omissions.add_unreadable(&path);
            }

            if is_loaded_automatically(&path) && parent(&path) == module.directory {
                found.automatic.push(path);
            } else if !is_left_out {
                candidates.extend(Candidate::new(path, &file, module));
            }
        }

        sort::by(&mut found.automatic, |a, b| load_order(a).cmp(&load_order(b)));

        // A file that is empty or mostly stale may still be deployed, if it is where the other environments are.
        let fitting: Vec<_> = candidates
            .iter()
            .filter(|file| file.fits && !file.is_sample)
            .map(|file| file.path.clone())
            .collect();
        candidates
            .retain(|file| file.fits || fitting.iter().any(|other| is_sibling(&file.path, other)));
        found.select(candidates);
        found
    }

    /// Sorts the candidates into environments and shared files.
    fn select(&mut self, candidates: Vec<Candidate>) {
        // Samples are only used if the repository has no real file for an environment.
        let (samples, mut used): (Vec<_>, Vec<_>) =
            candidates.into_iter().partition(|file| file.is_sample);
        if used.iter().all(|file| file.is_shared(&used)) {
            used.extend(samples);
        }

        // If there are only shared files, each of them counts as an environment.
        let (shared, unshared): (Vec<_>, Vec<_>) =
            used.iter().partition(|file| file.is_shared(&used));
        let environments = if unshared.is_empty() { &shared } else { &unshared };
        self.is_complete = environments.len() <= MAX_ENVIRONMENTS;
        self.shared
            .extend(shared.iter().filter(|file| !file.is_sample).map(|file| file.path.clone()));

        for file in environments.iter().take(MAX_ENVIRONMENTS) {
            self.selected.push(GuessedEnvironment {
                path: file.path.clone(),
                is_sample: file.is_sample,
                is_doubtful: !file.fits && !file.is_empty,
                variables: file.variables.clone(),
            });
        }
        self.shared_variables.extend(shared.iter().flat_map(|file| &file.variables));
        self.unshared_variables.extend(unshared.iter().map(|file| file.variables.clone()));
    }

    /// Returns the variables that other files may set in the run of an environment.
    pub(crate) fn set_elsewhere(
        &self,
        environment: &GuessedEnvironment,
    ) -> BTreeSet<DeclarationId> {
        let own = &environment.variables;

        // A file that sets none of its variables may be selected together with it too.
        let disjoint = self.unshared_variables.iter().filter(|other| other.is_disjoint(own));
        self.shared_variables.difference(own).chain(disjoint.flatten()).copied().collect()
    }

    /// Checks for a root module. One that has all it needs to run counts even if other modules call it.
    pub(crate) fn is_root(&self, module: &Module, files: Files<'_>) -> bool {
        let is_initialized = || files.file(&module.directory, LOCK_FILE).is_some();
        module.has_backend()
            || self.has_inputs()
            || (module.configures_provider() && is_initialized())
            || callers(&module.directory, files).is_empty()
    }

    /// Returns the names of the required variables that no file of an environment sets. Without an environment,
    /// only the automatic and the shared files count.
    pub(crate) fn missing_variables<'m>(
        &self,
        environment: Option<&GuessedEnvironment>,
        module: &'m Module,
        files: Files<'_>,
    ) -> Vec<&'m str> {
        let automatic: Vec<_> =
            self.automatic.iter().map(|path| files.get::<FileDefinitions>(path)).collect();
        let values = automatic.iter().flat_map(|file| &file.values);
        let automatic_names: BTreeSet<&str> = values.map(|value| &*value.name.name).collect();

        let is_set = |variable: &Declaration| {
            automatic_names.contains(variable.symbol.name())
                || self.shared_variables.contains(&variable.id)
                || environment.is_some_and(|own| own.variables.contains(&variable.id))
        };
        let missing = module.required_variables().filter(|variable| !is_set(variable));
        missing.map(|variable| variable.symbol.name()).collect()
    }

    /// Checks for a root module that no Terragrunt unit runs, or that has all that it needs without one.
    pub(crate) fn is_plain_root(&self, module: &Module, files: Files<'_>) -> bool {
        let units = orchestrator(files).deployments_of(&module.directory, files);
        let stands_alone = module.has_backend() && self.has_inputs();
        let is_run_by = |unit: &Arc<Deployment>| {
            unit.modules.contains(&module.directory)
                && (!stands_alone || unit.directory == module.directory)
        };
        self.is_root(module, files) && !units.iter().any(is_run_by)
    }

    /// Checks whether the module has a file with real inputs.
    pub(super) fn has_inputs(&self) -> bool {
        !self.automatic.is_empty()
            || !self.shared.is_empty()
            || self.selected.iter().any(|environment| !environment.is_sample)
    }
}

impl Candidate {
    /// Returns `None` for backend settings.
    fn new(path: PathBuf, file: &FileDefinitions, module: &Module) -> Option<Self> {
        let kind = SymbolKind::Variable;
        let names: Vec<&str> = file.values.iter().map(|value| &*value.name.name).collect();
        let variables: BTreeSet<DeclarationId> = if file.is_broken() {
            module.symbols(kind).map(|variable| variable.id).collect()
        } else {
            names.iter().filter_map(|name| Some(module.named(kind, &[name])?.id)).collect()
        };

        // In a short file, a single typo would decide this.
        let unknown = names.iter().filter(|name| module.named(kind, &[name]).is_none());
        let typos = unknown.take(1).filter(|name| module.name_correction(kind, name).is_some());
        let fits = 2 * (variables.len() + typos.count()) > names.len();

        let purpose = Purpose::of(&path, &names, module);
        let is_sample = purpose == Purpose::Sample;
        let is_backend =
            purpose == Purpose::BackendSettings || (!fits && file.stem.contains("backend"));
        (!is_backend).then_some(Self {
            path,
            variables,
            is_sample,
            is_empty: names.is_empty(),
            fits,
        })
    }

    /// Checks whether a file is used together with others, as `common.tfvars` is. A name such as
    /// `shared-services.tfvars` is ambiguous: if the file sets the same variables as the file of an
    /// environment, it counts as an environment too.
    fn is_shared(&self, all: &[Self]) -> bool {
        let is_alike =
            |other: &Self| shared_name(other).is_none() && other.variables == self.variables;
        match shared_name(self) {
            Some(SharedName::Whole) => true,
            Some(SharedName::Start) => !all.iter().any(is_alike),
            None => false,
        }
    }
}

/// Returns the files of values in the repository that fit a module, but are in no environment of any module.
pub(crate) fn stray_files(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    let is_stray = |path: &&PathBuf| {
        let is_guessed = |owner: PathBuf| {
            let Guess { automatic, shared, selected, .. } = Guess::of(&files.get(&owner), files);
            let certain =
                selected.iter().filter(|found| !found.is_doubtful).map(|found| &found.path);
            automatic.iter().chain(&shared).chain(certain).any(|used| used == *path)
        };
        Role::of_file(path) == Role::Values
            && Candidate::new((*path).clone(), &files.get(path), module)
                .is_some_and(|file| file.fits && !file.is_sample)
            && all_users_of(path, files).is_empty()
            && !nearest_module(path, files).is_some_and(is_guessed)
    };
    let tree = files.tree(&module.directory);
    tree.files().map(|entry| &entry.path).filter(is_stray).cloned().collect()
}

/// Returns the files of the module above that fit this one better, as `env/dev-cluster.tfvars` may fit `cluster`.
pub(crate) fn files_of_module_above(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    let above = files.ancestors(&module.directory).nth(1);
    let Some(above) = above.filter(|above| has_configuration(above, files)) else {
        return Vec::new();
    };

    let fits_better = |found: &GuessedEnvironment| {
        let here = Candidate::new(found.path.clone(), &files.get(&found.path), module);
        here.is_some_and(|here| here.fits && here.variables.len() > found.variables.len())
    };
    let selected = Guess::of(&files.get(above), files).selected;
    selected.into_iter().filter(fits_better).map(|found| found.path).collect()
}

/// Checks for `env/dev.tfvars` and `env/prod.tfvars`, or for `dev/main.tfvars` and `prod/main.tfvars`.
fn is_sibling(a: &Path, b: &Path) -> bool {
    parent(a) == parent(b)
        || (a.file_name() == b.file_name() && parent(parent(a)) == parent(parent(b)))
}

/// The part of the name of a file that is one of [`SHARED_FILES`].
enum SharedName {
    /// As in `common.tfvars` or `defaults.tfvars`.
    Whole,
    /// As in `common-tags.tfvars` or `shared-services.tfvars`.
    Start,
}

fn shared_name(file: &Candidate) -> Option<SharedName> {
    let (_, stem) = Role::of(&file.path);
    match SHARED_FILES.iter().find_map(|word| stem.strip_prefix(word))? {
        "" | "s" => Some(SharedName::Whole),
        _ => Some(SharedName::Start),
    }
}

/// Collects the files of values up to `depth` levels below `directory`. Skips a subdirectory that has other
/// files of a tool, such as `main.tf`, since its values are meant for those files.
fn collect_files_below(directory: &Path, depth: usize, found: &mut Vec<PathBuf>, files: Files<'_>) {
    for entry in &files.get::<Listing>(directory).entries {
        let is_searched = entry.kind == EntryKind::Directory
            && entry.target.is_none()
            && !TEST_DIRECTORIES.iter().any(|name| entry.path.ends_with(name));
        if !is_searched {
            continue;
        }

        let listing = files.get::<Listing>(&entry.path);
        let tool_files = listing
            .entries
            .iter()
            .filter(|file| file.file_type.is_some_and(|file_type| file_type != FileType::HCL));
        let paths: Vec<&PathBuf> = tool_files.map(|file| &file.path).collect();
        if listing.is_foreign || paths.iter().any(|path| Role::of_file(path) != Role::Values) {
            continue;
        }

        found.extend(paths.into_iter().cloned());
        if depth > 1 {
            collect_files_below(&entry.path, depth - 1, found, files);
        }
    }
}
