//! The definitions of one version of a provider, wherever they come from.

use super::guide::Guide;
use super::saved::Saved;
use super::store::Stored;
use super::{Kind, Member};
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
    Guide(Guide),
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
    pub(super) const fn follows_guide(&self) -> bool {
        matches!(self.definitions, Definitions::Guide(_))
    }

    /// Returns the major version from which its rules for values were learned.
    pub(super) fn major_of_rules(&self) -> u64 {
        match &self.definitions {
            Definitions::Guide(guide) => guide.base.version.major,
            _ => self.version.major,
        }
    }

    pub(super) fn names(&self, kind: Kind) -> Vec<&str> {
        match &self.definitions {
            Definitions::Stored(stored) => stored.names(kind).collect(),
            Definitions::Saved(saved) => saved.names(kind).collect(),
            Definitions::Guide(guide) => guide.names(kind),
        }
    }

    pub(super) fn get(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        match &self.definitions {
            Definitions::Stored(stored) => stored.get(kind, name),
            Definitions::Saved(saved) => saved.get(kind, name),
            Definitions::Guide(guide) => guide.get(kind, name),
        }
    }

    /// Returns a definition or a part of it. `path` is its name, followed by those of members.
    pub(super) fn member_at(&self, kind: Kind, path: &[&str]) -> Option<Arc<Member>> {
        let (first, rest) = path.split_first()?;
        rest.iter().try_fold(&self.get(kind, first)?, |member, name| member.get(name)).cloned()
    }
}
