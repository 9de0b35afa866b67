//! Tracks the spans at which mistakes are already reported. A further mistake that overlaps one of them is
//! probably the same mistake in a different scenario, and is dropped.

use crate::diagnostic::run_names::RunNames;
use crate::id::FileId;
use crate::span::{Span, merged};
use crate::terraform::reporter::ValueFinding;
use std::collections::BTreeMap;

/// The spans of the diagnostics of a module. They do not overlap.
pub(super) struct ReportedPlaces {
    /// The spans, by their files and their start offsets.
    by_start: BTreeMap<(FileId, u32), ReportedPlace>,
}

struct ReportedPlace {
    end: u32,
    /// The runs that fail here, including the runs of dropped mistakes. A mistake that is not tied to runs has `None`.
    failing_runs: Option<RunNames>,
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
                places.insert(
                    (file, span.start),
                    ReportedPlace { end: span.end, failing_runs: None },
                );
            }
        }
        Self { by_start: places }
    }

    /// Adds the place of a finding that shows in `runs`, and returns whether the place is new. If the finding
    /// overlaps an earlier place, its runs are added to that place.
    pub(super) fn insert(&mut self, finding: &mut ValueFinding, runs: Option<&RunNames>) -> bool {
        let file = finding.file;
        let Span { start, end } = finding.diagnostic.span;

        if let Some((_, earlier)) = self.by_start.range((file, 0)..(file, end)).next_back()
            && earlier.end > start
        {
            if let (Some(earlier_runs), Some(runs)) = (&earlier.failing_runs, runs) {
                earlier_runs.include(runs);
            }
            return false;
        }

        // The diagnostic shares the set, so it also gets the runs of the mistakes that are dropped later.
        let failing_runs = runs.map(RunNames::superset);
        if let Some(failing_runs) = &failing_runs {
            finding.diagnostic.set_failing_runs(failing_runs.clone());
        }
        self.by_start.insert((file, start), ReportedPlace { end, failing_runs });
        true
    }
}
