//! Lines of the other files that the diagnostics of a file refer to.

use super::FileReport;
use crate::diagnostic::RelatedFile;
use crate::diagnostic::full::FullDiagnostic;
use crate::source::text::LineIndex;
use foldhash::HashMap;
use std::sync::Arc;

/// One index for each of these files, however many diagnostics refer to it.
pub(super) struct RelatedLines<'a>(HashMap<*const RelatedFile, LineIndex<'a>>);

impl<'a> RelatedLines<'a> {
    pub(super) fn new(report: &'a FileReport<'_>) -> Self {
        let mut indexes = HashMap::default();
        let all = || report.full_diagnostics().iter().map(|(_, found)| found);
        let related =
            all().flat_map(|found| &found.related).filter_map(|related| related.file.as_ref());
        let edited = all().flat_map(FullDiagnostic::other_edits).map(|other| &other.file);
        for file in related.chain(edited) {
            indexes.entry(Arc::as_ptr(file)).or_insert_with(|| LineIndex::new(&file.text));
        }
        Self(indexes)
    }

    pub(super) fn of(&self, file: &RelatedFile) -> &LineIndex<'a> {
        &self.0[&std::ptr::from_ref(file)]
    }
}
