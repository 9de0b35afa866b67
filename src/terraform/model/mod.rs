//! The model of a module.
//!
//! A [`Module`] has the declarations of a directory, with override files applied. It holds no syntax trees,
//! and is kept so that other modules can read it. Its [`Sources`] and its [`References`] are large, and are
//! freed after the module is checked.

mod absence;
mod call_graph;
mod calling_files;
mod calls;
mod constants;
mod definition;
mod file_definitions;
mod files;
mod gaps;
mod ignored_files;
mod installed;
mod module;
mod module_source;
mod pinned;
mod references;
mod requirements;
mod role;
mod sources;
mod symbol;

pub(crate) use absence::Absence;
pub(crate) use call_graph::{
    Directories, LocalCalls, called_directories, callers, has_finite_calls, local_calls, reachable,
    runs,
};
pub(crate) use calling_files::CallingFiles;
pub(crate) use constants::Constants;
pub(crate) use definition::{
    Argument, Call, Definition, Details, PassedProviders, ProviderBlock, Repetition, Resource,
    VersionText,
};
pub(crate) use file_definitions::{FileDefinitions, RequiredProvider, label_count};
pub(crate) use files::{
    Audience, FileOrigin, ModuleFile, has_configuration, is_hidden_code, module_directory,
    module_paths,
};
pub(crate) use gaps::{Gap, missing_generated_files};
pub(crate) use installed::DataDirectory;
pub(crate) use module::{Declaration, Flavor, Module};
pub(crate) use module_source::{ModuleSource, SourceKind};
pub(crate) use pinned::{Pins, pinned_version};
pub(crate) use references::{CallUse, FileReferences, References, Selector};
pub(crate) use requirements::{Demand, Requirements};
pub use role::Role;
pub(crate) use sources::Sources;
pub use symbol::{Place, Reference, Symbol, SymbolKind, Usage, Variable};
