//! The definitions of one version of a provider, wherever they come from.

use super::saved::Saved;
use super::store::Stored;
use super::{Kind, Member, builtin};
use crate::version::Version;
use std::sync::Arc;

pub(super) struct Release {
    pub(super) address: String,
    /// It is `0.0.0` for an export, which does not contain it.
    pub(super) version: Version,
    pub(super) definitions: Definitions,
}

pub(super) enum Definitions {
    Stored(Stored),
    Saved(Saved),
}

impl From<Stored> for Release {
    fn from(stored: Stored) -> Self {
        Self {
            address: stored.address().to_owned(),
            version: stored.version().unwrap_or_default(),
            definitions: Definitions::Stored(stored),
        }
    }
}

impl Release {
    pub(super) fn is_from_bindings(&self) -> bool {
        matches!(&self.definitions, Definitions::Stored(stored) if stored.is_from_bindings())
    }

    /// Returns the export that its rules and deprecations are from. That is itself, unless it is from bindings.
    pub(super) fn base(&self) -> Option<&Self> {
        if !self.is_from_bindings() {
            return Some(self);
        }
        builtin::exports(&self.address).rfind(|export| export.version < self.version)
    }

    /// Returns the major version from which its rules for values were learned.
    pub(super) fn major_of_rules(&self) -> u64 {
        self.base().unwrap_or(self).version.major
    }

    /// Checks whether only earlier major versions have an export.
    pub(super) fn is_new_major(&self) -> bool {
        self.major_of_rules() < self.version.major
    }

    pub(super) fn names(&self, kind: Kind) -> Vec<&str> {
        match &self.definitions {
            Definitions::Stored(stored) => stored.names(kind).collect(),
            Definitions::Saved(saved) => saved.names(kind).collect(),
        }
    }

    pub(super) fn get(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        match &self.definitions {
            Definitions::Stored(stored) => stored.get(kind, name),
            Definitions::Saved(saved) => saved.get(kind, name),
        }
    }

    /// Returns a definition or a part of it. `path` is its name, followed by those of members.
    pub(super) fn member_at(&self, kind: Kind, path: &[&str]) -> Option<Arc<Member>> {
        let (first, rest) = path.split_first()?;
        rest.iter().try_fold(&self.get(kind, first)?, |member, name| member.get(name)).cloned()
    }
}
