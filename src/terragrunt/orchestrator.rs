//! Answers the questions of the Terraform code about the units that run a module.

use super::components::ReadValues;
use super::settings::may_pass_variable;
use super::symbols::ModuleNames;
use super::unit::{config_in, mentions_directory};
use super::{Readers, STACK_FILE, Stacks};
use super::{Terragrunt, Unit, Units, known_inputs, module_rename};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::terraform::deployment::{Deployment, Orchestrator, UnitValues};
use crate::terraform::editor::{UseSearch, Verdict};
use crate::terraform::evaluation::Purpose;
use crate::terraform::model::{Declaration, Module};
use crate::terragrunt::VALUES_FILE;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Orchestrator for Terragrunt {
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment> {
        Arc::clone(&files.get::<Unit>(directory).deployment)
    }

    fn plans(&self, directory: &Path, files: Files<'_>) -> bool {
        let is_planned = |config: PathBuf| {
            let lacks_values = !ReadValues::of(&config, files).required.is_empty()
                && files.file(directory, VALUES_FILE).is_none();
            !is_only_included(&config, files) && !lacks_values && !is_in_catalog(&config, files)
        };
        config_in(directory, files)
            .into_iter()
            .chain(files.file(directory, STACK_FILE))
            .any(is_planned)
    }

    fn deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>> {
        Units::around(module, files)
            .running(module)
            .map(|unit| Arc::clone(&unit.deployment))
            .collect()
    }

    fn is_template(&self, path: &Path, files: Files<'_>) -> bool {
        Units::around(parent(path), files).templates.contains(path)
    }

    fn may_set_variable(&self, module: &Path, name: &str, files: Files<'_>) -> bool {
        let may_have_input = |path: &PathBuf| {
            let keys = files.get::<InputKeys>(path);
            keys.are_computed || keys.names.iter().any(|key| key == name)
        };

        Units::around(module, files).running(module).any(|unit| {
            unit.has_unknown_include
                || unit.configs.iter().any(may_have_input)
                || may_pass_variable(unit, name, files)
        })
    }

    fn generated_texts(&self, module: &Path, files: Files<'_>) -> Vec<Arc<str>> {
        let units = Units::around(module, files);
        let calls = units.generated_calls.iter().filter(|text| mentions_directory(text, module));
        let own = units.running(module).flat_map(|unit| &unit.generated).map(|file| &file.text);
        calls.chain(own).cloned().collect()
    }

    fn values_of(
        &self,
        deployment: &Deployment,
        purpose: Purpose,
        files: Files<'_>,
    ) -> Result<UnitValues, UnknownUnitInputs> {
        known_inputs::unit_values(deployment, purpose, files)
    }

    fn check_rename(&self, search: &UseSearch<'_>) -> Verdict {
        module_rename::check(search)
    }
}

/// Checks whether other units include a configuration, and nothing shows that it is run itself.
fn is_only_included(config: &Path, files: Files<'_>) -> bool {
    let (readers, unit) = (Readers::around(config, files), files.get::<Unit>(parent(config)));
    let deploys = |block: &Declaration| block.resource().is_some() || block.call().is_some();

    readers.is_included(config)
        && match unit.modules.first().map(|module| files.get::<Module>(module)) {
            Some(own) if own.directory == unit.directory => !own.declarations.iter().any(deploys),
            Some(source) => !source.has_primary_file(),
            None => readers
                .units_using(config, files)
                .iter()
                .all(|child| child.directory.starts_with(&unit.directory)),
        }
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
        let names = inputs.found.into_iter().map(|key| key.symbol.name).collect();
        Self { names, are_computed: inputs.computed_inputs.is_some() }
    }
}

/// Checks whether a unit or a stack only exists for stacks to copy it. One in another place may also run on its own.
fn is_in_catalog(config: &Path, files: Files<'_>) -> bool {
    let directory = parent(config);
    let collection = if config.ends_with(STACK_FILE) { "stacks" } else { "units" };

    let is_in_collection = directory.starts_with(files.repository(directory).join(collection))
        || files.ancestors(directory).any(|above| above.ends_with("catalog"));
    is_in_collection && Stacks::copies(directory, files)
}
