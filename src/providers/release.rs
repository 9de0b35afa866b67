//! The definitions of one version of a provider, wherever they come from.

use super::definition_cache::DefinitionCache;
use super::saved::SavedDefinitions;
use super::store::StoredRelease;
use super::{CORE, DefinitionKind, Flags, SchemaMember, VersionFit, builtin};
use crate::version::Version;
use std::sync::Arc;

/// The schema of one version of a provider.
pub(super) struct SchemaRelease {
    pub(super) address: String,
    /// The version is `0.0.0` for an export of the user, since exports contain no version.
    pub(super) version: Version,
    pub(super) definitions: ReleaseDefinitions,
    pub(super) cache: DefinitionCache,
}

pub(super) enum ReleaseDefinitions {
    /// The definitions are built in, or converted from an export of the user.
    Stored(StoredRelease),
    /// The definitions are in a file that `rf providers --save` has written.
    Saved(SavedDefinitions),
}

impl From<StoredRelease> for SchemaRelease {
    fn from(stored: StoredRelease) -> Self {
        Self {
            address: stored.address().to_owned(),
            version: stored.version().unwrap_or_default(),
            definitions: ReleaseDefinitions::Stored(stored),
            cache: DefinitionCache::default(),
        }
    }
}

impl SchemaRelease {
    /// Checks whether the release is only known from its CDK bindings, and not from an export.
    pub(super) fn is_from_bindings(&self) -> bool {
        matches!(&self.definitions, ReleaseDefinitions::Stored(stored) if stored.is_from_bindings())
    }

    /// Returns the export that its rules and deprecations are from. That is the release itself, unless it is
    /// from bindings.
    pub(super) fn base_export(&self) -> Option<&Self> {
        if !self.is_from_bindings() {
            return Some(self);
        }
        builtin::exports(&self.address).rfind(|export| export.version < self.version)
    }

    pub(super) fn is_saved(&self) -> bool {
        matches!(self.definitions, ReleaseDefinitions::Saved(_))
    }

    /// Returns the version from which its rules for values were learned.
    pub(super) fn version_of_rules(&self) -> &Version {
        let release = match &self.definitions {
            ReleaseDefinitions::Saved(saved) => saved.source_of_rules().unwrap_or(self),
            ReleaseDefinitions::Stored(_) => self,
        };
        &release.base_export().unwrap_or(release).version
    }

    /// Returns the major version from which its rules for values were learned.
    pub(super) fn major_of_rules(&self) -> u64 {
        self.base_export().unwrap_or(self).version.major
    }

    /// Checks whether only earlier major versions have an export.
    pub(super) fn is_new_major(&self) -> bool {
        self.major_of_rules() < self.version.major
    }

    /// Returns how well the learned rules describe this release. Only built-in exports have rules of their own.
    pub(super) fn fit_of_rules(&self) -> VersionFit {
        match &self.definitions {
            ReleaseDefinitions::Stored(stored) if stored.is_from_bindings() => {
                VersionFit::Uncertain
            }
            ReleaseDefinitions::Stored(_) => VersionFit::Exact,
            ReleaseDefinitions::Saved(saved) => saved.fit_of_rules(),
        }
    }

    /// Checks whether it is from bindings that would not show the name at `path` if the provider had it.
    pub(super) fn may_omit(&self, kind: DefinitionKind, path: &[&str]) -> bool {
        if !self.is_from_bindings() {
            return false;
        }

        match kind {
            DefinitionKind::Function
            | DefinitionKind::Action
            | DefinitionKind::List
            | DefinitionKind::Identity => true,
            DefinitionKind::Ephemeral => self.names(kind).is_empty(),
            DefinitionKind::Resource | DefinitionKind::Data | DefinitionKind::Configuration => {
                // The bindings lack the parts of an inherited block.
                let mut parents =
                    (1..path.len()).filter_map(|end| self.member_at(kind, &path[..end]));
                parents.any(|parent| parent.is(Flags::INHERITED))
            }
        }
    }

    pub(super) fn names(&self, kind: DefinitionKind) -> Vec<&str> {
        match &self.definitions {
            ReleaseDefinitions::Stored(stored) => stored.names(kind).collect(),
            ReleaseDefinitions::Saved(saved) => saved.names(kind).collect(),
        }
    }

    pub(super) fn get(&self, kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
        self.cache.get_or_load(kind, name, &|| match &self.definitions {
            ReleaseDefinitions::Stored(stored) if self.address == CORE => {
                builtin::newer_in_core(kind, name).or_else(|| stored.get(kind, name))
            }
            ReleaseDefinitions::Stored(stored) => stored.get(kind, name),
            ReleaseDefinitions::Saved(saved) => saved.get(kind, name),
        })
    }

    /// Returns a definition or a part of it. `path` is its name, followed by the names of members.
    pub(super) fn member_at(
        &self,
        kind: DefinitionKind,
        path: &[&str],
    ) -> Option<Arc<SchemaMember>> {
        let (definition_name, member_names) = path.split_first()?;
        let definition = self.get(kind, definition_name)?;
        member_names.iter().try_fold(&definition, |member, name| member.get(name)).cloned()
    }
}
