//! Identity of emissions, used to detect duplicates.
//!
//! An emission is a `context`, `relation` or `contribution` block. A rule must not have two emissions that agree in
//! all their attributes, with `external = "deny"` as the default.

use super::{Emission, EmissionKind, FactMatch, Field};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::typing::{Static, Symbol, SymbolKind};
use crate::messages::duplicate_definition;
use crate::span::Span;
use std::borrow::Cow;

/// Parts of an emission that must be unique in a rule: its kind, its name, its target, its path
/// and its settings.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct EmissionIdentity<'e> {
    kind: EmissionKind,
    /// The label, or the symbol in `as`. A contribution has no name.
    name: Option<SymbolName<'e>>,
    to_kind: SymbolKind,
    to: SymbolName<'e>,
    via_root: Cow<'e, str>,
    via_steps: Cow<'e, str>,
    external: Cow<'e, str>,
    disclose: Option<Cow<'e, str>>,
    prefix: Option<Cow<'e, str>>,
    /// The steps of the paths in `by`.
    by: Vec<Cow<'e, str>>,
    on_null: Option<Cow<'e, str>>,
    on_empty: Option<Cow<'e, str>>,
    strategy: Option<Cow<'e, str>>,
}

impl<'e> EmissionIdentity<'e> {
    /// Returns the identity of an emission, or `None` if a part of it is missing or invalid.
    pub(crate) fn of(emission: &'e Emission<'_>) -> Option<Self> {
        let name = match (&emission.label, &emission.symbol) {
            (Some(label), None) => Some(SymbolName::unqualified(&label.text)),
            (None, Some(field)) => Some(SymbolName::of(field.value.symbol.as_ref()?)),
            (None, None) if emission.kind == EmissionKind::Contribution => None,
            _ => return None,
        };
        let to = emission.to.as_ref()?.value.symbol.as_ref()?;
        let via = emission.via.as_ref()?.value.path.as_ref()?;
        let strategy = emission.matching.as_ref().and_then(|matching| matching.strategy.as_deref());
        let text_of = |field: &'e Field<Static<'_>>| Cow::Borrowed(&*field.value.value);

        Some(Self {
            kind: emission.kind,
            name,
            to_kind: to.kind,
            to: SymbolName::of(to),
            via_root: Cow::Borrowed(&via.root.text),
            via_steps: Cow::Borrowed(&via.steps),
            external: emission.external.as_ref().map_or(Cow::Borrowed("deny"), text_of),
            disclose: emission.disclose.as_ref().map(text_of),
            prefix: emission.prefix.as_ref().map(text_of),
            by: by_paths(emission)?,
            on_null: emission.on_null.as_deref().map(Cow::Borrowed),
            on_empty: emission.on_empty.as_deref().map(Cow::Borrowed),
            strategy: strategy.map(Cow::Borrowed),
        })
    }

    /// Removes `owner` from the names, because the owner is optional inside its own dialect.
    #[must_use]
    pub(crate) fn in_dialect(self, owner: &str) -> Self {
        Self {
            name: self.name.map(|name| name.in_dialect(owner)),
            to: self.to.in_dialect(owner),
            ..self
        }
    }

    /// Converts the identity so that it no longer borrows from the emission.
    pub(crate) fn into_owned(self) -> EmissionIdentity<'static> {
        EmissionIdentity {
            kind: self.kind,
            name: self.name.map(SymbolName::into_owned),
            to_kind: self.to_kind,
            to: self.to.into_owned(),
            via_root: owned(self.via_root),
            via_steps: owned(self.via_steps),
            external: owned(self.external),
            disclose: self.disclose.map(owned),
            prefix: self.prefix.map(owned),
            by: self.by.into_iter().map(owned).collect(),
            on_null: self.on_null.map(owned),
            on_empty: self.on_empty.map(owned),
            strategy: self.strategy.map(owned),
        }
    }

    /// Removes `on_null` and `on_empty`, and returns whether both were set.
    pub(super) fn clear_null_policies(&mut self) -> bool {
        [self.on_null.take(), self.on_empty.take()].iter().all(Option::is_some)
    }

    /// Returns the diagnostic for a duplicate emission.
    pub(crate) fn twice(&self, first: Span, again: Span) -> Diagnostic {
        duplicate_definition::emission(again, self.kind.word(), first)
    }

    /// Returns the diagnostic for an emission that is a duplicate apart from its null policies.
    pub(super) fn twice_with_other_nulls(&self, first: Span, again: Span) -> Diagnostic {
        duplicate_definition::emission_with_other_nulls(again, self.kind.word(), first)
    }
}

/// Returns the steps of the paths in `by`, or `None` if a path is invalid.
fn by_paths<'e>(emission: &'e Emission<'_>) -> Option<Vec<Cow<'e, str>>> {
    let Some(FactMatch { by: Some(by), .. }) = &emission.matching else { return Some(Vec::new()) };
    by.value.iter().map(|traversal| Some(Cow::Borrowed(&*traversal.path.as_ref()?.steps))).collect()
}

/// The name of a symbol, with its owner if the owner is specified.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct SymbolName<'e> {
    owner: Option<Cow<'e, str>>,
    name: Cow<'e, str>,
}

impl<'e> SymbolName<'e> {
    fn of(symbol: &'e Symbol<'_>) -> Self {
        let owner = symbol.owner.as_ref().map(|owner| Cow::Borrowed(&*owner.text));
        Self { owner, name: Cow::Borrowed(&symbol.name.text) }
    }

    fn unqualified(name: &'e str) -> Self {
        Self { owner: None, name: Cow::Borrowed(name) }
    }

    fn in_dialect(self, dialect: &str) -> Self {
        Self { owner: self.owner.filter(|owner| owner != dialect), name: self.name }
    }

    fn into_owned(self) -> SymbolName<'static> {
        SymbolName { owner: self.owner.map(owned), name: owned(self.name) }
    }
}

fn owned(text: Cow<'_, str>) -> Cow<'static, str> {
    Cow::Owned(text.into_owned())
}
