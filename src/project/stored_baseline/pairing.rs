//! Pairs the entries that a baseline has for a file with the current diagnostics of that file.

use super::BaselineKey;
use crate::lints::{missing_required_version, slash_comment, unpinned_provider};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;

/// The result of [`pair_entries`].
pub(crate) struct EntryPairing<'k> {
    /// The status of each diagnostic, in the order of their keys.
    pub(crate) statuses: Vec<BaselineStatus>,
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
    /// It has no entry.
    New,
}

/// Pairs each of the `entries` of a file with at most one of the `keys` of its diagnostics. A diagnostic that also
/// fails in a new environment, or also has a new subject, is paired but not hidden.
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
    for (key, mut entries) in keys.iter().zip(entries_by_key) {
        let (Some(key), Some(&first)) = (key, entries.first()) else {
            statuses.push(BaselineStatus::New);
            continue;
        };

        if key.fails_in.is_some() || key.other_subjects().len() > 1 {
            entries.extend(unmatched.extract_if(.., |entry| is_further_line(entry, first, key)));
        }
        statuses.push(match (compare_failures(&entries, key), new_subjects(&entries, key)) {
            (BaselineStatus::Known, new) if !new.is_empty() => BaselineStatus::NewAbout(new),
            (status, _) => status,
        });
    }
    EntryPairing { statuses, unmatched }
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

/// Checks whether an entry records other runs or subjects for the same diagnostic as the `first` entry of a `key`. A
/// merge leaves two such lines if both branches have changed them.
fn is_further_line(entry: &BaselineKey, first: &BaselineKey, key: &BaselineKey) -> bool {
    if entry.fails_in == first.fails_in && entry.subjects == first.subjects {
        return false;
    }

    let applies = |coverage: SubjectCoverage| {
        let rules = [PairingRule::IgnoreMessage, PairingRule::IgnoreSource];
        rules.iter().any(|rule| rule.fields(entry, coverage) == rule.fields(key, coverage))
            && coverage.holds(entry, key)
    };
    SubjectCoverage::ALL.into_iter().any(applies)
}

/// Returns the hashes of the subjects of a diagnostic that none of its `entries` has recorded.
fn new_subjects(entries: &[&BaselineKey], current: &BaselineKey) -> Vec<String> {
    if entries.iter().any(|entry| entry.subjects.is_none()) {
        return Vec::new();
    }

    let recorded: HashSet<&String> =
        entries.iter().flat_map(|entry| entry.other_subjects()).collect();
    current.other_subjects().iter().filter(|hash| !recorded.contains(hash)).cloned().collect()
}

/// Compares the runs in which a diagnostic fails now with the runs that its `entries` have recorded.
fn compare_failures(entries: &[&BaselineKey], current: &BaselineKey) -> BaselineStatus {
    let recorded: Option<Vec<_>> = entries.iter().map(|entry| entry.fails_in.as_ref()).collect();
    let Some(recorded_runs) = recorded else { return BaselineStatus::Known };
    let Some(current_runs) = &current.fails_in else { return BaselineStatus::New };

    let is_new = |run: &&String| recorded_runs.iter().all(|runs| !runs.contains(*run));
    let new_runs: Vec<String> = current_runs.iter().filter(is_new).cloned().collect();
    if new_runs.is_empty() { BaselineStatus::Known } else { BaselineStatus::NewIn(new_runs) }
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
        let is_recorded = |subject| entry.other_subjects().contains(subject);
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
    /// The same mistake can show in other environments than before.
    IgnoreFailures,
    /// Releases change messages.
    IgnoreMessage,
    /// The formatter changes sources.
    IgnoreSource,
    /// Also ignores the item and the place, if the diagnostics of the lint [can move](can_move).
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
    fails_in: Option<&'k BTreeSet<String>>,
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

    fn fields(self, key: &BaselineKey, coverage: SubjectCoverage) -> ComparedFields<'_> {
        let BaselineKey { lint, item, source, message, fails_in, .. } = key;
        let place = key.place().filter(|_| coverage != SubjectCoverage::Unrecorded);
        let fields = ComparedFields { lint, item, source, message, place, fails_in: None };

        match self {
            Self::Exact => ComparedFields { fails_in: fails_in.as_ref(), ..fields },
            Self::IgnoreFailures => fields,
            Self::IgnoreMessage => ComparedFields { message: "", ..fields },
            Self::IgnoreSourceAndMove if can_move(lint) => {
                ComparedFields { item: "", source: "", place: None, ..fields }
            }
            Self::IgnoreSource | Self::IgnoreSourceAndMove => {
                ComparedFields { source: "", ..fields }
            }
        }
    }
}

/// Checks whether the same diagnostic of `lint` can appear in another item: it is about a comment,
/// or is only reported at the first of several blocks.
fn can_move(lint: &str) -> bool {
    [
        &missing_required_version::DECLARATION,
        &slash_comment::DECLARATION,
        &unpinned_provider::DECLARATION,
    ]
    .iter()
    .any(|declaration| declaration.name == lint)
}
