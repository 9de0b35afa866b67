//! The analyzer of Terraform, whose units are modules.

mod checked;
mod module_check;
mod omissions;
mod queries;
mod roots;
mod secrets;
mod shared;

pub(super) use roots::Roots;
pub(crate) use secrets::SecretNames;

use super::deployed::with_added_files;
use super::deployment::orchestrator;
use super::editor::owning_module;
use super::environments::declared::{
    all_tables, all_users_of, missing_file_errors, unused_names, users_of,
};
use super::grammar;
use super::model::{
    FileDefinitions, FileReferences, Module, ModuleFile, Role, SymbolKind, callers,
    has_finite_calls, is_hidden_code, local_calls, module_directory, module_paths,
    modules_with_inputs, reachable,
};
use super::providers::{self, LOCK_FILE, Locks};
use super::typing::Interface;
use crate::analysis::editor::Editor;
use crate::analysis::{Analyzer, FileReport, SingleFile, UnitReport};
use crate::config::{ConfigError, LoadedConfig};
use crate::db::{Files, parent};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::full_diagnostic::FullDiagnostic;
use crate::languages::{FileType, Semantics};
use crate::omission::OmissionKind;
use crate::path::file_name;
use crate::providers::Use;
use crate::schema::{BodyId, Schema};
use crate::span::Span;
use crate::terraform::tool::Toolchain;
use crate::text::find_word;
use crate::version::Release;
use checked::CheckedModule;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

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

    fn index(&self, path: &Path, files: Files<'_>) {
        if !self.is_attachment(path) {
            files.get::<FileDefinitions>(path);
            files.get::<FileReferences>(path);
        }
    }

    fn prerequisites(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        local_calls(unit, files).to_vec()
    }

    fn units_with_inputs_from(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let owner = module_paths(unit, files).first().and_then(|path| owning_module(path, files));
        let Some(owner) = owner else { return Vec::new() };
        // Even a module without variables gets its versions from its callers.
        reachable(&owner, |caller| local_calls(caller, files)).collect()
    }

    fn receivers_of_outputs(
        &self,
        unit: &Path,
        sources: &HashSet<&Path>,
        files: Files<'_>,
    ) -> Vec<PathBuf> {
        let calls_source =
            local_calls(unit, files).iter().any(|called| sources.contains(&**called));
        if !calls_source || !has_finite_calls(unit, files) {
            return Vec::new();
        }

        let interface = Interface::of(unit, files);
        let receivers = interface.receivers_of_outputs(sources).into_iter();
        receivers.flat_map(|receiver| modules_with_inputs(receiver, files)).collect()
    }

    fn units_with_values_in(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        all_users_of(path, files).iter().flat_map(|user| modules_with_inputs(user, files)).collect()
    }

    fn may_lack_values(&self, path: &Path, has_broken_files: bool, files: Files<'_>) -> bool {
        // A test can run any module.
        if has_broken_files && Role::of_file(path) == Role::Test {
            return true;
        }

        // Outputs can come from a module that is not known, through other calls.
        reachable(module_directory(path), |caller| local_calls(caller, files)).skip(1).any(
            |directory| {
                let module = files.get::<Module>(&directory);
                !module.is_complete
                    || module
                        .symbols(SymbolKind::Module)
                        .any(|call| module.called(call, files).is_none())
            },
        )
    }

    fn may_concern_other_units(&self, broken: &Path, files: Files<'_>) -> bool {
        Role::of_file(broken) != Role::Values
            && (files.text(broken).is_none_or(|text| find_word(&text, "source").is_some())
                || !callers(parent(broken), files).is_empty()
                || !orchestrator(files).deployments_of(parent(broken), files).is_empty())
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        (self.is_attachment(path) || !is_hidden_code(path))
            .then(|| module_directory(path).to_owned())
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        module_paths(unit, files)
    }

    fn dependencies(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let mut needed = local_calls(unit, files).to_vec();
        let paths = module_paths(unit, files);
        if paths.iter().all(|path| Role::of_file(path) == Role::Values) {
            needed.extend(paths.first().and_then(|path| owning_module(path, files)));
        }
        for values in paths.iter().filter(|path| Role::of_file(path) == Role::Values) {
            needed.extend(users_of(values, files).iter().filter(|user| *user != unit).cloned());
        }

        for deployment in orchestrator(files).deployments_of(unit, files) {
            needed.extend(deployment.configs.iter().chain(&deployment.templates).cloned());
            needed.push(deployment.directory.clone());
        }
        needed
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        secrets::of_file(path, files)
    }

    fn secrets_in_inputs(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        secrets::in_declared_file(path, files)
    }

    fn config_errors(&self, configs: &[Arc<LoadedConfig>], files: Files<'_>) -> Vec<ConfigError> {
        all_tables(configs)
            .flat_map(|(table, directory)| missing_file_errors(table, directory, files))
            .collect()
    }

    fn unused_settings(
        &self,
        configs: &[Arc<LoadedConfig>],
        units: &[&Path],
        files: Files<'_>,
    ) -> Vec<(PathBuf, String)> {
        unused_names(configs, units, files)
    }

    fn providers(&self, unit: &Path, files: Files<'_>) -> Vec<Use> {
        let module = files.get::<Module>(unit);
        let deployed = with_added_files(&module, files);
        providers::usage(deployed.as_ref().unwrap_or(&module), files)
    }

    fn needs_newer_tool(&self, path: &Path, files: Files<'_>) -> bool {
        Toolchain::of(&files.get::<Module>(module_directory(path)), files).is_newer_than_tables()
    }

    fn grammar(&self, path: &Path, _: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        Some(grammar::of_file(path)?.root())
    }

    fn editor(&self) -> &'static dyn Editor {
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
        for error in &files.get::<Locks>(unit).errors {
            report.add(&unit.join(LOCK_FILE), error.clone());
        }

        for (file, member) in module.files.iter().zip(members).filter(|(file, _)| file.is_own()) {
            let is_unreadable = file.role.is_configuration()
                && file.is_broken()
                && files.text(&file.path).is_none();
            if is_unreadable {
                report.unread.push(file.path.clone());
            }

            // Finding the other modules with this file searches the repository, so it is only done if needed.
            let mut member = member.clone();
            let diagnostics = &mut member.diagnostics;
            if diagnostics.iter().any(|found| checked.may_depend_on_others(found)) {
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

/// Checks whether a diagnostic in a file assumes Terraform 1.7, but an earlier release runs its module.
fn has_error_of_later_release(
    file: &ModuleFile,
    from_module: &[FullDiagnostic],
    files: Files<'_>,
) -> bool {
    let assumes = |found: &Diagnostic| found.assumptions.meet(Assumptions::TERRAFORM_1_7);
    let is_assumed = from_module.iter().any(|found| assumes(found))
        || (file.role == Role::Test
            && files.engine().file_report(&file.path, files).diagnostics.iter().any(assumes));

    // Finding the release can search the repository, so it comes last.
    let is_earlier = |directory: PathBuf| {
        Toolchain::of(&files.get::<Module>(&directory), files).is_before(Release::new(1, 7))
    };
    is_assumed && owning_module(&file.path, files).is_some_and(is_earlier)
}

/// Adds the lock file in `directory` to the checked files if it is broken. It would not be found otherwise,
/// as the search for files skips hidden ones.
pub(crate) fn attach_broken_lock_file(directory: &Path, files: Files<'_>, report: &mut UnitReport) {
    if files.get::<Locks>(directory).is_broken {
        report.attachments.push(directory.join(LOCK_FILE));
        let reason =
            format!("`{LOCK_FILE}` is broken, so the versions of the providers are not known");
        report.omissions.add(OmissionKind::Resources, &reason, None);
    }
}
