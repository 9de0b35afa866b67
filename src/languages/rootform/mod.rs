//! Rootform language: schema, expressions, types and cross-file checks.

pub(crate) mod analyzer;
pub(crate) mod bodies;
pub(crate) mod built_in_dialects;
pub(crate) mod builtins;
pub(crate) mod custom_lints;
pub(crate) mod evidence;
pub(crate) mod expression;
pub(crate) mod grammar;
pub(crate) mod graph;
pub(crate) mod model;
pub(crate) mod passes;
pub(crate) mod presentation;
pub(crate) mod regroup;
pub(crate) mod root;
pub(crate) mod run_time_codes;
pub(crate) mod symbols;
#[cfg(test)]
mod tests;
pub(crate) mod typing;
pub(crate) mod value;
