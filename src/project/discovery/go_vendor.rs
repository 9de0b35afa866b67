//! Go's `vendor` directories. `go mod vendor` owns their contents and CI compares them with upstream, so a search
//! skips them unless `include` names them.

use crate::config::ConfigFinder;
use crate::db::parent;
use std::path::Path;

/// Checks whether a search skips the directory at the absolute `path` because it holds vendored Go modules.
pub(super) fn is_skipped_vendor_directory(path: &Path, finder: &ConfigFinder) -> bool {
    if !path.ends_with("vendor") || !path.join("modules.txt").is_file() {
        return false;
    }

    let config = finder.for_directory(parent(path));
    !config.settings.include.names_skipped_directory(config.for_globs(path))
}

/// Checks whether the absolute `path` is in a skipped `vendor` directory. If the path is below the current directory,
/// only the part after it is considered.
pub(crate) fn is_vendored(path: &Path, finder: &ConfigFinder) -> bool {
    let depth = finder.relative(path).components().count();
    path.ancestors().take(depth).any(|directory| is_skipped_vendor_directory(directory, finder))
}
