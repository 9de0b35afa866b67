//! Lints that were split from other lints.
//!
//! This has to stay, because stored configurations, suppressions, and baselines name the original lint.

use crate::lint::LintDeclaration;
use crate::messages::{invalid_label, unlabeled_include};
use std::iter;

/// A lint that has taken over one diagnostic of another lint. Whatever allows the other lint still hides it.
pub(crate) struct SplitLint {
    pub(crate) name: &'static str,
    /// The name of the lint that reported the diagnostic before.
    pub(crate) origin: &'static str,
    /// The message, by whose hash the entries in baselines are recognized.
    pub(crate) message: &'static str,
}

pub(crate) const SPLIT_LINTS: [SplitLint; 1] = [SplitLint {
    name: unlabeled_include::NAME,
    origin: invalid_label::NAME,
    message: unlabeled_include::MESSAGE,
}];

/// Returns a lint, and the lint that it was [split](SplitLint) from.
pub(crate) fn with_origin(lint: &LintDeclaration) -> impl Iterator<Item = &LintDeclaration> {
    let split = SPLIT_LINTS.iter().find(|split| split.name == lint.name);
    iter::once(lint).chain(split.and_then(|split| LintDeclaration::named(split.origin)))
}
