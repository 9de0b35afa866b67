//! The built-in schemas, and the choice among their versions. `.ci/providers` generates the data.
//!
//! Providers also make incompatible changes within a major version. The data therefore contains an
//! early release of each major besides the newest, and older versions get the union of the two.

use super::store::Release;
use super::{Fit, NoSchema, Provider};
use crate::version::{Constraint, Version};
use foldhash::HashMap;
use std::borrow::Cow;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

static DATA: &[u8] = include_bytes!("builtin.bin");

/// The releases after which their major version got no further one.
const LAST_RELEASES: [(&str, &str); 5] = [
    ("hashicorp/aws", "4.67.0"),
    ("hashicorp/aws", "5.100.0"),
    ("hashicorp/azuread", "2.53.1"),
    ("hashicorp/helm", "2.17.0"),
    ("hashicorp/kubernetes", "2.38.0"),
];

/// How many of the major versions that a constraint allows, from the newest on, are likely in use.
const LIKELY_MAJORS: usize = 2;

/// Providers that have all the definitions of another one and more, each with that one.
const VARIANTS: [(&str, &str); 1] = [("hashicorp/google-beta", "hashicorp/google")];

/// The providers whose rules `.ci/providers` learns.
pub(super) const WITH_RULES: [&str; 3] = ["hashicorp/aws", "hashicorp/azurerm", "hashicorp/google"];

/// All releases, sorted by address and version.
pub(super) static RELEASES: LazyLock<Vec<Release>> = LazyLock::new(|| {
    let mut all = Release::all(Cow::Borrowed(DATA));
    all.sort_by(|a, b| (a.address(), &a.version).cmp(&(b.address(), &b.version)));
    all
});

/// The providers that were chosen so far, by their labels, fits, and whether they are for variants.
type Chosen = HashMap<(String, Fit, bool), Arc<Provider>>;
static CHOSEN: LazyLock<Mutex<Chosen>> = LazyLock::new(Mutex::default);

/// The built-in releases of one major version of a provider.
#[derive(Clone, Copy)]
pub(super) struct Major {
    pub(super) early: &'static Release,
    pub(super) newest: &'static Release,
}

impl Major {
    /// Returns its first version that a constraint allows.
    fn lowest_in(self, constraint: &Constraint) -> Option<Version> {
        let major = self.newest.version.major;
        let start = Version { major, ..Version::default() };
        lowest(constraint, &start).filter(|lowest| lowest.major == major)
    }

    fn is_allowed_by(self, constraint: &Constraint) -> bool {
        self.lowest_in(constraint).is_some()
    }

    /// Returns how well it fits a constraint that allows it and no other major version.
    fn fit(self, constraint: &Constraint) -> Fit {
        let newest = &self.newest.version;
        let is_finished = LAST_RELEASES.contains(&(self.newest.address(), &newest.to_string()));
        let next_major = Version { major: newest.major + 1, ..Version::default() };
        if lowest(constraint, &if is_finished { next_major } else { next(newest) }).is_some() {
            Fit::Uncertain
        } else if constraint.allows(newest) {
            Fit::Exact
        } else if self.lowest_in(constraint).is_some_and(|lowest| lowest >= self.early.version) {
            Fit::Between
        } else {
            Fit::Earlier
        }
    }
}

/// Returns the provider whose schemas are used for one.
pub(crate) fn original(address: &str) -> &str {
    VARIANTS
        .iter()
        .find(|(variant, _)| *variant == address)
        .map_or(address, |(_, original)| original)
}

/// Returns the major versions of a provider, starting with the oldest.
pub(super) fn majors(address: &str) -> Vec<Major> {
    let address = original(address);
    let start = RELEASES.partition_point(|release| release.address() < address);
    let end = RELEASES.partition_point(|release| release.address() <= address);
    let majors = RELEASES[start..end].chunk_by(|a, b| a.version.major == b.version.major);
    majors.map(|all| Major { early: &all[0], newest: &all[all.len() - 1] }).collect()
}

fn next(version: &Version) -> Version {
    Version { patch: version.patch.saturating_add(1), prerelease: String::new(), ..*version }
}

/// Returns the first version from `start` on that a constraint allows.
fn lowest(constraint: &Constraint, start: &Version) -> Option<Version> {
    let bounds = constraint
        .clauses
        .iter()
        .flat_map(|clause| [clause.version.clone(), next(&clause.version)]);
    bounds.chain([start.clone()]).filter(|bound| bound >= start && constraint.allows(bound)).min()
}

/// Returns a constraint that selects the newest built-in schema, if `used` only allows newer major versions.
pub(crate) fn stand_in(address: &str, used: &Constraint) -> Option<Constraint> {
    let majors = majors(address);
    let newest = &majors.last()?.newest.version;

    let next_major = Version { major: newest.major + 1, ..Version::default() };
    let is_newer = lowest(used, &Version::default()).is_some_and(|lowest| lowest >= next_major);
    if is_newer { Constraint::parse(&format!(">= {newest}")).ok() } else { None }
}

/// Returns the schema for a provider that is used with each of these constraints.
pub(super) fn choose(address: &str, constraints: &[Constraint]) -> Result<Arc<Provider>, NoSchema> {
    let majors = majors(address);
    if majors.is_empty() {
        return Err(NoSchema::Provider);
    }
    let is_used = |major: &Major| {
        constraints.iter().any(|constraint| {
            let allowed = majors.iter().rev().filter(|other| other.is_allowed_by(constraint));
            allowed.take(LIKELY_MAJORS).any(|other| other.newest.version == major.newest.version)
        })
    };

    let Some(first_used) = majors.iter().position(is_used) else {
        let known = majors.iter().map(|major| major.newest.version.to_string());
        return Err(NoSchema::Version(known.collect()));
    };
    let used: Vec<Major> = majors.iter().copied().filter(is_used).collect();
    let is_of_variant = original(address) != address;
    let fit = match used[..] {
        _ if is_of_variant => Fit::Uncertain,
        [only] if constraints.iter().all(|constraint| only.is_allowed_by(constraint)) => {
            constraints.iter().map(|constraint| only.fit(constraint)).fold(Fit::Exact, Fit::max)
        }
        _ => Fit::Uncertain,
    };
    let early = fit.is_older().then_some(used[0].early);
    let releases = early.into_iter().chain(used.iter().map(|major| major.newest));
    let mut versions: Vec<String> =
        releases.clone().map(|release| release.version.to_string()).collect();
    versions.dedup();
    let label = format!("{} {}", original(address), versions.join(" and "));
    let mut chosen = CHOSEN.lock().unwrap_or_else(PoisonError::into_inner);
    Ok(Arc::clone(chosen.entry((label, fit, is_of_variant)).or_insert_with_key(|(label, ..)| {
        let previous = majors[..first_used].last().map(|major| major.newest.clone());
        let next = majors.get(first_used + used.len()).map(|major| major.newest.clone());
        Arc::new(Provider {
            is_of_variant,
            previous,
            next,
            ..Provider::new(releases.cloned().collect(), fit, label.clone())
        })
    })))
}
