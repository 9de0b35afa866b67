//! The parts of the engine that only work on Rootform: `rf graph`, `rf migrate`, and a note of `rf lint`.

pub(crate) mod dialect_graph;
pub(super) mod migrate;
#[cfg(test)]
mod tables;
mod unselected_packs;
