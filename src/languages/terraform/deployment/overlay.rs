//! The files that a Terragrunt unit lays over the files of its module.
//!
//! Terragrunt copies the module to a working directory, and then copies the directory of the unit to the same place:
//!
//! ```text
//! modules/app/main.tf         file("${path.module}/settings.yaml")
//! modules/app/settings.yaml   read in `live/dev`
//! live/prod/settings.yaml     read in `live/prod`
//! ```

use super::unit_files::{CopiedEntry, UnitFiles};
use super::{CopySettings, Deployment, orchestrator};
use crate::db::{AllEntries, Derived, Files, parent};
use crate::source::file_types::Role;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The files that lie over the root module in one run.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) enum FileOverlay {
    /// The run is not tied to a unit, so it may have the files of any unit.
    #[default]
    Unknown,
    /// The unit adds no files, and copies those of the source with these settings.
    Empty(Arc<CopySettings>),
    /// The files of the unit in this directory.
    Unit(Arc<Path>),
}

impl FileOverlay {
    /// Returns the overlay of a unit. Units without files of their own are equal, so that they can share an evaluation.
    pub(crate) fn of(unit: &Deployment, files: Files<'_>) -> Self {
        if adds_data(unit, files) {
            Self::Unit(unit.directory.as_path().into())
        } else {
            Self::Empty(Arc::new(unit.copy.clone()))
        }
    }

    /// Returns the settings for the copy in which the run takes place, if it is the run of a unit.
    pub(in crate::languages::terraform) fn copy_settings(
        &self,
        files: Files<'_>,
    ) -> Option<Arc<CopySettings>> {
        match self {
            Self::Unknown => None,
            Self::Empty(settings) => Some(Arc::clone(settings)),
            Self::Unit(directory) => {
                Some(Arc::new(orchestrator(files).deployment_in(directory, files).copy.clone()))
            }
        }
    }
}

/// Checks whether a unit copies or generates a file that its module could read.
fn adds_data(unit: &Deployment, files: Files<'_>) -> bool {
    unit.generators.iter().any(|generator| !Role::of_file(&generator.path).is_configuration())
        || has_own_files(unit, files)
}

/// Checks whether a unit copies anything into its module, besides the files of Terragrunt and Terraform themselves.
fn has_own_files(unit: &Deployment, files: Files<'_>) -> bool {
    if unit.runs_own_files() {
        return false;
    }

    let AllEntries(entries) = &*files.get::<AllEntries>(unit.home());
    entries.keys().map(|name| name.to_string_lossy()).any(|name| {
        let is_of_tool = name.starts_with("terragrunt.hcl") || name.starts_with(".terra");
        !is_of_tool
    })
}

/// What a unit puts in place of a path in its module.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Replacement {
    /// The file or the directory at this path in the unit.
    Copy(PathBuf),
    /// Something that is not known, such as the result of a `generate` block.
    Unknown,
}

/// The replacements for one path in a module, by the directories of their units. Searches the repository.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Replacements {
    by_unit: Vec<(PathBuf, Replacement)>,
}

impl Derived for Replacements {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let repository = files.repository(parent(path));
        if !orchestrator(files).has_deployments(&repository, files) {
            return Self::default();
        }

        // Any directory around the path can be the module of a unit.
        let mut by_unit = Vec::new();
        for module in path.ancestors().take_while(|ancestor| ancestor.starts_with(&repository)) {
            let Ok(relative) = path.strip_prefix(module) else { continue };
            if files.directory(&repository, module).is_none() {
                continue;
            }

            for unit in orchestrator(files).deployments_of(module, files) {
                // A unit that only may run the module can still be the reason why a file is not there.
                let is_certain = unit.modules.iter().any(|source| source == module);
                if !is_certain && files.locate(&repository, path).is_some() {
                    continue;
                }

                if !adds_data(&unit, files) {
                    continue;
                }

                let replacement = match (UnitFiles { unit: &unit, module, files }).entry(relative) {
                    CopiedEntry::FromUnit(copied) => Replacement::Copy(copied),
                    CopiedEntry::Generated | CopiedEntry::Unknown => Replacement::Unknown,
                    CopiedEntry::FromSource(_) | CopiedEntry::LeftOut(_) | CopiedEntry::Absent => {
                        continue;
                    }
                };
                by_unit.push((unit.directory.clone(), replacement));
            }
        }
        Self { by_unit }
    }
}

impl Replacements {
    pub(crate) const fn is_empty(&self) -> bool {
        self.by_unit.is_empty()
    }

    /// Returns the replacement in a run with this `overlay`, or `None` if the path of the module stays as it is.
    pub(crate) fn in_run(&self, overlay: &FileOverlay) -> Option<Replacement> {
        match overlay {
            FileOverlay::Unknown if !self.is_empty() => Some(Replacement::Unknown),
            FileOverlay::Unknown | FileOverlay::Empty(_) => None,
            FileOverlay::Unit(directory) => {
                let (_, replacement) =
                    self.by_unit.iter().find(|(unit, _)| **unit == **directory)?;
                Some(replacement.clone())
            }
        }
    }
}

/// Checks whether a path that finds nothing from `directory` may find something in the copy of a unit. Searches the
/// repository.
///
/// The directory can be the module of that unit, or the unit itself. In the copy, the paths of both start at the
/// module.
pub(in crate::languages::terraform) fn may_exist_in_copy(
    directory: &Path,
    relative: &Path,
    files: Files<'_>,
) -> bool {
    let may_exist = |copy: UnitFiles<'_>| copy.entry(relative) != CopiedEntry::Absent;

    let own_unit = orchestrator(files).deployment_in(directory, files);
    if own_unit.modules.iter().any(|module| may_exist(UnitFiles { unit: &own_unit, module, files }))
    {
        return true;
    }

    // `Replacements` has the paths inside of a module.
    relative.starts_with("..")
        && orchestrator(files)
            .deployments_of(directory, files)
            .iter()
            .any(|unit| may_exist(UnitFiles { unit, module: directory, files }))
}
