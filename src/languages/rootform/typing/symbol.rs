//! Symbols that Rootform files define and refer to, and the codes for unknown names.

use crate::languages::rootform::builtins;
use crate::span::{Name, Span};

/// Kind of a symbol.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum SymbolKind {
    /// Concept.
    Concept,
    /// Context.
    Context,
    /// Relation.
    Relation,
    /// Rule.
    Rule,
}

impl SymbolKind {
    /// Returns the keyword of the kind.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Concept => "concept",
            Self::Context => "context",
            Self::Relation => "relation",
            Self::Rule => "rule",
        }
    }

    /// Returns the kind with the keyword `word`.
    pub(crate) fn from_word(word: &str) -> Option<Self> {
        [Self::Concept, Self::Context, Self::Relation, Self::Rule]
            .into_iter()
            .find(|kind| kind.word() == word)
    }

    /// Returns the code for a name that no dialect defines.
    pub(crate) const fn unknown_code(self) -> &'static str {
        match self {
            Self::Concept => "CONCEPT_UNKNOWN",
            Self::Context => "CONTEXT_UNKNOWN",
            Self::Relation => "RELATION_UNKNOWN",
            Self::Rule => "RULE_UNKNOWN",
        }
    }

    /// Returns the code for an unknown name in a policy.
    pub(crate) const fn unlinked_code(self) -> &'static str {
        match self {
            Self::Concept => "POLICY_CONCEPT_UNKNOWN",
            Self::Context => "POLICY_CONTEXT_UNKNOWN",
            Self::Relation => "POLICY_RELATION_UNKNOWN",
            Self::Rule => "POLICY_RULE_UNKNOWN",
        }
    }

    /// Returns the names of this kind that the built-in dialect `rf` defines.
    pub(crate) const fn built_in(self) -> &'static [&'static str] {
        match self {
            Self::Concept => builtins::CONCEPTS,
            Self::Context => builtins::CONTEXTS,
            Self::Relation | Self::Rule => &[],
        }
    }
}

/// Reference to a symbol: `owner.kind.name`, or `kind.name` in the dialect that defines it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Symbol<'t> {
    /// Span of the reference.
    pub(crate) span: Span,
    /// Dialect that defines the symbol, if it is specified.
    pub(crate) owner: Option<Name<'t>>,
    /// Kind of the symbol.
    pub(crate) kind: SymbolKind,
    /// Span of the kind.
    pub(crate) kind_span: Span,
    /// Name of the symbol.
    pub(crate) name: Name<'t>,
}

impl Symbol<'_> {
    /// Returns the reference without whitespace and comments.
    pub(crate) fn written(&self) -> String {
        let kind = self.kind.word();
        let name = &self.name.text;
        match &self.owner {
            Some(owner) => format!("{}.{kind}.{name}", owner.text),
            None => format!("{kind}.{name}"),
        }
    }
}
