//! Names that a module does not define: whether that is a mistake, and which name was meant.
//!
//! A module can have [gaps](ModuleGap): parts that cannot be read, such as the template `main.tf.j2`. A name that
//! seems to be undefined may be defined there.
//!
//! A check stays on unless a further file could refute its diagnostic. A check that reports something as missing
//! asks [`Module::lacks`]. A check that relies on a known definition asks [`Module::may_be_overridden`].

use super::gaps::{GapExtent, ModuleGap};
use super::{Module, Symbol, SymbolKind};
use crate::diagnostic::Severity;
use crate::suggest::{MOST, similar_name};

/// Maximum number of definitions that an undefined name is compared with.
const MAX_CANDIDATES: usize = 10_000;

/// The certainty that a module lacks a name, given the parts of it that cannot be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum NameAbsence {
    /// No gap can define the name.
    Certain,
    /// A gap could define the name, but its file probably does not exist.
    Probable,
    /// A gap may define the name, but nothing suggests that it does.
    Possible,
    /// The name is probably defined in a part that cannot be read.
    Unlikely,
}

impl Module {
    /// Returns how certain it is that `name` does not occur in the parts of the module that cannot be read.
    /// Callers ask this for a name that the readable files do not define, or do not use.
    pub(crate) fn absence(&self, name: &str) -> NameAbsence {
        // A module can be incomplete without a gap that explains it, for example if it has no configuration
        // files. Then there is no text to search, and any name may be defined elsewhere.
        let is_unexplained = !self.is_complete && self.gaps.iter().all(ModuleGap::is_doubtful);
        if self.is_excerpt || is_unexplained || self.gaps.iter().any(|gap| gap.mentions(name)) {
            return NameAbsence::Unlikely;
        }

        match self.gaps.iter().map(|gap| gap.extent).max() {
            None | Some(GapExtent::Nothing) => NameAbsence::Certain,
            Some(GapExtent::Doubtful) => NameAbsence::Probable,
            Some(GapExtent::Anything | GapExtent::Overrides) => NameAbsence::Possible,
        }
    }

    /// Returns the severity of a diagnostic that a file with the word `name` would refute, or `None` if there may
    /// well be such a file.
    pub(crate) fn lacks(&self, name: &str) -> Option<Severity> {
        match self.absence(name) {
            NameAbsence::Certain => Some(Severity::Error),
            NameAbsence::Probable => Some(Severity::Warning),
            NameAbsence::Possible | NameAbsence::Unlikely => None,
        }
    }

    /// Checks whether a part that cannot be read may have one of these words.
    pub(crate) fn may_hide(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.lacks(name).is_none())
    }

    /// Returns a file of the module that exists, but whose text is not known. It may use any name.
    pub(crate) fn unreadable_file(&self) -> Option<&ModuleGap> {
        self.gaps.iter().find(|gap| gap.is_unreadable)
    }

    /// Checks whether a part that cannot be read may change the known definitions.
    pub(crate) fn may_be_overridden(&self) -> bool {
        self.has_broken_override
            || !self.has_primary_file()
            || self.gaps.iter().any(|gap| gap.extent == GapExtent::Overrides)
    }

    /// Returns the defined symbol that was probably meant by the undefined `symbol`. It has a different
    /// prefix, or a similar name.
    pub(crate) fn intended(&self, symbol: &Symbol) -> Option<&Symbol> {
        self.with_other_prefix(symbol)
            .or_else(|| self.with_corrected_prefix(symbol))
            .or_else(|| self.with_similar_name(symbol))
            .or_else(|| self.with_added_prefix(symbol))
    }

    /// Finds `local.name` for `var.name`.
    fn with_other_prefix(&self, symbol: &Symbol) -> Option<&Symbol> {
        use SymbolKind::{Data, Ephemeral, Local, Module, Resource, Variable};

        [Variable, Local, Module, Resource, Data, Ephemeral]
            .into_iter()
            .find_map(|kind| self.find_symbol(kind, symbol.full_name()))
    }

    /// Finds `var.name` for `vars.name`, which is read as a resource of the type `vars`.
    fn with_corrected_prefix(&self, symbol: &Symbol) -> Option<&Symbol> {
        let prefix = similar_name(symbol.type_name()?, &["var", "variable", "local", "module"])?;
        let kind = match prefix {
            "local" => SymbolKind::Local,
            "module" => SymbolKind::Module,
            _ => SymbolKind::Variable,
        };
        self.find_symbol(kind, symbol.name())
    }

    /// Finds `var.name` for `var.nmae`.
    fn with_similar_name(&self, symbol: &Symbol) -> Option<&Symbol> {
        let candidates = || {
            self.symbols(symbol.kind)
                .map(|declaration| &declaration.symbol)
                .filter(|candidate| candidate.type_name() == symbol.type_name())
        };

        // One more than the limit is enough for `similar_name` to see that there are too many.
        let names: Vec<_> = candidates().map(Symbol::name).take(MOST + 1).collect();
        let name = similar_name(symbol.name(), &names)?;
        candidates().find(|candidate| candidate.name() == name)
    }

    /// Finds `module.network` for `network.id`, which is read as a resource of the type `network`.
    fn with_added_prefix(&self, symbol: &Symbol) -> Option<&Symbol> {
        let name = symbol.type_name()?;
        [SymbolKind::Module, SymbolKind::Local, SymbolKind::Variable]
            .into_iter()
            .find_map(|kind| self.find_symbol(kind, name))
    }

    fn find_symbol(&self, kind: SymbolKind, full_name: &str) -> Option<&Symbol> {
        Some(&self.named(kind, &[full_name])?.symbol)
    }

    /// Returns a defined symbol from which the undefined `symbol` differs by a typo. This is evidence of a
    /// mistake even if the module has gaps, so it is stricter than [`Self::intended`].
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
fn is_typo(name: &str, defined: &str) -> bool {
    name != defined
        && name.len().abs_diff(defined.len()) <= 2
        && similar_name(name, &[defined]).is_some()
        && without_counter(name) != without_counter(defined)
}

/// Removes the number or letter at the end of a name: `zone_1` and `zone_a` both become `zone`.
fn without_counter(name: &str) -> &str {
    let without_letter = match name.rsplit_once(['_', '-']) {
        Some((start, last)) if last.len() == 1 => start,
        _ => name,
    };
    without_letter.trim_end_matches(|c: char| c.is_ascii_digit() || c == '_' || c == '-')
}
