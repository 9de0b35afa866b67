//! Collects the omissions of a run: the checks that could not run for the requested files, and why.

use super::unused_settings;
use crate::diagnostic::omission::{Omission, OmissionKind};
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
            let omission = Omission::new(OmissionKind::File, format!("it {}", skip.cause));
            all.push((path.clone(), omission));
            continue;
        }

        let Some(checked) = file.checked() else { continue };
        for omission in checked.linted.omissions.iter() {
            all.push((path.clone(), omission.clone()));
        }

        all.extend(unchecked_inputs(file, project).map(|omission| (path.clone(), omission)));
        if file.entry.file_type.is_terraform_stack() {
            let reason = "only the syntax of Terraform Stacks is checked";
            all.push((path.clone(), Omission::new(OmissionKind::Stack, reason)));
        }

        if checked.lacks_unit() {
            let reason = if is_hidden(path) {
                "it is hidden, so it is not read with the other files of its directory"
            } else {
                "the other files of its source root or template are not known"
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
    sort::by(&mut all, |a, b| by_path(&a.0, &b.0).then_with(|| a.1.cmp(&b.1)));
    all
}

/// Returns an omission for each Terragrunt file that a change removes. Its module may need the code that it generated.
fn removed_units(project: &Project) -> impl Iterator<Item = (PathBuf, Omission)> {
    let is_removed_unit =
        |path: &&PathBuf| FileType::of(path).semantics() == Semantics::Terragrunt && !path.exists();
    let reason = "it is removed, so its module is not known; run `rf lint` without `--affected`";

    project.scope.changed.iter().flatten().filter(is_removed_unit).map(move |path| {
        let shown = project.workspace.files().shown(path);
        (shown.to_owned(), Omission::new(OmissionKind::Names, reason))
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

    let reason = "the modules that get its values are not a part of the run; pass `--affected`";
    (!names.is_empty()).then(|| Omission {
        names: Arc::new(Vec::from_iter(names)),
        ..Omission::new(OmissionKind::Values, reason)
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
    let is_checked = units.any(|unit| users.iter().any(|user| user == unit));
    let user = files.shown(users.first().filter(|_| !is_checked)?).display();
    let reason = format!("its values are only checked with their module; pass `./{user}` too");
    Some(Omission::new(OmissionKind::Values, reason))
}
