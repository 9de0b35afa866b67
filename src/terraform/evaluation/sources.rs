//! Where the scenarios of a module come from: its callers, Terragrunt units, files of values, and tests.

use super::declared::add_declared_omissions;
use super::scenario::{Layer, Scenario, Unset};
use super::test_runs::test_scenarios;
use super::value_files::{CheckedFiles, ValueReader};
use super::{MAX_EVALUATIONS, Purpose, ScenarioResults, ScenarioValues};
use crate::db::{Derived, Files};
use crate::omission::{OmissionKind, Omissions};
use crate::path::is_same_path;
use crate::terraform::deployment::{Inputs, orchestrator};
use crate::terraform::environments::declared::{self, Flags, takes_inputs};
use crate::terraform::environments::guess::{Guess, MAX_ENVIRONMENTS};
use crate::terraform::model::{
    Declaration, Module, Sources, SymbolKind, callers, has_finite_calls, runs,
};
use crate::terraform::typing::evaluator::find;
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::{Typing, Written};
use crate::types::{Shape, Type, convert};
use std::borrow::Cow;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the modules whose calls give scenarios to `module`. Searches the repository.
pub(crate) fn evaluated_callers(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    if !takes_inputs(module, files) {
        return Vec::new();
    }

    // A caller is skipped if an override file gives its call a different `source`. It is also skipped if its
    // calls may form a cycle, since the scenarios of each module in the cycle would wait for the others.
    let is_evaluated = |caller: &&PathBuf| {
        runs(caller, &module.directory, files) && has_finite_calls(caller, files)
    };
    let directories = callers(&module.directory, files);
    directories.iter().take(MAX_EVALUATIONS).filter(is_evaluated).cloned().collect()
}

/// The scenarios of a module, without duplicates, and at most [`MAX_EVALUATIONS`] of them.
#[derive(Default)]
pub(super) struct FoundScenarios {
    /// There is at least one.
    pub(super) scenarios: Vec<Scenario>,
    /// Those that come from tests. They have a limit of their own, so that they do not displace the others.
    pub(super) tests: Vec<Scenario>,
    /// Whether the list is complete. It is `false` if a limit has left out a scenario.
    pub(super) is_complete: bool,
    pub(super) omissions: Omissions,
    pub(super) checked_files: CheckedFiles,
    /// See [`ValueReader::shared`].
    pub(super) shared: Vec<Layer>,
}

impl FoundScenarios {
    fn add(&mut self, scenario: &Scenario, files: Files<'_>) {
        let list = if scenario.is_test { &mut self.tests } else { &mut self.scenarios };
        if let Some(equal) = list.iter_mut().find(|other| other.has_same_inputs(scenario)) {
            equal.merge(scenario, files);
        } else if list.len() == MAX_EVALUATIONS {
            self.is_complete = false;
        } else {
            list.push(scenario.clone());
        }
    }

    fn add_declared(
        &mut self,
        declared: &declared::Environments,
        automatic: &[Layer],
        reader: &mut ValueReader<'_>,
    ) {
        add_declared_omissions(declared, &mut self.omissions, reader.files);

        self.is_complete &= declared.present.len() <= MAX_ENVIRONMENTS;
        for environment in declared.present.iter().take(MAX_ENVIRONMENTS) {
            self.add(&reader.declared_scenario(environment, automatic), reader.files);
        }
    }

    /// Adds the scenarios that `module` blocks pass to `module`. This evaluates the calling modules.
    fn add_calls(&mut self, module: &Module, purpose: Purpose, files: Files<'_>) {
        self.is_complete &= callers(&module.directory, files).len() <= MAX_EVALUATIONS;

        for caller in evaluated_callers(module, files) {
            let caller_scenarios = match purpose {
                Purpose::Mistakes | Purpose::Outputs => ScenarioResults::of(&caller, files),
                // The proof has already failed.
                Purpose::Proof if !self.is_complete => return,
                Purpose::Proof => {
                    let for_proof = files.get::<ProofScenarios>(&caller);
                    self.is_complete &= for_proof.is_exhaustive;
                    Arc::clone(&for_proof.scenarios)
                }
            };
            if caller_scenarios.lacks_inputs {
                self.omissions.add(
                    OmissionKind::Values,
                    "a caller or its inputs cannot be read completely",
                    None,
                );
            }

            for call in caller_scenarios
                .calls
                .iter()
                .filter(|call| is_same_path(&call.directory, &module.directory))
            {
                self.add(&call.scenario, files);
            }
        }
    }
}

/// The result of evaluating a caller with [`Purpose::Proof`].
struct ProofScenarios {
    scenarios: Arc<ScenarioResults>,
    is_exhaustive: bool,
}

impl Derived for ProofScenarios {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let values = ScenarioValues::new(directory, Purpose::Proof, files);

        // The evaluation has loaded the syntax trees of the caller again. Its own check, which normally frees
        // them, is already over.
        files.get::<Module>(directory).release(files);
        Self { scenarios: values.results, is_exhaustive: values.is_exhaustive }
    }
}

/// Returns the scenarios of a module. Searches the repository.
pub(super) fn scenarios_of(typing: &Typing, purpose: Purpose, files: Files<'_>) -> FoundScenarios {
    let module = &*typing.interface.module;
    let directory = &module.directory;
    let mut found = FoundScenarios { is_complete: true, ..FoundScenarios::default() };

    // A caller in another repository may leave all variables at their defaults.
    if purpose == Purpose::Proof || !module.has_variables() {
        found.add(&Scenario::default(), files);
    }
    if !takes_inputs(module, files) {
        return found;
    }

    let environments = Guess::of(module, files);
    let mut reader = ValueReader::new(typing, files);
    let automatic = reader.read_automatic(&environments);
    let mut units = orchestrator(files).deployments_of(directory, files);
    units.retain(|unit| unit.modules.contains(directory));

    let declared = reader.declared.clone();
    match &declared {
        Some(declared) => found.add_declared(declared, &automatic, &mut reader),
        None => found.omissions.extend(&environments.omissions),
    }

    // The command line replaces all other environments, but a fix has to be right for those too.
    if declared.is_some() && files.option::<Flags>().is_some() {
        if purpose != Purpose::Proof {
            units.clear();
        } else if let Some(configured) = declared::Environments::configured(directory, files) {
            found.add_declared(&configured, &automatic, &mut reader);
        }
    }

    // If Terragrunt or a declaration says how the module is run, only a proof has to cover other runs.
    let needs_guess = (units.is_empty() && declared.is_none()) || purpose == Purpose::Proof;
    if needs_guess && environments.is_root(module, files) {
        found.is_complete &= environments.is_complete;
        if !environments.selected.is_empty() && only_shares_variables(module, files) {
            let reason = "other modules link to these variables, but are not checked with the files of values; declare their environments";
            found.omissions.add(OmissionKind::Values, reason, None);
        }
        for scenario in reader.scenarios(&environments, &automatic) {
            found.add(&scenario, files);
        }
    }

    for unit in &units {
        let environment = unit.configs.first().cloned();
        match orchestrator(files).inputs_of(unit, files) {
            Ok(inputs) => {
                let scenario = scenario_of_unit(&inputs, &automatic, &reader);
                let is_unset = |variable: &Declaration| scenario.given(variable.id).is_none();
                if scenario.unset == Unset::Unknown
                    && module.symbols(SymbolKind::Variable).any(is_unset)
                {
                    let reason = "some keys of the `inputs` of a unit are not known, so these may set any variable";
                    let name = files.shown(&unit.directory).display().to_string();
                    found.omissions.add(
                        OmissionKind::Values,
                        reason,
                        Some(name).filter(|name| !name.is_empty()),
                    );
                }
                found.add(&Scenario { environment, ..scenario }, files);
            }
            Err(reason) => {
                found.omissions.add(OmissionKind::Values, reason, None);
                found.add(&Scenario { environment, ..Scenario::default() }, files);
            }
        }
    }

    if purpose == Purpose::Mistakes {
        for scenario in test_scenarios(typing, &automatic, files) {
            found.add(&scenario, files);
        }
    }

    // Without steps, the validations of the remaining inputs were not evaluated.
    found.is_complete &= !reader.budget.is_exhausted();
    found.checked_files = reader.checked_files;
    found.shared = reader.shared;
    found.add_calls(module, purpose, files);
    if found.scenarios.is_empty() {
        found.add(&Scenario::default(), files);
    }
    found
}

/// Checks whether a directory has nothing but variables, which other modules have through symlinks.
pub(crate) fn only_shares_variables(module: &Module, files: Files<'_>) -> bool {
    module.declarations.iter().all(|declaration| declaration.variable().is_some())
        && module.configuration().any(|(_, file)| files.is_target_of_links(&file.path))
}

/// Returns the scenario of a Terragrunt unit, from the `inputs` of its configurations.
pub(crate) fn scenario_of_unit(
    configs: &[Inputs],
    automatic: &[Layer],
    reader: &ValueReader<'_>,
) -> Scenario {
    let mut scenario = Scenario { unset: Unset::RealDefault, ..Scenario::default() };
    for inputs in configs {
        // Inputs with unknown keys can set any variable, so the earlier layers are no longer certain.
        if !inputs.is_complete {
            scenario.layers.clear();
            scenario.unset = Unset::Unknown;
        }
        scenario.layers.push(layer_of(inputs, reader));
    }

    // Inputs are environment variables, over which the files that Terraform loads take precedence.
    scenario.layers.extend_from_slice(automatic);
    scenario
}

/// Returns the values that the variables of the module get from one object of Terragrunt inputs.
fn layer_of(inputs: &Inputs, reader: &ValueReader<'_>) -> Layer {
    let ValueReader { typing, files, ref budget, .. } = *reader;
    let interface = &typing.interface;
    let sources = Sources::new(&interface.module, files);
    let is_confidential = files.is_confidential(&inputs.path);

    let mut given = Vec::new();
    for input in &inputs.values {
        let Some(variable) = interface.find(SymbolKind::Variable, &input.name) else { continue };
        let Some(target) = interface.input(variable) else { continue };

        // A variable without a type gets the text of the environment variable as it is.
        let has_type =
            || find(&sources.items(&interface.module.declarations[variable]), "type").is_some();
        let is_untyped = target.constraint.is_unknown() && !has_type();
        let constraint = if is_untyped { &Type::STRING } else { &target.constraint };

        let value = convert_environment_value(&input.value, constraint).unwrap_or(Type::UNKNOWN);
        let is_secret = is_confidential || interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };

        let (name_span, value_span) = (input.name_span, input.value_span);
        let mut passed = Given { name_span, value_span, ..Given::unknown(variable) };
        if !value.is_unknown() {
            let written =
                Written { name: Cow::Borrowed(&input.name), span: value_span, syntax: None };
            passed = passed.with(target.check(&written, &value, budget));
        }
        given.push(passed);
    }
    Layer::new(inputs.path.clone(), given, files)
}

/// Returns what a variable gets from `TF_VAR_name`, if that is known and has the right type. Terraform
/// takes the text as it is for a primitive type, and parses it for the others.
fn convert_environment_value(value: &Type, constraint: &Type) -> Option<Type> {
    // The result of parsing a string such as `"[1, 2]"` is left unknown.
    let is_parsed_text = !constraint.is_primitive() && matches!(value.shape(), Shape::String(_));
    if is_parsed_text || !value.is_present() {
        return None;
    }
    convert(value, constraint).ok()
}
