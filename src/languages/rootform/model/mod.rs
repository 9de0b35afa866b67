//! Model of a single Rootform file: its manifest, definitions, rules and policies, with spans.
//!
//! [`decode`] converts native syntax and JSON to the same [`File`] and reports all errors that can
//! be found without other files. Names are resolved in [`crate::rootform::root`]. An invalid value
//! is reported and left out of the model, so that it does not cause further diagnostics.

mod bodies;
mod composition;
mod decoder;
mod definition;
mod destinations;
mod emission;
mod emission_identity;
mod fields;
mod file;
mod labels;
mod legacy;
mod manifest;
mod matching;
mod member_order;
mod misplaced_items;
mod null_policies;
mod policy;
mod providers;
mod recovered_blocks;
mod rule;
mod syntax_errors;
#[cfg(test)]
mod tests;
mod value_shapes;

pub use emission_identity::EmissionIdentity;
pub(crate) use emission_identity::EmissionKeywords;
pub use file::decode;
pub(crate) use file::decode_with_keywords;

use crate::languages::rootform::expression::{ParsedExpr, Size};
use crate::languages::rootform::typing::{Assertion, Path, Static, Symbol, SymbolKind};
use crate::span::{Name, Span};

/// Contents of a Rootform file.
#[derive(Clone, Default, Debug)]
pub struct File<'t> {
    /// `dialect` blocks.
    pub dialects: Vec<Manifest<'t>>,
    /// `policy_pack` blocks.
    pub packs: Vec<Manifest<'t>>,
    /// `concept`, `context` and `relation` blocks.
    pub definitions: Vec<Definition<'t>>,
    /// `rule` blocks.
    pub rules: Vec<Rule<'t>>,
    /// `policy` blocks.
    pub policies: Vec<Policy<'t>>,
    /// Blocks that were not read because of a syntax error or a misspelled type.
    pub broken: Vec<Broken<'t>>,
    /// Whether the file may contain blocks that were not found because of a syntax error.
    pub incomplete: bool,
    /// Whether a reference may have been missed, such as in an attribute with a misspelled name.
    pub unread_reference: bool,
    /// Blocks that exceed the maximum number of their type. Errors inside them are not reported.
    pub refused: Vec<Span>,
}

/// Attribute with its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field<V> {
    /// Span of the name.
    pub name: Span,
    /// Span of the whole attribute.
    pub span: Span,
    /// The value.
    pub value: V,
}

/// Reference, with the symbol that it refers to if it is valid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reference<'t> {
    /// The expression.
    pub parsed: ParsedExpr<'t>,
    /// The symbol.
    pub symbol: Option<Symbol<'t>>,
}

/// Traversal, with its path if it is valid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Traversal<'t> {
    /// The expression.
    pub parsed: ParsedExpr<'t>,
    /// The path.
    pub path: Option<Path<'t>>,
}

/// Condition in `where`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Predicate<'t> {
    /// The expression.
    pub parsed: ParsedExpr<'t>,
    /// Size of the expression, if it is within the limits.
    pub size: Option<Size>,
    /// Whether the condition is valid.
    pub fits: bool,
}

/// `dialect` or `policy_pack` block.
#[derive(Clone, Debug)]
pub struct Manifest<'t> {
    /// Span of the block type and the label.
    pub header: Span,
    /// Span of the whole block.
    pub span: Span,
    /// Owner of the dialect, or name of the policy pack.
    pub name: Option<Name<'t>>,
    /// Whether the owner is reserved. If so, `name` is `None`.
    pub is_reserved: bool,
    /// `version`
    pub version: Option<Field<Static<'t>>>,
    /// Whether there is a `provider` block, even an invalid one.
    pub names_provider: bool,
}

/// Top-level `concept`, `context` or `relation` block.
#[derive(Clone, Debug)]
pub struct Definition<'t> {
    /// Kind of the defined symbol.
    pub kind: SymbolKind,
    /// Span of the block type and the label.
    pub header: Span,
    /// Span of the whole block.
    pub span: Span,
    /// The name.
    pub name: Option<Name<'t>>,
    /// `description`
    pub description: Option<Field<Static<'t>>>,
}

/// `rule` block.
#[derive(Clone, Debug)]
pub struct Rule<'t> {
    /// Span of the block type and the label.
    pub header: Span,
    /// Span of the whole block.
    pub span: Span,
    /// The name.
    pub name: Option<Name<'t>>,
    /// First `match` block.
    pub matching: Option<Match<'t>>,
    /// `as`
    pub concept: Option<Field<Reference<'t>>>,
    /// First `identity` block.
    pub identity: Option<Identity<'t>>,
    /// Parts of the rule that could not be read completely.
    pub unread: Unread,
    /// First `endpoint` block.
    pub endpoint: Option<Identity<'t>>,
    /// Emissions, in source order.
    pub emissions: Vec<Emission<'t>>,
    /// First `composition` block.
    pub composition: Option<Composition<'t>>,
}

/// Parts of a rule that are present but invalid, misspelled or duplicated.
#[derive(Clone, Copy, Default, Debug)]
pub struct Unread {
    /// Whether `match` could not be read completely.
    pub matching: bool,
    /// Whether `as` could not be read completely.
    pub concept: bool,
    /// Whether `identity` could not be read completely.
    pub identity: bool,
}

/// `match` block of a rule or a member.
#[derive(Clone, Debug)]
pub struct Match<'t> {
    /// `kind`
    pub kind: Option<Field<Static<'t>>>,
    /// `type`
    pub of_type: Option<Field<Static<'t>>>,
    /// `where`
    pub predicate: Option<Field<Predicate<'t>>>,
}

/// `identity` or `endpoint` block.
#[derive(Clone, Debug)]
pub struct Identity<'t> {
    /// Span of the block type.
    pub header: Span,
    /// `attributes`, without invalid items.
    pub attributes: Option<Field<Vec<Static<'t>>>>,
}

/// Kind of an emission.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum EmissionKind {
    /// `context`
    Context,
    /// `relation`
    Relation,
    /// `contribution`
    Contribution,
}

/// Emission of a rule.
#[derive(Clone, Debug)]
pub struct Emission<'t> {
    /// Kind of the emission.
    pub kind: EmissionKind,
    /// Span of the block type and the label.
    pub header: Span,
    /// Span of the whole block.
    pub span: Span,
    /// Label, which defines a new name.
    pub label: Option<Name<'t>>,
    /// `as`
    pub symbol: Option<Field<Reference<'t>>>,
    /// `to`
    pub to: Option<Field<Reference<'t>>>,
    /// `via`
    pub via: Option<Field<Traversal<'t>>>,
    /// `external`
    pub external: Option<Field<Static<'t>>>,
    /// `disclose`
    pub disclose: Option<Field<Static<'t>>>,
    /// `prefix`
    pub prefix: Option<Field<Static<'t>>>,
    /// First `match` block.
    pub matching: Option<FactMatch<'t>>,
}

/// `match` block of an emission.
#[derive(Clone, Debug)]
pub struct FactMatch<'t> {
    /// `by`: one or more paths.
    pub by: Option<Field<Vec<Traversal<'t>>>>,
}

/// `composition` block.
#[derive(Clone, Debug)]
pub struct Composition<'t> {
    /// Members, in source order.
    pub members: Vec<Member<'t>>,
}

/// `member` block of a composition.
#[derive(Clone, Debug)]
pub struct Member<'t> {
    /// Span of the block type and the label.
    pub header: Span,
    /// Span of the whole block.
    pub span: Span,
    /// The name.
    pub name: Option<Name<'t>>,
    /// `via`
    pub via: Option<Field<Traversal<'t>>>,
    /// First `match` block.
    pub matching: Option<Match<'t>>,
}

/// `policy` block.
#[derive(Clone, Debug)]
pub struct Policy<'t> {
    /// Span of the block type and the label.
    pub header: Span,
    /// Span of the whole block.
    pub span: Span,
    /// The name.
    pub name: Option<Name<'t>>,
    /// First `target` block.
    pub target: Option<Target<'t>>,
    /// `assert`
    pub assertion: Option<Field<(ParsedExpr<'t>, Assertion<'t>)>>,
    /// `message`
    pub message: Option<Field<Static<'t>>>,
}

/// `target` block of a policy.
#[derive(Clone, Debug)]
pub struct Target<'t> {
    /// `concept`
    pub concept: Option<Field<Reference<'t>>>,
    /// `rules`
    pub rules: Option<Field<Vec<Reference<'t>>>>,
    /// `dialects`, without invalid items.
    pub dialects: Option<Field<Vec<Static<'t>>>>,
    /// Whether a filter could not be read completely.
    pub unread: bool,
}

/// Block that could not be read, because it contains a syntax error or has a misspelled type. Also
/// used for blocks inside it.
#[derive(Clone, Debug)]
pub struct Broken<'t> {
    /// Block type, corrected if it is misspelled.
    pub block_type: Name<'t>,
    /// First label.
    pub label: Option<Name<'t>>,
    /// Span of the whole block.
    pub span: Span,
}

impl EmissionKind {
    /// Returns the block type.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Context => "context",
            Self::Relation => "relation",
            Self::Contribution => "contribution",
        }
    }

    /// Returns the kind of emission with this block type.
    pub fn from_word(word: &str) -> Option<Self> {
        [Self::Context, Self::Relation, Self::Contribution]
            .into_iter()
            .find(|kind| kind.word() == word)
    }

    /// Returns the kind of symbol that names the emission. Contributions have no name.
    pub const fn symbol_kind(self) -> Option<SymbolKind> {
        match self {
            Self::Context => Some(SymbolKind::Context),
            Self::Relation => Some(SymbolKind::Relation),
            Self::Contribution => None,
        }
    }
}
