//! The version of a provider that `--provider-version` names. It applies whatever version is in use.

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
    /// The value of the flag.
    written: String,
}

impl Upgrade {
    /// Parses `NAME=MAJOR` or `NAME=VERSION`. The result still has to be [resolved](Self::resolve).
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let expected = "expected a provider and a version, such as `aws=6`";
        let (name, version) = text.split_once('=').ok_or(expected)?;
        let version = Version::parse(version).ok_or(expected)?.into();
        Ok(Self { address: address(name), version, written: text.to_owned() })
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
                "invalid `--provider-version {}`: {reason}; `rf providers --save` adds one",
                self.written
            )),
        }
    }
}
