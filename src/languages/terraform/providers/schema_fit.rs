//! Adapts diagnostics to how well a schema fits the version of the provider that is in use.
//!
//! `rf` does not have the schema of every release, so it may check a module against the schema of a nearby
//! release. The [`VersionFit`] says how close the two releases are. If the version in use may accept what the
//! schema rejects, an error becomes a warning.
//!
//! Each message ends with the name of the schema, such as `(hashicorp/aws 6.46.0)`.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{SchemaLabel, SchemaLimit};
use crate::providers::{CORE, DefinitionKind, ProviderSchema, VersionFit};
use crate::text::on_one_line;
use crate::version::{Version, VersionConstraint};
use smol_str::SmolStr;
use std::sync::Arc;

/// The schema of a resource or a provider block, with what is known about the provider version in use.
#[derive(Clone)]
pub(crate) struct SchemaFit {
    pub(crate) provider: Arc<ProviderSchema>,
    /// The kind of the block, which selects the resources, the data sources or another part of the schema.
    pub(crate) kind: DefinitionKind,
    /// The version that `--provider-version` names for the provider.
    pub(crate) upgrade: Option<Arc<Version>>,
    /// The address of the provider in the module. The schema can have another address: `google-beta` has the
    /// schema of `google`.
    pub(crate) address: SmolStr,
    /// The constraints that the schema was chosen for. There are none if an export or an upgrade has selected it.
    pub(super) constraints: Arc<[VersionConstraint]>,
}

impl SchemaFit {
    /// Checks whether the version in use may accept a value or a shape that the schema rejects.
    ///
    /// This is never true for Terraform's own provider, since Terraform promises to only add names to it.
    pub(crate) fn is_uncertain(&self) -> bool {
        self.provider.fit == VersionFit::Uncertain && self.provider.address() != CORE
    }

    /// Returns the reason why an unknown name is not reported.
    pub(crate) fn unknown_name_limit(&self) -> SchemaLimit {
        let schema = self.provider.label.clone();
        if self.provider.is_from_bindings() && !self.is_uncertain() {
            return SchemaLimit::UnknownNameInBindings { schema };
        }
        let variant = self.provider.is_of_variant.then(|| self.address.to_string());
        SchemaLimit::UnknownName { schema, variant }
    }

    /// Returns the reason why a broken rule is not reported: the version in use may not have it.
    pub(crate) fn uncertain_rule_limit(&self) -> SchemaLimit {
        SchemaLimit::UncertainRule { schema: self.provider.label.clone() }
    }

    /// Appends the name of the newest schema to a diagnostic that may not apply to older versions.
    pub(super) fn with_newest_schema(&self, diagnostic: Diagnostic) -> Diagnostic {
        self.with_schema(diagnostic, &self.provider.newest_label())
    }

    /// Appends the name of the schema to a diagnostic. Makes it a warning if the version is uncertain.
    pub(crate) fn adjust_error(&self, diagnostic: Diagnostic) -> Diagnostic {
        self.with_release(diagnostic).likely_mistake_if(self.is_uncertain())
    }

    /// Like [`Self::adjust_error`], for a wrong shape, such as a list in place of a string.
    ///
    /// Providers usually only change shapes with a major version, so an uncertain version alone does not make
    /// the diagnostic a warning.
    pub(crate) fn adjust_shape_error(&self, diagnostic: Diagnostic) -> Diagnostic {
        self.with_release(diagnostic).likely_mistake_if(self.may_have_other_shapes())
    }

    /// Appends the name of the schema, and adds a note if the version in use is another one.
    fn with_release(&self, diagnostic: Diagnostic) -> Diagnostic {
        let is_core = self.provider.address() == CORE;
        let note = if is_core { None } else { self.provider.note_on_release(&self.constraints) };
        self.with_schema(diagnostic, &self.provider.label).with_note(note)
    }

    /// Checks whether a value or a block can have a different shape in the version in use.
    pub(super) fn may_have_other_shapes(&self) -> bool {
        // A variant is checked against the schema of another provider, as `google-beta` is against `google`.
        if self.provider.is_of_variant {
            return true;
        }

        // The providers that are only known from CDK bindings are mostly generated from an API, and change
        // shapes in any release.
        self.is_uncertain() && self.provider.has_only_bindings()
    }

    /// Checks whether the rules of the schema, such as conflicts between arguments, hold for the version in use.
    pub(crate) fn has_certain_rules(&self) -> bool {
        // The rules come from the version itself, or from both an earlier and a later release.
        matches!(self.provider.fit_of_rules(), VersionFit::Exact | VersionFit::Between)
    }

    /// Like [`Self::adjust_error`], for a violated rule. It is a warning unless the rules are certain.
    pub(crate) fn adjust_rule_violation(&self, diagnostic: Diagnostic) -> Diagnostic {
        self.with_schema(diagnostic, &self.provider.label_of_rules())
            .with_note(self.provider.note_on_rule(&self.constraints))
            .likely_mistake_if(!self.has_certain_rules())
    }

    /// Appends the `label` of a schema to the message, in parentheses.
    pub(super) fn with_schema(
        &self,
        mut diagnostic: Diagnostic,
        label: &SchemaLabel,
    ) -> Diagnostic {
        let label = on_one_line(label.name_in_message());

        diagnostic.message = format!("{} ({label})", diagnostic.message);
        diagnostic.set_provider(&self.address);
        diagnostic
    }
}
