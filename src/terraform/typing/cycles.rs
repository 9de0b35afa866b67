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

#[derive(Clone, Default)]
struct Dependent {
    edges: Vec<Edge>,
    /// For a call, the module.
    called: Option<Arc<Interface>>,
    /// For an output, the variables that it depends on, in order.
    variables: OnceLock<Box<[usize]>>,
}

/// A declaration, or a part of a module call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Vertex {
    id: usize,
    part: Part,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Part {
    Whole,
    /// The output with this id in the called module.
    Output(usize),
    /// The instances of the call, and outputs that are not known.
    Instances,
}

/// What depends on a reference, of the declaration that contains it.
#[derive(Clone, Copy, Default)]
pub(super) enum Carrier {
    #[default]
    Whole,
    /// An argument of a call, with the id of the variable in the called module if that is known.
    Argument { variable: Option<usize> },
}

/// A reference.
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
}

impl Vertex {
    const fn whole(id: usize) -> Self {
        Self { id, part: Part::Whole }
    }
}

impl Checker<'_> {
    /// Records a reference to `target`, whose address ends after `steps` steps.
    pub(super) fn add_edge(
        &mut self,
        target: &Declaration,
        reference: &Reference<'_>,
        steps: usize,
    ) {
        let Some(owner) = self.context.owner.filter(|_| !self.is_planning()) else { return };
        // The validation of a variable has to refer to it.
        if owner.id == target.id && owner.variable().is_some() {
            return;
        }
        let span = reference.span_to(steps);
        if owner.id == target.id && target.resource().is_some() {
            if matches!(
                self.context.section,
                Section::Arguments | Section::Condition | Section::Postcondition
            ) {
                self.fail(
                    Certainty::Evaluated,
                    reference_cycle::cycle(span, &[target.symbol.address.to_string()]),
                );
            }
            return;
        }
        let part = if target.symbol.kind == SymbolKind::Module && reference.steps.len() > steps {
            let name = reference.name(steps + usize::from(target.repetition.is_some()));
            let output =
                name.and_then(|name| self.graph.called(target.id)?.find(SymbolKind::Output, name));
            output.map_or(Part::Instances, Part::Output)
        } else {
            Part::Whole
        };
        let edge = Edge {
            target: Vertex { id: target.id, part },
            carrier: self.context.carrier,
            file: self.file,
            span,
        };
        self.graph.to_mut().nodes[owner.id].edges.push(edge);
    }
}

impl Graph {
    pub(super) fn new(declarations: usize) -> Self {
        Self { nodes: (0..declarations).map(|_| Dependent::default()).collect() }
    }

    pub(super) fn set_called(&mut self, call: usize, module: Arc<Interface>) {
        self.nodes[call].called = Some(module);
    }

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

    fn edges(&self, vertex: Vertex) -> impl Iterator<Item = &Edge> {
        let node = &self.nodes[vertex.id];
        node.edges.iter().filter(move |edge| match (edge.carrier, vertex.part, &node.called) {
            (Carrier::Whole, ..) | (_, Part::Whole, _) => true,
            (
                Carrier::Argument { variable: Some(variable) },
                Part::Output(output),
                Some(called),
            ) => called.graph.variables_of(output, &called.module).binary_search(&variable).is_ok(),
            _ => false,
        })
    }

    /// Returns the variables that an output depends on, in order.
    pub(super) fn variables_of(&self, output: usize, module: &Module) -> &[usize] {
        self.nodes[output].variables.get_or_init(|| {
            let mut seen = HashSet::default();
            let mut left = vec![Vertex::whole(output)];
            while let Some(vertex) = left.pop() {
                left.extend(
                    self.edges(vertex)
                        .map(|edge| edge.target)
                        .filter(|target| seen.insert(*target)),
                );
            }
            let ids = seen.into_iter().map(|vertex| vertex.id);
            let mut variables: Box<[usize]> =
                ids.filter(|id| module.declarations[*id].variable().is_some()).collect();
            variables.sort_unstable();
            variables
        })
    }

    /// Returns the declarations that are in a cycle or are needed by one, if module calls count as a
    /// whole. Usually there are none, and the called modules need not be searched.
    fn suspects(&self) -> impl Iterator<Item = Vertex> {
        let mut users = vec![0_usize; self.nodes.len()];
        for edge in self.nodes.iter().flat_map(|node| &node.edges) {
            users[edge.target.id] += 1;
        }
        let mut unused: Vec<usize> = (0..users.len()).filter(|id| users[*id] == 0).collect();
        while let Some(id) = unused.pop() {
            for target in self.nodes[id].edges.iter().map(|edge| edge.target.id) {
                users[target] -= 1;
                unused.extend((users[target] == 0).then_some(target));
            }
        }
        (0..users.len()).filter(move |id| users[*id] > 0).map(Vertex::whole)
    }

    /// Reports cycles that have no declaration in common.
    pub(super) fn cycles(&self, module: &Module) -> Vec<FileDiagnostic> {
        let edges_from = |vertex| self.edges(vertex).map(|edge| (edge.target, edge));
        let cycles = find_cycles(self.suspects(), edges_from).into_iter().map(|cycle| {
            let addresses: Vec<String> =
                cycle.vertices.iter().map(|vertex| self.address(*vertex, module)).collect();
            FileDiagnostic {
                file: cycle.edge.file,
                diagnostic: reference_cycle::cycle(cycle.edge.span, &addresses),
            }
        });
        cycles.collect()
    }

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
