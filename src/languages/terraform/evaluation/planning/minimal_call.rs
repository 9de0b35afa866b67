//! Evaluates a module as if its caller only set the required variables.

use super::planner::Planner;
use crate::db::Files;
use crate::diagnostic::UnitDiagnostic;
use crate::id::{DeclarationId, Id};
use crate::languages::interface::cycles::{TopologicalOrder, dependencies_first};
use crate::languages::terraform::environments::guess::EnvironmentGuess;
use crate::languages::terraform::evaluation::scenarios::scenario::{Scenario, UnsetVariables};
use crate::languages::terraform::evaluation::scenarios::variable_files::ValueReader;
use crate::languages::terraform::evaluation::{EvaluationPurpose, ScenarioResults};
use crate::languages::terraform::model::{ModuleSources, SymbolKind};
use crate::languages::terraform::typing::dependencies::cycles::DependencyEdge;
use crate::languages::terraform::typing::{ModuleInterface, Typing};
use crate::semantic::types::Type;

/// Returns the failures of a plan in which each variable has its default, unless a file such as
/// `terraform.tfvars` always sets it. The required variables are unknown. Only the declarations that use a
/// default which `is_searched` accepts are searched.
///
/// Most failures are not mistakes, since many defaults are meant to be replaced.
pub(crate) fn failures_with_defaults(
    is_searched: fn(&Type) -> bool,
    typing: &Typing,
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<UnitDiagnostic> {
    // Fast path: without such a default, the module need not be evaluated.
    let mut variables = sources.module.symbols(SymbolKind::Variable);
    if !variables.any(|variable| typing.default_of(variable).is_some_and(is_searched)) {
        return Vec::new();
    }

    let order = users_of_defaults(is_searched, typing);
    let mut planner =
        Planner::with_order(typing, sources, EvaluationPurpose::Mistakes, order, files);
    let layers = ValueReader::new(typing, files)
        .read_automatic_files(&EnvironmentGuess::of(sources.module, files));
    planner.run(&Scenario { layers, unset: UnsetVariables::Default, ..Scenario::default() });

    let mut results = ScenarioResults::default();
    planner.finish(&mut results);

    results
        .findings
        .into_iter()
        .map(|finding| UnitDiagnostic { file: finding.file, diagnostic: finding.diagnostic })
        .collect()
}

/// Returns the declarations that refer to a variable whose default `is_searched` accepts, also through local values,
/// with all declarations that they need.
fn users_of_defaults(is_searched: fn(&Type) -> bool, typing: &Typing) -> TopologicalOrder {
    let ModuleInterface { module, graph, .. } = &*typing.interface;
    let count = module.declarations.len();
    let targets_of = |id| {
        graph.references(id).iter().filter(|edge| edge.uses_value()).map(DependencyEdge::target)
    };

    // Each declaration comes after its targets, so one pass is enough.
    let mut is_user = vec![false; count];
    for id in dependencies_first(count, DeclarationId::all(count), targets_of).vertices {
        let passes_default_on = |target: DeclarationId| {
            let kind = module.declarations[target].symbol.kind;
            is_user[target] && kind.is_named_value()
        };
        is_user[id] = typing.default_of(&module.declarations[id]).is_some_and(is_searched)
            || targets_of(id).any(passes_default_on);
    }
    dependencies_first(count, DeclarationId::all(count).filter(|id| is_user[*id]), targets_of)
}
