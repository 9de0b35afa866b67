//! The scenarios that the `run` blocks of tests give to their own module.

use super::MAX_EVALUATIONS;
use super::scenario::{Layer, Scenario, Unset};
use crate::db::Files;
use crate::terraform::model::{Role, Sources, SymbolKind};
use crate::terraform::test_run::{TestRun, is_of_own_module};
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::{Typing, Written};
use crate::types::StepBudget;
use foldhash::HashSet;
use std::rc::Rc;

/// Returns a scenario for each run that plans the whole module and expects it to succeed. `automatic` are the
/// files of values that Terraform loads by itself.
pub(super) fn test_scenarios(
    typing: &Typing,
    automatic: &[Layer],
    files: Files<'_>,
) -> Vec<Scenario> {
    let module = &*typing.interface.module;
    if module.files.iter().all(|file| file.role != Role::Test) {
        return Vec::new();
    }

    let sources = Sources::new(module, files);
    let budget = Rc::new(StepBudget::for_size(sources.size()));

    let mut seen = HashSet::default();
    let distinct = TestRun::all(&sources).into_iter().filter(|run| {
        let own_values: Vec<&str> =
            run.own_values().map(|value| value.text(value.extent())).collect();
        plans_whole_module(*run)
            && seen.insert((run.block.file, own_values))
            && run.top_level.find("override_module").is_none()
    });

    // One scenario beyond the limit shows that there are too many.
    let evaluated = distinct.take(MAX_EVALUATIONS + 1);
    evaluated.map(|run| scenario_of_run(run, typing, automatic, &budget, files)).collect()
}

pub(super) fn scenario_of_run(
    run: TestRun<'_>,
    typing: &Typing,
    automatic: &[Layer],
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Scenario {
    let module = &*typing.interface.module;
    let path = &module.files[run.block.file].path;
    let variables = module.symbols(SymbolKind::Variable);
    let set_elsewhere =
        variables.filter(|variable| run.has_other_input(variable.symbol.name(), module, files));

    let mut layers = automatic.to_vec();
    layers.extend(set_elsewhere.map(|variable| Layer::inline(Given::unknown(variable.id))));
    layers.push(Layer::new(path.clone(), given_values(run, typing, budget, files), files));

    let environment = Some(path.clone());
    Scenario {
        layers,
        unset: Unset::RealDefault,
        environment,
        is_test: true,
        ..Scenario::default()
    }
}

/// Checks whether Terraform evaluates all of the own module in a run. An expected failure ends the plan early,
/// `plan_options` can select a part, and `override_module` skips a called module.
fn plans_whole_module(run: TestRun<'_>) -> bool {
    let limits = ["expect_failures", "plan_options", "override_module"];
    is_of_own_module(run.block) && limits.iter().all(|name| run.block.items().find(name).is_none())
}

/// Returns the values of a run. An invalid one is unknown, since it is reported where it is written.
fn given_values(
    run: TestRun<'_>,
    typing: &Typing,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Vec<Given> {
    let interface = &typing.interface;
    let given = run.values().into_iter().filter_map(|attribute| {
        let variable = interface.find(SymbolKind::Variable, &attribute.name())?;
        let value = typing.value_of(attribute);
        let mut checked = interface.input(variable)?.check(&Written::of(attribute), &value, budget);

        // The check of the test file reports these. Taking them supersedes the report at the variable.
        checked.take_warnings(&interface.module, files);
        Some(Given::new(variable, attribute, value).with(checked))
    });
    given.collect()
}
