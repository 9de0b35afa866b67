//! Terraform and OpenTofu modules: the symbols that the files of a directory define and refer to.
//!
//! [`FileIndex::of`] records them for one file, native or JSON. [`Module::new`] combines the files
//! of a directory, as [`crate::rootform::root`] does for source roots.

mod address;
pub(crate) mod analyzer;
pub(crate) mod checks;
mod connections;
pub(crate) mod editor;
mod expression;
mod file_index;
mod gaps;
pub(crate) mod grammar;
mod index;
mod module;
mod pass;
mod pinned;
pub(crate) mod providers;
mod role;
mod symbols;
#[cfg(test)]
mod tests;
pub(crate) mod typing;
mod unit;

pub(crate) use connections::{Index, Selector};
pub use file_index::{
    Call, Definition, Details, EmptyComparison, FileIndex, Place, Reference, Requirement, Symbol,
    SymbolKind, Usage, Variable,
};
pub(crate) use gaps::Gap;
pub use grammar::check_blocks;
pub(crate) use module::Absence;
pub use module::{Defined, LocalModules, Module};
pub(crate) use pass::{ModuleContext, ModulePass};
pub(crate) use pinned::pinned_version;
pub use role::Role;
pub(crate) use symbols::all_occurrences;
pub use symbols::occurrences;
pub(crate) use unit::{Callers, Calls, ModuleFile, ModuleFiles, module_directory};
