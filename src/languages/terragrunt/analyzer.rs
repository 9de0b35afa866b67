//! The analyzer of Terragrunt. Each configuration file is checked on its own, so a `unit` in this file is
//! the path of a configuration. Generated files are checked as a part of their Terraform module.

use super::VALUES_FILE;
use super::arguments::possibly_ignored_files;
use super::checks::{reason_for_unchecked_inputs, report_unit_failures};
use super::model::evaluation::UnitEvaluator;
use super::model::reads::UnitReads;
use super::model::stacks::find_stack_file;
use super::model::unit::UnitPlace;
use super::{ConfigReaders, TERRAGRUNT, TerragruntUnit};
use crate::db::{Files, Listing, ParsedFile, parent};
use crate::diagnostic::omission::OmissionKind;
use crate::languages::interface::editor::LanguageEditor;
use crate::languages::interface::{Analyzer, Reads, UnitEdge, UnitReport};
use crate::languages::table_checker::TableAnalyzer;
use crate::languages::terraform::analyzer::attach_broken_lock_file;
use crate::languages::terraform::analyzer::loaded_files::ignored_code;
use crate::languages::terragrunt::checks::report_expansion;
use crate::schema::{BodyId, Schema};
use crate::source::file_types::{Family, FileType, Semantics};
use crate::span::Span;
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The analyzer, the editor and the orchestrator for Terragrunt.
#[derive(Default)]
pub(crate) struct Terragrunt;

impl Analyzer for Terragrunt {
    /// A file belongs to Terragrunt by its name, or because a unit includes or reads it.
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool {
        let has_terragrunt_name = file_type.semantics() == Semantics::Terragrunt;
        if file_type != FileType::HCL && !path.ends_with("root.hcl") {
            return has_terragrunt_name;
        }

        // Other tools also use `root.hcl` and other `*.hcl` files. So two of three signs are required: the
        // file has a Terragrunt name, it has a Terragrunt block or attribute, and a unit uses it. The third
        // sign is checked last, since it needs a search of the repository.
        let has_known_item = has_terragrunt_item(&files.get::<ParsedFile>(path));
        if has_terragrunt_name && has_known_item {
            return true;
        }
        (has_terragrunt_name || has_known_item) && ConfigReaders::around(path, files).is_used(path)
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(path.to_owned())
    }

    fn members(&self, unit: &Path, _: Files<'_>) -> Vec<PathBuf> {
        vec![unit.to_owned()]
    }

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<UnitEdge> {
        super::edges::config_edges(unit, files)
    }

    fn add_reads(&self, reads: &mut Reads, files: Files<'_>) {
        let unit = files.get::<TerragruntUnit>(&reads.directory);
        let evaluator = UnitEvaluator::new(files);

        // The other configurations in the directory are evaluated there when a unit reads them.
        let listing = files.get::<Listing>(&reads.directory);
        let others = listing
            .entries
            .iter()
            .filter(|entry| entry.file_type.is_some())
            .map(|entry| &entry.path);
        let others = others.filter(|path| {
            !unit.configs.contains(path) && self.handles(path, files.file_type(path), files)
        });

        for path in unit.configs.iter().chain(others) {
            let (file, config) =
                (files.get::<ParsedFile>(path), evaluator.config(path, UnitPlace::of(&unit)));
            for item in file.document().into_iter().flat_map(|document| document.top_level().iter())
            {
                config.add_reads(item, reads);
            }
        }
    }

    fn run_directories(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let units = ConfigReaders::around(path, files).units_using(path, files);
        units.iter().map(|unit| unit.directory.clone()).collect()
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        super::model::secrets::secret_spans(path, files).to_vec()
    }

    fn names_of_secrets(&self, path: &Path, files: Files<'_>) -> Vec<String> {
        super::model::secrets::names_of_secrets(path, files)
    }

    fn grammar(&self, path: &Path, files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        TableAnalyzer.grammar(path, files)
    }

    fn needs_newer_tool(&self, path: &Path, files: Files<'_>) -> bool {
        TableAnalyzer.needs_newer_tool(path, files)
    }

    fn editor(&self) -> &'static dyn LanguageEditor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let mut report = TableAnalyzer.check(unit, files);

        // The code in a `generate` block gets the diagnostics of Terraform.
        let passes = files.engine().passes(&mut iter::once(unit), files);
        if passes.need_analysis_of(Family::Terragrunt) || passes.need_analysis_of(Family::Terraform)
        {
            report_unit_failures(unit, &mut report, files);
        }

        if find_stack_file(parent(unit), files).is_some_and(|stack_file| stack_file == unit) {
            report_expansion(unit, &mut report, files);
            report.add_loaded(&files.get::<UnitReads>(parent(unit)).required, files);
            report.add_loaded(files.file(parent(unit), VALUES_FILE), files);
        }

        let model = files.get::<TerragruntUnit>(parent(unit));
        if model.is_configured_by(unit) {
            report.add_loaded(loaded_files(&model, files), files);
            attach_broken_lock_file(parent(unit), files, &mut report);
            if let Some(reason) = reason_for_unchecked_inputs(unit, files) {
                report.omissions.add(OmissionKind::Unit, reason, None);
            }
        }
        report
    }
}

/// Returns the files that a run of a unit loads: its includes, what they read, values, variable files, and ignored code.
fn loaded_files(unit: &TerragruntUnit, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths = possibly_ignored_files(unit, files);
    paths.extend_from_slice(&unit.configs);
    paths.extend(unit.configs.iter().filter_map(|config| files.file(parent(config), VALUES_FILE)));
    paths.extend_from_slice(&files.get::<UnitReads>(&unit.directory).required);
    for directory in iter::once(&unit.directory).chain(&unit.modules) {
        paths.extend(ignored_code(directory, files));
    }
    paths
}

/// Checks whether a file has a top-level block or attribute that Terragrunt knows.
fn has_terragrunt_item(file: &ParsedFile) -> bool {
    let Some(document) = file.document() else { return false };

    let grammar = TERRAGRUNT.top_level();
    document.top_level().iter().any(|item| {
        let name = item.name();
        grammar.block(&name).is_some() || grammar.attribute(&name).is_some()
    })
}
