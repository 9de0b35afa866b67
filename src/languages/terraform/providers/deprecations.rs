//! Diagnostics for the resource types and attributes that a provider deprecates.

use super::SchemaFit;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::SchemaLimit;
use crate::languages::lint_files::migrations::{Migration, member_migrations};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::providers::{DefinitionKind, Flags, SchemaMember};
use crate::span::Span;
use std::sync::Arc;

impl SchemaFit {
    /// Returns the built-in migrations of a name. `path` is the name of its definition, followed by the names
    /// of members.
    pub(crate) fn migrations(&self, path: &[&str]) -> Vec<&'static Migration> {
        member_migrations(self.provider.address(), self.kind, path)
    }

    /// Returns what to use in place of the member at `path`. A migration takes precedence over the
    /// advice of the provider.
    pub(crate) fn replacement(
        &self,
        path: &[&str],
        old_member: Option<&SchemaMember>,
    ) -> Option<Arc<str>> {
        let name = path.last()?;
        let migrations = self.migrations(path);
        match migrations.iter().find_map(|it| Some((it, it.replacement(name)?))) {
            // The place depends on the block, like Firehose's on its `destination`, so only the fix can name it.
            Some((first, _)) if migrations.iter().any(|other| first.diverges_from(other)) => None,
            Some((_, replacement)) => Some(replacement.into()),
            None => old_member?.replacement.clone(),
        }
    }

    /// Checks whether the deprecation of the `member` at `path` should be reported. It is not reported if a pin
    /// or a lock file selects a version that may lack the replacement.
    pub(crate) fn should_report_deprecation(&self, path: &[&str], member: &SchemaMember) -> bool {
        if !member.is(Flags::DEPRECATED)
            || self.provider.may_precede_deprecation(self.kind, path, member)
        {
            return false;
        }
        self.replacement(path, Some(member))
            .is_none_or(|replacement| !self.may_lack(path, &replacement))
    }

    /// Checks whether the version in use might predate the `replacement` of the member at `path`.
    fn may_lack(&self, path: &[&str], replacement: &str) -> bool {
        // The replacement is in the same body or in one around it, or is a resource type.
        let names: Vec<&str> = replacement.split('.').collect();
        let may_be_newer =
            |depth| self.provider.may_precede(self.kind, &[&path[..depth], &names].concat());
        (0..path.len()).any(may_be_newer)
            || self.provider.may_precede(DefinitionKind::Resource, &names)
    }

    /// Returns the reason why a deprecation is not reported.
    pub(crate) fn uncertain_deprecation_limit(&self) -> SchemaLimit {
        SchemaLimit::UncertainDeprecation { schema: self.provider.newest_label() }
    }

    /// Returns the diagnostic for a resource type, if it is deprecated.
    pub(super) fn diagnose_deprecated_type(
        &self,
        span: impl FnOnce() -> Span,
        definition: &SchemaMember,
    ) -> Option<Diagnostic> {
        let name = &*definition.name;
        if self.kind == DefinitionKind::Configuration || !definition.is(Flags::DEPRECATED) {
            return None;
        }

        let replacement = self.replacement(&[name], Some(definition));
        if !self.should_report_deprecation(&[name], definition) {
            return None;
        }

        let diagnostic = deprecated_block::deprecated_provider_type(
            span(),
            self.kind.noun(),
            name,
            replacement.as_deref(),
        );
        Some(self.with_deprecating_schema(diagnostic, definition))
    }

    /// Returns the diagnostic for a deprecated attribute.
    pub(crate) fn diagnose_deprecated(
        &self,
        span: Span,
        attribute: &SchemaMember,
        replacement: Option<&str>,
    ) -> Diagnostic {
        let advice = deprecated_attribute::advice(replacement);
        let diagnostic = deprecated_attribute::attribute(span, &attribute.name, &advice);
        self.with_deprecating_schema(diagnostic, attribute)
    }

    /// Appends the name of the schema that deprecates a `member` to its diagnostic.
    pub(super) fn with_deprecating_schema(
        &self,
        diagnostic: Diagnostic,
        member: &SchemaMember,
    ) -> Diagnostic {
        self.with_schema(diagnostic, &self.provider.label_of_deprecation(member))
    }
}
