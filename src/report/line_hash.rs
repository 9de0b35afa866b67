//! `primaryLocationLineHash`, by which GitHub recognizes an alert in later runs. Its upload action
//! computes the same values, and warns if they differ.

use foldhash::HashMap;

/// Number of UTF-16 code units from the start of a line that are hashed, without spaces and tabs.
const WINDOW: usize = 100;

/// The hash of each line, and the number of lines up to it with that hash.
pub(super) struct LineHashes(Vec<(u64, u32)>);

impl LineHashes {
    pub(super) fn new(text: &str) -> Self {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let units = text.encode_utf16().filter(|unit| !matches!(unit, 0x09 | 0x20));
        let units: Vec<u16> = units.chain([u16::MAX]).chain([0; WINDOW]).collect();
        let starts = (0..units.len()).filter(|at| *at == 0 || units[at - 1] == 0x0a);

        let mut counts: HashMap<u64, u32> = HashMap::default();
        let add = |hash: u64, unit: &u16| hash.wrapping_mul(37).wrapping_add(u64::from(*unit));
        let hashes = starts.map(|start| {
            let hash = units[start..start + WINDOW].iter().fold(0, add);
            (hash, *counts.entry(hash).and_modify(|count| *count += 1).or_insert(1))
        });
        Self(hashes.collect())
    }

    /// Returns the value for a line, which counts from 1.
    pub(super) fn get(&self, line: u32) -> Option<String> {
        let (hash, count) = self.0.get(line.checked_sub(1)? as usize)?;
        Some(format!("{hash:x}:{count}"))
    }
}
