//! Reports the expressions of a configuration that fail for some units, each once and with these units.

use crate::analysis::UnitReport;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::full::{DiagnosticPrecedence, FullDiagnostic};
use crate::diagnostic::omission::OmissionKind;
use crate::diagnostic::run_names::RunNames;
use crate::diagnostic::{Diagnostic, Location};
use crate::messages::invalid_call;
use crate::path::with_slashes;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::table_checker::TableAnalyzer;
use crate::terraform::reporter::ENOUGH_RELATED;
use crate::terragrunt::evaluation::{ConfigFailure, UnitFailures};
use crate::terragrunt::unit::unit_configured_by;
use crate::terragrunt::{ConfigReaders, TerragruntUnit};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Adds the failures in the configuration at `path` to its `report`.
pub(crate) fn report_unit_failures(path: &Path, report: &mut UnitReport, files: Files<'_>) {
    let mut diagnostics: BTreeMap<MistakeKey, FullDiagnostic> = BTreeMap::new();

    for unit in units_evaluating(path, files).values() {
        let result = files.get::<UnitFailures>(&unit.directory);
        let failures = result.failures.iter().filter(|failure| failure.file == path);

        // An expression can fail several times in one unit, as in a loop.
        let mut failures_by_span = BTreeMap::new();
        for failure in failures {
            failures_by_span.entry(failure.diagnostic.span).or_insert(failure);
        }

        for (span, failure) in failures_by_span {
            // The check of the file has found the mistakes that do not depend on a unit.
            if TableAnalyzer::has_mistake_at(path, span, files) {
                continue;
            }

            let in_unit = diagnostic_in_unit(failure, unit, &result, files);
            match diagnostics.entry(MistakeKey::of(&failure.diagnostic)) {
                Entry::Vacant(entry) => {
                    entry.insert(in_unit);
                }
                Entry::Occupied(entry) => add_unit(entry.into_mut(), in_unit),
            }
        }

        if unit.is_configured_by(path) {
            report_in_unit_file(unit, &result, report, files);
        }
    }

    for diagnostic in diagnostics.into_values() {
        report.add(path, diagnostic);
    }
}

/// Failures with the same key are one mistake.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct MistakeKey {
    span: Span,
    /// Why a function rejects its argument. Two data files that are broken in different ways need different repairs.
    rejection: Option<String>,
}

impl MistakeKey {
    fn of(failure: &Diagnostic) -> Self {
        let rejection = (failure.lint == invalid_call::NAME).then(|| failure.message.clone());
        Self { span: failure.span, rejection }
    }
}

/// Returns the units that evaluate the configuration at `path`, by their directories.
fn units_evaluating(path: &Path, files: Files<'_>) -> BTreeMap<PathBuf, Arc<TerragruntUnit>> {
    // Fast path: a file with an `include` cannot be included, so the repository need not be searched.
    if let Some(unit) = unit_configured_by(path, files)
        && unit.configs.len() > 1
    {
        return BTreeMap::from([(unit.directory.clone(), unit)]);
    }

    let readers = ConfigReaders::around(path, files);
    let configs = readers.readers_of(path).into_iter().chain([path]);

    // Users exclude code that is broken on purpose, so it must not cause diagnostics elsewhere.
    configs
        .flat_map(|config| readers.units_using(config, files))
        .filter(|unit| {
            unit.configs.first().is_some_and(|config| config == path || !files.is_excluded(config))
        })
        .map(|unit| (unit.directory.clone(), unit))
        .collect()
}

/// Returns the diagnostic for a failure in one unit. It is a warning and has no fix, like a mistake that only shows
/// with some inputs of a module.
fn diagnostic_in_unit(
    failure: &ConfigFailure,
    unit: &TerragruntUnit,
    result: &UnitFailures,
    files: Files<'_>,
) -> FullDiagnostic {
    let unit_file = &unit.configs[0];
    let mut text = failure.diagnostic.clone().warning();
    text.fix_in_words();

    if let Some(lacking_file) = &failure.lacking_file {
        let place = place_in(lacking_file, "locals", files);
        text.add_related(place, "it is not among these local values");
    }

    // A diagnostic in a unit file needs no note on its unit.
    if failure.file == *unit_file {
        let mut diagnostic = FullDiagnostic::from(text);
        diagnostic.add_inputs(&[], &result.input_files);
        return diagnostic;
    }
    text.add_related(place_in(unit_file, "include", files), "it fails for this unit");

    let repository = files.repository(parent(unit_file));
    let name = with_slashes(unit_file.strip_prefix(repository).unwrap_or(unit_file));

    let mut diagnostic = FullDiagnostic::from(text);
    diagnostic.set_failing_runs(RunNames::of_root(&name));
    diagnostic.add_inputs(&[name], &result.input_files);
    diagnostic
}

/// Adds a further unit to a diagnostic. `repeat` is the diagnostic for that unit alone.
fn add_unit(diagnostic: &mut FullDiagnostic, repeat: FullDiagnostic) {
    diagnostic.add_inputs(repeat.environments(), repeat.input_files());
    diagnostic.add_failing_runs(&repeat);

    let notes = &mut diagnostic.text_mut().related;
    for note in repeat.into_public().related {
        if notes.len() < ENOUGH_RELATED && !notes.contains(&note) {
            notes.push(note);
        }
    }
}

/// Adds what only the file of a unit reports: the values that were not evaluated, and the failures in other files.
/// Such a failure is only shown here if its own file is not a part of the run.
fn report_in_unit_file(
    unit: &TerragruntUnit,
    result: &UnitFailures,
    report: &mut UnitReport,
    files: Files<'_>,
) {
    let unit_file = &unit.configs[0];
    for reason in &result.omissions {
        report.omissions.add(OmissionKind::Values, *reason, None);
    }

    let mut failures_by_place = BTreeMap::new();
    for failure in result.failures.iter().filter(|failure| failure.file != *unit_file) {
        failures_by_place.entry((&failure.file, failure.diagnostic.span)).or_insert(failure);
    }

    for ((file, span), ConfigFailure { diagnostic: failure, .. }) in failures_by_place {
        let unit_span = place_in(unit_file, "include", files).span;
        let text = Diagnostic::new(failure.lint, unit_span, failure.message.clone())
            .related_at(Location { file: Some(files.get(file)), span }, "this fails for the unit");

        let mut diagnostic = FullDiagnostic::from(text.warning());
        diagnostic.add_inputs(&[], &result.input_files);
        diagnostic
            .set_precedence(DiagnosticPrecedence::Superseded { by: vec![(file.clone(), span)] });
        report.add(unit_file, diagnostic);
    }
}

/// Returns the place of the first block of a type in the file at `path`, or else of its first item.
fn place_in(path: &Path, block_type: &str, files: Files<'_>) -> Location {
    let parsed = files.get::<ParsedFile>(path);
    let item = parsed.document().and_then(|document| {
        let items = document.top_level();
        items.find(block_type).or_else(|| items.iter().next())
    });
    Location { file: Some(files.get(path)), span: item.map(Node::name_span).unwrap_or_default() }
}
