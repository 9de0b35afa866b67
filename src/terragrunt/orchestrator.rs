//! Answers the questions of the Terraform code about the units that run a module.

use super::arguments::may_pass_variable;
use super::components::ReadValues;
use super::symbols::ModuleNames;
use super::unit::{config_in, mentions_directory};
use super::unit_values::unit_values;
use super::{
    ConfigReaders, STACK_FILE, StackIndex, Terragrunt, TerragruntUnit, UnitIndex, VALUES_FILE,
    module_rename,
};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::terraform::deployment::{Deployment, Orchestrator, UnitValues};
use crate::terraform::editor::{RenameVerdict, UseSearch};
use crate::terraform::evaluation::EvaluationPurpose;
use crate::terraform::model::{Declaration, Module};
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Orchestrator for Terragrunt {
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment> {
        Arc::clone(&files.get::<TerragruntUnit>(directory).deployment)
    }

    fn plans(&self, directory: &Path, files: Files<'_>) -> bool {
        let unit_file = config_in(directory, files);
        let stack_file = files.file(directory, STACK_FILE);
        unit_file.iter().chain(&stack_file).any(|config| is_planned_in(directory, config, files))
    }

    fn deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>> {
        UnitIndex::around(module, files)
            .running(module)
            .map(|unit| Arc::clone(&unit.deployment))
            .collect()
    }

    fn is_template(&self, path: &Path, files: Files<'_>) -> bool {
        UnitIndex::around(parent(path), files).templates.contains(path)
    }

    fn may_set_variable(&self, module: &Path, name: &str, files: Files<'_>) -> bool {
        UnitIndex::around(module, files).running(module).any(|unit| {
            unit.has_unknown_include
                || unit.configs.iter().any(|path| files.get::<InputKeys>(path).may_have(name))
                || may_pass_variable(unit, name, files)
        })
    }

    fn generated_texts(&self, module: &Path, files: Files<'_>) -> Vec<Arc<str>> {
        let index = UnitIndex::around(module, files);
        let calls = index.generated_calls.iter().filter(|text| mentions_directory(text, module));
        let added = index.running(module).flat_map(|unit| &unit.generated).map(|file| &file.text);
        calls.chain(added).cloned().collect()
    }

    fn values_of(
        &self,
        deployment: &Deployment,
        purpose: EvaluationPurpose,
        files: Files<'_>,
    ) -> Result<UnitValues, UnknownUnitInputs> {
        unit_values(deployment, purpose, files)
    }

    fn check_rename(&self, search: &UseSearch<'_>) -> RenameVerdict {
        module_rename::check(search)
    }
}

/// Checks whether the unit or the stack in `directory`, whose configuration is `config`, is planned there.
fn is_planned_in(directory: &Path, config: &Path, files: Files<'_>) -> bool {
    let lacks_values = !ReadValues::of(config, files).required.is_empty()
        && files.file(directory, VALUES_FILE).is_none();
    !lacks_values && !is_only_included(config, files) && !is_in_catalog(config, files)
}

/// Checks whether other units include a configuration, and nothing shows that it is run itself.
fn is_only_included(config: &Path, files: Files<'_>) -> bool {
    let readers = ConfigReaders::around(config, files);
    if !readers.is_included(config) {
        return false;
    }

    let unit = files.get::<TerragruntUnit>(parent(config));
    let Some(source) = unit.modules.first() else {
        // Without a local module, it counts as a parent if all units that include it are below it.
        let includers = readers.units_using(config, files);
        return includers.iter().all(|includer| includer.directory.starts_with(&unit.directory));
    };

    let module = files.get::<Module>(source);
    if module.directory == unit.directory {
        !module.declarations.iter().any(is_resource_or_call)
    } else {
        !module.has_primary_file()
    }
}

fn is_resource_or_call(declaration: &Declaration) -> bool {
    declaration.resource().is_some() || declaration.call().is_some()
}

/// Checks whether a unit or a stack only exists for stacks to copy it. It has to be in a directory for that
/// purpose, since a source in another place may also run on its own.
fn is_in_catalog(config: &Path, files: Files<'_>) -> bool {
    let directory = parent(config);
    let collection = if config.ends_with(STACK_FILE) { "stacks" } else { "units" };

    let is_in_collection = directory.starts_with(files.repository(directory).join(collection))
        || files.ancestors(directory).any(|above| above.ends_with("catalog"));
    is_in_collection && StackIndex::copies(directory, files)
}

/// The keys of the `inputs` of a configuration.
struct InputKeys {
    names: Vec<String>,
    /// Whether there may be keys that are not written in the file.
    are_computed: bool,
}

impl Derived for InputKeys {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else {
            return Self { names: Vec::new(), are_computed: true };
        };

        // The keys are listed once for each module, so any single directory gives their names.
        let inputs = ModuleNames::of_inputs(document, &[PathBuf::new()]);
        let names = inputs.occurrences.into_iter().map(|key| key.symbol.name).collect();
        Self { names, are_computed: inputs.computed_inputs.is_some() }
    }
}

impl InputKeys {
    fn may_have(&self, name: &str) -> bool {
        self.are_computed || self.names.iter().any(|key| key == name)
    }
}
