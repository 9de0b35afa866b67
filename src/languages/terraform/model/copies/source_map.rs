//! The source map, which names a directory for a remote source.
//!
//! ```toml
//! [terraform.source-map]
//! "github.com/acme/modules" = "."
//! ```

use super::address::RemoteAddress;
use crate::config::terraform::SourceMapping;
use crate::db::{Derived, EntryKind, Files};
use crate::diagnostic::omission::UnknownTarget;
use crate::quoting::toml_string;
use crate::source::path::relative_path;
use crate::text::PathText;
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// The entries of `--source-map`, as an option of a workspace.
pub(crate) struct SourceMapFlags(pub(crate) SourceMap);

/// The absolute directories of some entries, by the [keys](RemoteAddress::key) of their sources.
pub(crate) struct SourceMap {
    directories: HashMap<String, PathBuf>,
}

/// The source map of the configuration in a directory.
impl Derived for SourceMap {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::new(&files.config_in(directory).settings.terraform.source_map)
    }
}

impl SourceMap {
    /// A later entry replaces an earlier entry for the same source.
    pub(crate) fn new(entries: &[SourceMapping]) -> Self {
        let directories = entries
            .iter()
            .map(|entry| (RemoteAddress::parse(&entry.source).key(), entry.directory.clone()));
        Self { directories: directories.collect() }
    }

    /// Returns the directory of the most specific entry for an address, and the path of the module in it.
    fn get(&self, address: &RemoteAddress) -> Option<(&Path, String)> {
        address
            .splits()
            .find_map(|(prefix, path)| Some((self.directories.get(&prefix.key())?.as_path(), path)))
    }
}

/// Checks whether any source map applies to the code in a directory.
pub(crate) fn has_source_map(directory: &Path, files: Files<'_>) -> bool {
    let has_flags =
        files.option().is_some_and(|SourceMapFlags(flags)| !flags.directories.is_empty());
    has_flags || !files.config_in(directory).settings.terraform.source_map.is_empty()
}

/// Returns the directory to which the source map sends a `source` in `directory`, or `None` if no entry matches.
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
    if let Some(SourceMapFlags(flags)) = files.option()
        && let Some((checkout, path)) = flags.get(&address)
    {
        return Some(find_directory(checkout, &checkout.join(path), files));
    }

    let config = files.config_in(directory);
    if config.settings.terraform.source_map.is_empty() {
        return None;
    }
    let source_map = files.get::<SourceMap>(&config.directory);
    let (checkout, path) = source_map.get(&address)?;
    Some(find_directory(directory, &checkout.join(path), files))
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
    let path = relative_path(start, &repository).with_slashes();
    Some(format!("{} = {}", toml_string(&remote.spelled()), toml_string(&path)))
}

/// Returns the directory at `path`, which has to be in the same repository as the directory `from`.
fn find_directory(from: &Path, path: &Path, files: Files<'_>) -> Result<PathBuf, UnknownTarget> {
    match files.locate(from, path) {
        Some((directory, EntryKind::Directory)) => Ok(directory),
        Some((_, EntryKind::Unreadable)) => Err(UnknownTarget::MappedOutside),
        _ => Err(UnknownTarget::MissingInCheckout),
    }
}
