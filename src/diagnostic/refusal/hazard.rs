//! The reasons why a fix is unsafe although the same fix is safe elsewhere.

use crate::diagnostic::edit::Safety;
use thiserror::Error;

/// The case in which a fix changes the meaning. The sentence follows "unless" in the title of the fix.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum FixHazard {
    #[error("the value can be `null`")]
    Null,
    #[error("they are needed to make the value a string")]
    NeedsString,
    #[error("`try` or `can` relies on the errors of `lookup`")]
    CaughtError,
    #[error("the key is sensitive, or the value is not a map or an object")]
    UnusualLookup,
    #[error("the module still runs on Terraform 0.12, which `required_version` allows")]
    NoProviderSources,
}

impl FixHazard {
    /// Returns the `title` of a fix, with this case if the fix is unsafe.
    pub(crate) fn qualify(self, title: &str, safety: Safety) -> String {
        match safety {
            Safety::Safe => title.to_owned(),
            Safety::Unsafe => format!("{title}, unless {self}"),
        }
    }
}
