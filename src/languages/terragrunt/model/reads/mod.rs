//! The configurations whose values a unit or a stack can see.
//!
//! ```hcl
//! locals {
//!   env = read_terragrunt_config("env.hcl")
//! }
//!
//! include "root" {
//!   path   = find_in_parent_folders("root.hcl")
//!   expose = true
//! }
//! ```
//!
//! [`crate::languages::terragrunt::model::readers`] has the reverse index for a whole repository.

mod paths;

pub(crate) use paths::{READ_CONFIG, read_config_path};

use super::evaluation::{UnitConfig, UnitEvaluator};
use super::stacks::{StackExpansion, StackIndex, nearest_root_config};
use super::unit::UnitPlace;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terragrunt::TerragruntUnit;
use crate::semantic::types::UNKNOWN_GAP;
use foldhash::HashSet;
use paths::{READ_VARIABLES, exposed_paths, paths_in_calls};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The files whose values the unit or stack in a directory can see.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct UnitReads {
    /// The reads of files that exist.
    pub(crate) resolved: Vec<ResolvedRead>,
    /// The configurations and variable files that a run can't do without, because nothing catches a failure to read them.
    pub(crate) required: Vec<PathBuf>,
    pub(super) unresolved: Vec<UnresolvedRead>,
    /// The configurations of the units that the stack may generate, and that have no instance.
    pub(crate) generated_configs: Vec<PathBuf>,
    /// The files that these units read. Not all of their readers are known.
    pub(crate) read_by_generated_units: Vec<PathBuf>,
}

/// A file, and a configuration that reads it.
#[derive(PartialEq, Eq)]
pub(crate) struct ResolvedRead {
    pub(crate) file: PathBuf,
    pub(super) reader: PathBuf,
}

/// A read of a file that was not found.
#[derive(PartialEq, Eq)]
pub(super) struct UnresolvedRead {
    /// The known end of the file name. Any file whose path ends with it may be read.
    pub(super) name_suffix: String,
    pub(super) reader: PathBuf,
}

/// A configuration whose reads are not recorded yet.
struct PendingConfig {
    file: PathBuf,
    /// The directory in which it is evaluated.
    directory: PathBuf,
    /// Whether it is read inside `try` or `can`, directly or through other files.
    is_caught: bool,
}

impl Derived for UnitReads {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let direct_configs = unit.evaluated_files().map(|file| PendingConfig {
            file: file.clone(),
            directory: directory.to_owned(),
            is_caught: false,
        });
        let mut reads = Self::collect(direct_configs.collect(), unit.instance.as_deref(), files);

        if let Some(stack) = &unit.stack_file
            && unit.instance.is_none()
        {
            let generated_configs = find_generated_configs(stack, files);
            reads.generated_configs =
                generated_configs.iter().map(|config| config.file.clone()).collect();

            let resolved_reads = Self::collect(generated_configs, None, files).resolved;
            reads.read_by_generated_units =
                resolved_reads.into_iter().map(|read| read.file).collect();
        }
        reads
    }
}

impl UnitReads {
    /// Returns the files that the `pending` configurations read, directly or through other files.
    fn collect(
        mut pending: Vec<PendingConfig>,
        instance: Option<&StackInstance>,
        files: Files<'_>,
    ) -> Self {
        let mut reads = Self::default();
        let mut visited = HashSet::default();
        let evaluator = UnitEvaluator::new(files);

        while let Some(PendingConfig { file, directory, is_caught }) = pending.pop() {
            let parsed = files.get::<ParsedFile>(&file);
            let Some(document) = parsed.document() else { continue };
            let config = evaluator.config(&file, UnitPlace { directory: &directory, instance });

            for read in paths_in_calls(READ_CONFIG, document, config) {
                let Some(target) = reads.record(&read.path, config) else { continue };
                let is_caught = is_caught || read.is_caught;
                if !visited.insert((target.clone(), is_caught)) {
                    continue;
                }
                if !is_caught {
                    reads.required.push(target.clone());
                }

                // A file that is read is evaluated in its own directory.
                let directory = config.place.directory_of(&target);
                pending.push(PendingConfig { file: target, directory, is_caught });
            }

            for read in paths_in_calls(READ_VARIABLES, document, config) {
                if !is_caught && !read.is_caught {
                    reads.required.extend(files.file(&directory, read.path));
                }
            }

            for path in exposed_paths(document, config) {
                reads.record(&path, config);
            }
        }
        reads
    }

    /// Records that the file of `config` reads `path`. Returns the configuration there, if it is found.
    fn record(&mut self, path: &str, config: UnitConfig<'_>) -> Option<PathBuf> {
        let reader = config.file.to_owned();

        let Some(target) = config.place.config_at(path, config.files) else {
            // The known end of the name follows the last `/`, or the last unknown part.
            let name_suffix = path.rsplit(['/', UNKNOWN_GAP]).next().unwrap_or_default().to_owned();
            self.unresolved.push(UnresolvedRead { name_suffix, reader });
            return None;
        };
        self.resolved.push(ResolvedRead { file: target.clone(), reader });
        Some(target)
    }
}

/// Guesses the configurations of the units that a stack generates without a known instance.
fn find_generated_configs(stack_file: &Path, files: Files<'_>) -> Vec<PendingConfig> {
    let stack = files.get::<StackExpansion>(parent(stack_file));
    let mut copies: Vec<_> =
        stack.unexpanded.iter().map(|block| (block.config.as_ref(), &block.directory)).collect();
    if StackIndex::around(stack_file, files).is_template(stack_file) {
        copies.extend(stack.units().map(|unit| (Some(&unit.config), &unit.directory)));
    } else {
        // The files that `root.hcl` reads are meant for these units, even if they do not include it yet.
        let lacks_include = |unit: &&Arc<StackInstance>| {
            files.get::<TerragruntUnit>(&unit.directory).configs.len() == 1
        };
        copies.extend(stack.units().find(lacks_include).map(|unit| (None, &unit.directory)));
    }

    let root_config = nearest_root_config(parent(stack_file), files);
    let mut configs = Vec::new();
    for (config, directory) in copies {
        for file in config.into_iter().chain(&root_config) {
            configs.push(PendingConfig {
                file: file.clone(),
                directory: directory.clone(),
                is_caught: false,
            });
        }
    }
    configs
}
