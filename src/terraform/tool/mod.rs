//! The tool that runs a module, Terraform or OpenTofu, and the releases that it can have.

pub(crate) mod features;
mod opentofu;

use super::analyzer::RootModules;
use super::model::{Module, ToolPins};
use crate::config::terraform::{TerraformTool, ToolPin};
use crate::db::Files;
use crate::diagnostic::Location;
use crate::providers::CORE;
use crate::terraform::model::{ModuleRequirements, VersionDemand, callers, reachable};
use crate::version::{MinorRelease, VersionConstraint};
use opentofu::OpenTofuEvidence;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;

/// The newest release that the tables of the language describe. It is a release of Terraform, which is ahead
/// of OpenTofu.
const NEWEST: MinorRelease = MinorRelease::new(1, 17);

/// What the repository says about the tool of a module. Each answer may need a search of the repository.
pub(crate) struct Toolchain<'a> {
    module: &'a Module,
    files: Files<'a>,
    roots: RootModules<'a>,
    // The cached results of the methods with these names.
    is_opentofu: OnceCell<bool>,
    selected: OnceCell<Option<ToolPin>>,
    is_before: RefCell<BTreeMap<MinorRelease, bool>>,
}

impl<'a> Toolchain<'a> {
    pub(crate) fn of(module: &'a Module, files: Files<'a>) -> Self {
        Self {
            module,
            files,
            roots: RootModules::of(module, files),
            is_opentofu: OnceCell::new(),
            selected: OnceCell::new(),
            is_before: RefCell::default(),
        }
    }

    /// Returns the choice of the tool, if the configuration makes it, or all roots agree on it.
    pub(crate) fn selected(&self) -> Option<&ToolPin> {
        let selected = self.selected.get_or_init(|| {
            let configured = self.files.get::<ToolPins>(&self.module.directory).configured.clone();
            configured.or_else(|| self.selected_by_roots())
        });
        selected.as_ref()
    }

    /// Returns the pin of the first root, if all roots pin the same tool.
    fn selected_by_roots(&self) -> Option<ToolPin> {
        let mut roots = self.roots.iter();
        let first = self.pin_of_root(&*roots.next()?)?;
        for root in roots {
            if self.pin_of_root(&root)?.tool != first.tool {
                return None;
            }
        }

        // A `.terraform-version` can be left over from before a move to OpenTofu.
        if first.tool == TerraformTool::Terraform
            && opentofu::has_evidence(self.module, OpenTofuEvidence::File, self.files)
        {
            return None;
        }
        Some(first)
    }

    /// Returns the pin in the configuration of a root, or else the pin in its only version file.
    fn pin_of_root(&self, root: &Module) -> Option<ToolPin> {
        let pins = self.files.get::<ToolPins>(&root.directory);
        if let Some(pin) = &pins.configured {
            return Some(pin.clone());
        }

        // Terragrunt runs the module in the directory of a unit, where another file may apply.
        match &pins.in_files[..] {
            [pin] if !root.is_deployed => Some(pin.clone()),
            _ => None,
        }
    }

    /// Checks whether OpenTofu is selected, or there is evidence of it.
    pub(crate) fn is_opentofu(&self) -> bool {
        if let Some(pin) = self.selected() {
            return pin.tool == TerraformTool::OpenTofu;
        }

        let search = || opentofu::has_evidence(self.module, OpenTofuEvidence::Syntax, self.files);
        *self.is_opentofu.get_or_init(search)
    }

    /// Returns the tool whose releases the other methods are about.
    pub(crate) fn tool(&self) -> TerraformTool {
        match self.selected() {
            Some(pin) => pin.tool,
            None => TerraformTool::Terraform,
        }
    }

    /// Checks whether only releases before `release` are allowed.
    pub(crate) fn is_before(&self, release: MinorRelease) -> bool {
        let mut cache = self.is_before.borrow_mut();
        *cache
            .entry(release)
            .or_insert_with(|| self.requires(|versions| versions.is_before(release)))
    }

    /// Returns the place that rules out `release`, if the tool [is before](Self::is_before) it.
    pub(crate) fn limit(&self, release: MinorRelease) -> Option<Location> {
        if let Some(pin) = self.configured_version(&self.module.directory) {
            return Some(pin.location);
        }

        let files = self.files;
        let users = || reachable(&self.module.directory, |called| callers(called, files));
        for directory in users() {
            let is_limit = |demand: &&VersionDemand| {
                demand.address == CORE && demand.constraint.is_before(release)
            };
            if let Some(demand) =
                ModuleRequirements::of(&directory, files).demands.iter().find(is_limit)
            {
                return Some(Location { file: Some(files.get(&demand.path)), span: demand.span });
            }
        }

        // No constraint rules out the release, so the version file of a root does.
        let root = users().find(|directory| self.roots.root(directory.clone()).is_some())?;
        Some(files.get::<ToolPins>(&root).for_tool(self.tool())?.location.clone())
    }

    /// Checks whether only `release` and later ones are allowed.
    pub(crate) fn is_at_least(&self, release: MinorRelease) -> bool {
        self.requires(|versions| versions.is_at_least(release))
    }

    /// Checks whether only releases are allowed that the tables of the language do not describe yet.
    pub(crate) fn is_newer_than_tables(&self) -> bool {
        self.is_at_least(NEWEST.next())
    }

    /// Checks whether the versions that the module allows pass the test, or the versions of each of its roots.
    fn requires(&self, test: impl Fn(&VersionConstraint) -> bool) -> bool {
        if self.configured_version(&self.module.directory).is_some() {
            return test(&self.versions_of(self.module));
        }

        test(&self.module.requirements.required_version())
            || self.roots.all(&|root| test(&self.versions_of(root)))
    }

    /// Returns the pin in the configuration for a directory, if it names a version.
    pub(crate) fn configured_version(&self, directory: &Path) -> Option<ToolPin> {
        self.files.get::<ToolPins>(directory).configured.clone().filter(|pin| pin.version.is_some())
    }

    /// Returns the versions that may run a root module: its configured version, or else the version in its version
    /// file, or else all versions that it allows.
    fn versions_of(&self, root: &Module) -> VersionConstraint {
        let allowed = root.requirements.required_version();
        let pins = self.files.get::<ToolPins>(&root.directory);
        let Some(version) = pins.for_tool(self.tool()).and_then(|pin| pin.version.clone()) else {
            return allowed;
        };

        // Terragrunt runs the module in the directory of a unit, where another file may apply. And a version
        // that the module rejects cannot be in use.
        let is_in_doubt = root.is_deployed || !allowed.allows(&version);
        if is_in_doubt && self.configured_version(&root.directory).is_none() {
            return allowed;
        }
        VersionConstraint::exactly(&version)
    }
}
