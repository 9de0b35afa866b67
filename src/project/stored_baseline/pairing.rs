//! Pairs the entries that a baseline has for a file with the current diagnostics of that file.

use super::BaselineKey;
use crate::lints::{missing_required_version, slash_comment, unpinned_provider};
use foldhash::HashMap;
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
    /// It has no entry.
    New,
}

/// Pairs each of the `entries` of a file with at most one of the `keys` of its diagnostics. A diagnostic that also
/// fails in a new environment is paired, but is not hidden.
pub(crate) fn pair_entries<'k>(
    entries: impl IntoIterator<Item = &'k BaselineKey>,
    keys: &[Option<BaselineKey>],
) -> EntryPairing<'k> {
    let mut entries_by_key: Vec<Vec<&BaselineKey>> = vec![Vec::new(); keys.len()];
    let mut unmatched: Vec<&BaselineKey> = entries.into_iter().collect();

    for rule in PairingRule::ALL {
        // The indexes are pushed in reverse, so that `pop` returns the first.
        let mut candidates: HashMap<_, Vec<usize>> = HashMap::default();
        for (index, key) in keys.iter().enumerate().rev() {
            if let Some(key) = key
                && entries_by_key[index].is_empty()
            {
                candidates.entry(rule.fields(key)).or_default().push(index);
            }
        }

        unmatched.retain(|&entry| {
            let partner = candidates.get_mut(&rule.fields(entry)).and_then(Vec::pop);
            let Some(index) = partner else { return true };

            entries_by_key[index].push(entry);
            false
        });
    }

    let mut statuses = Vec::with_capacity(keys.len());
    for (key, mut entries) in keys.iter().zip(entries_by_key) {
        let (Some(key), Some(&first)) = (key, entries.first()) else {
            statuses.push(BaselineStatus::New);
            continue;
        };

        if key.fails_in.is_some() {
            entries.extend(unmatched.extract_if(.., |entry| is_further_line(entry, first)));
        }
        statuses.push(compare_failures(&entries, key));
    }
    EntryPairing { statuses, unmatched }
}

/// Checks whether an entry records other runs for the same diagnostic as the `first` entry. A merge leaves two such
/// lines if both branches have changed the runs.
fn is_further_line(entry: &BaselineKey, first: &BaselineKey) -> bool {
    let rules = [PairingRule::IgnoreMessage, PairingRule::IgnoreSource];
    rules.iter().any(|rule| rule.fields(entry) == rule.fields(first))
        && entry.fails_in != first.fails_in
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
    /// Also ignores the item, if the diagnostics of the lint [can move](can_move).
    IgnoreSourceAndMove,
}

/// The fields of a [`BaselineKey`] that a [`PairingRule`] compares. The ignored fields are empty.
#[derive(PartialEq, Eq, Hash)]
struct ComparedFields<'k> {
    lint: &'k str,
    item: &'k str,
    source: &'k str,
    message: &'k str,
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

    fn fields(self, key: &BaselineKey) -> ComparedFields<'_> {
        let BaselineKey { lint, item, source, message, fails_in } = key;
        let fields = ComparedFields { lint, item, source, message, fails_in: None };

        match self {
            Self::Exact => ComparedFields { fails_in: fails_in.as_ref(), ..fields },
            Self::IgnoreFailures => fields,
            Self::IgnoreMessage => ComparedFields { message: "", ..fields },
            Self::IgnoreSourceAndMove if can_move(lint) => {
                ComparedFields { item: "", source: "", ..fields }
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
