//! Units, which are directories with a `terragrunt.hcl`: the files that each unit includes and generates,
//! and the Terraform module that it runs.

mod dependencies;
mod generated_files;
mod generators;
mod hooks;
mod index;
mod mocks;
mod module_pattern;
mod place;
mod reader;
mod source;

pub(crate) use dependencies::{MissingOutputs, UnitDependencies, UnitDependency};
pub(crate) use generated_files::{GeneratedCalls, RepositoryTemplates, templates_of};
pub(crate) use index::UnitIndex;
pub(crate) use place::UnitPlace;
pub(crate) use reader::COPY_OF_EVERY_UNIT;
pub(crate) use source::{SourcePath, evaluate_source, is_local_source, is_remote_source};

use super::merge_strategy::MergedFile;
use super::stacks::{instance_at, is_generated};
use crate::db::{Derived, Files, Listing, parent};
use crate::diagnostic::omission::{OmissionReason, UncheckedCall, UnknownTarget};
use crate::languages::terraform::deployment::Deployment;
use crate::languages::terraform::model::copies::{ModuleLocation, RemoteUser, find_copy};
use crate::source::absolute;
use crate::source::file_types::UNIT_FILE;
use crate::span::Span;
use crate::text::find_word;
use module_pattern::ModulePattern;
use reader::UnitReader;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A directory with a `terragrunt.hcl`, or one in which a stack generates a unit. For any other directory, it has no
/// configurations and no modules.
#[derive(Default, PartialEq)]
pub(crate) struct TerragruntUnit {
    /// The files and modules of the unit, in the form that the code for Terraform can read.
    pub(crate) deployment: Arc<Deployment>,
    /// The configurations that apply to the unit in the order of precedence, starting with the unit file. Unlike
    /// `configs`, it omits the files with `merge_strategy = "no_merge"`.
    pub(crate) merged: Vec<MergedFile>,
    /// Whether any `include` may be merged deeply, even one whose file was not found.
    pub(crate) may_merge_deeply: bool,
    /// The stack that runs in the directory.
    pub(crate) stack_file: Option<PathBuf>,
    /// The modules that the unit may run, if its source is partly unknown or may be a remote copy of this
    /// repository.
    possible_modules: Vec<ModulePattern>,
    /// The modules that it runs only on a system that ignores the letter case of its source.
    pub(crate) modules_in_other_case: Vec<PathBuf>,
    /// Whether the file of one of its `include` blocks was not found.
    pub(crate) has_unknown_include: bool,
    /// The file and the span of the `source` that applies.
    pub(crate) source_location: Option<(PathBuf, Span)>,
    /// The file with the `remote_state` that applies.
    pub(crate) remote_state_file: Option<PathBuf>,
    /// The files whose text it reads outside of generated contents. [`templates_of`] has them all.
    own_templates: Vec<PathBuf>,
    /// Whether its source depends on a condition.
    has_several_sources: bool,
    /// Its source, if Terragrunt downloads it. With a condition, the only other source is a local module.
    pub(crate) remote_source: Option<String>,
}

impl Derived for TerragruntUnit {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        UnitReader::read(directory, files)
    }
}

impl Deref for TerragruntUnit {
    type Target = Deployment;

    fn deref(&self) -> &Deployment {
        &self.deployment
    }
}

impl TerragruntUnit {
    /// Returns the configurations that Terragrunt evaluates in the directory, starting with the unit file.
    pub(crate) fn evaluated_files(&self) -> impl Iterator<Item = &PathBuf> {
        self.configs.iter().chain(&self.stack_file)
    }

    /// Returns the included files that apply to the unit, in the order of precedence.
    pub(crate) fn merged_includes(&self) -> &[MergedFile] {
        self.merged.get(1..).unwrap_or_default()
    }

    /// Checks whether the file and the strategy of each `include` are known.
    pub(crate) fn has_known_merge(&self) -> bool {
        !self.has_unknown_include && self.merged.iter().all(|file| file.strategy.is_evaluated())
    }

    /// Returns the directory of the local module that the unit certainly runs.
    pub(crate) fn module(&self) -> Option<&Path> {
        if self.has_several_sources {
            return None;
        }
        self.modules.first().map(PathBuf::as_path)
    }

    /// Returns the module against which the inputs of the unit are checked: a local module, or a copy of a remote one.
    pub(crate) fn locate_module(&self, files: Files<'_>) -> Result<ModuleLocation, OmissionReason> {
        if let Some(module) = self.module() {
            return Ok(ModuleLocation::exact(module.to_owned()));
        }

        let source = self.remote_source.as_ref().ok_or(UncheckedCall::UnknownSourceOfUnit)?;
        let copy = find_copy(RemoteUser::Unit { source }, &self.directory, files);
        let Some(local_module) = self.modules.first() else { return Ok(copy?) };

        // source = local.is_production ? "github.com/acme/infra//app?ref=v1" : "../../app"
        match copy {
            Ok(copy) if copy.directory == *local_module => Ok(copy),
            Err(hint @ UnknownTarget::OwnRemote { .. }) => Err(hint.into()),
            _ => Err(UncheckedCall::UnknownSourceOfUnit.into()),
        }
    }

    /// Checks whether a module is one of the unit's sources.
    pub(crate) fn certainly_runs(&self, module: &Path) -> bool {
        self.modules.iter().any(|source| source == module)
    }

    /// Like [`Self::certainly_runs`], also for a source that is remote or partly unknown.
    pub(crate) fn may_run(&self, module: &Path) -> bool {
        self.certainly_runs(module)
            || self.possible_modules.iter().any(|pattern| pattern.matches(module))
    }

    /// Checks whether the file at `path` is the unit file.
    pub(crate) fn is_configured_by(&self, path: &Path) -> bool {
        self.configs.first().is_some_and(|config| config == path)
    }
}

/// Returns the unit of the file at `path`, if that file is a `terragrunt.hcl`.
pub(crate) fn unit_configured_by(path: &Path, files: Files<'_>) -> Option<Arc<TerragruntUnit>> {
    unit_evaluating(path, parent(path), files)
}

/// Like [`unit_configured_by`], for the file or its copy in `directory`.
pub(crate) fn unit_evaluating(
    path: &Path,
    directory: &Path,
    files: Files<'_>,
) -> Option<Arc<TerragruntUnit>> {
    if !path.ends_with(UNIT_FILE) {
        return None;
    }

    // A generated file on the disk is not the file that its instance is read from.
    Some(files.get::<TerragruntUnit>(directory))
        .filter(|unit| unit.instance.is_none() || unit.is_configured_by(path))
}

/// Returns the directory of the unit that a dependency names with `path`, which may be an instance.
pub(crate) fn resolve_unit(place: UnitPlace<'_>, path: &str, files: Files<'_>) -> Option<PathBuf> {
    let target = absolute(place.directory, path.trim_end_matches(UNIT_FILE).as_ref());
    if let Some(instance) = instance_at(&target, files) {
        return instance.config.ends_with(UNIT_FILE).then_some(target);
    }

    let config = UnitPlace::at(place.directory).config_at(path, files)?;
    (config.ends_with(UNIT_FILE) && !is_generated(&config)).then(|| parent(&config).to_owned())
}

/// Returns the unit file in `directory`, if there is one.
pub(crate) fn find_unit_file(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let listing = files.get::<Listing>(directory);
    [UNIT_FILE, "terragrunt.hcl.json"]
        .iter()
        .map(|name| directory.join(name))
        .find(|path| listing.entry(path).is_some())
}

/// Checks whether a text contains the name of a directory.
pub(crate) fn mentions_directory(text: &str, directory: &Path) -> bool {
    directory.file_name().is_some_and(|name| find_word(text, &name.to_string_lossy()).is_some())
}
