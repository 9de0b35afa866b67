//! Hidden directories and files, such as `.azuredevops` and `.scan.hcl`. A search only checks them if `include` names
//! them. Otherwise it only finds out whether they have HCL, so that the run can list them.

use super::walk::{SearchRoot, without_leading_dot};
use crate::config::ConfigFinder;
use crate::config::literal_glob;
use crate::db::parent;
use crate::source::file_types::{FileType, has_name_of_tool};
use crate::source::path::is_hidden;
use crate::source::tool_directories::DirectoryTrait;
use std::ffi::OsStr;
use std::path::{Path, PathBuf, is_separator};

/// The entries that mark a directory as a cache, a Python environment or another repository.
const CACHE_MARKERS: [&str; 3] = ["CACHEDIR.TAG", "pyvenv.cfg", ".git"];

/// A hidden HCL file, or a hidden directory with HCL files, which a search has skipped.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HiddenPath {
    /// The path, as it is shown.
    pub(crate) path: PathBuf,
    /// The entry of `include` that names it.
    pub(crate) pattern: String,
    pub(crate) is_file: bool,
}

/// Checks whether a hidden file is plain HCL that someone may expect to be checked.
///
/// Most repositories have a tool's file like `.tflint.hcl`. macOS and Emacs write `._app.hcl` and `.#app.hcl`.
pub(super) fn is_hidden_source(name: &OsStr) -> bool {
    let path = Path::new(name);
    FileType::recognize(path) == Some(FileType::HCL)
        && !has_name_of_tool(path)
        && !matches!(name.as_encoded_bytes(), [b'.', b'_' | b'#', ..])
}

/// Checks whether a directory that is hidden, or is in a hidden directory, has no files of the user.
pub(super) fn is_cache(path: &Path, name: &OsStr) -> bool {
    let has_cache_name = DirectoryTrait::Cache.matches_name(name)
        || (is_hidden(name) && name.to_string_lossy().contains("cache"));
    has_cache_name || CACHE_MARKERS.iter().any(|marker| path.join(marker).exists())
}

/// Returns the outermost hidden part of the path `relative` to a `root` that `include` does not name.
pub(super) fn find_hidden_path(
    relative: &Path,
    root: &SearchRoot,
    finder: &ConfigFinder,
) -> Option<HiddenPath> {
    // Fast path: splitting the text is much cheaper than parsing the ancestors.
    let bytes = relative.as_os_str().as_encoded_bytes();
    if !bytes.split(|&byte| is_separator(byte.into())).any(|name| name.starts_with(b".")) {
        return None;
    }

    let hidden_ancestors: Vec<&Path> =
        relative.ancestors().filter(|ancestor| is_hidden(ancestor)).collect();

    hidden_ancestors.into_iter().rev().find_map(|hidden| {
        let absolute = root.absolute.join(hidden);
        let config = finder.for_directory(parent(&absolute));
        let glob_path = config.for_globs(&absolute);
        if config.settings.include.names_skipped_directory(glob_path) {
            return None;
        }

        let path = without_leading_dot(&root.path.join(hidden));

        // Without a configuration, the user would create one in the current directory.
        let pattern = literal_glob(if config.path.is_some() { glob_path } else { &path });
        Some(HiddenPath { path, pattern, is_file: absolute.is_file() })
    })
}
