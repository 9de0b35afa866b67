//! `primaryLocationLineHash`, by which GitHub recognizes an alert in later runs. Its upload action
//! computes the same values, and warns if they differ.

use foldhash::HashMap;

/// Number of UTF-16 code units from the start of a line that are hashed, without spaces and tabs.
const WINDOW: usize = 100;

/// The hashes of the lines of a text.
pub(super) struct LineHashes(Vec<LineHash>);

struct LineHash {
    hash: u64,
    /// The number of lines with this hash, up to and including this line.
    occurrence: u32,
}

impl LineHashes {
    pub(super) fn new(text: &str) -> Self {
        let units = code_units(text);
        let line_starts =
            (0..units.len()).filter(|&index| index == 0 || units[index - 1] == u16::from(b'\n'));

        let mut occurrences: HashMap<u64, u32> = HashMap::default();
        let mut hashes = Vec::new();
        for start in line_starts {
            let hash = polynomial_hash(&units[start..start + WINDOW]);
            let occurrence = occurrences.entry(hash).or_default();
            *occurrence += 1;
            hashes.push(LineHash { hash, occurrence: *occurrence });
        }
        Self(hashes)
    }

    /// Returns the value for a line, which counts from 1.
    pub(super) fn get(&self, line: u32) -> Option<String> {
        let LineHash { hash, occurrence } = self.0.get(line.checked_sub(1)? as usize)?;
        Some(format!("{hash:x}:{occurrence}"))
    }
}

/// Returns `text` in UTF-16, with `\n` for all line breaks and without spaces and tabs. A marker for the end of the
/// text follows, and then zeros that fill the windows of the last lines.
fn code_units(text: &str) -> Vec<u16> {
    text.replace("\r\n", "\n")
        .replace('\r', "\n")
        .encode_utf16()
        .filter(|&unit| unit != u16::from(b' ') && unit != u16::from(b'\t'))
        .chain([u16::MAX])
        .chain([0; WINDOW])
        .collect()
}

fn polynomial_hash(units: &[u16]) -> u64 {
    units.iter().fold(0, |hash: u64, &unit| hash.wrapping_mul(37).wrapping_add(u64::from(unit)))
}
