//! The outputs of a called module that are sensitive because of its arguments.

use super::planner::Planner;
use super::scenario::{Layer, Scenario};
use crate::terraform::model::{Sources, SymbolKind};
use crate::terraform::typing::checker::Checker;
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::{Interface, Typing};
use crate::types::{Field, Marks, Type};

/// Returns an instance of a module, if it has outputs that are sensitive without `sensitive = true`.
pub(super) fn exposing_instance(
    checker: &Checker<'_>,
    called: &Interface,
    arguments: &[Given],
) -> Option<Type> {
    let mut outputs = called.unflagged.clone();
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

/// Evaluates the outputs of a module with its sensitive arguments, and returns those that they reach.
fn reached_outputs(checker: &Checker<'_>, called: &Interface, arguments: &[Given]) -> Vec<usize> {
    let module = &called.module;
    let is_secret = |given: &&Given| {
        let is_declared =
            called.input(given.variable).is_some_and(|input| input.marks.has(Marks::SENSITIVE));
        let is_needed =
            |output: usize| called.graph.variables_of(output, module).contains(&given.variable);
        given.value.marks().has(Marks::SENSITIVE)
            && !is_declared
            && module.symbols(SymbolKind::Output).any(|output| is_needed(output.id))
    };
    let given: Vec<Given> = arguments.iter().filter(is_secret).cloned().collect();
    if given.is_empty() || checker.budget.is_exhausted() {
        return Vec::new();
    }
    let typing = checker.files.get::<Typing>(&module.directory);
    let sources = Sources::new(module, checker.files);
    let mut planner = Planner::for_outputs(&typing, &sources, checker);
    let layer = Layer { path: module.directory.clone(), call: None, given, is_checked: true };
    planner.run(&Scenario { layers: vec![layer], ..Scenario::default() });
    planner.unflagged_outputs()
}
