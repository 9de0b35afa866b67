//! Turns the files of the [`Environments`] of a module into scenarios.

use super::environments::{Environment, Environments};
use super::scenario::{Layer, Scenario, Unset};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::path::is_same_path;
use crate::terraform::model::SymbolKind;
use crate::terraform::typing::Typing;
use crate::terraform::typing::inputs::{Given, check_values};
use crate::types::StepBudget;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// The files of values in other directories that were checked against a module, with the mistakes in them.
pub(super) type CheckedFiles = BTreeMap<PathBuf, Vec<Diagnostic>>;

pub(super) struct ValueReader<'a> {
    pub(super) typing: &'a Typing,
    pub(super) files: Files<'a>,
    /// The steps for validating all inputs of the module.
    pub(super) budget: Rc<StepBudget>,
    pub(super) checked_files: CheckedFiles,
}

impl<'a> ValueReader<'a> {
    pub(super) fn new(typing: &'a Typing, files: Files<'a>) -> Self {
        let budget = Rc::new(StepBudget::with_steps(typing.steps_left));
        Self { typing, files, budget, checked_files: CheckedFiles::new() }
    }

    pub(super) fn read_all(&mut self, paths: &[PathBuf]) -> Vec<Layer> {
        paths.iter().map(|path| Layer::new(path.clone(), self.read(path), self.files)).collect()
    }

    /// Returns a scenario for each environment. Without any, there is one with only the `automatic` files.
    pub(super) fn scenarios(
        &mut self,
        environments: &Environments,
        automatic: &[Layer],
    ) -> Vec<Scenario> {
        let base = Scenario {
            layers: automatic.to_vec(),
            unset: Unset::RealDefault,
            ..Scenario::default()
        };
        if environments.selected.is_empty() {
            return vec![base];
        }

        // It is not known which runs use the shared files, so these are only checked.
        self.read_all(&environments.shared);

        let mut scenarios = Vec::new();
        for Environment { path, is_sample, set_elsewhere } in &environments.selected {
            let mut given = self.read(path);
            if *is_sample {
                self.checked_files.insert(path.clone(), Vec::new());
                given = self.without_sample_values(&given);
            }
            given.extend(set_elsewhere.iter().copied().map(Given::unknown));

            let mut scenario = Scenario { environment: Some(path.clone()), ..base.clone() };
            scenario.layers.push(Layer::new(path.clone(), given, self.files));
            scenarios.push(scenario);
        }
        scenarios
    }

    /// Returns the checked values in a file.
    fn read(&mut self, path: &Path) -> Vec<Given> {
        let Self { typing, files, .. } = *self;
        let module = &typing.interface.module;

        // A file that cannot be read may set any variable.
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else {
            return module
                .symbols(SymbolKind::Variable)
                .map(|any| Given::unknown(any.id))
                .collect();
        };

        let own = module.file_ids().find(|id| is_same_path(&module.files[*id].path, path));
        if let Some(checked_with_module) = own.and_then(|id| typing.given.files.get(&id)) {
            return checked_with_module.clone();
        }

        // A search skips hidden and ignored files, so their mistakes are reported at the variables.
        let is_confidential = files.is_confidential(path);
        let is_shown = !is_confidential && parent(path) != module.directory;

        let mut given = Vec::new();
        let mut mistakes = Vec::new();
        for mut assignment in check_values(
            document.top_level().iter(),
            is_confidential,
            &typing.interface,
            &self.budget,
        ) {
            if is_shown && !assignment.input.is_secret {
                mistakes.extend(assignment.checked.take_warnings(module, files));
            }
            given.push(assignment.into());
        }
        self.checked_files.insert(path.to_owned(), mistakes);
        given
    }

    /// Makes the values of a sample unknown. One that only repeats its default does not ask for a change.
    fn without_sample_values(&self, sample: &[Given]) -> Vec<Given> {
        let defaults = &self.typing.given.defaults;
        let differs = |given: &&Given| {
            defaults.get(&given.variable).is_none_or(|default| default.value != given.value)
        };
        sample.iter().filter(differs).map(|given| Given::unknown(given.variable)).collect()
    }
}
