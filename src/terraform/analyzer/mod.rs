//! The analyzer of Terraform, whose units are modules.

mod checked;
mod input_dependence;
mod module_check;
mod omissions;
mod queries;
mod roots;
mod secrets;
mod shared;

pub(crate) use input_dependence::spans_depending_on_inputs;
pub(super) use roots::RootModules;
pub(crate) use secrets::{
    SecretNames, in_other_file as secrets_in_other_file, in_shared_file as secrets_in_shared_file,
};

use super::deployed::with_added_files;
use super::deployment::orchestrator;
use super::editor::owning_module;
use super::grammar;
use super::model::{
    FileDefinitions, FileReferences, Module, ModuleFile, Role, SymbolKind, callers, is_hidden_code,
    local_calls, module_directory, module_paths, reachable,
};
use super::providers::{self, LOCK_FILE, LockedProviders};
use crate::analysis::editor::LanguageEditor;
use crate::analysis::{Analyzer, FileReport, SingleFile, UnitEdge, UnitReport};
use crate::db::{Files, parent};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::{OmissionKind, SchemaLimit};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::{FileType, Semantics};
use crate::path::file_name;
use crate::providers::UsedProvider;
use crate::schema::{BodyId, Schema};
use crate::span::Span;
use crate::terraform::tool::Toolchain;
use crate::text::find_word;
use crate::version::MinorRelease;
use checked::CheckedModule;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The analyzer of the configuration files, variable files, tests and lock files of Terraform and OpenTofu.
#[derive(Default)]
pub(crate) struct Terraform;

impl Analyzer for Terraform {
    fn handles(&self, path: &Path, file_type: FileType, _: Files<'_>) -> bool {
        file_type.semantics() == Semantics::Terraform || self.is_attachment(path)
    }

    fn is_attachment(&self, path: &Path) -> bool {
        file_name(path).is_some_and(|name| name == LOCK_FILE)
    }

    fn check_file(&self, file: &SingleFile<'_>, report: &mut FileReport) {
        if let Some(path) = file.grammar_path {
            let check = || grammar::check_blocks(file.document, path);
            report.diagnostics.extend_from_slice(file.grammar_errors.get_or_init(check));
        }
    }

    fn prerequisites(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        local_calls(unit, files).to_vec()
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

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        secrets::of_file(path, files)
    }

    fn providers(&self, unit: &Path, files: Files<'_>) -> Vec<UsedProvider> {
        let module = files.get::<Module>(unit);
        let deployed = with_added_files(&module, files);
        providers::provider_usage(deployed.as_ref().unwrap_or(&module), files)
    }

    fn needs_newer_tool(&self, path: &Path, files: Files<'_>) -> bool {
        let module = files.get::<Module>(module_directory(path, files));
        Toolchain::of(&module, files).is_newer_than_tables()
    }

    fn grammar(&self, path: &Path, _: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        Some(grammar::of_file(path)?.root())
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

        attach_broken_lock_file(unit, files, &mut report);
        for error in &files.get::<LockedProviders>(unit).errors {
            report.add(&unit.join(LOCK_FILE), error.clone());
        }

        for (file, member) in module.files.iter().zip(members) {
            if !file.is_own() {
                continue;
            }

            let is_unreadable = file.role.is_configuration()
                && file.is_broken()
                && files.text(&file.path).is_none();
            if is_unreadable {
                report.unread.push(file.path.clone());
            }

            // Finding the other modules with this file searches the repository, so it is only done if needed.
            let mut member = member.clone();
            let diagnostics = &mut member.diagnostics;
            if diagnostics.iter().any(|diagnostic| checked.may_depend_on_others(diagnostic)) {
                shared::reconcile(&checked, file, diagnostics, &mut report.omissions, files);
            }
            if has_error_of_later_release(file, diagnostics, files) {
                member.refuted = member.refuted.and(Assumptions::TERRAFORM_1_7);
            }
            report.set_member(&file.path, member);
        }
        report
    }
}

/// Caches the definitions and references of a file, so that the files of a large module can be read in parallel.
pub(crate) fn index_terraform_file(path: &Path, files: Files<'_>) {
    if FileType::of(path).semantics() == Semantics::Terraform {
        files.get::<FileDefinitions>(path);
        files.get::<FileReferences>(path);
    }
}

/// Checks whether the check of the file at `path` may lack values although its report lists no omission.
/// `has_broken_files` says whether any file of the run cannot be read.
pub(crate) fn may_lack_values(path: &Path, has_broken_files: bool, files: Files<'_>) -> bool {
    // A test can run any module.
    if has_broken_files && Role::of_file(path) == Role::Test {
        return true;
    }

    // Outputs can come from a module that is not known, through other calls.
    let modules = reachable(module_directory(path, files), |caller| local_calls(caller, files));
    modules.skip(1).any(|directory| {
        let module = files.get::<Module>(&directory);
        let mut calls = module.symbols(SymbolKind::Module);
        !module.is_complete || calls.any(|call| module.called(call, files).is_none())
    })
}

/// Checks whether other units may depend on a Terraform file that cannot be read.
pub(crate) fn may_concern_other_units(broken: &Path, files: Files<'_>) -> bool {
    if Role::of_file(broken) == Role::Values {
        return false;
    }

    // A broken file has no tree to ask, and any call in it needs the word `source`.
    let may_have_call = files.text(broken).is_none_or(|text| find_word(&text, "source").is_some());
    let directory = parent(broken);
    may_have_call
        || !callers(directory, files).is_empty()
        || !orchestrator(files).deployments_of(directory, files).is_empty()
}

/// Checks whether a diagnostic in a file assumes Terraform 1.7, but an earlier release runs its module.
fn has_error_of_later_release(
    file: &ModuleFile,
    module_diagnostics: &[FullDiagnostic],
    files: Files<'_>,
) -> bool {
    let assumes_release =
        |diagnostic: &Diagnostic| diagnostic.assumptions.meet(Assumptions::TERRAFORM_1_7);

    let mut is_assumed = module_diagnostics.iter().any(|diagnostic| assumes_release(diagnostic));
    if !is_assumed && file.role == Role::Test {
        let file_report = files.engine().file_report(&file.path, files);
        is_assumed = file_report.diagnostics.iter().any(assumes_release);
    }
    if !is_assumed {
        return false;
    }

    // Finding the release can search the repository, so it comes last.
    let Some(directory) = owning_module(&file.path, files) else { return false };
    let module = files.get::<Module>(&directory);
    Toolchain::of(&module, files).is_before(MinorRelease::new(1, 7))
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
