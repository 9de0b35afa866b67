//! Finds the outputs of a called module that are sensitive without `sensitive = true`.
//!
//! If a call passes `name = var.password`, and the module has an output with `value = var.name`, that output
//! is sensitive in the caller.

use super::planner::Planner;
use super::scenario::{Layer, Scenario};
use crate::db::Files;
use crate::terraform::model::{Sources, SymbolKind};
use crate::terraform::typing::checker::Checker;
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::{Interface, Typing};
use crate::types::{Field, Marks, Type};

/// Returns the type of an instance of the called module, in which the outputs that are sensitive without
/// `sensitive = true` are marked. Returns `None` if there are none.
pub(super) fn exposing_instance(
    checker: &Checker<'_>,
    called: &Interface,
    arguments: &[Given],
) -> Option<Type> {
    let mut outputs = called.unmarked_sensitive_outputs.clone();
    outputs.extend(reached_outputs(checker, called, arguments));
    if outputs.is_empty() {
        return None;
    }

    let marked = |field: &Field| {
        let is_exposed =
            outputs.iter().any(|id| *called.module.declarations[*id].symbol.name() == *field.name);
        field.with(field.of.clone().marked(Marks::SENSITIVE.when(is_exposed)))
    };
    Some(Type::object(called.instance().fields()?.iter().map(marked)).or_null())
}

/// The effect of a sensitive value for one variable on its module. It is the same for all calls.
#[derive(Clone)]
pub(in crate::terraform::typing) struct Exposure {
    /// The ids of the outputs that the value makes sensitive.
    outputs: Vec<usize>,
    /// The steps that the evaluation took. Each calling module spends them once from its own budget.
    steps: usize,
}

/// Returns the outputs of a module that its sensitive arguments reach.
fn reached_outputs(checker: &Checker<'_>, called: &Interface, arguments: &[Given]) -> Vec<usize> {
    let module = &called.module;
    let mut outputs = Vec::new();
    for Given { variable, value, .. } in arguments {
        let Some(input) = called.input(*variable) else { continue };
        let is_undeclared_secret =
            value.marks().has(Marks::SENSITIVE) && !input.marks.has(Marks::SENSITIVE);
        if !is_undeclared_secret || checker.budget.is_exhausted() {
            continue;
        }

        let exposure =
            input.exposure.get_or_init(|| Exposure::of(*variable, called, checker.files));
        let key = format!("{}\0{variable}", module.directory.display());
        checker.budget.spend_once(&key, || exposure.steps);
        outputs.extend_from_slice(&exposure.outputs);
    }
    outputs
}

impl Exposure {
    /// Evaluates the outputs of a module with a sensitive value for a variable.
    fn of(variable: usize, called: &Interface, files: Files<'_>) -> Self {
        let module = &called.module;
        let mut outputs = module.symbols(SymbolKind::Output);
        if !outputs.any(|output| called.graph.variables_of(output.id, module).contains(&variable)) {
            return Self { outputs: Vec::new(), steps: 0 };
        }

        let typing = files.get::<Typing>(&module.directory);
        let value = typing.declaration_values[variable].clone().unwrap_or(Type::UNKNOWN);
        let given = Given { value: value.marked(Marks::SENSITIVE), ..Given::unknown(variable) };
        let layer = Layer::of_checked(module.directory.clone(), vec![given]);

        let sources = Sources::new(module, files);
        let mut planner = Planner::for_outputs(&typing, &sources, files);
        planner.run(&Scenario { layers: vec![layer], ..Scenario::default() });
        Self {
            outputs: planner.unmarked_sensitive_outputs(),
            steps: typing.steps_left - planner.budget().left(),
        }
    }
}
