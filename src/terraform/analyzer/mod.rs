//! Terraform: checks each module.
//!
//! A module is first checked with its own files. Only if that finds something is the repository
//! searched for what can refute it: Terragrunt units, and modules that share its files.

mod generated;
mod omissions;
mod opentofu;
mod shared;
mod types;

use crate::analysis::editor::Editor;
use crate::analysis::{Analyzer, FileReport, SingleFile, UnitReport};
use crate::db::{Derived, Files};
use crate::diagnostic::{Assumptions, FileDiagnostic};
use crate::languages::{FileType, Semantics};
use crate::lints;
use crate::messages::unknown_symbol;
use crate::omission::{OmissionKind, Omissions};
use crate::path::file_name;
use crate::schema::{BodyId, Schema};
use crate::terraform::providers::{LOCK_FILE, Locks};
use crate::terraform::{
    Callers, Calls, Gap, Index, ModuleContext, ModuleFiles, ModulePass, checks, grammar,
    module_directory,
};
use crate::terragrunt::Units;
use foldhash::HashMap;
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
            report.diagnostics.extend(grammar::check_blocks(file.document, path));
        }
    }

    fn index(&self, path: &Path, files: Files<'_>) {
        if !self.is_attachment(path) {
            files.get::<Index>(path);
        }
    }

    fn build(&self, unit: &Path, files: Files<'_>) {
        files.get::<Calls>(unit);
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(module_directory(path).to_owned())
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        ModuleFiles::paths(unit, files)
    }

    fn dependencies(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let mut needed = files.get::<Calls>(unit).0.clone();
        for runner in Units::around(unit, files).running(unit) {
            needed.extend(
                runner.configs.iter().chain(&runner.templates).chain([&runner.directory]).cloned(),
            );
        }
        needed
    }

    fn providers(&self, unit: &Path, files: Files<'_>) -> Vec<crate::providers::Use> {
        let module = files.get::<ModuleFiles>(unit);
        let whole = generated::with_generated(&module, files);
        crate::terraform::providers::usage(whole.as_ref().unwrap_or(&module), files)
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
        let mut report = UnitReport::default();
        report.omissions.extend(&checked.omissions);
        attach_broken_lock_file(unit, files, &mut report);
        for error in &files.get::<Locks>(unit).errors {
            report.add(&unit.join(LOCK_FILE), error.clone());
        }
        if opentofu::is_for_opentofu(&checked.module, files) {
            for file in &checked.module.files {
                report.member_mut(&file.path).refuted = Assumptions::TERRAFORM;
            }
        }
        let own = checked
            .module
            .files
            .iter()
            .filter(|file| !file.is_generated && file.index.names.role.is_configuration());
        let unread =
            own.filter(|file| file.index.names.incomplete && files.text(&file.path).is_none());
        report.unread.extend(unread.map(|file| file.path.clone()));
        for (file, span) in &files.get::<crate::terraform::typing::Analysis>(unit).sensitive {
            report.member_mut(&checked.module.files[*file].path).sensitive.push(*span);
        }
        for found in checked.found.chunk_by(|a, b| a.file == b.file) {
            let file = &checked.module.files[found[0].file];
            let mut diagnostics = found.iter().map(|found| found.diagnostic.clone()).collect();
            if found.iter().any(is_refutable) {
                shared::reconcile(
                    &checked.module,
                    file,
                    &mut diagnostics,
                    &mut report.omissions,
                    files,
                );
            }
            for diagnostic in diagnostics {
                report.add(&file.path, diagnostic);
            }
        }
        report
    }
}

/// Makes the lock file in `directory` a part of the run if it is broken. A search skips hidden files.
pub(crate) fn attach_broken_lock_file(directory: &Path, files: Files<'_>, report: &mut UnitReport) {
    if files.get::<Locks>(directory).is_broken {
        report.attachments.push(directory.join(LOCK_FILE));
        let reason =
            format!("`{LOCK_FILE}` is broken, so the versions of the providers are not known");
        report.omissions.add(OmissionKind::Resources, &reason, None);
    }
}

/// Checks whether files outside of the module can show that a diagnostic is wrong.
fn is_refutable(found: &FileDiagnostic) -> bool {
    let local = [
        &lints::missing_description::DECLARATION,
        &lints::naming_convention::DECLARATION,
        &lints::unpinned_module::DECLARATION,
        &lints::untyped_variable::DECLARATION,
    ];
    local.iter().all(|lint| lint.name != found.diagnostic.lint)
}

/// A module with the diagnostics that it has if no other module shares its files.
struct CheckedModule {
    module: Arc<ModuleFiles>,
    /// The diagnostics, sorted by file and span.
    found: Vec<FileDiagnostic>,
    omissions: Omissions,
}

impl Derived for CheckedModule {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let own = files.get::<ModuleFiles>(directory);
        // An undefined name needs the search in any case.
        let is_closed = own.module().undefined().next().is_none();
        let alone = is_closed.then(|| check(Arc::clone(&own), files));
        let needs_search = alone.as_ref().is_none_or(|alone| alone.found.iter().any(is_refutable));
        match needs_search.then(|| generated::with_generated(&own, files)).flatten() {
            Some(whole) => check(Arc::new(whole), files),
            None => alone.unwrap_or_else(|| check(own, files)),
        }
    }
}

fn check(module: Arc<ModuleFiles>, files: Files<'_>) -> CheckedModule {
    let mut omissions = Omissions::default();
    let mut found = run_lints(&module, files, &mut omissions);
    found.retain(|found| !module.files[found.file].is_generated);
    found.sort_by_key(|found| (found.file, found.diagnostic.span));
    CheckedModule { module, found, omissions }
}

/// Runs the lints of modules.
fn run_lints(
    unit: &ModuleFiles,
    files: Files<'_>,
    omissions: &mut Omissions,
) -> Vec<FileDiagnostic> {
    if unit.files.is_empty() {
        return Vec::new();
    }
    let mut own = unit.files.iter().filter(|file| !file.is_generated).map(|file| &*file.path);
    let passes = files.engine().passes(&mut own, files);
    let mut module = unit.module();
    let mut found = Vec::new();
    if !unit.has_terragrunt_unit
        && let Some((file, reference)) = module.fragment_reference()
        && files.get::<Callers>(&unit.directory).0.is_empty()
    {
        if module.is_complete {
            found.push(FileDiagnostic {
                file,
                diagnostic: unknown_symbol::fragment(reference.span),
            });
        }
        module.gaps.push(Gap::unknown("it uses variables but defines none"));
        module.is_complete = false;
    }
    let sources = module.calls().filter_map(|(_, call)| call.path());
    let called: HashMap<_, _> =
        sources.filter_map(|source| Some((source, unit.called(source, files)?))).collect();
    let called: HashMap<_, _> =
        called.iter().map(|(source, unit)| (*source, unit.module())).collect();
    let texts = |at: usize| generated::related(&unit.files[at], files);
    let context = ModuleContext { texts: &texts, options: &passes.options };
    for (_, ModulePass(check)) in passes.of_type() {
        check(&module, &|source| called.get(source), &context, &mut found);
    }
    types::check(unit, files, &mut found, omissions);
    omissions::add_names(unit, &module, omissions);
    omissions::add_values(unit, omissions);
    omissions::add_calls(&module, &|source| called.get(source), omissions);
    found.extend(checks::check(unit, &module, &texts, files));
    found
}
