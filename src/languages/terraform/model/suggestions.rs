//! Finds the symbol that an undefined reference was probably meant to name, such as `var.name` for `var.nmae`.

use super::{Module, Symbol, SymbolKind};
use crate::suggest::{self, similar_name};

/// Maximum number of definitions that an undefined name is compared with.
const MAX_CANDIDATES: usize = 10_000;

impl Module {
    /// Returns the defined symbol that was probably meant by the undefined `symbol`. It has a different
    /// prefix, or a similar name.
    pub(crate) fn suggest_symbol(&self, symbol: &Symbol) -> Option<&Symbol> {
        self.find_with_other_prefix(symbol)
            .or_else(|| self.find_with_corrected_prefix(symbol))
            .or_else(|| self.find_with_similar_name(symbol))
            .or_else(|| self.find_with_added_prefix(symbol))
    }

    /// Finds `local.name` for `var.name`.
    fn find_with_other_prefix(&self, symbol: &Symbol) -> Option<&Symbol> {
        use SymbolKind::{Data, Ephemeral, Local, Module, Resource, Variable};

        [Variable, Local, Module, Resource, Data, Ephemeral]
            .into_iter()
            .find_map(|kind| self.find_symbol(kind, symbol.full_name()))
    }

    /// Finds `var.name` for `vars.name`, which is read as a resource of the type `vars`.
    fn find_with_corrected_prefix(&self, symbol: &Symbol) -> Option<&Symbol> {
        let prefix = similar_name(symbol.type_name()?, &["var", "variable", "local", "module"])?;
        let kind = match prefix {
            "local" => SymbolKind::Local,
            "module" => SymbolKind::Module,
            _ => SymbolKind::Variable,
        };
        self.find_symbol(kind, symbol.name())
    }

    /// Finds `var.name` for `var.nmae`.
    pub(crate) fn find_with_similar_name(&self, symbol: &Symbol) -> Option<&Symbol> {
        let candidates = || {
            self.symbols(symbol.kind)
                .map(|declaration| &declaration.symbol)
                .filter(|candidate| candidate.type_name() == symbol.type_name())
        };

        // `similar_name` gives up if there are too many candidates. One name above its limit is enough to show that.
        let names: Vec<_> = candidates().map(Symbol::name).take(suggest::MOST + 1).collect();
        let name = similar_name(symbol.name(), &names)?;
        candidates().find(|candidate| candidate.name() == name)
    }

    /// Finds `module.network` for `network.id`, which is read as a resource of the type `network`.
    fn find_with_added_prefix(&self, symbol: &Symbol) -> Option<&Symbol> {
        let name = symbol.type_name()?;
        [SymbolKind::Module, SymbolKind::Local, SymbolKind::Variable]
            .into_iter()
            .find_map(|kind| self.find_symbol(kind, name))
    }

    fn find_symbol(&self, kind: SymbolKind, full_name: &str) -> Option<&Symbol> {
        Some(&self.find_by_names(kind, &[full_name])?.symbol)
    }

    /// Returns a defined symbol from which the undefined `symbol` differs by a typo. This is evidence of a
    /// mistake even if the module has gaps, so it is stricter than [`Self::suggest_symbol`].
    pub(crate) fn typo_correction(&self, symbol: &Symbol) -> Option<&Symbol> {
        let (prefix, name) = symbol.address.rsplit_once('.')?;

        // The typo is in one of the two parts, as in `var.nmae` or `aws_vcp.main`.
        let is_meant = |candidate: &&Symbol| {
            let Some((defined_prefix, defined_name)) = candidate.address.rsplit_once('.') else {
                return false;
            };
            if defined_prefix == prefix {
                is_typo(name, defined_name)
            } else {
                defined_name == name && is_typo(prefix, defined_prefix)
            }
        };

        self.definitions()
            .map(|(_, definition)| &definition.symbol)
            .take(MAX_CANDIDATES)
            .find(is_meant)
    }

    /// Like [`Self::typo_correction`], for the name of a variable or an output.
    pub(crate) fn name_correction(&self, kind: SymbolKind, name: &str) -> Option<&str> {
        Some(self.typo_correction(&Symbol::new(kind, &[name]))?.name())
    }
}

/// Checks whether two names are similar, and are not two of a series such as `zone_1` and `zone_2`.
fn is_typo(name: &str, defined_name: &str) -> bool {
    name != defined_name
        && name.len().abs_diff(defined_name.len()) <= 2
        && similar_name(name, &[defined_name]).is_some()
        && without_counter(name) != without_counter(defined_name)
}

/// Removes the number or letter at the end of a name: `zone_1` and `zone_a` both become `zone`.
fn without_counter(name: &str) -> &str {
    let without_letter = match name.rsplit_once(['_', '-']) {
        Some((start, last)) if last.len() == 1 => start,
        _ => name,
    };
    without_letter.trim_end_matches(|c: char| c.is_ascii_digit() || c == '_' || c == '-')
}
