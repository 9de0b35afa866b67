//! Diagnostics for the resource types and attributes that a provider deprecates.

use super::SchemaFit;
use crate::diagnostic::Diagnostic;
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::providers::{Kind, Member, flag};
use crate::span::Span;

impl SchemaFit {
    /// Returns the diagnostic for a resource type, if it is deprecated.
    pub(super) fn deprecated_type(
        &self,
        span: impl FnOnce() -> Span,
        definition: &Member,
    ) -> Option<Diagnostic> {
        if !definition.is(flag::DEPRECATED) || self.kind == Kind::Configuration {
            return None;
        }

        let noun = self.kind.noun();
        let replacement = definition.replacement.as_deref();
        Some(self.with_newest_schema(deprecated_block::of_provider(
            span(),
            noun,
            &definition.name,
            replacement,
        )))
    }

    /// Returns the diagnostic for an output of a whole resource, as in `value = aws_instance.web`, if the
    /// resource has deprecated attributes.
    pub(crate) fn exported(&self, span: Span, definition: &Member) -> Option<Diagnostic> {
        let deprecated = definition.members().iter().filter(|member| member.is(flag::DEPRECATED));
        let names: Vec<&str> = deprecated.map(|member| &*member.name).collect();
        if names.is_empty() {
            return None;
        }

        Some(self.with_newest_schema(deprecated_attribute::in_output(span, &names)))
    }

    /// Returns the diagnostic for a deprecated attribute. It only offers to rename it if `can_rename`.
    pub(crate) fn deprecated(&self, span: Span, member: &Member, can_rename: bool) -> Diagnostic {
        let replacement = member.replacement.as_deref();
        let new_name = if can_rename { member.new_name() } else { None };
        self.with_newest_schema(deprecated_attribute::of_provider(
            span,
            &member.name,
            replacement,
            new_name,
        ))
    }
}
