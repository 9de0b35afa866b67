//! Pairs the entries that a baseline has for a file with the current diagnostics of that file.

use super::BaselineKey;
use super::instances::RecordedInstances;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;

/// The result of [`pair_entries`].
pub(crate) struct EntryPairing<'k> {
    /// The status of each diagnostic, in the order of their keys.
    pub(crate) statuses: Vec<BaselineStatus>,
    /// The entries of each diagnostic, in the same order. A merge can leave several.
    pub(crate) entries: Vec<Vec<&'k BaselineKey>>,
    /// The entries without a diagnostic.
    pub(crate) unmatched: Vec<&'k BaselineKey>,
}

/// What a baseline says about a diagnostic.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum BaselineStatus {
    /// An entry hides it.
    Known,
    /// It has an entry, but now also fails in these environments or calls.
    NewIn(Vec<String>),
    /// It has an entry, but now also has the subjects with these hashes.
    NewAbout(Vec<String>),
    /// It has an entry, but the instances with these stored names now have more failures.
    NewFor(BTreeSet<String>),
    /// It has no entry.
    New,
}

/// Pairs each of the `entries` of a file with at most one of the `keys` of its diagnostics. A diagnostic that
/// has a new environment, subject, or instance is paired but not hidden.
pub(crate) fn pair_entries<'k>(
    entries: impl IntoIterator<Item = &'k BaselineKey>,
    keys: &[Option<BaselineKey>],
) -> EntryPairing<'k> {
    let mut entries_by_key: Vec<Vec<&BaselineKey>> = vec![Vec::new(); keys.len()];
    let mut unmatched: Vec<&BaselineKey> = entries.into_iter().collect();

    for coverage in SubjectCoverage::ALL {
        for rule in PairingRule::ALL {
            pair_by(rule, coverage, &mut unmatched, keys, &mut entries_by_key);
        }
    }

    let mut statuses = Vec::with_capacity(keys.len());
    for (key, entries) in keys.iter().zip(&mut entries_by_key) {
        let (Some(key), Some(&first)) = (key, entries.first()) else {
            statuses.push(BaselineStatus::New);
            continue;
        };

        if key.fails_in.is_some() || key.instances.is_some() || key.other_subjects().len() > 1 {
            entries.extend(unmatched.extract_if(.., |entry| is_further_line(entry, first, key)));
        }
        let news = compare_failures(entries, key)
            .or_else(|| compare_subjects(entries, key))
            .or_else(|| compare_instances(entries, key));
        statuses.push(news.unwrap_or(BaselineStatus::Known));
    }
    EntryPairing { statuses, entries: entries_by_key, unmatched }
}

/// Moves each of the `unmatched` entries to the first key without an entry that it matches in this way.
fn pair_by<'k>(
    rule: PairingRule,
    coverage: SubjectCoverage,
    unmatched: &mut Vec<&'k BaselineKey>,
    keys: &[Option<BaselineKey>],
    entries_by_key: &mut [Vec<&'k BaselineKey>],
) {
    if unmatched.is_empty() {
        return;
    }

    // The keys are pushed in reverse, so that the first one is cheap to remove.
    let mut candidates: HashMap<_, Vec<(usize, &BaselineKey)>> = HashMap::default();
    for (index, key) in keys.iter().enumerate().rev() {
        if let Some(key) = key
            && entries_by_key[index].is_empty()
            && rule.applies_to(key)
        {
            candidates.entry(rule.fields(key, coverage)).or_default().push((index, key));
        }
    }

    unmatched.retain(|&entry| {
        let Some(keys) = candidates.get_mut(&rule.fields(entry, coverage)) else { return true };
        let Some(position) = keys.iter().rposition(|(_, key)| coverage.holds(entry, key)) else {
            return true;
        };

        let (index, _) = keys.remove(position);
        entries_by_key[index].push(entry);
        false
    });
}

/// Checks whether an entry records other runs, subjects, or instances for the same diagnostic as the `first` entry of a
/// `key`. A merge leaves two such lines if both branches have changed them.
fn is_further_line(entry: &BaselineKey, first: &BaselineKey, key: &BaselineKey) -> bool {
    if entry.fails_in == first.fails_in
        && entry.subjects == first.subjects
        && entry.instances == first.instances
    {
        return false;
    }

    let applies = |coverage: SubjectCoverage| {
        let rules = [PairingRule::IgnoreMessage, PairingRule::IgnoreSource];
        rules.iter().any(|rule| rule.fields(entry, coverage) == rule.fields(key, coverage))
            && coverage.holds(entry, key)
    };
    SubjectCoverage::ALL.into_iter().any(applies)
}

/// Returns the status of a diagnostic if it has subjects that none of its `entries` has recorded.
fn compare_subjects(entries: &[&BaselineKey], current: &BaselineKey) -> Option<BaselineStatus> {
    if entries.iter().any(|entry| entry.subjects.is_none()) {
        return None;
    }

    let recorded: HashSet<&String> =
        entries.iter().flat_map(|entry| entry.other_subjects()).collect();
    let is_new = |hash: &&String| !recorded.contains(hash);
    let hashes: Vec<String> = current.other_subjects().iter().filter(is_new).cloned().collect();
    (!hashes.is_empty()).then_some(BaselineStatus::NewAbout(hashes))
}

/// Returns the status of a diagnostic if it fails in runs that none of its `entries` has recorded.
fn compare_failures(entries: &[&BaselineKey], current: &BaselineKey) -> Option<BaselineStatus> {
    if current.tolerance.other_runs {
        return None;
    }

    let recorded_runs: Vec<_> =
        entries.iter().map(|entry| entry.fails_in.as_ref()).collect::<Option<_>>()?;
    let Some(current_runs) = &current.fails_in else { return Some(BaselineStatus::New) };

    let covered = current.covered_runs(entries);
    let is_new = |run: &&String| {
        !covered.contains(&***run) && recorded_runs.iter().all(|runs| !runs.contains(*run))
    };
    let new_runs: Vec<String> = current_runs.iter().filter(is_new).cloned().collect();
    (!new_runs.is_empty()).then_some(BaselineStatus::NewIn(new_runs))
}

/// Returns the status of a diagnostic if it has failing instances that none of its `entries` has recorded.
fn compare_instances(entries: &[&BaselineKey], current: &BaselineKey) -> Option<BaselineStatus> {
    let recorded: Vec<_> =
        entries.iter().map(|entry| entry.instances.as_ref()).collect::<Option<_>>()?;
    let names = current.instances.as_ref()?.exceeding(&recorded, &current.covered_runs(entries));
    (!names.is_empty()).then_some(BaselineStatus::NewFor(names))
}

/// How many subjects of a diagnostic an entry has recorded.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SubjectCoverage {
    All,
    /// The entry is from before 0.2.2, and applies to any subjects.
    Unrecorded,
    /// It has the place and some of the others.
    Partial,
}

impl SubjectCoverage {
    /// All kinds in the order in which they are tried, so that closer matches are preferred.
    const ALL: [Self; 3] = [Self::All, Self::Unrecorded, Self::Partial];

    /// Checks whether an `entry` covers a `key` in this way, apart from their [`ComparedFields`].
    fn holds(self, entry: &BaselineKey, key: &BaselineKey) -> bool {
        let recorded: HashSet<&String> = entry.other_subjects().iter().collect();
        let is_recorded = |subject| recorded.contains(&subject);
        match self {
            Self::All => entry.subjects.is_some() && key.other_subjects().iter().all(is_recorded),
            Self::Unrecorded => entry.subjects.is_none(),
            Self::Partial => key.other_subjects().iter().any(is_recorded),
        }
    }
}

/// A rule for when two keys belong to the same diagnostic.
#[derive(Clone, Copy)]
enum PairingRule {
    Exact,
    /// The same mistake can show in other environments or instances than before.
    IgnoreFailures,
    /// Releases change messages.
    IgnoreMessage,
    /// The formatter changes sources.
    IgnoreSource,
    /// Also ignores the item and the place, for a diagnostic that can move to another item.
    IgnoreSourceAndMove,
}

/// The fields of a [`BaselineKey`] that a [`PairingRule`] compares. The ignored fields are empty.
#[derive(PartialEq, Eq, Hash)]
struct ComparedFields<'k> {
    lint: &'k str,
    item: &'k str,
    source: &'k str,
    message: &'k str,
    place: Option<&'k str>,
    failures: (Option<&'k BTreeSet<String>>, Option<&'k RecordedInstances>),
}

impl PairingRule {
    /// All rules in the order in which they are tried, so that closer matches are preferred.
    const ALL: [Self; 5] = [
        Self::Exact,
        Self::IgnoreFailures,
        Self::IgnoreMessage,
        Self::IgnoreSource,
        Self::IgnoreSourceAndMove,
    ];

    const fn applies_to(self, key: &BaselineKey) -> bool {
        !matches!(self, Self::IgnoreSourceAndMove) || key.tolerance.other_items
    }

    fn fields(self, key: &BaselineKey, coverage: SubjectCoverage) -> ComparedFields<'_> {
        let BaselineKey { lint, item, source, message, fails_in, instances, .. } = key;
        let place = key.place().filter(|_| coverage != SubjectCoverage::Unrecorded);
        let fields = ComparedFields { lint, item, source, message, place, failures: (None, None) };

        match self {
            Self::Exact => {
                ComparedFields { failures: (fails_in.as_ref(), instances.as_ref()), ..fields }
            }
            Self::IgnoreFailures => fields,
            Self::IgnoreMessage => ComparedFields { message: "", ..fields },
            Self::IgnoreSource => ComparedFields { source: "", ..fields },
            Self::IgnoreSourceAndMove => {
                ComparedFields { item: "", source: "", place: None, ..fields }
            }
        }
    }
}
