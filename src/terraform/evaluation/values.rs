//! The values that the expressions of a module have in each of its scenarios.

use super::causes::{Cause, Causes};
use super::custom::CustomRun;
use super::planner::Planner;
use super::runs::{Run, Runs};
use super::scenario::Scenario;
use super::{ScenarioResults, sources};
use super::{assertions, witnesses};
use crate::db::{Derived, Files};
use crate::diagnostic::omission::{OmissionKind, UncheckedInputs};
use crate::diagnostic::run_names::RunNames;
use crate::id::{DeclarationId, FileId, Id, ScenarioId};
use crate::languages::FileType;
use crate::lint_files::custom::CustomCheck;
use crate::sort;
use crate::span::Span;
use crate::terraform::guards::Guards;
use crate::terraform::model::{Declaration, Module, Sources};
use crate::terraform::typing::Typing;
use crate::terraform::typing::legacy::is_untyped;
use crate::types::{StepBudget, Type, common_type};
use foldhash::HashMap;
use std::path::Path;
use std::rc::Rc;
use std::sync::{Arc, OnceLock};

/// The reason for which scenarios are evaluated. It decides what happens where the inputs are not known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Only what certainly happens counts. So a block is skipped if it is not known whether it has instances.
    Mistakes,
    /// Everything that may happen counts, since a fix has to be right for all of it. Each block is evaluated,
    /// and a variable that nothing sets has its default. Without a default, it is assumed not to be `null`.
    Proof,
    /// A caller needs the values of outputs. They are as for [`Self::Mistakes`], but nothing is reported.
    Outputs,
    /// A user asks. All code is evaluated, also with assumptions that a lint must not make, and nothing is reported.
    Answer,
}

/// A module after its evaluation in all scenarios. It is freed with the syntax of the module.
#[derive(Default)]
pub(crate) struct ScenarioValues {
    pub(super) results: Arc<ScenarioResults>,
    scenarios: Vec<PlannedScenario>,
    /// By the id of the declaration, in the order of the scenarios.
    evaluations: HashMap<DeclarationId, Vec<Evaluation>>,
    /// Whether all inputs and all instances were evaluated.
    pub(crate) is_exhaustive: bool,
}

/// The parts of a module that [`ScenarioValues::causes`] searches.
pub(crate) struct CauseSearch<'a> {
    pub(crate) typing: &'a Typing,
    pub(crate) sources: &'a Sources<'a>,
    pub(crate) budget: &'a StepBudget,
    pub(crate) files: Files<'a>,
}

struct PlannedScenario {
    inputs: Scenario,
    /// For each declaration, whether it is [refined](super#terms).
    is_refined: Box<[bool]>,
}

/// The values in a declaration in one scenario. They also hold in the following scenarios, until the
/// declaration is evaluated again.
pub(crate) struct Evaluation {
    /// The index of the scenario.
    pub(crate) scenario: ScenarioId,
    /// The values in each instance. `None` if the types without a scenario apply.
    pub(super) instances: Option<Vec<Observed>>,
    /// Whether a secret was evaluated in the declaration.
    pub(super) has_secret: bool,
}

/// The values of the expressions that were evaluated in one instance.
#[derive(Default)]
pub(super) struct Observed {
    /// The key of the instance, if it has one.
    keys: Vec<Type>,
    values: Vec<((FileId, Span), Type)>,
    /// The positions in `values`, sorted by file and span. It is lazy, since few instances are searched.
    sorted: OnceLock<Vec<usize>>,
}

impl Observed {
    pub(super) fn with_keys(self, keys: Vec<Type>) -> Self {
        Self { keys, ..self }
    }

    pub(super) fn record(&mut self, file: FileId, span: Span, value: &Type) {
        // Even one reference has several values, so a small list would have to grow again and again.
        if self.values.is_empty() {
            self.values.reserve(16);
        }

        // A traversal is observed twice in a row: after its last step, and as an expression.
        let is_same = |(place, earlier): &(_, Type)| *place == (file, span) && earlier == value;
        if !self.values.last().is_some_and(is_same) {
            self.values.push(((file, span), value.clone()));
        }
    }

    /// Returns the values of an expression. It has several in a loop or in a `dynamic` block.
    fn get(&self, file: FileId, span: Span) -> impl Iterator<Item = &Type> {
        let place_at = |position: &usize| self.values[*position].0;
        let sorted = self.sorted.get_or_init(|| {
            let mut positions: Vec<usize> = (0..self.values.len()).collect();
            sort::by_key(&mut positions, place_at);
            positions
        });

        let start = sorted.partition_point(|position| place_at(position) < (file, span));
        let found = sorted[start..].iter().take_while(move |at| place_at(at) == (file, span));
        found.map(|position| &self.values[*position].1)
    }
}

impl Evaluation {
    /// Returns the number of instances that were evaluated, or `None` if the declaration was skipped.
    pub(crate) fn instance_count(&self) -> Option<usize> {
        self.instances.as_ref().map(Vec::len)
    }

    /// Returns the different values of an expression in one instance. There are none if it has the same
    /// value as without a scenario.
    pub(crate) fn values_at(&self, instance: usize, file: FileId, span: Span) -> Vec<&Type> {
        let instances = self.instances.as_deref().unwrap_or_default();

        // An expression that does not depend on the instance key is only evaluated for the first instance.
        for observed in [instances.get(instance), instances.first()].into_iter().flatten() {
            let mut values: Vec<&Type> = observed.get(file, span).collect();
            values.dedup();
            if !values.is_empty() {
                return values;
            }
        }
        Vec::new()
    }

    /// Like [`Self::values_at`], but returns what several values have in common.
    pub(crate) fn value_at(&self, instance: usize, file: FileId, span: Span) -> Option<Type> {
        match self.values_at(instance, file, span)[..] {
            [] => None,
            [only] => Some(only.clone()),
            ref several => Some(common_type(several.iter().copied())),
        }
    }
}

impl Derived for ScenarioValues {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::new(directory, Purpose::Mistakes, files)
    }
}

/// The values that an editor shows.
pub(crate) struct AnswerValues(pub(crate) ScenarioValues);

impl Derived for AnswerValues {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(ScenarioValues::new(directory, Purpose::Answer, files))
    }
}

impl ScenarioValues {
    pub(crate) fn new(directory: &Path, purpose: Purpose, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        // Terraform 0.11 has different types, so its modules are not searched for mistakes. A fix still has
        // to be right with the types of current versions.
        let is_legacy = purpose != Purpose::Proof && is_untyped(&module, files);
        if module.is_excerpt || module.configuration().next().is_none() || is_legacy {
            return Self::default();
        }

        let typing = files.get::<Typing>(directory);
        let found = sources::scenarios_of(&typing, purpose, files);
        if purpose == Purpose::Proof && !found.is_complete {
            return Self::default();
        }

        let sources = Sources::new(&module, files);
        let passes = files.engine().passes(&mut module.files.iter().map(|file| &*file.path), files);

        let mut planner = Planner::new(&typing, &sources, purpose, files);
        if purpose == Purpose::Mistakes {
            let budget = Rc::clone(planner.budget());
            let language = FileType::TERRAFORM.language.name;
            let check = CustomCheck::new(&passes.custom, language, || budget);
            planner.custom = check.map(|check| CustomRun::new(check, &typing, &sources, files));
        }

        let lacks_inputs = found.omissions.iter().next().is_some()
            || module.files.iter().any(|file| file.is_broken());
        let mut results = ScenarioResults {
            lacks_inputs,
            omissions: found.omissions,
            checked_files: found.checked_files,
            ..ScenarioResults::default()
        };
        let mut scenarios = Vec::new();
        let mut known_values = Vec::new();
        for inputs in found.scenarios.all {
            planner.run(&inputs);
            known_values.push(planner.variable_values());

            if !inputs.layers.is_empty() || inputs.workspace.is_some() {
                results.presence.push(planner.presence());
            }
            scenarios.push(PlannedScenario { inputs, is_refined: planner.refinements() });
            if planner.budget().is_exhausted() {
                break;
            }
        }

        for layer in found.shared {
            planner.report_rejections(layer);
        }

        // Tests come last, since the values of a declaration are not recorded for them.
        for inputs in &found.tests.all {
            planner.run(inputs);
        }

        // If inference has already used up the budget, it has recorded an omission itself.
        let is_cut_short = !found.is_complete || planner.budget().is_exhausted();
        if is_cut_short && typing.is_complete() {
            results.omissions.add(OmissionKind::Values, UncheckedInputs::TooManyScenarios, None);
        }

        let is_exhaustive = !is_cut_short && !planner.has_skipped_instances();
        let evaluations = planner.finish(&mut results);
        if purpose == Purpose::Mistakes && !is_cut_short {
            let guards = Guards { typing: &typing, sources: &sources };
            let has_repeated_call =
                scenarios.iter().any(|scenario| scenario.inputs.has_repeated_call());
            witnesses::check(guards, &known_values, has_repeated_call, &mut results, files);
            assertions::check(&typing, &sources, &mut results, files);
        }
        Self { results: Arc::new(results), scenarios, evaluations, is_exhaustive }
    }

    /// Returns the evaluations of a declaration in the scenarios that change its values.
    pub(crate) fn evaluations(&self, declaration: &Declaration) -> &[Evaluation] {
        self.evaluations.get(&declaration.id).map_or(&[], Vec::as_slice)
    }

    /// Returns the evaluation of a declaration that holds in the scenario with an index.
    pub(crate) fn evaluation_in(
        &self,
        declaration: &Declaration,
        scenario: ScenarioId,
    ) -> Option<&Evaluation> {
        let evaluations = self.evaluations(declaration);
        let end = evaluations.partition_point(|evaluation| evaluation.scenario <= scenario);
        evaluations[..end].last()
    }

    /// Returns the runs in which a declaration has the values that it has in `scenario`.
    pub(crate) fn runs_with_values_of(
        &self,
        declaration: DeclarationId,
        scenario: ScenarioId,
    ) -> RunNames {
        let evaluations = self.evaluations.get(&declaration).map_or(&[][..], Vec::as_slice);
        let next = evaluations.partition_point(|evaluation| evaluation.scenario <= scenario);
        let end = evaluations.get(next).map_or(self.scenarios.len(), |next| next.scenario.index());

        let all = RunNames::default();
        for planned in &self.scenarios[scenario.index()..end] {
            if let Some(runs) = &planned.inputs.runs {
                all.include(runs);
            }
        }
        all
    }

    /// Returns the name of each scenario. With an `environment`, only of those that have its inputs.
    pub(crate) fn names(
        &self,
        directory: &Path,
        environment: Option<&str>,
        files: Files<'_>,
    ) -> Vec<(ScenarioId, String)> {
        let all = || ScenarioId::enumerate(&self.scenarios);
        let Some(environment) = environment else {
            return all().map(|(id, scenario)| (id, scenario.inputs.name(files))).collect();
        };

        let with_inputs_of = |run: &Run| {
            let inputs = run.scenario.as_ref().ok()?;
            let (id, _) = all().find(|(_, scenario)| scenario.inputs.has_same_inputs(inputs))?;
            Some((id, format!("`{}`", run.label())))
        };
        let runs = files.get::<Runs>(directory);
        let selected = runs.0.iter().filter(|run| run.is_selected_by(environment));
        selected.filter_map(with_inputs_of).collect()
    }

    /// Returns the inputs from which an instance in a scenario computes the expression at a span.
    pub(crate) fn causes(
        &self,
        search: &CauseSearch<'_>,
        (scenario, instance): (ScenarioId, usize),
        declaration: &Declaration,
        (file, span): (FileId, Span),
    ) -> Cause {
        let CauseSearch { typing, sources, budget, files } = *search;
        let PlannedScenario { inputs, is_refined } = &self.scenarios[scenario];
        let evaluation = self.evaluation_in(declaration, scenario);
        let observed =
            evaluation.and_then(|evaluation| evaluation.instances.as_ref()?.get(instance));
        let causes = Causes {
            keys: observed.map_or(&[], |observed| &observed.keys),
            sources,
            graph: &typing.interface.graph,
            budget,
            files,
            scenario: inputs,
            // A declaration that Terragrunt adds is not in the list.
            is_refined: &|id| is_refined.get(id.index()) == Some(&true),
            has_secret: evaluation.is_some_and(|evaluation| evaluation.has_secret),
        };
        causes.of(declaration, file, span)
    }
}
