//! Collects the omissions of a run: the checks that could not run for the requested files, and why.

use super::unused_settings;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason, UncheckedInputs};
use crate::languages::{FileType, Semantics};
use crate::path::is_hidden;
use crate::project::discovery::discover::by_path;
use crate::project::file::{File, State};
use crate::project::graph::{modules_behind, modules_with_values_in};
use crate::project::{Project, analyzers};
use crate::sort;
use crate::terraform::model::{Module, ModuleFile};
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

/// Returns the omissions with the paths of their files or units as they are shown, in order.
pub(super) fn of_run(project: &Project) -> Vec<(PathBuf, Omission)> {
    let mut all = Vec::new();
    let mut seen_units = HashSet::default();
    for file in project.files.requested() {
        let path = &file.entry.path;
        if let State::Skipped(skip) = file.state {
            let reason = OmissionReason::SkippedFile { cause: skip.cause };
            all.push((path.clone(), Omission::new(OmissionKind::File, reason)));
            continue;
        }

        let Some(checked) = file.checked() else { continue };
        for omission in checked.linted.omissions.iter() {
            all.push((path.clone(), omission.clone()));
        }

        all.extend(unchecked_inputs(file, project).map(|omission| (path.clone(), omission)));
        if file.entry.file_type.is_terraform_stack() {
            let reason = OmissionReason::TerraformStack;
            all.push((path.clone(), Omission::new(OmissionKind::Stack, reason)));
        }

        if checked.lacks_unit() {
            let reason = if is_hidden(path) {
                OmissionReason::HiddenFile
            } else {
                OmissionReason::UnknownUnit
            };
            all.push((path.clone(), Omission::new(OmissionKind::Names, reason)));
        } else if let Some(report) = &checked.unit
            && seen_units.insert(Arc::as_ptr(report))
        {
            let unit = project.workspace.files().shown_directory(&report.unit);
            for omission in report.omissions.iter() {
                all.push((unit.to_owned(), omission.clone()));
            }
            all.extend(
                unchecked_recipients(file, project).map(|omission| (unit.to_owned(), omission)),
            );
        }
    }

    all.extend(removed_units(project));
    all.extend(unused_settings::of_run(project));
    sort::by(&mut all, |a, b| by_path(&a.0, &b.0).then_with(|| a.1.compare_for_report(&b.1)));
    all
}

/// Returns an omission for each Terragrunt file that a change removes. Its module may need the code that it generated.
fn removed_units(project: &Project) -> impl Iterator<Item = (PathBuf, Omission)> {
    let is_removed_unit =
        |path: &&PathBuf| FileType::of(path).semantics() == Semantics::Terragrunt && !path.exists();

    project.scope.changed.iter().flatten().filter(is_removed_unit).map(move |path| {
        let shown = project.workspace.files().shown(path);
        let omission = Omission::new(OmissionKind::Names, OmissionReason::RemovedTerragruntFile);
        (shown.to_owned(), omission)
    })
}

/// Returns an omission if the unit of a file passes values to modules outside of the run. A mistake that such a
/// value causes is only reported in these modules.
fn unchecked_recipients(file: &File, project: &Project) -> Option<Omission> {
    // The run has all that a list of changed files can break.
    if project.scope.changed.is_some() {
        return None;
    }
    // A dialect passes no values, and asking for its recipients would parse it again.
    if file.entry.file_type.semantics() == Semantics::Rootform {
        return None;
    }

    let files = project.workspace.files();
    let is_unchecked = |directory: &PathBuf| {
        let module = files.get::<Module>(directory);
        let is_left_out = |own: &ModuleFile| {
            project.position(&own.path).is_none() && !files.is_excluded(&own.path)
        };
        module.has_variables() && module.configuration().all(|(_, own)| is_left_out(own))
    };

    let edges = file.checked()?.linted.analyzer?.edges(file.unit()?, files);
    let names: BTreeSet<String> = modules_behind(edges, files)
        .into_iter()
        .filter(|edge| edge.is_certain)
        .map(|edge| edge.to)
        .filter(is_unchecked)
        .map(|directory| files.shown_directory(&directory).display().to_string())
        .collect();
    if names.is_empty() {
        return None;
    }

    Some(Omission {
        names: Arc::new(Vec::from_iter(names)),
        ..Omission::new(OmissionKind::Values, UncheckedInputs::RecipientsOutsideRun)
    })
}

/// Returns an omission for a file of values with an unusual name, if the run has none of the modules that load it.
fn unchecked_inputs(file: &File, project: &Project) -> Option<Omission> {
    let files = project.workspace.files();
    if !file.entry.named
        || analyzers::of(&file.key, files).is_some()
        || file.entry.config.path.is_none() && !project.scope.has_one_environment
    {
        return None;
    }

    let users = modules_with_values_in(&file.key, files);
    let mut units = project.files.iter().filter_map(File::unit);
    if units.any(|unit| users.iter().any(|user| user == unit)) {
        return None;
    }

    let module = files.shown(users.first()?).to_owned();
    Some(Omission::new(OmissionKind::Values, UncheckedInputs::ModuleOutsideRun { module }))
}
