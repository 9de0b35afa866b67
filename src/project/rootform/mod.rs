//! The engine of the commands that only work on Rootform: `rf graph` and `rf migrate`.

pub(crate) mod dialect_graph;
pub(super) mod migrate;
#[cfg(test)]
mod tables;
