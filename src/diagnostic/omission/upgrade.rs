//! Why `rf upgrade` has not checked the changes of a major version.

use thiserror::Error;

/// Reason why the step of a root module to a `major` version of a provider is not checked.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Error)]
pub(crate) enum UncheckedUpgradeStep {
    #[error("there are no migrations for {provider} {major}; read its upgrade guide")]
    NoMigrations { provider: String, major: u64 },
    #[error(
        "changed defaults were not checked for {provider} {major}: \
         unlike other roots, it is already locked at that version"
    )]
    AlreadyLocked { provider: String, major: u64 },
    #[error(
        "changed defaults were not checked for {provider} {major}: \
         it may be on that version already; if not, name the version in use, as in `{argument}`"
    )]
    UnknownOldVersion {
        provider: String,
        major: u64,
        /// The argument of `rf upgrade` that includes the step, such as `aws=5..6`.
        argument: String,
    },
}

impl UncheckedUpgradeStep {
    pub(super) fn short_cause(&self) -> String {
        match self {
            Self::NoMigrations { provider, major } => {
                format!("there are no migrations for {provider} {major}")
            }
            Self::AlreadyLocked { provider, major }
            | Self::UnknownOldVersion { provider, major, .. } => {
                format!("changed defaults were not checked for {provider} {major}")
            }
        }
    }
}
