//! Collects the omissions of a run: the checks that could not run for the requested files, and why.

use super::missing_schemas::find_missing_schemas;
use super::unused_settings::find_unused_settings;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason, UncheckedInputs};
use crate::languages::nomad;
use crate::languages::terraform::model::Module;
use crate::project::file::{CheckState, ProjectFile};
use crate::project::graph::{modules_behind, modules_with_values_in};
use crate::project::{Project, analyzers};
use crate::source::file_types::{FileType, Semantics};
use crate::source::path::{by_path, is_hidden};
use crate::syntax::embedded_credentials::{credentials_in, without_credentials};
use crate::text::PathText;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the omissions with the paths of their files or units as they are shown, in order.
pub(super) fn collect_omissions(project: &Project) -> Vec<(PathBuf, Omission)> {
    let mut omissions = Vec::new();
    let mut seen_units = HashSet::default();
    for file in project.files.requested() {
        for omission in file_omissions(file, project) {
            omissions.push((file.entry.path.clone(), in_terms_of(file, omission, project)));
        }

        let files = project.workspace.files();
        for template in nomad::job_templates(&file.key, files) {
            let omission = Omission::new(OmissionKind::File, OmissionReason::PackTemplate);
            omissions.push((files.shown(&template).to_owned(), omission));
        }

        if file.formatting_difference(&project.scope).is_some()
            && !file.accepts_skipping(project)
            && file.is_kept_for_embedding(project)
        {
            omissions.push((file.entry.path.clone(), Omission::of_embedded_file()));
        }

        if let Some(checked) = file.checked()
            && let Some(report) = &checked.unit
            && seen_units.insert(Arc::as_ptr(report))
        {
            let unit = files.shown_directory(&report.unit);
            for omission in report.omissions.iter() {
                omissions.push((unit.to_owned(), in_terms_of(file, omission.clone(), project)));
            }
            if let Some(omission) = unchecked_recipients(file, project) {
                omissions.push((unit.to_owned(), omission));
            }
        }
    }

    for (path, omission) in project.hidden_paths() {
        omissions.push((path.to_owned(), omission));
    }
    omissions.extend(find_missing_schemas(project));
    omissions.extend(removed_units(project));
    omissions.extend(find_unused_settings(project));
    for (_, omission) in &mut omissions {
        hide_credentials(omission);
    }

    omissions.sort_by(|(left_path, left), (right_path, right)| {
        by_path(left_path, right_path).then_with(|| left.compare_for_report(right))
    });
    omissions
}

/// An omission can quote a string from the code, like the `source` of a provider, and has no excerpt that would hide it.
fn hide_credentials(omission: &mut Omission) {
    if omission.names.iter().any(|name| !credentials_in(name).is_empty()) {
        omission.names =
            Arc::new(omission.names.iter().map(|it| without_credentials(it)).collect());
    }

    let reason = omission.reason.to_string();
    if !credentials_in(&reason).is_empty() {
        omission.reason = OmissionReason::Redacted(without_credentials(&reason));
    }
}

/// Words an omission for the language and the tool of a file.
fn in_terms_of(file: &ProjectFile, mut omission: Omission, project: &Project) -> Omission {
    if omission.reason.command().is_some() {
        omission.program = project.program_of(file);
    }

    // Rootform has no modules.
    if omission.kind == OmissionKind::Names
        && file.entry.file_type.semantics() == Semantics::Rootform
    {
        omission.kind = OmissionKind::RootformNames;
    }
    omission
}

/// Returns the omissions that are about a file, and not about its unit.
fn file_omissions(file: &ProjectFile, project: &Project) -> Vec<Omission> {
    let checked = match &file.state {
        CheckState::Checked(checked) => checked,
        CheckState::Skipped(skip, _) => {
            let reason = OmissionReason::SkippedFile { cause: skip.cause };
            return vec![Omission::new(OmissionKind::File, reason)];
        }
        CheckState::Unchecked | CheckState::Failed => return Vec::new(),
    };

    let mut omissions: Vec<Omission> = checked.file_check.omissions.iter().cloned().collect();
    omissions.extend(unchecked_inputs(file, project));

    if file.entry.file_type.is_terraform_stack() {
        omissions.push(Omission::new(OmissionKind::Stack, OmissionReason::TerraformStack));
    }

    if checked.lacks_unit() {
        let reason = if is_hidden(&file.entry.path) {
            OmissionReason::HiddenFile
        } else if file.entry.file_type.semantics() == Semantics::Rootform {
            OmissionReason::NoManifest
        } else {
            OmissionReason::UnknownUnit
        };
        omissions.push(Omission::new(OmissionKind::Names, reason));
    }
    omissions
}

/// Returns an omission for each Terragrunt file that a change removes. Its module may need the code that it generated.
fn removed_units(project: &Project) -> Vec<(PathBuf, Omission)> {
    let mut omissions = Vec::new();
    for path in project.scope.changed_files() {
        if FileType::of(path).semantics() == Semantics::Terragrunt && !path.exists() {
            let shown_path = project.workspace.files().shown(path).to_owned();
            let reason = OmissionReason::RemovedTerragruntFile;
            omissions.push((shown_path, Omission::new(OmissionKind::Names, reason)));
        }
    }
    omissions
}

/// Returns an omission if the unit of a file passes values to modules outside of the run. A mistake that such a
/// value causes is only reported in these modules.
fn unchecked_recipients(file: &ProjectFile, project: &Project) -> Option<Omission> {
    // The run has all that a list of changed files can break.
    if project.scope.changed.is_some() {
        return None;
    }
    // A dialect passes no values, and asking for its recipients would parse it again.
    if file.entry.file_type.semantics() == Semantics::Rootform {
        return None;
    }

    let files = project.workspace.files();
    let analyzer = file.checked()?.file_check.analyzer?;
    let edges = analyzer.edges(file.unit()?, files);

    let names: BTreeSet<String> = modules_behind(edges, files)
        .into_iter()
        .filter(|edge| edge.is_certain && is_unchecked_recipient(&edge.to, project))
        .map(|edge| files.shown_with_dots(&edge.to).with_slashes())
        .collect();
    if names.is_empty() {
        return None;
    }

    Some(Omission {
        names: Arc::new(Vec::from_iter(names)),
        ..Omission::new(OmissionKind::Inputs, UncheckedInputs::RecipientsOutsideRun)
    })
}

/// Checks whether the module in `directory` has variables, and none of its files is in the run or is excluded.
fn is_unchecked_recipient(directory: &Path, project: &Project) -> bool {
    let files = project.workspace.files();
    let module = files.get::<Module>(directory);

    module.has_variables()
        && module.configuration_files().all(|(_, file)| {
            project.position(&file.path).is_none() && !files.is_excluded(&file.path)
        })
}

/// Returns an omission for a variable file with an unusual name, if the run has none of the modules that load it.
fn unchecked_inputs(file: &ProjectFile, project: &Project) -> Option<Omission> {
    let files = project.workspace.files();
    if !file.entry.named || analyzers::analyzer_for(&file.key, files).is_some() {
        return None;
    }

    // Only a configuration or the command line can give such a file to a module.
    let may_be_declared = !file.entry.config.is_default() || project.scope.has_one_environment;
    if !may_be_declared {
        return None;
    }

    let modules = modules_with_values_in(&file.key, files);
    let mut checked_units = project.files.iter().filter_map(ProjectFile::unit);
    if checked_units.any(|unit| modules.iter().any(|module| module == unit)) {
        return None;
    }

    let module = files.shown(modules.first()?).to_owned();
    Some(Omission::new(OmissionKind::Values, UncheckedInputs::ModuleOutsideRun { module }))
}
