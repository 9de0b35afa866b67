//! Reports the expressions of a configuration that fail for some units, each once and with these units.

use super::handover::HandoverMistakes;
use super::instances::{InstanceMistakes, has_reported_values};
use super::merged_files::MergeMistakes;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Severity;
use crate::diagnostic::facts::{DiagnosticPrecedence, EnvironmentKind, FailingEnvironment};
use crate::diagnostic::omission::OmissionKind;
use crate::diagnostic::run_names::RunNames;
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::interface::UnitReport;
use crate::languages::table_checker::TableAnalyzer;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::model::module_paths;
use crate::languages::terraform::typing::reporter::ENOUGH_RELATED;
use crate::languages::terragrunt::model::evaluation::{ConfigFailure, UnitFailures};
use crate::languages::terragrunt::model::stacks::StackIndex;
use crate::languages::terragrunt::model::unit::unit_configured_by;
use crate::languages::terragrunt::model::unit_module::UnitModule;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE, TerragruntUnit};
use crate::messages::{invalid_call, unknown_argument};
use crate::source::file_types::UNIT_FILE;
use crate::source::path::relative_path;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::PathText;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Adds the failures in the configuration at `path` to its `report`.
pub(crate) fn report_unit_failures(path: &Path, report: &mut UnitReport, files: Files<'_>) {
    let mut diagnostics: BTreeMap<MistakeKey, (Diagnostic, usize)> = BTreeMap::new();
    let mut in_other_files = BTreeMap::new();

    for unit in units_evaluating(path, files).values() {
        let result = files.get::<UnitFailures>(&unit.directory);
        let handover = files.get::<HandoverMistakes>(&unit.directory);
        let entry_file = unit.stack_files().last().or(unit.evaluated_files().next());
        let is_entry_file = entry_file.is_some_and(|file| file == path);
        if is_entry_file {
            for reason in result.omissions.iter().chain(&handover.omissions) {
                report.omissions.add(OmissionKind::Values, reason.clone(), None);
            }
            for (name, reason) in &result.unchecked_outputs {
                report.omissions.add(OmissionKind::Values, reason.clone(), [name.clone()]);
            }
        }

        for failure in failures_of(unit, &result, files) {
            // If the failure supersedes a diagnostic of the unit, that one is shown when the run lacks the other file.
            let has_fallback =
                matches!(failure.diagnostic.precedence(), DiagnosticPrecedence::Supersedes(_));

            if failure.file == path {
                let mut in_unit = diagnostic_in_unit(&failure, unit, &result, files);
                in_unit.add_inputs(&[], &files_of_units(&failure.involved_units, files));

                match diagnostics.entry(MistakeKey::of(&failure)) {
                    Entry::Vacant(entry) => {
                        entry.insert((in_unit, 1));
                    }
                    Entry::Occupied(entry) => {
                        let (diagnostic, unit_count) = entry.into_mut();
                        add_unit(diagnostic, in_unit);
                        *unit_count += 1;
                    }
                }
            } else if is_entry_file && !has_fallback {
                in_other_files
                    .entry((failure.file.clone(), MistakeKey::of(&failure)))
                    .or_insert_with(|| diagnostic_at_unit(&failure, unit, &result, files));
            }
        }
    }

    for (mut diagnostic, unit_count) in diagnostics.into_values() {
        // The other instances may need the code as it is.
        if unit_count < StackIndex::around(path, files).instances_of(path).len() {
            if diagnostic.lint == unknown_argument::NAME && path.ends_with(UNIT_FILE) {
                continue;
            }
            diagnostic.doubt();
        }
        report.add(path, diagnostic);
    }
    for diagnostic in in_other_files.into_values() {
        report.add(path, diagnostic);
    }
}

/// Returns the configurations and the module files of the units in these `directories`.
fn files_of_units(directories: &[PathBuf], files: Files<'_>) -> BTreeSet<PathBuf> {
    let mut paths = BTreeSet::new();
    for unit in directories.iter().map(|directory| files.get::<TerragruntUnit>(directory)) {
        paths.extend(unit.configs.iter().cloned());
        paths.extend(
            unit.locate_module(files)
                .iter()
                .flat_map(|module| module_paths(&module.directory, files)),
        );
    }
    paths
}

/// Returns the files that report the failures of the unit file at `path`, and of its instances.
pub(crate) fn files_with_failures_of(path: &Path, files: Files<'_>) -> Vec<PathBuf> {
    if !path.ends_with(UNIT_FILE) {
        return Vec::new();
    }

    let mut failures = Vec::new();
    for unit in ConfigReaders::around(path, files).units_using(path, files) {
        failures.extend(failures_of(&unit, &files.get(&unit.directory), files));
    }
    failures.into_iter().map(|failure| failure.file).collect()
}

/// Returns one failure for each place that fails in a unit, unless the check of its file reports that place.
fn failures_of(
    unit: &TerragruntUnit,
    result: &UnitFailures,
    files: Files<'_>,
) -> Vec<ConfigFailure> {
    let instance = unit.instance.as_deref();
    let mistakes = instance.map_or_default(|_| files.get::<InstanceMistakes>(&unit.directory));
    let mut failures = mistakes.in_config.clone();

    let handover = files.get::<HandoverMistakes>(&unit.directory);
    let merge = files.get::<MergeMistakes>(&unit.directory);
    for failure in result.failures.iter().chain(&handover.failures).chain(&merge.0) {
        let span = failure.diagnostic.span;

        // An expression can fail several times in one unit, as in a loop.
        let is_known = failures.iter().any(|known| is_repeat(failure, known))
            || TableAnalyzer::has_mistake_at(&failure.file, span, files)
            || (failure.lacks_value
                && instance.is_some_and(|instance| has_reported_values(instance, files)));
        if !is_known || failure.diagnostic.is_superseded() {
            // It is a warning and has no fix, like a mistake that only shows with some inputs of a module.
            let mut failure = failure.clone();
            failure.diagnostic.doubt();
            failures.push(failure);
        }
    }

    if instance.is_some_and(|instance| instance.is_mapped)
        && !files.get::<UnitModule>(&unit.directory).is_mapped
    {
        for failure in &mut failures {
            failure.diagnostic = failure.diagnostic.clone().in_mapped_checkout();
        }
    }
    failures
}

/// Checks whether a `failure` adds nothing to a `known` failure of the same unit.
fn is_repeat(failure: &ConfigFailure, known: &ConfigFailure) -> bool {
    let is_same_mistake =
        if failure.generated_subject.is_some() && known.generated_subject.is_some() {
            MistakeKey::of(failure) == MistakeKey::of(known)
        } else {
            failure.diagnostic.span.overlaps(known.diagnostic.span)
        };
    failure.file == known.file && is_same_mistake
}

/// Failures with the same key are one mistake.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct MistakeKey {
    span: Span,
    /// The lint and the subject of a mistake in generated code.
    generated: Option<(&'static str, String)>,
    /// The reason that a function gives for rejecting a data file. Each unit can read another file.
    reason: Option<String>,
    is_superseded: bool,
}

impl MistakeKey {
    fn of(failure: &ConfigFailure) -> Self {
        let ConfigFailure { diagnostic, generated_subject, .. } = failure;
        let is_rejected_call = diagnostic.lint == invalid_call::NAME && generated_subject.is_none();
        Self {
            span: diagnostic.span,
            generated: generated_subject.clone().map(|subject| (diagnostic.lint, subject)),
            reason: is_rejected_call.then(|| diagnostic.message.clone()),
            is_superseded: failure.diagnostic.is_superseded(),
        }
    }
}

/// Returns the units that evaluate the configuration at `path`, by their directories.
fn units_evaluating(path: &Path, files: Files<'_>) -> BTreeMap<PathBuf, Arc<TerragruntUnit>> {
    let stacks = StackIndex::around(path, files);

    // Fast path: a file with an `include` cannot be included, so its readers need not be searched.
    if let Some(unit) = unit_configured_by(path, files)
        && unit.configs.len() > 1
        && stacks.instances_of(path).is_empty()
    {
        return BTreeMap::from([(unit.directory.clone(), unit)]);
    }

    let readers = ConfigReaders::around(path, files);
    let configs = readers.readers_of(path).into_iter().chain([path]);

    let mut units = Vec::new();
    for config in configs {
        units.extend(readers.units_using(config, files));
        if config.ends_with(STACK_FILE) {
            let instances = stacks.instances_of(config).iter().chain(stacks.generated_by(config));
            units.extend(instances.map(|instance| files.get(&instance.directory)));
            units.push(files.get(parent(config)));
        }
    }

    // Users exclude code that is broken on purpose, so it must not cause diagnostics elsewhere.
    units
        .into_iter()
        .filter(|unit| {
            let mut own_files = unit.evaluated_files().take(1).chain(unit.stack_files());
            own_files.all(|file| file == path || !files.is_excluded(file))
        })
        .map(|unit| (unit.directory.clone(), unit))
        .collect()
}

/// Returns the diagnostic for a failure in one unit.
fn diagnostic_in_unit(
    failure: &ConfigFailure,
    unit: &TerragruntUnit,
    result: &UnitFailures,
    files: Files<'_>,
) -> Diagnostic {
    let unit_file = unit.evaluated_files().next().unwrap_or(&failure.file);
    let mut diagnostic = failure.diagnostic.clone();

    if let Some(lacking_file) = &failure.lacking_file {
        let place = place_in(lacking_file, "locals", files);
        diagnostic.add_related(place, "it is not among these local values");
    }

    // A diagnostic in a unit file needs no note on its unit.
    if failure.file == *unit_file && unit.instance.is_none() {
        diagnostic.add_inputs(&[], &result.input_files);
        return diagnostic;
    }
    if let Some(instance) = &unit.instance {
        let StackInstance { stack_file, header, .. } = instance.outermost();
        let file = (*stack_file != failure.file).then(|| files.get(stack_file));
        diagnostic.add_related(
            Location { file, span: *header },
            &format!("it fails for `{}`", instance.labels),
        );
    } else {
        let mut include = place_in(unit_file, "include", files);
        if let Some(file) = unit.merged.iter().find(|file| file.path == failure.file) {
            include.span = file.include.unwrap_or(include.span);
        }
        let is_input = diagnostic.lint == unknown_argument::NAME;
        let label = if is_input { "this unit ignores it" } else { "fails for this unit" };
        diagnostic.add_related(include, label);
    }

    let environment = failing_environment(unit, unit_file, files);
    diagnostic.set_failing_runs(RunNames::of_root(&environment.name, environment.name.as_ref()));
    diagnostic.add_inputs(&[environment], &result.input_files);
    diagnostic
}

/// Names a unit after its file, or after its block if a stack generates it.
fn failing_environment(
    unit: &TerragruntUnit,
    unit_file: &Path,
    files: Files<'_>,
) -> FailingEnvironment {
    let spell = |shorten: &dyn Fn(&Path) -> PathBuf| match &unit.instance {
        Some(instance) => instance.spell_name(shorten),
        None => shorten(unit_file).with_slashes(),
    };
    let from_repository = |path: &Path| relative_path(&files.repository(parent(path)), path);
    let from_here = |path: &Path| {
        files.path_from_current_directory(path).unwrap_or_else(|| from_repository(path))
    };

    FailingEnvironment {
        name: spell(&from_repository),
        name_from_here: spell(&from_here),
        kind: EnvironmentKind::File,
    }
}

/// Adds a further unit to a diagnostic. `repeat` is the diagnostic for that unit alone.
fn add_unit(diagnostic: &mut Diagnostic, repeat: Diagnostic) {
    diagnostic.add_inputs(repeat.environments(), repeat.input_files());
    diagnostic.add_failing_runs(&repeat);
    diagnostic.add_superseded_places(&repeat);

    let notes = &mut diagnostic.related;
    for note in repeat.related {
        if notes.len() < ENOUGH_RELATED && !notes.contains(&note) {
            notes.push(note);
        }
    }
}

/// Returns the diagnostic with which the file of a unit, or its outermost stack, reports a failure in another file. It
/// is only shown if that other file is not a part of the run.
fn diagnostic_at_unit(
    ConfigFailure { file, diagnostic: failure, .. }: &ConfigFailure,
    unit: &TerragruntUnit,
    result: &UnitFailures,
    files: Files<'_>,
) -> Diagnostic {
    let unit_span = match &unit.instance {
        Some(instance) => instance.outermost().header,
        None => place_in(unit.evaluated_files().next().unwrap_or(file), "include", files).span,
    };
    let span = failure.span;
    let text = Diagnostic::new(failure.lint, unit_span, failure.message.clone())
        .with_subjects(failure.subjects())
        .related_at(Location { file: Some(files.get(file)), span }, "this fails for the unit");

    let mut diagnostic = text.likely_mistake().advice_if(failure.severity == Severity::Advice);
    diagnostic.add_inputs(&[], &result.input_files);
    diagnostic.set_precedence(DiagnosticPrecedence::Superseded { by: vec![(file.clone(), span)] });
    diagnostic
}

/// Returns the place of the first block of a type in the file at `path`, or else of its first item.
pub(super) fn place_in(path: &Path, block_type: &str, files: Files<'_>) -> Location {
    let parsed = files.get::<ParsedFile>(path);
    let item = parsed.document().and_then(|document| {
        let items = document.top_level();
        items.find(block_type).or_else(|| items.iter().next())
    });
    Location { file: Some(files.get(path)), span: item.map_or_default(Node::name_span) }
}
