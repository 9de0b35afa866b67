//! Names that a module does not define: whether that is a mistake, and which name was meant.

use super::gaps::{Extent, Gap};
use super::{Module, Symbol, SymbolKind};
use crate::suggest::{MOST, similar_name};

/// Maximum number of definitions that an undefined name is compared with.
const MAX_CANDIDATES: usize = 10_000;

/// How certain it is that a module lacks a name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Absence {
    Certain,
    /// There is probably no part that cannot be read.
    Probable,
    /// A part that cannot be read may define it, but nothing suggests that.
    Possible,
    /// It is probably defined in a part that cannot be read.
    Unlikely,
}

impl Module {
    /// Judges a name that the files of the module do not define, or do not use.
    pub(crate) fn absence(&self, name: &str) -> Absence {
        let is_unexplained = !self.is_complete && self.gaps.iter().all(Gap::is_doubtful);
        if self.is_excerpt || is_unexplained || self.gaps.iter().any(|gap| gap.mentions(name)) {
            return Absence::Unlikely;
        }
        match self.gaps.iter().map(|gap| gap.extent).max() {
            None | Some(Extent::Nothing) => Absence::Certain,
            Some(Extent::Doubtful) => Absence::Probable,
            Some(Extent::Anything) => Absence::Possible,
        }
    }

    /// Returns the symbol that an undefined one probably stands for: it has another prefix, or a similar name.
    pub(crate) fn intended(&self, symbol: &Symbol) -> Option<&Symbol> {
        use SymbolKind::{Data, Ephemeral, Local, Module, Resource, Variable};
        let find = |kind: SymbolKind, name: &str| Some(&self.named(kind, &[name])?.symbol);
        let with_other_prefix = || {
            [Variable, Local, Module, Resource, Data, Ephemeral]
                .into_iter()
                .find_map(|kind| find(kind, symbol.full_name()))
        };
        let with_misspelled_prefix =
            || match similar_name(symbol.type_name()?, &["var", "variable", "local", "module"])? {
                "local" => find(Local, symbol.name()),
                "module" => find(Module, symbol.name()),
                _ => find(Variable, symbol.name()),
            };
        let with_similar_name = || {
            let of_kind = || self.symbols(symbol.kind).map(|known| &known.symbol);
            let known = || of_kind().filter(|known| known.type_name() == symbol.type_name());
            let names: Vec<_> = known().map(Symbol::name).take(MOST + 1).collect();
            let name = similar_name(symbol.name(), &names)?;
            known().find(|known| known.name() == name)
        };
        let without_prefix = || {
            [Module, Local, Variable].into_iter().find_map(|kind| find(kind, symbol.type_name()?))
        };
        with_other_prefix()
            .or_else(with_misspelled_prefix)
            .or_else(with_similar_name)
            .or_else(without_prefix)
    }

    /// Returns a symbol from which an undefined one differs by a typo. This is evidence of a mistake
    /// even if the module has gaps, so it is stricter than [`Self::intended`].
    pub(crate) fn misspelled(&self, symbol: &Symbol) -> Option<&Symbol> {
        let (prefix, name) = symbol.address.rsplit_once('.')?;
        let is_close = |known: &&Symbol| match known.address.rsplit_once('.') {
            Some((known_prefix, known)) if known_prefix == prefix => is_typo(name, known),
            Some((known_prefix, known)) => known == name && is_typo(prefix, known_prefix),
            None => false,
        };
        let known = self.definitions().map(|(_, definition)| &definition.symbol);
        known.take(MAX_CANDIDATES).find(is_close)
    }

    /// Like [`Self::misspelled`], for the name of a variable or an output.
    pub(crate) fn misspelled_name(&self, kind: SymbolKind, name: &str) -> Option<&str> {
        Some(self.misspelled(&Symbol::new(kind, &[name]))?.name())
    }
}

/// Checks whether two names are similar, and are not two of a series such as `zone_1` and `zone_2`.
fn is_typo(name: &str, known: &str) -> bool {
    let is_counter = |c: char| c.is_ascii_digit() || c == '_' || c == '-';
    let stem = |name: &'_ str| {
        let without_letter = name.rsplit_once(['_', '-']).filter(|(_, last)| last.len() == 1);
        without_letter.map_or(name, |(start, _)| start).trim_end_matches(is_counter).to_owned()
    };
    name != known
        && name.len().abs_diff(known.len()) <= 2
        && similar_name(name, &[known]).is_some()
        && stem(name) != stem(known)
}
