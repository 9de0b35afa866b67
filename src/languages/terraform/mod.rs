//! Terraform and OpenTofu.
//!
//! The files of a directory are read into one model of their module. The grammar, the types, the
//! providers, all other checks, the lints and the editor read that model.
//!
//! # Layers
//!
//! From bottom to top. Of its siblings, a module may only import those listed before it. `docs/dev/architecture.md` says
//! what it may import from the rest of the crate, and a test enforces both.
//!
//! | Layer | Job |
//! | --- | --- |
//! | `model` | Reads a module's declarations and references, and finds the modules that it calls |
//! | `constructs` | Reads a single construct, such as an address, a `dynamic` block, or a provisioner |
//! | `grammar` | Says which blocks and attributes a file may contain, including the settings of backends |
//! | `scripts` | Finds the variables that scripts and workflows set, and the files that they copy |
//! | `deployment` | Describes the files and inputs that Terragrunt adds to a module |
//! | `purpose` | Decides whether a module or a file is deployed, called from elsewhere, or copied and filled in |
//! | `environments` | Finds where a module's inputs come from, and which of them belong together |
//! | `providers` | Finds a module's providers, and checks the structure of its blocks against their schemas |
//! | `tool` | Decides whether Terraform or OpenTofu runs a module, and which releases |
//! | `typing` | Infers the types that hold for all inputs, and checks values, including the inputs of calls and the arguments of resources |
//! | `guards` | Finds the conditions under which a piece of code runs |
//! | `origins` | Follows a value back to the places where it is written |
//! | `evaluation` | Evaluates a module with the inputs that the repository gives it, as a plan would |
//! | `pass` | Answers the questions of lints, which are in `lints/` at the top of the repository |
//! | `feature_uses` | Finds the code that only some releases accept |
//! | `upgrade` | Does the part of `rf upgrade` that concerns one module |
//! | `checks` | Checks across files and modules: duplicates, `moved` blocks, and the providers that calls pass, but not their inputs |
//! | `example_calls` | Checks the `module` blocks in Markdown files |
//! | `reads` | Collects the paths of the files that a module reads |
//! | `edges` | Tells the engine which modules and files a module depends on |
//! | `overview` | Describes environments for `rf environments` |
//! | `analyzer` | Is the engine's entry point, and runs all checks of a module |
//! | `editor` | Is the language server's entry point: completion, hover, symbols, and renames |

pub(crate) mod analyzer;
mod checks;
pub(crate) mod constructs;
pub(crate) mod deployment;
pub(crate) mod edges;
pub(crate) mod editor;
pub(crate) mod environments;
pub(crate) mod evaluation;
pub(crate) mod example_calls;
pub(crate) mod feature_uses;
pub(crate) mod grammar;
pub(crate) mod guards;
pub(crate) mod model;
pub(crate) mod origins;
pub(crate) mod overview;
pub(crate) mod pass;
pub(crate) mod providers;
pub(crate) mod purpose;
mod reads;
pub(crate) mod scripts;
pub(crate) mod tool;
pub(crate) mod typing;
pub(crate) mod upgrade;
