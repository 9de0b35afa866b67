//! The symbols of dialects that the policies of a repository refer to.

use super::roots::{file_index, is_rootform_path};
use crate::db::{Derived, Files};
use crate::languages::rootform::typing::SymbolKind;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The references in all policies of a repository, and in the policies that the run checks.
#[derive(Default, PartialEq, Eq)]
pub(super) struct PolicyReferences {
    /// The symbols, each as `owner.kind.name`.
    symbols: BTreeSet<String>,
    /// The files with policies that could not be read completely.
    unread: BTreeSet<PathBuf>,
}

impl Derived for PolicyReferences {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(repository);
        let requested = files.requested();
        let repository_paths = tree.files().map(|entry| &*entry.path);
        let requested_paths = requested.0.iter().map(|path| &**path);

        let mut references = Self::default();
        for path in repository_paths.chain(requested_paths) {
            // The search of the text only skips files that cannot have a policy.
            if !is_rootform_path(path) || !files.may_contain(path, "policy") {
                continue;
            }

            let index = file_index(path, files);
            if index.may_have_unread_policies() {
                references.unread.insert(path.to_owned());
            }
            for key in index.policy_references() {
                let owner = key.owner().unwrap_or_default();
                references.symbols.insert(qualified_name(owner, key.kind, &key.name.name));
            }
        }
        references
    }
}

impl PolicyReferences {
    /// Checks whether a policy may refer to a symbol of the dialect `owner`. A file that could not be read
    /// completely may refer to any name in its text.
    pub(super) fn may_include(
        &self,
        owner: &str,
        kind: SymbolKind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        self.symbols.contains(&qualified_name(owner, kind, name))
            || self.unread.iter().any(|path| files.may_contain(path, name))
    }
}

fn qualified_name(owner: &str, kind: SymbolKind, name: &str) -> String {
    format!("{owner}.{}.{name}", kind.word())
}
