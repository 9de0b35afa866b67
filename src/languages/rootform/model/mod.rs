//! Model of a single Rootform file: its manifest, definitions, rules and policies, with spans.
//!
//! [`decode`] converts native syntax and JSON to the same [`File`] and reports all errors that can
//! be found without other files. Names are resolved in [`crate::languages::rootform::root`]. An invalid value
//! is reported and left out of the model, so that it does not cause further diagnostics.

mod bare_attributes;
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
mod repairs;
mod rule;
mod syntax_errors;
#[cfg(test)]
mod tests;
mod value_shapes;

pub(crate) use emission_identity::EmissionIdentity;
pub(crate) use file::decode;

use crate::languages::rootform::expression::{ParsedExpr, Size};
use crate::languages::rootform::typing::{Assertion, Path, Static, Symbol, SymbolKind};
use crate::span::{Name, Span};
use std::borrow::Cow;

/// Contents of a Rootform file.
#[derive(Clone, Default, Debug)]
pub(crate) struct File<'t> {
    /// `dialect` blocks.
    pub(crate) dialects: Vec<Manifest<'t>>,
    /// `policy_pack` blocks.
    pub(crate) packs: Vec<Manifest<'t>>,
    /// `concept`, `context` and `relation` blocks.
    pub(crate) definitions: Vec<Definition<'t>>,
    /// `rule` blocks.
    pub(crate) rules: Vec<Rule<'t>>,
    /// `policy` blocks.
    pub(crate) policies: Vec<Policy<'t>>,
    /// `where` and `assert` at the top level, where they're errors.
    pub(crate) bare_conditions: Vec<(ConditionKind, Field<Predicate<'t>>)>,
    /// Blocks that were not read because of a syntax error or a misspelled type.
    pub(crate) broken: Vec<Broken<'t>>,
    /// Whether the file may contain blocks that were not found because of a syntax error.
    pub(crate) incomplete: bool,
    /// Whether a reference may have been missed, such as in an attribute with a misspelled name.
    pub(crate) unread_reference: bool,
    /// Blocks that exceed the maximum number of their type. Errors inside them are not reported.
    pub(crate) refused: Vec<Span>,
}

/// Attribute with its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Field<V> {
    /// Span of the name.
    pub(crate) name: Span,
    /// Span of the whole attribute.
    pub(crate) span: Span,
    /// The value.
    pub(crate) value: V,
}

/// Reference, with the symbol that it refers to if it is valid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Reference<'t> {
    /// The expression.
    pub(crate) parsed: ParsedExpr<'t>,
    /// The symbol.
    pub(crate) symbol: Option<Symbol<'t>>,
}

/// Traversal, with its path if it is valid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Traversal<'t> {
    /// The expression.
    pub(crate) parsed: ParsedExpr<'t>,
    /// The path.
    pub(crate) path: Option<Path<'t>>,
}

/// Attribute whose value is a condition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ConditionKind {
    /// `where` of a rule or a member.
    Where,
    /// `assert` of a policy.
    Assert,
}

/// Condition in `where`, or in an `assert` at the top level.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Predicate<'t> {
    /// The expression.
    pub(crate) parsed: ParsedExpr<'t>,
    /// Size of the expression, if it is within the limits.
    pub(crate) size: Option<Size>,
    /// Whether the condition is valid.
    pub(crate) fits: bool,
}

/// `dialect` or `policy_pack` block.
#[derive(Clone, Debug)]
pub(crate) struct Manifest<'t> {
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// Owner of the dialect, or name of the policy pack.
    pub(crate) name: Option<Name<'t>>,
    /// Whether the owner is reserved. If so, `name` is `None`.
    pub(crate) is_reserved: bool,
    /// `version`
    pub(crate) version: Option<Field<Static<'t>>>,
    /// Whether there is a `provider` block, even an invalid one.
    pub(crate) names_provider: bool,
}

/// Top-level `concept`, `context` or `relation` block.
#[derive(Clone, Debug)]
pub(crate) struct Definition<'t> {
    /// Kind of the defined symbol.
    pub(crate) kind: SymbolKind,
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// The name.
    pub(crate) name: Option<Name<'t>>,
    /// `description`
    pub(crate) description: Option<Field<Static<'t>>>,
}

/// `rule` block.
#[derive(Clone, Debug)]
pub(crate) struct Rule<'t> {
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// The name.
    pub(crate) name: Option<Name<'t>>,
    /// First `match` block.
    pub(crate) matching: Option<Match<'t>>,
    /// `as`
    pub(crate) concept: Option<Field<Reference<'t>>>,
    /// First `identity` block.
    pub(crate) identity: Option<Identity<'t>>,
    /// Parts of the rule that could not be read completely.
    pub(crate) unread: Unread,
    /// First `endpoint` block.
    pub(crate) endpoint: Option<Identity<'t>>,
    /// Emissions, in source order.
    pub(crate) emissions: Vec<Emission<'t>>,
    /// First `composition` block.
    pub(crate) composition: Option<Composition<'t>>,
}

/// Parts of a rule that are present but invalid, misspelled or duplicated.
#[derive(Clone, Copy, Default, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "there is one for each part")]
pub(crate) struct Unread {
    /// Whether `match` could not be read completely.
    pub(crate) matching: bool,
    /// Whether `as` could not be read completely.
    pub(crate) concept: bool,
    /// Whether `identity` could not be read completely.
    pub(crate) identity: bool,
    /// Whether `endpoint` is there, but not as a block that could be read.
    pub(crate) endpoint: bool,
}

/// `match` block of a rule or a member.
#[derive(Clone, Debug)]
pub(crate) struct Match<'t> {
    /// `kind`
    pub(crate) kind: Option<Field<Static<'t>>>,
    /// `type`
    pub(crate) of_type: Option<Field<Static<'t>>>,
    /// `where`
    pub(crate) predicate: Option<Field<Predicate<'t>>>,
}

/// `identity` or `endpoint` block.
#[derive(Clone, Debug)]
pub(crate) struct Identity<'t> {
    /// Span of the block type.
    pub(crate) header: Span,
    /// `attributes`, without invalid items.
    pub(crate) attributes: Option<Field<Vec<Static<'t>>>>,
}

/// Kind of an emission.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum EmissionKind {
    /// `context`
    Context,
    /// `relation`
    Relation,
    /// `contribution`
    Contribution,
}

/// Emission of a rule.
#[derive(Clone, Debug)]
pub(crate) struct Emission<'t> {
    /// Kind of the emission.
    pub(crate) kind: EmissionKind,
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// Label, which defines a new name.
    pub(crate) label: Option<Name<'t>>,
    /// `as`
    pub(crate) symbol: Option<Field<Reference<'t>>>,
    /// `to`
    pub(crate) to: Option<Field<Reference<'t>>>,
    /// `via`
    pub(crate) via: Option<Field<Traversal<'t>>>,
    /// `on_null`
    pub(crate) on_null: Option<Cow<'t, str>>,
    /// `on_empty`
    pub(crate) on_empty: Option<Cow<'t, str>>,
    /// `external`
    pub(crate) external: Option<Field<Static<'t>>>,
    /// `disclose`
    pub(crate) disclose: Option<Field<Static<'t>>>,
    /// `prefix`
    pub(crate) prefix: Option<Field<Static<'t>>>,
    /// Whether there is a `prefix`, even an invalid or misspelled one.
    pub(crate) may_have_prefix: bool,
    /// First `match` block.
    pub(crate) matching: Option<FactMatch<'t>>,
}

/// `match` block of an emission.
#[derive(Clone, Debug)]
pub(crate) struct FactMatch<'t> {
    /// `by`: one or more paths.
    pub(crate) by: Option<Field<Vec<Traversal<'t>>>>,
    /// `strategy`
    pub(crate) strategy: Option<Cow<'t, str>>,
}

/// `composition` block.
#[derive(Clone, Debug)]
pub(crate) struct Composition<'t> {
    /// Members, in source order.
    pub(crate) members: Vec<Member<'t>>,
}

/// `member` block of a composition.
#[derive(Clone, Debug)]
pub(crate) struct Member<'t> {
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// The name.
    pub(crate) name: Option<Name<'t>>,
    /// `via`
    pub(crate) via: Option<Field<Traversal<'t>>>,
    /// First `match` block.
    pub(crate) matching: Option<Match<'t>>,
}

/// `policy` block.
#[derive(Clone, Debug)]
pub(crate) struct Policy<'t> {
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// The name.
    pub(crate) name: Option<Name<'t>>,
    /// First `target` block.
    pub(crate) target: Option<Target<'t>>,
    /// `assert`
    pub(crate) assertion: Option<Field<(ParsedExpr<'t>, Assertion<'t>)>>,
    /// `message`
    pub(crate) message: Option<Field<Static<'t>>>,
}

/// `target` block of a policy.
#[derive(Clone, Debug)]
pub(crate) struct Target<'t> {
    /// `concept`
    pub(crate) concept: Option<Field<Reference<'t>>>,
    /// `rules`
    pub(crate) rules: Option<Field<Vec<Reference<'t>>>>,
    /// `dialects`, without invalid items.
    pub(crate) dialects: Option<Field<Vec<Static<'t>>>>,
    /// Whether a filter could not be read completely.
    pub(crate) unread: bool,
}

/// Block that could not be read, because it contains a syntax error or has a misspelled type. Also
/// used for blocks inside it.
#[derive(Clone, Debug)]
pub(crate) struct Broken<'t> {
    /// Block type, corrected if it is misspelled.
    pub(crate) block_type: Name<'t>,
    /// First label.
    pub(crate) label: Option<Name<'t>>,
    /// Span of the whole block.
    pub(crate) span: Span,
}

impl EmissionKind {
    /// Returns the block type.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Context => "context",
            Self::Relation => "relation",
            Self::Contribution => "contribution",
        }
    }

    /// Returns the kind of emission with this block type.
    pub(crate) fn from_word(word: &str) -> Option<Self> {
        [Self::Context, Self::Relation, Self::Contribution]
            .into_iter()
            .find(|kind| kind.word() == word)
    }

    /// Returns the kind of symbol that names the emission. Contributions have no name.
    pub(crate) const fn symbol_kind(self) -> Option<SymbolKind> {
        match self {
            Self::Context => Some(SymbolKind::Context),
            Self::Relation => Some(SymbolKind::Relation),
            Self::Contribution => None,
        }
    }
}
