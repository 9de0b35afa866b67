//! The baseline: a file with known diagnostics, which are not reported.
//!
//! Users commit this file, so every release has to read version 1 and compute the same keys for it.

mod key;

pub(crate) use key::Key;

use crate::lints::{missing_required_version, renamed, slash_comment, unpinned_provider};
use crate::source::text::strip_bom;
use foldhash::HashMap;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Name of the file, which is in the root of a repository.
pub(crate) const FILE_NAME: &str = "rf-baseline.jsonl";

const VERSION: u64 = 1;

/// The keys of known diagnostics, by relative paths with `/`.
#[derive(Default)]
pub(crate) struct Baseline(pub(crate) BTreeMap<String, Vec<Key>>);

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
        let invalid = |(line, number): (&str, usize), expected: &str| {
            if line.starts_with(['<', '=', '>', '|']) {
                format!("merge conflict in line {number}; keep the entries of both sides")
            } else {
                format!("expected {expected} in line {number}; restore or delete the file")
            }
        };
        let first = lines.next().unwrap_or(("", 1));
        let Header { version } =
            serde_json::from_str(first.0).map_err(|_| invalid(first, "a `version`"))?;
        if version != VERSION {
            return Err(format!("expected version {VERSION}, found {version}; update `rf`"));
        }
        let mut baseline = Self::default();
        for line in lines {
            let Line::<String, Key> { path, mut key } =
                serde_json::from_str(line.0).map_err(|_| invalid(line, "an entry"))?;
            key.lint = String::from(renamed::current(&key.lint));
            baseline.0.entry(path).or_default().push(key);
        }
        Ok(baseline)
    }

    /// Returns the sorted text of the file.
    pub(crate) fn into_text(self) -> String {
        let mut text = format!("{{\"version\":{VERSION}}}\n");
        for (path, mut keys) in self.0 {
            keys.sort_unstable();
            for key in keys {
                text += &serde_json::to_string(&Line { path: &path, key }).unwrap_or_default();
                text.push('\n');
            }
        }
        text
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

/// Pairs the `known` keys of a file with the `found` ones. Returns for each found key whether it is
/// known, and the known keys that remain.
///
/// One of the hashes can differ, since the formatter changes sources and releases change messages.
pub(crate) fn pair<'k>(
    known: impl IntoIterator<Item = &'k Key>,
    found: &[Option<Key>],
) -> (Vec<bool>, Vec<&'k Key>) {
    let mut is_known = vec![false; found.len()];
    let mut remaining: Vec<&Key> = known.into_iter().collect();
    let passes: [fn(&Key) -> [&str; 4]; 4] = [
        |key| [&key.lint, &key.item, &key.source, &key.message],
        |key| [&key.lint, &key.item, &key.source, ""],
        |key| [&key.lint, &key.item, "", &key.message],
        |key| [&key.lint, if can_move(&key.lint) { "" } else { &key.item }, "", &key.message],
    ];
    for fields in passes {
        let mut unpaired: HashMap<_, Vec<usize>> = HashMap::default();
        for (at, key) in found.iter().enumerate().rev().filter(|(at, _)| !is_known[*at]) {
            if let Some(key) = key {
                unpaired.entry(fields(key)).or_default().push(at);
            }
        }
        remaining.retain(|&key| {
            let Some(at) = unpaired.get_mut(&fields(key)).and_then(Vec::pop) else { return true };
            is_known[at] = true;
            false
        });
    }
    (is_known, remaining)
}
