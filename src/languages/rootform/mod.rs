//! Rootform language: schema, expressions, types and cross-file checks.

pub(crate) mod analyzer;
pub mod bodies;
pub(crate) mod built_in_dialects;
pub mod builtins;
pub mod condition;
pub mod condition_syntax;
pub(crate) mod evidence;
pub mod expression;
pub mod grammar;
pub mod graph;
pub mod model;
pub(crate) mod passes;
pub(crate) mod presentation;
pub(crate) mod regroup;
pub mod root;
pub(crate) mod run_time_codes;
pub mod symbols;
pub mod typing;
pub mod value;
