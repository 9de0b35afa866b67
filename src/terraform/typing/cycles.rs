//! Dependencies between the values of a module, and cycles among them.
//!
//! An output of a called module only depends on the arguments that it is computed from, so a module
//! can receive one of its own outputs.

use super::Analysis;
use super::checker::{Checker, Section};
use super::entry::{Entries, Entry};
use crate::diagnostic::FileDiagnostic;
use crate::messages::reference_cycle;
use crate::span::Span;
use crate::terraform::SymbolKind as Kind;
use crate::types::{Certainty, Reference};
use foldhash::{HashMap, HashSet};

/// Part of a symbol that a reference needs.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Part {
    Whole,
    /// The output with this index in a called module.
    Output(usize),
    /// The instances of a module call, and outputs that are not known.
    Instances,
}

type Vertex = (usize, Part);

/// Reference from one symbol to another.
pub(super) struct Edge {
    to: Vertex,
    /// The argument of a module call that contains the reference.
    argument: Option<Entry>,
    file: usize,
    span: Span,
}

impl Checker<'_> {
    /// Records a reference to the symbol `to`, whose address ends after `used` steps.
    pub(super) fn add_edge(&mut self, to: usize, reference: &Reference<'_>, used: usize) {
        let kind = |id: usize| self.declarations.all[id].kind;
        let Some(from) = self.context.owner.filter(|id| kind(*id) != Kind::Variable) else {
            return;
        };
        let (section, span) = (self.context.section, reference.span_to(used));
        let part = match kind(to) {
            Kind::Module if reference.steps.len() == used => Part::Whole,
            Kind::Module => {
                let name = reference.name(used + usize::from(self.repeated_by(to).is_some()));
                let called = self.symbols[to].called.as_deref();
                name.and_then(|it| called?.find(Kind::Output, it))
                    .map_or(Part::Instances, Part::Output)
            }
            Kind::Resource | Kind::Data | Kind::Ephemeral if from == to => {
                if matches!(
                    section,
                    Section::Arguments | Section::Condition | Section::Postcondition
                ) {
                    let address = self.declarations.all[to].address(self.entries);
                    self.fail(Certainty::Evaluated, reference_cycle::cycle(span, &[address]));
                }
                return;
            }
            _ => Part::Whole,
        };
        let edge = Edge { to: (to, part), argument: self.context.argument, file: self.file, span };
        self.symbols[from].edges.push(edge);
    }
}

impl Analysis {
    fn edges(&self, (id, part): Vertex) -> impl Iterator<Item = &Edge> {
        let symbol = &self.symbols[id];
        symbol.edges.iter().filter(move |edge| match (edge.argument, part, &symbol.called) {
            (None, ..) | (_, Part::Whole, _) => true,
            (Some(argument), Part::Output(output), Some(called)) => called
                .find(Kind::Variable, Entries(&self.module).name(argument))
                .is_some_and(|variable| called.inputs(output).binary_search(&variable).is_ok()),
            _ => false,
        })
    }

    /// Returns the variables that an output depends on, in order.
    fn inputs(&self, output: usize) -> &[usize] {
        self.symbols[output].inputs.get_or_init(|| {
            let (mut seen, mut left) = (HashSet::default(), vec![(output, Part::Whole)]);
            while let Some(vertex) = left.pop() {
                left.extend(self.edges(vertex).map(|edge| edge.to).filter(|to| seen.insert(*to)));
            }
            let ids = seen.into_iter().map(|(id, _)| id);
            let mut variables: Box<[usize]> =
                ids.filter(|id| self.symbols[*id].variable.is_some()).collect();
            variables.sort_unstable();
            variables
        })
    }

    /// Returns the symbols that are in a cycle or are needed by one, if module calls count as a
    /// whole. Usually there are none, and the called modules need not be searched.
    fn suspects(&self) -> impl Iterator<Item = usize> {
        let mut users = vec![0_usize; self.symbols.len()];
        self.symbols.iter().flat_map(|it| &it.edges).for_each(|edge| users[edge.to.0] += 1);
        let mut unused: Vec<usize> = (0..users.len()).filter(|id| users[*id] == 0).collect();
        while let Some(id) = unused.pop() {
            for &Edge { to: (to, _), .. } in &self.symbols[id].edges {
                users[to] -= 1;
                unused.extend((users[to] == 0).then_some(to));
            }
        }
        (0..users.len()).filter(move |id| users[*id] > 0)
    }

    /// Reports cycles that have no symbol in common.
    pub(super) fn cycles(&self) -> Vec<FileDiagnostic> {
        let mut found = Vec::new();
        // Position in the path, or `None` for a finished vertex.
        let mut positions: HashMap<Vertex, Option<usize>> = HashMap::default();
        for start in self.suspects().map(|id| (id, Part::Whole)) {
            if positions.entry(start).or_insert(Some(0)).is_none() {
                continue;
            }
            let (mut path, mut reported) = (vec![(start, self.edges(start))], 0);
            while let Some((vertex, edges)) = path.last_mut() {
                let Some(edge) = edges.next() else {
                    positions.insert(*vertex, None);
                    path.pop();
                    reported = path.len().min(reported);
                    continue;
                };
                match *positions.entry(edge.to).or_insert(Some(path.len())) {
                    Some(at) if at == path.len() => path.push((edge.to, self.edges(edge.to))),
                    Some(at) if at >= reported => {
                        let mut names: Vec<String> =
                            path[at..].iter().map(|it| self.address(it.0)).collect();
                        names.rotate_right(1);
                        let diagnostic = reference_cycle::cycle(edge.span, &names);
                        found.push(FileDiagnostic { file: edge.file, diagnostic });
                        reported = path.len();
                    }
                    _ => {}
                }
            }
        }
        found
    }

    fn address(&self, (id, part): Vertex) -> String {
        let address = self.declarations.all[id].address(Entries(&self.module));
        match (part, &self.symbols[id].called) {
            (Part::Output(output), Some(called)) => {
                let (_, name) = called.declarations.all[output].names(Entries(&called.module));
                format!("{address}.{name}")
            }
            _ => address,
        }
    }
}
