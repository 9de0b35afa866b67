//! Tracks the spans at which mistakes are already reported. A further mistake that overlaps one of them is
//! probably the same mistake in a different scenario, and is dropped.

use crate::id::FileId;
use crate::languages::terraform::typing::reporter::{FindingSite, ValueFinding};
use crate::span::{Span, merged};
use std::collections::BTreeMap;

/// The spans of the diagnostics of a module. They do not overlap.
pub(super) struct ReportedPlaces {
    /// The spans, by their files and their start offsets.
    by_start: BTreeMap<(FileId, u32), ReportedPlace>,
}

pub(super) struct ReportedPlace {
    end: u32,
    /// The site of the diagnostic, unless the mistake shows without a scenario.
    pub(crate) site: Option<FindingSite>,
}

impl ReportedPlaces {
    /// Returns the places of the mistakes that show without a scenario.
    pub(super) fn without_scenario(findings: &[ValueFinding]) -> Self {
        let mut by_file: BTreeMap<FileId, Vec<Span>> = BTreeMap::new();
        for finding in findings {
            by_file.entry(finding.file).or_default().push(finding.diagnostic.span);
        }

        let mut places = BTreeMap::new();
        for (file, spans) in by_file {
            for span in merged(spans) {
                places.insert((file, span.start), ReportedPlace { end: span.end, site: None });
            }
        }
        Self { by_start: places }
    }

    /// Returns the reported place that a finding overlaps.
    pub(super) fn overlapped_by(&self, finding: &ValueFinding) -> Option<&ReportedPlace> {
        let Span { start, end } = finding.diagnostic.span;
        let (_, earlier) =
            self.by_start.range((finding.file, 0)..(finding.file, end)).next_back()?;
        (earlier.end > start).then_some(earlier)
    }

    /// Adds the place of a finding in a scenario, which must not overlap another place.
    pub(crate) fn insert(&mut self, finding: &ValueFinding) {
        let Span { start, end } = finding.diagnostic.span;
        let site = Some(FindingSite::of(finding));
        self.by_start.insert((finding.file, start), ReportedPlace { end, site });
    }
}
