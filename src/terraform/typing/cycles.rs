//! Dependencies between the values of a module, and cycles among them.
//!
//! An output of a called module only depends on the arguments that it is computed from, so a module
//! can receive one of its own outputs.

use super::checker::Checker;
use super::context::Section;
use super::interface::Interface;
use crate::analysis::cycles::find_cycles;
use crate::diagnostic::FileDiagnostic;
use crate::messages::reference_cycle;
use crate::span::Span;
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::types::{Certainty, Reference, Scope};
use foldhash::HashSet;
use std::sync::{Arc, OnceLock};

/// The dependencies between the declarations of a module.
#[derive(Clone)]
pub(super) struct Graph {
    /// By the ids of the declarations.
    nodes: Vec<Dependent>,
}

/// A declaration with its dependencies.
#[derive(Clone, Default)]
struct Dependent {
    edges: Vec<Edge>,
    /// For a module call, the interface of the called module.
    called: Option<Arc<Interface>>,
    /// For an output, the sorted ids of the variables that it depends on.
    variables: OnceLock<Box<[usize]>>,
}

/// A declaration, or a part of a module call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Vertex {
    id: usize,
    part: Part,
}

/// The part of a declaration that a reference selects. Only module calls have several parts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Part {
    Whole,
    /// The output with this id in the called module.
    Output(usize),
    /// The instances of the call, and outputs that are not known.
    Instances,
}

/// The part of a declaration that contains a reference, and so depends on its target.
#[derive(Clone, Copy, Default)]
pub(super) enum Carrier {
    #[default]
    Whole,
    /// `count`, `for_each` or `enabled`.
    Repetition,
    /// A list such as `depends_on`, which uses no value.
    Addresses,
    /// An argument of a call, with the id of the variable in the called module if that is known.
    Argument { variable: Option<usize> },
}

/// A reference from one declaration to another.
#[derive(Clone)]
pub(super) struct Edge {
    target: Vertex,
    carrier: Carrier,
    pub(super) file: usize,
    pub(super) span: Span,
}

impl Edge {
    /// Returns the id of the declaration that it refers to.
    pub(super) const fn target(&self) -> usize {
        self.target.id
    }

    /// Checks whether it decides which instances its declaration has.
    pub(super) const fn is_in_repetition(&self) -> bool {
        matches!(self.carrier, Carrier::Repetition)
    }

    pub(super) const fn uses_value(&self) -> bool {
        !matches!(self.carrier, Carrier::Addresses)
    }

    /// Returns the id of the output in the called module, if it refers to exactly one.
    pub(super) const fn output(&self) -> Option<usize> {
        if let Part::Output(output) = self.target.part { Some(output) } else { None }
    }
}

impl Dependent {
    /// Returns whether a part of this declaration depends on one of its references.
    fn depends_on(&self, part: Part, edge: &Edge) -> bool {
        // A reference outside of the arguments of a call, such as in `count`, affects all parts.
        let Carrier::Argument { variable } = edge.carrier else { return true };

        match part {
            Part::Whole => true,
            Part::Instances => false,
            Part::Output(output) => {
                let Some(variable) = variable else { return false };
                let Some(called) = &self.called else { return false };
                called.graph.variables_of(output, &called.module).binary_search(&variable).is_ok()
            }
        }
    }
}

impl Vertex {
    const fn whole(id: usize) -> Self {
        Self { id, part: Part::Whole }
    }
}

impl Checker<'_> {
    /// Records a reference to `target`, whose address ends after `address_steps` steps.
    pub(super) fn add_edge(
        &mut self,
        target: &Declaration,
        reference: &Reference<'_>,
        address_steps: usize,
    ) {
        // Scenarios reuse the finished graph.
        if self.is_planning() {
            return;
        }
        let Some(owner) = self.context.owner else { return };

        // The validation of a variable has to refer to it.
        let is_self_reference = owner.id == target.id;
        if is_self_reference && owner.variable().is_some() {
            return;
        }

        let span = reference.span_to(address_steps);
        if is_self_reference && target.resource().is_some() {
            // A resource that refers to itself is reported here, and needs no edge. Provisioners and
            // lists of addresses are exempt.
            if matches!(
                self.context.section,
                Section::Arguments | Section::Condition | Section::Postcondition
            ) {
                let diagnostic = reference_cycle::cycle(span, &[target.symbol.address.to_string()]);
                self.fail(Certainty::Evaluated, diagnostic);
            }
            return;
        }

        let is_address = self.context.section == Section::Addresses;
        let edge = Edge {
            target: Vertex {
                id: target.id,
                part: self.selected_part(target, reference, address_steps),
            },
            carrier: if is_address { Carrier::Addresses } else { self.context.carrier },
            file: self.file,
            span,
        };
        self.graph.to_mut().nodes[owner.id].edges.push(edge);
    }

    /// Returns the part of `target` that a reference selects, such as the output `id` in `module.db.id`.
    fn selected_part(
        &self,
        target: &Declaration,
        reference: &Reference<'_>,
        address_steps: usize,
    ) -> Part {
        if target.symbol.kind != SymbolKind::Module || reference.steps.len() <= address_steps {
            return Part::Whole;
        }

        // In a repeated call, the key of an instance comes first: `module.db[0].id`.
        let key_steps = usize::from(target.repetition.is_some());
        if let Some(name) = reference.name(address_steps + key_steps)
            && let Some(called) = self.graph.called(target.id)
            && let Some(output) = called.find(SymbolKind::Output, name)
        {
            Part::Output(output)
        } else {
            Part::Instances
        }
    }
}

impl Graph {
    pub(super) fn new(declarations: usize) -> Self {
        Self { nodes: (0..declarations).map(|_| Dependent::default()).collect() }
    }

    pub(super) fn set_called(&mut self, call: usize, module: Arc<Interface>) {
        self.nodes[call].called = Some(module);
    }

    /// Returns the interface of the module that a call runs, if it is known.
    pub(super) fn called(&self, call: usize) -> Option<&Arc<Interface>> {
        self.nodes[call].called.as_ref()
    }

    /// Returns the references in a declaration.
    pub(super) fn references(&self, id: usize) -> &[Edge] {
        &self.nodes[id].edges
    }

    /// Drops the references of a value that is going to be inferred again.
    pub(super) fn forget_edges(&mut self, id: usize) {
        self.nodes[id].edges.clear();
    }

    /// Returns the references that a vertex depends on.
    fn edges_of(&self, vertex: Vertex) -> impl Iterator<Item = &Edge> {
        let node = &self.nodes[vertex.id];
        node.edges.iter().filter(move |edge| node.depends_on(vertex.part, edge))
    }

    /// Returns the sorted ids of the variables that an output depends on.
    fn variables_of(&self, output: usize, module: &Module) -> &[usize] {
        self.nodes[output].variables.get_or_init(|| {
            let mut reached = HashSet::default();
            let mut stack = vec![Vertex::whole(output)];
            while let Some(vertex) = stack.pop() {
                for edge in self.edges_of(vertex) {
                    if reached.insert(edge.target) {
                        stack.push(edge.target);
                    }
                }
            }

            let ids = reached.into_iter().map(|vertex| vertex.id);
            let mut variables: Box<[usize]> =
                ids.filter(|id| module.declarations[*id].variable().is_some()).collect();
            variables.sort_unstable();
            variables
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
        let mut unused: Vec<usize> =
            (0..in_degrees.len()).filter(|id| in_degrees[*id] == 0).collect();
        while let Some(id) = unused.pop() {
            for target in self.nodes[id].edges.iter().map(|edge| edge.target.id) {
                in_degrees[target] -= 1;
                if in_degrees[target] == 0 {
                    unused.push(target);
                }
            }
        }

        (0..in_degrees.len()).filter(move |id| in_degrees[*id] > 0).map(Vertex::whole)
    }

    /// Reports cycles that have no declaration in common.
    pub(super) fn cycle_diagnostics(&self, module: &Module) -> Vec<FileDiagnostic> {
        let edges_from = |vertex| self.edges_of(vertex).map(|edge| (edge.target, edge));

        let mut diagnostics = Vec::new();
        for cycle in find_cycles(self.cycle_candidates(), edges_from) {
            let addresses: Vec<String> =
                cycle.vertices.iter().map(|vertex| self.address(*vertex, module)).collect();
            diagnostics.push(FileDiagnostic {
                file: cycle.edge.file,
                diagnostic: reference_cycle::cycle(cycle.edge.span, &addresses),
            });
        }
        diagnostics
    }

    /// Returns the address of a vertex for messages, such as `local.name` or `module.db.id`.
    fn address(&self, vertex: Vertex, module: &Module) -> String {
        let address = &module.declarations[vertex.id].symbol.address;
        match (vertex.part, self.called(vertex.id)) {
            (Part::Output(output), Some(called)) => {
                format!("{address}.{}", called.module.declarations[output].symbol.name())
            }
            _ => address.to_string(),
        }
    }
}
