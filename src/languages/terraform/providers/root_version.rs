//! The version of a provider that a root module or a Terragrunt unit locks or allows.

use super::runs::RootRuns;
use crate::db::Files;
use crate::languages::terraform::model::{callers, reachable_directories};
use crate::languages::terraform::purpose::running_roots::RootModules;
use crate::version::{Version, VersionConstraint};
use std::path::{Path, PathBuf};

/// The version of a provider in one root module or Terragrunt unit.
#[derive(Clone)]
pub(crate) struct RootVersion {
    pub(crate) directory: PathBuf,
    /// The version in the lock file.
    pub(crate) locked: Option<Version>,
    /// The versions that all modules of the run allow.
    allowed: VersionConstraint,
}

impl RootVersion {
    /// Returns the versions in all roots that run the module in `directory`. Searches the repository.
    pub(crate) fn in_all_roots(directory: &Path, address: &str, files: Files<'_>) -> Vec<Self> {
        let roots = RootModules::in_directory(directory, files);
        let module_and_callers = reachable_directories(directory, |child| callers(child, files));

        let mut versions = Vec::new();
        for root in module_and_callers.filter(|caller| roots.root_at(caller.clone()).is_some()) {
            for run in &files.get::<RootRuns>(&root).runs {
                versions.push(Self {
                    directory: run.directory.clone(),
                    locked: run.locks_of(address).next().map(|lock| lock.version.clone()),
                    allowed: run.allowed_versions(address),
                });
            }
        }
        versions
    }

    /// Checks whether the root is known to use a version before the `major` version.
    pub(crate) fn is_before(&self, major: u64) -> bool {
        match &self.locked {
            Some(locked) => locked.major < major,
            None => self.allowed.lowest_from(&Version::start_of(major)).is_none(),
        }
    }

    /// Checks whether nothing is locked, and the constraints allow an earlier major version. For example, `>= 5.0`
    /// may be before version 6.
    pub(crate) fn may_be_before(&self, major: u64) -> bool {
        self.locked.is_none()
            && self.allowed.lower_bound().is_some_and(|oldest| oldest.major < major)
    }

    /// Checks whether the constraints only allow major versions after `major`.
    pub(crate) fn is_after(&self, major: u64) -> bool {
        self.allowed.lower_bound().is_some_and(|oldest| oldest.major > major)
    }

    /// Checks whether the next `init` without `-upgrade` selects a release before `version`.
    pub(crate) fn stays_before(&self, version: &Version) -> bool {
        match &self.locked {
            Some(locked) if self.allowed.allows(locked) => locked < version,
            _ => self.allowed.lowest_from(version).is_none(),
        }
    }
}
