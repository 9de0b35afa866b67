//! Tracks the spans at which mistakes are already reported. A further mistake that overlaps one of them is
//! probably the same mistake in a different scenario, and is dropped.

use crate::id::FileId;
use crate::span::{Span, merged};
use crate::terraform::reporter::Finding;
use std::collections::BTreeMap;

/// A set of spans that do not overlap. It maps the file and the start of each span to its end.
pub(super) struct ReportedPlaces(BTreeMap<(FileId, u32), u32>);

impl ReportedPlaces {
    pub(super) fn of(findings: &[Finding]) -> Self {
        let mut by_file: BTreeMap<FileId, Vec<Span>> = BTreeMap::new();
        for finding in findings {
            by_file.entry(finding.file).or_default().push(finding.diagnostic.span);
        }

        let mut places = BTreeMap::new();
        for (file, spans) in by_file {
            places.extend(merged(spans).into_iter().map(|span| ((file, span.start), span.end)));
        }
        Self(places)
    }

    /// Adds the place of a finding, unless it overlaps another one. Returns whether it was added.
    pub(super) fn insert(&mut self, finding: &Finding) -> bool {
        let (file, Span { start, end }) = (finding.file, finding.diagnostic.span);
        let last_before = self.0.range((file, 0)..(file, end)).next_back();
        if last_before.is_some_and(|(_, other_end)| *other_end > start) {
            return false;
        }
        self.0.insert((file, start), end);
        true
    }
}
