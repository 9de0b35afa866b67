//! The version of a provider that `rf upgrade` or `--provider-version` names. It applies whatever version is in use.

use super::choice::{ReleaseCandidate, choose};
use super::saved::SavedFiles;
use super::{address, builtin};
use crate::db::Files;
use crate::version::{Version, VersionConstraint};
use std::path::Path;
use std::sync::Arc;

/// An argument such as `aws=6` or `aws=5..6`.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct ProviderUpgrade {
    pub(crate) address: String,
    /// The version whose schema applies.
    pub(crate) version: Arc<Version>,
    /// The first release that is wanted: 6.0.0 for `aws=6`, whose `version` is the newest known 6.x.
    pub(crate) first: Version,
    /// The major version that created the state, if the user has named it.
    pub(crate) old_major: Option<u64>,
    /// The name of the provider, as it is written.
    written_name: String,
    /// The new version, as it is written.
    written_version: String,
}

impl ProviderUpgrade {
    /// Parses `NAME=NEW` or `NAME=OLD..NEW`. The result still has to be [resolved](Self::resolve).
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let expected = "expected a provider and a version, such as `aws=6` or `aws=5..6`";
        let (name, versions) = text.split_once('=').ok_or(expected)?;
        let (old, new) = match versions.split_once("..") {
            Some((old, new)) => (Some(Version::parse(old).ok_or(expected)?), new),
            None => (None, versions),
        };

        let first = Version::parse(new).ok_or(expected)?;
        let old_major = old.map(|old| old.major);
        if old_major.is_some_and(|old_major| old_major > first.major) {
            return Err("the old version must come before the new one".to_owned());
        }

        Ok(Self {
            address: address(name),
            version: first.clone().into(),
            first,
            old_major,
            written_name: name.to_owned(),
            written_version: new.to_owned(),
        })
    }

    /// Returns the upgrade to an earlier major version, which is on the way to this one.
    pub(crate) fn stopping_at(&self, major: u64) -> Self {
        let first = Version::start_of(major);
        Self {
            version: first.clone().into(),
            first,
            written_name: self.address.clone(),
            written_version: major.to_string(),
            ..self.clone()
        }
    }

    /// Returns the argument that names this upgrade, with `old_major` as its old version.
    pub(crate) fn written_with(&self, old_major: u64) -> String {
        format!("{}={old_major}..{}", self.written_name, self.written_version)
    }

    /// Completes the name and the version from the schemas of the repository that contains `directory`.
    pub(crate) fn resolve(&mut self, directory: &Path, files: Files<'_>) -> Result<(), String> {
        let saved = files.get::<SavedFiles>(&files.repository(directory));

        // The namespace can be left out if only one provider has the name.
        if let Some(address) = only_address_named(&self.written_name, &saved) {
            address.clone_into(&mut self.address);
        }

        let built_in = ReleaseCandidate::built_in(&self.address);
        let candidates = saved.candidates(&self.address, built_in, files);

        // `aws=6` stands for the newest known release of version 6.
        let is_major_only = !self.written_version.contains('.');
        if is_major_only
            && let Some(newest) =
                candidates.iter().rfind(|candidate| candidate.version().major == self.version.major)
        {
            self.version = newest.version().clone().into();
        }

        match choose(&self.address, &candidates, &[VersionConstraint::exactly(&self.version)]) {
            Ok(_) => Ok(()),
            Err(reason) => Err(format!(
                "cannot use `{}={}`: {reason}; to add one, run `terraform providers schema -json | rf providers --save -`",
                self.written_name, self.written_version
            )),
        }
    }
}

/// Returns the address of the built-in or saved provider with a name, unless several providers have that name.
fn only_address_named<'a>(name: &str, saved: &'a SavedFiles) -> Option<&'a str> {
    let built_in_addresses = builtin::RELEASES.iter().map(|release| &*release.address);
    let saved_addresses = saved.files.iter().map(|file| &*file.address);

    let suffix = format!("/{name}");
    let mut addresses =
        built_in_addresses.chain(saved_addresses).filter(|address| address.ends_with(&suffix));

    let first = addresses.next()?;
    let is_ambiguous = addresses.any(|address| address != first);
    if is_ambiguous { None } else { Some(first) }
}
