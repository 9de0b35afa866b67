//! The paths and the digests of schema documents.

use crate::source::path::normalize;
use sha2::{Digest, Sha256};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the SHA-256 digest of `bytes` in lower-case hexadecimal digits.
pub(crate) fn digest(bytes: &[u8]) -> String {
    let mut hex = String::new();
    for byte in Sha256::digest(bytes) {
        // Writing to a string cannot fail.
        let _ = write!(hex, "{byte:02x}");
    }
    hex
}

/// Returns the path of `name` relative to `directory`. Removes `..` components if the result is the
/// same file.
pub(crate) fn beside(directory: &Path, name: &str) -> PathBuf {
    let path = directory.join(name);
    if !name.contains("..") {
        return path;
    }

    // After a symbolic link, `..` does not lead back to the same directory.
    let shortened = normalize(&path);
    if is_same_file(&shortened, &path) { shortened } else { path }
}

fn is_same_file(first: &Path, second: &Path) -> bool {
    let Ok(first) = fs::canonicalize(first) else { return false };
    fs::canonicalize(second).is_ok_and(|second| first == second)
}
