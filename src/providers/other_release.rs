//! What a schema can say about a version of its provider that it wasn't made from.
//!
//! Providers add names in any release, but rarely remove one within a major version. So a schema can speak for the names
//! in an older version, and not for those in a newer one.

use super::{DefinitionKind, ProviderSchema, VersionFit, builtin};
use crate::diagnostic::facts::Note;
use crate::diagnostic::omission::{SchemaLabel, SchemaSource};
use crate::diagnostic::program::CommandAdvice;
use crate::version::{Version, VersionConstraint};

impl ProviderSchema {
    /// Checks whether the version in use may be newer than the schema, or a variant whose additions are unknown.
    pub(crate) fn may_have_newer_names(&self) -> bool {
        self.may_be_newer || (self.is_of_variant && self.additions.is_none())
    }

    /// Checks whether the version in use may have the name at `path`, although the schema lacks it.
    pub(crate) fn may_have_unlisted(&self, kind: DefinitionKind, path: &[&str]) -> bool {
        if self.may_have_newer_names() || self.may_omit(kind, path) {
            return true;
        }

        // Some providers drop a type in a minor release.
        let is_type = path.len() == 1;
        is_type
            && self.fit == VersionFit::Uncertain
            && !self.keeps_types.get_or_init(|| builtin::keeps_types(self.address()))
    }

    /// Returns the label of the releases that the learned rules come from. Bindings borrow those of an earlier export.
    pub(crate) fn label_of_rules(&self) -> SchemaLabel {
        if self.oldest_release().is_none() {
            return self.label.clone();
        }

        let mut versions: Vec<Version> =
            self.releases.iter().map(|release| release.version_of_rules().clone()).collect();
        versions.dedup();
        SchemaLabel {
            address: self.address().to_owned(),
            source: SchemaSource::Releases { versions },
        }
    }

    /// Returns the note for a diagnostic about a name, a type, or a requirement, if it comes from a release that one of the
    /// `constraints` rules out.
    pub(crate) fn note_on_release(&self, constraints: &[VersionConstraint]) -> Option<Note> {
        let contrast = contrast(&self.label, self.fit, constraints)?;
        let text = format!("checked against {contrast}; save your version's schema with");
        Some(CommandAdvice::new(text, CommandAdvice::SAVE_SCHEMAS, "").into())
    }

    /// Like [`Self::note_on_release`], for a learned rule.
    pub(crate) fn note_on_rule(&self, constraints: &[VersionConstraint]) -> Option<Note> {
        let contrast = contrast(&self.label_of_rules(), self.fit_of_rules(), constraints)?;
        let text = format!("this rule comes from {contrast}");
        if self.newest().is_saved() {
            return Some(text.into());
        }

        // An export has no rules, so the note must not promise that saving one settles the matter.
        let text = format!("{text}; for its names and types, save your version's schema with");
        Some(CommandAdvice::new(text, CommandAdvice::SAVE_SCHEMAS, "").into())
    }
}

/// Returns a phrase like "hashicorp/azurerm 4.74.0, but you use 5.3.0" for the first of the `constraints` that allows
/// none of the releases in `label`.
fn contrast(
    label: &SchemaLabel,
    fit: VersionFit,
    constraints: &[VersionConstraint],
) -> Option<String> {
    // What holds both before and after a version needs no second opinion.
    if fit <= VersionFit::Between {
        return None;
    }
    let SchemaSource::Releases { versions } = &label.source else { return None };

    let other = constraints
        .iter()
        .find(|constraint| !versions.iter().any(|version| constraint.allows(version)))?;
    let lowest = other.lowest_from(&Version::default())?;
    Some(match other.lowest_from(&lowest.next()) {
        Some(_) => format!("{label}, but you require `{other}`"),
        None => format!("{label}, but you use {lowest}"),
    })
}
