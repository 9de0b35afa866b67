//! Reads the variable files of a module, checks them against its variables, and stacks them into scenarios.
//!
//! Each file is a layer, and a later layer wins:
//!
//! ```text
//! terraform.tfvars   size = 2, zone = "a"   the automatic layer, which Terraform loads by itself
//! env/prod.tfvars    size = 8               the layer of the environment `prod`
//! ```
//!
//! Unless the user declares the environments, an [`EnvironmentGuess`] says which files belong together.

use super::layers::InputLayer;
use super::scenario::{Scenario, UnsetVariables};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::environments::declared::{DeclaredEnvironments, find_file_users};
use crate::languages::terraform::environments::guess::{EnvironmentGuess, GuessedEnvironment};
use crate::languages::terraform::model::{SymbolKind, missing_generated_files};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::inputs::{GivenValue, MistakePlacement, VariableFile};
use crate::messages::invalid_value;
use crate::semantic::types::StepBudget;
use crate::source::file_types::{Role, is_loaded_automatically};
use crate::source::is_outside;
use crate::syntax::document::{Document, Node};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// The variable files in other directories that were checked against a module, with the mistakes in them.
pub(crate) type CheckedFiles = BTreeMap<PathBuf, Vec<Diagnostic>>;

/// Whether the check of a variable file knows that the file is for a module.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FileAssociation {
    /// An environment of the module declares the file, or is guessed from it.
    Known,
    /// Only a flag of `rf eval` or an argument of Terragrunt names the file. Its mistakes are reported at the
    /// variables.
    AdHoc,
}

/// Reads the inputs of one module, and checks them against its variables.
pub(crate) struct ValueReader<'a> {
    pub(crate) typing: &'a Typing,
    pub(crate) files: Files<'a>,
    /// The steps for validating all inputs of the module.
    pub(crate) budget: Rc<StepBudget>,
    pub(crate) checked_files: CheckedFiles,
    /// The files that some runs use in addition to their own file. It is not known which runs do, so the files are
    /// in no scenario.
    pub(crate) shared_layers: Vec<InputLayer>,
    /// The environments of the module, unless they are guessed.
    pub(crate) declared: Option<Arc<DeclaredEnvironments>>,
}

impl<'a> ValueReader<'a> {
    pub(crate) fn new(typing: &'a Typing, files: Files<'a>) -> Self {
        Self {
            typing,
            files,
            budget: Rc::new(StepBudget::with_steps(typing.steps_left)),
            checked_files: CheckedFiles::new(),
            shared_layers: Vec::new(),
            declared: DeclaredEnvironments::of(&typing.interface.module, files),
        }
    }

    /// Reads the files that Terraform loads by itself, including the files that a build still has to generate.
    pub(crate) fn read_automatic_files(&mut self, guess: &EnvironmentGuess) -> Vec<InputLayer> {
        let mut layers = self.read_layers(&guess.automatic);

        let directory = self.typing.interface.directory();
        for file in missing_generated_files(directory, self.files).into_iter().flatten() {
            if is_loaded_automatically(file.name.as_ref()) {
                layers.push(self.unknown_layer(directory.join(file.name)));
            }
        }
        layers
    }

    /// Returns a scenario for each guessed environment. If there is no environment, the only scenario has just the
    /// `automatic_layers`. Also reads the [shared layers](Self::shared_layers).
    pub(super) fn read_guessed_scenarios(
        &mut self,
        guess: &EnvironmentGuess,
        automatic_layers: &[InputLayer],
    ) -> Vec<Scenario> {
        let base = Scenario {
            layers: automatic_layers.to_vec(),
            unset: UnsetVariables::RealDefault,
            ..Scenario::default()
        };
        if guess.selected.is_empty() {
            return vec![base];
        }

        self.shared_layers = self.read_layers(&guess.shared);

        let mut scenarios = Vec::new();
        for environment in &guess.selected {
            let mut scenario =
                Scenario { environment_path: Some(environment.path.clone()), ..base.clone() };
            scenario.layers.push(self.read_guessed(environment, guess));
            scenarios.push(scenario);
        }
        scenarios
    }

    /// Returns the layer for the file of a guessed environment. A variable that another file may set is unknown.
    fn read_guessed(
        &mut self,
        environment: &GuessedEnvironment,
        guess: &EnvironmentGuess,
    ) -> InputLayer {
        let path = &environment.path;
        let mut values = if environment.is_doubtful {
            self.unknown_values()
        } else {
            self.read_values(path, FileAssociation::Known)
        };

        // The values of a sample are not the real ones, so their mistakes are not reported.
        if environment.is_sample {
            self.checked_files.insert(path.clone(), Vec::new());
            values = self.without_sample_values(&values);
        }

        values.extend(
            guess.variables_set_elsewhere(environment).into_iter().map(GivenValue::unknown),
        );
        InputLayer::new(path.clone(), values, self.files)
    }

    fn read_layers(&mut self, paths: &[PathBuf]) -> Vec<InputLayer> {
        paths.iter().map(|path| self.read_layer(path, FileAssociation::Known)).collect()
    }

    pub(super) fn read_layer(&mut self, path: &Path, association: FileAssociation) -> InputLayer {
        InputLayer::new(path.to_owned(), self.read_values(path, association), self.files)
    }

    /// Returns the layer for a file that may set any variable.
    pub(super) fn unknown_layer(&self, path: PathBuf) -> InputLayer {
        InputLayer::new(path, self.unknown_values(), self.files)
    }

    /// Returns the checked values in a file.
    fn read_values(&mut self, path: &Path, association: FileAssociation) -> Vec<GivenValue> {
        // A file that cannot be read may set any variable.
        let file = self.files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else {
            return self.unknown_values();
        };

        // A block in a `*.tfvars` file is reported by its grammar. No grammar checks a file with another name.
        if Role::of_file(path) != Role::Values
            && let Some(block) = document.top_level().iter().find(|item| item.value().is_none())
        {
            return self.rejected_values(block);
        }

        // A file of the module itself has been checked with the module.
        let module = &self.typing.interface.module;
        if let Some(id) = module.file_ids().find(|id| module.files[*id].path == path)
            && let Some(values) = self.typing.given_values.files.get(&id)
        {
            return values.clone();
        }

        self.check_values(path, document, association)
    }

    /// Checks the values in a file that was not checked with the module, and keeps its mistakes.
    fn check_values(
        &mut self,
        path: &Path,
        document: Document<'_>,
        association: FileAssociation,
    ) -> Vec<GivenValue> {
        let Self { typing, files, .. } = *self;
        let is_confidential = self.is_confidential(path, association);
        let placement = match association {
            FileAssociation::Known if self.shows_own_mistakes(path, is_confidential) => {
                MistakePlacement::OwnDirectory
            }
            FileAssociation::Known | FileAssociation::AdHoc => MistakePlacement::Nowhere,
        };

        let file = VariableFile {
            path,
            is_confidential,
            placement,
            interface: &typing.interface,
            budget: &self.budget,
            files,
        };
        let checked_file = file.check(document.top_level().iter());

        if association == FileAssociation::Known {
            self.checked_files.insert(path.to_owned(), checked_file.warnings);
        }
        checked_file.values
    }

    /// Checks whether the values in a file must not be shown, as for a file outside of the repository.
    fn is_confidential(&self, path: &Path, association: FileAssociation) -> bool {
        if self.files.is_confidential(path) {
            return true;
        }

        // A guess only finds files in the repository, but a declaration or a flag can name any file.
        let may_be_outside = self.declared.is_some() || association == FileAssociation::AdHoc;
        may_be_outside
            && is_outside(path, &self.files.repository(self.typing.interface.directory()))
    }

    /// Checks whether a variable file shows its mistakes itself, and not at the variables. It does if it is in another
    /// directory, and `rf lint` finds the file and knows that this module uses it.
    fn shows_own_mistakes(&self, path: &Path, is_confidential: bool) -> bool {
        let directory = self.typing.interface.directory();

        // A search skips hidden and ignored files.
        if is_confidential && !self.files.is_requested(path) {
            return false;
        }
        if parent(path) == directory {
            return false;
        }

        // Only a declaration can name a file that `rf lint` does not connect with this module.
        if self.declared.is_none() {
            return true;
        }

        let relative_path = path.trim_prefix(self.files.repository(directory));
        let is_hidden = relative_path.iter().any(|name| name.as_encoded_bytes().starts_with(b"."));

        Role::of_file(path) == Role::Values
            && !is_hidden
            && find_file_users(path, self.files).contains(directory)
    }

    /// Returns an unknown value for each variable of the module.
    fn unknown_values(&self) -> Vec<GivenValue> {
        let module = &self.typing.interface.module;
        module
            .symbols(SymbolKind::Variable)
            .map(|variable| GivenValue::unknown(variable.id))
            .collect()
    }

    /// Returns the values of a file that has a block. The mistake is reported at the first variable.
    fn rejected_values(&self, block: Node<'_>) -> Vec<GivenValue> {
        let mut values = self.unknown_values();
        if let Some(first) = values.first_mut()
            && let Some(input) = self.typing.interface.input(first.variable)
        {
            first.name_span = Some(block.name_span());
            let expected = "only assignments in the variable file, found a block";
            let diagnostic = invalid_value::expected(block.name_span(), &input.name, expected);
            first.rejection = Some(input.rejection(diagnostic));
        }
        values
    }

    /// Makes the values of a sample unknown. A value that only repeats its default does not ask for a change, and is
    /// left out.
    fn without_sample_values(&self, sample: &[GivenValue]) -> Vec<GivenValue> {
        let defaults = &self.typing.given_values.defaults;
        let repeats_default = |given: &GivenValue| {
            defaults.get(&given.variable).is_some_and(|default| default.value == given.value)
        };

        sample
            .iter()
            .filter(|given| !repeats_default(given))
            .map(|given| GivenValue::unknown(given.variable))
            .collect()
    }
}
