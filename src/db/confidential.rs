//! The files whose values are secret.

use super::{Derived, EntryKind, Files, Listing, parent};
use memchr::memchr_iter;
use std::path::Path;

impl Files<'_> {
    /// Checks whether the values in a file are secret, because Git ignores it, or the configuration excludes
    /// it and the user has not named it. For a symlink, its target counts too.
    pub(crate) fn is_confidential(self, path: &Path) -> bool {
        let listing = self.get::<Listing>(parent(path));
        let target = listing.any_entry(path).and_then(|entry| entry.target.as_deref());

        self.has_confidential_path(path)
            || target.is_some_and(|target| self.has_confidential_path(target))
    }

    /// Checks whether a run only leaves out a file because Git ignores it.
    pub(crate) fn is_skipped_as_ignored(self, path: &Path) -> bool {
        !self.is_requested(path)
            && self.is_ignored(path, EntryKind::File)
            && !self.is_excluded(path)
    }

    /// Like [`Self::is_confidential`], but caches the answer. A shared Terragrunt configuration would otherwise be
    /// matched against the ignore rules for each value in each unit.
    pub(crate) fn is_confidential_cached(self, path: &Path) -> bool {
        self.get::<Confidentiality>(path).is_confidential
    }

    /// Like [`Self::is_confidential`], but does not follow a symlink.
    fn has_confidential_path(self, path: &Path) -> bool {
        self.is_ignored(path, EntryKind::File)
            || self
                .workspace
                .finder
                .excludes_below(path, &self.workspace.given_paths.named_exclusions)
            || is_in_git_directory(path)
    }
}

struct Confidentiality {
    is_confidential: bool,
}

impl Derived for Confidentiality {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self { is_confidential: files.is_confidential(path) }
    }
}

fn is_in_git_directory(path: &Path) -> bool {
    // The search of the text is only a fast path.
    let text = path.as_os_str().as_encoded_bytes();
    memchr_iter(b'.', text).any(|dot| text[dot..].starts_with(b".git"))
        && path.iter().any(|name| name == ".git")
}
