//! The limits that apply at the end of a run: `--max-warnings`, `--deny-unchecked`, and those of GitHub.

use super::statistics::Statistics;
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::diagnostic::Level;
use crate::report::omissions::{OmissionNotice, describe_at};
use crate::report::{Counts, UncheckedParts};
use crate::text::{counted, grouped};

/// Maximum number of results in a SARIF report that GitHub keeps. It drops the others.
const SARIF_RESULTS_KEPT: usize = 5_000;

/// Maximum number of results in a SARIF report that GitHub accepts.
const SARIF_RESULTS_ACCEPTED: usize = 25_000;

/// Checks whether `--max-warnings` or `--deny-unchecked` will fail the run.
pub(super) fn exceeds_limits(
    warnings: usize,
    max_warnings: Option<usize>,
    not_checked: UncheckedParts<'_>,
) -> bool {
    max_warnings.is_some_and(|max| warnings > max) || has_denied_omissions(not_checked)
}

/// Fails the run if it has more warnings than `--max-warnings` allows.
pub(super) fn check_max_warnings(
    warnings: usize,
    max_warnings: Option<usize>,
    statistics: Option<&Statistics>,
    output: &mut CommandOutput,
) -> Status {
    let Some(max) = max_warnings else { return Status::Success };
    if warnings <= max {
        return Status::Success;
    }

    if let Some(statistics) = statistics {
        statistics.name_files_with(Level::Warn, output);
    }

    let warnings = counted(warnings, "warning");
    output.error(&format!("found {warnings}, but `--max-warnings` allows only {max}"));
    Status::Diagnostics
}

/// Checks whether `--deny-unchecked` applies to any omission.
pub(super) fn has_denied_omissions(not_checked: UncheckedParts<'_>) -> bool {
    not_checked.notices().iter().any(|notice| notice.level == Level::Deny)
}

/// Reports each omission that `--deny-unchecked` applies to.
pub(super) fn report_denied_omissions(
    not_checked: UncheckedParts<'_>,
    output: &mut CommandOutput,
) -> Status {
    let mut status = Status::Success;
    for OmissionNotice { path, omission, level } in not_checked.notices() {
        if level == Level::Deny {
            output.error(&describe_at(&path, omission));
            status = Status::Diagnostics;
        }
    }

    if status != Status::Success {
        output.note("the run fails because `--deny-unchecked` is set");
    }
    status
}

/// Warns if GitHub would not show all results of a SARIF report with these `counts`.
pub(super) fn warn_of_sarif_limits(counts: Counts, output: &mut CommandOutput) {
    let results = counts.errors + counts.warnings;
    let limit = if results > SARIF_RESULTS_ACCEPTED {
        format!("accepts at most {}", grouped(SARIF_RESULTS_ACCEPTED))
    } else if results > SARIF_RESULTS_KEPT {
        format!("only keeps {}", grouped(SARIF_RESULTS_KEPT))
    } else {
        return;
    };

    output.warning(&format!(
        "the SARIF report has {} results, but GitHub {limit}; allow some lints or use \
         `--write-baseline`",
        grouped(results),
    ));
}
