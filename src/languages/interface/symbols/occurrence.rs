//! Symbols as editors see them, in any language: which names in a file define or refer to a symbol.

use crate::span::Span;

/// A name in a file that defines or refers to a symbol.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Occurrence {
    /// The symbol.
    pub(crate) symbol: Symbol,
    /// The span of the name, without quotes. It is replaced when the symbol is renamed.
    pub(crate) name: Span,
    /// What the occurrence does.
    pub(crate) role: Role,
}

/// A symbol, as a file refers to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Symbol {
    /// The kind for users, such as `concept`. Symbols of different kinds can have the same name.
    pub(crate) kind: &'static str,
    /// The type of a Terraform resource, which is a part of its address.
    pub(crate) type_name: Option<String>,
    /// The name.
    pub(crate) name: String,
    /// What the symbol belongs to, unless that is the same as for the file: the name of a dialect, or the path of a unit.
    pub(crate) owner: Option<String>,
    /// The calls that lead to the Terraform module that defines it, each a name or a relative source. For `id` in
    /// `module.db.id`, that's only `db`.
    pub(crate) call_path: Vec<String>,
}

impl Symbol {
    /// Checks whether the symbols are the same if they belong to the same files.
    pub(crate) fn has_same_name(&self, other: &Self) -> bool {
        self.kind == other.kind && self.type_name == other.type_name && self.name == other.name
    }
}

/// What an occurrence of a symbol does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Role {
    /// It defines the symbol, with this item.
    Definition(Span),
    /// It refers to the symbol, and defines it if nothing else does.
    Introduction(Span),
    /// It refers to the symbol.
    Reference,
}

impl Role {
    /// Returns the span of the item that defines the symbol.
    pub(crate) const fn definition(self) -> Option<Span> {
        match self {
            Self::Definition(span) | Self::Introduction(span) => Some(span),
            Self::Reference => None,
        }
    }
}
