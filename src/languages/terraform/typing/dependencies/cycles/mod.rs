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

mod edges;

use crate::id::{DeclarationId, FileId, Id};
use crate::languages::interface::cycles::find_cycles;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::typing::analysis::interface::ModuleInterface;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::reference_cycle;
use crate::span::Span;
use edges::{PartVertex, SelectedPart};
use foldhash::HashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

pub(crate) use edges::{DependencyEdge, ReferringPart};

/// The dependencies between the declarations of a module.
pub(crate) struct DeclarationGraph {
    /// For each declaration, the references in it.
    nodes: Vec<DeclarationNode>,
    /// For each declaration, the interface of the module that it calls, if the module is known.
    pub(crate) called_interfaces: Vec<Option<Arc<ModuleInterface>>>,
    workspace_uses: WorkspaceUses,
    /// Whether the module, or a module that it calls, refers to `terraform.workspace`.
    pub(crate) needs_workspace: bool,
}

impl DeclarationGraph {
    /// Returns the graph for a module. `edges` and `called` have an element for each declaration.
    pub(crate) fn new(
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

        Self { nodes, called_interfaces: called, workspace_uses, needs_workspace }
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
    fn dependency_edges(&self, vertex: PartVertex) -> impl Iterator<Item = &DependencyEdge> {
        self.references(vertex.id).iter().filter(move |edge| self.depends_on(vertex, edge))
    }

    /// Returns the declarations that `dependent` depends on, directly or not.
    pub(super) fn needed_by(&self, dependent: DeclarationId) -> BTreeSet<DeclarationId> {
        let mut visited = HashSet::default();
        let mut stack = vec![PartVertex::whole(dependent)];
        while let Some(vertex) = stack.pop() {
            for edge in self.dependency_edges(vertex) {
                if visited.insert(edge.target) {
                    stack.push(edge.target);
                }
            }
        }

        visited.into_iter().map(|vertex| vertex.id).collect()
    }

    /// Checks whether a vertex depends on one of the references in its declaration.
    fn depends_on(&self, vertex: PartVertex, edge: &DependencyEdge) -> bool {
        // A reference outside of the arguments of a call, such as in `count`, affects all parts.
        let ReferringPart::Argument { variable } = edge.referring_part else { return true };

        match vertex.part {
            SelectedPart::Whole => true,
            SelectedPart::Instances => false,
            SelectedPart::Output(output) => {
                let Some(variable) = variable else { return false };
                let Some(interface) = &self.called_interfaces[vertex.id] else { return false };

                let variables = interface.graph.variables_needed_by(output, &interface.module);
                variables.binary_search(&variable).is_ok()
            }
        }
    }

    /// Returns the sorted ids of the variables that an output depends on.
    fn variables_needed_by(&self, output: DeclarationId, module: &Module) -> &[DeclarationId] {
        self.nodes[output].variables.get_or_init(|| {
            self.needed_by(output)
                .into_iter()
                .filter(|id| module.declarations[*id].variable().is_some())
                .collect()
        })
    }

    /// Returns the declarations that may be in a cycle, and the declarations that they refer to.
    ///
    /// This treats each module call as a single vertex, so it does not search the called modules. The result is
    /// usually empty, and the exact search can then be skipped.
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

    /// Returns a mistake for each cycle. The reported cycles have no declaration in common.
    pub(crate) fn find_cycle_mistakes(&self, module: &Module) -> Vec<ValueFinding> {
        let successors = |vertex| self.dependency_edges(vertex).map(|edge| (edge.target, edge));

        let mut findings = Vec::new();
        for cycle in find_cycles(self.cycle_candidates(), successors) {
            let addresses: Vec<String> =
                cycle.vertices.iter().map(|vertex| self.address(*vertex, module)).collect();
            let help = match addresses[..] {
                [_] => reference_cycle::SHARE_THROUGH_LOCAL,
                _ => {
                    "remove one of these references, or move the part that needs it to a separate definition"
                }
            };
            let diagnostic = reference_cycle::cycle(cycle.edge.span, &addresses).help(help);
            findings.push(ValueFinding::new(cycle.edge.file, diagnostic));
        }
        findings
    }

    /// Returns the address of a vertex for messages, such as `local.name` or `module.db.id`.
    fn address(&self, vertex: PartVertex, module: &Module) -> String {
        let address = &module.declarations[vertex.id].symbol.address;
        match (vertex.part, &self.called_interfaces[vertex.id]) {
            (SelectedPart::Output(output), Some(interface)) => {
                format!("{address}.{}", interface.module.declarations[output].symbol.name())
            }
            _ => address.to_string(),
        }
    }
}

/// The places of `terraform.workspace` in each declaration.
pub(crate) type WorkspaceUses = BTreeMap<DeclarationId, Vec<(FileId, Span)>>;

/// A declaration with its dependencies.
struct DeclarationNode {
    edges: Vec<DependencyEdge>,
    /// For an output, the sorted ids of the variables that it depends on.
    variables: OnceLock<Box<[DeclarationId]>>,
}
