//! The choice among the built-in and the saved releases of a provider.
//!
//! Providers also make incompatible changes within a major version. A version without a schema of its own
//! therefore gets the union of an earlier and a later release.
//!
//! A *release* is a version whose schema is known. It is *built in*, or *saved* in the repository by
//! `rf providers --save`. A built-in release comes from an *export* of Terraform, or from the less complete
//! *bindings* of the CDK. A *variant*, such as `google-beta`, uses the built-in releases of another provider.
//!
//! With the releases 5.0.0 and 5.100.0, [`choose`] takes these steps for `version = "5.30.0"`:
//!
//! 1. It finds the major versions that are likely in use, here only 5.
//! 2. It finds the [bounds](ReleaseBounds) in each of them, here both releases.
//! 3. It rates how well the bounds describe the version, here as [`VersionFit::Between`].
//! 4. It loads the releases, and returns the schema that all equal choices share.

use super::release::SchemaRelease;
use super::saved::SavedFile;
use super::{NoSchema, ProviderSchema, VersionFit, builtin, schema_address};
use crate::db::Files;
use crate::diagnostic::omission::SchemaSource;
use crate::sync::lock;
use crate::version::{Version, VersionConstraint};
use foldhash::HashMap;
use std::sync::{Arc, LazyLock, Mutex};

/// How many of the major versions that a constraint allows, from the newest on, are likely in use.
const LIKELY_MAJORS: usize = 2;

/// The schemas that were chosen so far. Each caches its definitions.
static CHOSEN: LazyLock<Mutex<HashMap<ChoiceKey, Arc<ProviderSchema>>>> =
    LazyLock::new(Mutex::default);

/// What identifies a [`ReleaseChoice`]. Releases are identified by their addresses in memory, which the schema
/// keeps alive.
#[derive(PartialEq, Eq, Hash)]
struct ChoiceKey {
    previous_major: Option<usize>,
    releases: Vec<usize>,
    fit: VersionFit,
    is_of_variant: bool,
    may_be_newer: bool,
    is_at_oldest_release: bool,
}

/// Returns the schema for a provider that is used with each of these constraints. The `candidates` are sorted by
/// their versions.
pub(super) fn choose(
    address: &str,
    candidates: &[ReleaseCandidate<'_>],
    constraints: &[VersionConstraint],
) -> Result<Arc<ProviderSchema>, NoSchema> {
    let majors: Vec<_> = candidates
        .chunk_by(|a, b| a.version().major == b.version().major)
        .map(|releases| MajorVersion { releases })
        .collect();
    let used = used_majors(address, &majors, constraints)?;

    let is_of_variant =
        builtin::is_variant(address) && used.iter().any(|bounds| !bounds.upper.is_saved());
    let fit = match &used[..] {
        [bounds] if !is_of_variant => bounds.worst_fit(address, constraints),
        _ => VersionFit::Uncertain,
    };

    // A version before the upper bound can still have the names that were removed since the lower bound.
    let mut releases = Vec::new();
    if fit.is_older() {
        releases.push(used[0].lower.load()?);
    }
    for bounds in &used {
        releases.push(bounds.upper.load()?);
    }

    let first_used = majors.partition_point(|major| major.number() < used[0].major.number());
    let previous_major = majors[..first_used].last().and_then(|major| major.load_as_previous());
    let next_major = majors.get(first_used + used.len()).and_then(|major| major.load_as_next());

    let after_lower_bound = used[0].lower.version().next();
    let is_at_oldest_release = fit == VersionFit::Between
        && constraints
            .iter()
            .all(|constraint| constraint.lowest_from(&after_lower_bound).is_none());

    // The additions of one major version would misjudge the code for another.
    let additions = match &used[..] {
        [bounds] if is_of_variant => builtin::additions(address, bounds.major.number()),
        _ => None,
    };

    let choice = ReleaseChoice {
        releases,
        previous_major,
        next_major,
        fit,
        is_of_variant,
        additions,
        may_be_newer: may_be_newer(address, &used, constraints),
        is_at_oldest_release,
    };
    Ok(choice.into_shared_schema())
}

/// Checks whether a version in use may be newer than the release that stands for it, or has no such release.
fn may_be_newer(
    address: &str,
    used: &[ReleaseBounds<'_>],
    constraints: &[VersionConstraint],
) -> bool {
    let is_used = |major| used.iter().any(|bounds| bounds.major.number() == major);

    constraints.iter().any(|constraint| {
        let exceeds = |bounds: &ReleaseBounds<'_>| {
            constraint.lowest_from(&bounds.first_unknown(address)).is_some_and(|version| {
                // The bounds of a later major version answer for their own versions.
                version.major == bounds.major.number() || !is_used(version.major)
            })
        };
        used.iter().any(exceeds) || !used.iter().any(|it| it.major.is_allowed_by(constraint))
    })
}

/// The result of a choice. The fields become those of a [`ProviderSchema`].
struct ReleaseChoice {
    releases: Vec<Arc<SchemaRelease>>,
    previous_major: Option<Arc<SchemaRelease>>,
    next_major: Option<Arc<SchemaRelease>>,
    fit: VersionFit,
    is_of_variant: bool,
    additions: Option<&'static SchemaRelease>,
    may_be_newer: bool,
    is_at_oldest_release: bool,
}

impl ReleaseChoice {
    /// Returns the schema of an equal earlier choice, or else creates the schema and remembers it.
    fn into_shared_schema(self) -> Arc<ProviderSchema> {
        let mut chosen = lock(&CHOSEN);
        Arc::clone(chosen.entry(self.key()).or_insert_with(|| Arc::new(self.into_schema())))
    }

    fn key(&self) -> ChoiceKey {
        let identity = |release: &Arc<SchemaRelease>| Arc::as_ptr(release).addr();
        ChoiceKey {
            previous_major: self.previous_major.as_ref().map(identity),
            releases: self.releases.iter().map(identity).collect(),
            fit: self.fit,
            is_of_variant: self.is_of_variant,
            may_be_newer: self.may_be_newer,
            is_at_oldest_release: self.is_at_oldest_release,
        }
    }

    fn into_schema(self) -> ProviderSchema {
        let versions = self.releases.iter().map(|release| release.version.clone()).collect();
        let source = SchemaSource::Releases { versions };

        let mut schema = ProviderSchema::new(self.releases, self.fit, source);
        schema.is_of_variant = self.is_of_variant;
        schema.additions = self.additions;
        schema.may_be_newer = self.may_be_newer;
        schema.is_at_oldest_release = self.is_at_oldest_release;
        schema.previous_major = self.previous_major;
        schema.next_major = self.next_major;
        schema
    }
}

/// Like [`choose`], among the built-in releases.
pub(super) fn choose_built_in(
    address: &str,
    constraint: VersionConstraint,
) -> Result<Arc<ProviderSchema>, NoSchema> {
    choose(address, &ReleaseCandidate::built_in(address), &[constraint])
}

/// Returns a constraint that selects the newest built-in schema, if `constraint` only allows newer major versions.
pub(crate) fn fallback_constraint(
    address: &str,
    constraint: &VersionConstraint,
) -> Option<VersionConstraint> {
    let newest_built_in = &builtin::releases(schema_address(address)).last()?.version;
    let lowest_allowed = constraint.lowest_from(&Version::default())?;
    if lowest_allowed.major <= newest_built_in.major {
        return None;
    }

    VersionConstraint::parse(&format!(">= {newest_built_in}")).ok()
}

/// Returns the releases of each major version that is likely in use. There is at least one.
fn used_majors<'a>(
    address: &str,
    majors: &[MajorVersion<'a>],
    constraints: &[VersionConstraint],
) -> Result<Vec<ReleaseBounds<'a>>, NoSchema> {
    if majors.is_empty() {
        return Err(NoSchema::Provider);
    }

    let mut used = Vec::new();
    for &major in majors {
        if constraints.iter().any(|constraint| major.is_likely(address, constraint, majors)) {
            used.push(major.bounds(constraints));
        }
    }

    if used.is_empty() {
        let known = majors.iter().map(|major| major.last().version().clone()).collect();
        return Err(NoSchema::Version { known });
    }
    Ok(used)
}

/// A release that can be chosen. A saved release is only read once it is chosen.
#[derive(Clone, Copy)]
pub(super) enum ReleaseCandidate<'a> {
    BuiltIn(&'static Arc<SchemaRelease>),
    Saved(&'a SavedFile, Files<'a>),
}

impl<'a> ReleaseCandidate<'a> {
    /// Returns the built-in releases for a provider, starting with the oldest.
    pub(super) fn built_in(address: &str) -> Vec<Self> {
        builtin::releases(schema_address(address)).iter().map(Self::BuiltIn).collect()
    }

    pub(super) fn version(self) -> &'a Version {
        match self {
            Self::BuiltIn(release) => &release.version,
            Self::Saved(file, _) => &file.version,
        }
    }

    pub(super) fn is_from_bindings(self) -> bool {
        matches!(self, Self::BuiltIn(release) if release.is_from_bindings())
    }

    fn is_new_major(self) -> bool {
        matches!(self, Self::BuiltIn(release) if release.is_new_major())
    }

    fn is_saved(self) -> bool {
        matches!(self, Self::Saved(..))
    }

    fn load(self) -> Result<Arc<SchemaRelease>, NoSchema> {
        match self {
            Self::BuiltIn(release) => Ok(Arc::clone(release)),
            Self::Saved(file, files) => file.load(files),
        }
    }
}

/// The releases of one major version.
#[derive(Clone, Copy)]
struct MajorVersion<'a> {
    /// At least one release, starting with the oldest.
    releases: &'a [ReleaseCandidate<'a>],
}

impl<'a> MajorVersion<'a> {
    fn number(self) -> u64 {
        self.releases[0].version().major
    }

    fn last(self) -> ReleaseCandidate<'a> {
        self.releases[self.releases.len() - 1]
    }

    fn last_built_in(self) -> Option<ReleaseCandidate<'a>> {
        self.releases.iter().rfind(|release| !release.is_saved()).copied()
    }

    /// Loads the release that shows which names the following major version has removed. A broken file is
    /// ignored, since it does not describe a version in use.
    fn load_as_previous(self) -> Option<Arc<SchemaRelease>> {
        self.last_built_in().unwrap_or(self.last()).load().ok()
    }

    /// Loads the release that shows which names this major version adds. Loading a built-in release cannot fail.
    fn load_as_next(self) -> Option<Arc<SchemaRelease>> {
        self.last_built_in()?.load().ok()
    }

    /// Returns the first version with this major number that a constraint allows.
    fn lowest_in(self, constraint: &VersionConstraint) -> Option<Version> {
        constraint
            .lowest_from(&Version::start_of(self.number()))
            .filter(|lowest| lowest.major == self.number())
    }

    fn is_allowed_by(self, constraint: &VersionConstraint) -> bool {
        self.lowest_in(constraint).is_some()
    }

    /// Checks whether this is among the newest of the `majors` that a constraint allows.
    fn is_likely(self, address: &str, constraint: &VersionConstraint, majors: &[Self]) -> bool {
        if !self.is_allowed_by(constraint) {
            return false;
        }

        // A major version that only bindings describe is so new that it has not displaced an older one yet.
        let newer_count = majors
            .iter()
            .filter(|other| other.number() > self.number() && other.is_allowed_by(constraint))
            .filter(|other| !other.last().is_new_major())
            .count();

        let limit = if builtin::is_outdated(address, self.number()) { 1 } else { LIKELY_MAJORS };
        newer_count < limit
    }

    /// Returns the releases that enclose the versions in use as closely as possible.
    fn bounds(self, constraints: &[VersionConstraint]) -> ReleaseBounds<'a> {
        ReleaseBounds {
            major: self,
            lower: self.lower_bound(constraints).unwrap_or(self.releases[0]),
            upper: self.upper_bound(constraints).unwrap_or(self.last()),
        }
    }

    /// Returns the last release that is not newer than any version in use.
    fn lower_bound(self, constraints: &[VersionConstraint]) -> Option<ReleaseCandidate<'a>> {
        let oldest =
            constraints.iter().filter_map(|constraint| self.lowest_in(constraint)).min()?;
        self.releases.iter().rfind(|release| *release.version() <= oldest).copied()
    }

    /// Returns the first release that is not older than any version in use.
    fn upper_bound(self, constraints: &[VersionConstraint]) -> Option<ReleaseCandidate<'a>> {
        let last_export = self
            .releases
            .iter()
            .rfind(|release| !release.is_saved() && !release.is_from_bindings())
            .map(|export| export.version());

        for &release in self.releases {
            // An early built-in release only serves as a lower bound, since it has fewer deprecations.
            if !release.is_saved() && Some(release.version()) < last_export {
                continue;
            }

            let next_version = release.version().next();
            if constraints.iter().all(|constraint| constraint.lowest_from(&next_version).is_none())
            {
                return Some(release);
            }
        }
        None
    }
}

/// The two releases of a major version that enclose the versions in use. They can be the same release.
struct ReleaseBounds<'a> {
    major: MajorVersion<'a>,
    lower: ReleaseCandidate<'a>,
    upper: ReleaseCandidate<'a>,
}

impl ReleaseBounds<'_> {
    /// Returns the first version after the upper bound that may exist.
    fn first_unknown(&self, address: &str) -> Version {
        let upper = self.upper.version();
        if builtin::is_last_release(address, upper) {
            Version::start_of(upper.major + 1)
        } else {
            upper.next()
        }
    }

    /// Returns the worst [fit](Self::fit) for any of the `constraints`.
    fn worst_fit(&self, address: &str, constraints: &[VersionConstraint]) -> VersionFit {
        constraints
            .iter()
            .map(|constraint| self.fit(address, constraint))
            .fold(VersionFit::Exact, VersionFit::max)
    }

    /// Returns how well the two releases describe the versions that a constraint allows.
    fn fit(&self, address: &str, constraint: &VersionConstraint) -> VersionFit {
        let lower = self.lower.version();
        let upper = self.upper.version();

        if constraint.lowest_from(&self.first_unknown(address)).is_some() {
            return VersionFit::Uncertain;
        }

        let Some(oldest_allowed) = self.major.lowest_in(constraint) else {
            return VersionFit::Uncertain;
        };
        if constraint.allows(upper) {
            VersionFit::Exact
        } else if oldest_allowed >= *lower {
            VersionFit::Between
        } else if lower == upper {
            // A single release does not show what earlier releases had.
            VersionFit::Uncertain
        } else {
            VersionFit::Earlier
        }
    }
}
