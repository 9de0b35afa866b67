//! The [`Engine`] that analyzers call back for the results and the settings of other files.

use super::affected::RunChange;
use super::analyzers::{TOOLS, analyzer_for};
use super::options::Overrides;
use super::results::checked_file::SingleCheck;
use crate::db::{Files, Workspace};
use crate::languages::interface::{Analyzer, EnabledPasses, Engine, FileReport, UnitFileSummary};
use crate::languages::table_checker::ToolRegistry;
use crate::languages::terraform::deployment::Orchestrator;
use crate::languages::terraform::model::copies::{DataDirectory, SourceMap, SourceMapFlags};
use crate::languages::terragrunt;
use crate::languages::terragrunt::Terragrunt;
use crate::lint::settings::FileLintSettings;
use std::path::Path;
use std::sync::Arc;

/// Answers the questions that an analyzer has about other files and languages.
pub(super) struct ProjectEngine;

impl Engine for ProjectEngine {
    fn analyzer(&self, path: &Path, files: Files<'_>) -> Option<&'static dyn Analyzer> {
        analyzer_for(path, files)
    }

    fn has_changed_inputs(&self, path: &Path, files: Files<'_>) -> bool {
        files.option::<RunChange>().is_some_and(|change| change.affects_inputs_in(path, files))
    }

    fn passes(
        &self,
        paths: &mut dyn Iterator<Item = &Path>,
        files: Files<'_>,
    ) -> Arc<EnabledPasses> {
        let mut file_settings =
            paths.map(|path| FileLintSettings::of(path, &files.config(path), files));
        let first = file_settings.next().unwrap_or_else(|| FileLintSettings::without_config(files));

        let mut running_lints = first.running;
        let mut has_mixed_options = false;
        for settings in file_settings.filter(|settings| !Arc::ptr_eq(settings, &first)) {
            running_lints = running_lints.or(settings.running);
            has_mixed_options |= settings.passes.options != first.passes.options;
        }
        if running_lints == first.running && !has_mixed_options {
            return Arc::clone(&first.passes);
        }

        // A lint runs if any of the files enables it.
        let passes = running_lints.passes(first.passes.options.clone());
        let EnabledPasses { custom, migrations, custom_names, .. } = &*first.passes;
        Arc::new(EnabledPasses {
            has_mixed_options,
            custom: custom.clone(),
            migrations: migrations.clone(),
            custom_names: custom_names.clone(),
            ..passes
        })
    }

    fn file_report(&self, path: &Path, files: Files<'_>) -> Arc<FileReport> {
        Arc::clone(&files.get::<SingleCheck>(path).file_check.report)
    }

    fn summary(&self, path: &Path, files: Files<'_>) -> Option<UnitFileSummary> {
        files.get::<SingleCheck>(path).summary.clone()
    }
}

/// Connects the languages with each other and with the lints, and gives them the `options` that are theirs.
pub(super) fn install(workspace: &mut Workspace, options: &Overrides) {
    workspace.install::<&dyn Engine>(&ProjectEngine);
    workspace.install::<&dyn Orchestrator>(&Terragrunt);
    workspace.install(ToolRegistry { standalone: TOOLS, of_other_file: terragrunt::tool_of });

    let mut source_map = options.source_map.clone();
    for entry in &mut source_map {
        entry.directory = workspace.finder.absolute(&entry.directory);
    }
    workspace.set_option(SourceMapFlags(SourceMap::new(&source_map)));

    if let Some(directory) = std::env::var_os("TF_DATA_DIR")
        && !directory.is_empty()
    {
        workspace.set_option(DataDirectory(directory.into()));
    }
}
