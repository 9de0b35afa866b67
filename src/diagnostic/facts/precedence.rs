//! Decides which diagnostic is shown if one mistake is reported at several places.
//!
//! ```hcl
//! # prod.tfvars: this diagnostic is shown
//! port = "http"
//!
//! # variables.tf: this diagnostic is superseded
//! variable "port" { type = number }
//! ```

use crate::diagnostic::{Diagnostic, Location, UnitDiagnostic};
use crate::id::FileId;
use crate::span::Span;
use indexmap::IndexMap;
use indexmap::map::Entry;
use std::path::PathBuf;

/// The role of a diagnostic if its mistake has several places, such as a wrong value and its variable.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) enum DiagnosticPrecedence {
    /// There is no other diagnostic about the mistake.
    #[default]
    Only,
    /// It is shown in place of the diagnostics at these locations, unless each of them is suppressed or is in
    /// the baseline.
    Supersedes(Vec<Location>),
    /// It is not shown, but the suppressions and the baseline entries for its place count as used.
    Superseded {
        /// The places of the better diagnostics that are in other files. If one of these files is not in the
        /// run, this diagnostic is shown after all.
        by: Vec<(PathBuf, Span)>,
    },
    /// It is one of the places of a [fact about a whole unit](Diagnostic::at_first_of).
    UnitFact { is_shown: bool },
}

impl Diagnostic {
    /// Reports a fact about a whole unit, like an unpinned provider, at the first of its `places`. A suppression or a
    /// baseline entry at any of them hides it, so that neither is lost when a new file comes first.
    ///
    /// The result has one diagnostic for each file.
    pub(crate) fn at_first_of(
        &self,
        places: impl IntoIterator<Item = (FileId, Span)>,
    ) -> Vec<UnitDiagnostic> {
        let mut by_file: IndexMap<FileId, Self> = IndexMap::new();
        for (file, span) in places {
            let is_shown = by_file.is_empty();
            match by_file.entry(file) {
                Entry::Occupied(earlier) => earlier.into_mut().facts.further_spans.push(span),
                Entry::Vacant(entry) => {
                    let diagnostic = entry.insert(Self { span, ..self.clone() });
                    diagnostic.set_precedence(DiagnosticPrecedence::UnitFact { is_shown });
                }
            }
        }
        by_file.into_iter().map(|(file, diagnostic)| UnitDiagnostic { file, diagnostic }).collect()
    }

    pub(crate) fn precedence(&self) -> &DiagnosticPrecedence {
        &self.facts.precedence
    }

    pub(crate) fn set_precedence(&mut self, precedence: DiagnosticPrecedence) {
        self.facts.precedence = precedence;
    }

    pub(crate) fn is_superseded(&self) -> bool {
        matches!(
            self.facts.precedence,
            DiagnosticPrecedence::Superseded { .. }
                | DiagnosticPrecedence::UnitFact { is_shown: false }
        )
    }

    /// Checks whether it reports a [fact about a whole unit](Self::at_first_of).
    pub(crate) fn is_unit_fact(&self) -> bool {
        matches!(self.facts.precedence, DiagnosticPrecedence::UnitFact { .. })
    }

    /// Marks it as [superseded](DiagnosticPrecedence::Superseded).
    #[must_use]
    pub(crate) fn superseded(mut self) -> Self {
        self.facts.precedence = DiagnosticPrecedence::Superseded { by: Vec::new() };
        self
    }

    /// Makes it supersede the diagnostic at `place`, and adds that place as a related place.
    #[must_use]
    pub(crate) fn superseding(mut self, place: Location, label: &str) -> Self {
        self.facts.precedence = DiagnosticPrecedence::Supersedes(vec![place.clone()]);
        self.related_at(place, label)
    }

    /// Adds the places that `repeat` supersedes, which is another diagnostic about the same mistake.
    pub(crate) fn add_superseded_places(&mut self, repeat: &Self) {
        let DiagnosticPrecedence::Supersedes(further_places) = &repeat.facts.precedence else {
            return;
        };
        match &mut self.facts.precedence {
            DiagnosticPrecedence::Supersedes(places) => places.extend_from_slice(further_places),
            precedence => precedence.clone_from(&repeat.facts.precedence),
        }
    }

    /// Adds the diagnostics that supersede `repeat`, which is another diagnostic about the same mistake.
    pub(crate) fn add_superseders(&mut self, repeat: &Self) {
        if let DiagnosticPrecedence::Superseded { by } = &mut self.facts.precedence
            && let DiagnosticPrecedence::Superseded { by: superseders } = &repeat.facts.precedence
        {
            by.extend_from_slice(superseders);
        }
    }
}
