//! Rootform's dialects and policy packs.
//!
//! Each file is decoded into a model, and the models of a directory form a *source root*, which is checked as a whole.
//! `docs/dev/rootform-internals.md` is a tour.
//!
//! | Module | Job |
//! | --- | --- |
//! | `grammar` | Says which blocks and attributes a file may contain, in their canonical order |
//! | `builtins` | Lists the symbols that `rf` owns, which every dialect can use |
//! | `value` | Validates identifiers, versions, providers, and version constraints |
//! | `expression` | Parses an expression, from native syntax or JSON |
//! | `typing` | Checks an expression for its position: a condition, an assertion, a reference, a path, or a string |
//! | `regroup` | Finds the parentheses that reduce an expression's depth |
//! | `model` | Decodes one file, and reports the errors that need no other file |
//! | `bodies` | Walks a file's bodies as they're written, each with its schema |
//! | `evidence` | Checks the resource types and paths that rules read against provider schemas |
//! | `presentation` | Reads the names in a dialect's `presentation.json` |
//! | `built_in_dialects` | Has the tables of the dialects that come with Rootform, like `aws` |
//! | `root` | Checks across the files of a source root, and links policies with dialects |
//! | `passes` | Answers the questions of lints, which are in `lints/` at the top of the repository |
//! | `custom_lints` | Provides the values that custom lints see |
//! | `symbols` | Lists a file's symbols for editors |
//! | `graph` | Draws a dialect, for `rf graph` |
//! | `run_time_codes` | Explains the codes that Rootform reports when it runs, which no lint predicts |
//! | `analyzer` | Is the entry point of the engine and of the language server |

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
