//! Reads the source files of the project.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the source files below `directory`, without those of unit tests.
pub(super) fn sources(directory: &Path) -> Vec<PathBuf> {
    files_with_suffix(directory, ".rs")
}

pub(super) fn files_with_suffix(directory: &Path, suffix: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("an entry").path();
        if path.file_stem().is_some_and(|name| name == "tests" || name == "node_modules") {
            continue;
        }
        if path.is_dir() {
            found.extend(files_with_suffix(&path, suffix));
        } else if path.to_string_lossy().ends_with(suffix) {
            found.push(path);
        }
    }
    found
}

/// Returns the code of a file, without its unit tests.
pub(super) fn code(path: &Path) -> String {
    let text = fs::read_to_string(path).unwrap();
    text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().to_owned()
}
