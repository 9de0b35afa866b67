//! Why `rf upgrade` has not checked the changes of a major version.

use thiserror::Error;

/// Reason why the step of a root module to a `major` version of a provider is not checked.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Error)]
pub(crate) enum UncheckedUpgradeStep {
    #[error("`rf` has no migrations for {provider} {major}; read the provider's upgrade guide")]
    NoMigrations { provider: String, major: u64 },
    #[error(
        "skipped the check for changed defaults: already locked at {provider} {major}, unlike other root modules"
    )]
    AlreadyLocked { provider: String, major: u64 },
    #[error(
        "skipped the check for changed defaults: {provider} {major} might already be in use; if not, \
         rerun with `{argument}`"
    )]
    UnknownOldVersion {
        provider: String,
        major: u64,
        /// The argument of `rf upgrade` that includes the step, such as `aws=5..6`.
        argument: String,
    },
}
