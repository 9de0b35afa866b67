//! Tracks the spans at which mistakes are already reported. A further mistake that overlaps one of them is
//! probably the same mistake in a different scenario, and is dropped.

use crate::diagnostic::run_names::RunNames;
use crate::id::FileId;
use crate::span::{Span, merged};
use crate::terraform::reporter::ValueFinding;
use std::collections::BTreeMap;

/// A set of spans that do not overlap, by their files and starts.
pub(super) struct ReportedPlaces(BTreeMap<(FileId, u32), ReportedPlace>);

struct ReportedPlace {
    end: u32,
    /// The runs that fail at this place, including those of dropped mistakes. `None` if all inputs fail.
    runs: Option<RunNames>,
}

impl ReportedPlaces {
    /// Returns the places of the mistakes that show without a scenario.
    pub(super) fn of(findings: &[ValueFinding]) -> Self {
        let mut by_file: BTreeMap<FileId, Vec<Span>> = BTreeMap::new();
        for finding in findings {
            by_file.entry(finding.file).or_default().push(finding.diagnostic.span);
        }

        let mut places = BTreeMap::new();
        for (file, spans) in by_file {
            for span in merged(spans) {
                places.insert((file, span.start), ReportedPlace { end: span.end, runs: None });
            }
        }
        Self(places)
    }

    /// Adds the place of a finding that shows in `runs`, and returns whether the place is new. If the finding
    /// overlaps an earlier place, its runs are added to that place.
    pub(super) fn insert(&mut self, finding: &mut ValueFinding, runs: Option<&RunNames>) -> bool {
        let (file, Span { start, end }) = (finding.file, finding.diagnostic.span);

        if let Some((_, earlier)) = self.0.range((file, 0)..(file, end)).next_back()
            && earlier.end > start
        {
            if let (Some(earlier_runs), Some(runs)) = (&earlier.runs, runs) {
                earlier_runs.include(runs);
            }
            return false;
        }

        let runs = runs.map(RunNames::superset);
        if let Some(runs) = &runs {
            finding.diagnostic.set_failing_runs(runs.clone());
        }
        self.0.insert((file, start), ReportedPlace { end, runs });
        true
    }
}
