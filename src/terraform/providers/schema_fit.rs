//! Adapts diagnostics to how well a schema fits the version of the provider that is in use.
//!
//! A diagnostic gets the name of the schema, such as `(hashicorp/aws 6.46.0)`. It becomes a warning, or
//! is dropped, if the version in use may accept what the schema rejects.

use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::{SchemaLabel, SchemaLimit};
use crate::diagnostic::{Assumptions, Diagnostic, Severity};
use crate::messages::unknown_attribute;
use crate::providers::{
    CORE, DefinitionKind, ProviderSchema, SchemaMember, VersionFit, is_misspelled,
};
use crate::text::on_one_line;
use crate::version::Version;
use smol_str::SmolStr;
use std::sync::Arc;

/// The paths of the members that Terraform added to its own provider after the built-in schema was made.
const NEWER_IN_CORE: [&[&str]; 1] = [&["terraform_data", "store"]];

/// The schema of a resource or a provider block, with what is known about the provider version in use.
#[derive(Clone)]
pub(crate) struct SchemaFit {
    pub(crate) provider: Arc<ProviderSchema>,
    pub(crate) kind: DefinitionKind,
    /// The version that `--provider-version` names for the provider.
    pub(crate) upgrade: Option<Arc<Version>>,
    /// The address of the provider in the module. The schema can have another address: `google-beta` has the
    /// schema of `google`.
    pub(crate) address: SmolStr,
}

impl SchemaFit {
    /// Checks whether the version in use can accept what the schema rejects. This is never so for Terraform's
    /// own provider, since Terraform promises to only add names to it.
    pub(crate) fn is_uncertain(&self) -> bool {
        self.provider.fit == VersionFit::Uncertain && self.provider.address() != CORE
    }

    /// Returns the major version that has removed the name at `path`, and the member that it had before.
    pub(super) fn removed(&self, path: &[&str]) -> Option<(u64, Arc<SchemaMember>)> {
        // An upgrade can skip major versions, so it looks further back. So does a new major version, whose users
        // may not have followed the previous upgrade guide.
        let is_only_new_major = || self.provider.is_new_major() && !self.provider.spans_majors();
        if self.upgrade.is_some() || is_only_new_major() {
            self.provider.removed_at_any_time(self.kind, path)
        } else {
            self.provider.removed_member(self.kind, path)
        }
    }

    /// Returns the reason why an unknown name is not reported.
    pub(crate) fn unchecked_reason(&self) -> SchemaLimit {
        let schema = self.provider.label.clone();
        if self.provider.is_from_bindings() && !self.is_uncertain() {
            return SchemaLimit::UnknownNameInBindings { schema };
        }
        SchemaLimit::UnknownName { schema }
    }

    /// Returns the reason why a broken rule is not reported: the version in use may not have it.
    pub(crate) fn unchecked_value_reason(&self) -> SchemaLimit {
        SchemaLimit::UncertainRule { schema: self.provider.label.clone() }
    }

    /// Appends the name of the newest schema to a diagnostic that may not apply to older versions.
    pub(super) fn with_newest_schema(&self, diagnostic: Diagnostic) -> FullDiagnostic {
        self.with_schema(diagnostic, &self.provider.newest_label())
    }

    /// Appends the name of the schema to a diagnostic. Makes it a warning if the version is uncertain.
    pub(crate) fn adjust_error(&self, diagnostic: impl Into<FullDiagnostic>) -> FullDiagnostic {
        self.with_schema(diagnostic, &self.provider.label)
            .at_most(Severity::warning_if(self.is_uncertain()))
    }

    /// Like [`Self::adjust_error`], for a list in place of a string, a block in place of an attribute and the
    /// like. Providers only change these with a major version, so it stays an error even if the version is
    /// uncertain. It is a warning if the provider in use is only a variant of the provider in the schema,
    /// or only known from bindings: such providers are mostly generated from an API, and change shapes in any release.
    pub(crate) fn adjust_shape_error(
        &self,
        diagnostic: impl Into<FullDiagnostic>,
    ) -> FullDiagnostic {
        let may_differ = self.is_uncertain() && self.provider.has_only_bindings();
        self.with_schema(diagnostic, &self.provider.label)
            .at_most(Severity::warning_if(self.provider.is_of_variant || may_differ))
    }

    /// Checks whether the rules of the schema, such as conflicts between arguments, hold for the version in
    /// use. They do if they come from that version, or from both an earlier and a later release.
    pub(crate) fn has_certain_rules(&self) -> bool {
        self.provider.fit_of_rules() <= VersionFit::Between
    }

    /// Like [`Self::adjust_error`], for a violated rule. It is a warning unless the rules are certain.
    pub(crate) fn adjust_rule_violation(&self, diagnostic: Diagnostic) -> FullDiagnostic {
        self.with_schema(diagnostic, &self.provider.label)
            .at_most(Severity::warning_if(!self.has_certain_rules()))
    }

    /// Adjusts the diagnostic for an unknown attribute or block, which is the last name in `path` and not one
    /// of the `valid_names`. Returns `None` if a newer version has probably added the name.
    pub(super) fn adjust_unknown_name(
        &self,
        diagnostic: Diagnostic,
        path: &[&str],
        valid_names: &[&str],
    ) -> Option<FullDiagnostic> {
        let name = path.last()?;
        let is_core = self.provider.address() == CORE;
        let diagnostic =
            if is_core { diagnostic.given(Assumptions::KNOWN_RELEASE) } else { diagnostic };

        // A later version is known to have the name, and may be the one in use.
        if is_core && NEWER_IN_CORE.contains(&path) {
            return None;
        }
        if self.is_uncertain() && self.provider.is_in_next_major(self.kind, path) {
            return None;
        }

        if let Some((major, former)) = self.removed(path) {
            let replacement = self.replacement(path, Some(&former));
            let removed =
                unknown_attribute::removed(diagnostic, Some(major), replacement.as_deref());
            return Some(self.adjust_error(removed));
        }

        // Bindings may lack a valid name, so only a typo is reported, and only as a warning.
        let is_typo = valid_names.iter().any(|valid_name| is_misspelled(name, valid_name));
        if self.provider.may_omit(self.kind, path) {
            return if is_typo { Some(self.adjust_error(diagnostic).warning()) } else { None };
        }

        if self.is_old_name_in_migration(path) {
            let replacement = self.replacement(path, None);
            let removed = unknown_attribute::removed(diagnostic, None, replacement.as_deref());
            return Some(self.adjust_error(removed));
        }

        let may_be_newer_version = self.provider.fit == VersionFit::Uncertain;
        if !may_be_newer_version || is_typo {
            return Some(self.adjust_error(diagnostic));
        }

        // The name is not a typo, so it may be new. Only Terraform's own provider gets a warning for that.
        if is_core { Some(self.with_newest_schema(diagnostic).warning()) } else { None }
    }

    /// Checks whether a migration shows that an earlier version had the name at `path`. Only the migrations know
    /// the names of the versions without a schema.
    fn is_old_name_in_migration(&self, path: &[&str]) -> bool {
        if self.is_uncertain() && self.upgrade.is_none() {
            return false;
        }

        // A migration with `rejects` is about the values of a name, and not about its removal.
        let oldest_release = self.provider.oldest_release();
        self.migrations(path).iter().any(|migration| {
            migration.rejects.is_empty()
                && oldest_release.is_none_or(|oldest| migration.since <= *oldest)
        })
    }

    /// Appends the `label` of a schema to the message, in parentheses. Removes the error code, since the shared
    /// messages have the codes of Rootform.
    fn with_schema(
        &self,
        diagnostic: impl Into<FullDiagnostic>,
        label: &SchemaLabel,
    ) -> FullDiagnostic {
        let label = on_one_line(label.name_in_message());

        let mut diagnostic = diagnostic.into();
        diagnostic.text_mut().message = format!("{} ({label})", diagnostic.message);
        diagnostic.text_mut().code = None;
        diagnostic.set_provider(&self.address);
        diagnostic
    }
}
