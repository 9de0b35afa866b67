//! Tests of the Rootform language.

mod command;
mod graph;
mod links;
mod migrate;
mod near_limits;
mod projects;
mod providers;
mod source_roots;
mod targets;
mod wrapped_values;
