//! Which definitions of a unit need each other, for the search for cycles.
//!
//! ```hcl
//! locals {
//!   name = "${local.prefix}-web" # `local.name` needs `local.prefix`
//! }
//! ```

use super::{NameTable, TableItem};
use crate::languages::interface::cycles::{GraphCycle, find_cycles};
use crate::span::Span;
use foldhash::HashMap;

/// A graph whose vertices are the indexes of the definitions in a [`NameTable`].
pub(super) struct DefinitionGraph {
    /// The index of each definition by the id of its item.
    definition_of_item: HashMap<usize, usize>,
    /// For each definition, the definitions that it needs, each with the span of the reference.
    edges: Vec<Vec<(usize, Span)>>,
}

impl DefinitionGraph {
    /// Creates a graph without edges.
    pub(super) fn new(names: &NameTable) -> Self {
        let definitions = names.definitions.iter().enumerate();
        Self {
            definition_of_item: definitions
                .map(|(index, definition)| (definition.item, index))
                .collect(),
            edges: vec![Vec::new(); names.definitions.len()],
        }
    }

    /// Records that the definition around `item` needs the definition `target`. An item outside of all
    /// definitions cannot be part of a cycle, and is ignored.
    pub(super) fn add_edge(&mut self, item: TableItem<'_>, target: usize, span: Span) {
        let owner = item.ancestors().find_map(|outer| self.definition_of_item.get(&outer.id));
        if let Some(&owner) = owner {
            self.edges[owner].push((target, span));
        }
    }

    pub(super) fn cycles(&self) -> Vec<GraphCycle<usize, Span>> {
        find_cycles(0..self.edges.len(), |id| self.edges[id].iter().copied())
    }
}
