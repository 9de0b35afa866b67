//! Schemas of Terraform providers: built-in ones, and those that the user has saved or exported.
//!
//! [`Catalog::choose`] returns the [`Provider`] for an [`address`] and the versions that can be in
//! use. Its definitions are trees of [`Member`]s. This module knows no language.

mod builtin;
mod catalog;
mod choice;
mod describe;
mod export;
mod format;
mod formats;
mod member;
mod merge;
mod release;
mod replacements;
mod rules;
pub(crate) mod saved;
mod stability;
mod store;
mod upgrade;

pub(crate) use crate::diagnostic::omission::{CORE, NoSchema};
pub(crate) use builtin::{main_address, original};
pub(crate) use catalog::{Catalog, Options};
pub(crate) use choice::stand_in;
pub(crate) use export::InvalidExport;
pub(crate) use format::{address, flag};
pub(crate) use member::{Body, Leaf, Member};
pub(crate) use rules::{Format, Rules};
pub(crate) use stability::Changeable;
pub(crate) use upgrade::Upgrade;

use crate::diagnostic::omission::{SchemaLabel, SchemaSource};
use crate::suggest::similar_name;
use crate::version::{Constraint, Version};
use foldhash::HashMap;
use release::{Definitions, Release};
use smol_str::SmolStr;
use std::sync::{Arc, OnceLock, PoisonError, RwLock};

/// Kind of a definition of a provider.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Kind {
    Resource,
    Data,
    Ephemeral,
    /// The `provider` block. Its name is empty.
    Configuration,
    Function,
    Action,
    /// A type of `list` blocks in queries.
    List,
    /// The attributes by which the cloud tells the objects of a resource type apart.
    Identity,
}

impl Kind {
    /// Returns the kind that the first label of a block of this type names.
    pub(crate) fn of_block(block_type: &str) -> Option<Self> {
        Some(match block_type {
            "resource" => Self::Resource,
            "data" => Self::Data,
            "ephemeral" => Self::Ephemeral,
            "provider" => Self::Configuration,
            "action" => Self::Action,
            "list" => Self::List,
            _ => return None,
        })
    }

    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Resource => "resource type",
            Self::Data => "data source",
            Self::Ephemeral => "ephemeral resource type",
            Self::Configuration => "provider",
            Self::Function => "function",
            Self::Action => "action type",
            Self::List => "list resource type",
            Self::Identity => "identity",
        }
    }
}

/// How well a schema describes the version in use.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Fit {
    /// It is an export, or the schema of that version.
    Exact,
    /// The version is between two known releases of its major.
    Between,
    /// The version is of the same major, but can be older than its early release.
    Earlier,
    /// The version can be newer, or one of several majors. Mistakes are warnings, and an unknown
    /// name is only one if it [is misspelled](is_misspelled).
    Uncertain,
}

impl Fit {
    /// Checks whether the version is an older one of the same major.
    pub(crate) const fn is_older(self) -> bool {
        matches!(self, Self::Between | Self::Earlier)
    }
}

/// A provider that a unit uses.
pub(crate) struct Use {
    pub(crate) address: String,
    /// A constraint for each way in which the unit is run.
    pub(crate) versions: Vec<Constraint>,
    pub(crate) schema: Result<Arc<Provider>, NoSchema>,
}

/// The schema of a provider. If several versions can be in use, it accepts what any of them does.
pub(crate) struct Provider {
    pub(crate) fit: Fit,
    pub(crate) label: SchemaLabel,
    /// Whether the schema is that of another provider, of which the one in use is a variant.
    pub(crate) is_of_variant: bool,
    /// At least one version, starting with the oldest.
    releases: Vec<Arc<Release>>,
    /// The major version before them.
    previous: Option<Arc<Release>>,
    /// The major version after them.
    next: Option<Arc<Release>>,
    /// The built-in schema that a module without constraints gets.
    unconstrained: OnceLock<Option<Arc<Self>>>,
    definitions: [RwLock<HashMap<SmolStr, Arc<Member>>>; 8],
}

impl Provider {
    fn new(releases: Vec<Arc<Release>>, fit: Fit, source: SchemaSource) -> Self {
        let label = SchemaLabel { address: releases[0].address.clone(), source };
        Self {
            fit,
            label,
            is_of_variant: false,
            releases,
            previous: None,
            next: None,
            unconstrained: OnceLock::new(),
            definitions: Default::default(),
        }
    }

    pub(crate) fn address(&self) -> &str {
        &self.releases[0].address
    }

    fn is_export(&self) -> bool {
        self.releases[0].version == Version::default()
    }

    pub(crate) fn spans_majors(&self) -> bool {
        self.releases.iter().any(|release| release.version.major != self.releases[0].version.major)
    }

    /// Checks whether its newest release is only known from bindings.
    pub(crate) fn is_from_bindings(&self) -> bool {
        self.releases.last().is_some_and(|release| release.is_from_bindings())
    }

    /// Checks whether its newest release has the rules of an earlier major version.
    pub(crate) fn is_new_major(&self) -> bool {
        self.releases.last().is_some_and(|release| release.is_new_major())
    }

    /// Checks whether it is from bindings, and no earlier release has an export.
    pub(crate) fn has_only_bindings(&self) -> bool {
        self.releases.iter().all(|release| release.base().is_none())
    }

    /// Checks whether it is from bindings that would not show the name at `path` if the provider had it.
    pub(crate) fn may_omit(&self, kind: Kind, path: &[&str]) -> bool {
        let Some(newest) = self.releases.last().filter(|last| last.is_from_bindings()) else {
            return false;
        };
        match kind {
            Kind::Function | Kind::Action | Kind::List | Kind::Identity => true,
            Kind::Ephemeral => newest.names(kind).is_empty(),
            Kind::Resource | Kind::Data | Kind::Configuration => (1..path.len())
                .filter_map(|end| newest.member_at(kind, &path[..end]))
                .any(|parent| parent.is(flag::INHERITED)),
        }
    }

    /// Checks whether it is an export that replaces a built-in schema with rules.
    pub(crate) fn lacks_rules(&self) -> bool {
        self.is_export() && builtin::first_major_with_rules(self.address()).is_some()
    }

    /// Checks whether it is only of versions that a module without constraints is hardly written for.
    pub(crate) fn is_outdated(&self) -> bool {
        let is_outdated =
            |release: &Arc<Release>| builtin::is_outdated(&release.address, release.version.major);
        !self.is_export() && self.releases.iter().all(is_outdated)
    }

    /// Returns how well the learned rules describe the version in use. Only built-in exports have their own.
    pub(crate) fn fit_of_rules(&self) -> Fit {
        let fits = self.releases.iter().map(|release| match &release.definitions {
            Definitions::Stored(stored) if stored.is_from_bindings() => Fit::Uncertain,
            Definitions::Stored(_) => Fit::Exact,
            Definitions::Saved(saved) => saved.fit_of_rules(),
        });
        fits.fold(self.fit, Fit::max)
    }

    /// Returns the label for deprecations, which come from the newest release of a major version.
    pub(crate) fn newest_label(&self) -> SchemaLabel {
        match self.releases.last() {
            Some(last) if self.fit.is_older() => SchemaLabel {
                address: last.address.clone(),
                source: SchemaSource::Releases { versions: vec![last.version.clone()] },
            },
            _ => self.label.clone(),
        }
    }

    /// Returns a definition, such as the resource type `aws_vpc`.
    pub(crate) fn get(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        let known = &self.definitions[kind as usize];
        if let Some(found) = known.read().unwrap_or_else(PoisonError::into_inner).get(name) {
            return Some(Arc::clone(found));
        }

        let successor = || self.next.as_ref()?.get(kind, name);
        let found = replacements::completed(self.merged(kind, name)?, successor);

        let mut known = known.write().unwrap_or_else(PoisonError::into_inner);
        Some(Arc::clone(known.entry(found.name.clone()).or_insert(found)))
    }

    /// Returns the union of a definition in all releases. That of a function is the newest.
    fn merged(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        let with_major =
            |release: &Arc<Release>| Some((release.version.major, release.get(kind, name)?));
        let mut newest_first = self.releases.iter().rev().filter_map(with_major);
        let (mut later_major, mut union) = newest_first.next()?;

        if kind != Kind::Function {
            for (major, older) in newest_first {
                union = merge::merge(&older, &union, major == later_major);
                later_major = major;
            }
        }
        Some(union)
    }

    /// Returns the sorted names of the definitions of a kind.
    pub(crate) fn names(&self, kind: Kind) -> Vec<&str> {
        let mut names: Vec<&str> =
            self.releases.iter().flat_map(|release| release.names(kind)).collect();
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Returns the names of the definitions that `name` can be a misspelling of.
    pub(crate) fn similar(&self, kind: Kind, name: &str) -> Vec<&str> {
        let mut names = self.names(kind);
        names.retain(|known| is_misspelled(name, known));
        names
    }

    /// Returns the major version that has removed a name, and what it was before. `path` is the name
    /// of a definition, followed by those of members.
    pub(crate) fn removed(&self, kind: Kind, path: &[&str]) -> Option<(u64, Arc<Member>)> {
        let member = self.previous.as_ref()?.member_at(kind, path)?;
        Some((self.releases[0].version.major, member))
    }

    /// Like [`Self::removed`], but also for the built-in major versions before the previous one.
    pub(crate) fn removed_at_any_time(
        &self,
        kind: Kind,
        path: &[&str],
    ) -> Option<(u64, Arc<Member>)> {
        let all = builtin::releases(self.address()).iter().rev();
        let mut earlier =
            all.filter(|release| release.version.major < self.releases[0].version.major);
        self.removed(kind, path).or_else(|| {
            earlier.find_map(|release| {
                Some((release.version.major + 1, release.member_at(kind, path)?))
            })
        })
    }

    /// Checks whether the name at `path` is only known from a release after the version in use.
    pub(crate) fn may_precede(&self, kind: Kind, path: &[&str]) -> bool {
        let at_or_below = match self.fit {
            Fit::Between => self.releases.first(),
            Fit::Earlier => self.previous.as_ref(),
            Fit::Exact | Fit::Uncertain => return false,
        };

        let has_name = |release: &Arc<Release>| release.member_at(kind, path).is_some();
        self.releases.iter().any(has_name) && !at_or_below.is_some_and(has_name)
    }

    /// Checks whether the next major version has the name at `path`.
    pub(crate) fn is_in_next_major(&self, kind: Kind, path: &[&str]) -> bool {
        self.next.as_ref().is_some_and(|next| next.member_at(kind, path).is_some())
    }

    /// Returns the identity of a resource type. What identifies an object in the cloud does not depend on the
    /// version of the provider, but only recent ones say it.
    pub(crate) fn identity_in_any_version(&self, name: &str) -> Option<Arc<Member>> {
        self.get(Kind::Identity, name).or_else(|| {
            self.next.as_ref()?;
            let choose = || choice::choose_built_in(self.address(), Constraint::default()).ok();
            self.unconstrained.get_or_init(choose).as_ref()?.get(Kind::Identity, name)
        })
    }

    /// Returns the oldest version that it describes, unless it is an export.
    pub(crate) fn oldest_release(&self) -> Option<&Version> {
        (!self.is_export()).then_some(&self.releases[0].version)
    }

    /// Returns the URL of the documentation of a definition, if the provider is a public one.
    pub(crate) fn documentation(&self, kind: Kind, name: &str) -> Option<String> {
        let address = self.address();
        let version = &self.releases.last()?.version;
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "/-_".contains(c);
        if address.matches('/').count() != 1 || !address.chars().chain(name.chars()).all(is_plain) {
            return None;
        }

        let page = name.split_once('_').map_or(name, |(_, page)| page);
        let page = match kind {
            Kind::Resource | Kind::Identity => format!("/resources/{page}"),
            Kind::Data => format!("/data-sources/{page}"),
            Kind::Ephemeral => format!("/ephemeral-resources/{page}"),
            Kind::Function => format!("/functions/{name}"),
            Kind::Action => format!("/actions/{page}"),
            Kind::List => format!("/list-resources/{page}"),
            Kind::Configuration => String::new(),
        };
        let version = if self.is_export() { "latest".to_owned() } else { version.to_string() };
        Some(format!("https://registry.terraform.io/providers/{address}/{version}/docs{page}"))
    }
}

/// Checks whether `name` is within two typos of `known`.
pub(crate) fn is_misspelled(name: &str, known: &str) -> bool {
    name.len().abs_diff(known.len()) <= 2 && similar_name(name, &[known]).is_some()
}

/// Returns the name that the first wrong one in `path` is a misspelling of, unless a built-in release has the path.
/// The path starts with a type, and goes on with its members.
pub(crate) fn corrected_name(kind: Kind, path: &[&str]) -> Option<String> {
    let (provider, _) = path.first()?.split_once('_')?;
    let releases = builtin::releases(&address(provider));
    let exists =
        |path: &[&str]| releases.iter().any(|release| release.member_at(kind, path).is_some());
    let wrong = (0..path.len()).find(|last| !exists(&path[..=*last]))?;

    let newest = releases.iter().rfind(|release| !release.is_new_major())?;
    let parent = newest.member_at(kind, &path[..wrong]);
    let known = match &parent {
        Some(parent) => parent.members().iter().map(|member| &*member.name).collect(),
        None => newest.names(kind),
    };
    known.into_iter().find(|known| is_misspelled(path[wrong], known)).map(str::to_owned)
}

/// Returns a definition as the newest built-in release that has it describes it.
pub(crate) fn in_any_release(address: &str, kind: Kind, name: &str) -> Option<Arc<Member>> {
    builtin::releases(original(address)).iter().rev().find_map(|release| release.get(kind, name))
}

/// Checks whether `rf` has a schema for the provider with an [`address`].
pub(crate) fn is_built_in(address: &str) -> bool {
    !builtin::releases(original(address)).is_empty()
}

/// Checks whether the export of exactly this version of a provider is built in.
pub(crate) fn is_built_in_release(address: &str, version: &Version) -> bool {
    builtin::exports(main_address(address)).any(|release| release.version == *version)
}
