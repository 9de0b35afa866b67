//! Identity of emissions, used to detect duplicates.

use super::{Emission, EmissionKind, Field};
use crate::diagnostic::Diagnostic;
use crate::messages::duplicate_definition;
use crate::rootform::typing::{Static, Symbol, SymbolKind};
use crate::span::Span;
use foldhash::HashMap;
use std::borrow::Cow;

/// Parts of an emission that must be unique in a rule: its kind, its name, its target, its path
/// and its settings.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct EmissionIdentity<'e> {
    kind: EmissionKind,
    name: Option<Owned<'e>>,
    to: (SymbolKind, Owned<'e>),
    /// Root and steps of the path.
    via: (Cow<'e, str>, Cow<'e, str>),
    /// The values of `external`, `disclose` and `prefix`, the paths in `by`, and the [`Keywords`].
    settings: Vec<Option<Cow<'e, str>>>,
}

/// The values of `on_null`, `on_empty` and `strategy`, which [`Emission`] does not contain.
pub(super) type Keywords<'t> = [Option<Cow<'t, str>>; 3];

/// The keywords of the emissions of a file, with the spans of their blocks.
#[derive(Default)]
pub(crate) struct EmissionKeywords<'t>(pub(super) HashMap<Span, Keywords<'t>>);

/// Name with its owner, if that is specified.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Owned<'e> {
    owner: Option<Cow<'e, str>>,
    name: Cow<'e, str>,
}

impl<'e> Owned<'e> {
    fn of(symbol: &'e Symbol<'_>) -> Self {
        let owner = symbol.owner.as_ref().map(|owner| Cow::Borrowed(&*owner.text));
        Self { owner, name: Cow::Borrowed(&symbol.name.text) }
    }

    fn in_dialect(mut self, owner: &str) -> Self {
        self.owner = self.owner.filter(|own| own != owner);
        self
    }

    fn into_owned(self) -> Owned<'static> {
        Owned { owner: self.owner.map(owned), name: owned(self.name) }
    }
}

fn owned(text: Cow<'_, str>) -> Cow<'static, str> {
    Cow::Owned(text.into_owned())
}

impl<'e> EmissionIdentity<'e> {
    /// Returns the identity of an emission, or `None` if a part of it is missing or invalid.
    pub fn of(emission: &'e Emission<'_>) -> Option<Self> {
        let name = match (&emission.label, &emission.symbol) {
            (Some(label), None) => Some(Owned { owner: None, name: Cow::Borrowed(&label.text) }),
            (None, Some(field)) => Some(Owned::of(field.value.symbol.as_ref()?)),
            (None, None) if emission.kind == EmissionKind::Contribution => None,
            _ => return None,
        };

        let to = emission.to.as_ref()?.value.symbol.as_ref()?;
        let via = emission.via.as_ref()?.value.path.as_ref()?;
        let via = (Cow::Borrowed(&*via.root.text), Cow::Borrowed(&*via.steps));

        let text = |field: &'e Option<Field<Static<'_>>>| {
            field.as_ref().map(|field| Cow::Borrowed(&*field.value.value))
        };
        let external = text(&emission.external).or(Some(Cow::Borrowed("deny")));
        let mut settings = vec![external, text(&emission.disclose), text(&emission.prefix)];
        let by = emission.matching.iter().filter_map(|matching| matching.by.as_ref());
        for path in by.flat_map(|by| &by.value) {
            settings.push(Some(Cow::Borrowed(&*path.path.as_ref()?.steps)));
        }
        Some(Self { kind: emission.kind, name, to: (to.kind, Owned::of(to)), via, settings })
    }

    /// Like [`Self::of`], and also distinguishes emissions by their keywords.
    pub(crate) fn with_keywords(
        emission: &'e Emission<'_>,
        keywords: &'e EmissionKeywords<'_>,
    ) -> Option<Self> {
        let mut identity = Self::of(emission)?;
        let own = keywords.0.get(&emission.span).into_iter().flatten();
        identity.settings.extend(own.map(|keyword| keyword.as_deref().map(Cow::Borrowed)));
        Some(identity)
    }

    /// Removes `owner` from the names, because the owner is optional inside its own dialect.
    #[must_use]
    pub fn in_dialect(self, owner: &str) -> Self {
        let name = self.name.map(|name| name.in_dialect(owner));
        Self { name, to: (self.to.0, self.to.1.in_dialect(owner)), ..self }
    }

    /// Converts the identity to one that does not borrow from the emission.
    pub fn into_owned(self) -> EmissionIdentity<'static> {
        let (root, steps) = self.via;
        EmissionIdentity {
            kind: self.kind,
            name: self.name.map(Owned::into_owned),
            to: (self.to.0, self.to.1.into_owned()),
            via: (owned(root), owned(steps)),
            settings: self.settings.into_iter().map(|setting| setting.map(owned)).collect(),
        }
    }

    /// Returns the diagnostic for a duplicate emission.
    pub fn twice(&self, first: Span, again: Span) -> Diagnostic {
        duplicate_definition::emission(again, self.kind.word(), first)
    }
}
