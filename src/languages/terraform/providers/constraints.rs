//! Finds the version constraints with which a module runs a provider.
//!
//! A *run* is a root module or a Terragrunt unit that reaches the module. If `dev/` requires `aws = "~> 6.0"`, `prod/`
//! requires `aws = "~> 5.0"`, and both call `modules/vpc`, then `modules/vpc` has two runs and both constraints.
//!
//! The default [`VersionConstraint`] has no clauses, and so allows any version.

use super::runs::RefusedLocks;
use super::runs::{FurtherModules, RootRun, RootRuns};
use super::{LockedProviders, ModuleProviders};
use crate::languages::terraform::model::{
    Module, ModuleRequirements, callers, reachable_directories,
};
use crate::providers::{CORE, NoSchema};
use crate::version::{Version, VersionConstraint, VersionOperator};
use std::path::PathBuf;

impl ModuleProviders<'_> {
    /// Returns the distinct constraints for a provider in all the ways in which the module is run.
    pub(super) fn find_constraints(&self, name: &str) -> Vec<VersionConstraint> {
        let address = self.module.requirements.address(name);

        // Each tool can have a constraint of its own, and OpenTofu counts its releases differently.
        if address == CORE && self.module.has_tofu_files() {
            return vec![VersionConstraint::default()];
        }

        if let Some(run) = self.only_run {
            let mut constraints = Vec::new();
            run.add_versions(&address, self.refused_locks(&address), &mut constraints);
            return constraints;
        }

        let standalone_run = RootRun::standalone(self.module, self.files);
        let mut module_constraints = Vec::new();
        standalone_run.add_versions(
            &address,
            self.refused_locks(&address),
            &mut module_constraints,
        );

        // Skip the search of the repository if no caller or deployment can change the version.
        if address == CORE || self.is_pinned(&module_constraints, &standalone_run.locks) {
            return module_constraints;
        }

        let Some(run_constraints) = self.constraints_in_runs(name, &address) else {
            // Nothing is known about the version.
            return vec![VersionConstraint::default()];
        };
        let constraints =
            if run_constraints.is_empty() { module_constraints } else { run_constraints };

        let allows_any_version = constraints.iter().all(|constraint| constraint.clauses.is_empty());
        if allows_any_version
            && let Some(guessed_constraints) = self.guess_constraints_from_ancestor(&address)
        {
            return guessed_constraints;
        }
        constraints
    }

    /// Checks whether some run with one of the `constraints` gets at least this `release` of a provider, and no other
    /// constraint may hold it back.
    pub(super) fn selects(
        &self,
        name: &str,
        release: &Version,
        constraints: &[VersionConstraint],
    ) -> bool {
        let Self { module, files, .. } = *self;
        let address = module.requirements.address(name);
        let reaches = |constraint: &VersionConstraint| constraint.lowest_from(release).is_some();
        if !constraints.iter().any(reaches) {
            return false;
        }

        let may_hold_back = |directory: PathBuf| {
            let caller = files.get::<Module>(&directory);
            let runs = files.get::<RootRuns>(&directory);
            !caller.is_complete
                || caller.requirements.remapped_names.iter().any(|remapped| remapped == name)
                || runs.runs.iter().any(RootRun::has_unknown_constraint)
                || !reaches(&files.get::<FurtherModules>(&directory).allowed_versions(&address))
        };
        !reachable_directories(&module.directory, |child| callers(child, files)).any(may_hold_back)
            && self.nearest_ancestor_constraint(&address).is_none_or(|above| reaches(&above))
    }

    /// Checks whether some run of the module computes the version of a provider from something unknown. `constraints`
    /// are the known ones.
    pub(super) fn has_unknown_version(
        &self,
        address: &str,
        constraints: &[VersionConstraint],
    ) -> bool {
        if address == CORE || constraints.iter().all(is_exact) {
            return false;
        }

        let files = self.files;
        reachable_directories(&self.module.directory, |child| callers(child, files)).any(|root| {
            files.get::<RootRuns>(&root).runs.iter().any(|run| run.has_unknown_version(address))
        })
    }

    fn refused_locks(&self, address: &str) -> RefusedLocks {
        if self.catalog.upgrade(address).is_some() {
            RefusedLocks::Keep
        } else {
            RefusedLocks::Ignore
        }
    }

    /// Checks whether the module's own `constraints` for a provider select its version, whatever runs the
    /// module. `locks` is the lock file of the module.
    fn is_pinned(&self, constraints: &[VersionConstraint], locks: &LockedProviders) -> bool {
        // Callers ignore the lock file of a module, so it only decides if a backend shows that this is a root
        // module.
        let holds_for_callers = locks.providers.is_empty() || self.module.has_backend();
        constraints.iter().all(is_exact) && holds_for_callers && !self.module.is_deployed
    }

    /// Returns the distinct constraints for a provider in the [`RootRuns`] of the module and of its callers,
    /// direct or not. Searches the repository.
    ///
    /// Returns `None` if the module does not declare the local `name`, and a caller passes a different
    /// provider under it, as in `google = google-beta`.
    fn constraints_in_runs(&self, name: &str, address: &str) -> Option<Vec<VersionConstraint>> {
        let Self { module, files, .. } = *self;
        let is_declared = module.requirements.provider_addresses.contains_key(name);

        let mut constraints = Vec::new();
        for root in reachable_directories(&module.directory, |child| callers(child, files)) {
            // The versions of an excluded caller must not cause diagnostics.
            if root != module.directory && files.is_excluded(&root) {
                continue;
            }

            for run in &files.get::<RootRuns>(&root).runs {
                run.add_versions(address, self.refused_locks(address), &mut constraints);
            }

            let passes_other_provider = || {
                ModuleRequirements::of(&root, files)
                    .remapped_names
                    .iter()
                    .any(|replaced| replaced == name)
            };
            if !is_declared && root != module.directory && passes_other_provider() {
                return None;
            }
        }
        Some(constraints)
    }

    /// Guesses the constraints of a module that has none from the nearest directory above it with a constraint.
    /// That directory may call the module from code that a program generates.
    ///
    /// A guess must only turn checks off. So the constraint is only used if its version has no schema, or an
    /// outdated schema.
    fn guess_constraints_from_ancestor(&self, address: &str) -> Option<Vec<VersionConstraint>> {
        // A module with a backend is a root module, so nothing calls it.
        if self.module.has_backend() {
            return None;
        }

        let nearest = self.nearest_ancestor_constraint(address)?;
        match self.choose_schema(address, || vec![nearest.clone()]) {
            Err(NoSchema::Version { .. }) => Some(vec![nearest]),
            Ok(schema) if schema.is_outdated() => Some(vec![nearest, VersionConstraint::default()]),
            _ => None,
        }
    }

    /// Returns the constraint for a provider in the nearest directory above the module that has such a constraint.
    fn nearest_ancestor_constraint(&self, address: &str) -> Option<VersionConstraint> {
        for ancestor in self.files.ancestors(&self.module.directory).skip(1) {
            let mut constraint = VersionConstraint::default();
            ModuleRequirements::of(ancestor, self.files).add_clauses_to(address, &mut constraint);
            if !constraint.clauses.is_empty() {
                return Some(constraint);
            }
        }
        None
    }
}

fn is_exact(constraint: &VersionConstraint) -> bool {
    constraint.clauses.iter().any(|clause| clause.operator == VersionOperator::Equal)
}
