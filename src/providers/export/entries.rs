//! The texts and records that stored facts consist of.

use super::{InvalidExport, LEAVES, WORD};
use foldhash::HashMap;

/// The entries so far. Each method adds an entry unless an equal entry exists, and returns its offset.
pub(super) struct EntryBuffer {
    bytes: Vec<u8>,
    offsets_by_content: HashMap<Vec<u8>, usize>,
}

impl EntryBuffer {
    pub(super) fn new() -> Self {
        // Offset 0 is an empty entry, and no other entry has the offset of a leaf.
        Self { bytes: vec![0; LEAVES.len()], offsets_by_content: HashMap::default() }
    }

    pub(super) fn add_text(&mut self, text: &str) -> usize {
        if text.is_empty() { 0 } else { self.add(text.as_bytes()) }
    }

    /// Adds a record, without the zeros at its end.
    pub(super) fn add_record(&mut self, numbers: &[usize]) -> usize {
        let length = numbers.iter().rposition(|number| *number != 0).map_or(0, |last| last + 1);

        let mut content = Vec::with_capacity(length * WORD);
        for &number in &numbers[..length] {
            push_number(&mut content, number);
        }
        self.add(&content)
    }

    fn add(&mut self, content: &[u8]) -> usize {
        if let Some(&offset) = self.offsets_by_content.get(content) {
            return offset;
        }

        let offset = self.bytes.len();
        push_number(&mut self.bytes, content.len());
        self.bytes.extend(content);
        self.offsets_by_content.insert(content.to_vec(), offset);
        offset
    }

    /// Returns the data, which ends with the offset of the list of providers.
    pub(super) fn finish(mut self, list_offset: usize) -> Result<Vec<u8>, InvalidExport> {
        push_number(&mut self.bytes, list_offset);

        // Each offset has to fit in a number.
        if self.bytes.len() >= 1 << (8 * WORD) {
            return Err(InvalidExport::TooLarge);
        }
        Ok(self.bytes)
    }
}

fn push_number(bytes: &mut Vec<u8>, number: usize) {
    bytes.extend(&number.to_le_bytes()[..WORD]);
}
