//! The scenarios that the `run` blocks of tests give to their own module.

use crate::db::Files;
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::environments::test_run::{TestRun, variable_file_may_set};
use crate::languages::terraform::evaluation::scenarios::layers::InputLayer;
use crate::languages::terraform::evaluation::scenarios::scenario::{
    Scenario, ScenarioOrigin, UnsetVariables,
};
use crate::languages::terraform::model::{ModuleSources, SymbolKind};
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::{Typing, ValueSite};
use crate::semantic::types::StepBudget;
use crate::source::file_types::Role;
use foldhash::HashSet;
use std::rc::Rc;

/// The two modules that a test run involves. They are the same unless the run has a `module` block.
#[derive(Clone, Copy)]
pub(super) struct TestModules<'a> {
    /// The module that the test file belongs to. Its types include the values in that file.
    pub(crate) owner: &'a Typing,
    /// The module that is run.
    pub(super) tested: &'a Typing,
}

/// Returns a scenario for each run that plans the whole module and expects it to succeed. `automatic_layers` has the
/// variable files that Terraform loads by itself.
pub(crate) fn test_scenarios(
    typing: &Typing,
    automatic_layers: &[InputLayer],
    files: Files<'_>,
) -> Vec<Scenario> {
    let module = &*typing.interface.module;
    if module.files.iter().all(|file| file.role != Role::Test) {
        return Vec::new();
    }

    let sources = ModuleSources::new(module, files);
    let budget = Rc::new(StepBudget::for_size(sources.size()));

    let mut seen_inputs = HashSet::default();
    let mut scenarios = Vec::new();
    for run in TestRun::all(&sources) {
        let runs_module =
            run.directory(module, files).is_some_and(|tested| tested == module.directory);
        if !runs_module || !plans_whole_module(run) {
            continue;
        }

        // Runs in one file that set the same values have the same scenario.
        let value_texts: Vec<&str> =
            run.own_values().map(|value| value.text(value.extent())).collect();
        if !seen_inputs.insert((run.block.file, value_texts)) {
            continue;
        }

        let modules = TestModules { owner: typing, tested: typing };
        scenarios.push(scenario_of_run(run, modules, automatic_layers, &budget, files));

        // One scenario beyond the limit shows that there are too many.
        if scenarios.len() > MAX_EVALUATIONS {
            break;
        }
    }
    scenarios
}

/// Returns the inputs of a `run` block. `automatic_layers` has the variable files of the owner that Terraform loads
/// by itself.
pub(super) fn scenario_of_run(
    run: TestRun<'_>,
    modules: TestModules<'_>,
    automatic_layers: &[InputLayer],
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Scenario {
    let owner = &*modules.owner.interface.module;
    let tested = &*modules.tested.interface.module;
    let path = &owner.files[run.block.file].path;

    // The layers only fit the variables of the owner.
    let is_own_module = owner.directory == tested.directory;
    let mut layers = if is_own_module { automatic_layers.to_vec() } else { Vec::new() };

    // A variable that the run may get from elsewhere is unknown, unless the run itself sets it.
    for variable in tested.symbols(SymbolKind::Variable) {
        let name = variable.symbol.name();
        let may_be_in_file = !is_own_module && variable_file_may_set(&owner.directory, name, files);
        if may_be_in_file || run.has_other_input(name, owner, files) {
            layers.push(InputLayer::inline(GivenValue::unknown(variable.id)));
        }
    }
    layers.push(InputLayer::new(path.clone(), read_run_values(run, modules, budget, files), files));

    // Terraform stays in the directory of the owner, so paths start there, as they do in a called module.
    let callers = if is_own_module { Vec::new() } else { vec![owner.directory.clone()] };

    Scenario {
        layers,
        callers: callers.into(),
        unset: UnsetVariables::RealDefault,
        environment_path: Some(path.clone()),
        origin: ScenarioOrigin::Test,
        ..Scenario::default()
    }
}

/// Checks whether Terraform evaluates the whole module under test in a run. An expected failure ends the plan early,
/// `plan_options` can select a part, and `override_module` skips a child module.
fn plans_whole_module(run: TestRun<'_>) -> bool {
    const RESTRICTIONS: [&str; 3] = ["expect_failures", "plan_options", "override_module"];

    RESTRICTIONS.iter().all(|name| run.block.items().find(name).is_none())
        && run.top_level.find("override_module").is_none()
}

/// Returns the values of a run. An invalid value is unknown, since it is reported where it is written.
fn read_run_values(
    run: TestRun<'_>,
    TestModules { owner, tested }: TestModules<'_>,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Vec<GivenValue> {
    let interface = &tested.interface;

    let mut values = Vec::new();
    for attribute in run.values() {
        let Some(variable) = interface.find_declaration(SymbolKind::Variable, &attribute.name())
        else {
            continue;
        };
        let Some(input) = interface.input(variable) else { continue };

        let value = owner.value_of(attribute);
        let mut check_result = input.check(&ValueSite::of(attribute), &value, budget);

        // This call is only here for its side effect: it marks the diagnostic at the variable as superseded. The check
        // of the test file reports the warnings themselves.
        check_result.take_warnings(&interface.module, files);
        values.push(GivenValue::new(variable, attribute, value).with_check(check_result));
    }
    values
}
