//! A Terraform symbol as the editor code sees it.
//!
//! [`Symbol`] serves every language, so it stores the kind as a display name.

use crate::languages::interface::symbols::Symbol;
use crate::languages::terraform::model::{self, SymbolKind};

const KINDS: [SymbolKind; 8] = [
    SymbolKind::Variable,
    SymbolKind::Local,
    SymbolKind::Output,
    SymbolKind::Resource,
    SymbolKind::Data,
    SymbolKind::Ephemeral,
    SymbolKind::Module,
    SymbolKind::Provider,
];

/// A symbol, relative to the module of the file that mentions it.
pub(super) struct ModuleSymbol<'a> {
    pub(super) kind: SymbolKind,
    /// The type of a resource, such as `aws_vpc`.
    pub(super) type_name: Option<&'a str>,
    pub(super) name: &'a str,
    /// The steps that lead to the defining module, each a call name or a relative source. For `id` in `module.db.id`,
    /// the only step is `db`.
    pub(super) call_path: Vec<&'a str>,
}

impl<'a> ModuleSymbol<'a> {
    /// Creates a symbol without a type, such as a variable or an output.
    pub(super) const fn new(kind: SymbolKind, name: &'a str, call_path: Vec<&'a str>) -> Self {
        Self { kind, type_name: None, name, call_path }
    }

    /// Creates a symbol that belongs to the file's own module.
    pub(super) fn in_own_module(symbol: &'a model::Symbol) -> Self {
        Self { type_name: symbol.type_name(), ..Self::new(symbol.kind, symbol.name(), Vec::new()) }
    }

    /// Converts the symbol of an occurrence. Returns `None` if its kind isn't one of Terraform's.
    pub(super) fn from_symbol(symbol: &'a Symbol) -> Option<Self> {
        Some(Self {
            kind: kind_of(symbol)?,
            type_name: symbol.type_name.as_deref(),
            name: &symbol.name,
            call_path: symbol.call_path.iter().map(String::as_str).collect(),
        })
    }

    pub(super) fn to_symbol(&self) -> Symbol {
        Symbol {
            kind: self.kind.noun(),
            type_name: self.type_name.map(str::to_owned),
            name: self.name.to_owned(),
            owner: None,
            call_path: self.call_path.iter().copied().map(str::to_owned).collect(),
        }
    }

    /// Checks whether `other` has the same address, ignoring which module each belongs to.
    pub(super) fn has_address_of(&self, other: &model::Symbol) -> bool {
        self.kind == other.kind && self.type_name == other.type_name() && self.name == other.name()
    }
}

/// Returns the kind of a symbol, if it is one of Terraform's.
pub(crate) fn kind_of(symbol: &Symbol) -> Option<SymbolKind> {
    KINDS.into_iter().find(|kind| kind.noun() == symbol.kind)
}
