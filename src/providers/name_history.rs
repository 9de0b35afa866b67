//! What the built-in releases reveal about a name that the schema lacks, when the version in use isn't known exactly.

use super::{DefinitionKind, ProviderSchema, SchemaMember, builtin};
use crate::version::{Version, VersionConstraint};
use std::sync::Arc;

/// The evidence against a name that the schema lacks.
pub(crate) enum NameHistory {
    /// Only releases before the allowed ones had the name. This is the member in the last of them.
    Removed { major: u64, member: Arc<SchemaMember> },
    /// The constraints stop at a major version, and the next one lacks the name too.
    LackedByNextMajor,
    /// An allowed release that isn't built in might have the name.
    Open,
    /// The constraints require a release that isn't built in, so there's no evidence.
    Unknown,
}

impl ProviderSchema {
    /// Returns the evidence against the name at `path`, for a provider that is run with each of the `constraints`.
    pub(crate) fn history_of(
        &self,
        kind: DefinitionKind,
        path: &[&str],
        constraints: &[VersionConstraint],
    ) -> NameHistory {
        // A constraint can be for a major version that isn't built in.
        let start = Version::start_of(self.oldest().version.major);
        let newest = &self.newest().version;
        let allows_known_major = |constraint: &VersionConstraint| {
            constraint.lowest_from(&start).is_some_and(|lowest| lowest.major <= newest.major)
        };
        if self.is_of_variant
            || constraints.is_empty()
            || !constraints.iter().all(allows_known_major)
        {
            return NameHistory::Unknown;
        }

        if let Some(removal) = self.removal_before(kind, path, constraints) {
            return removal;
        }

        let requires_newer = |constraint: &VersionConstraint| {
            constraint.lowest_from(&start).is_some_and(|lowest| lowest > *newest)
        };
        // An older version may have had a type that was dropped since.
        if constraints.iter().any(requires_newer) || !self.may_be_newer {
            return NameHistory::Unknown;
        }

        // A release before the newest one might have had the name briefly.
        let ends_with_major = |constraint: &VersionConstraint| {
            constraint.lowest_from(newest).is_some()
                && constraint.lowest_from(&Version::start_of(newest.major + 1)).is_none()
        };
        let is_lacked_next = self
            .next_major
            .as_ref()
            .is_some_and(|next| !next.may_omit(kind, path) && next.member_at(kind, path).is_none());
        if is_lacked_next && constraints.iter().all(ends_with_major) {
            NameHistory::LackedByNextMajor
        } else {
            NameHistory::Open
        }
    }

    /// Returns the removal of the name at `path`, if the `constraints` rule out every release that had it.
    fn removal_before(
        &self,
        kind: DefinitionKind,
        path: &[&str],
        constraints: &[VersionConstraint],
    ) -> Option<NameHistory> {
        let mut releases = builtin::releases(self.address()).iter().rev();
        let (last_major, member) = releases
            .find_map(|release| Some((release.version.major, release.member_at(kind, path)?)))?;

        let is_later = |constraint: &VersionConstraint| {
            constraint
                .lowest_from(&Version::default())
                .is_some_and(|lowest| lowest.major > last_major)
        };
        constraints
            .iter()
            .all(is_later)
            .then(|| NameHistory::Removed { major: last_major + 1, member })
    }

    /// Returns the newest version that the schema describes.
    pub(crate) fn newest_release(&self) -> &Version {
        &self.newest().version
    }
}
