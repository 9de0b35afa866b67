//! The baseline: a file with known diagnostics, which are not reported.
//!
//! ```json
//! {"version":1}
//! {"path":"main.tf","item":"variable.zone","lint":"…","source":"…","message":"…","subjects":["…"]}
//! ```
//!
//! Users commit this file, so every release has to read version 1 and compute the same keys for it.

mod instances;
mod key;
mod pairing;
mod place;
mod renames;
mod skipped_files;

pub(crate) use instances::instances_with;
pub(crate) use key::{BaselineKey, subjects_with};
pub(crate) use pairing::{BaselineStatus, EntryPairing, pair_entries};
pub(crate) use renames::RenamedFile;
pub(crate) use skipped_files::is_recorded_as_skipped;

use crate::source::text::strip_bom;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const VERSION: u64 = 1;

/// The known diagnostics of a repository.
#[derive(Default)]
pub(crate) struct Baseline {
    /// The keys of each file, by its relative path with `/` as the separator.
    pub(crate) files: BTreeMap<String, Vec<BaselineKey>>,
}

/// The first line of the file.
#[derive(Deserialize)]
struct VersionLine {
    version: u64,
}

/// The line of one diagnostic. Lines do not depend on each other, so that changes can be merged.
///
/// The type parameter lets writing borrow the path.
#[derive(Serialize, Deserialize)]
struct EntryLine<P> {
    path: P,
    #[serde(flatten)]
    key: BaselineKey,
}

impl Baseline {
    /// Parses a file. Its entries can be in any order, and have unknown fields and lints.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let mut lines =
            strip_bom(text).lines().zip(1_usize..).filter(|(line, _)| !line.trim().is_empty());

        let (line, number) = lines.next().unwrap_or(("", 1));
        let VersionLine { version } = serde_json::from_str(line).map_err(|_| {
            invalid_line(line, number, "has no `version`; restore or delete the file")
        })?;
        if version != VERSION {
            return Err(format!("expected version {VERSION}, found {version}; update `rf`"));
        }

        let mut baseline = Self::default();
        for (line, number) in lines {
            let EntryLine::<String> { path, mut key } =
                serde_json::from_str(line).map_err(|_| {
                    invalid_line(
                        line,
                        number,
                        "is not an entry; remove that line, or restore the file",
                    )
                })?;
            key.migrate();
            baseline.files.entry(path).or_default().push(key);
        }
        Ok(baseline)
    }

    /// Returns the entries of the file with the relative path `name`.
    pub(crate) fn entries(&self, name: &str) -> &[BaselineKey] {
        self.files.get(name).map_or_default(Vec::as_slice)
    }

    /// Returns the sorted text of the file.
    pub(crate) fn into_text(self) -> String {
        let mut text = format!("{{\"version\":{VERSION}}}\n");
        for (path, mut keys) in self.files {
            keys.sort_unstable();
            for key in keys {
                text += &serde_json::to_string(&EntryLine { path: &path, key }).unwrap_or_default();
                text.push('\n');
            }
        }
        text
    }
}

/// Returns the message for an invalid `line`: the `complaint`, unless the line is left from a merge.
fn invalid_line(line: &str, number: usize, complaint: &str) -> String {
    let is_conflict_marker = line.starts_with(['<', '=', '>', '|']);
    if is_conflict_marker {
        format!("merge conflict in line {number}; keep the entries of both sides")
    } else {
        format!("line {number} {complaint}")
    }
}
