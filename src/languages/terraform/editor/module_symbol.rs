//! A Terraform symbol as the editor code sees it.
//!
//! The public [`Symbol`] serves every language, so it stores the kind as a display name and the path to another
//! module as one string. The rest of the Terraform editor never sees that encoding.

use crate::languages::interface::symbols::Symbol;
use crate::languages::terraform::model::{self, SymbolKind};

/// Separates the steps in [`Symbol::owner`].
const STEP_SEPARATOR: &str = "\n";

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

    /// Decodes a public symbol. Returns `None` if its kind isn't one of Terraform's.
    pub(super) fn from_public(symbol: &'a Symbol) -> Option<Self> {
        Some(Self {
            kind: kind_of(symbol)?,
            type_name: symbol.type_name.as_deref(),
            name: &symbol.name,
            call_path: symbol.owner.iter().flat_map(|owner| owner.split(STEP_SEPARATOR)).collect(),
        })
    }

    pub(super) fn to_public(&self) -> Symbol {
        Symbol {
            kind: self.kind.noun(),
            type_name: self.type_name.map(str::to_owned),
            name: self.name.to_owned(),
            owner: (!self.call_path.is_empty()).then(|| self.call_path.join(STEP_SEPARATOR)),
        }
    }

    /// Checks whether `other` has the same address, ignoring which module each belongs to.
    pub(super) fn has_address_of(&self, other: &model::Symbol) -> bool {
        self.kind == other.kind && self.type_name == other.type_name() && self.name == other.name()
    }
}

/// Returns the kind of a public symbol, if it is one of Terraform's.
pub(crate) fn kind_of(symbol: &Symbol) -> Option<SymbolKind> {
    KINDS.into_iter().find(|kind| kind.noun() == symbol.kind)
}
