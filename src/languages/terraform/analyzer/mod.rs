//! The analyzer of Terraform, whose units are modules.

pub(crate) mod backend_files;
mod checked;
mod deployed_resources;
mod input_dependence;
pub(crate) mod loaded_files;
mod module_check;
mod omissions;
mod queries;
mod secrets;
mod shared_files;
mod unknown_code;

pub(crate) use input_dependence::spans_depending_on_inputs;
pub(crate) use secrets::secrets_in_other_file;
pub(crate) use unknown_code::{may_concern_other_units, may_lack_values};

use super::deployment::deployed::with_added_files;
use super::deployment::orchestrator;
use super::environments::owner::owning_module;
use super::model::{
    FileDefinitions, FileReferences, Module, ModuleFile, callers, changed_originals,
    is_hidden_code, is_lone_backend_file, local_calls, module_directory, module_paths,
    possible_originals, reachable_directories,
};
use super::providers::LockedProviders;
use super::{grammar, providers};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, SchemaLimit};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::interface::editor::LanguageEditor;
use crate::languages::interface::{
    Analyzer, DeclaredResource, EdgeReason, FileReport, Loading, MemberReport, Reads, SingleFile,
    UnitEdge, UnitReport,
};
use crate::languages::terraform::tool::Toolchain;
use crate::providers::UsedProvider;
use crate::schema::{BodyId, Schema};
use crate::source::file_types::{FileType, LOCK_FILE, Role, Semantics};
use crate::source::path::file_name;
use crate::span::Span;
use crate::version::MinorRelease;
use checked::CheckedModule;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The analyzer of the configuration files, variable files, tests and lock files of Terraform and OpenTofu.
#[derive(Default)]
pub(crate) struct Terraform;

impl Analyzer for Terraform {
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool {
        (file_type.semantics() == Semantics::Terraform && !is_lone_backend_file(path, files))
            || self.is_attachment(path)
    }

    fn is_attachment(&self, path: &Path) -> bool {
        file_name(path).is_some_and(|name| name == LOCK_FILE)
    }

    fn check_file(&self, file: &SingleFile<'_>, report: &mut FileReport) {
        if let Some(path) = file.grammar_path {
            let check = || grammar::check_blocks(file.document, path);
            report.add_all(file.grammar_errors.get_or_init(check).iter().cloned());
        }
    }

    fn prerequisites(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        local_calls(unit, files).to_vec()
    }

    fn preload(&self, path: &Path, files: Files<'_>) {
        if FileType::of(path).semantics() == Semantics::Terraform {
            files.get::<FileDefinitions>(path);
            files.get::<FileReferences>(path);
        }
    }

    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf> {
        if !self.is_attachment(path) && is_hidden_code(path) {
            return None;
        }
        Some(module_directory(path, files).to_owned())
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        module_paths(unit, files)
    }

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<UnitEdge> {
        super::edges::module_edges(unit, files)
    }

    fn possible_former_dependencies<'p>(&self, changed: &[&'p Path]) -> Vec<&'p Path> {
        possible_originals(changed.iter().copied())
    }

    fn former_edges(&self, unit: &Path, candidates: &[&Path], files: Files<'_>) -> Vec<UnitEdge> {
        UnitEdge::all(EdgeReason::Uses, changed_originals(unit, candidates.iter().copied(), files))
    }

    fn add_reads(&self, reads: &mut Reads, files: Files<'_>) {
        super::reads::add_module(reads, files);
    }

    fn run_directories(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        vec![module_directory(path, files).to_owned()]
    }

    fn callers(&self, directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let mut directories = Vec::new();
        for module in reachable_directories(directory, |module| callers(module, files)) {
            let units = orchestrator(files).deployments_of(&module, files);
            directories.extend(units.iter().map(|unit| unit.home().to_owned()).chain([module]));
        }
        directories
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        if self.is_attachment(path) { Vec::new() } else { secrets::secrets_in_file(path, files) }
    }

    fn names_of_secrets(&self, path: &Path, files: Files<'_>) -> Vec<String> {
        secrets::names_of_secrets(path, files)
    }

    fn providers(&self, unit: &Path, files: Files<'_>) -> Vec<UsedProvider> {
        let module = files.get::<Module>(unit);
        let extended = with_added_files(&module, files);
        providers::provider_usage(extended.as_ref().unwrap_or(&module), files)
    }

    fn deployed_resources(
        &self,
        unit: &Path,
        type_names: &[&str],
        files: Files<'_>,
    ) -> Result<Vec<DeclaredResource>, OmissionReason> {
        deployed_resources::deployed_resources(unit, type_names, files)
    }

    fn needs_newer_tool(&self, path: &Path, files: Files<'_>) -> bool {
        let module = files.get::<Module>(module_directory(path, files));
        Toolchain::of(&module, files).is_newer_than_tables()
    }

    fn grammar(&self, path: &Path, _: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        Some(grammar::grammar_of_file(path)?.root())
    }

    fn editor(&self) -> &'static dyn LanguageEditor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let checked = files.get::<CheckedModule>(unit);
        let CheckedModule { module, members, omissions, .. } = &*checked;
        let mut report = UnitReport::default();
        report.omissions.extend(omissions);
        report.add_loaded(loaded_files::of_module(module, files), files);
        let environments = loaded_files::possible_environments(module, files);
        report.add_ignored(environments, Loading::OnRequest, files);

        attach_broken_lock_file(unit, files, &mut report);
        for error in &files.get::<LockedProviders>(unit).errors {
            report.add(&unit.join(LOCK_FILE), error.clone());
        }

        for (file, member) in module.files.iter().zip(members) {
            if file.is_own() {
                add_file_report(&checked, file, member.clone(), &mut report, files);
            }
        }
        report
    }
}

/// Adds the result of checking one `file` of a module to the `report` of the module.
fn add_file_report(
    checked: &CheckedModule,
    file: &ModuleFile,
    mut member: MemberReport,
    report: &mut UnitReport,
    files: Files<'_>,
) {
    let is_unreadable =
        file.role.is_configuration() && file.is_broken() && files.text(&file.path).is_none();
    if is_unreadable {
        report.unread.push(file.path.clone());
    }

    // Finding the other modules with this file searches the repository, so it is only done if needed.
    let diagnostics = &mut member.diagnostics;
    if diagnostics.iter().any(|diagnostic| checked.may_depend_on_others(diagnostic)) {
        shared_files::reconcile(checked, file, diagnostics, &mut report.omissions, files);
    }

    // Finding the release can search the repository too, so it comes last.
    if assumes_terraform_1_7(file, diagnostics, files)
        && runs_before(MinorRelease::new(1, 7), &file.path, files)
    {
        member.refuted |= Assumptions::TERRAFORM_1_7;
    }
    report.set_member(&file.path, member);
}

/// Checks whether a file has a diagnostic that only holds from Terraform 1.7 on.
fn assumes_terraform_1_7(
    file: &ModuleFile,
    module_diagnostics: &[Diagnostic],
    files: Files<'_>,
) -> bool {
    let assumes_release =
        |diagnostic: &Diagnostic| diagnostic.assumptions.intersects(Assumptions::TERRAFORM_1_7);
    if module_diagnostics.iter().any(&assumes_release) {
        return true;
    }

    // A test can also get such a diagnostic from the check of the single file.
    file.role == Role::Test
        && files.engine().file_report(&file.path, files).diagnostics.iter().any(assumes_release)
}

/// Checks whether only the releases before `release` can run the module of the file at `path`.
pub(crate) fn runs_before(release: MinorRelease, path: &Path, files: Files<'_>) -> bool {
    let Some(directory) = owning_module(path, files) else { return false };
    let module = files.get::<Module>(&directory);
    Toolchain::of(&module, files).is_before(release)
}

/// Adds the lock file in `directory` to the checked files if it is broken. It would not be found otherwise,
/// as the search for files skips hidden ones.
pub(crate) fn attach_broken_lock_file(directory: &Path, files: Files<'_>, report: &mut UnitReport) {
    if files.get::<LockedProviders>(directory).is_broken {
        report.attachments.push(directory.join(LOCK_FILE));
        let reason = SchemaLimit::BrokenLockFile { name: LOCK_FILE };
        report.omissions.add(OmissionKind::Resources, reason, None);
    }
}
