//! The built-in schemas, and the choice among their versions. `.ci/providers` generates the data.
//!
//! Providers also make incompatible changes within a major version. The data therefore contains an
//! early release of each major besides the newest, and older versions get the union of the two.

use super::store::Release;
use super::{Fit, NoSchema, Provider};
use crate::version::{Constraint, Version};
use foldhash::HashMap;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

static DATA: &[u8] = include_bytes!("builtin.bin");

/// All releases, sorted by address and version.
pub(super) static RELEASES: LazyLock<Vec<Release>> = LazyLock::new(|| {
    let mut all = Release::all(Cow::Borrowed(DATA));
    all.sort_by(|a, b| (a.address(), &a.version).cmp(&(b.address(), &b.version)));
    all
});

/// The providers that were chosen so far, by their labels.
type Chosen = HashMap<(String, Fit), Arc<Provider>>;
static CHOSEN: LazyLock<Mutex<Chosen>> = LazyLock::new(Mutex::default);

/// Returns the first and the last release of each major version of a provider.
pub(super) fn majors(address: &str) -> Vec<[&'static Release; 2]> {
    let start = RELEASES.partition_point(|release| release.address() < address);
    let end = RELEASES.partition_point(|release| release.address() <= address);
    let majors = RELEASES[start..end].chunk_by(|a, b| a.version.major == b.version.major);
    majors.map(|all| [&all[0], &all[all.len() - 1]]).collect()
}

fn next(version: &Version) -> Version {
    Version { patch: version.patch.saturating_add(1), prerelease: String::new(), ..*version }
}

/// Returns the first version from `start` on that a constraint allows.
fn lowest(constraint: &Constraint, start: &Version) -> Option<Version> {
    let bounds = constraint.clauses.iter().flat_map(|it| [it.version.clone(), next(&it.version)]);
    bounds.chain([start.clone()]).filter(|it| it >= start && constraint.allows(it)).min()
}

/// Returns the schema for a provider that is used with each of these constraints.
pub(super) fn choose(address: &str, uses: &[Constraint]) -> Result<Arc<Provider>, NoSchema> {
    let majors = majors(address);
    if majors.is_empty() {
        return Err(NoSchema::Provider);
    }
    let (mut allowed, mut fit) = (BTreeSet::new(), Fit::Exact);
    for constraint in uses {
        let mut own = Fit::Uncertain;
        for (at, [_, Release { version, .. }]) in majors.iter().enumerate() {
            let start = Version { major: version.major, ..Version::default() };
            if lowest(constraint, &start).is_some_and(|it| it.major == version.major) {
                allowed.insert(at);
                if lowest(constraint, &next(version)).is_none() {
                    own = if constraint.allows(version) { Fit::Exact } else { Fit::Older };
                }
            }
        }
        fit = fit.max(if allowed.len() > 1 { Fit::Uncertain } else { own });
    }
    let known = || NoSchema::Version(majors.iter().map(|[_, it]| it.version.to_string()).collect());
    let first = *allowed.first().ok_or_else(known)?;
    let early = (fit == Fit::Older).then_some(majors[first][0]);
    let releases = early.into_iter().chain(allowed.iter().map(|at| majors[*at][1]));
    let mut versions: Vec<String> = releases.clone().map(|it| it.version.to_string()).collect();
    versions.dedup();
    let label = format!("{address} {}", versions.join(" and "));
    let mut chosen = CHOSEN.lock().unwrap_or_else(PoisonError::into_inner);
    Ok(Arc::clone(chosen.entry((label, fit)).or_insert_with_key(|(label, _)| {
        let releases = releases.cloned().collect();
        let previous = first.checked_sub(1).map(|at| majors[at][1].clone());
        Arc::new(Provider { previous, ..Provider::new(releases, fit, label.clone()) })
    })))
}
