//! The schema of a provider, for all of its versions that can be in use.
//!
//! A *release* is a version of the provider whose schema is known. It comes from an *export*, the output of
//! `terraform providers schema -json`, or from the less complete *bindings* of the CDK.
//!
//! A *definition* is a top-level type, such as the resource type `aws_instance`. Its *members* are its attributes
//! and nested blocks. *Rules* are what the provider demands of a member besides its type, such as a maximum length.

use super::choice::choose_built_in;
use super::definition_cache::DefinitionCache;
use super::merge::{Deprecations, VersionGap, merge, with_additions};
use super::release::{ReleaseDefinitions, SchemaRelease};
use super::saved::{Descriptions, SavedFiles};
use super::{DefinitionKind, Flags, SchemaMember, builtin, is_misspelled, registry, replacements};
use crate::db::Files;
use crate::diagnostic::omission::{SchemaLabel, SchemaSource};
use crate::version::{Version, VersionConstraint};
use std::path::Path;
use std::sync::{Arc, OnceLock};

/// The providers that have no nested blocks since a major version, according to their upgrade guides.
const WITHOUT_BLOCKS: [(&str, u64); 1] = [("cloudflare/cloudflare", 5)];

/// How well a schema describes the version in use. The variants are ordered from the best fit to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum VersionFit {
    /// The schema is an export, or belongs to exactly that version.
    Exact,
    /// The version is between two known releases of its major version.
    Between,
    /// The version is of the same major version, but can be older than its first known release.
    Earlier,
    /// The version can be newer, of several major versions, or older than the only known release. Mistakes other than
    /// obvious typos are warnings. [`ProviderSchema::may_have_unlisted`] tells these situations apart.
    Uncertain,
}

impl VersionFit {
    /// Checks whether the version is an older release of the same major version.
    pub(crate) const fn is_older(self) -> bool {
        matches!(self, Self::Between | Self::Earlier)
    }
}

/// The schema of a provider. If several versions can be in use, it accepts what any of them accepts.
///
/// Several methods take a `path`. That is the name of a definition, followed by the names of members:
/// `["aws_instance", "root_block_device", "iops"]`.
pub(crate) struct ProviderSchema {
    pub(crate) fit: VersionFit,
    pub(crate) label: SchemaLabel,
    /// Whether the provider in use is only a variant of this provider, as `google-beta` is of `google`.
    pub(crate) is_of_variant: bool,
    /// What that variant adds, if it's known for the major version in use.
    pub(super) additions: Option<&'static SchemaRelease>,
    /// Whether the version in use may be newer than the releases.
    pub(super) may_be_newer: bool,
    /// Whether the version in use is exactly the oldest release. The newer release then only adds deprecations.
    pub(super) is_at_oldest_release: bool,
    /// The releases that the schema is the union of, starting with the oldest. There is at least one.
    pub(super) releases: Vec<Arc<SchemaRelease>>,
    /// A release of the major version before the `releases`.
    pub(super) previous_major: Option<Arc<SchemaRelease>>,
    /// A release of the major version after the `releases`.
    pub(super) next_major: Option<Arc<SchemaRelease>>,
    deprecations: Deprecations,
    /// An earlier release of the newest major version, if only what it deprecates is known to be deprecated.
    deprecating_release: Option<&'static SchemaRelease>,
    /// The cached results of [`Self::with_selected_deprecations`], without and with such a release.
    deprecating: [OnceLock<Arc<Self>>; 2],
    /// The built-in schema that a module without constraints gets.
    unconstrained: OnceLock<Option<Arc<Self>>>,
    /// The cached result of [`builtin::keeps_types`].
    pub(super) keeps_types: OnceLock<bool>,
    cache: DefinitionCache,
}

impl ProviderSchema {
    pub(super) fn new(
        releases: Vec<Arc<SchemaRelease>>,
        fit: VersionFit,
        source: SchemaSource,
    ) -> Self {
        let label = SchemaLabel { address: releases[0].address.clone(), source };
        Self {
            fit,
            label,
            is_of_variant: false,
            additions: None,
            may_be_newer: false,
            is_at_oldest_release: false,
            releases,
            previous_major: None,
            next_major: None,
            deprecations: Deprecations::Common,
            deprecating_release: None,
            deprecating: Default::default(),
            unconstrained: OnceLock::new(),
            keeps_types: OnceLock::new(),
            cache: DefinitionCache::default(),
        }
    }

    /// Returns the same schema, but with everything that is deprecated in the newest known release that `init` selects.
    /// `selects` checks whether it gets at least a release of the newest major version.
    pub(crate) fn with_selected_deprecations(
        self: &Arc<Self>,
        selects: impl Fn(&Version) -> bool,
    ) -> Arc<Self> {
        let newest = &self.newest().base_export().unwrap_or(self.newest()).version;
        if selects(newest) {
            return self.with_deprecations_of(None);
        }

        let is_earlier =
            |it: &&SchemaRelease| it.version.major == newest.major && it.version < *newest;
        match builtin::exports(self.address()).rfind(is_earlier) {
            Some(release) if selects(&release.version) => self.with_deprecations_of(Some(release)),
            _ => Arc::clone(self),
        }
    }

    fn with_deprecations_of(&self, release: Option<&'static SchemaRelease>) -> Arc<Self> {
        Arc::clone(self.deprecating[usize::from(release.is_some())].get_or_init(|| {
            Arc::new(Self {
                is_of_variant: self.is_of_variant,
                additions: self.additions,
                may_be_newer: self.may_be_newer,
                is_at_oldest_release: self.is_at_oldest_release,
                previous_major: self.previous_major.clone(),
                next_major: self.next_major.clone(),
                deprecations: Deprecations::OfNewest,
                deprecating_release: release,
                ..Self::new(self.releases.clone(), self.fit, self.label.source.clone())
            })
        }))
    }

    pub(super) fn oldest(&self) -> &SchemaRelease {
        &self.releases[0]
    }

    pub(super) fn newest(&self) -> &SchemaRelease {
        &self.releases[self.releases.len() - 1]
    }

    pub(crate) fn address(&self) -> &str {
        &self.oldest().address
    }

    /// Returns the oldest version that the schema describes, unless it is an export of the user.
    pub(crate) fn oldest_release(&self) -> Option<&Version> {
        if self.is_user_export() { None } else { Some(&self.oldest().version) }
    }

    /// Checks whether the schema is an export that the user has named. Its version is not known.
    fn is_user_export(&self) -> bool {
        self.oldest().version == Version::default()
    }

    /// Checks whether the schema is the union of several major versions.
    pub(crate) fn spans_majors(&self) -> bool {
        self.releases.iter().any(|release| release.version.major != self.oldest().version.major)
    }

    /// Checks whether the newest release is only known from bindings.
    pub(crate) fn is_from_bindings(&self) -> bool {
        self.newest().is_from_bindings()
    }

    /// Checks whether the newest release has the rules of an earlier major version.
    pub(crate) fn is_new_major(&self) -> bool {
        self.newest().is_new_major()
    }

    /// Checks whether the schema is from bindings, and no earlier release has an export.
    pub(crate) fn has_only_bindings(&self) -> bool {
        self.releases.iter().all(|release| release.base_export().is_none())
    }

    /// Checks whether the schema is from bindings that would not show the name at `path` if the provider had it.
    pub(crate) fn may_omit(&self, kind: DefinitionKind, path: &[&str]) -> bool {
        self.newest().may_omit(kind, path)
    }

    /// Checks whether the schema is an export that replaces a built-in schema with rules.
    pub(crate) fn lacks_rules(&self) -> bool {
        self.is_user_export() && builtin::first_major_with_rules(self.address()).is_some()
    }

    /// Checks whether all releases are so old that a module without constraints is hardly written for them.
    pub(crate) fn is_outdated(&self) -> bool {
        !self.is_user_export()
            && self
                .releases
                .iter()
                .all(|release| builtin::is_outdated(&release.address, release.version.major))
    }

    /// Returns how well the learned rules describe the version in use.
    pub(crate) fn fit_of_rules(&self) -> VersionFit {
        self.releases.iter().map(|release| release.fit_of_rules()).fold(self.fit, VersionFit::max)
    }

    /// Checks whether the deprecation of the `member` at `path` may be newer than the version that `init` selects.
    pub(crate) fn may_precede_deprecation(
        &self,
        kind: DefinitionKind,
        path: &[&str],
        member: &SchemaMember,
    ) -> bool {
        let is_current = |release: &SchemaRelease| {
            release.member_at(kind, path).is_none_or(|it| !it.is(Flags::DEPRECATED))
        };
        member.is(Flags::NEWLY_DEPRECATED) && self.deprecating_release.is_some_and(is_current)
    }

    /// Returns the label for deprecations, which come from the newest release of a major version.
    pub(crate) fn newest_label(&self) -> SchemaLabel {
        if self.fit.is_older() { self.label_of_newest_release() } else { self.label.clone() }
    }

    /// Returns the label for the deprecation of a `member`.
    pub(crate) fn label_of_deprecation(&self, member: &SchemaMember) -> SchemaLabel {
        if member.is(Flags::NEWLY_DEPRECATED) {
            self.label_of_newest_release()
        } else {
            self.newest_label()
        }
    }

    fn label_of_newest_release(&self) -> SchemaLabel {
        let newest = self.deprecating_release.unwrap_or(self.newest());
        SchemaLabel {
            address: newest.address.clone(),
            source: SchemaSource::Releases { versions: vec![newest.version.clone()] },
        }
    }

    /// Returns a definition, such as the resource type `aws_vpc`.
    pub(crate) fn get(&self, kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
        self.cache.get_or_load(kind, name, &|| {
            let successor = || self.next_major.as_ref()?.get(kind, name);
            let added = self.additions.and_then(|additions| additions.get(kind, name));
            let Some(union) = self.merge_releases(kind, name) else { return added };

            let definition = replacements::add_missing(union, successor);
            Some(match added {
                Some(added) => with_additions(&definition, &added),
                None => definition,
            })
        })
    }

    /// Returns the union of a definition in all releases. For a function, returns its newest definition.
    fn merge_releases(&self, kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
        let mut newest_first = self
            .releases
            .iter()
            .rev()
            .filter_map(|release| Some((release.version.major, release.get(kind, name)?)));

        let (mut later_major, mut union) = newest_first.next()?;
        if kind == DefinitionKind::Function {
            return Some(union);
        }

        for (major, older) in newest_first {
            union =
                merge(&older, &union, VersionGap::between(major, later_major), self.deprecations);
            later_major = major;
        }
        Some(union)
    }

    /// Returns the sorted names of the definitions of a kind.
    pub(crate) fn names(&self, kind: DefinitionKind) -> Vec<&str> {
        let releases = self.releases.iter().map(Arc::as_ref).chain(self.additions);
        let mut names: Vec<&str> = releases.flat_map(|release| release.names(kind)).collect();
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Returns the names of the definitions that `name` can be a misspelling of.
    pub(crate) fn similar_names(&self, kind: DefinitionKind, name: &str) -> Vec<&str> {
        let mut names = self.names(kind);
        names.retain(|candidate| is_misspelled(name, candidate));
        names
    }

    /// Returns the major version that has removed the name at `path`, and the member that it had before.
    pub(crate) fn removed_member(
        &self,
        kind: DefinitionKind,
        path: &[&str],
    ) -> Option<(u64, Arc<SchemaMember>)> {
        let member = self.previous_major.as_ref()?.member_at(kind, path)?;
        Some((self.oldest().version.major, member))
    }

    /// Like [`Self::removed_member`], but also searches the built-in releases before the previous major version.
    pub(crate) fn removed_at_any_time(
        &self,
        kind: DefinitionKind,
        path: &[&str],
    ) -> Option<(u64, Arc<SchemaMember>)> {
        if let Some(removal) = self.removed_member(kind, path) {
            return Some(removal);
        }

        builtin::releases(self.address())
            .iter()
            .rev()
            .filter(|release| release.version.major < self.oldest().version.major)
            .find_map(|release| Some((release.version.major + 1, release.member_at(kind, path)?)))
    }

    /// Returns the label of the release that is in use, if it is the older of two releases in the schema.
    pub(crate) fn release_in_use(&self) -> Option<SchemaLabel> {
        let oldest = self.oldest();
        if !self.is_at_oldest_release || oldest.is_from_bindings() {
            return None;
        }

        let source = SchemaSource::Releases { versions: vec![oldest.version.clone()] };
        Some(SchemaLabel { address: oldest.address.clone(), source })
    }

    /// Checks whether all releases are known to have attributes in place of nested blocks.
    pub(crate) fn has_no_blocks(&self) -> bool {
        let oldest_major = self.oldest().version.major;
        WITHOUT_BLOCKS
            .iter()
            .any(|(address, since)| self.address() == *address && oldest_major >= *since)
    }

    /// Checks whether the name at `path` is only known from a release after the version in use.
    pub(crate) fn may_precede(&self, kind: DefinitionKind, path: &[&str]) -> bool {
        let lower_bound = match self.fit {
            VersionFit::Between => self.releases.first(),
            VersionFit::Earlier => self.previous_major.as_ref(),
            VersionFit::Exact | VersionFit::Uncertain => return false,
        };

        let has_name = |release: &Arc<SchemaRelease>| release.member_at(kind, path).is_some();
        !lower_bound.is_some_and(has_name) && self.releases.iter().any(has_name)
    }

    /// Checks whether the next major version has the name at `path`.
    pub(crate) fn is_in_next_major(&self, kind: DefinitionKind, path: &[&str]) -> bool {
        self.next_major.as_ref().is_some_and(|release| release.member_at(kind, path).is_some())
    }

    /// Returns the identity of a resource type. What identifies an object in the cloud does not depend on the
    /// version of the provider, but only recent versions describe it.
    pub(crate) fn identity_in_any_version(&self, name: &str) -> Option<Arc<SchemaMember>> {
        let identity = self.get(DefinitionKind::Identity, name);
        if identity.is_some() || self.next_major.is_none() {
            return identity;
        }

        let recent_schema = self
            .unconstrained
            .get_or_init(|| choose_built_in(self.address(), VersionConstraint::default()).ok());
        recent_schema.as_ref()?.get(DefinitionKind::Identity, name)
    }

    /// Returns the provider's own descriptions of the name at `path`. Only saved files have descriptions, so those of a
    /// built-in release come from a file in the repository around `directory`, preferably of the same version.
    pub(crate) fn descriptions(
        &self,
        kind: DefinitionKind,
        path: &[&str],
        directory: &Path,
        files: Files<'_>,
    ) -> Descriptions {
        let in_release = |release: &SchemaRelease| match &release.definitions {
            ReleaseDefinitions::Saved(saved) => saved.descriptions(kind, path),
            ReleaseDefinitions::Stored(_) => None,
        };
        let in_other_file = || {
            let saved = files.get::<SavedFiles>(&files.repository(directory));
            let of_provider = saved.files.iter().filter(|file| file.address == self.address());
            let file = of_provider
                .max_by_key(|file| (file.version == self.newest().version, &file.version))?;
            in_release(&*file.load(files).ok()?)
        };

        let own = self.releases.iter().rev().find_map(|release| in_release(release));
        own.or_else(in_other_file).unwrap_or_default()
    }

    /// Returns the URL of the documentation of a definition, if the provider is in the public registry.
    pub(crate) fn documentation(&self, kind: DefinitionKind, name: &str) -> Option<String> {
        let version = if self.is_user_export() { None } else { Some(&self.newest().version) };
        let address = match self.additions {
            Some(additions) if self.newest().get(kind, name).is_none() => &additions.address,
            _ => self.address(),
        };
        registry::documentation_url(address, version, kind, name)
    }
}
