//! The tool that runs a module, Terraform or OpenTofu, and the releases that it can have.
//!
//! A *pin* selects a tool and possibly its version, in the configuration of `rf` or in a version file such as
//! `.terraform-version`. The *roots* of a module are the root modules that run it.

pub(crate) mod features;
pub(crate) mod old_releases;
mod opentofu;

pub(crate) use opentofu::program_for;

use super::model::{Module, ToolPins};
use super::purpose::running_roots::RootModules;
use crate::config::terraform::ToolPin;
use crate::db::Files;
use crate::diagnostic::Location;
use crate::diagnostic::program::TerraformTool;
use crate::languages::terraform::model::{
    ModuleRequirements, VersionDemand, callers, reachable_directories,
};
use crate::providers::CORE;
use crate::version::{MinorRelease, VersionConstraint};
use features::FirstReleases;
use opentofu::EvidenceSearch;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;

/// The newest release that the tables of the language describe. It is a release of Terraform, which is ahead
/// of OpenTofu.
const NEWEST_KNOWN_RELEASE: MinorRelease = MinorRelease::new(1, 17);

/// What the repository says about the tool of a module. Each answer may need a search of the repository.
pub(crate) struct Toolchain<'a> {
    module: &'a Module,
    files: Files<'a>,
    roots: RootModules<'a>,
    /// Whether there is any evidence of OpenTofu, once it has been searched for.
    has_opentofu_evidence: OnceCell<bool>,
    /// The cached result of [`Self::selected_pin`].
    pin: OnceCell<Option<ToolPin>>,
    /// The cached results of [`Self::is_before`].
    is_before_cache: RefCell<BTreeMap<MinorRelease, bool>>,
}

impl<'a> Toolchain<'a> {
    pub(crate) fn of(module: &'a Module, files: Files<'a>) -> Self {
        Self {
            module,
            files,
            roots: RootModules::of(module, files),
            has_opentofu_evidence: OnceCell::new(),
            pin: OnceCell::new(),
            is_before_cache: RefCell::default(),
        }
    }

    /// Returns the pin that selects the tool: the pin in the configuration, or else a pin on which all roots agree, or
    /// else the module's own constraint for OpenTofu.
    pub(crate) fn selected_pin(&self) -> Option<&ToolPin> {
        let pin = self.pin.get_or_init(|| {
            let configured =
                self.files.get::<ToolPins>(&self.module.directory).configured_pin.clone();
            configured
                .or_else(|| self.common_pin_of_roots())
                .or_else(|| self.pin_in_tofu_file(self.module))
        });
        pin.as_ref()
    }

    /// Returns the pin of the first root, if all roots pin the same tool.
    fn common_pin_of_roots(&self) -> Option<ToolPin> {
        let mut roots = self.roots.iter();
        let first_pin = self.pin_of_root(&*roots.next()?)?;
        for root in roots {
            if self.pin_of_root(&root)?.tool != first_pin.tool {
                return None;
            }
        }

        // A `.terraform-version` can be left over from before a move to OpenTofu. Syntax does not outweigh the version
        // file, since the syntax can be a mistake.
        if first_pin.tool == TerraformTool::Terraform
            && opentofu::has_evidence(&self.module.directory, EvidenceSearch::Files, self.files)
        {
            return None;
        }
        Some(first_pin)
    }

    /// Returns the pin in the configuration of a root, or else the pin in its only version file.
    fn pin_of_root(&self, root: &Module) -> Option<ToolPin> {
        let pins = self.files.get::<ToolPins>(&root.directory);
        if let Some(pin) = &pins.configured_pin {
            return Some(pin.clone());
        }

        // Terragrunt runs the module in the directory of a unit, where another file may apply.
        match &pins.version_file_pins[..] {
            [pin] if !root.is_deployed => Some(pin.clone()),
            _ => self.pin_in_tofu_file(root),
        }
    }

    /// Selects OpenTofu if a `module` only has its `required_version` in `*.tofu` files. With another in a `*.tf` file,
    /// it's meant for both tools.
    fn pin_in_tofu_file(&self, module: &Module) -> Option<ToolPin> {
        let mut demands = module.requirements.demands.iter();
        let demand = demands.find(|demand| demand.address == CORE)?;
        if demand.is_only_for_terraform() || demands.any(VersionDemand::is_only_for_terraform) {
            return None;
        }

        let location = Location { file: Some(self.files.get(&demand.path)), span: demand.span };
        Some(ToolPin { tool: TerraformTool::OpenTofu, version: None, location })
    }

    /// Checks whether OpenTofu is selected, or there is evidence of it.
    pub(crate) fn is_opentofu(&self) -> bool {
        if let Some(pin) = self.selected_pin() {
            return pin.tool == TerraformTool::OpenTofu;
        }

        let search = || {
            opentofu::has_evidence(
                &self.module.directory,
                EvidenceSearch::FilesAndSyntax,
                self.files,
            )
        };
        *self.has_opentofu_evidence.get_or_init(search)
    }

    /// Returns the tool whose releases the other methods are about.
    pub(crate) fn tool(&self) -> TerraformTool {
        match self.selected_pin() {
            Some(pin) => pin.tool,
            None => TerraformTool::Terraform,
        }
    }

    /// Checks whether only releases before `release` are allowed.
    pub(crate) fn is_before(&self, release: MinorRelease) -> bool {
        let mut cache = self.is_before_cache.borrow_mut();
        *cache
            .entry(release)
            .or_insert_with(|| self.allowed_versions_pass(|versions| versions.is_before(release)))
    }

    /// Returns the place that rules out `release`, if the tool [is before](Self::is_before) it.
    pub(crate) fn limiting_location(&self, release: MinorRelease) -> Option<Location> {
        if let Some(pin) = self.configured_version(&self.module.directory) {
            return Some(pin.location);
        }

        let files = self.files;
        let module_and_callers =
            || reachable_directories(&self.module.directory, |child| callers(child, files));
        let excludes_release = |demand: &&VersionDemand| {
            demand.address == CORE && demand.constraint.is_before(release) && !self.ignores(demand)
        };

        // A `required_version` in the module or in one of its callers.
        for directory in module_and_callers() {
            let requirements = ModuleRequirements::of(&directory, files);
            if let Some(demand) = requirements.demands.iter().find(excludes_release) {
                return Some(Location { file: Some(files.get(&demand.path)), span: demand.span });
            }
        }

        // No constraint rules out the release, so the version file of a root does.
        let root = module_and_callers()
            .find(|directory| self.roots.root_at(directory.clone()).is_some())?;
        Some(files.get::<ToolPins>(&root).for_tool(self.tool())?.location.clone())
    }

    /// Checks whether only `release` and later ones are allowed.
    pub(crate) fn is_at_least(&self, release: MinorRelease) -> bool {
        self.allowed_versions_pass(|versions| versions.is_at_least(release))
    }

    /// Checks that no pin and no constraint says anything about the tool or its release.
    pub(crate) fn is_unknown(&self) -> bool {
        self.selected_pin().is_none()
            && !self.allowed_versions_pass(|versions| !versions.clauses.is_empty())
    }

    /// Checks whether the module is known to run with one tool, or only with old releases of Terraform.
    pub(crate) fn has_known_limit(&self) -> bool {
        if self.selected_pin().is_some() {
            return true;
        }

        // If the module only seems to use OpenTofu, its version constraints may be meant for either tool.
        self.lacks(features::NEWEST_RELEASES) && !self.is_opentofu()
    }

    /// Checks whether no release that can run the module has a feature.
    pub(crate) fn lacks(&self, since: FirstReleases) -> bool {
        let Some(selected) = self.selected_pin() else {
            let assumed_tool = if since.suggests_opentofu {
                TerraformTool::OpenTofu
            } else {
                TerraformTool::Terraform
            };
            return since.for_tool(assumed_tool).is_some_and(|release| self.is_before(release));
        };

        if let Some(release) = since.for_tool(selected.tool) {
            return self.is_before(release);
        }

        // Only the other tool has the feature, unless it came in a release that is newer than the table.
        features::NEWEST_RELEASES
            .for_tool(selected.tool)
            .is_some_and(|newest| !self.is_at_least(newest.next()))
    }

    /// Checks whether only releases are allowed that the tables of the language do not describe yet.
    pub(crate) fn is_newer_than_tables(&self) -> bool {
        self.is_at_least(NEWEST_KNOWN_RELEASE.next())
    }

    /// Checks whether the tool ignores a constraint.
    pub(crate) fn ignores(&self, demand: &VersionDemand) -> bool {
        demand.is_only_for_terraform() && self.has_own_constraints()
    }

    /// Checks whether the tool is a release of OpenTofu that no longer reads Terraform's version constraints.
    fn has_own_constraints(&self) -> bool {
        let has_compatible_with = !self.module.requirements.compatible_with.clauses.is_empty();
        let Some(pin) = self.selected_pin() else { return has_compatible_with };

        let is_recent = |version| MinorRelease::of(version) >= features::OWN_CONSTRAINTS;
        pin.tool == TerraformTool::OpenTofu
            && pin.version.as_ref().map_or(has_compatible_with, is_recent)
    }

    /// Returns the constraint that a module has for this tool.
    fn required_version_of(&self, module: &Module) -> VersionConstraint {
        if self.has_own_constraints() {
            module.requirements.required_opentofu_version()
        } else {
            module.requirements.required_version()
        }
    }

    /// Checks whether the versions that may run the module pass a `test`.
    fn allowed_versions_pass(&self, test: impl Fn(&VersionConstraint) -> bool) -> bool {
        // A version in the configuration replaces all constraints.
        if self.configured_version(&self.module.directory).is_some() {
            return test(&self.possible_versions(self.module));
        }

        // The module itself can have the constraint, or else each of its roots needs it.
        test(&self.required_version_of(self.module))
            || self.roots.holds_for_all(&|root| test(&self.possible_versions(root)))
    }

    /// Returns the pin in the configuration for a directory, if it names a version.
    pub(crate) fn configured_version(&self, directory: &Path) -> Option<ToolPin> {
        self.files
            .get::<ToolPins>(directory)
            .configured_pin
            .clone()
            .filter(|pin| pin.version.is_some())
    }

    /// Returns the versions that may run a root module: its configured version, or else the version in its version
    /// file, or else all versions that it allows.
    fn possible_versions(&self, root: &Module) -> VersionConstraint {
        let allowed_versions = self.required_version_of(root);
        let pins = self.files.get::<ToolPins>(&root.directory);
        let Some(version) = pins.for_tool(self.tool()).and_then(|pin| pin.version.clone()) else {
            return allowed_versions;
        };

        // The configuration is always trusted, but a version file is not.
        if pins.configured_pin.as_ref().is_some_and(|pin| pin.version.is_some()) {
            return VersionConstraint::exactly(&version);
        }

        // Terragrunt runs the module in the directory of a unit, where another version file may apply.
        if root.is_deployed {
            return allowed_versions;
        }

        // A version that the module rejects cannot be in use.
        if !allowed_versions.allows(&version) {
            return allowed_versions;
        }
        VersionConstraint::exactly(&version)
    }
}
