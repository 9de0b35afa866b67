//! Diagnostics for what a provider deprecates.

use super::Origin;
use crate::diagnostic::Diagnostic;
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::providers::{Kind, Member, flag};
use crate::span::Span;

impl Origin {
    /// Reports the use of a resource type if it is deprecated.
    pub(super) fn deprecated_type(&self, span: Span, definition: &Member) -> Option<Diagnostic> {
        let (noun, other) = (self.kind.noun(), definition.replacement.as_deref());
        (definition.is(flag::DEPRECATED) && self.kind != Kind::Configuration)
            .then(|| self.named(deprecated_block::of_provider(span, noun, &definition.name, other)))
    }

    /// Reports an output with a whole resource that has deprecated attributes.
    pub(crate) fn exported(&self, span: Span, definition: &Member) -> Option<Diagnostic> {
        let deprecated = definition.members().iter().filter(|it| it.is(flag::DEPRECATED));
        let names: Vec<&str> = deprecated.map(|it| &*it.name).collect();
        (!names.is_empty()).then(|| self.named(deprecated_attribute::in_output(span, &names)))
    }

    /// Reports the use of a deprecated attribute. Its new name is only a fix if `can_rename`.
    pub(crate) fn deprecated(&self, span: Span, member: &Member, can_rename: bool) -> Diagnostic {
        let (other, new_name) =
            (member.replacement.as_deref(), member.new_name().filter(|_| can_rename));
        self.named(deprecated_attribute::of_provider(span, &member.name, other, new_name))
    }
}
