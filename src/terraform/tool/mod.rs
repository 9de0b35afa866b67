//! The tool that runs a module, Terraform or OpenTofu, and the releases that it can have.

pub(crate) mod features;
mod opentofu;

use super::analyzer::Roots;
use super::model::{Module, Pins};
use crate::config::terraform::{Pin, Tool};
use crate::db::Files;
use crate::diagnostic::Location;
use crate::providers::CORE;
use crate::terraform::model::{Demand, Requirements, callers, reachable};
use crate::version::{Constraint, Release};
use opentofu::Evidence;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;

/// The newest release that the tables of the language describe. It is one of Terraform, which is ahead of OpenTofu.
const NEWEST: Release = Release::new(1, 17);

/// What the repository says about the tool of a module. Each answer may need a search of the repository.
pub(crate) struct Toolchain<'a> {
    module: &'a Module,
    files: Files<'a>,
    roots: Roots<'a>,
    is_opentofu: OnceCell<bool>,
    selected: OnceCell<Option<Pin>>,
    is_before: RefCell<BTreeMap<Release, bool>>,
}

impl<'a> Toolchain<'a> {
    pub(crate) fn of(module: &'a Module, files: Files<'a>) -> Self {
        Self {
            module,
            files,
            roots: Roots::of(module, files),
            is_opentofu: OnceCell::new(),
            selected: OnceCell::new(),
            is_before: RefCell::default(),
        }
    }

    /// Returns the choice of the tool, if the configuration makes it, or all roots agree on it.
    pub(crate) fn selected(&self) -> Option<&Pin> {
        self.selected
            .get_or_init(|| {
                let configured = self.files.get::<Pins>(&self.module.directory).configured.clone();
                configured.or_else(|| self.selected_by_roots())
            })
            .as_ref()
    }

    fn selected_by_roots(&self) -> Option<Pin> {
        let first = RefCell::new(None);
        let do_all_agree = self.roots.all(&|root| {
            let pins = self.files.get::<Pins>(&root.directory);
            let pin = match (&pins.configured, &pins.in_files[..]) {
                (Some(pin), _) => pin,
                (None, [only]) if !root.is_deployed => only,
                _ => return false,
            };
            first.borrow_mut().get_or_insert_with(|| pin.clone()).tool == pin.tool
        });

        // A `.terraform-version` can be left over from before a move to OpenTofu.
        let pin = first.into_inner().filter(|_| do_all_agree)?;
        let is_in_doubt =
            pin.tool == Tool::Terraform && opentofu::runs(self.module, Evidence::File, self.files);
        (!is_in_doubt).then_some(pin)
    }

    /// Checks whether OpenTofu is selected, or there is evidence of it.
    pub(crate) fn is_opentofu(&self) -> bool {
        match self.selected() {
            Some(pin) => pin.tool == Tool::OpenTofu,
            None => *self
                .is_opentofu
                .get_or_init(|| opentofu::runs(self.module, Evidence::Syntax, self.files)),
        }
    }

    /// Returns the tool whose releases the other methods are about.
    pub(crate) fn tool(&self) -> Tool {
        self.selected().map_or(Tool::Terraform, |pin| pin.tool)
    }

    /// Checks whether only releases before `release` are allowed.
    pub(crate) fn is_before(&self, release: Release) -> bool {
        let mut known = self.is_before.borrow_mut();
        *known
            .entry(release)
            .or_insert_with(|| self.requires(|versions| versions.is_before(release)))
    }

    /// Returns the place that rules out `release`, if the tool [is before](Self::is_before) it.
    pub(crate) fn limit(&self, release: Release) -> Option<Location> {
        if let Some(pin) = self.configured_version(&self.module.directory) {
            return Some(pin.location);
        }

        let files = self.files;
        let users = || reachable(&self.module.directory, |called| callers(called, files));
        for directory in users() {
            let is_limit =
                |demand: &&Demand| demand.address == CORE && demand.constraint.is_before(release);
            if let Some(demand) = Requirements::of(&directory, files).demands.iter().find(is_limit)
            {
                return Some(Location { file: Some(files.get(&demand.path)), span: demand.span });
            }
        }

        let root = users().find(|directory| self.roots.root(directory.clone()).is_some())?;
        Some(files.get::<Pins>(&root).of(self.tool())?.location.clone())
    }

    /// Checks whether only `release` and later ones are allowed.
    pub(crate) fn is_at_least(&self, release: Release) -> bool {
        self.requires(|versions| versions.is_at_least(release))
    }

    pub(crate) fn is_newer_than_tables(&self) -> bool {
        self.is_at_least(NEWEST.next())
    }

    /// Checks whether the versions that the module allows pass the test, or those of every root that runs it.
    fn requires(&self, test: impl Fn(&Constraint) -> bool) -> bool {
        if self.configured_version(&self.module.directory).is_some() {
            return test(&self.versions_of(self.module));
        }

        test(&self.module.requirements.required_version())
            || self.roots.all(&|root| test(&self.versions_of(root)))
    }

    pub(crate) fn configured_version(&self, directory: &Path) -> Option<Pin> {
        self.files.get::<Pins>(directory).configured.clone().filter(|pin| pin.version.is_some())
    }

    /// Returns the configured version of a root module, or else those that it allows, narrowed to that of its
    /// version file.
    fn versions_of(&self, root: &Module) -> Constraint {
        let allowed = root.requirements.required_version();
        let pins = self.files.get::<Pins>(&root.directory);
        let Some(version) = pins.of(self.tool()).and_then(|pin| pin.version.clone()) else {
            return allowed;
        };

        // Terragrunt runs the module in the directory of a unit, where another file may apply. And a version
        // that the module rejects cannot be the one in use.
        let is_in_doubt = root.is_deployed || !allowed.allows(&version);
        if is_in_doubt && self.configured_version(&root.directory).is_none() {
            return allowed;
        }
        Constraint::exactly(&version)
    }
}
