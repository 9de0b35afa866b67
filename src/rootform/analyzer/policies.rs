//! The symbols of dialects that the policies of a repository refer to.

use super::roots::index;
use crate::db::{Derived, Files};
use crate::languages::{FileType, Semantics};
use crate::rootform::typing::SymbolKind;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The references in all policies of a repository, and in those that the run checks.
#[derive(Default, PartialEq, Eq)]
pub(super) struct PolicyReferences {
    /// Each as `owner.kind.name`.
    symbols: BTreeSet<String>,
    /// The files with policies that could not be read completely.
    unread: BTreeSet<PathBuf>,
}

impl Derived for PolicyReferences {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(repository);
        let requested = files.requested();
        let paths =
            tree.files().map(|entry| &*entry.path).chain(requested.0.iter().map(|path| &**path));

        let mut references = Self::default();
        for path in paths {
            if FileType::of(path).semantics() != Semantics::Rootform
                || !files.may_contain(path, "policy")
            {
                continue;
            }

            let index = index(path, files);
            if index.may_have_unread_policies() {
                references.unread.insert(path.to_owned());
            }
            for key in index.policy_references() {
                references.symbols.insert(qualified(
                    key.owner().unwrap_or_default(),
                    key.kind,
                    &key.name.name,
                ));
            }
        }
        references
    }
}

impl PolicyReferences {
    /// Checks whether a policy may refer to a symbol of the dialect `owner`.
    pub(super) fn may_include(
        &self,
        owner: &str,
        kind: SymbolKind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        self.symbols.contains(&qualified(owner, kind, name))
            || self.unread.iter().any(|path| files.may_contain(path, name))
    }
}

fn qualified(owner: &str, kind: SymbolKind, name: &str) -> String {
    format!("{owner}.{}.{name}", kind.word())
}
