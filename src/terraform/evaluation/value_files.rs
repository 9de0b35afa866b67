//! Turns the files of the [`Guess`] of a module into scenarios.

use super::scenario::{Layer, Scenario, Unset};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::full::FullDiagnostic;
use crate::messages::invalid_value;
use crate::path::is_same_path;
use crate::source::is_outside;
use crate::syntax::document::Node;
use crate::terraform::environments::declared;
use crate::terraform::environments::guess::{Guess, GuessedEnvironment};
use crate::terraform::environments::value_files::is_loaded_automatically;
use crate::terraform::model::{Role, SymbolKind, missing_generated_files};
use crate::terraform::typing::Typing;
use crate::terraform::typing::inputs::{Given, Placement, ValueFile};
use crate::types::StepBudget;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// The files of values in other directories that were checked against a module, with the mistakes in them.
pub(super) type CheckedFiles = BTreeMap<PathBuf, Vec<FullDiagnostic>>;

pub(crate) struct ValueReader<'a> {
    pub(super) typing: &'a Typing,
    pub(super) files: Files<'a>,
    /// The steps for validating all inputs of the module.
    pub(super) budget: Rc<StepBudget>,
    pub(super) checked_files: CheckedFiles,
    /// The files that only some unknown runs use. They are in no scenario.
    pub(super) shared: Vec<Layer>,
    /// The environments of the module, unless they are guessed.
    pub(crate) declared: Option<Arc<declared::Environments>>,
}

impl<'a> ValueReader<'a> {
    pub(crate) fn new(typing: &'a Typing, files: Files<'a>) -> Self {
        let budget = Rc::new(StepBudget::with_steps(typing.steps_left));
        let declared = declared::Environments::of(&typing.interface.module, files);
        Self {
            typing,
            files,
            budget,
            checked_files: CheckedFiles::new(),
            shared: Vec::new(),
            declared,
        }
    }

    fn read_all(&mut self, paths: &[PathBuf]) -> Vec<Layer> {
        let read = |path: &PathBuf| Layer::new(path.clone(), self.read(path, true), self.files);
        paths.iter().map(read).collect()
    }

    /// Reads the files that Terraform loads by itself, including those that a build still has to generate.
    pub(crate) fn read_automatic(&mut self, environments: &Guess) -> Vec<Layer> {
        let mut layers = self.read_all(&environments.automatic);

        let directory = self.typing.interface.directory();
        for file in missing_generated_files(directory, self.files).into_iter().flatten() {
            if is_loaded_automatically(file.name.as_ref()) {
                layers.push(self.unknown_layer(directory.join(file.name)));
            }
        }
        layers
    }

    /// Returns the layer for a file that may set any variable.
    pub(super) fn unknown_layer(&self, path: PathBuf) -> Layer {
        Layer::new(path, self.unknown_values(), self.files)
    }

    fn unknown_values(&self) -> Vec<Given> {
        let variables = self.typing.interface.module.symbols(SymbolKind::Variable);
        variables.map(|any| Given::unknown(any.id)).collect()
    }

    /// Returns the values of a file that has a block. The first variable reports that.
    fn rejected_values(&self, block: Node<'_>) -> Vec<Given> {
        let mut all = self.unknown_values();
        if let Some(first) = all.first_mut()
            && let Some(input) = self.typing.interface.input(first.variable)
        {
            first.name_span = block.name_span();
            let expected = "only assignments in the file of values, found a block";
            let invalid = invalid_value::expected(first.name_span, &input.name, expected);
            first.rejection = Some(input.rejection(invalid.into()));
        }
        all
    }

    /// Returns a scenario for each environment. Without any, there is one with only the `automatic` files.
    pub(crate) fn scenarios(&mut self, environments: &Guess, automatic: &[Layer]) -> Vec<Scenario> {
        let base = Scenario {
            layers: automatic.to_vec(),
            unset: Unset::RealDefault,
            ..Scenario::default()
        };
        if environments.selected.is_empty() {
            return vec![base];
        }

        self.shared = self.read_all(&environments.shared);

        let mut scenarios = Vec::new();
        for environment in &environments.selected {
            let GuessedEnvironment { path, is_sample, is_doubtful, .. } = environment;
            let mut given =
                if *is_doubtful { self.unknown_values() } else { self.read(path, true) };
            if *is_sample {
                self.checked_files.insert(path.clone(), Vec::new());
                given = self.without_sample_values(&given);
            }
            given.extend(environments.set_elsewhere(environment).into_iter().map(Given::unknown));

            let mut scenario = Scenario { environment: Some(path.clone()), ..base.clone() };
            scenario.layers.push(Layer::new(path.clone(), given, self.files));
            scenarios.push(scenario);
        }
        scenarios
    }

    /// Returns the checked values in a file. Unless it `is_known` to be for the module, its mistakes are reported at the
    /// variables.
    pub(super) fn read(&mut self, path: &Path, is_known: bool) -> Vec<Given> {
        let Self { typing, files, .. } = *self;
        let module = &typing.interface.module;

        // A file that cannot be read may set any variable.
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else {
            return self.unknown_values();
        };

        // No grammar checks a file with an unusual name.
        if Role::of_file(path) != Role::Values
            && let Some(block) = document.top_level().iter().find(|item| item.value().is_none())
        {
            return self.rejected_values(block);
        }

        let own = module.file_ids().find(|id| is_same_path(&module.files[*id].path, path));
        if let Some(checked_with_module) = own.and_then(|id| typing.given.files.get(&id)) {
            return checked_with_module.clone();
        }

        // A search skips hidden and ignored files, so their mistakes are reported at the variables.
        let may_be_outside = self.declared.is_some() || !is_known;
        let is_confidential = files.is_confidential(path)
            || (may_be_outside && is_outside(path, &files.repository(&module.directory)));
        let is_shown = is_known
            && (!is_confidential || files.is_requested(path))
            && parent(path) != module.directory
            && self.is_checked_in_place(path);

        let placement = if is_shown { Placement::OwnDirectory } else { Placement::Nowhere };

        let file = ValueFile {
            path,
            is_confidential,
            placement,
            interface: &typing.interface,
            budget: &self.budget,
            files,
        };
        let checked = file.check(document.top_level().iter());
        self.checked_files.extend(is_known.then(|| (path.to_owned(), checked.warnings)));
        checked.given
    }

    /// Checks whether the check of a file in another directory asks this module for the mistakes in it.
    fn is_checked_in_place(&self, path: &Path) -> bool {
        if self.declared.is_none() {
            return true;
        }

        let directory = self.typing.interface.directory();
        let below = path.strip_prefix(self.files.repository(directory)).unwrap_or(path);
        Role::of_file(path) == Role::Values
            && !below.iter().any(|name| name.as_encoded_bytes().starts_with(b"."))
            && declared::users_of(path, self.files).contains(directory)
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
