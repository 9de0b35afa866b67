//! Tests of the Rootform language.

mod command;
mod fixes;
mod graph;
mod json_parity;
mod limits;
mod links;
mod migrate;
mod providers;
mod source_roots;
mod targets;
mod wrapped_values;
