//! The choice among the built-in and the saved releases of a provider.
//!
//! Providers also make incompatible changes within a major version. A version without a schema of its own
//! therefore gets the union of an earlier and a later release.

use super::release::Release;
use super::saved::SavedFile;
use super::{Fit, NoSchema, Provider, builtin, original};
use crate::db::Files;
use crate::diagnostic::omission::SchemaSource;
use crate::version::{Constraint, Version};
use foldhash::HashMap;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

/// How many of the major versions that a constraint allows, from the newest on, are likely in use.
const LIKELY_MAJORS: usize = 2;

/// The providers that were chosen so far. Each caches its definitions.
static CHOSEN: LazyLock<Mutex<HashMap<Key, Arc<Provider>>>> = LazyLock::new(Mutex::default);

#[derive(PartialEq, Eq, Hash)]
struct Key {
    /// The addresses in memory of the previous release and the chosen ones, which the provider keeps alive.
    previous: Option<usize>,
    releases: Vec<usize>,
    fit: Fit,
    is_of_variant: bool,
}

/// A release that can be chosen. A saved one is only read then.
#[derive(Clone, Copy)]
pub(super) enum Candidate<'a> {
    BuiltIn(&'static Arc<Release>),
    Saved(&'a SavedFile, Files<'a>),
}

impl<'a> Candidate<'a> {
    pub(super) fn built_in(address: &str) -> Vec<Self> {
        builtin::releases(original(address)).iter().map(Self::BuiltIn).collect()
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

    fn load(self) -> Result<Arc<Release>, NoSchema> {
        match self {
            Self::BuiltIn(release) => Ok(Arc::clone(release)),
            Self::Saved(file, files) => file.load(files),
        }
    }
}

/// The releases of one major version, starting with the oldest.
#[derive(Clone, Copy)]
struct Major<'a>(&'a [Candidate<'a>]);

impl<'a> Major<'a> {
    fn number(self) -> u64 {
        self.0[0].version().major
    }

    fn last(self) -> Candidate<'a> {
        self.0[self.0.len() - 1]
    }

    fn last_built_in(self) -> Option<Candidate<'a>> {
        self.0.iter().rfind(|candidate| !candidate.is_saved()).copied()
    }

    /// Returns its first version that a constraint allows.
    fn lowest_in(self, constraint: &Constraint) -> Option<Version> {
        constraint
            .lowest_from(&Version::start_of(self.number()))
            .filter(|lowest| lowest.major == self.number())
    }

    fn is_allowed_by(self, constraint: &Constraint) -> bool {
        self.lowest_in(constraint).is_some()
    }

    /// Returns the releases that enclose the versions in use as closely as possible.
    fn enclosing(self, constraints: &[Constraint]) -> Enclosing<'a> {
        // The early built-in release only serves as a lower bound, since it has fewer deprecations.
        let is_export =
            |candidate: &&Candidate<'_>| !candidate.is_saved() && !candidate.is_from_bindings();
        let last_export = self.0.iter().rfind(is_export).map(|export| export.version());
        let is_upper_bound = |candidate: &&Candidate<'_>| {
            (candidate.is_saved() || Some(candidate.version()) >= last_export)
                && constraints
                    .iter()
                    .all(|allowed| allowed.lowest_from(&candidate.version().next()).is_none())
        };
        let newest = self.0.iter().find(is_upper_bound).copied().unwrap_or(self.last());

        let oldest = constraints.iter().filter_map(|allowed| self.lowest_in(allowed)).min();
        let early = self.0.iter().rfind(|candidate| Some(candidate.version()) <= oldest.as_ref());
        Enclosing { major: self, early: early.copied().unwrap_or(self.0[0]), newest }
    }
}

/// Two releases of a major version, which can be the same.
struct Enclosing<'a> {
    major: Major<'a>,
    early: Candidate<'a>,
    newest: Candidate<'a>,
}

impl Enclosing<'_> {
    /// Returns how well they fit a constraint.
    fn fit(&self, address: &str, constraint: &Constraint) -> Fit {
        let newest = self.newest.version();
        let is_finished = builtin::is_last_release(address, newest);
        let unknown = if is_finished { Version::start_of(newest.major + 1) } else { newest.next() };

        match self.major.lowest_in(constraint) {
            _ if constraint.lowest_from(&unknown).is_some() => Fit::Uncertain,
            Some(_) if constraint.allows(newest) => Fit::Exact,
            Some(oldest) if oldest >= *self.early.version() => Fit::Between,
            // One release does not show what earlier ones had.
            Some(_) if self.early.version() != newest => Fit::Earlier,
            _ => Fit::Uncertain,
        }
    }
}

/// Returns a constraint that selects the newest built-in schema, if `used` only allows newer major versions.
pub(crate) fn stand_in(address: &str, used: &Constraint) -> Option<Constraint> {
    let newest = &builtin::releases(original(address)).last()?.version;
    let is_newer =
        used.lowest_from(&Version::default()).is_some_and(|lowest| lowest.major > newest.major);
    if is_newer { Constraint::parse(&format!(">= {newest}")).ok() } else { None }
}

/// Returns the schema for a provider that is used with each of these constraints. The `candidates` are sorted by
/// their versions.
pub(super) fn choose(
    address: &str,
    candidates: &[Candidate<'_>],
    constraints: &[Constraint],
) -> Result<Arc<Provider>, NoSchema> {
    let majors: Vec<_> =
        candidates.chunk_by(|a, b| a.version().major == b.version().major).map(Major).collect();
    let used = used_majors(address, &majors, constraints)?;

    let is_of_variant =
        builtin::is_variant(address) && used.iter().any(|used| !used.newest.is_saved());
    let fit = match &used[..] {
        [only] if !is_of_variant => {
            constraints.iter().map(|allowed| only.fit(address, allowed)).fold(Fit::Exact, Fit::max)
        }
        _ => Fit::Uncertain,
    };

    let early = fit.is_older().then_some(used[0].early);
    let chosen = early.into_iter().chain(used.iter().map(|used| used.newest));
    let releases = chosen.map(Candidate::load).collect::<Result<Vec<_>, _>>()?;

    let first = majors.partition_point(|major| major.number() < used[0].major.number());
    let previous = majors[..first]
        .last()
        .and_then(|major| major.last_built_in().unwrap_or(major.last()).load().ok());
    let next = majors.get(first + used.len()).and_then(|major| major.last_built_in()?.load().ok());

    let identity = |release: &Arc<Release>| Arc::as_ptr(release).addr();
    let key = Key {
        previous: previous.as_ref().map(identity),
        releases: releases.iter().map(identity).collect(),
        fit,
        is_of_variant,
    };
    let mut chosen = CHOSEN.lock().unwrap_or_else(PoisonError::into_inner);
    Ok(Arc::clone(chosen.entry(key).or_insert_with(|| {
        let versions = releases.iter().map(|release| release.version.clone()).collect();
        let source = SchemaSource::Releases { versions };
        Arc::new(Provider { is_of_variant, previous, next, ..Provider::new(releases, fit, source) })
    })))
}

/// Like [`choose`], among the built-in releases.
pub(super) fn choose_built_in(
    address: &str,
    constraint: Constraint,
) -> Result<Arc<Provider>, NoSchema> {
    choose(address, &Candidate::built_in(address), &[constraint])
}

/// Returns the releases of each major version that is likely in use. There is at least one.
fn used_majors<'a>(
    address: &str,
    majors: &[Major<'a>],
    constraints: &[Constraint],
) -> Result<Vec<Enclosing<'a>>, NoSchema> {
    if majors.is_empty() {
        return Err(NoSchema::Provider);
    }

    let is_used = |major: &&Major<'_>| {
        let likely = if builtin::is_outdated(address, major.number()) { 1 } else { LIKELY_MAJORS };
        constraints.iter().any(|constraint| {
            let allowed = majors.iter().rev().filter(|other| other.is_allowed_by(constraint));
            // A major that only bindings describe is so new that it has not displaced an older one yet.
            let newer = allowed
                .filter(|other| other.number() > major.number() && !other.last().is_new_major());
            major.is_allowed_by(constraint) && newer.count() < likely
        })
    };
    let used: Vec<_> =
        majors.iter().filter(is_used).map(|major| major.enclosing(constraints)).collect();

    if used.is_empty() {
        let known = majors.iter().map(|major| major.last().version().clone()).collect();
        return Err(NoSchema::Version { known });
    }
    Ok(used)
}
