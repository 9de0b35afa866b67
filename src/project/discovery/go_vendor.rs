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
