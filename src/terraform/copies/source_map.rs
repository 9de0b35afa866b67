//! The source map, which names a directory for a remote source.
//!
//! ```toml
//! [terraform.source-map]
//! "github.com/acme/modules" = "."
//! ```

use super::address::RemoteAddress;
use crate::config::terraform::SourceMapping;
use crate::db::{EntryKind, Files};
use crate::diagnostic::omission::UnknownTarget;
use crate::path::{relative_path, with_slashes};
use crate::terraform::model::Module;
use std::path::{Path, PathBuf};

/// The entries of `--source-map`, as an option of a workspace. Their directories are absolute.
pub(crate) struct SourceMapFlags(pub(crate) Vec<SourceMapping>);

/// Checks whether any source map applies to the code in a directory.
pub(crate) fn has_source_map(directory: &Path, files: Files<'_>) -> bool {
    !flags(files).is_empty() || !files.config_in(directory).more.terraform.source_map.is_empty()
}

/// Returns the module to which the source map sends a `source` in `directory`, or `None` if no entry matches.
pub(super) fn find(
    source: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<Result<PathBuf, UnknownTarget>> {
    if !has_source_map(directory, files) {
        return None;
    }
    let address = RemoteAddress::parse(source);

    // The user of the command line may name any directory. A configuration comes with the code, so it must not make
    // `rf` read outside of the repository.
    if let Some((checkout, path)) = best_entry(flags(files), &address) {
        return Some(find_module(checkout, &checkout.join(path), files));
    }

    let config = files.config_in(directory);
    let (checkout, path) = best_entry(&config.more.terraform.source_map, &address)?;
    Some(find_module(directory, &checkout.join(path), files))
}

/// Returns the line that the source map needs, if a `source` in `directory` names the repository that it is in.
pub(super) fn entry_for_own_remote(
    source: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<String> {
    let repository = files.repository(directory);
    let remotes = files.remotes(&repository);
    if remotes.is_empty() {
        return None;
    }

    let address = RemoteAddress::parse(source);
    let remote = remotes.iter().map(|remote| RemoteAddress::parse(remote)).find(|remote| {
        address
            .strip_prefix(remote)
            .is_some_and(|path| files.directory(&repository, path).is_some())
    })?;

    // A path in a configuration starts at its directory.
    let config = files.config_in(directory);
    let start = if config.path.is_some() { &config.directory } else { &repository };
    let path = with_slashes(&relative_path(start, &repository));
    Some(format!("\"{}\" = \"{path}\"", remote.spelled()))
}

fn flags(files: Files<'_>) -> &[SourceMapping] {
    files.option().map_or(&[], |SourceMapFlags(entries)| entries)
}

/// Returns the directory of the most specific entry for an address, and the path of the module in it. A later entry
/// wins over an equal earlier entry.
fn best_entry<'e>(
    entries: &'e [SourceMapping],
    address: &RemoteAddress,
) -> Option<(&'e Path, String)> {
    let matches = entries.iter().filter_map(|entry| {
        let prefix = RemoteAddress::parse(&entry.source);
        Some((prefix.len(), entry, address.strip_prefix(&prefix)?))
    });
    let (_, entry, path) = matches.max_by_key(|(length, ..)| *length)?;
    Some((&entry.directory, path))
}

/// Returns the module at `path`, which has to be in the same repository as the directory `from`.
fn find_module(from: &Path, path: &Path, files: Files<'_>) -> Result<PathBuf, UnknownTarget> {
    match files.locate(from, path) {
        Some((module, EntryKind::Directory)) if files.get::<Module>(&module).has_primary_file() => {
            Ok(module)
        }
        Some((_, EntryKind::Unreadable)) => Err(UnknownTarget::MappedOutside),
        _ => Err(UnknownTarget::MissingInCheckout),
    }
}
