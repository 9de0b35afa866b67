//! The model of a module.
//!
//! A [`Module`] has the declarations of a directory, with override files applied. It holds no syntax trees,
//! and is kept so that other modules can read it. Its [`ModuleSources`] and its [`ModuleReferences`] are large, and are
//! freed after the module is checked.

mod absence;
mod backends;
mod call_details;
mod call_graph;
mod calling_files;
mod calls;
mod constants;
pub(crate) mod copies;
mod definition;
mod directories;
mod file_definitions;
mod files;
mod gaps;
mod generated_files;
mod given_values;
mod ignored_files;
mod local_calls;
mod missing_files;
mod module;
mod module_source;
mod originals;
mod pinned;
mod referenced_address;
mod references;
mod requirements;
mod source_parts;
mod sources;
mod suggestions;
mod symbol;
mod unique_setting;

pub(crate) use absence::NameAbsence;
pub(crate) use backends::{BACKENDS, is_backend_setting};
pub(crate) use call_details::{CallDetails, PassedProviders, VariableArgument};
pub(crate) use call_graph::{
    ModuleDirectories, callers, calls_directory, child_directories, has_callers, has_finite_calls,
    reachable_directories, why_call_is_not_followed,
};
pub(crate) use calling_files::CallingFiles;
pub(crate) use constants::ConstantScope;
pub(crate) use copies::has_installed_modules;
pub(crate) use definition::{
    DefinitionDetails, ProviderBlock, Repetition, ResourceDetails, VersionText, WrittenDefinition,
};
pub(crate) use directories::{
    has_configuration, is_hidden_code, is_lone_backend_file, module_directory, module_paths,
};
pub(crate) use file_definitions::{FileDefinitions, label_count};
pub(crate) use files::{FileAudience, ModuleFile};
pub(crate) use gaps::ModuleGap;
pub(crate) use generated_files::{GeneratedSource, UNKNOWN_NAME, unknown_parts};
pub(crate) use given_values::FlagInputs;
pub(crate) use local_calls::{LocalCalls, follow_module_step, local_calls};
pub(crate) use missing_files::missing_generated_files;
pub(crate) use module::{Declaration, Module, ToolFlavor};
pub(crate) use module_source::{ModuleSource, SourceKind};
pub(crate) use originals::{changed_originals, originals_of_missing_files, possible_originals};
pub(crate) use pinned::{ToolPins, pinned_version};
pub(crate) use referenced_address::{AddressForm, ReferenceRoot, ReferencedAddress};
pub(crate) use references::{CallSelector, FileReferences, ModuleReferences};
pub(crate) use requirements::{ModuleRequirements, VersionDemand};
pub(crate) use source_parts::SourceParts;
pub(crate) use sources::ModuleSources;
pub(crate) use symbol::{Place, Reference, Symbol, SymbolKind, Usage, Variable};
pub(crate) use unique_setting::UniqueSetting;
