//! Names and references that no longer borrow from the text of their file.

use crate::languages::rootform::model::Reference;
use crate::languages::rootform::typing::{Symbol, SymbolKind};
use crate::messages::legacy_syntax;
use crate::span::{Name, Span};
use std::borrow::Cow;

/// Name with its span.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SpannedName {
    /// The name.
    pub(crate) name: Box<str>,
    /// Span of the name in the file.
    pub(crate) span: Span,
}

/// Reference to a symbol, such as `aws.rule.subnet`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Key {
    /// Owner, if it is specified.
    pub(crate) owner: Option<SpannedName>,
    /// Kind of the symbol.
    pub(crate) kind: SymbolKind,
    /// Span of the keyword for the kind.
    pub(crate) kind_span: Span,
    /// The name.
    pub(crate) name: SpannedName,
    /// Span of the whole reference.
    pub(crate) span: Span,
}

/// The owner, kind, and name in a [`Key`].
pub(crate) type SymbolId<'a> = (Option<&'a str>, SymbolKind, &'a str);

impl SpannedName {
    pub(super) fn of(name: &Name) -> Self {
        Self { name: name.text.as_ref().into(), span: name.span }
    }

    pub(super) fn as_name(&self) -> Name<'_> {
        Name { text: Cow::Borrowed(&self.name), span: self.span }
    }
}

impl Key {
    /// Returns the key of a reference, if the reference is valid.
    pub(super) fn of_reference(reference: &Reference) -> Option<Self> {
        reference.symbol.as_ref().map(Self::of)
    }

    pub(super) fn of(symbol: &Symbol) -> Self {
        Self {
            owner: symbol.owner.as_ref().map(SpannedName::of),
            kind: symbol.kind,
            kind_span: symbol.kind_span,
            name: SpannedName::of(&symbol.name),
            span: symbol.span,
        }
    }

    /// Returns the name of the owner, if it is specified.
    pub(crate) fn owner(&self) -> Option<&str> {
        self.owner.as_ref().map(|owner| &*owner.name)
    }

    /// Returns the reference without its spans, for comparing it with others.
    pub(crate) fn id(&self) -> SymbolId<'_> {
        (self.owner(), self.kind, &self.name.name)
    }

    /// Checks whether the reference has the legacy form `kind.owner.name`.
    pub(super) fn is_kind_first(&self) -> bool {
        self.owner.as_ref().is_some_and(|owner| owner.span.start > self.kind_span.start)
    }

    /// Checks whether the reference is to a built-in symbol under its former owner.
    pub(super) fn is_formerly_built_in(&self) -> bool {
        self.owner() == Some(legacy_syntax::FORMER_OWNER)
            && self.kind.built_in().contains(&&*self.name.name)
    }
}
