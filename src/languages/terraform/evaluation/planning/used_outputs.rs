//! Finds the outputs of child modules that a caller uses, and the declarations that a value needs.

use crate::id::DeclarationId;
use crate::languages::interface::cycles::{TopologicalOrder, dependencies_first};
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::dependencies::cycles::DependencyEdge;
use foldhash::HashMap;
use std::collections::BTreeSet;

/// The outputs of child modules whose values a module uses.
pub(crate) struct UsedOutputs {
    /// The ids of the outputs in the child module, by the id of the call.
    by_call: HashMap<DeclarationId, BTreeSet<DeclarationId>>,
}

impl UsedOutputs {
    /// Finds the outputs that the declarations in `order` use.
    pub(crate) fn new(
        interface: &ModuleInterface,
        order: &TopologicalOrder,
        purpose: EvaluationPurpose,
    ) -> Self {
        let graph = &interface.graph;
        let mut by_call: HashMap<DeclarationId, BTreeSet<DeclarationId>> = HashMap::default();
        let mut calls_used_as_whole = BTreeSet::new();

        // The question of a user can select any output.
        if purpose == EvaluationPurpose::Answer {
            calls_used_as_whole.extend(&order.vertices);
        }

        let references = order.vertices.iter().flat_map(|id| graph.references(*id));
        for reference in references.filter(|reference| reference.uses_value()) {
            let target = reference.target();
            if let Some(output) = reference.output() {
                // `module.network.vpc_id`
                by_call.entry(target).or_default().insert(output);
            } else if graph.called_interfaces[target].is_some() {
                // `module.network`
                calls_used_as_whole.insert(target);
            }
        }

        for call in calls_used_as_whole {
            let Some(child) = &graph.called_interfaces[call] else { continue };
            let outputs = child.module.symbols(SymbolKind::Output).filter_map(|output| {
                child.find_declaration(SymbolKind::Output, output.symbol.name())
            });
            by_call.insert(call, outputs.collect());
        }
        Self { by_call }
    }

    /// Returns the ids of the outputs of a call that are used, or `None` if nothing uses the value of the call.
    pub(super) fn of_call(&self, call: DeclarationId) -> Option<&BTreeSet<DeclarationId>> {
        self.by_call.get(&call)
    }
}

/// The parts of a resource that a reference to it can see.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ResourceParts {
    /// A lint only knows the instance keys.
    InstanceKeys,
    /// A user who asks also sees the written arguments.
    Arguments,
}

/// Returns the `targets`, with the declarations that their values need.
pub(crate) fn needed_declarations(
    interface: &ModuleInterface,
    targets: &BTreeSet<DeclarationId>,
    parts: ResourceParts,
) -> TopologicalOrder {
    let declarations = &interface.module.declarations;
    dependencies_first(declarations.len(), targets.iter().copied(), |id| {
        let needs_only_keys = declarations[id].resource().is_some()
            && parts == ResourceParts::InstanceKeys
            && !targets.contains(&id);
        let is_needed = move |reference: &&DependencyEdge| {
            if needs_only_keys { reference.is_in_repetition() } else { reference.uses_value() }
        };
        interface.graph.references(id).iter().filter(is_needed).map(DependencyEdge::target)
    })
}
