//! Dependencies between the values of a module, and cycles among them.
//!
//! An output of a called module only depends on the arguments that it is computed from, so a module
//! can receive one of its own outputs.

use super::context::Section;
use super::evaluator::Evaluator;
use super::facts::Facts;
use super::interface::Interface;
use super::walk::Note;
use crate::analysis::cycles::find_cycles;
use crate::id::{DeclarationId, FileId, Id};
use crate::messages::reference_cycle;
use crate::span::Span;
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::terraform::reporter::Finding;
use crate::terraform::typing::walk::Dependency;
use crate::types::{Certainty, Reference};
use foldhash::HashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

/// The dependencies between the declarations of a module.
pub(crate) struct Graph {
    /// By the ids of the declarations.
    nodes: Vec<Dependent>,
    /// See [`Facts::called`].
    pub(crate) called: Vec<Option<Arc<Interface>>>,
    workspace_uses: WorkspaceUses,
    /// Whether the module, or one that it calls, refers to `terraform.workspace`.
    pub(crate) needs_workspace: bool,
}

/// The places of `terraform.workspace` in each declaration.
pub(super) type WorkspaceUses = BTreeMap<DeclarationId, Vec<(FileId, Span)>>;

/// A declaration with its dependencies.
struct Dependent {
    edges: Vec<Edge>,
    /// For an output, the sorted ids of the variables that it depends on.
    variables: OnceLock<Box<[DeclarationId]>>,
}

/// A declaration, or a part of a module call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Vertex {
    id: DeclarationId,
    part: Part,
}

/// The part of a declaration that a reference selects. Only module calls have several parts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Part {
    Whole,
    /// The output with this id in the called module.
    Output(DeclarationId),
    /// The instances of the call, and outputs that are not known.
    Instances,
}

/// The part of a declaration that contains a reference, and so depends on its target.
#[derive(Clone, Copy, Default)]
pub(crate) enum Carrier {
    #[default]
    Whole,
    /// `count`, `for_each` or `enabled`.
    Repetition,
    /// A list such as `depends_on`, which uses no value.
    Addresses,
    /// An argument of a call, with the id of the variable in the called module if that is known.
    Argument { variable: Option<DeclarationId> },
}

/// A reference from one declaration to another.
#[derive(Clone)]
pub(crate) struct Edge {
    target: Vertex,
    carrier: Carrier,
    pub(crate) file: FileId,
    pub(crate) span: Span,
}

/// Returns the part of its target that a reference selects, such as the output `id` in `module.db.id`.
fn selected_part(dependency: &Dependency<'_>, facts: &Facts<'_>) -> Part {
    let Dependency { target, reference, address_steps, .. } = *dependency;
    if target.symbol.kind != SymbolKind::Module || reference.steps.len() <= address_steps {
        return Part::Whole;
    }

    // In a repeated call, the key of an instance comes first: `module.db[0].id`.
    let key_steps = usize::from(target.repetition.is_some());
    if let Some(name) = reference.name(address_steps + key_steps)
        && let Some(called) = &facts.called[target.id]
        && let Some(output) = called.find(SymbolKind::Output, name)
    {
        Part::Output(output)
    } else {
        Part::Instances
    }
}

impl Edge {
    pub(super) fn new(dependency: &Dependency<'_>, facts: &Facts<'_>) -> Self {
        let Dependency { target, carrier, file, reference, address_steps, .. } = *dependency;
        let target = Vertex { id: target.id, part: selected_part(dependency, facts) };
        Self { target, carrier, file, span: reference.span_to(address_steps) }
    }

    /// Returns the id of the declaration that it refers to.
    pub(crate) const fn target(&self) -> DeclarationId {
        self.target.id
    }

    /// Checks whether it decides which instances its declaration has.
    pub(crate) const fn is_in_repetition(&self) -> bool {
        matches!(self.carrier, Carrier::Repetition)
    }

    pub(crate) const fn uses_value(&self) -> bool {
        !matches!(self.carrier, Carrier::Addresses)
    }

    /// Returns the id of the output in the called module, if it refers to exactly one.
    pub(crate) const fn output(&self) -> Option<DeclarationId> {
        if let Part::Output(output) = self.target.part { Some(output) } else { None }
    }
}

impl Vertex {
    const fn whole(id: DeclarationId) -> Self {
        Self { id, part: Part::Whole }
    }
}

/// Records a reference to `target`, whose address ends after `address_steps` steps.
pub(super) fn add_edge(
    evaluator: &mut Evaluator<'_>,
    target: &Declaration,
    reference: &Reference<'_>,
    address_steps: usize,
) {
    let Some(owner) = evaluator.owner else { return };

    // The validation of a variable has to refer to it.
    let is_self_reference = owner.id == target.id;
    if is_self_reference && owner.variable().is_some() {
        return;
    }

    if is_self_reference && target.resource().is_some() {
        // A resource that refers to itself is reported here, and needs no edge. Provisioners and
        // lists of addresses are exempt.
        if matches!(
            evaluator.context.section,
            Section::Arguments | Section::Condition | Section::Postcondition
        ) {
            let span = reference.span_to(address_steps);
            let diagnostic = reference_cycle::cycle(span, &[target.symbol.address.to_string()]);
            evaluator.fail(Certainty::Evaluated, diagnostic);
        }
        return;
    }

    let is_address = evaluator.context.section == Section::Addresses;
    let carrier = if is_address { Carrier::Addresses } else { evaluator.context.carrier };
    let (owner, file) = (owner.id, evaluator.file);
    let dependency = Dependency { owner, carrier, target, file, reference, address_steps };
    evaluator.walk.note(Note::Dependency(&dependency));
}

impl Graph {
    /// Returns the graph with these references and called modules for each declaration.
    pub(super) fn new(
        edges: &[Vec<Edge>],
        workspace_uses: WorkspaceUses,
        called: Vec<Option<Arc<Interface>>>,
    ) -> Self {
        // The graph is kept for the whole run, so its lists are copied without their spare room.
        let exact = edges.iter().cloned();
        let nodes = exact.map(|edges| Dependent { edges, variables: OnceLock::new() });
        let needs_workspace = !workspace_uses.is_empty()
            || called.iter().flatten().any(|module| module.graph.needs_workspace);
        Self { nodes: nodes.collect(), called, workspace_uses, needs_workspace }
    }

    pub(crate) fn workspace_uses(&self, id: DeclarationId) -> &[(FileId, Span)] {
        self.workspace_uses.get(&id).map_or(&[], Vec::as_slice)
    }

    /// Returns the references in a declaration.
    pub(crate) fn references(&self, id: DeclarationId) -> &[Edge] {
        &self.nodes[id].edges
    }

    /// Returns the references that a vertex depends on.
    fn edges_of(&self, vertex: Vertex) -> impl Iterator<Item = &Edge> {
        self.references(vertex.id).iter().filter(move |edge| self.depends_on(vertex, edge))
    }

    /// Returns the declarations that `user` depends on, directly or not.
    pub(super) fn needed_by(&self, user: DeclarationId) -> BTreeSet<DeclarationId> {
        let mut reached = HashSet::default();
        let mut stack = vec![Vertex::whole(user)];
        while let Some(vertex) = stack.pop() {
            for edge in self.edges_of(vertex) {
                if reached.insert(edge.target) {
                    stack.push(edge.target);
                }
            }
        }

        reached.into_iter().map(|vertex| vertex.id).collect()
    }

    /// Returns whether a vertex depends on one of the references in its declaration.
    fn depends_on(&self, vertex: Vertex, edge: &Edge) -> bool {
        // A reference outside of the arguments of a call, such as in `count`, affects all parts.
        let Carrier::Argument { variable } = edge.carrier else { return true };

        match vertex.part {
            Part::Whole => true,
            Part::Instances => false,
            Part::Output(output) => {
                let Some(variable) = variable else { return false };
                let Some(called) = &self.called[vertex.id] else { return false };
                called.graph.variables_of(output, &called.module).binary_search(&variable).is_ok()
            }
        }
    }

    /// Returns the sorted ids of the variables that an output depends on.
    fn variables_of(&self, output: DeclarationId, module: &Module) -> &[DeclarationId] {
        self.nodes[output].variables.get_or_init(|| {
            let needed = self.needed_by(output).into_iter();
            needed.filter(|id| module.declarations[*id].variable().is_some()).collect()
        })
    }

    /// Returns the declarations that may be in a cycle, treating each module call as a single vertex. The
    /// result also has the declarations that a cycle refers to. Usually it is empty, which saves the search
    /// of the called modules.
    fn cycle_candidates(&self) -> impl Iterator<Item = Vertex> {
        let mut in_degrees = vec![0_usize; self.nodes.len()];
        for edge in self.nodes.iter().flat_map(|node| &node.edges) {
            in_degrees[edge.target.id] += 1;
        }

        // As in a topological sort, remove the declarations that nothing refers to until none is left.
        let mut unused: Vec<DeclarationId> =
            DeclarationId::all(in_degrees.len()).filter(|id| in_degrees[*id] == 0).collect();
        while let Some(id) = unused.pop() {
            for target in self.nodes[id].edges.iter().map(|edge| edge.target.id) {
                in_degrees[target] -= 1;
                if in_degrees[target] == 0 {
                    unused.push(target);
                }
            }
        }

        DeclarationId::all(in_degrees.len())
            .filter(move |id| in_degrees[*id] > 0)
            .map(Vertex::whole)
    }

    /// Reports cycles that have no declaration in common.
    pub(super) fn cycle_findings(&self, module: &Module) -> Vec<Finding> {
        let edges_from = |vertex| self.edges_of(vertex).map(|edge| (edge.target, edge));

        let mut findings = Vec::new();
        for cycle in find_cycles(self.cycle_candidates(), edges_from) {
            let addresses: Vec<String> =
                cycle.vertices.iter().map(|vertex| self.address(*vertex, module)).collect();
            let diagnostic = reference_cycle::cycle(cycle.edge.span, &addresses);
            findings.push(Finding::new(cycle.edge.file, diagnostic));
        }
        findings
    }

    /// Returns the address of a vertex for messages, such as `local.name` or `module.db.id`.
    fn address(&self, vertex: Vertex, module: &Module) -> String {
        let address = &module.declarations[vertex.id].symbol.address;
        match (vertex.part, &self.called[vertex.id]) {
            (Part::Output(output), Some(called)) => {
                format!("{address}.{}", called.module.declarations[output].symbol.name())
            }
            _ => address.to_string(),
        }
    }
}
