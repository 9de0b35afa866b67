//! What the rules of a file read from a plan: types of resources, and paths in them.
//!
//! ```hcl
//! rule "bucket" {
//!   match {
//!     type  = "aws_s3_bucket"                    # a matched type
//!     where = source.object_lock_enabled == true # a path that is read in this type
//!   }
//! }
//! ```
//!
//! The types and paths are collected when a file is indexed. They are checked against the schemas of the
//! providers when the whole dialect is known.

mod check;
mod collect;
mod compared_paths;
mod comparison;
mod kind;
mod path_check;
mod path_facts;
mod path_fixes;
mod provider_check;
mod providers;
mod steps;
mod type_check;
mod usage_check;

pub(crate) use check::check;
pub(crate) use kind::{type_kind, with_kind};
pub(crate) use path_fixes::advise_on_path;
pub(crate) use providers::{DialectProviders, ProviderBinding, TypeDefinition};
pub(crate) use steps::{member_at, type_at};
pub(crate) use type_check::check_presented_types;

use crate::providers::DefinitionKind;
use crate::span::Span;
use comparison::LiteralComparison;

/// Types and paths in the rules of a file.
#[derive(Clone, Default, Debug)]
pub(crate) struct Evidence {
    /// The texts of all types and paths, in one allocation.
    buffer: String,
    matched_types: Vec<MatchedType>,
    reads: Vec<PathRead>,
    pub(super) members: Vec<CompositionMember>,
}

/// A `member` block in the composition of a rule.
#[derive(Clone, Debug)]
pub(super) struct CompositionMember {
    pub(super) rule_name: Box<str>,
    pub(super) name: Box<str>,
    /// The `type` in its `match` block.
    pub(super) type_name: Box<str>,
}

impl Evidence {
    fn text(&self, stored: StoredText) -> &str {
        &self.buffer[stored.in_buffer.range()]
    }
}

/// The name of a type, or the steps of a path.
#[derive(Clone, Copy, Debug)]
struct StoredText {
    /// Its place in [`Evidence::buffer`].
    in_buffer: Span,
    /// Its place in the file, without quotes.
    span: Span,
}

/// The type in a `match` block.
#[derive(Clone, Debug)]
struct MatchedType {
    name: StoredText,
    kind: DefinitionKind,
}

/// A path that a rule reads in the resources of a matched type.
#[derive(Clone, Debug)]
struct PathRead {
    /// An index into [`Evidence::matched_types`].
    matched_type: usize,
    /// The steps, without a first name such as `source`.
    path: StoredText,
    usage: PathUsage,
    comparison: Option<Box<LiteralComparison>>,
}

impl PathRead {
    /// Checks whether the path is an item of `attributes`.
    fn is_list_item(&self) -> bool {
        // The `via` of a member is longer than its steps, because it has a first name.
        matches!(self.usage, PathUsage::Identity | PathUsage::Reference)
            && self.path.span.len() == self.path.in_buffer.len()
    }
}

/// What the value at a path is needed for.
#[derive(Clone, Copy, Debug)]
enum PathUsage {
    /// An endpoint or the `via` of a member, which only have to exist.
    Reference,
    /// An attribute of an `identity` block.
    Identity,
    /// The `via` of a link.
    Via,
    /// The `via` of a link that starts at the configuration of the provider.
    ProviderVia,
    /// An operand in `where`, with the type that it needs.
    Operand(Option<ScalarType>),
    /// An operand that is compared with the literal at this span.
    ComparedWithLiteral(ScalarType, Span),
    /// An operand that is compared with the path at this place in [`Evidence::buffer`].
    ComparedWithPath(Span),
}

/// Type of an operand.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ScalarType {
    String,
    Number,
    Bool,
}

impl ScalarType {
    const fn noun(self) -> &'static str {
        match self {
            Self::String => "string",
            Self::Number => "number",
            Self::Bool => "boolean",
        }
    }
}
