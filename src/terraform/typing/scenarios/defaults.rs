//! The evaluation of a module as a call runs it that only sets the required variables.

use super::planner::Planner;
use super::scenario::{Scenario, Unset};
use super::value_files::ValueFiles;
use super::{Purpose, ScenarioResults};
use crate::db::Files;
use crate::diagnostic::FileDiagnostic;
use crate::terraform::model::Sources;
use crate::terraform::typing::Typing;

/// Returns the failures of a plan in which each variable has its default, unless a file such as
/// `terraform.tfvars` always sets it. The required variables are unknown.
///
/// Most of them are no mistakes, since many defaults are meant to be replaced.
pub(crate) fn failures_with_defaults(
    typing: &Typing,
    sources: &Sources<'_>,
    files: Files<'_>,
) -> Vec<FileDiagnostic> {
    let mut planner = Planner::new(typing, sources, Purpose::Mistakes, files);
    let layers = ValueFiles::of(typing, files).automatic;
    planner.run(&Scenario { layers, unset: Unset::Default, ..Scenario::default() });

    let mut results = ScenarioResults::default();
    planner.finish(&mut results);

    let findings = results.findings.into_iter();
    findings
        .map(|found| FileDiagnostic { file: found.file, diagnostic: found.diagnostic })
        .collect()
}
