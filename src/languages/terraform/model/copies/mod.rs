//! Finds a copy of a remote module that is already on this machine. `rf` downloads nothing.
//!
//! | Copy | Made by | Version |
//! |---|---|---|
//! | `.terraform/modules` | `terraform get` | the one in the source |
//! | `.terragrunt-cache` | `terragrunt init` | the one in the source |
//! | a directory in the source map | the user | any |
//!
//! A copy is only read. Its users are not its callers, so they give it no inputs and no diagnostics.

mod address;
mod installed;
mod source_map;
mod terragrunt_cache;

pub(crate) use installed::{DataDirectory, has_installed_modules};
pub(crate) use source_map::{SourceMap, SourceMapFlags, has_source_map};

use super::{Module, ModuleSource};
use crate::db::Files;
use crate::diagnostic::omission::UnknownTarget;
use crate::source::tool_directories::DirectoryTrait;
use crate::version::VersionConstraint;
use installed::RemoteCall;
use std::path::{Path, PathBuf};

/// The directory of the module that a call or a unit runs.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ModuleLocation {
    pub(crate) directory: PathBuf,
    /// Whether the source map has given the directory. Its code may then differ from the version in the source.
    pub(crate) is_mapped: bool,
}

impl ModuleLocation {
    /// Creates the location of a local module, or of a copy of the right version.
    pub(crate) const fn exact(directory: PathBuf) -> Self {
        Self { directory, is_mapped: false }
    }
}

/// The code that names a remote module.
pub(crate) enum RemoteUser<'a> {
    /// A `module` block with this name and `version`.
    Call { name: &'a str, source: &'a ModuleSource, version: Option<VersionConstraint> },
    /// A Terragrunt unit.
    Unit { source: &'a str },
}

/// Returns the copy of the module that a `user` in `directory` names. An installed copy wins over the source map.
pub(crate) fn find_copy(
    user: RemoteUser<'_>,
    directory: &Path,
    files: Files<'_>,
) -> Result<ModuleLocation, UnknownTarget> {
    let (source, installed) = match user {
        RemoteUser::Call { name, source, version } => {
            let call = RemoteCall { name, source, version };
            (&*source.text, call.installed_directory(directory, files))
        }
        RemoteUser::Unit { source } => (source, terragrunt_cache::find(source, directory, files)),
    };

    let not_installed = match installed {
        Ok(copy) => return Ok(ModuleLocation::exact(copy)),
        Err(reason) => reason,
    };
    let mapped = find_mapped_directory(source, directory, files).ok_or(not_installed)??;
    if !files.get::<Module>(&mapped).has_primary_file() {
        return Err(UnknownTarget::MissingInCheckout);
    }
    Ok(ModuleLocation { directory: mapped, is_mapped: true })
}

/// Returns the directory to which the source map sends a `source` in `directory`. Returns `None` if no entry matches,
/// unless the source names this repository, so that an entry can be suggested.
pub(crate) fn find_mapped_directory(
    source: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<Result<PathBuf, UnknownTarget>> {
    source_map::find(source, directory, files).or_else(|| {
        let entry = source_map::entry_for_own_remote(source, directory, files)?;
        Some(Err(UnknownTarget::OwnRemote { entry }))
    })
}

/// Checks whether a path is in a copy that Terraform or Terragrunt has made. The next download would undo a change.
pub(crate) fn is_downloaded_module(path: &Path) -> bool {
    DirectoryTrait::Download.covers(path)
}
