//! Answers the questions of the Terraform code about the units that run a module.

use super::arguments::{UsedVariableFiles, may_pass_variable};
use super::input_keys::PossibleInputs;
use super::model::stacks::{StackExpansion, StackIndex, doubt_about_stack};
use super::model::unit::{
    GeneratedCalls, RepositoryTemplates, find_unit_file, mentions_directory, templates_of,
};
use super::planning::is_planned_in;
use super::unit_values::unit_values;
use super::{STACK_FILE, Terragrunt, TerragruntUnit, UnitIndex, module_rename};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::languages::interface::symbols::SymbolRename;
use crate::languages::terraform::deployment::{
    Deployment, GeneratedFiles, Orchestrator, UnitModule, UnitValues,
};
use crate::languages::terraform::editor::{RenameVerdict, UseSearch};
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::source::file_types::UNIT_FILE;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Orchestrator for Terragrunt {
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment> {
        Arc::clone(&files.get::<TerragruntUnit>(directory).deployment)
    }

    fn generated_by(&self, deployment: &Deployment, files: Files<'_>) -> Arc<GeneratedFiles> {
        files.get(&deployment.directory)
    }

    fn templates_of(&self, deployment: &Deployment, files: Files<'_>) -> Vec<PathBuf> {
        templates_of(deployment, files)
    }

    fn remote_module_of(&self, directory: &Path, files: Files<'_>) -> Option<UnitModule> {
        let unit = files.get::<TerragruntUnit>(directory);
        let source = unit.remote_source.clone()?;
        let location = unit.locate_module(files).ok()?;

        let unit_file = unit.configs.first()?;
        let span = match &unit.source_location {
            Some((file, span)) if file == unit_file => *span,
            _ => {
                let file = files.get::<ParsedFile>(unit_file);
                file.document()?.top_level().iter().next()?.name_span()
            }
        };
        Some(UnitModule { location, source, span })
    }

    fn units_of_stack(&self, directory: &Path, files: Files<'_>) -> (Vec<Arc<Deployment>>, bool) {
        let Some(file) = files.file(directory, STACK_FILE) else { return (Vec::new(), true) };

        let stack = files.get::<StackExpansion>(directory);
        let units = stack.units().map(|instance| self.deployment_in(&instance.directory, files));
        (
            units.collect(),
            stack.unexpanded.is_empty() && doubt_about_stack(&files.get(&file)).is_none(),
        )
    }

    fn instances_of_unit(&self, directory: &Path, files: Files<'_>) -> Vec<Arc<Deployment>> {
        let unit_file = directory.join(UNIT_FILE);
        let stacks = StackIndex::around(&unit_file, files);
        stacks
            .instances_of(&unit_file)
            .iter()
            .map(|instance| self.deployment_in(&instance.directory, files))
            .collect()
    }

    fn is_planned_in_place(&self, directory: &Path, files: Files<'_>) -> bool {
        let unit_file = find_unit_file(directory, files);
        let stack_file = files.file(directory, STACK_FILE);
        unit_file.iter().chain(&stack_file).any(|config| is_planned_in(directory, config, files))
    }

    fn has_deployments(&self, directory: &Path, files: Files<'_>) -> bool {
        !UnitIndex::around(directory, files).units.is_empty()
    }

    fn deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>> {
        UnitIndex::around(module, files)
            .units_running(module)
            .map(|unit| Arc::clone(&unit.deployment))
            .collect()
    }

    fn unexpanded_deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>> {
        let index = UnitIndex::around(module, files);
        let in_place = index.units_running(module).filter(|unit| unit.instance.is_none());
        let copied = index.only_copied.iter().filter(|unit| unit.may_run(module));
        in_place.chain(copied).map(|unit| Arc::clone(&unit.deployment)).collect()
    }

    fn is_template(&self, path: &Path, files: Files<'_>) -> bool {
        files.get::<RepositoryTemplates>(&files.repository(parent(path))).0.contains(path)
    }

    fn uses_variable_file(&self, path: &Path, files: Files<'_>) -> bool {
        files.get::<UsedVariableFiles>(&files.repository(parent(path))).0.contains(path)
    }

    fn find_setter(&self, module: &Path, name: &str, files: Files<'_>) -> Option<PathBuf> {
        let has_input = |path: &&PathBuf| files.get::<PossibleInputs>(path).names.may_contain(name);

        UnitIndex::around(module, files).units_running(module).find_map(|unit| {
            if let Some(config) = unit.configs.iter().find(has_input) {
                return Some(config.clone());
            }
            let may_set = unit.has_unknown_include || may_pass_variable(unit, name, files);
            may_set.then(|| unit.configs.first().unwrap_or(&unit.directory).clone())
        })
    }

    fn generated_texts(&self, module: &Path, files: Files<'_>) -> Vec<Arc<str>> {
        let index = UnitIndex::around(module, files);
        let calls = files.get::<GeneratedCalls>(&files.repository(module));

        let calling_texts = calls.0.iter().filter(|text| mentions_directory(text, module)).cloned();
        let added_files = index.units_running(module).flat_map(|unit| unit.generated(files));
        calling_texts.chain(added_files.map(|file| Arc::clone(&file.text))).collect()
    }

    fn values_of(
        &self,
        deployment: &Deployment,
        purpose: EvaluationPurpose,
        files: Files<'_>,
    ) -> Result<UnitValues, UnknownUnitInputs> {
        unit_values(&files.get(&deployment.directory), purpose, files)
    }

    fn check_rename(
        &self,
        rename: &SymbolRename<'_>,
        module: &Path,
        files: Files<'_>,
    ) -> RenameVerdict {
        module_rename::check(&UseSearch { rename, home: module, files })
    }
}
