//! The version of a provider that `rf upgrade` or `--provider-version` names. It applies whatever version is in use.

use super::choice::choose;
use super::saved::SavedFiles;
use super::{address, builtin};
use crate::db::Files;
use crate::version::{Constraint, Version};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

#[derive(Clone, Debug)]
pub(crate) struct Upgrade {
    pub(crate) address: String,
    pub(crate) version: Arc<Version>,
    /// The first release that is wanted: 6.0.0 for `aws=6`, whose `version` is the newest known one.
    pub(crate) first: Version,
    /// The major version that created the state, if the user has named it.
    pub(crate) old_major: Option<u64>,
    /// The name and the new version, as they are written.
    written: String,
}

impl Upgrade {
    /// Parses `NAME=NEW` or `NAME=OLD..NEW`. The result still has to be [resolved](Self::resolve).
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let expected = "expected a provider and a version, such as `aws=6` or `aws=5..6`";
        let (name, versions) = text.split_once('=').ok_or(expected)?;
        let (old, new) =
            versions.split_once("..").map_or((None, versions), |(old, new)| (Some(old), new));

        let first = Version::parse(new).ok_or(expected)?;
        let old = old.map(|old| Version::parse(old).ok_or(expected)).transpose()?;
        if old.as_ref().is_some_and(|old| old.major > first.major) {
            return Err("the old version must come before the new one".to_owned());
        }

        Ok(Self {
            address: address(name),
            version: first.clone().into(),
            first,
            old_major: old.map(|old| old.major),
            written: format!("{name}={new}"),
        })
    }

    /// Returns the upgrade to an earlier major version, which is on the way to this one.
    pub(crate) fn stopping_at(&self, major: u64) -> Self {
        let first = Version::start_of(major);
        Self {
            version: first.clone().into(),
            first,
            written: format!("{}={major}", self.address),
            ..self.clone()
        }
    }

    /// Returns the argument that names it, with `old_major` as its old version.
    pub(crate) fn written_with(&self, old_major: u64) -> String {
        self.written.replacen('=', &format!("={old_major}.."), 1)
    }

    /// Completes the name and the version from the schemas of the repository that contains `directory`.
    pub(crate) fn resolve(&mut self, directory: &Path, files: Files<'_>) -> Result<(), String> {
        let saved = files.get::<SavedFiles>(&files.repository(directory));
        let (name, version) = self.written.split_once('=').unwrap_or_default();

        // The namespace can be left out if only one provider has the name.
        let built_in = builtin::RELEASES.iter().map(|release| &release.address);
        let all = built_in.chain(saved.0.iter().map(|file| &file.address));
        let named: BTreeSet<_> =
            all.filter(|address| address.ends_with(&format!("/{name}"))).collect();
        if let [only] = Vec::from_iter(named)[..] {
            self.address.clone_from(only);
        }

        let candidates = saved.candidates(&self.address, true, files);
        let newest =
            candidates.iter().rfind(|candidate| candidate.version().major == self.version.major);
        if let Some(newest) = newest.filter(|_| !version.contains('.')) {
            self.version = newest.version().clone().into();
        }

        match choose(&self.address, &candidates, &[Constraint::exactly(&self.version)]) {
            Ok(_) => Ok(()),
            Err(reason) => Err(format!(
                "cannot use `{}`: {reason}; `rf providers --save` adds one",
                self.written
            )),
        }
    }
}
