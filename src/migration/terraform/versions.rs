//! Decides whether every version of a provider that a module allows has the result of a migration.

use super::{Fixer, Target};
use crate::db::Files;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::lint_files::migrations::Migration;
use crate::migration::error::{Attempt, MigrationError};
use crate::terraform::model::{Module, callers, reachable};
use crate::terraform::providers::{Locks, usage};
use crate::terraform::purpose::may_rely_on_lock_file;
use crate::version::{Constraint, Version};

impl Fixer<'_> {
    /// Refuses unless a built-in migration has a fix in the versions that a target is used with.
    pub(super) fn check_available(
        &self,
        target: &Target<'_>,
        migration: &Migration,
    ) -> Attempt<()> {
        if migration.is_by_hand {
            return Err(MigrationError::new(MigrationRefusal::NeedsDecision));
        }
        match self.oldest_version(target) {
            Some(oldest) if oldest < migration.since => {
                Err(MigrationError::new(MigrationRefusal::ProviderTooOld {
                    needed: migration.since.clone(),
                    allowed: oldest,
                }))
            }
            _ => Ok(()),
        }
    }

    /// Returns `None` if nothing is known but an exported schema, which then decides alone.
    fn oldest_version(&self, target: &Target<'_>) -> Option<Version> {
        let (module, files) = (self.context.module, self.context.files());
        let declaration = target.declaration?;
        let schema_fit = self.context.typing().schema_fit(declaration)?;
        if let Some(upgrade) = &schema_fit.upgrade {
            return Some(Version::clone(upgrade));
        }

        // Deprecated code still works, also for users of the module that are not in the repository. Code with an
        // error is fixed for the versions that run it.
        let address = module.requirements.address(declaration.provider_name()?);
        let oldest = if target.is_deprecated() || is_only_locked_library(module, files) {
            oldest_allowed(module, &address, files)
        } else {
            let providers = self.versions.get_or_init(|| usage(module, files));
            let in_use = providers.iter().find(|used| used.address == address)?;
            in_use.versions.iter().filter_map(Constraint::oldest).min().cloned()
        };
        oldest.or_else(|| schema_fit.provider.oldest_release().cloned())
    }
}

/// Returns the oldest version of a provider that a module locks or allows. If the module does neither, returns
/// the oldest one among its direct and indirect callers.
fn oldest_allowed(module: &Module, address: &str, files: Files<'_>) -> Option<Version> {
    // No caller can use a version that the module itself excludes.
    if let Some(version) = own_oldest(module, address, files) {
        return Some(version);
    }

    let directories = reachable(&module.directory, |directory| callers(directory, files));
    directories.filter_map(|caller| own_oldest(&files.get(&caller), address, files)).min()
}

fn own_oldest(module: &Module, address: &str, files: Files<'_>) -> Option<Version> {
    let locks = files.get::<Locks>(&module.directory);
    match locks.providers.iter().find(|lock| lock.address == address) {
        Some(lock) if may_rely_on_lock_file(module, files) => Some(lock.version.clone()),
        _ => module.requirements.oldest(address),
    }
}

/// Checks whether only its own lock file says which versions run a module, although its callers ignore that file.
fn is_only_locked_library(module: &Module, files: Files<'_>) -> bool {
    !files.get::<Locks>(&module.directory).providers.is_empty()
        && !may_rely_on_lock_file(module, files)
        && !module.is_deployed
        && callers(&module.directory, files).is_empty()
}
