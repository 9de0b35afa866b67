//! Decides whether every version of a provider that a module allows has the result of a migration.

use super::{FixTarget, MigrationFixer};
use crate::db::Files;
use crate::diagnostic::refusal::{MigrationRefusal, NewForm};
use crate::languages::lint_files::migrations::{ItemDestination, Migration};
use crate::languages::terraform::model::{Module, callers, has_callers, reachable_directories};
use crate::languages::terraform::providers::{LockedProviders, provider_usage};
use crate::languages::terraform::purpose::may_rely_on_lock_file;
use crate::migration::error::{MigrationError, MigrationResult};
use crate::version::{Version, VersionConstraint};

impl MigrationFixer<'_> {
    /// Returns the first of the built-in `migrations` that is [available](Self::check_available) for a target.
    pub(super) fn first_available<'m>(
        &self,
        target: &FixTarget<'_>,
        migrations: impl Iterator<Item = &'m Migration>,
    ) -> MigrationResult<&'m Migration> {
        let mut first_error = MigrationError::NoMigration;
        for migration in migrations {
            match self.check_available(target, migration) {
                Ok(()) => return Ok(migration),
                Err(error) => first_error = first_error.or(error),
            }
        }
        Err(first_error)
    }

    /// Refuses unless a built-in migration has a fix in the versions that a target is used with.
    pub(super) fn check_available(
        &self,
        target: &FixTarget<'_>,
        migration: &Migration,
    ) -> MigrationResult<()> {
        if migration.is_by_hand {
            return Err(MigrationError::new(MigrationRefusal::NeedsDecision));
        }

        if let Some(oldest) = self.oldest_version(target)
            && oldest < migration.since
        {
            let refusal = MigrationRefusal::ProviderTooOld {
                new_form: Box::new(new_form(target, migration)),
                needed: migration.since.clone(),
                allowed: oldest,
            };
            return Err(MigrationError::new(refusal));
        }
        Ok(())
    }

    /// Returns the oldest version of the provider that a fix has to work with. Returns `None` if no version is
    /// known, as with an exported schema. Then only the schema decides whether the fix is valid.
    fn oldest_version(&self, target: &FixTarget<'_>) -> Option<Version> {
        let module = self.context.module;
        let files = self.context.files();

        let declaration = target.declaration?;
        let schema_fit = self.context.typing().schema_fit(declaration)?;
        if let Some(upgrade) = &schema_fit.upgrade {
            return Some(Version::clone(upgrade));
        }

        // Deprecated code still works, also for users of the module outside of the repository. So its fix must work
        // with all allowed versions. The fix of an error only has to work with the versions in use.
        let address = module.requirements.address(declaration.provider_name()?);
        let oldest = if target.is_deprecated() || is_locked_library_without_callers(module, files) {
            oldest_allowed(module, &address, files)
        } else {
            let providers = self.used_providers.get_or_init(|| provider_usage(module, files));
            let provider = providers.iter().find(|provider| provider.address == address)?;
            provider.versions.iter().filter_map(VersionConstraint::lower_bound).min().cloned()
        };
        oldest.or_else(|| schema_fit.provider.oldest_release().cloned())
    }
}

/// Returns what a migration makes of a target.
fn new_form(target: &FixTarget<'_>, migration: &Migration) -> NewForm {
    let name = target.schema_path().pop().unwrap_or_default().to_owned();
    match migration.replacement(&name) {
        Some(name) => NewForm::Replacement { name },
        None if matches!(migration.change.to, ItemDestination::Nowhere) => {
            NewForm::Removal { name }
        }
        None => NewForm::Rewritten { name },
    }
}

/// Returns the oldest version of a provider that a module locks or allows. If the module does neither, returns
/// the oldest version among its direct and indirect callers.
fn oldest_allowed(module: &Module, address: &str, files: Files<'_>) -> Option<Version> {
    // No caller can use a version that the module itself excludes.
    if let Some(version) = oldest_in_module(module, address, files) {
        return Some(version);
    }

    let directories =
        reachable_directories(&module.directory, |directory| callers(directory, files));
    directories.filter_map(|caller| oldest_in_module(&files.get(&caller), address, files)).min()
}

/// Returns the oldest version of a provider that the lock file or the constraints of a module allow.
fn oldest_in_module(module: &Module, address: &str, files: Files<'_>) -> Option<Version> {
    let locks = files.get::<LockedProviders>(&module.directory);
    match locks.providers.iter().find(|lock| lock.address == address) {
        Some(lock) if may_rely_on_lock_file(module, files) => Some(lock.version.clone()),
        _ => module.requirements.oldest_allowed_version(address),
    }
}

/// Checks whether a module is a library that has a lock file, and has no callers in the repository.
///
/// Callers in other repositories ignore that lock file, so it does not show which versions run the module.
fn is_locked_library_without_callers(module: &Module, files: Files<'_>) -> bool {
    !files.get::<LockedProviders>(&module.directory).providers.is_empty()
        && !may_rely_on_lock_file(module, files)
        && !module.is_deployed
        && !has_callers(&module.directory, files)
}
