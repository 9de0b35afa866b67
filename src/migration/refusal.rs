//! The reasons why a migration has no fix.

use super::setting::{name_of, name_span};
use crate::diagnostic::Location;
use crate::diagnostic::full::FullDiagnostic;
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Node;

pub(super) const REPEATED: &str = "the fix of an earlier report also changes this place";

/// The result of a step of a migration.
pub(super) type Attempt<T> = Result<T, Refusal>;

#[derive(Clone)]
pub(super) enum Refusal {
    /// No migration is for the subject.
    NoMigration,
    /// One is, but the code prevents it. The reason follows "because". It has names, and never a value.
    Obstacle { reason: String, place: Option<(FileId, Span)> },
}

impl Refusal {
    pub(super) fn new(reason: impl Into<String>) -> Self {
        Self::Obstacle { reason: reason.into(), place: None }
    }

    pub(super) fn at(place: (FileId, Span), reason: impl Into<String>) -> Self {
        Self::Obstacle { reason: reason.into(), place: Some(place) }
    }

    /// Returns a refusal that is due to an item. `predicate` follows its name, as in "`acl` may be `null`".
    pub(super) fn of(item: Node<'_>, predicate: &str) -> Self {
        Self::at((item.file, name_span(item)), format!("`{}` {predicate}", name_of(item)))
    }

    /// Returns the refusal for syntax that would take guesswork to rewrite, such as a block in one line.
    pub(super) fn form_of(item: Node<'_>) -> Self {
        Self::of(item, "is written in a form that the migration does not cover")
    }

    pub(super) fn overlap() -> Self {
        Self::new("its edits would overlap")
    }

    /// Returns the first of two refusals that has a reason.
    pub(super) fn or(self, other: Self) -> Self {
        if matches!(self, Self::NoMigration) { other } else { self }
    }

    /// Adds the reason to a diagnostic in `file`, with its place if that is a different one.
    pub(super) fn explain(
        &self,
        diagnostic: &mut FullDiagnostic,
        file: FileId,
        locate: impl Fn(FileId, Span) -> Location,
    ) {
        let Self::Obstacle { reason, place } = self else {
            return diagnostic
                .refuse_fix("no migration is known; see the documentation of the provider");
        };

        if let Some((other_file, span)) = *place
            && (other_file != file || !span.overlaps(diagnostic.span))
        {
            diagnostic.text_mut().add_related(locate(other_file, span), "this prevents a fix");
        }
        diagnostic.refuse_fix(reason);
    }
}

/// Gives a reason to a step that can only fail because of the way in which an item is written.
pub(super) trait OrRefuse<T> {
    fn or_refuse(self, item: Node<'_>) -> Attempt<T>;
}

impl<T> OrRefuse<T> for Option<T> {
    fn or_refuse(self, item: Node<'_>) -> Attempt<T> {
        self.ok_or_else(|| Refusal::form_of(item))
    }
}
