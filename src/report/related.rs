//! Lines of the other files that the diagnostics of a file refer to.

use super::ReportedFile;
use crate::diagnostic::RelatedFile;
use crate::source::text::LineIndex;
use foldhash::HashMap;
use std::ptr;

/// One index for each other file, however many diagnostics refer to it. A file is identified by its address.
pub(super) struct RelatedLines<'a>(HashMap<*const RelatedFile, LineIndex<'a>>);

impl<'a> RelatedLines<'a> {
    /// Indexes the files that have a related place, or an edit of a fix, in `report`.
    pub(super) fn new(report: &'a ReportedFile<'_>) -> Self {
        let mut lines = Self(HashMap::default());
        for (_, diagnostic) in report.diagnostics() {
            for file in diagnostic.related.iter().filter_map(|related| related.file.as_deref()) {
                lines.add(file);
            }
            for edits in diagnostic.other_edits() {
                lines.add(&edits.file);
            }
        }
        lines
    }

    fn add(&mut self, file: &'a RelatedFile) {
        self.0.entry(ptr::from_ref(file)).or_insert_with(|| LineIndex::new(&file.text));
    }

    /// Returns the index of a file that the report refers to.
    pub(super) fn index_of(&self, file: &RelatedFile) -> &LineIndex<'a> {
        &self.0[&ptr::from_ref(file)]
    }
}
