//! Dependencies between the values of a module, and cycles among them.
//!
//! An output of a called module only depends on the arguments that it is computed from, so a module
//! can receive one of its own outputs:
//!
//! ```hcl
//! module "app" {
//!   source = "./app"
//!   domain = module.app.name # not a cycle, unless the output `name` depends on `var.domain`
//! }
//! ```

use super::facts::ModuleFacts;
use super::interface::ModuleInterface;
use super::walk::DeclarationUse;
use crate::analysis::cycles::find_cycles;
use crate::id::{DeclarationId, FileId, Id};
use crate::messages::reference_cycle;
use crate::span::Span;
use crate::terraform::model::{Module, SymbolKind};
use crate::terraform::reporter::ValueFinding;
use foldhash::HashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

/// The dependencies between the declarations of a module.
pub(crate) struct DeclarationGraph {
    /// By the ids of the declarations.
    nodes: Vec<DeclarationNode>,
    /// See [`ModuleFacts::called`].
    pub(crate) called: Vec<Option<Arc<ModuleInterface>>>,
    workspace_uses: WorkspaceUses,
    /// Whether the module, or a module that it calls, refers to `terraform.workspace`.
    pub(crate) needs_workspace: bool,
}

impl DeclarationGraph {
    /// Returns the graph with these references and called modules for each declaration.
    pub(super) fn new(
        edges: &[Vec<DependencyEdge>],
        workspace_uses: WorkspaceUses,
        called: Vec<Option<Arc<ModuleInterface>>>,
    ) -> Self {
        // The graph is kept for the whole run, so its lists are copied without their spare room.
        let nodes = edges
            .iter()
            .map(|edges| DeclarationNode { edges: edges.clone(), variables: OnceLock::new() })
            .collect();
        let needs_workspace = !workspace_uses.is_empty()
            || called.iter().flatten().any(|module| module.graph.needs_workspace);

        Self { nodes, called, workspace_uses, needs_workspace }
    }

    /// Returns the places of `terraform.workspace` in a declaration.
    pub(crate) fn workspace_uses(&self, id: DeclarationId) -> &[(FileId, Span)] {
        self.workspace_uses.get(&id).map_or(&[], Vec::as_slice)
    }

    /// Returns the references in a declaration.
    pub(crate) fn references(&self, id: DeclarationId) -> &[DependencyEdge] {
        &self.nodes[id].edges
    }

    /// Returns the references that a vertex depends on.
    fn edges_of(&self, vertex: PartVertex) -> impl Iterator<Item = &DependencyEdge> {
        self.references(vertex.id).iter().filter(move |edge| self.depends_on(vertex, edge))
    }

    /// Returns the declarations that `user` depends on, directly or not.
    pub(super) fn needed_by(&self, user: DeclarationId) -> BTreeSet<DeclarationId> {
        let mut reached = HashSet::default();
        let mut stack = vec![PartVertex::whole(user)];
        while let Some(vertex) = stack.pop() {
            for edge in self.edges_of(vertex) {
                if reached.insert(edge.target) {
                    stack.push(edge.target);
                }
            }
        }

        reached.into_iter().map(|vertex| vertex.id).collect()
    }

    /// Checks whether a vertex depends on one of the references in its declaration.
    fn depends_on(&self, vertex: PartVertex, edge: &DependencyEdge) -> bool {
        // A reference outside of the arguments of a call, such as in `count`, affects all parts.
        let ReferringPart::Argument { variable } = edge.carrier else { return true };

        match vertex.part {
            SelectedPart::Whole => true,
            SelectedPart::Instances => false,
            SelectedPart::Output(output) => {
                let Some(variable) = variable else { return false };
                let Some(called) = &self.called[vertex.id] else { return false };
                called.graph.variables_of(output, &called.module).binary_search(&variable).is_ok()
            }
        }
    }

    /// Returns the sorted ids of the variables that an output depends on.
    fn variables_of(&self, output: DeclarationId, module: &Module) -> &[DeclarationId] {
        self.nodes[output].variables.get_or_init(|| {
            self.needed_by(output)
                .into_iter()
                .filter(|id| module.declarations[*id].variable().is_some())
                .collect()
        })
    }

    /// Returns the declarations that may be in a cycle, treating each module call as a single vertex. The
    /// result also has the declarations that a cycle refers to. Usually it is empty, which saves the search
    /// of the called modules.
    fn cycle_candidates(&self) -> impl Iterator<Item = PartVertex> {
        let mut in_degrees = vec![0_usize; self.nodes.len()];
        for edge in self.nodes.iter().flat_map(|node| &node.edges) {
            in_degrees[edge.target.id] += 1;
        }

        // As in a topological sort, remove the declarations that nothing refers to until none is left.
        let mut unreferenced: Vec<DeclarationId> =
            DeclarationId::all(in_degrees.len()).filter(|id| in_degrees[*id] == 0).collect();
        while let Some(id) = unreferenced.pop() {
            for target in self.nodes[id].edges.iter().map(|edge| edge.target.id) {
                in_degrees[target] -= 1;
                if in_degrees[target] == 0 {
                    unreferenced.push(target);
                }
            }
        }

        DeclarationId::all(in_degrees.len())
            .filter(move |id| in_degrees[*id] > 0)
            .map(PartVertex::whole)
    }

    /// Reports cycles that have no declaration in common.
    pub(super) fn cycle_findings(&self, module: &Module) -> Vec<ValueFinding> {
        let edges_from = |vertex| self.edges_of(vertex).map(|edge| (edge.target, edge));

        let mut findings = Vec::new();
        for cycle in find_cycles(self.cycle_candidates(), edges_from) {
            let addresses: Vec<String> =
                cycle.vertices.iter().map(|vertex| self.address(*vertex, module)).collect();
            let diagnostic = reference_cycle::cycle(cycle.edge.span, &addresses);
            findings.push(ValueFinding::new(cycle.edge.file, diagnostic));
        }
        findings
    }

    /// Returns the address of a vertex for messages, such as `local.name` or `module.db.id`.
    fn address(&self, vertex: PartVertex, module: &Module) -> String {
        let address = &module.declarations[vertex.id].symbol.address;
        match (vertex.part, &self.called[vertex.id]) {
            (SelectedPart::Output(output), Some(called)) => {
                format!("{address}.{}", called.module.declarations[output].symbol.name())
            }
            _ => address.to_string(),
        }
    }
}

/// The places of `terraform.workspace` in each declaration.
pub(super) type WorkspaceUses = BTreeMap<DeclarationId, Vec<(FileId, Span)>>;

/// A declaration with its dependencies.
struct DeclarationNode {
    edges: Vec<DependencyEdge>,
    /// For an output, the sorted ids of the variables that it depends on.
    variables: OnceLock<Box<[DeclarationId]>>,
}

/// A declaration, or a part of a module call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct PartVertex {
    id: DeclarationId,
    part: SelectedPart,
}

impl PartVertex {
    const fn whole(id: DeclarationId) -> Self {
        Self { id, part: SelectedPart::Whole }
    }
}

/// The part of a declaration that a reference selects. Only module calls have several parts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum SelectedPart {
    Whole,
    /// The output with this id in the called module.
    Output(DeclarationId),
    /// The instances of the call, and outputs that are not known.
    Instances,
}

/// The part of a declaration that contains a reference, and so depends on its target.
#[derive(Clone, Copy, Default)]
pub(crate) enum ReferringPart {
    #[default]
    Whole,
    /// `count`, `for_each` or `enabled`.
    Repetition,
    /// A list such as `depends_on`, which uses no value.
    Addresses,
    /// An argument of a call, with the id of the variable in the called module if that is known.
    Argument { variable: Option<DeclarationId> },
}

/// A reference from one declaration to another declaration.
#[derive(Clone)]
pub(crate) struct DependencyEdge {
    target: PartVertex,
    carrier: ReferringPart,
    pub(crate) file: FileId,
    pub(crate) span: Span,
}

impl DependencyEdge {
    pub(super) fn new(dependency: &DeclarationUse<'_>, facts: &ModuleFacts<'_>) -> Self {
        let DeclarationUse { target, carrier, file, reference, address_steps, .. } = *dependency;
        let target = PartVertex { id: target.id, part: selected_part(dependency, facts) };
        Self { target, carrier, file, span: reference.span_to(address_steps) }
    }

    /// Returns the id of the declaration that it refers to.
    pub(crate) const fn target(&self) -> DeclarationId {
        self.target.id
    }

    /// Checks whether it decides which instances its declaration has.
    pub(crate) const fn is_in_repetition(&self) -> bool {
        matches!(self.carrier, ReferringPart::Repetition)
    }

    /// Checks whether it is in an expression, and not in a list such as `depends_on`.
    pub(crate) const fn uses_value(&self) -> bool {
        !matches!(self.carrier, ReferringPart::Addresses)
    }

    /// Returns the id of the output in the called module, if it refers to exactly one.
    pub(crate) const fn output(&self) -> Option<DeclarationId> {
        if let SelectedPart::Output(output) = self.target.part { Some(output) } else { None }
    }
}

/// Returns the part of its target that a reference selects, such as the output `id` in `module.db.id`.
fn selected_part(dependency: &DeclarationUse<'_>, facts: &ModuleFacts<'_>) -> SelectedPart {
    let DeclarationUse { target, reference, address_steps, .. } = *dependency;
    if target.symbol.kind != SymbolKind::Module || reference.steps.len() <= address_steps {
        return SelectedPart::Whole;
    }

    // In a repeated call, the key of an instance comes first: `module.db[0].id`.
    let key_steps = usize::from(target.repetition.is_some());
    if let Some(name) = reference.name(address_steps + key_steps)
        && let Some(called) = &facts.called[target.id]
        && let Some(output) = called.find(SymbolKind::Output, name)
    {
        SelectedPart::Output(output)
    } else {
        SelectedPart::Instances
    }
}
