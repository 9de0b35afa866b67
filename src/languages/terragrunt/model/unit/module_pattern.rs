//! The directories that a `source` may name, if it is remote or only partly known.

use crate::languages::terragrunt::model::evaluation::UNKNOWN;
use crate::source::absolute;
use std::path::{Path, PathBuf};

/// A pattern that matches the paths with both a prefix and a suffix. An empty prefix or suffix matches every
/// path.
#[derive(PartialEq, Eq)]
pub(super) struct ModulePattern {
    prefix: PathBuf,
    suffix: PathBuf,
}

impl ModulePattern {
    /// Returns the pattern that selects one absolute path.
    pub(super) fn exact(path: PathBuf) -> Self {
        Self { prefix: path.clone(), suffix: path }
    }

    /// Returns the pattern for a path with unknown parts, such as `../modules/${unknown}/vpc`, or `None` if
    /// the whole path is known.
    pub(super) fn partly_unknown(base: &Path, path: &str) -> Option<Self> {
        let (text_before, _) = path.split_once(UNKNOWN)?;
        let (_, text_after) = path.rsplit_once(UNKNOWN)?;

        let prefix = match text_before.rsplit_once('/') {
            Some((known_start, _)) => absolute(base, known_start.as_ref()),
            None => PathBuf::new(),
        };

        // A `..` can remove the names before it.
        let known_end = text_after.rsplit("..").next().unwrap_or_default();

        // The first name continues the unknown part or the `..`, so it is skipped.
        let suffix =
            known_end.split('/').skip(1).filter(|name| !matches!(*name, "" | ".")).collect();

        Some(Self { prefix, suffix })
    }

    pub(super) fn matches(&self, path: &Path) -> bool {
        path.starts_with(&self.prefix) && path.ends_with(&self.suffix)
    }
}
