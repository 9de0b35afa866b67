//! Answers the questions of the Terraform code about the units that run a module.

use super::symbols::ModuleNames;
use super::unit::mentions_directory;
use super::{Terragrunt, Unit, Units, known_inputs, module_rename};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::terraform::deployment::{Deployment, Inputs, Orchestrator};
use crate::terraform::editor::{UseSearch, Verdict};
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Orchestrator for Terragrunt {
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment> {
        Arc::clone(&files.get::<Unit>(directory).deployment)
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

    fn texts_with_inputs(&self, module: &Path, files: Files<'_>) -> Option<Vec<Arc<str>>> {
        let units = Units::around(module, files);
        let calls = units.generated_calls.iter().filter(|text| mentions_directory(text, module));
        let mut texts: Vec<_> = calls.cloned().collect();

        for unit in units.running(module) {
            let is_computed = |path: &PathBuf| files.get::<InputKeys>(path).are_computed;
            if unit.has_unknown_include || unit.configs.iter().any(is_computed) {
                return None;
            }

            texts.extend(unit.configs.iter().filter_map(|path| files.text(path)));
            texts.extend(unit.generated.iter().map(|file| Arc::clone(&file.text)));
        }
        Some(texts)
    }

    fn inputs_of(
        &self,
        deployment: &Deployment,
        files: Files<'_>,
    ) -> Result<Arc<[Inputs]>, &'static str> {
        known_inputs::unit_inputs(deployment, files)
    }

    fn check_rename(&self, search: &UseSearch<'_>) -> Verdict {
        module_rename::check(search)
    }
}

/// The keys of the `inputs` of a configuration.
struct InputKeys {
    /// Whether there may be keys that are not written in the file.
    are_computed: bool,
}

impl Derived for InputKeys {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let are_computed = match files.get::<ParsedFile>(path).valid_document() {
            Some(document) => ModuleNames::of_inputs(document, &[]).computed_inputs.is_some(),
            None => true,
        };
        Self { are_computed }
    }
}
