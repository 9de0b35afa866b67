//! The baseline: a file with known diagnostics, which are not reported.
//!
//! Users commit this file, so every release has to read version 1 and compute the same keys for it.

mod key;

pub(crate) use key::Key;

use crate::lints::{missing_required_version, renamed, slash_comment, unpinned_provider};
use crate::source::text::strip_bom;
use foldhash::HashMap;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Name of the file, which is in the root of a repository.
pub(crate) const FILE_NAME: &str = "rf-baseline.jsonl";

const VERSION: u64 = 1;

/// The known diagnostics of a repository.
#[derive(Default)]
pub(crate) struct Baseline {
    /// The keys of each file, by its relative path with `/` as the separator.
    pub(crate) files: BTreeMap<String, Vec<Key>>,
}

/// The first line of the file.
#[derive(Deserialize)]
struct Header {
    version: u64,
}

/// One diagnostic. Lines do not depend on each other, so that changes can be merged.
#[derive(Serialize, Deserialize)]
struct Line<P, K> {
    path: P,
    #[serde(flatten)]
    key: K,
}

impl Baseline {
    /// Parses a file. Its entries can be in any order, and have unknown fields and lints.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let lines = strip_bom(text).lines().zip(1_usize..);
        let mut lines = lines.filter(|(line, _)| !line.trim().is_empty());

        let (line, number) = lines.next().unwrap_or(("", 1));
        let Header { version } =
            serde_json::from_str(line).map_err(|_| invalid_line(line, number, "a `version`"))?;
        if version != VERSION {
            return Err(format!("expected version {VERSION}, found {version}; update `rf`"));
        }

        let mut baseline = Self::default();
        for (line, number) in lines {
            let Line::<String, Key> { path, mut key } =
                serde_json::from_str(line).map_err(|_| invalid_line(line, number, "an entry"))?;
            key.lint = String::from(renamed::current(&key.lint));
            baseline.files.entry(path).or_default().push(key);
        }
        Ok(baseline)
    }

    /// Returns the sorted text of the file.
    pub(crate) fn into_text(self) -> String {
        let mut text = format!("{{\"version\":{VERSION}}}\n");
        for (path, mut keys) in self.files {
            keys.sort_unstable();
            for key in keys {
                text += &serde_json::to_string(&Line { path: &path, key }).unwrap_or_default();
                text.push('\n');
            }
        }
        text
    }
}

/// Returns the message for a `line` that is not the `expected` JSON.
fn invalid_line(line: &str, number: usize, expected: &str) -> String {
    let is_conflict_marker = line.starts_with(['<', '=', '>', '|']);
    if is_conflict_marker {
        format!("merge conflict in line {number}; keep the entries of both sides")
    } else {
        format!("expected {expected} in line {number}; restore or delete the file")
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
    .any(|known| known.name == lint)
}

/// A rule for when two keys belong to the same diagnostic.
#[derive(Clone, Copy)]
enum Comparison {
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

/// The fields of a [`Key`] that a [`Comparison`] uses. The ignored ones are empty.
#[derive(PartialEq, Eq, Hash)]
struct ComparedFields<'k> {
    lint: &'k str,
    item: &'k str,
    source: &'k str,
    message: &'k str,
    fails_in: Option<&'k BTreeSet<String>>,
}

impl Comparison {
    /// All comparisons in the order in which they are tried, so that closer matches are preferred.
    const ALL: [Self; 5] = [
        Self::Exact,
        Self::IgnoreFailures,
        Self::IgnoreMessage,
        Self::IgnoreSource,
        Self::IgnoreSourceAndMove,
    ];

    fn fields(self, key: &Key) -> ComparedFields<'_> {
        let Key { lint, item, source, message, fails_in } = key;
        let all = ComparedFields { lint, item, source, message, fails_in: None };

        match self {
            Self::Exact => ComparedFields { fails_in: fails_in.as_ref(), ..all },
            Self::IgnoreFailures => all,
            Self::IgnoreMessage => ComparedFields { message: "", ..all },
            Self::IgnoreSourceAndMove if can_move(lint) => {
                ComparedFields { item: "", source: "", ..all }
            }
            Self::IgnoreSource | Self::IgnoreSourceAndMove => ComparedFields { source: "", ..all },
        }
    }
}

/// What a baseline says about a diagnostic.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Novelty {
    /// An entry hides it.
    Known,
    /// It has an entry, but now also fails in these environments or calls.
    NewIn(Vec<String>),
    New,
}

/// The result of [`pair`].
pub(crate) struct Pairing<'k> {
    /// The result for each found key.
    pub(crate) novelties: Vec<Novelty>,
    /// The known keys that were not paired.
    pub(crate) unmatched: Vec<&'k Key>,
}

/// Pairs each of the `known` keys of a file with at most one of the `found` ones. A diagnostic that also fails in a
/// new environment is paired, but is not hidden.
pub(crate) fn pair<'k>(
    known: impl IntoIterator<Item = &'k Key>,
    found: &[Option<Key>],
) -> Pairing<'k> {
    let mut is_paired = vec![false; found.len()];
    let mut novelties = vec![Novelty::New; found.len()];
    let mut unmatched: Vec<&Key> = known.into_iter().collect();

    for comparison in Comparison::ALL {
        // The indices are pushed in reverse, so that `pop` returns the first.
        let mut candidates: HashMap<_, Vec<(usize, &Key)>> = HashMap::default();
        for (index, key) in found.iter().enumerate().rev() {
            if let Some(key) = key
                && !is_paired[index]
            {
                candidates.entry(comparison.fields(key)).or_default().push((index, key));
            }
        }

        unmatched.retain(|&entry| {
            let partner = candidates.get_mut(&comparison.fields(entry)).and_then(Vec::pop);
            if let Some((index, key)) = partner {
                is_paired[index] = true;
                novelties[index] = entry.compare_failures(key);
            }
            partner.is_none()
        });
    }
    Pairing { novelties, unmatched }
}
